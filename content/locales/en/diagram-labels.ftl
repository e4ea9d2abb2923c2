### Labels that the layouts in crates/diagrams/diagram draw. Space is tight: keep translations about as short as the English.

## config

config-label-secret-note = Base64-encoded, not encrypted
config-label-others = Also used by
config-label-no-pod = No Pod uses it yet
config-label-env = Environment variable
config-label-env-detail = Keeps its value until the container restarts
config-label-file = File
config-label-file-detail = Updates within 90 s of a change
config-label-after-edit = after the edit
config-label-was = was { $value }
config-label-no-keys = No keys
config-label-set-at-start = Set at start
config-label-kept-in-sync = Kept in sync
config-label-sub-path = subPath: no sync
config-label-immutable = Immutable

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

## node-resources

node-resources-label-in-use = in use
node-resources-label-memory = Memory
node-resources-label-limit = limit { $amount }
node-resources-label-at-limit = at its limit
node-resources-label-above-request = above its request
node-resources-label-requests = requests { $amount }
node-resources-label-no-requests = no requests
node-resources-label-amount-free = { $amount } free

## pod

pod-label-ip = IP address
pod-label-back-off = Back-off
pod-label-no-ip = None
pod-label-restart = Restart
pod-label-init = Init container
pod-label-sidecar = Sidecar container
pod-label-application = Application container
pod-label-image = Image
pod-label-read-only = read-only
pod-label-read-only-root = Read-only root
pod-label-read-only-root-long = The root filesystem is read-only
pod-label-writable = Writable layer
pod-label-writable-long = Writable layer, lost at a restart
pod-label-registry = Registry
pod-label-pull-failed = Pull failed
pod-label-finish-first = Must finish first
pod-label-probes-failed = Failed probes: { $probes }
pod-label-probe-failed = Failed probes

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

## stage

stage-card-output = Output
stage-card-manifest = Manifest
stage-card-more-columns = (more columns)

still-diagram = Diagram: { $title }.
still-failed-requests = { $failed } of { $total } failed
