### Summaries, buttons and statuses of the workload diagrams. A summary should fit in 80 characters.

## cronjob

cronjob-view-history = Job history limits: { $succeeded } successful, { $failed } failed.
cronjob-view-invalid = The schedule isn't a valid cron expression.
cronjob-view-never = The schedule never matches a date.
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
cronjob-view-suspended = { $name } is suspended, so it creates no Jobs.
cronjob-view-next-run = Next run in { $time }.
cronjob-view-run-skipped = { $next } The { $time } run was skipped: concurrencyPolicy is Forbid.
cronjob-view-allow = Allow concurrent Jobs
cronjob-view-run-waits = The { $time } run is waiting for the previous Job to finish.
cronjob-view-last-failed = { $next } The last Job failed.

## daemonset

daemonset-view-summary = runs one Pod on every eligible node
daemonset-view-not-tolerated = taint { $taint } isn't tolerated
daemonset-view-not-selected = node not selected
daemonset-view-no-pod = no Pod yet
daemonset-view-tainted = { $name } has no Pod on { $node } because it doesn't tolerate a taint there.
daemonset-view-failing = { $name } is ready on { $ready } of { $total ->
    [one] 1 node
   *[other] { $total } nodes
}: { $status } on { $node }.
daemonset-view-selected = { $name } runs on { $have } of { $total ->
    [one] 1 node
   *[other] { $total } nodes
}. It doesn't select the others.
daemonset-view-selected-workers = { $name } runs on { $have } of { $total ->
    [one] 1 worker
   *[other] { $total } workers
}. It doesn't select the others.
daemonset-view-starting = { $name } is ready on { $ready } of { $total ->
    [one] 1 node
   *[other] { $total } nodes
}.
daemonset-view-ready = { $name } is ready on { $total ->
    [one] the only node
    [2] both nodes
   *[other] all { $total } nodes
}.
daemonset-view-ready-on-workers = { $name } is ready on { $total ->
    [one] the only worker
    [2] both workers
   *[other] all { $total } workers
}. A taint keeps it off the control plane.
daemonset-view-only-control-plane = { $name } has no Pod: it doesn't tolerate the control plane's taint.

## deployment

deployment-view-budget = PodDisruptionBudget { $name } now allows { $count ->
    [one] 1 eviction
   *[other] { $count } evictions
}
deployment-view-budgets = Several PodDisruptionBudgets select these Pods, so evictions fail
deployment-view-undo = Roll back to revision { $revision }
deployment-view-rejected = { $name } was created, but the API server rejects its Pods.
deployment-view-no-replicaset = { $name } has no ReplicaSet yet.
deployment-view-partly-rejected = The API server rejects some of the { $name } Pods.
deployment-view-cannot-start = The { $name } Pods can't start.
deployment-view-broken-no-old = The new revision can't start, and no old Pod is ready.
deployment-view-broken = The new revision can't start. { $old ->
    [one] 1 old Pod is
   *[other] { $old } old Pods are
} still serving.
deployment-view-scale-up = Scale to 1 replica
deployment-view-paused = The rollout of { $name } is paused.
deployment-view-paused-effect = Deployment { $name } is paused, so its controller creates no new ReplicaSet.
deployment-view-resume = Resume the rollout
deployment-view-unschedulable = { $count ->
    [one] 1 Pod can't be scheduled.
   *[other] { $count } Pods can't be scheduled.
} Ready replicas: { $ready } of { $wanted }.
deployment-view-rolling = Rollout in progress: { $new } of { $wanted } Pods are updated and ready.
deployment-view-stalled = The rollout is stalled at { $new } of { $wanted } updated and ready Pods.
deployment-view-ready = { $wanted ->
    [one] 1 Pod is
    [2] Both Pods are
   *[other] All { $wanted } Pods are
} running { $image }.
deployment-view-starting = { $new } of { $wanted } Pods are ready.
deployment-view-changed = changed
deployment-view-empty = scaled to 0
deployment-view-scaling-down = scaling down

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
hpa-view-disabled = Autoscaling is disabled because replicas is set to 0.
hpa-view-inactive = The HPA isn't scaling.
hpa-view-waiting = The HPA is waiting for the first metrics.
hpa-view-at-max = The load needs { $needed } Pods, but maxReplicas is { $max }.
hpa-view-scaling-up = { $resource } utilization is { $used }% and the target is { $target }%, so the HPA scales up.
hpa-view-stabilizing = { $needed ->
    [one] 1 Pod is
   *[other] { $needed } Pods are
} enough, but the HPA keeps { $pods } for another { $time }.
hpa-view-stabilizing-why = The highest recommendation in the stabilization window ({ $time }) is { $peak } Pods.
hpa-view-steady = { $pods ->
    [one] 1 Pod runs
   *[other] { $pods } Pods run
} at { $used }% { $resource } utilization. The target is { $target }%.

## job

job-view-container-running = { $finished } has finished, but { $running } is still running.
job-view-container-running-why = A Job's Pod completes when all its containers exit. Sidecar containers don't count.
job-view-cannot-start = A Pod of { $name } can't start: { $status }.
job-view-retry-in = in { $time }
job-view-backoff-limit = { $name } failed { $failed ->
    [one] once
   *[other] { $failed } times
} and exceeded its backoffLimit.
job-view-deadline = { $name } exceeded activeDeadlineSeconds and was terminated.
job-view-failed = { $name } has failed.
job-view-complete = { $name } is complete.
job-view-all-complete = { $completions ->
    [2] Both
   *[other] All { $completions }
} completions have succeeded.
job-view-suspended = { $name } is suspended.
job-view-resume = Resume the Job
job-view-running = { $name } is running.
job-view-restart-limit = { $name } restarted its containers too often and exceeded its backoffLimit.
job-view-no-parallelism = { $name } starts no Pods because its parallelism is 0.
job-view-work-queue = { $name } is a work queue: its Pods run until they find no more work.
job-view-progress = { $done } of { $completions } completions are done.
job-view-failures = { $progress } { $failed ->
    [one] 1 Pod
   *[other] { $failed } Pods
} failed, and backoffLimit is { $limit }.

## labels

labels-view-deployment = Deployment { $name } keeps { $pods ->
    [one] 1 Pod
   *[other] { $pods } Pods
} with { $labels ->
    [one] this label
   *[other] these labels
}
labels-view-service = Service { $name } routes to Pods with { $labels ->
    [one] this label
   *[other] these labels
}
labels-view-purpose = purpose
labels-view-orphaned = Released
labels-view-matches = The selector { $selector } matches { $count } of { $total ->
    [one] 1 Pod
   *[other] { $total } Pods
}.
labels-view-no-selector = { $name } doesn't select Pods by label.
labels-view-relabeled = { $selector } matches { $count } of { $total } Pods. One was relabeled, so the ReplicaSet replaced it.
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
pod-view-oom-limit = { $name } was OOMKilled { $count } times at its { $limit } limit.
pod-view-oom = { $name } was OOMKilled { $count } times.
pod-view-crashed = { $name } crashed { $count } times.
pod-view-next-restart = { $problem } Next restart in { $time }.
pod-view-restart-due = { $problem } Next restart in a moment.
pod-view-previous-logs = Show previous logs
pod-view-init-running = The init container { $name } must finish before the app starts.
pod-view-pending = The Pod is waiting to be scheduled.
pod-view-cannot-start = The Pod can't start: { $status }.
pod-view-unready = The Pod is running, but { $count ->
    [one] 1 container hasn't passed its probe
   *[other] { $count } containers haven't passed their probes
}.
pod-view-ready = { $count ->
    [one] The container is
    [2] Both containers are
   *[other] All { $count } containers are
} running and ready.
pod-view-succeeded = The Pod has completed.
pod-view-terminating = The Pod is terminating within its grace period.
pod-view-creating = The Pod is starting: { $status }.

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
shared-view-scaled-to-zero = { $name } is scaled to 0 replicas.
shared-view-more = +{ $count } more
shared-view-completed = done
shared-view-describe-pod = Describe the Pod

## statefulset

statefulset-view-failing = { $name }-{ $n } can't start.
statefulset-view-not-ready = { $name }-{ $n } isn't ready yet.
statefulset-view-starting-in-parallel = { $count } Pods aren't ready yet. They start without waiting for each other.
statefulset-view-blocked = { $name }-{ $n } can't start, so the Pods after it have to wait.
statefulset-view-recreated-and-retained = { $name }-{ $n } is recreated with the same name and PVC. { $name }-{ $removed } is gone, but its PVC remains.
statefulset-view-recreated = { $name }-{ $n } is recreated with the same name and PVC.
statefulset-view-updating = The Pod template has changed. { $updated } of { $wanted } Pods have the new revision.
statefulset-view-terminating = { $name }-{ $n } is terminating. Its replacement will have the same name.
statefulset-view-recreated-without-pvc = { $name }-{ $n } is recreated with the same name.
statefulset-view-starting-with-pvc = { $name }-{ $n } is starting with a stable name and its own PVC.
statefulset-view-starting = { $name }-{ $n } is starting. The Pods after it wait until it's ready.
statefulset-view-retained = { $name }-{ $n } is gone, but its PersistentVolumeClaim remains.
statefulset-view-single-with-pvc = { $name }-{ $first } keeps its name and its PVC when it's recreated.
statefulset-view-single = { $name }-{ $first } keeps its name when it's recreated.
statefulset-view-ready-with-pvc = Each of the { $wanted } Pods has a stable name and its own PersistentVolumeClaim.
statefulset-view-ready = Each of the { $wanted } Pods has a stable name.
