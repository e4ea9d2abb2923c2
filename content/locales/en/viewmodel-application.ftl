map-all-namespaces = All namespaces
summary-map = { $workloads ->
    [0] There are no workloads.
   *[other] { $workloads ->
        [one] 1 workload
       *[other] { $workloads } workloads
    } · { $ready } of { $pods ->
        [one] 1 Pod
       *[other] { $pods } Pods
    } ready
}
map-pod-problem = Pod: { $title }
map-restarting = Keeps restarting
map-pods-failing = failing
map-pods-starting = starting

map-standalone-pods = Standalone Pods
map-not-ready = Not ready
map-starting = Starting
map-not-run-yet = Not run yet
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
map-failing-call = { $caller } to { $address }: { $cause }
map-call-problem = { $call }: { $cause }
