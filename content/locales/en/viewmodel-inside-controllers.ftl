# The diagrams of the controller manager and the cloud controller manager.

controllers-acted-because = { $finding }, so it { $done } { $objects }.
controllers-acted-besides = { $finding }; it { $done } { $objects }.
controllers-acted = The controller { $done } { $objects }.
controllers-acted-unreported = The controller { $done } { $objects }, and reports no comparison.
controllers-failed = The controller failed to { $verb } { $objects }: { $reason }.
controllers-partly-failed = The controller { $done } { $objects }, but { $failed } more failed: { $reason }.
controllers-directory = This process runs { $count } controllers. Choose one to see its loop.
controllers-no-writes = The controller wrote nothing.
controllers-waits-for-reason = The controller waits. { $reason }.
controllers-none-yet = The controller hasn't had to act on your objects so far.
controllers-out-of-reach = No decision is in reach. Make a change to see the next one.
controllers-no-api-server = The API server is stopped, so the controllers can't watch or write.
controllers-stopped = The controller manager is stopped: changes are stored, but nothing follows.
controllers-stopped-waiting = The controller manager is stopped: replicas is { $desired }, but the status stays at { $current }.
controllers-found-count = The controller wanted { $wanted } and found { $current }
controllers-found-due = The controller found the { $time } run due
controllers-found-started = The controller had started the { $time } run
controllers-found-late = The controller saw no heartbeat for { $seconds }s
controllers-found-heartbeat = The controller saw a heartbeat { $seconds }s earlier
controllers-count-pods = { $count ->
        [one] 1 Pod
       *[other] { $count } Pods
    }
controllers-count-replicas = { $count ->
        [one] 1 replica
       *[other] { $count } replicas
    }
controllers-count-new-replicas = { $count ->
        [one] 1 new replica
       *[other] { $count } new replicas
    }
controllers-count-updated-pods = { $count ->
        [one] 1 updated Pod
       *[other] { $count } updated Pods
    }
controllers-count-nodes = { $count ->
        [one] 1 node with a Pod
       *[other] { $count } nodes with a Pod
    }
controllers-count-completions = { $count ->
        [one] 1 completion
       *[other] { $count } completions
    }
controllers-count-ready-endpoints = { $count ->
        [one] 1 ready endpoint
       *[other] { $count } ready endpoints
    }
controllers-count-endpoints = { $count ->
        [one] 1 endpoint
       *[other] { $count } endpoints
    }
controllers-statuses = { $count ->
        [one] the status
       *[other] { $count } statuses
    }
controllers-slices = { $count ->
        [one] 1 slice
       *[other] { $count } slices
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
controllers-act-done = { $done } { $objects }
controllers-act-failed = { $count } failed: { $reason }
controllers-to-create = create
controllers-to-delete = delete
controllers-to-scale = scale
controllers-to-update = update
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

cloud-no-provider = This cluster has no cloud provider, so it runs no cloud controller manager.
cloud-absent = Not installed
cloud-created = The Service needs a load balancer, so the controller asked { $provider } for one.
cloud-got-address = { $provider } returned an address, and the controller wrote it to the Service.
cloud-ensured = The controller sent { $provider } the Service's ports and nodes again.
cloud-updated = The nodes changed, so the controller sent { $provider } a list of { $count ->
        [one] 1 target
       *[other] { $count } targets
    }.
cloud-deleted = The load balancer is no longer needed, so { $provider } was told to delete it.
cloud-looked-up = The controller asked { $provider } whether a load balancer is left to delete.
cloud-not-ready = { $provider } is still creating the load balancer, so the controller will retry.
cloud-call-failed = The service controller's call to { $provider } failed.
cloud-write-failed = The service controller failed to update the Service.
cloud-request-failed = One of the controller's requests failed.
cloud-routes-created = The route controller created { $count ->
        [one] 1 route
       *[other] { $count } routes
    } at { $provider }.
cloud-routes-deleted = The route controller deleted { $count ->
        [one] 1 route
       *[other] { $count } routes
    } at { $provider }.
cloud-routes-compared = The route controller compared the Nodes with the routes at { $provider }.
cloud-node-deleted = The VM is gone from { $provider }, so the node controller deleted its Node.
cloud-node-looked-up = The node controller looked up a VM at { $provider }.
cloud-node-updated = The node controller updated a Node to match its VM.
cloud-autoscaler = The cluster autoscaler acted. Only in this simulator does it run here.
cloud-no-answer-yet = The Service is waiting for the service controller and the provider.
cloud-needs-none = The controller acts only on Services of type LoadBalancer. Change the type.
cloud-no-service = The controller waits for a Service of type LoadBalancer.
cloud-fault-cut = The cloud API is cut
cloud-fault-stopped = The component is stopped
cloud-stalled = { $fault }, so new LoadBalancer Services will stay pending.
cloud-stalled-forwarding = { $fault }, but { $count ->
        [one] 1 load balancer keeps
       *[other] { $count } load balancers keep
    } forwarding.
cloud-stalled-waiting = { $fault }, so { $count ->
        [one] 1 Service is
       *[other] { $count } Services are
    } left waiting.
cloud-stalled-both = { $fault }: { $waiting ->
        [one] 1 Service waits
       *[other] { $waiting } Services wait
    }, and { $forwarding ->
        [one] 1 load balancer forwards
       *[other] { $forwarding } load balancers forward
    }.
cloud-service-controller = Service controller
cloud-node-controller = Node controller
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
