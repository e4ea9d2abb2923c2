### Follow, cause chains and the Pod timeline.

## An object's history in the inspector. $actor is a component or a user, and starts the sentence.

history-scheduled = The scheduler picked { $node }
history-replaced = { $actor } created { $name } to replace it
history-deleted = { $actor } deleted it
history-command = Caused by this action:
history-back-off = The kubelet backs off { $span } before it restarts { $container }
history-exited = Container { $container } exited with code { $code }
history-exited-with-log = Container { $container } exited with code { $code } and logged
history-warning = { $actor } reported
history-created-from-template = { $kind } { $name } created it from its template
history-initial-state = Created when the cluster was set up
history-timer = { $actor } checked { $object } on a timer
history-restored = A restore of etcd's data brought back { $object }
history-created = { $actor } created it
actor-scheduler = The scheduler
actor-kubelet = The kubelet
actor-garbage-collector = The garbage collector
actor-controller = The { $kind } controller

## Labels of the markers that show a write in the cluster diagram. At most 34 characters are shown.

marker-bind = { $name } to { $node }
marker-create-pod = new Pod { $name }
marker-delete-pod = delete { $name }
marker-delete = delete { $kind } { $name }
marker-pods = { $pods ->
    [one] { $name }: { $pods } Pod
   *[other] { $name }: { $pods } Pods
}
marker-create = new { $kind } { $name }
marker-update = update { $kind } { $name }

## Follow: the steps of a change.

follow-step-request-create = { $actor } asks the API server to create { $kind } { $name }.
follow-step-request-delete = { $actor } asks the API server to delete { $kind } { $name }.
follow-step-request-scale = { $replicas ->
    [one] { $actor } asks the API server to scale { $kind } { $name } to { $replicas } replica.
   *[other] { $actor } asks the API server to scale { $kind } { $name } to { $replicas } replicas.
}
follow-step-request-update = { $actor } asks the API server to update { $kind } { $name }.
follow-step-stages = The request passes the API server's stages, from authentication to storage.
follow-step-stored = The API server sends the change to etcd, and etcd stores it as revision { $revision }.
follow-step-revision = revision { $revision }
follow-step-watch = The API server notifies everything that watches { $kinds }. { $actor } reacts.
follow-step-create-pod = { $actor } creates Pod { $name }.
follow-step-bind = { $actor } sees an unscheduled Pod and binds { $name } to { $node }.
follow-step-pod-removed = All containers of { $name } have stopped, so the kubelet removes the Pod object.
follow-step-delete-pod = { $actor } deletes { $name }.
follow-step-unschedulable = { $actor } finds no node for { $name }. { $why }
follow-step-starting = The kubelet on { $node } sees that { $name } is assigned to its node, and starts it.
follow-step-not-ready = { $name } is running, but isn't ready for requests yet.
follow-step-ready = { $name } is ready.
follow-step-exited = The containers of { $name } have exited.
follow-step-terminating = The kubelet on { $node } stops the containers of { $name }.
follow-step-succeeded = { $name } has completed.
follow-step-failing = { $name } has the status { $status }. { $why }
follow-step-endpoints = { $ready ->
    [0] { $actor } updates Service { $name }, which now has no ready endpoints.
    [one] { $actor } updates Service { $name }, which now has 1 ready endpoint.
   *[other] { $actor } updates Service { $name }, which now has { $ready } ready endpoints.
}
follow-step-create-workload = { $pods ->
    [one] { $actor } creates { $kind } { $name } with { $pods } replica.
   *[other] { $actor } creates { $kind } { $name } with { $pods } replicas.
}
follow-step-create = { $actor } creates { $kind } { $name }.
follow-step-delete = { $actor } deletes { $kind } { $name }.
follow-step-scale = { $pods ->
    [one] { $actor } scales { $kind } { $name } to { $pods } replica.
   *[other] { $actor } scales { $kind } { $name } to { $pods } replicas.
}
follow-step-update = { $actor } updates { $kind } { $name }.
marker-removed = { $name } removed
follow-step-more = { $more ->
    [one] One similar change follows.
   *[other] { $more } similar changes follow.
}
follow-step-end = The change had no further effects.
follow-step-end-deleted = { $object } was deleted, with no further effects.

## Follow and the request trace: the hops of a request.

follow-step-external = The external client
follow-step-terminal = The terminal
follow-step-send = { $client } requests { $url }.
follow-step-host-port = The network plugin wrote an iptables rule for the host port { $to } on { $node }. It forwards to { $endpoint }.
follow-step-iptables = kube-proxy wrote iptables rules for { $to } on { $node }. This time they pick { $endpoint }.
follow-step-response = { $client } gets: { $outcome }.
trace-hop-response = { $outcome } from { $pod }
trace-hop-iptables = iptables on { $node }
trace-hop-load-balancer = Load balancer { $at }
trace-hop-external = external
trace-hop-link = Network from { $from } to { $to }
trace-hop-policies = NetworkPolicies for { $address }
trace-hop-certificate = TLS certificate
trace-hop-random-miss = { $rule }  (skipped at random)

## Pod timeline: termination. In a lane label, the part after a colon is dropped where space is short.

pod-timeline-controller = controller
pod-timeline-scheduler = scheduler
pod-timeline-garbage-collector = garbage collector
pod-timeline-requests = requests
pod-timeline-fact-to = to
pod-timeline-this-pod = this Pod
pod-timeline-fact-succeeded = succeeded
pod-timeline-failed = failed
summary-timeline-quiet = Nothing changed in these { $length } s.
summary-timeline-idle = No Pod has started or terminated here recently.
summary-timeline-requests = { $all ->
    [one] { $all } request
   *[other] { $all } requests
} in { $length } s, and { $lost ->
    [0] none
   *[other] { $lost }
} failed.
summary-timeline-deleted = { $pod } { $state ->
    [terminating] is terminating
   *[gone] was deleted
}.
summary-timeline-stale = { $lost ->
    [one] { $lost } request
   *[other] { $lost } requests
} failed: nodes still routed to the Pod after it had stopped.
pod-timeline-rerouted = now routed to other Pods
pod-timeline-delete-pod = Delete a Pod
pod-timeline-request-count = { $number ->
    [one] { $number } request
   *[other] { $number } requests
}
pod-timeline-one-of = 1 of { $all } terminated
pod-timeline-serving = serving
pod-timeline-stopped = stopped: connections fail
pod-timeline-pre-stop = preStop hook
pod-timeline-sigterm = sends SIGTERM
pod-timeline-api-server = API server
pod-timeline-deleted = deleted
pod-timeline-deleted-by = deleted by { $by }
pod-timeline-endpoint-removed = marks it not ready
pod-timeline-endpoint-removed-lag = marks it not ready: nodes sync later
pod-timeline-first-node = first
pod-timeline-last-node = last
pod-timeline-old-rules = old rules: still routes here
pod-timeline-new-rules = new rules
summary-timeline-in-time = No request failed: all nodes updated their rules before the Pod stopped.
summary-timeline-luck = No request failed, but only by luck.
summary-timeline-late = { $lost ->
    [one] { $lost } request failed: the Pod stopped { $seconds } s before all rules were updated.
   *[other] { $lost } requests failed: the Pod stopped { $seconds } s before all rules were updated.
}
pod-timeline-failed-others = { $more } more failed when other Pods terminated.
pod-timeline-add-pre-stop = Add a 5 s preStop sleep

## Pod timeline: startup.

pod-timeline-creates = creates the Pod
pod-timeline-endpoint-added = marks it ready
pod-timeline-slowest = slowest of { $of }
pod-timeline-not-ready = not ready
pod-timeline-completed = completed
pod-timeline-ready = ready
pod-timeline-ended = terminated
pod-timeline-after = after
pod-timeline-lane-container = container
pod-timeline-lane-gate = gate
pod-timeline-lane-volume = volume
pod-timeline-lane-image = image
pod-timeline-lane-probe = probe
pod-timeline-scheduling = looks for a node
pod-timeline-binding = PVC not bound
pod-timeline-admitting = sets up the Pod
pod-timeline-mounting = mounting
pod-timeline-pulling = pulling
pod-timeline-config-error = config error
pod-timeline-lane-init = init container
pod-timeline-init-running = running
pod-timeline-starting = starting
pod-timeline-crashing = crashing
pod-timeline-not-started = not started yet
pod-timeline-not-ready-yet = not ready yet
pod-timeline-gate-unmet = condition not met
summary-timeline-start = { $state ->
    [started] { $pod } took { $took } s to start
    [ended] { $pod } ended unready after { $took } s
   *[starting] { $pod } is not ready after { $took } s
}{ $cause ->
    [none] { "" }
   *[other] : it waited { $waited } s for { pod-timeline-awaited }
}.
pod-timeline-awaited = { $cause ->
    [scheduler] the scheduler
    [gate] its scheduling gate
    [node] a suitable node
    [pvc] its PVC
    [kubelet] the kubelet
    [mount] volume mounts
    [image] an image pull
    [missing-image] a missing image
    [config] missing config
    [init] an init container
   *[container] its container
    [crash] a crashing container
    [startup-probe] its startup probe
    [readiness-probe] its readiness probe
    [readiness-gate] its readiness gate
}

## Pod timeline: a time range in which no Pod started or terminated.

summary-timeline-write = { $verb ->
    [create] { $actor } created { $kind } { $name }. No Pod started or terminated.
    [delete] { $actor } deleted { $kind } { $name }. No Pod started or terminated.
   *[other] { $actor } updated { $kind } { $name }. No Pod started or terminated.
}
pod-timeline-write-count = { $all ->
    [one] { $all } write in { $length } s.
   *[other] { $all } writes in { $length } s.
}
pod-timeline-writes-shown = Showing { $shown } of the last { $all } writes.
pod-timeline-writes = writes
pod-timeline-write = { $verb ->
    [create] created { $kind } { $name }
    [delete] deleted { $kind } { $name }
   *[other] updated { $kind } { $name }
}
