### The items, handles and summary of the Shop diagram.

shop-customers = Customers
shop-strip = Latest requests
shop-strip-spoken = Customers: { $served } served, { $failed } turned away
shop-capacity = Requested CPU
shop-versions = Versions
shop-names = Kubernetes names
shop-request-served = served
shop-request-failed = turned away
shop-not-scheduled = The scheduler hasn't picked a node
shop-handle-unplug = Unplug { $name }
shop-handle-start = Start a copy on { $node }
shop-replicas-max = This diagram has room for { $count } replicas.
summary-shop-ready = { $ready ->
    [0] No Pod is
    [one] 1 Pod is
   *[other] { $ready } Pods are
} ready in the namespace { $namespace }.
