map-card-ready = { $ready }/{ $desired } bereit
map-tray-totals = { $workloads ->
        [one] 1 Workload
       *[other] { $workloads } Workloads
    } · { $pods ->
        [one] 1 Pod
       *[other] { $pods } Pods
    }
map-tray-problems = { $failing ->
        [one] 1 Problem
       *[other] { $failing } Probleme
    }
