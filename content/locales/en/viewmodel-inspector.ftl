### The inspector: summaries, related objects and actions.

## Headings and values of the summary.

inspect-related = Related objects
inspect-metadata = Metadata
inspect-unscheduled = not scheduled yet
inspect-container-not-started = not started
inspect-container-ready = ready
inspect-placement = Placement
inspect-containers = Containers
inspect-container-waiting = waiting ({ $reason })
inspect-container-terminated = terminated with exit code { $code } ({ $reason })
inspect-container-running = running
inspect-container-unknown = unknown
inspect-power-on = on
inspect-power-off = off
inspect-connected = connected
inspect-partitioned = partitioned
inspect-node = Node details
inspect-allocatable = Allocatable resources
inspect-networking = Networking
inspect-affected = Affected by a problem
inspect-deleted = This { $kind } no longer exists.
inspect-not-found = This { $kind } doesn't exist.
inspect-state-deleted = Deleted
inspect-state-not-found = Not found
inspect-on-node = { $kind } on { $node }
inspect-in-namespace = { $kind } in { $namespace }
inspect-in-namespace-on-node = { $kind } in { $namespace } on { $node }
inspect-verdict-nodes = { $count ->
    [0] All nodes
    [one] 1 node
   *[other] { $count } nodes
}

## Actions, and what to expect from the destructive ones.

object-action-delete-owned-effect = { $kind } { $name } creates a replacement.
object-action-delete-dependent-effect = The objects that it owns are deleted too. { $kind } { $name } creates it again if it still needs it.
object-action-delete-mirror-effect = This is only the mirror of a static Pod. Its containers keep running, and the kubelet creates the mirror again.
object-action-delete-ended-effect = The Pod has already ended, so this only removes its status and its logs.
object-action-delete-unreachable-effect = The Pod stays in Terminating until its node's kubelet is back. A StatefulSet or DaemonSet doesn't replace it before then.
object-action-delete-built-in-effect = The control plane creates it again.
object-action-delete-pvc-effect = The PVC remains while a Pod uses it. Then it is deleted, along with its volume unless the reclaim policy is Retain.
object-action-delete-effect = The objects that it owns are deleted too, and no controller recreates it.
object-action-delete = Delete
object-action-open = Open
object-action-open-address = Open { $address }
object-action-logs = Show logs
object-action-kill-effect = The kubelet restarts the container. The Pod keeps its name, node and IP address.
object-action-kill-for-good-effect = The kubelet doesn't restart the container, because restartPolicy is Never.
object-action-kill = Kill the process
object-action-relabel-effect = The ReplicaSet no longer matches the Pod and creates a replacement. Services that select this label stop routing to it.
object-action-relabel = Change a label
object-action-scale-up = Scale up
object-action-scale-down = Scale down
object-action-restart = Restart Pods
object-action-bad-image-effect = The new Pods fail with ErrImagePull.
object-action-bad-image = Set a nonexistent image
object-action-low-memory-effect = The new Pods exceed their memory limit and are OOMKilled.
object-action-low-memory = Set the memory limit too low
object-action-rolling-update-effect = The old ones keep running, except as many as maxUnavailable allows.
object-action-recreate-effect = The Recreate strategy deletes all old Pods first.
object-action-bad-selector-effect = The selector matches no Pods, so the Service has no endpoints. The Pods keep running.
object-action-bad-selector = Misspell the selector
object-action-bad-port-effect = Requests go to a port that the Pods don't listen on, and fail with "connection refused".
object-action-bad-port = Set a wrong targetPort
object-action-uncordon = Uncordon
object-action-cordon-effect = Existing Pods keep running, but only DaemonSets get new Pods scheduled on the node.
object-action-cordon = Cordon
object-action-drain-effect = The node is cordoned and its Pods are evicted, as far as PodDisruptionBudgets allow. The Pods of DaemonSets stay, and a Pod without a controller isn't replaced.
object-action-drain = Drain
object-action-statefulset-bad-image-effect = The Pod with the highest ordinal is replaced and can't start. The rollout stops there, and the other Pods keep running.
object-action-daemonset-bad-image-effect = The first new Pod can't start, so the other nodes keep their old Pods.
object-action-bad-node-selector = Set a nodeSelector that matches no node
object-action-bad-node-selector-effect = All Pods are deleted, and the DaemonSet reports no error: 0 of 0 are ready.
object-action-suspend = Suspend
object-action-suspend-job-effect = Running Pods are deleted and no new ones are created. Finished completions still count.
object-action-suspend-cronjob-effect = Scheduled runs are skipped without any warning.
object-action-bad-scale-target = Misspell the scale target
object-action-bad-scale-target-effect = The HPA can't find its target, so the replica count stays the same under any load.
object-action-bad-key = Misspell a key
object-action-bad-key-effect = Running Pods keep their environment variables. A new Pod that references the key can't start.
object-action-swap-tls = Swap certificate and key
object-action-swap-tls-effect = An Ingress that uses this Secret can no longer serve its certificate.
object-action-cordon-volume-nodes = Cordon the volume's nodes
object-action-cordon-volume-nodes-effect = The Pod keeps running. If you delete it, its replacement stays Pending, because no other node can access the volume.
object-action-zero-quota = Set the Pod quota to 0
object-action-zero-quota-effect = Existing Pods keep running. The ResourceQuota rejects every new Pod, including replacements.
object-action-bad-backend = Misspell the backend Service
object-action-bad-backend-effect = The first path returns 503, although the Pods are healthy.
object-action-bad-ingress-class = Set a nonexistent IngressClass
object-action-bad-ingress-class-effect = No Ingress controller applies the rules, so clients get 404.
object-action-bad-subject = Misspell a subject
object-action-bad-subject-effect = No error is reported, but the first subject loses the permissions of this binding.
object-action-no-ingress-rules = Remove the ingress rules
object-action-no-ingress-rules-effect = Incoming connections that only this policy allowed time out.
object-action-no-egress-rules = Remove the egress rules
object-action-no-egress-rules-effect = Outgoing connections that only this policy allowed time out.
object-action-bad-pod-selector = Set a podSelector that matches no Pod
object-action-bad-pod-selector-effect = The policy applies to no Pod. Pods that no other policy selects allow all traffic.
