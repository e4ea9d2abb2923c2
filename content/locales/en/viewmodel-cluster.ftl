### The cluster diagram, the grid, statuses and announcements.

## Statuses. Those that kubectl prints are not translated.

object-status-not-ready = not ready
object-status-restarts = { $count ->
    [one] { $count } restart
   *[other] { $count } restarts
}
object-status-stalled = stalled
object-status-paused = paused
object-status-rolling-out = rolling out
object-status-not-all-ready = not all ready
object-status-not-observed = change not observed yet
object-status-held = has outdated Pods
object-status-too-few = too few Pods
object-status-too-many = too many Pods
object-status-not-available = ready, not yet available
object-status-not-reported = ready, status not updated yet
object-status-empty = no Pods desired
object-status-complete = rolled out
object-status-running = running
object-status-off = off
object-status-restarts-label = restarts

## The activity log.

activity-deleted = { $kind } { $name } was deleted.
activity-created = { $kind } { $name } was created.
activity-pod-scheduled = Pod { $name } was scheduled on { $node }.
activity-pod-ready = Pod { $name } is ready.
activity-status = { $kind } { $name } is { $status }.
activity-status-with-note = { $kind } { $name } is { $status }, { $note }.
activity-node-removed = Node { $name } left the cluster.
activity-node-joined = Node { $name } joined the cluster.
activity-scaled = { $count ->
    [one] { $kind } { $name } was scaled to { $count } replica.
   *[other] { $kind } { $name } was scaled to { $count } replicas.
}
activity-image = { $kind } { $name } now specifies image { $image }.
activity-job-complete = Job { $name } completed.
activity-job-failed = Job { $name } failed.
activity-cronjob-ran = CronJob { $name } created a Job.
activity-hpa = { $kind } { $name } set the desired replicas to { $count }.
activity-updated = { $kind } { $name } was updated.

## The cluster diagram. A summary has room for about 76 characters.

cluster-clients-request = external request: { $outcome }
cluster-clients-idle = no requests
cluster-clients-ok = { $all }/s, all succeed
cluster-clients-failing = { $lost } of { $all }/s fail
cluster-clients-description = external clients
cluster-clients-label = clients
cluster-view-kubectl = sends your commands
cluster-view-succeeded-rate = req/s succeeding
cluster-view-failed-rate = req/s failing
cluster-view-component-on-node = { $component } on { $name }
summary-no-pods = The cluster has no Pods.
cluster-view-service-port-closed = port { $port } closed
summary-cluster-settled = The cluster matches the desired state.
summary-cluster-unsettled = { $symptom }.
summary-cluster-withheld = { $count ->
    [one] 1 problem is
   *[other] { $count } problems are
} left for a later step.
summary-cluster-pods = { $count ->
    [one] 1 Pod is
   *[other] { $count } Pods are
} { $state ->
    [failing] failing
    [unscheduled] waiting to be scheduled
    [unknown] in the phase Unknown
    [unready] running but not ready
    [terminating] terminating
   *[starting] starting
}.
cluster-view-replicas = { $existing ->
    [one] 1 Pod
   *[other] { $existing } Pods
} ({ $desired } desired): { $up_to_date } up to date, { $available } available
summary-cluster-workload = { $state ->
    [deleting] { $object } is terminating.
    [not-observed] The controller hasn't seen the latest spec of { $object } yet.
    [paused] { $object } is paused with { cluster-view-replicas }.
   *[other] { $object } has { cluster-view-replicas }.
}
summary-cluster-job = { $object } hasn't finished yet.
summary-node = { $state ->
    [cordoned] { $name } is cordoned, so it gets no new Pods, apart from those of DaemonSets.
    [pressure] { $name } is ready, but short of a resource.
    [joining] { $name } has registered, but isn't ready yet.
   *[down] { $name } is down.
}
cluster-view-none = none
cluster-view-unscheduled = Unscheduled Pods
cluster-view-more-pods = { $hidden ->
    [one] { $hidden } more Pod on { $name }
   *[other] { $hidden } more Pods on { $name }
}
cluster-view-memory = Memory
cluster-view-cpu-requested = { $requested } of { $allocatable }
cluster-view-memory-requested = { $requested } of { $allocatable } GiB
cluster-view-service-no-endpoints = no endpoints
cluster-view-endpoints-ready = { $ready } of { $all }
cluster-view-address = address
cluster-view-ready = ready
cluster-view-etcd-partitioned = partitioned
cluster-view-etcd-leader = leader
cluster-view-etcd-follower = follower
cluster-view-component-of = component of
cluster-view-control-plane = the control plane
cluster-view-control-plane-title = Control plane
cluster-view-load-balancer = load balancer for the Service { $service }
cluster-view-load-balancer-pending = pending

## The All nodes grid.

grid-pod-count = { $count ->
    [one] { $count } Pod
   *[other] { $count } Pods
}
grid-hosts = hosts
grid-node-count = { $count ->
    [one] 1 node
   *[other] { $count } nodes
}
summary-grid = { $unready ->
    [0] { $all }
   *[other] { $ready } of { $all }
} { $kind ->
    [node] { $all ->
        [one] node
       *[other] nodes
    }
   *[pod] { $all ->
        [one] active Pod
       *[other] active Pods
    }
} { $ready ->
    [one] is
   *[other] are
} ready.
grid-not-ready-for = NotReady for { $minutes } min
grid-cell-nodes = { $each ->
    [one] Each cell is a node.
   *[other] Each cell is { $each } nodes.
}
grid-cell-pods = { $each ->
    [one] Each cell is a Pod.
   *[other] Each cell is { $each } Pods.
}
grid-block = block { $number }
grid-zone = zone { $zone }
grid-no-zone = no zone
grid-ready = ready
grid-with-changing-pods = starting or stopping Pods
grid-with-failing-pods = with failing Pods
grid-down = down
grid-ready-or-completed = ready or completed
grid-changing = starting or terminating
grid-not-ready = not ready
grid-failing = failing
grid-older = older than 1 h
grid-most-requested = 80% or more
grid-least-requested = under 25% requested
grid-no-request = no request
grid-under-hour = under 1 h
grid-under-ten-minutes = under 10 min
grid-under-minute = under 1 min
grid-under-half = under 50%
grid-under-most = under 80%
grid-cpu-small = under 250m
grid-cpu-medium = under 1 CPU
grid-cpu-large = 1 CPU or more
grid-memory-small = under 256 MiB
grid-memory-medium = under 1 GiB
grid-memory-large = 1 GiB or more
grid-others = others

## The preview of a multi-line ConfigMap value.

value-line-count = { $lines } lines

absent-missing = Doesn't exist
summary-absent-missing = { $object } doesn't exist.
summary-absent-namespace = Its namespace, { $namespace }, { $state ->
    [deleting] is being deleted
    [deleted] was deleted
   *[missing] doesn't exist
}.
absent-deleted = Deleted
summary-absent-deleted = { $object } was deleted.

## What the latest action has cost. A count of 3 stands for any number above 2.

summary-lost-workloads = { $count ->
    [one] { $first } was deleted, and nothing will replace it.
    [2] { $first } and { $second } were deleted, and nothing will replace them.
   *[other] { $first }, { $second } and others were deleted, and nothing will replace them.
}
summary-lost-data = { $count ->
    [one] The old data of PVC { $first } is gone: its volume was deleted.
    [2] The old data of the PVCs { $first } and { $second } is gone: their volumes were deleted.
   *[other] The old data of { $first }, { $second } and other PVCs is gone: their volumes were deleted.
}
summary-drain-blocked = PodDisruptionBudget { $budget } blocks the drain of { $node }: it allows no eviction.

## A node that has stopped reporting.

lost-node-last-report = last report
lost-node-no-power = No power
lost-node-not-ready-in = NotReady in { $time }
lost-node-not-ready-after = NotReady after { $time }
lost-node-evicted-in = Eviction in { $time }
lost-node-evicted-after = Eviction { $time } later
