# The diagrams of the controller manager and the cloud controller manager.

summary-controller-counted = { controllers-found-count }, so it { controllers-act-done }.
summary-controller-due = { controllers-found-due }, so it { controllers-act-done }.
summary-controller-late = { controllers-found-late }, so it { controllers-act-done }.
summary-controller-acted = The controller { controllers-act-done }.
summary-controller-failed = The controller failed to { $verb } { controllers-objects }: { $reason }.
summary-controller-directory = This process runs { $count } controllers. Choose one to see its loop.
summary-controller-no-writes = The controller wrote nothing.
summary-controller-waited = The controller had to wait. { $reason }.
summary-controller-stopped = The controller manager is stopped, so no controller acts on a change.
summary-controller-unmet = The controller manager is stopped: replicas is { $desired }, but the status stays at { $current }.
controllers-found-count = The controller wanted { $desired } { $of ->
    [Replicas] { $desired ->
        [one] replica
       *[other] replicas
    }
    [UpdatedReplicas] { $desired ->
        [one] new replica
       *[other] new replicas
    }
    [UpdatedPods] { $desired ->
        [one] updated Pod
       *[other] updated Pods
    }
    [Nodes] { $desired ->
        [one] node with a Pod
       *[other] nodes with a Pod
    }
    [Completions] { $desired ->
        [one] completion
       *[other] completions
    }
    [ReadyEndpoints] { $desired ->
        [one] ready endpoint
       *[other] ready endpoints
    }
    [Endpoints] { $desired ->
        [one] endpoint
       *[other] endpoints
    }
   *[Pods] { $desired ->
        [one] Pod
       *[other] Pods
    }
} and found { $current }
controllers-found-due = The controller found the { $time } run due
controllers-found-started = The controller had started the { $time } run
controllers-found-late = The controller saw no heartbeat for { $seconds }s
controllers-found-heartbeat = The controller saw a heartbeat { $seconds }s earlier
controllers-count-replicas = { $count ->
        [one] 1 replica
       *[other] { $count } replicas
    }
controllers-unit-replicas = replicas of all ReplicaSets
controllers-unit-new-replicas = replicas of the new ReplicaSet
controllers-unit-updated-pods = Pods with the current template
controllers-unit-nodes = nodes with a Pod
controllers-unit-completions = completions
controllers-unit-ready-endpoints = ready endpoints
controllers-unit-endpoints = endpoints
controllers-unit-schedule = scheduled time
controllers-unit-heartbeat = age of the heartbeat
controllers-values = desired { $desired }, current { $current }
controllers-stage-watch = Watch
controllers-stage-queue = Queue
controllers-stage-compare = Compare
controllers-stage-act = Act
controllers-comparison = Desired and current state
controllers-compared-again = { $unit }, compared again
controllers-act-nothing = nothing to do
controllers-act-waits = waits
controllers-equal = no difference
controllers-too-few = { $count } too few
controllers-too-many = { $count } too many
controllers-run-due = a run is due
controllers-never = never
controllers-late = overdue
controllers-in-time = in time
controllers-not-reported = not reported
controllers-reports-none = The controller reports no comparison for this key.
controllers-waits = The controller waits for a change.
controllers-act-done = { $verb ->
    [create] created
    [delete] deleted
    [scale] scaled
   *[update] updated
} { controllers-objects }
controllers-objects = { $objects ->
    [status] { $count ->
        [one] the status
       *[other] { $count } statuses
    }
    [EndpointSlice] { $count } slice
    [EndpointSlices] { $count } slices
   *[other] { $count } { $objects }
}
controllers-act-failed = { $count } failed: { $reason }
controllers-event-created = created
controllers-event-deleted = deleted
controllers-event-scaled = scaled
controllers-event-updated = updated
controllers-event-changed = changed
controllers-trigger-start = initial list
controllers-trigger-timer = timer
controllers-trigger-unknown = unknown
controllers-change-replicas = replicas { $now }, was { $was }
controllers-change-type = type { $now }, was { $was }
controllers-change-ready = became ready
controllers-change-not-ready = no longer ready
controllers-change-labels = labels changed
controllers-change-status = status changed
controllers-change-spec = spec changed
controllers-not-created = Not created
controllers-all-pods = { $count } Pods in all
controllers-more-objects = and more
controllers-controller = { $name } controller
controllers-has-written = Wrote recently
controllers-addon = In a real cluster, this runs in its own Pod.
controllers-with-backoff = with backoff
controllers-fact-name = Name
controllers-fact-note = Note
controllers-fact-key = Key
controllers-fact-queued = Other keys waiting
controllers-fact-retry = Requeued
controllers-fact-object = Object
controllers-fact-trigger = Trigger
controllers-handle-scale = Scale { $name }
controllers-handle-create = Create a { $kind }
controllers-handle-power-off = Power off { $name }

summary-cloud-absent = This cluster has no cloud provider, so it runs no cloud controller manager.
cloud-absent = Not installed
summary-cloud-created = The Service needed a load balancer, so the controller asked { $provider } for one.
summary-cloud-deleted = The load balancer was no longer needed, so { $provider } was told to delete it.
summary-cloud-not-ready = { $provider } was still creating the load balancer, so the controller set a retry.
summary-cloud-call-failed = The controller's call to { $provider } failed.
summary-cloud-write-failed = The controller's write to the API server failed.
summary-cloud-routes = The route controller created { $created ->
    [one] 1 route
   *[other] { $created } routes
} at { $provider }, and deleted { $deleted }.
summary-cloud-requests = The { $controller } sent { $count ->
    [one] 1 request
   *[other] { $count } requests
}.
summary-cloud-needs-none = The controller acts only on Services of type LoadBalancer.
summary-cloud-stalled = { $fault ->
    [cut] The cloud API is cut
   *[stopped] The component is stopped
}: { $waiting ->
    [0] new Services will wait
    [one] 1 Service waits
   *[other] { $waiting } Services wait
}{ $forwarding ->
    [0] { "" }
    [one] , and 1 load balancer forwards
   *[other] , and { $forwarding } load balancers forward
}.
summary-cloud-address = { $provider } returned an address, and the controller wrote it to the Service.
summary-cloud-ensured = The controller sent { $provider } the Service's ports and nodes again.
summary-cloud-targets = The nodes changed, so the controller sent { $provider } a list of { $count ->
        [one] 1 target
       *[other] { $count } targets
    }.
summary-cloud-node-deleted = The VM was gone from { $provider }, so the node controller deleted its Node.
summary-cloud-node-updated = The node controller updated a Node to match its VM.
summary-cloud-waiting = The Service is waiting for the service controller and the provider.
cloud-service-controller = Service controller
cloud-controller-of-nodes = Node controller
cloud-route-controller = Route controller
cloud-asks-forward = asks to forward port
cloud-asks-targets = sets the targets
cloud-asks-cleanup = cleans up
cloud-message = Message { $number }: { $word }
cloud-message-watch = watch
cloud-message-list = list
cloud-message-retry = retry
cloud-message-create = create
cloud-message-ensure = ensure
cloud-message-update = update
cloud-message-delete = delete
cloud-message-find = find
cloud-message-address = address
cloud-message-done = done
cloud-message-wait = not yet
cloud-message-error = error
cloud-message-status = status
cloud-message-finalizer = finalizer
cloud-sent = Sent
cloud-not-sent = Not sent
cloud-failed = Failed
cloud-nodes = { $count ->
        [one] 1 Node
       *[other] { $count } Nodes
    }
cloud-node-fields = provider ID, zone, addresses
cloud-pod-cidrs = Pod CIDRs
cloud-pod-cidrs-more = { $range } and { $count } more
cloud-has-address = Has an external address
cloud-service-gone = { $name } is gone
cloud-service-none = No Service yet
cloud-needs-cluster-ip = A load balancer needs a Service with a cluster IP.
cloud-reachable = API reachable
cloud-unreachable = API unreachable
cloud-balancer = Load balancer
cloud-balancer-of = Load balancer of { $name }
cloud-no-balancer = No load balancer
cloud-being-created = being created
cloud-targets-healthy = { $count } of { $total } { $total ->
        [one] target
       *[other] targets
    } healthy
cloud-targets-in-use = { $count } of { $total } { $total ->
        [one] target
       *[other] targets
    } in use
cloud-machines = { $count ->
        [one] 1 VM
       *[other] { $count } VMs
    }
cloud-machine-off = Powered off
cloud-machine-in-use = Gets traffic
cloud-machine-unused = Gets no traffic
cloud-machine-without-node = Has no Node
cloud-machine-no-target = Not a target
cloud-route-table = Route table
cloud-route-table-purpose = each Pod CIDR to its VM
cloud-fact-call = Call
cloud-fact-response = Response
cloud-fact-address = Address
cloud-fact-port = Port
cloud-handle-type = Change the type of { $name } to { $other }
cloud-handle-cut = Cut the cloud API
cloud-handle-reconnect = Reconnect the cloud API
cloud-handle-power-on = Power on { $name }
