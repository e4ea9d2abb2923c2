### The inspector's Why? explanations.

## Shared.

why-list = { $first } and { $last }

## Pods.

why-pod-succeeded = The Pod completed: every container exited with code 0.
why-pod-failed = The Pod failed and won't restart: { $message }
why-pod-terminating-unreachable = The Pod is stuck in Terminating: { $node } is unreachable, so its kubelet can't confirm that the containers have stopped.
why-pod-force-delete = Force-delete the Pod
why-pod-terminating = The Pod is terminating, with a grace period of { $grace } s.
why-pod-node-off = { $node } is powered off: the Pod's status is out of date.
why-pod-node-partitioned = { $node } can't reach the control plane: the Pod's status is out of date.
why-pod-kubelet-off = The kubelet on { $node } isn't running: the Pod's status is out of date.
why-pod-cannot-start = The container can't start: { $message }
why-pod-image-invalid = The image name isn't valid.
why-pod-image-never = imagePullPolicy is Never, and the image isn't on the node.
why-pod-image-no-host = The registry's hostname doesn't resolve.
why-pod-image-denied = The repository doesn't exist or needs credentials.
why-pod-image-no-tag = The registry has no such tag.
why-pod-use-image = Use { $image }
why-pod-image-pull = The image { $image } can't be pulled.
why-pod-oom-limit = OOMKilled: container { $name } exceeded its memory limit of { $limit }.
why-pod-oom-node = OOMKilled: container { $name } was killed because the node ran out of memory.
why-pod-raise-limit = Raise the limit to { $more }
why-pod-liveness = The kubelet restarts the container because its liveness probe fails: { $message }
why-pod-no-executable = The executable { $program } isn't in the image.
why-pod-exit-zero = Container { $name } exits with code 0, but is expected to keep running.
why-pod-exited = Container { $name } exited with code { $code }.
why-pod-crash-loop = Container { $name } exits with code { $code } each time it starts.
why-pod-set-variable = Set { $variable }
why-pod-ready = The Pod is running on { $node } and is ready.
why-pod-restarted = { $restarts ->
    [one] Its containers restarted once, last after exit code { $code }.
   *[other] Its containers restarted { $restarts } times, last after exit code { $code }.
}
why-pod-not-ready = The Pod is running, but isn't ready yet.
why-pod-readiness = The Pod's readiness probe fails, so Services don't route to it.
why-pod-cannot-start-yet = The Pod can't start yet: { $message }
why-pod-pulling = The kubelet on { $node } is pulling the image.
why-pod-creating = The kubelet on { $node } is setting up the Pod.
why-pod-fix-probe-port = Probe port { $port } instead
why-pod-roll-back = Roll back to the previous revision

## Scheduling.

why-scheduling-cpu = insufficient CPU
why-scheduling-memory = insufficient memory
why-scheduling-disk = insufficient ephemeral storage
why-scheduling-pod-limit = too many Pods
why-scheduling-taint = untolerated taint
why-scheduling-node-affinity = nodeSelector or affinity mismatch
why-scheduling-cordoned = cordoned
why-scheduling-anti-affinity = Pod anti-affinity conflict
why-scheduling-pod-affinity = Pod affinity not met
why-scheduling-host-port = hostPort in use
why-scheduling-topology = topology spread constraint not met
why-scheduling-volume-affinity = volume not accessible
why-scheduling-no-volume = no PersistentVolume available
why-scheduling-resource = insufficient { $resource }
why-scheduling-gated = The Pod isn't scheduled until the scheduling gate { $gates } is removed.
why-scheduling-remove-gates = Remove the gate
why-scheduling-scheduler-off = The scheduler isn't running, so the Pod stays Pending.
why-scheduling-waiting = The Pod is waiting for the scheduler to pick a node.
why-scheduling-no-nodes = The cluster has no nodes to run the Pod on.
why-scheduling-all-nodes = The Pod fits no node: { $reason } (all { $all } nodes).
why-scheduling-reason = { $nodes ->
    [one] { $reason } ({ $nodes } node)
   *[other] { $reason } ({ $nodes } nodes)
}
why-scheduling-unschedulable = The Pod fits no node: { $reasons }.
why-scheduling-remove-taint = Remove the taint from { $node }
why-scheduling-uncordon = Uncordon { $node }
why-scheduling-label-node = Add the label to { $node }
why-scheduling-lower-request = Lower the request to { $fits }
why-scheduling-scale-down = Scale down to what fits

## Missing configuration, and Pods that admission rejects.

why-config-non-root = runAsNonRoot is set, but the image doesn't specify a non-root user ID.
why-config-run-as-user = Set runAsUser to 1000
why-config-other-namespace = One exists in namespace { $namespace }, but a Pod can only reference its own namespace.
why-did-you-mean = Did you mean { $near }?
why-config-missing = The Pod can't start because { $kind } { $name } doesn't exist.
why-config-create = Create the { $kind }
why-config-keys = Existing keys: { $keys }.
why-config-missing-key = The Pod can't start because { $kind } { $name } has no key { $key }.
why-config-add-key = Add the key
why-admission-quota = { $missing } of { $wanted } Pods can't be created: ResourceQuota { $quota } is used up.
why-admission-resources = Pods can't be created: ResourceQuota { $quota } requires requests or limits.
why-admission-set-resources = Set requests and limits
why-admission-service-account = Pods can't be created: ServiceAccount { $name } doesn't exist.
why-admission-pod-security = Pods can't be created: they violate the Pod Security level of namespace { $namespace }.
why-admission-allow-privileged = Allow privileged Pods
why-admission-rejected = Pods can't be created: { $message }
why-admission-raise-quota = Raise the quota

## Workloads.

why-workload-paused = The rollout is paused: template changes wait until you resume it.
why-workload-resume-rollout = Resume the rollout
why-workload-old-revision = This ReplicaSet is scaled to 0. The Deployment keeps it for rollbacks.
why-workload-no-eligible-nodes = No node is eligible: each lacks a required label or has an untolerated taint.
why-workload-scaled-to-zero = There are no Pods because replicas is 0.
why-workload-scale-to-one = Scale to 1 replica
why-workload-controller-manager-off = The controller manager isn't running, so no Pods are created or deleted.
why-workload-ready = { $wanted ->
    [one] The desired Pod is ready.
    [2] Both desired Pods are ready.
   *[other] All { $wanted } desired Pods are ready.
}
why-workload-rolling-out = { $updated } of { $wanted } Pods are up to date. Old Pods terminate as new ones become ready.
why-workload-starting = { $ready } of { $wanted } Pods are ready. The others are starting.
why-workload-rollout-stalled = { $ready ->
    [one] The new revision fails to start, so the old one keeps running: { $ready } Pod is ready.
   *[other] The new revision fails to start, so the old one keeps running: { $ready } Pods are ready.
}
why-workload-not-ready = { $wanted ->
    [one] { $ready } of { $wanted } Pod is ready.
   *[other] { $ready } of { $wanted } Pods are ready.
}
why-workload-job-complete = { $count ->
    [one] The Job is complete: { $count } Pod succeeded.
   *[other] The Job is complete: { $count } Pods succeeded.
}
why-workload-job-backoff-limit = { $count ->
    [one] The Job reached its backoffLimit after { $count } failed Pod.
   *[other] The Job reached its backoffLimit after { $count } failed Pods.
}
why-workload-job-deadline = The Job failed because it ran longer than activeDeadlineSeconds ({ $seconds } s).
why-workload-resume = Resume
why-workload-job-suspended = The Job is suspended, so no Pods run.
why-workload-job-progress = { $active ->
    [one] { $succeeded } of { $wanted } completions done, { $active } Pod active.
   *[other] { $succeeded } of { $wanted } completions done, { $active } Pods active.
}
why-workload-job-failures = { $failed } failed (backoffLimit { $limit }).
why-workload-cronjob-suspended = The CronJob is suspended, so it creates no Jobs.
why-workload-cronjob-never-ran = The CronJob hasn't run yet.
why-workload-cronjob-idle = The CronJob is waiting for its next scheduled run.
why-workload-cronjob-active = { $count ->
    [one] The CronJob has { $count } active Job.
   *[other] The CronJob has { $count } active Jobs.
}
why-workload-cronjob-run-now = Run a Job now
why-workload-hpa-no-target = The scale target { $name } doesn't exist.
why-workload-hpa-no-requests = The HPA can't compute utilization: the Pods of { $name } have no resource requests.
why-workload-hpa-set-requests = Set resource requests
why-workload-hpa-max = { $now ->
    [one] { $name } has { $now } replica and needs more, but maxReplicas is { $max }.
   *[other] { $name } has { $now } replicas and needs more, but maxReplicas is { $max }.
}
why-workload-hpa-min = { $now ->
    [one] { $name } has { $now } replica, the lowest that minReplicas allows.
   *[other] { $name } has { $now } replicas, the lowest that minReplicas allows.
}
why-workload-hpa-stable = { $now ->
    [one] { $name } has { $now } replica, which matches its load.
   *[other] { $name } has { $now } replicas, which matches its load.
}
why-workload-hpa-scaling = { $wanted ->
    [one] { $name } is scaling from { $now } to { $wanted } replica.
   *[other] { $name } is scaling from { $now } to { $wanted } replicas.
}

## Services.

why-service-external-name = The Service is a DNS alias for { $name }.
why-service-no-selector = The Service has no selector and no endpoints.
why-service-manual-endpoints = { $ready ->
    [one] The Service routes to { $ready } manually managed endpoint.
   *[other] The Service routes to { $ready } manually managed endpoints.
}
why-service-syncing = The Pods are ready, but aren't in the EndpointSlice yet.
why-service-none-ready = { $pods ->
    [one] No ready endpoints: the Service's Pod isn't ready.
   *[other] No ready endpoints: none of the Service's { $pods } Pods is ready.
}
why-service-all-ready = { $all ->
    [one] The Service routes to its one Pod.
   *[other] The Service routes to all { $all } of its Pods.
}
why-service-some-ready = The Service routes to { $ready } of its { $all } Pods.
why-service-no-load-balancer = The external IP stays pending because the cluster has no cloud provider.
why-service-no-match = No endpoints: no Pod matches the selector { $selector }.
why-service-no-label = no label { $key }
why-service-closest-pod = { $pod } has { $labels }.
why-service-fix-selector = Match the Pods' labels
why-service-no-named-port = No endpoints: no container in the Pods has a port named { $name }.
why-service-wrong-port = The Service's targetPort is { $port }, but its Pods listen on { $actual }.
why-service-fix-port = Set targetPort to { $port }

## Storage.

why-storage-pv-bound = The volume is bound to PVC { $claim }.
why-storage-pv-released = PVC { $claim } was deleted. The volume keeps its data and can't be bound again until you clear claimRef.
why-storage-clear-claim-ref = Make the volume available
why-storage-pv-available = The volume is available. No PVC is bound to it yet.
why-storage-pvc-bound = The PVC is bound to volume { $volume }.
why-storage-pvc-lost = The PVC's volume { $volume } no longer exists, and its data is lost.
why-storage-static = storageClassName is empty, so the PVC waits for a manually created volume.
why-storage-no-default-class = The PVC names no StorageClass, and the cluster has no default.
why-storage-set-default = Make { $class } the default
why-storage-no-class = StorageClass { $class } doesn't exist.
why-storage-first-consumer = The PVC stays Pending until a Pod uses it (WaitForFirstConsumer). This is normal.
why-storage-provisioning = StorageClass { $class } is provisioning the volume.
why-storage-pod-no-pvc = The Pod is waiting for PVC { $name }, which doesn't exist.
why-storage-pod-unbound-pvc = The Pod is waiting for PVC { $name }, which isn't bound.

## Nodes, deletions, Ingresses, ConfigMaps and Secrets.

why-node-off = The node is powered off. By default, its Pods are evicted five minutes after it becomes NotReady.
why-node-partitioned = The node can't reach the control plane. Its Pods keep running, but can't be updated or report their status.
why-node-kubelet-off = The kubelet isn't running. Existing containers keep running, but none are started or stopped.
why-node-not-ready = The node is NotReady: { $message }
why-node-joining = The node has just joined the cluster.
why-node-cordoned = The node is cordoned: its Pods keep running, but it gets no new ones.
why-node-uncordon = Uncordon the node
why-node-ready = The node is Ready and accepts new Pods.
why-deleting-pvc = The PVC stays in Terminating while Pod { $pod } uses it.
why-deleting-delete-pod = Delete the Pod
why-deleting-namespace = The namespace stays in Terminating until everything in it is deleted.
why-deleting = The object is being deleted.
why-deleting-finalizers = { $count ->
    [one] Deletion is blocked until the finalizer { $names } is removed.
   *[other] Deletion is blocked until the finalizers { $names } are removed.
}
why-deleting-remove-finalizers = Remove the finalizers
why-ingress-no-controller = No Ingress controller is installed, so the Ingress has no effect.
why-config-restart = Restart the Pods
why-config-stale = The data changed after { $pod } started, so that Pod's environment variables still have the old values.
why-config-unused = No Pod uses this data in environment variables.
why-config-current = All Pods that use this data in environment variables have the current values.
