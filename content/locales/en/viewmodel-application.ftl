map-all-namespaces = All namespaces
map-summary-empty = There are no workloads.
map-summary = { $workloads ->
        [one] 1 workload
       *[other] { $workloads } workloads
    } · { $ready } of { $pods ->
        [one] 1 Pod
       *[other] { $pods } Pods
    } ready
map-summary-problems = { map-summary } · { $problems ->
        [one] 1 with a problem
       *[other] { $problems } with problems
    }
map-summary-calls = { map-summary } · { $calls ->
        [one] 1 call failing
       *[other] { $calls } calls failing
    }
map-summary-cause = { $kind } { $name }: { $cause }.
map-pods-failing = failing
map-pods-starting = starting

map-standalone-pods = Standalone Pods
map-not-ready = Not ready
map-starting = Starting
map-no-replicas = No replicas
map-no-pods = No Pods created
map-not-run-yet = Not run yet
map-missing-config = { $kind } not found
map-not-found = not found
map-optional-not-found = optional, not found
map-no-address = No address
map-no-gateway = Gateway not found
map-selects-nothing = Selects no Pods

map-no-endpoints = No endpoints
map-wrong-target-port = Wrong targetPort
map-wrong-port = Calls a wrong port
map-missing-service = Service not found
map-denied = Denied by policy
map-dns-denied = Policy denies DNS
map-request-failed = Request failed
map-calls-failing = { $total ->
        [one] 1 call failing
       *[other] { $failing } of { $total } calls failing
    }

map-fact-calls = calls
map-fact-uses = uses
map-call-configured = { $address } (from { $source })
map-call-observed = { $address } (observed)
map-call-problem = { $call }: { $cause }
