### Causes, problems and fixes.

field-ref-bad-object = { $object } isn't an object reference: use the form pod/default/web or deployments.apps/default/web
field-ref-bad-path = invalid field path: use the form spec.containers[web].image
field-ref-unknown-kind = there is no kind { $kind }

finding-component-stopped = { $name } isn't running.
finding-finalizers = { $object } can't be deleted until its finalizers are removed: { $finalizers }.
finding-init-running = The init container { $name } hasn't finished.
finding-init-server = The init container { $name } runs a server, so it never finishes. Move it to containers, or make it a sidecar with restartPolicy: Always.
finding-supplied = { $object } has what the container lacked, and the kubelet will try again.
finding-job-container-running = The Pod can't complete while the container { $name } keeps running.
finding-not-bound = No scheduler named { $name } has bound the Pod. If you run that scheduler, check its logs.
finding-no-such-scheduler = No scheduler is named { $name }.
finding-node-down = The kubelet of { $node } doesn't report that the node is ready.
finding-pod-node-down = The Pod's node { $node } is down or doesn't exist.
finding-probe-pending = The { $probe } of the container { $name } hasn't succeeded yet.
finding-readiness-gate = No controller has set the condition { $condition } to True.
finding-request-ended = The request ended here: { $hop }.

health-command = The command "{ $command }" failed. { $error }
health-condition = { $object } has the condition { $condition }. { $message }
health-log = The last log lines of container { $name } in Pod { $pod } include: { $line }
health-no-endpoints = { $object } has no ready endpoints for port { $port }.
health-no-proxy = On { $node }, kube-proxy isn't running, so the iptables rules may be out of date.
health-no-quorum = The etcd members have no quorum, so the API server can't read or store objects, and any status may be out of date.
health-not-observed = No controller has reported a status for the current spec of { $object }.
health-request = A request to { $target } failed: { $outcome }
health-request-api-server = A request from the API server to { $target } failed: { $outcome }
health-request-from = A request from Pod { $pod } to { $target } failed: { $outcome }
health-restarted = Container { $name } of Pod { $pod } has restarted.
health-unsettled = { $object } hasn't reached its desired state.
health-warning = There is a recent Warning Event for { $name }: { $message }

problem-api-server = kubectl and the controllers can't read or change objects. Running Pods keep running.
problem-bad-certificate = Invalid TLS certificate
problem-call-configured = { $source ->
    [command] Its container's command calls { $address }.
   *[other] Its Pods call { $address }, from { $source }.
}
problem-call-no-port = Service { $name } has no such port.
problem-call-no-service = Service { $name } doesn't exist.
problem-call-observed = Its Pods send requests to { $address }.
problem-cloud = Cloud resources, such as load balancers and nodes, aren't created or updated.
problem-component-on-node = { $component } on { $node }
problem-containerd = containerd, the container runtime, is stopped. Existing containers keep running, but none are started or stopped. The simulated kubelet exits until containerd is back, whereas a real one stays active and reports "container runtime is down".
problem-containerd-stopped = containerd not running
problem-controller-manager = No controller reconciles: lost Pods aren't replaced, and rollouts and endpoints don't change.
problem-denied = Calls denied
problem-dns-denied = DNS lookups denied
problem-etcd = This etcd member takes no part in writes. Without a quorum of members, the API server can't store changes.
problem-etcd-stopped = The API server can't reach etcd, so kubectl and the controllers can't read or change objects. Running Pods keep running.
problem-forbidden = API requests forbidden
problem-kube-proxy = The node's iptables rules no longer follow changes to Services and endpoints.
problem-kubelet-stopped = kubelet not running
problem-missing-backend = Missing backend
problem-missing-config = { $kind } not found
problem-missing-service = Service not found
problem-no-certificate = Missing TLS Secret
problem-no-class = IngressClass { $name } doesn't exist, so no controller serves this Ingress.
problem-no-config = { $kind } { $name } doesn't exist. Running containers keep their values, but new ones can't start.
problem-no-controller = No Ingress controller
problem-no-gateway-controller = No Gateway controller
problem-no-gateway-class = GatewayClass { $name } doesn't exist, so no controller serves this Gateway.
problem-empty-secret = The TLS Secret { $name } has no valid certificate.
problem-no-endpoints = No endpoints
problem-no-port = The backend Service { $name } has no port { $port }.
problem-no-secret = The TLS Secret { $name } doesn't exist.
problem-no-service = The backend Service { $name } doesn't exist.
problem-pods-not-created = Pods not created
problem-policy = { $rules }. Denied connections time out.
problem-policy-dns = { $rules }. Without egress to DNS, Pods can't resolve names.
problem-port-closed = The Service's targetPort is { $port }, but its Pods don't listen there.
problem-powered-off = Powered off
problem-probe-port = Wrong probe port
problem-progress-deadline = The rollout made no progress within progressDeadlineSeconds ({ $seconds } s).
problem-readiness = Readiness probe failing
problem-scaled-to-zero = The selector matches the Pods of { $kind } { $name }, which is scaled to 0.
problem-requests = Requests keep failing
problem-requests-twice = Requests failed twice
problem-scheduler = New Pods stay Pending. Running Pods keep running.
problem-stopped = Not running
problem-unsettled = { $label }: { $symptom }
problem-not-ready = Not ready
problem-paused = Rollout paused
problem-unfinished = Not yet in its desired state
problem-refused = Connection refused
problem-left-behind = Files left on another node
problem-stuck = Stuck in Terminating
problem-stuck-in = Stuck in { $word }
problem-pod-stuck = Pod stuck in Terminating
summary-problem-no-endpoints = Service { $name } has no ready endpoints.
summary-problem-no-service = { $caller } calls Service { $name }, which doesn't exist.
summary-problem-port-closed = Service { $name } has targetPort { $port }, but its Pods don't listen there.
summary-problem-shadowed = The { $kind } { $place ->
    [same] { $name }
   *[other] in { $namespace }
} gets these requests.
problem-shadowed = Another Ingress gets its requests
problem-target-port = Wrong targetPort
problem-title-service-deleted = Service deleted
problem-too-wide = Selector too wide
problem-unexposed = Service { $name } was deleted, and no other Service selects these Pods. Clients that use its DNS name can't connect.
problem-unreachable = Unreachable
problem-unready = Running but not ready
problem-unserved = No Ingress controller has published an address for this Ingress. Check that one is installed and that ingressClassName names its class.
problem-wrong-port = Calls a wrong port
problem-subject = { $part ->
    [pod] A Pod of { $object }
   *[whole] { $object }
}
summary-problem = { $symptom ->
    [ImagePull] { problem-subject } can't pull its image: { $title }.
    [Configuration] { problem-subject } can't start: { $title }.
    [Crash] { problem-subject } doesn't stay up: { $title }.
    [Unscheduled] { problem-subject } can't be scheduled.
    [StuckCreating] { problem-subject } hasn't started: { $title }.
    [NotReady] { problem-subject } isn't ready: { $title }.
    [Failed] { problem-subject } has failed: { $title }.
    [StuckDeleting] { problem-subject } is stuck in Terminating.
    [PodsNotCreated] { problem-subject } couldn't create all of its Pods.
    [RolloutStalled] The rollout of { $object } is stalled: { $title }.
    [NotScaling] { problem-subject } can't scale: { $title }.
    [Unbound] { problem-subject } has no volume: its status is { $title }.
    [NoTraffic] { problem-subject } sends some requests to Pods that don't listen.
    [Unserved] { problem-subject } isn't working: { $title }.
    [MissingBackend] { problem-subject } routes to a backend that doesn't exist.
    [MissingBackendPort] { problem-subject } routes to a port that its backend Service doesn't have.
    [Certificate] { problem-subject } has no valid TLS certificate.
    [CallDenied] { problem-subject } blocks traffic that the application needs.
    [CallToWrongPort] { problem-subject } calls a port that the Service doesn't have.
    [MissingReference] { problem-subject } can't start new Pods: { $title }.
    [ServiceDeleted] The Service of { $object } was deleted.
    [RequestsFail] Requests from { $object } have failed.
    [FilesLeftBehind] { problem-subject } has files on another node than its Pods.
    [NodePressure] { problem-subject } reports { $title }.
   *[other] { problem-subject }: { $title }.
}
summary-problem-missing = { $object } needs { $missing }, which doesn't exist.
summary-problem-component = { $component ->
    [etcd] etcd is down: the API server can't answer, but Pods keep running.
    [kube-apiserver] The API server is down: nothing changes, but Pods keep running.
    [kube-scheduler] The scheduler is down: new Pods stay Pending, the others keep running.
    [kube-controller-manager] The controller manager is down: lost Pods aren't replaced.
    [kube-proxy] kube-proxy is down on { $node }: that node's rules are no longer updated.
   *[other] { $component } is down.
}
summary-problem-etcd-member = { $name } is down: etcd keeps quorum with { $left } of { $all } members.
summary-problem-etcd-quorum = etcd has no quorum ({ $left } of { $all } members): writes fail, but Pods keep running.
summary-problem-node = { $state ->
    [powered-off] { $name } has no power, and the control plane hasn't noticed yet.
    [partitioned] { $name } is unreachable, and the control plane hasn't noticed yet.
    [kubelet-stopped] The kubelet of { $name } is down, and the control plane hasn't noticed yet.
    [containerd-stopped] containerd on { $name } is down, and the control plane hasn't noticed yet.
   *[lost] { $name } is down: its status is NotReady.
}
summary-problem-nodes = { $name } and { $others ->
    [one] 1 other node
   *[other] { $others } other nodes
} are down.
summary-problem-zone = { $name } and { $others ->
    [one] 1 other node are down, both
   *[other] { $others } other nodes are down, all
} in zone { $zone }.

problem-impact-autoscaling = { $kind } { $name } isn't autoscaled
problem-impact-call = { $caller } can't call { $name }
problem-impact-caller = { $caller } depends on { $name }
problem-impact-claim = PVC { $name } stays Pending until its Pod is created
problem-impact-config = { $workload } needs { $name }
problem-impact-metrics = HPA { $name } has no metrics
problem-impact-missing-pods = { $count ->
    [one] 1 Pod is missing
   *[other] { $count } Pods are missing
}
problem-impact-own-pods = { $count ->
    [one] 1 Pod is affected
   *[other] { $count } Pods are affected
}
problem-impact-pod = { $object } is affected
problem-impact-pods = { $count ->
    [one] 1 Pod of { $object } is affected
   *[other] { $count } Pods of { $object } are affected
}
problem-impact-rollout = { $ready ->
    [0] The rollout is stalled, with no Pod ready
    [one] The rollout is stalled, with 1 Pod ready
   *[other] The rollout is stalled, with { $ready } Pods ready
}
problem-impact-route = { $object } routes to a failing Service
problem-impact-same-cause = { $object } is also affected: { $title }
problem-impact-service = Service { $name } has no ready endpoints

reference-labels = { $part ->
    [pods] The Pods of { $object } have
   *[whole] { $object } has
} the { $count ->
    [one] label
   *[other] labels
} { $labels }.
reference-labels-elsewhere = The selector would match Pods in namespace { $namespace }, but doesn't cover that namespace.
reference-listeners = The Gateway's listeners and their ports: { $names }.
reference-no-key = { $object } has no key { $name }.
reference-no-listener = { $object } has no listener { $name }.
reference-no-match = In { $field }, the selector { $selector } matches no { $kind }.
reference-no-namespace = In { $field }, the selector { $selector } matches no namespace. A namespaceSelector reads the labels of namespaces, not their names or Pods.
reference-no-node = In { $field }, no node has a label that matches { $selector }.
reference-no-object = { $holder } refers to { $object }, which doesn't exist.
reference-no-port = { $object } has no port { $name }.
reference-no-probe-port = The probe never runs, because its container has no port named { $name }.
reference-objects = { $count ->
    [one] There is another { $kind }, named { $names }.
   *[other] There are other { $kinds }, named { $names }.
}
reference-other-namespace = One exists in namespace { $namespace }.
reference-port-names = { $count ->
    [one] The only named port is { $names }.
   *[other] The named ports include { $names }.
}

why-admission-missing = Pods can't be created: { $object } doesn't exist.
why-admission-pod-security = Pods can't be created: they violate the Pod Security level of namespace { $namespace }.
why-admission-quota = { $kind }s can't be created: they would exceed ResourceQuota { $quota }.
why-admission-quota-retry = ResourceQuota { $quota } is no longer in the way. The controller will try again after its back-off.
why-admission-raise-quota = Raise the quota
why-admission-resources = Pods can't be created: ResourceQuota { $quota } requires requests or limits.
why-admission-set-resources = Set the missing resources

why-assumed = This may come from what Orrery assumed about the image.
why-command-ignored = The shell in container { $name } runs only the first item after -c, and ignores “{ $word }”. Put the whole script in one item.
why-command-no-script-flag = The shell in container { $name } takes its argument as a file name. Put -c before a script.
why-command-flag = command replaces the image's entrypoint, so container { $name } takes { $word } as its executable. Put flags in args.
why-command-one-word = Container { $name } takes all of “{ $word }” as the name of its executable. Make each word a list item, or run the line with sh -c.
why-command-operator = Container { $name } runs its command without a shell, so { $word } is only an argument. Run the line with sh -c.
why-command-variable = Container { $name } has no shell to expand ${ $variable } in its command line. Write $({ $variable }), which Kubernetes expands, or run the line with sh -c.
why-assumed-for = Assumed for { $kind } { $name }: { $message }
why-unchecked = Orrery doesn't know what is in { $images }, so it couldn't check which commands, files, ports and HTTP paths exist there, or how much memory and which settings the program needs.

why-certificate-expired = The TLS certificate for { $host } expired { $days ->
    [one] 1 day
   *[other] { $days } days
} ago.
why-certificate-not-yet-valid = The TLS certificate for { $host } only becomes valid in { $days ->
    [one] 1 day
   *[other] { $days } days
}.
why-certificate-wrong-name = The TLS certificate served for { $host } was issued for { $name }.

why-check-field = Check { $field }.

why-config-add-key = Add the key with a placeholder value
why-config-create = Create the { $kind }
why-config-keys = { $count ->
    [one] Its only key is { $keys }.
   *[other] Its keys include { $keys }.
}
why-config-missing = The Pod can't start because { $kind } { $name } doesn't exist.
why-config-missing-key = The Pod can't start because { $kind } { $name } has no key { $key }.
why-config-non-root = runAsNonRoot is set, but neither runAsUser nor the image gives a numeric user ID other than 0.
why-config-other-namespace = One exists in namespace { $namespace }, but a reference can't cross namespaces.
why-ingress-classes = { $count ->
    [one] The cluster's only IngressClass is { $names }.
   *[other] The cluster has the IngressClasses { $names }.
}
why-ingress-use-class = Use the class { $class }
why-ingress-no-classes = The cluster has no IngressClass.
why-ingress-no-controller = The cluster has no Ingress controller. Install one.
why-ingress-other-namespace = The backend Service { $name } is in namespace { $namespace }, but an Ingress can only reference its own namespace.
why-config-refer-to = Refer to { $name } instead
why-config-run-as-user = Set runAsUser to 1000

why-deleting-delete-pod = Delete the Pod
why-deleting-finalizers = { $count ->
    [one] Deletion is blocked until the finalizer { $names } is removed.
   *[other] Deletion is blocked until the finalizers { $names } are removed.
}
why-data-in-container = { $path } was in no volume, so it was lost when the container { $name } of Pod { $pod } ended. Mount a PVC there to keep it.
why-data-in-empty-dir = { $path } was in the emptyDir volume { $volume }, which was deleted with Pod { $pod }. Use a PVC to keep it.
why-deleting-pv = The volume stays in Terminating until you delete its PVC { $claim }.
why-deleting-pvc = The PVC stays in Terminating while Pod { $pod } uses it.
why-deleting-remove-finalizers = Remove the finalizers

why-did-you-mean = Did you mean { $near }?

why-field-of = { $field } of { $object }

why-file-denied = permission denied
why-file-is-directory = the path is a directory
why-file-no-space = no space is left
why-file-not-directory = the path isn't a directory
why-file-not-executable = the file isn't executable
why-file-not-found = no such file or directory
why-file-read-only = the file system is read-only

why-list = { $first } and { $last }

why-node-cordoned = The node is cordoned: its Pods keep running, but it gets no new ones.
why-node-evicts = By default, its Pods are evicted five minutes after it becomes NotReady, except those of DaemonSets.
why-node-evicts-nothing = No other node is Ready, so its Pods aren't evicted.
why-node-holds-member = Pod { $pod } stays in Terminating, and its StatefulSet doesn't replace it until the node is back. If you're sure that the Pod has stopped, force-delete it, or delete the Node.
why-node-kubelet-off = The kubelet isn't running. Existing containers keep running, but none are started or stopped.
why-node-off = The node is powered off.
why-node-partitioned = The node can't reach the control plane. Its Pods keep running, but can't be updated or report their status.
why-node-uncordon = Uncordon the node

why-pod-crash-loop = Container { $name } exits with code { $code } each time it starts.
why-pod-dns-policy = Set dnsPolicy to { $policy }
why-pod-exit-zero = Container { $name } exits with code 0, but is expected to keep running.
why-pod-exit-zero-hint = Keep its main process in the foreground, or run it as a Job.
why-pod-exited = Container { $name } exited with code { $code }.
why-pod-file = Container { $name } fails to access { $path }: { $error }.
why-pod-memory-unit = Check the unit: { $limit } is less than 1Mi. A plain number means bytes, and m means thousandths of a byte. For mebibytes, write Mi.
why-pod-fix-probe-port = Probe port { $port } instead
why-pod-force-delete = Force-delete the Pod
why-image-loaded-but-pulled = The node has your image, but imagePullPolicy is Always, which is the default for the tag latest. Set it to IfNotPresent, or push the image.
why-image-needs-secret = The repository is private, and the Pod has no imagePullSecrets. Nodes don't use your docker login: create a docker-registry Secret for { $registry }, and list it there.
why-image-no-registry = The name starts with { $registry }, so the node looks for a registry there, and finds none. Load the image onto the nodes under this name, or push it to a registry that they can reach.
why-image-not-loaded = imagePullPolicy is Never, and the image is only on your machine. Load it onto the nodes, for example with kind load docker-image or minikube image load.
why-image-not-pushed = The image is on your machine, but this tag was never pushed. Nodes pull from the registry: run docker push { $image }.
why-image-not-restarted = The container runs an earlier build of { $image }, because a new image under the same tag replaces no Pods. Restart them, or give each build its own tag.
why-image-push = Push the image
why-image-rebuilt = The container runs an earlier build of { $image }. The new one is only on your machine: push or load it, preferably under a new tag.
why-image-reused-tag = The container runs an earlier build of { $image }. The tag was pushed again, but imagePullPolicy is { $policy }, so { $node } keeps using its copy. Give each build its own tag.
why-image-shell-form = The image starts "{ $script }" in shell form, so /bin/sh is PID 1 and doesn't pass SIGTERM on. The kubelet kills the container after the grace period of { $seconds } s. Write CMD or ENTRYPOINT as a JSON array, or put exec before the program.
why-image-short-name = The image is only on your machine, so the node looks for this name on Docker Hub. Tag it as REGISTRY/NAME and push it, or load it onto the nodes.
why-image-wrong-secret = The repository is private, and none of the Pod's imagePullSecrets has credentials for { $registry }.
why-pod-image-denied = The repository doesn't exist or needs credentials.
why-pod-image-local = { why-pod-image-denied } If you built { $image } locally, load it onto the nodes or push it to a registry. If your nodes already have it, only the simulated ones lack it: write example.com/{ $image } here to look for other causes.
why-pod-image-invalid = The image name isn't valid.
why-pod-image-never = imagePullPolicy is Never, and the image isn't on the node.
why-pod-image-no-secret = The image pull Secret { $name } doesn't exist.
why-pod-image-no-tag = The registry has no such tag.
why-pod-image-pull = The image { $image } can't be pulled.
why-pod-kubelet-off = The kubelet on { $node } isn't running: the Pod's status is out of date.
why-pod-liveness = The kubelet restarts container { $name } because its liveness probe fails.
why-pod-make-executable = Make the files executable
why-pod-missing-variable = Container { $name } exits because the environment variable { $variable } isn't set.
why-pod-no-capabilities = Container { $name } starts as root and needs capabilities that its security context drops: { $capabilities }.
why-pod-no-executable = Container { $name } can't find the executable { $program }.
why-pod-node-off = { $node } is powered off: the Pod's status is out of date.
why-pod-node-partitioned = { $node } can't reach the control plane: the Pod's status is out of date.
why-pod-oom-limit = OOMKilled: container { $name } exceeded its memory limit of { $limit }.
why-pod-oom-node = OOMKilled: container { $name } was killed because the node ran out of memory.
why-pod-data-locked = Container { $name } exits because another server on the same volume has locked its data directory { $path }. Each server needs its own volume.
why-pod-port-in-use = Container { $name } exits, and container { $container } already listens on its port { $port }. The containers of a Pod share their ports.
why-pod-raise-limit = Raise the limit to { $more }
why-pod-readiness = The Pod's readiness probe fails, so Services don't route to it.
why-helm-bypassed = { $label } (bypasses Helm)
why-helm-roll-back = Roll back the Helm release
why-pod-roll-back = Roll back to the previous revision
why-pod-set-fs-group = Set fsGroup
why-pod-set-variable = Set { $variable } to a placeholder
why-pod-startup = The startup probe of container { $name } fails.
why-pod-terminating-unreachable = The Pod is stuck in Terminating: { $node } is unreachable, so its kubelet can't confirm that the containers have stopped.
why-pod-uncaught = Container { $name } crashes with an uncaught error: { $error }
why-pod-uncaught-at = Container { $name } crashes with an uncaught error at { $location }: { $error }
why-pod-use-image = Use { $image }
why-policy-no-dns = Without egress to port 53 of cluster DNS, the Pod can't resolve names.
why-policy-no-port = No rule covers port { $port }.
why-policy-service-port = The rule allows the Service's port { $allowed }, but a policy sees the Pod's port, which is { $target }.

why-probe-no-restart = A readiness probe never restarts a container. Only a failing liveness probe does.
why-probe-other-port = The probe checks port { $port }, but container { $name } listens on { $actual }.
why-probe-refused = Nothing listens on port { $port }.
why-probe-status = The server responds with HTTP status { $status }.
why-rbac-no-binding = No RoleBinding or ClusterRoleBinding names { $account } or one of its groups.
why-rbac-no-role = { $object } refers to a role that doesn't exist.
why-rbac-no-rule = No rule of { $object } has this verb, resource and API group.
why-rbac-other-scope = { $object } applies only in its own namespace. Other namespaces need their own, and cluster scope needs a ClusterRoleBinding.
why-rbac-other-subject = { $object } doesn't apply to { $account }: its subject differs in kind, namespace or capitalization.
why-rbac-unbound = The Pod runs as ServiceAccount { $account }, which no RoleBinding or ClusterRoleBinding names.

why-request-alias = Service { $name } is a DNS alias for { $target }, which doesn't resolve. Check its externalName, which must be a fully qualified name.
why-request-cluster-ip = A cluster IP is reachable only from inside the cluster. Choose a Pod as the client.
why-request-denied = No rule in NetworkPolicy { $policies } allows this connection.
why-request-dns-down = The lookup of { $name } got no answer. Check the CoreDNS Pods, and that no NetworkPolicy blocks port 53.
why-request-dns-no-endpoints = DNS lookups fail, because Service { $name } has no ready endpoints.
why-request-no-backend = The route's backend doesn't exist or has no ready endpoints.
why-request-no-endpoints = Service { $name } has no ready endpoints for this port.
why-request-no-host = Cluster DNS has no address for { $name }. Check the Service's name, and add its namespace if the client is in another one.
why-request-no-host-outside = No Ingress or Gateway has the host { $name }. Service names resolve only inside the cluster.
why-request-no-port = Service { $name } doesn't forward port { $port }. Check the port in the address.
why-request-no-response = Pod { $name } accepted the connection on port { $port }, but sent no HTTP response.
why-request-no-rule = The ingress controller has no rule for host { $host } and path { $path }.
why-request-not-listening = Pod { $name } isn't listening on port { $port }.
why-request-other-namespace = Service { $name } is in namespace { $namespace }, so its name is { $name }.{ $namespace }.
why-request-other-resolver = The Pod can't resolve the Service name { $name }, because it doesn't use cluster DNS.
why-request-unpublished = Cluster DNS doesn't publish { $name }. By default, it has such names only for the ready Pods of a headless Service.

why-route-hostnames = The route's hostnames: { $own }. The Gateway's listeners: { $listeners }.

why-scheduling-all-nodes = The Pod fits no node: { $reason } (all { $all } nodes).
why-scheduling-anti-affinity = Pod anti-affinity conflict
why-scheduling-cordoned = cordoned
why-scheduling-cpu = insufficient CPU
why-scheduling-cpu-unit = The request is for { $cpus } whole CPUs. For millicores, write { $cpus }m.
why-scheduling-disk = insufficient ephemeral storage
why-scheduling-gated = The Pod isn't scheduled until the scheduling gate { $gates } is removed.
why-scheduling-host-port = hostPort in use
why-scheduling-label-node = Add the label to { $node }
why-scheduling-lower-request = Lower the request to { $fits }
why-scheduling-memory = insufficient memory
why-scheduling-min-domains = minDomains is { $minimum }, but the nodes have only { $domains ->
    [one] one value
   *[other] { $domains } values
} for { $key }. Each of these domains can therefore hold at most maxSkew matching Pods.
why-scheduling-no-nodes = The cluster has no nodes to run the Pod on.
why-scheduling-no-surge = Stop an old Pod before starting a new one
why-scheduling-no-volume = no PersistentVolume available
why-scheduling-node-affinity = nodeSelector or affinity mismatch
why-scheduling-pod-affinity = Pod affinity not met
why-scheduling-pod-limit = too many Pods
why-scheduling-reason = { $nodes ->
    [one] { $reason } ({ $nodes } node)
   *[other] { $reason } ({ $nodes } nodes)
}
why-scheduling-remove-gates = Remove the gate
why-scheduling-remove-taint = Remove the taint from { $node }
why-scheduling-resource = insufficient { $resource }
why-scheduling-scale-down = Scale down to what fits
why-scheduling-scheduler-off = The scheduler isn't running, so any new Pod stays Pending.
why-scheduling-taint = untolerated taint
why-scheduling-topology = topology spread constraint not met
why-scheduling-uncordon = Uncordon { $node }
why-scheduling-unschedulable = The Pod fits no node: { $reasons }.
why-scheduling-volume-affinity = volume not accessible

why-service-fix-port = Set targetPort to { $port }
why-service-fix-selector = Match the Pods' labels
why-service-label-added = The controller sets { $key } on the Pods of { $object }, and none has the value { $wanted }.
why-service-label-differs = The Pods of { $object } have { $key }={ $actual }, not { $wanted }.
why-service-label-missing = The Pods of { $object } have no label { $key }.
why-service-no-load-balancer = The external IP stays pending because the cluster has no cloud provider.
why-service-no-match = No endpoints: no Pod matches the selector { $selector }.
why-service-no-named-port = No endpoints: no container in the Pods has a port named { $name }.
why-service-operator = The operator of { $object } would probably create this Service's Pods, but operators don't run in Orrery.
why-service-other-namespace = The Pods of { $object } match, but a Service selects only in its own namespace.
why-service-own-labels = { $object } itself has these labels, but its Pod template doesn't.
why-service-ports = The Service's ports: { $ports }.
why-service-publish = Publish the names of Pods that aren't ready
why-service-scale-up = Scale to 1 replica
why-service-too-wide = The selector also matches { $object }, in which nothing listens on port { $port }.
why-service-unused-port = No Pod listens on targetPort { $port }, which matters only if a client uses that port.
why-service-wrong-port = The Service's targetPort is { $port }, but its Pods listen on { $actual }.

why-storage-clear-claim-ref = Make the volume available
why-storage-no-class = StorageClass { $class } doesn't exist.
why-storage-no-default-class = The PVC names no StorageClass, and the cluster has no default.
why-storage-no-provisioner = StorageClass { $class } needs the provisioner { $provisioner }, which isn't installed in this cluster. Install it, use another class, or create a PersistentVolume that fits.
why-storage-other-class = PersistentVolume { $volume } would fit the PVC, but its storageClassName is { $class } and the PVC's is { $wanted }.
why-storage-pv-released = PVC { $claim } was deleted. The volume keeps its data and can't be bound again until you clear claimRef.
why-storage-left-behind = The PersistentVolume { $volume } has files on { $node }, where none of its Pods runs. A hostPath is a separate directory on each node, so the volume needs a nodeAffinity.
why-storage-pvc-lost = The PVC's volume { $volume } no longer exists, and its data is lost.
why-storage-set-default = Make { $class } the default

why-injected-exit = An injected fault killed its process.
why-unknown-exit = The cause is unknown. Check the container's logs.

why-workload-controller-manager-off = The controller manager isn't running, so no Pods are created or deleted.
why-workload-cronjob-suspended = The CronJob is suspended, so it creates no Jobs.
why-workload-hpa-above-target = The Pods' { $resource } usage is above the target.
why-workload-hpa-no-metrics-api = The HPA has no metrics, because metrics-server isn't installed or doesn't run.
why-workload-hpa-no-requests = The HPA can't compute utilization: a container has no { $resource } request.
why-workload-hpa-no-target = The HPA's target { $kind } { $name } doesn't exist.
why-workload-hpa-overlap = The selector of { $target } also matches the Pods of { $other }, so the HPA measures those too. Add a label that only its own Pods have. A selector is immutable, so recreate the workload.
why-workload-hpa-set-requests = Set resource requests
why-workload-hpa-utilization = The Pods use { $current }% of their { $resource } request, and the target is { $target }%.
why-workload-job-suspended = The Job is suspended, so no Pods run.
why-workload-outdated-pod = The template has changed, but the { $kind } doesn't replace its failing Pod { $pod } until you delete that Pod.
why-workload-paused = The rollout is paused: template changes wait until you resume it.
why-workload-resume = Resume
why-workload-resume-rollout = Resume the rollout

why-file-not-shared = Container { $name } uses the same path, but containers share files only through a volume that both mount.
why-port-name = The port name { $name } stands for containerPort { $port }.
why-probe-host = The kubelet sends the probe, so { $host } is the node. Remove host to probe the Pod.
why-service-no-server = The command of container { $name } replaces the image's entrypoint, and hasn't started a server.
risk-browser-address = { $name } is meant for code that runs in a browser, which can't resolve a Service's name. Use an Ingress or an external address.
risk-directory-for-file = { $path } is a directory that contains { $file }. To mount the file itself, add subPath.
risk-headless-port = A headless Service doesn't map ports, so clients must connect to port { $target } instead of { $port }.
risk-mixed-pods = The selector matches both { $first } and { $second }, which run different images. Each gets some of the requests.
risk-container-port = Container { $name } declares port { $declared }, but listens on { $port }. containerPort doesn't configure the server.
risk-data-outside-volume = Container { $name } stores its data in { $path }, but its PVC is mounted at { $mount }, so the data is lost with the container.
risk-database-replicas = Each replica of container { $name } is a separate database. A Deployment doesn't replicate data between them.
risk-every-minute = The schedule { $schedule } starts a Job every minute of the matching hours. For a single run, set the first field to 0.
risk-localhost = { $name } points to the Pod itself, which has no other container. To reach another Pod, use the name of its Service.
risk-missed-by-service = Requests to Service { $name } don't reach this application.
risk-nginx-configuration = nginx doesn't read { $path }. This image reads /etc/nginx/nginx.conf, and the files in /etc/nginx/conf.d that end in .conf.
risk-nginx-root = nginx serves its default page from { $root }, and not { $path }.
risk-not-mounted = No container mounts volume { $name }. Add it to volumeMounts.
risk-backend-plain = The controller speaks TLS to port { $port }, which usually serves plain HTTP. Requests then fail with 502.
risk-backend-tls = The controller speaks plain HTTP to port { $port }, which usually serves TLS. If it does, set the annotation backend-protocol to HTTPS.
risk-call = A connection from { $object } to { $address } would fail.
risk-call-from-node = A connection from another node to { $address } would fail.
risk-configured-port = Container { $name } is configured for port { $port }, but Orrery assumed that it listens on its containerPort { $declared }. That field doesn't change where a program listens.
risk-exact-root = With pathType Exact, the only path matches just /, so all other requests get 404. Use Prefix.
risk-external-name = externalName is a DNS name, so clients can't resolve an IP address in it. Use a Service without a selector, and an EndpointSlice.
risk-job-server = The Job never completes, because container { $name } runs a server that doesn't exit.
risk-literal-path = The controller takes the path { $path } literally. Use a plain prefix, or set the annotation use-regex.
risk-loopback = Container { $name } listens on port { $port } only at 127.0.0.1, so it refuses connections from other Pods. Bind it to 0.0.0.0.
risk-no-class = The Ingress names no class, and no IngressClass is the default. This cluster's controller serves it anyway, but most ignore it and respond with 404.
risk-no-selector = The Service has no selector and no EndpointSlice, so it has no endpoints.
risk-prefix-assumed = Service { $service } gets requests with the prefix { $path } unchanged, and Orrery assumed that it serves that path. If it serves only /, it responds with 404 until you rewrite the path.
risk-prefix-unknown = Service { $service } serves /, but responds to { $path } with 404. An Ingress forwards the path unchanged, unless you set rewrite-target.
risk-probe-port = The { $probe } checks port { $port }, but container { $name } declares { $declared }. The probe passes only because Orrery assumed that the program also listens on { $port }.
risk-protocol = The Service forwards { $protocol }, but its Pods listen on port { $port } with another protocol.
risk-rewrite-all = rewrite-target has no capture group, so every request below { $path } reaches the backend as { $target }, including those for scripts and styles.
risk-rewrite-no-group = rewrite-target is { $target }, but the path { $path } has no capture group, so the rest of each request's path is lost.
risk-role = The rule grants nothing on { $kind } objects, which are the resource { $resource } in the API group { $group }.
risk-endpoints-port = No endpoint has a port with the name of the Service's port { $port }, so connections to it fail. Give the port the same name in both objects.
risk-unused-account = ServiceAccount { $name } has a role, but no Pod uses it. This workload has a matching name, and runs as default. If it needs the role, set serviceAccountName.
risk-service-name = serviceName doesn't name the headless Service { $service }, so the Pods get no DNS names in it.
risk-service-not-headless = Service { $service } isn't headless, so its name resolves to one cluster IP instead of the Pods' addresses. For Pods that have to find each other, recreate it with clusterIP: None.
risk-shadowed = { $object } has the same host and the path { $path }, and gets the requests.
risk-terminating = The Pod's containers haven't exited yet. The kubelet kills them when the grace period ends, in { $seconds } s.
risk-tls-host = No entry in tls lists the host { $host }, so HTTPS clients get the controller's default certificate.
risk-too-wide = The selector also matches { $object }, which doesn't declare port { $port }. Orrery assumed that it listens there. If it doesn't, some requests are refused.

refusal-annotation = The Ingress sets { $annotation } to { $value }.
refusal-annotation-unset = The Ingress has no annotation nginx.ingress.kubernetes.io/{ $annotation }, so the default applies.
refusal-body = The request's body has { $size } bytes, but the ingress controller's proxy-body-size allows { $limit }.
refusal-empty = The directory { $directory } is empty.
refusal-entries = The directory { $directory } has: { $entries }.
refusal-header = The rule of { $object } for { $path } requires a header that the request lacks.
refusal-hosts = This object's hosts: { $hosts }.
refusal-host-path = The path is in volume { $name }, a hostPath. Its files are those in { $path } on node { $node }.
refusal-host-port = Pod { $name } has hostPort { $port } on node { $node }.
refusal-lacks-tls = The request used TLS, but the server has plain HTTP on port { $port }.
refusal-listener-protocol = The listener of { $object } for this host has another protocol than the request.
refusal-localhost = Nothing listens on port { $port } of your machine. localhost reaches the cluster only through kubectl port-forward or a port mapping.
refusal-login-database = The login failed, because the server has no database "{ $name }". Its databases are: { $known }.
refusal-login-no-password = The database rejected the login, because the client sent no password.
refusal-login-outdated = The server's volume was initialized with other credentials. Its variables create users, passwords and databases only in an empty data directory.
refusal-login-password = The database rejected the login, because the password for user "{ $user }" is wrong.
refusal-login-source = The login failed, because user "{ $user }" is in the database admin, not in "{ $name }". Add authSource=admin to the URL.
refusal-login-unset = { $client } reads { $name }, which isn't set.
refusal-login-user = The database rejected the login, because it has no user "{ $user }". Its users are: { $known }.
refusal-loopback = The server listens on port { $port } of 127.0.0.1 only, so only its own Pod reaches it. Bind it to 0.0.0.0.
refusal-mapping = The cluster's port mapping sends localhost:{ $local } to port { $port } of a node.
refusal-method = The rule of { $object } for { $path } requires another HTTP method.
refusal-nameserver-silent = The lookup of { $name } got no answer from the nameserver { $server }, which isn't cluster DNS.
refusal-needs-tls = The request used plain HTTP, but the server expects TLS on port { $port }.
refusal-no-file = The server has no file { $path }.
refusal-no-index = The server found no file index.html, and doesn't list directories.
refusal-no-key = Volume { $name } is mounted there, and its ConfigMap { $source } has no key { $key }.
refusal-no-nameserver = The client has no nameserver to ask for { $name }.
refusal-no-paths = The rule of { $object } for { $host } has no paths, and rules without a host don't apply to a host that has its own. Check for a dash before http, which starts a new rule.
refusal-no-tls = The Ingress has no tls section, so the controller serves its default certificate.
refusal-no-node-port = Service { $name } has no node port, because its type isn't NodePort.
refusal-no-users = The ingress controller finds no users in auth-secret, which needs the key auth and the namespace of the Ingress.
refusal-node = Nothing listens on port { $port } of node { $node }.
refusal-node-port = The node port of Service { $name } is { $open }, on each node's address. Its port { $port } is on the Service's own address.
refusal-node-resolver = Node { $node } asked its own nameserver { $server } for { $name }, and not cluster DNS. The names of Services resolve only in Pods. From a node, use the Service's cluster IP.
refusal-not-attached = { $object } has this host, but no listener of a Gateway serves it.
refusal-open-ports = Its open ports are: { $ports }.
refusal-other-class = { $object } has such a rule, but its class isn't this controller's.
refusal-other-nameserver = The client asked the nameserver { $server }, which isn't cluster DNS and has no address for { $name }.
refusal-path-type = The pathType of { $path } excludes this request: Exact matches only the whole path, and Prefix only whole segments.
refusal-ping = A cluster IP doesn't answer ping, because kube-proxy forwards only a Service's ports, and ICMP has none. Test Service { $name } with curl, wget or nc.
refusal-prefix = The Ingress forwards the path { $path } unchanged. The backend doesn't serve that, but does serve { $page }. Remove the prefix with the annotation rewrite-target.
refusal-prefix-route = The backend answers 404 for { $path }, but does serve { $page }. Remove the prefix with a URLRewrite filter.
refusal-query = The rule of { $object } for { $path } requires a query parameter that the request lacks.
refusal-rewritten = The Ingress rewrites { $path } with rewrite-target { $target }. The backend doesn't serve the result, but does serve { $page }.
refusal-rules = Its rules include "{ $rules }".
refusal-side-client = In { $client }:
refusal-side-server = In the database:
refusal-source = The ingress controller sees the client address { $client }, which is outside { $annotation }.
refusal-timeout = Pod { $name } didn't respond within the proxy's read timeout of { $seconds } s.
refusal-timeout-invalid = The Ingress sets proxy-read-timeout to { $value }, so the default applies. Write a number of seconds without a unit.
refusal-unauthorized = The ingress controller requires the credentials of a user in auth-secret.
refusal-unreadable = The server reads files as user { $user }, which has no permission for { $obstacle } (mode { $mode }, owner { $owner }).
refusal-upstream-name = The proxy can't resolve the name of its backend, { $name }.
refusal-volume-mode = The path is in volume { $name }. Change its mode or owner with chmod or chown, for example in an init container.
