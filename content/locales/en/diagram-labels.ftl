### Labels that the layouts in crates/diagram draw. Space is tight: keep translations about as short as the English.

## config

config-label-edit = Edit a key
config-label-secret-note = Values are base64-encoded, not encrypted. Anyone with read access can see them.
config-label-configmap-note = Mounted files update within 90 s. Env variables update on restart.
config-label-others = Other Pods that use it
config-label-unused = not used here
config-label-show = show
config-label-no-pod = No Pod uses it yet
config-label-env = environment variable
config-label-env-detail = keeps its value until the container restarts
config-label-file = mounted file
config-label-file-detail = updates within 90 s of a change

## labels

labels-label-selected = { $count ->
    [one] 1 Pod matches
   *[other] { $count } Pods match
}
labels-label-others = { $count ->
    [one] 1 Pod doesn't match
   *[other] { $count } Pods don't match
}
labels-label-no-selector = Without a selector, no Pod is selected
labels-label-left = No longer selected
labels-label-selector = Selector

## namespace

namespace-label-empty = No workloads
namespace-label-quota = Pod quota
namespace-label-add-quota = Add Pod quota
namespace-label-delete = Delete
namespace-label-pods = { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
}
namespace-label-rejected = { $count } rejected
namespace-label-cluster-scoped = Cluster-scoped

## node-resources

node-resources-label-in-use = in use
node-resources-label-memory = Memory
node-resources-label-limit = limit
node-resources-label-requests = requests { $amount }
node-resources-label-no-requests = no requests
node-resources-label-amount-free = { $amount } free

## pod

pod-label-shared = Shared by all containers
pod-label-ip = Pod IP

## rbac

rbac-label-access = { $level }
rbac-label-cluster = cluster
rbac-label-may = may
rbac-label-request = Request
rbac-label-bindings = Role bindings
rbac-label-allowed = Allowed

## shared

shared-label-now = now
shared-label-no-selector = no selector
shared-label-more = and { $count } more
shared-label-no-ip-yet = no IP yet
