### Labels in the cluster diagram, the grid and the Pod timeline.

## Shared by all diagrams: short Pod statuses, legends and lesson goals.

drawing-overflow = +{ $hidden } more
drawing-overflow-failing = +{ $hidden } more, { $failing } failing
drawing-pod-ready = Ready
drawing-pod-running-not-ready = Running, not ready
drawing-pod-not-created = Not created yet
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
plane-cloud-controller-manager-role = load balancers, disks
plane-etcd-role = stores all state
plane-provider-role = runs the VMs
plane-controller-manager-short = controllers
plane-scheduler-short = scheduler
plane-cloud-short = cloud
plane-you = you
plane-none-pending = none
plane-pending-pod = waiting for a node
plane-api-server-role = serves the API to all components; the only client of etcd

## The All nodes grid.

grid-all-up = No node is down
grid-hint = Select a cell for details.

## The Pod timeline.

lane-preview-pod = is deleted and stops serving
lane-preview-kubelet = sends SIGTERM
lane-api-server = API server
lane-preview-api-server = sets deletionTimestamp
lane-preview-endpoints = marks the endpoint not ready
lane-preview-kube-proxy = routes to the Pod until its rules are updated
lane-requests = requests
lane-to = to { $target }
lane-controller = controller
