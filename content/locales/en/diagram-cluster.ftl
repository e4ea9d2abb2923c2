### Labels in the cluster diagram, the grid and the Pod timeline.

## Shared by all diagrams: short Pod statuses, legends and lesson goals.

drawing-overflow = +{ $hidden } more
drawing-overflow-failing = +{ $hidden } more, { $failing } failing
drawing-pod-ready = Ready
drawing-pod-running-not-ready = Running, not ready
drawing-pod-last-report = Last seen Running
drawing-pod-no-power = No power
drawing-pod-not-created = Not created yet
drawing-no-pod = No Pod
drawing-orphaned = Orphaned
control-on = On
control-off = Off
drawing-pod-starting = Starting
drawing-pod-not-ready = not ready
drawing-legend-write = API write
drawing-legend-watch = watch event
drawing-legend-succeeded = successful request
drawing-legend-failed = failed request
drawing-legend-served = served by the terminating Pod
drawing-goal-missing = Your goal
drawing-goal-missing-description = Your goal: { $name }

## The cluster diagram.

plane-memory-short = mem
plane-off = off
plane-unplugged = unplugged
plane-controller-manager-role = reconciles desired state
plane-scheduler-role = picks a node
plane-cloud-controller-manager-role = calls the cloud API
plane-etcd-role = stores all state
plane-provider-role = Cloud provider
plane-controller-manager-short = controller manager
plane-scheduler-short = scheduler
plane-cloud-short = cloud controller manager
plane-managed = managed
plane-load-balancer = Load balancer
plane-no-load-balancer = No load balancer
node-label-cordon = Cordon
node-label-uncordon = Uncordon
node-label-last-report = Off, last seen Ready
plane-api-server-role = every component talks to it
plane-system-pods = { $count ->
    [one] 1 system Pod
   *[other] { $count } system Pods
}
plane-system-services = { $count ->
    [one] 1 system Service
   *[other] { $count } system Services
}
plane-system-short = { $count } system
plane-system-pods-hide = Hide system Pods
plane-system-services-hide = Hide system Services
plane-system-hide = Hide
plane-system-on-node = { $text } on { $node }

## The All nodes grid.

grid-node-off = Off, NotReady
grid-ready-count = { $ready } ready
grid-all-up = No node is down
grid-hint = Select a cell for details.

## The Pod timeline.

lane-preview-pod = is deleted and stops serving
lane-preview-kubelet = sends SIGTERM
lane-api-server = API server
lane-preview-api-server = sets deletionTimestamp
lane-preview-endpoints = marks the endpoint not ready
lane-preview-kube-proxy = routes to the Pod until its rules are updated
lane-requests = Requests
lane-to = to { $target }
lane-failed = { $count ->
    [one] 1 failed request
   *[other] { $count } failed requests
}
lane-controller = controller

# The frame around an opened component.
inside-back = Back to the cluster
inside-control-plane = control plane
inside-short-controllers = Controllers
inside-short-cloud = Cloud
inside-open = Open: { $title }
inside-open-on-node = Open: { $title } on { $node }
inside-more-nodes = { $count ->
    [one] +1 node
   *[other] +{ $count } nodes
}
inside-choose-node = Choose another node
inside-previous = Previous decision
inside-next = Next decision
inside-unplug = Unplug
inside-plug = Plug in
inside-preview = Preview
