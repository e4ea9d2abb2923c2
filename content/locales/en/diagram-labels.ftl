### Labels that the layouts in crates/diagram draw. Space is tight: keep translations about as short as the English.

## config

config-label-edit = Edit a key
config-label-more-keys = and { $count ->
    [one] 1 more key
   *[other] { $count } more keys
}
config-label-restart-effect = reloads env variables
config-label-fix-effect = lets the Pod start
config-label-secret-note = Values are base64-encoded, not encrypted.
config-label-secret-note-2 = Anyone with read access can see them.
config-label-configmap-note = Mounted files update within 90 s.
config-label-configmap-note-2 = Env variables update on restart.
config-label-unused = not used here
config-label-show = show
config-label-no-pod = No Pod uses it yet
config-label-env = environment variable
config-label-env-detail = keeps its value until the container restarts
config-label-file = mounted file
config-label-file-detail = updates within 90 s of a change
config-label-others = others

## deployment

deployment-label-older = and { $count ->
    [one] 1 older revision
   *[other] { $count } older revisions
}
deployment-label-min-ready = ≥ { $count } ready (maxUnavailable)
deployment-label-max-pods = ≤ { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
}{ $strategy ->
    [Recreate] {""}
   *[other] {" "}(maxSurge)
}
deployment-label-replicaset = ReplicaSet, revision { $revision }
deployment-label-ready = { $age ->
    [new] new: { $ready } ready
    [old] old: { $ready } ready
   *[other] { $ready } ready
}
deployment-label-empty = scaled to 0, kept for rollbacks
deployment-label-old-pods-stay = Old Pods stay until these are ready.
deployment-label-empty-short = kept for rollbacks

## hpa

hpa-label-minutes-ago = { $count } min ago
hpa-label-seconds-ago = { $count } s ago
hpa-label-window = stabilization window
hpa-label-peak = { $pods } needed until here
hpa-label-running = { $pods ->
    [one] 1 Pod
   *[other] { $pods } Pods
} running
hpa-label-needed-since = { $need } needed since then
hpa-label-needed = { $need } needed
hpa-label-utilization = CPU usage as a percentage of requests
hpa-label-range = { $target }: { $min } to { $max } replicas.
hpa-label-down-now = Scales down immediately.
hpa-label-down-after = Scales down after { $time }.
hpa-label-up-now = Scales up immediately.
hpa-label-target = target: { $percent }%

## ingress

ingress-label-requests = requests
ingress-label-no-class = no IngressClass
ingress-label-class-unserved = class { $class }, no controller
ingress-label-served-by = via { $name }
ingress-label-no-listener = No HTTPS listener,
ingress-label-no-listener-2 = so this port is closed.
ingress-label-no-tls = No TLS certificate,
ingress-label-no-tls-2 = so browsers show a warning.
ingress-label-no-response = no reply
ingress-label-certificate = TLS certificate
ingress-label-no-rule = no rule
ingress-label-default = default
ingress-label-any-host = any host
ingress-label-ready-count = { $pods } ready
ingress-label-not-found = not found
ingress-label-pods = { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
}
ingress-label-ready = ready
ingress-label-no-controller = no controller
ingress-label-no-certificate = no certificate

## job

job-label-retry = retry
job-label-backoff = Backoff delay
job-label-failures = Failed Pods
job-label-limit = the Job fails beyond backoffLimit: { $limit }

## labels

labels-label-no-labels = no labels

## namespace

namespace-label-empty = no workloads
namespace-label-rejected = rejected
namespace-label-no-quota = No ResourceQuota limits this namespace.
namespace-label-same-name = same name
namespace-label-more = and { $count ->
    [one] 1 more namespace
   *[other] { $count } more namespaces
}
namespace-label-cluster-scoped = Cluster-scoped

## network-policy

network-policy-label-legend-short = Bar: denied by a policy. Dot: no exposed port.
network-policy-label-legend = Bar: denied by a policy. Dot: no port is exposed to that source.
network-policy-label-from = from
network-policy-label-to = to
network-policy-label-ports = only { $ports }
network-policy-label-both = Egress and ingress must both allow it.
network-policy-label-egress = Egress from { $name }: { $verdict ->
    [denied] denied
   *[other] allowed
}
network-policy-label-ingress = Ingress to { $name }: { $verdict ->
    [denied] denied
   *[other] allowed
}
network-policy-label-none = None, so all traffic is allowed.

## node-resources

node-resources-label-free = free
node-resources-label-requested = requested
node-resources-label-in-use = in use
node-resources-label-limit = limit
node-resources-label-requests = requests { $amount }
node-resources-label-amount-free = { $amount } free

## pod

pod-label-shared = Shared by all containers
pod-label-ip = Pod IP

## rbac

rbac-label-subject = subject
rbac-label-binding = binding
rbac-label-role = role
rbac-label-access = { $level }
rbac-label-anywhere = { $who }: { $access } in any namespace
rbac-label-allowed = allowed
rbac-label-subject-and-role = subject and role

## service

service-label-client = client
service-label-external = outside the cluster
service-label-dot = each dot is a request
service-label-dot-2 = on its way to one Pod
service-label-keep-alive-2 = so all requests go to one Pod
service-label-keep-alive = one connection,
service-label-no-ip = no cluster IP
service-label-balancing = each new connection goes to one of the ready Pods
service-label-no-traffic = gets no traffic
service-label-external-client = external client

## shared

shared-label-now = now
shared-label-no-pod = no Pod
shared-label-no-selector = no selector
shared-label-more-services = { $count ->
    [one] +1 more Service
   *[other] +{ $count } more Services
}
shared-label-more-workloads = { $count ->
    [one] +1 more workload
   *[other] +{ $count } more workloads
}
shared-label-more = and { $count } more
shared-label-no-ip-yet = no IP yet
shared-label-no-ip = no IP address

## statefulset

statefulset-label-note = Each PVC belongs to a Pod name and outlives the Pod.
statefulset-label-removed = { $name } removed
statefulset-label-used-by = used by { $name }
statefulset-label-retained-for = retained for { $name }
statefulset-label-almost-empty = almost empty
statefulset-label-of-size = of { $size }
statefulset-label-retained = retained

## storage

storage-label-step-3-dynamic = StorageClass { $class } provisions it, and it outlives the Pod.
storage-label-step-3-static = There is no StorageClass, so you have to create it yourself.
storage-label-step-1 = A Pod mounts a PVC
storage-label-step-1-detail = It refers to the PersistentVolumeClaim by name.
storage-label-step-2 = The PVC requests storage
storage-label-step-2-detail = It specifies a size and an access mode.
storage-label-step-3 = A PersistentVolume is bound
storage-label-on-node = on { $node }
storage-label-no-pod = no Pod yet
storage-label-no-claim = no PVC yet
storage-label-claim-deleted = PVC deleted
storage-label-no-class = No StorageClass: create PVs manually.
storage-label-step-3-detail = It outlives the Pod.
