map-card-ready = { $ready }/{ $desired } ready
map-tray-totals = { $workloads ->
        [one] 1 workload
       *[other] { $workloads } workloads
    } · { $pods ->
        [one] 1 Pod
       *[other] { $pods } Pods
    }
map-tray-problems = { $failing ->
        [one] 1 problem
       *[other] { $failing } problems
    }
