### Summaries, buttons and statuses of the ConfigMap, Secret, storage, RBAC, namespace and node resources diagrams.

## config

config-view-binary = binary data
config-view-changed = changed
config-view-ago = { $time } ago
config-view-keys = keys
config-view-read-with = read with
config-view-no-key = No key "{ $key }"
config-view-stale = Old until the container restarts
config-view-updated = Updated without a restart
config-view-updating = Waiting for the next sync
config-view-current = Up to date
config-view-stale-server = Updated, but not reloaded
config-view-stale-pod = Old until the Pod is replaced
config-view-no-object = { $kind } not found
config-view-not-running = No value until it runs
config-view-no-value = No value
summary-config-missing = { $kind } { $name } doesn't exist, but { $count ->
    [one] 1 Pod refers
   *[other] { $count } Pods refer
} to it.
summary-config-updating = { $name } changed: the kubelet has yet to update the files of { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
}.
handle-value = Change the value of { $key }
handle-immutable = An immutable object can't be changed. Delete it and create it again.
summary-config-no-key = A Pod refers to the key "{ $key }", which the { $kind } { $name } lacks.
config-view-list-keys = List the keys
summary-config-file-updated = The mounted file has the new { $key }. The env variable needs a Pod restart.
summary-config-stale = { $name } changed: { $count ->
    [one] 1 Pod keeps
   *[other] { $count } Pods keep
} old values until restarted.
config-view-restart = Restart the Pods
summary-config-users = { $count ->
    [0] No container reads
    [one] 1 Pod refers to
   *[other] { $count } Pods refer to
} the { $kind } { $name }.
summary-config-current = { $count ->
    [one] 1 Pod uses
   *[other] { $count } Pods use
} the current values of { $name }.

## namespace

namespace-view-nodes = { $count ->
    [one] 1 node
   *[other] { $count } nodes
}
namespace-view-volumes = { $count ->
    [one] 1 PV
   *[other] { $count } PVs
}
namespace-view-classes = { $count ->
    [one] 1 StorageClass
   *[other] { $count } StorageClasses
}
namespace-view-roles = { $count ->
    [one] 1 ClusterRole
   *[other] { $count } ClusterRoles
}
namespace-view-objects = { $count ->
    [one] 1 { $kind }
   *[other] { $count } { $kind }{"s"}
}
summary-namespace-quota-full = { $name } has used up its ResourceQuota for { $resource }.
summary-namespace-elsewhere = The namespace { $name } has no Pods, but { $other } has { $pods }.
namespace-view-contains = contains
namespace-view-cluster-scoped = cluster-scoped
namespace-view-routes = routes
namespace-view-ready = { $ready }/{ $desired } ready
namespace-view-rejected-pods = { $count } rejected
namespace-view-other-pods = Other Pods
namespace-view-no-backend = no Service { $name }
namespace-view-other-failing = { $failing } of { $pods } Pods failing
namespace-view-also-in = same name in
namespace-view-pod-usage = { $used } of { $hard ->
    [one] 1 Pod
   *[other] { $hard } Pods
}
namespace-view-raise-quota = Raise the Pod quota of { $name }
namespace-view-lower-quota = Lower the Pod quota of { $name }
namespace-view-add-quota = Add a Pod quota to { $name }
namespace-view-quota-zero = The quota already allows no Pods.
namespace-view-quota-exists = A ResourceQuota named { $name } already exists.
summary-namespace-unready = { $ready } of { $live ->
    [one] 1 Pod
   *[other] { $live } Pods
} in the namespace { $name } { $ready ->
    [one] is
   *[other] are
} ready.
namespace-view-list = List its resources
namespace-view-worker-nodes = { $count ->
    [one] 1 worker node
   *[other] { $count } worker nodes
}
summary-namespace-pods = The namespace { $name } has { $pods ->
    [0] no Pods
    [one] 1 Pod
   *[other] { $pods } Pods
}.

## node-resources

node-resources-view-cpu = { $total } allocatable, { $used } in use
node-resources-view-memory = { $total } allocatable, { $used } in use
node-resources-view-fact-free = { $name } free
node-resources-view-fact-pod = { $request } requested, { $used } in use
node-resources-view-over = { $amount } short
node-resources-view-no-requests = { $count ->
    [one] 1 Pod has
   *[other] { $count } Pods have
} no requests, so the scheduler counts { $count ->
    [one] it
   *[other] them
} as zero.
summary-node-free = { $name } has { $cpu } and { $memory } of memory left for requests.

## rbac

summary-rbac-none = The cluster has { $count } role bindings. Those of the system aren't shown.
summary-rbac-denied = { $who } can't { $verb } { $what } in { $space }: the binding to "{ $role }" applies only in { $own }.
summary-rbac-binding = { $state ->
    [missing] { $who } is bound to the role "{ $role }", which doesn't exist.
   *[exists] { $who } is bound to the role "{ $role }".
}
summary-rbac-allowed = { $who } can { $verb } { $what } in { $scope ->
    [cluster] the whole cluster
   *[namespace] { $space }
}.
rbac-view-verbs = verbs
rbac-view-scope = applies
rbac-view-cluster-scoped = cluster-scoped resources
rbac-view-denied-request = denied request
rbac-view-request-missing = any request as { $role }
rbac-view-bind = Bind { $who } to { $role } in { $space }
rbac-view-role-elsewhere = A Role applies only in its own namespace, and { $space } has no Role { $role }.
rbac-view-no-role = role not found
rbac-view-all-namespaces = all namespaces
rbac-view-in-namespace = in { $space }
rbac-view-everything = everything
rbac-view-read = read
rbac-view-write = write
rbac-view-delete = delete
rbac-view-other-verbs = other verbs

## storage

storage-view-create-claim = Create a 1 GB PVC
storage-view-waits-for-pod = needs a Pod
storage-view-waits-for-pod-why = WaitForFirstConsumer: the PV is created once a Pod is scheduled
storage-view-no-volume = no matching PV
storage-view-no-volume-why = no available PV matches, and no provisioner creates one
storage-view-no-class = class not found
storage-view-no-class-why = StorageClass { $name } doesn't exist
storage-view-awaits-provisioner = waiting for the provisioner of { $name }
storage-view-provisioning = provisioning
storage-view-in-use = a Pod still uses it
storage-view-disk = Disk
storage-view-files = files
storage-view-files-on = files on { $node }
summary-claim-missing = A Pod waits for the PVC { $name }, which doesn't exist.
summary-claim-pod-pending = The PVC { $name } is Bound, but its Pod { $pod } is Pending.
summary-claim-deleting = The PVC { $name } { $users ->
    [0] is being deleted
   *[other] stays Terminating until no Pod uses it
}.
summary-claim-reclaimed = Deleting the PVC { $name } also deleted its volume and its files.
handle-shrink = Shrink { $name }
handle-expand = Expand { $name }
handle-never-smaller = A volume can grow, but it can't shrink.
handle-not-bound = Only a Bound PVC can be expanded.
handle-not-expandable = Expanding needs a StorageClass with allowVolumeExpansion: true.
handle-reclaim-policy = Set the reclaim policy of { $name } to { $policy }
handle-write = Write a file in { $directory }
handle-no-touch = The image has no touch command.
handle-read-only = The container can't write there: the mount is read-only, or its user has no permission.
storage-view-available = a PVC can bind to it
storage-view-released = its data is retained
storage-view-reclaim-failed = reclaiming failed
storage-view-default-class = default for PVCs that name no class
storage-view-class = provisions PersistentVolumes
summary-claims-none = There are no PersistentVolumeClaims.
storage-view-create-class = Create the class
storage-view-describe = Describe the PVC
summary-claim-awaits-pod = The PVC { $name } stays Pending until a Pod uses it.
storage-view-create-pod = Create a Pod
summary-claims-bound = { $bound } of { $all ->
    [one] 1 PVC is
   *[other] { $all } PVCs are
} Bound.
summary-claims-all-bound = { $all ->
    [one] The PersistentVolumeClaim is
    [2] Both PersistentVolumeClaims are
   *[other] All { $all } PersistentVolumeClaims are
} Bound.
