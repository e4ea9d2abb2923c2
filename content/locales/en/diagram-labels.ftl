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

## shared

shared-label-now = now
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
