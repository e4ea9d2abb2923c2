# The API server and etcd diagrams.
summary-component-outage = { $cause ->
    [etcd] etcd is stopped
    [quorum] etcd has no quorum
    [partition] The node is partitioned
   *[stopped] The API server is stopped
}, so { $component ->
    [apiserver] API requests fail, but Pods keep running
    [scheduler] the scheduler can't watch or bind Pods
    [kubelet] the kubelet runs its Pods but can't report
   *[controllers] the controllers can't watch or write
}.
summary-no-decision = { $of ->
    [apiserver] There is no recent request to show. Create a Pod to see its stages.
    [scheduler] There is no recent scheduling cycle to show.
    [network] There is no recent request to show. Send one to see its path.
   *[controller] There is no recent decision to show. Make a change to see the next one.
}
summary-apiserver-rejected = { $stage } rejected the request with { $status }.
summary-apiserver-failed = { $stage } passed, but then the request got { $status }.
summary-apiserver-check = { $check ->
    [escalation] RBAC's escalation check rejected the request with { $status }.
    [budget] A PodDisruptionBudget blocked the eviction with { $status }.
   *[decoding] The request's body couldn't be decoded, so it got { $status }.
}
summary-apiserver-dry-run = The dry run was accepted, and nothing was stored.
summary-apiserver-read = The request was allowed, and a read skips admission.
summary-apiserver-nothing-stored = The request was accepted, and had nothing new to store.
summary-apiserver-passed = The { $kind } passed all six stages and became revision { $revision }.
summary-apiserver-mutated = The { $kind } passed all six stages, and admission changed it.
summary-apiserver-stored = The request was accepted and became revision { $revision }.

apiserver-authentication = Authentication
apiserver-authorization = Authorization
apiserver-mutating-admission = Mutating admission
apiserver-validation = Validation
apiserver-validating-admission = Validating admission
apiserver-storage = Storage
apiserver-passed = Passed
apiserver-rejected = Rejected
apiserver-skipped = Skipped
apiserver-not-reached = Not reached

apiserver-certificate = certificate
apiserver-token = token
apiserver-no-credential = no credential
apiserver-impersonated = impersonated
apiserver-group = group
apiserver-mode = mode
apiserver-allowed = allowed
apiserver-no-role = no role allows it
apiserver-denied = denied
apiserver-plugins-had = plugins had
apiserver-no-objection = no objection
apiserver-plugins-made = plugins made
apiserver-no-changes = no changes
apiserver-rejected-by = rejected by
apiserver-every-field = every field
apiserver-is-valid = is valid
apiserver-is-invalid = is invalid
apiserver-quota-usage = { $used } of { $hard } { $resource }
apiserver-revision = revision
apiserver-read = only a read
apiserver-no-write = no write
apiserver-not-simulated = not simulated for components
apiserver-dry-run = not in a dry run
apiserver-not-for-reads = not for reads
apiserver-did-not-run = didn't run
apiserver-nothing-to-do = nothing to do

apiserver-change-limit = { $resource } limit { $value }
apiserver-change-tolerations = { $count ->
    [one] 1 toleration
   *[other] { $count } tolerations
}
apiserver-change-labels = { $count ->
    [one] 1 label
   *[other] { $count } labels
}
apiserver-change-annotations = { $count ->
    [one] 1 annotation
   *[other] { $count } annotations
}
apiserver-change-token = token volume
apiserver-change-priority = priority

apiserver-reason-credential = The credential is invalid
apiserver-reason-impersonation = No role lets { $user } impersonate others
apiserver-reason-no-role = No role lets { $user } { $action }
apiserver-reason-plugin = Rejected by { $plugin }
apiserver-reason-field = { $field } is invalid
apiserver-reason-escalation = Rejected by RBAC's escalation check
apiserver-reason-malformed = The request is malformed
apiserver-secret-message = The error message is only in the terminal, because it can quote the Secret.

apiserver-sender = Sender: { $user }
apiserver-any-user = user
apiserver-unknown-user = unknown
apiserver-request = Request: { $action }
apiserver-last-rejection = Last rejection: { $action }
apiserver-watcher = Watcher: { $name }
apiserver-watcher-scheduler = scheduler
apiserver-watcher-controllers = controllers
apiserver-watcher-cloud = cloud
apiserver-watcher-policies = policy agents
apiserver-watcher-notified = Sent a watch event
apiserver-watcher-unbound = only once bound
apiserver-one-for-all-nodes = Simulated as one for all nodes
apiserver-fact-user = User
apiserver-fact-path = Path
apiserver-fact-stage = Rejected at
apiserver-fact-result = Result
apiserver-fact-groups = Groups
apiserver-fact-impersonator = Impersonated by
apiserver-fact-role = Role
apiserver-fact-processes = Processes
handle-create-pod = Create a Pod as yourself
handle-create-pod-as = Create a Pod as another user

summary-etcd-revision = The write to the { $kind } became revision { $revision }.
summary-etcd-committed = The write became revision { $revision } once { $count } of { $total } members had stored it.
summary-etcd-exceeded = { $count } members stored the write and { $needed } are enough, so it became revision { $revision }.
summary-etcd-quorum = The API server reaches { $count } of { $total } members, which is a quorum.
summary-etcd-no-quorum = The API server reaches { $count } of { $total } members: no quorum, so no new revision.
summary-etcd-failed = The request failed while the API server reached { $count } of { $total } members.
summary-etcd-election = Writes wait while the members elect a leader.
summary-etcd-no-api-server = The API server is stopped, so nothing writes to etcd.
summary-etcd-stopped = etcd is stopped, so no key can be read or written.
summary-etcd-no-write = No recent revision has a key with this prefix.

etcd-revision = Revision { $revision }
etcd-key = Key { $path }
etcd-watch = The API server's watch on { $resource }
etcd-created = created
etcd-updated = updated
etcd-written = written
etcd-deleted = deleted
etcd-renewed = renewed
etcd-status = status
etcd-labeled = labeled
etcd-scaled = scaled
etcd-bound = bound
etcd-bound-to = bound to { $node }
etcd-marked = marked
etcd-marked-for-deletion = marked for deletion

etcd-leader = Raft leader
etcd-follower = follower
etcd-no-leader = no leader
etcd-unplugged = unplugged
etcd-partitioned = partitioned
etcd-partitioned-leader = partitioned leader
etcd-count = { $count } of { $total }
etcd-is-quorum = is a quorum
etcd-no-quorum = no quorum
etcd-vote-stored = Stored before the commit
etcd-vote-missing = Not stored before the commit
etcd-vote-unknown = Unknown

etcd-fact-key = Key
etcd-fact-current = Current revision
etcd-fact-author = Written by
etcd-fact-left-out = Revisions left out before it
etcd-fact-replaced = Replaced
etcd-fact-stored = Members that stored the write
etcd-fact-reachable = Reachable members
etcd-fact-vote = This write
etcd-fact-term = Raft term
etcd-new-configmap = new ConfigMap
handle-write-value = Change { $key } in the ConfigMap { $name }
handle-create-configmap = Create a ConfigMap with a value
