### Summaries, buttons and statuses of the workload diagrams. A summary should fit in 80 characters.

## cronjob

cronjob-view-history = Job history limits: { $succeeded } successful, { $failed } failed.
cronjob-view-next = Next
cronjob-view-waiting = Waiting
cronjob-view-previous-running = previous Job is still running
cronjob-view-skipped = Skipped
cronjob-view-previous-was-running = previous Job was still running
cronjob-view-was-suspended = CronJob is suspended
cronjob-view-no-job = No Job
cronjob-view-hourly = Every hour
cronjob-view-every-minute = Every minute
cronjob-view-every-minutes = Every { $step } minutes
cronjob-view-daily = Every day at { $time }
cronjob-view-allow = Allow concurrent Jobs
summary-cronjob-suspended = { $name } is suspended, so it creates no Jobs.
summary-cronjob-skipped = The { $time } run was skipped: concurrencyPolicy is Forbid.
summary-cronjob-waiting = The { $time } run is waiting for the previous Job to finish.
summary-cronjob-missed = No Job was created for the { $time } run.
summary-cronjob-next = { $unfinished ->
    [0] The next run is due in { $time }.
    [one] 1 Job hasn't finished. The next run is due in { $time }.
   *[other] { $unfinished } Jobs haven't finished. The next run is due in { $time }.
}
summary-cronjob-never = The schedule never matches a date.

## daemonset

daemonset-view-summary = runs one Pod on every eligible node
daemonset-view-not-tolerated = taint { $taint } isn't tolerated
daemonset-view-not-selected = node not selected
daemonset-view-no-pod = no Pod yet
summary-daemonset-progress = { $name } is ready on { $ready } of { $total ->
    [one] 1 node
   *[other] { $total } nodes
}.
summary-daemonset-tainted = { $name } has no Pod on { $node } because it doesn't tolerate a taint there.
summary-daemonset-all-nodes = { $name } is ready on { $total ->
    [one] the only node
    [2] both nodes
   *[other] all { $total } nodes
}.
summary-daemonset-all-workers = { $name } is ready on { $total ->
    [one] the only worker
    [2] both workers
   *[other] all { $total } workers
}. A taint keeps it off the control plane.
summary-daemonset-some-nodes = { $name } is ready on { $total } of { $nodes } nodes. The others aren't eligible.
summary-daemonset-no-node = No node is eligible for a Pod of { $name }.

## deployment

deployment-view-budget = PodDisruptionBudget { $name } now allows { $count ->
    [one] 1 eviction
   *[other] { $count } evictions
}
deployment-view-budgets = Several PodDisruptionBudgets select these Pods, so evictions fail
deployment-view-undo = Roll back to revision { $revision }
deployment-view-scale-up = Scale to 1 replica
deployment-view-paused-effect = Deployment { $name } is paused, so its controller creates no new ReplicaSet.
deployment-view-resume = Resume the rollout
deployment-view-changed = changed
deployment-view-empty = scaled to 0
deployment-view-scaling-down = scaling down
summary-deployment-complete = { $desired ->
    [one] 1 Pod is
    [2] Both Pods are
   *[other] All { $desired } Pods are
} running { $image }.

## hpa

hpa-view-no-metrics = no metrics
hpa-view-line-current = current replicas
hpa-view-line-recommended = recommended replicas
hpa-view-adjustment = adjustment
hpa-view-raised-to-min = Raised to minReplicas
hpa-view-capped-at-max = Capped at maxReplicas
hpa-view-stabilized = Held by stabilization
hpa-view-rate-limited = Limited by the scaling policy
hpa-view-tolerated = Within the tolerance
hpa-view-set-limit = Set { $field } of { $name } to { $value }
hpa-view-limits-cross = minReplicas can't be greater than maxReplicas.
hpa-view-min-is-one = minReplicas must be at least 1.
summary-hpa-not-observed = The HPA is waiting for its controller to check the target.
summary-hpa-disabled = Autoscaling is disabled because replicas is set to 0.
summary-hpa-failed = The HPA couldn't scale at its last check: { $reason }.
summary-hpa-at-max = The measured load needs more Pods, but maxReplicas is { $max }.
summary-hpa-scaling-up = The HPA measured { $used }% { $resource } utilization for a target of { $target }%, and asks for { $desired } Pods.
summary-hpa-stabilizing = { $needed ->
    [one] 1 Pod is
   *[other] { $needed } Pods are
} enough, but the HPA keeps { $desired } for its { $seconds } s stabilization window.
summary-hpa-steady = { $pods ->
    [one] 1 Pod runs
   *[other] { $pods } Pods run
} at { $used }% { $resource } utilization. The target is { $target }%.
summary-hpa-active = At its last check, the HPA asked for { $desired ->
    [one] 1 Pod
   *[other] { $desired } Pods
}.

## job

job-view-container-running-why = A Job's Pod completes when all its containers exit. Sidecar containers don't count.
job-view-retry-in = in { $time }
job-view-resume = Resume the Job
summary-job-failed = { $name } has failed: { $reason }.
summary-job-complete = { $name } is complete: { $succeeded ->
    [one] 1 Pod has
   *[other] { $succeeded } Pods have
} succeeded.
summary-job-suspended = { $name } is suspended.
summary-job-no-parallelism = { $name } starts no Pods because its parallelism is 0.
summary-job-blocked = { $finished } has finished, but { $running } is still running.
summary-job-progress = { $done } of { $completions } completions are done, and { $running ->
    [0] no Pod is
    [one] 1 Pod is
   *[other] { $running } Pods are
} running.
summary-job-unfinished = { $name } isn't complete yet, and { $running ->
    [0] no Pod is
    [one] 1 Pod is
   *[other] { $running } Pods are
} running.

## labels

labels-view-deployment = Deployment { $name } keeps { $pods ->
    [one] 1 Pod
   *[other] { $pods } Pods
} with { $labels ->
    [one] this label
   *[other] these labels
}
labels-view-service = Service { $name } selects Pods with { $labels ->
    [one] this label
   *[other] these labels
}
labels-view-purpose = purpose
labels-view-orphaned = Released
summary-labels-match = The selector { $selector } matches { $count } of { $total ->
    [one] 1 Pod
   *[other] { $total } Pods
}.
summary-labels-no-selector = { $name } doesn't select Pods by label.
labels-view-relabeled = One was relabeled, so the ReplicaSet replaced it.
labels-view-replacement = Replacement
labels-view-restore = Restore the label
labels-view-label = label { $label }
labels-view-missing-label = missing label { $label }

## pod

pod-view-unscheduled = not scheduled yet
pod-view-sidecar-running = Sidecar keeps running
pod-view-role = role
pod-view-sidecar = sidecar container
pod-view-init = init container
pod-view-app = app container
pod-view-probe-passed = passed
pod-view-probe-pending = not passed yet
pod-view-probe-threshold = restart on { $count ->
    [one] 1 failure
   *[other] { $count } failures
}
pod-view-probe-ready = ready for traffic
pod-view-probe-not-ready = gets no traffic
pod-view-backoff = Back-off { $time }
pod-view-not-ready = Not ready
pod-view-running = Running
pod-view-waiting = Waiting
pod-view-restarted = Restarted
handle-restart = Restart the container { $container }
handle-not-running = The container isn't running.
handle-terminating = The Pod is terminating, so its containers won't restart.
handle-no-shell = The image has no shell to run kill in. Delete the Pod instead.
handle-shared-pids = The Pod shares a process namespace, so PID 1 isn't this container's.
handle-restart-policy = The restartPolicy isn't Always, so the container might stay stopped.
handle-ignores-sigterm = The main process doesn't stop on SIGTERM: PID 1 ignores a signal that it has no handler for. Delete the Pod instead.
pod-view-previous-logs = Show previous logs
summary-pod-status = The Pod's status is { $status }.
summary-pod-unscheduled = The Pod is waiting to be scheduled.
summary-pod-initializing = The init container { $name } must finish before the app starts.
summary-pod-not-ready = The Pod is running, but it isn't ready.
summary-pod-ready = { $count ->
    [one] The container is
    [2] Both containers are
   *[other] All { $count } containers are
} running and { $restarts ->
    [0] ready
    [one] ready, after 1 restart
   *[other] ready, after { $restarts } restarts
}.

## shared

shared-view-share = { $used } of { $all } { $unit }
shared-view-pods = { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
}
shared-view-running = running
shared-view-waiting = waiting
shared-view-failed = failed
shared-view-show-logs = Show logs
shared-view-ratio = { $count } of { $total }
shared-view-more = +{ $count } more
shared-view-completed = done
shared-view-describe-job = Describe the Job
shared-view-describe-pod = Describe the Pod
summary-workload-deleting = { $name } is being deleted.
summary-workload-not-observed = The controller hasn't observed the latest spec of { $name } yet. { $ready ->
    [0] No Pod is
    [one] 1 Pod is
   *[other] { $ready } Pods are
} ready.
summary-workload-paused = Deployment { $name } is paused, { $existing ->
    [0] and has no replicas
    [one] with { $up_to_date } of 1 Pod up to date
   *[other] with { $up_to_date } of { $existing } Pods up to date
}.
summary-workload-rejected = The API server rejected a new Pod of { $name }.
summary-workload-stalled = The rollout of { $name } has exceeded its progress deadline.
summary-workload-rolling-out = Rolling out: { $done } of { $desired ->
    [one] 1 new Pod is
   *[other] { $desired } new Pods are
} { $old ->
    [0] ready
    [one] ready, and 1 old Pod is still ready
   *[other] ready, and { $old } old Pods are still ready
}.
summary-workload-surplus = { $name } should have { $desired ->
    [one] 1 replica
   *[other] { $desired } replicas
}, but still has { $existing }.
summary-workload-ready-count = { $ready } of { $desired ->
    [one] 1 Pod is
   *[other] { $desired } Pods are
} ready.
summary-workload-not-available = { $count ->
    [one] 1 Pod is
   *[other] { $count } Pods are
} ready, but won't be available until minReadySeconds has passed.
summary-workload-held = The update strategy keeps { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
} at an earlier revision.
summary-workload-empty = { $name } is scaled to 0 replicas.
summary-workload-complete = { $desired ->
    [one] The desired Pod is ready.
    [2] Both desired Pods are ready.
   *[other] All { $desired } desired Pods are ready.
}

## statefulset

summary-statefulset-terminating = { $name }-{ $n } is terminating. Its replacement will have the same name.
summary-statefulset-recreated = { $name }-{ $n } is recreated with the same { $kept ->
    [claims] name and PVC
   *[name] name
}.
summary-statefulset-blocking = { $name }-{ $n } isn't ready yet, so the Pods after it have to wait.
summary-statefulset-retained = { $name }-{ $n } is gone, but its PersistentVolumeClaim remains.
summary-statefulset-complete = { $desired ->
    [one] The Pod
   *[other] Each of the { $desired } Pods
} has a stable { $claims ->
    [0] name
    [one] name and its own PersistentVolumeClaim
   *[other] name and its own PersistentVolumeClaims
}.
