map-all-namespaces = Alle Namespaces
summary-map = { $workloads ->
    [0] Es gibt keine Workloads.
   *[other] { $workloads ->
        [one] 1 Workload
       *[other] { $workloads } Workloads
    } · { $ready } von { $pods ->
        [one] 1 Pod
       *[other] { $pods } Pods
    } bereit
}
map-pod-problem = Pod: { $title }
map-restarting = Startet ständig neu
map-pods-failing = fehlerhaft
map-pods-starting = im Start

map-standalone-pods = Einzelne Pods
map-not-ready = Nicht bereit
map-starting = Startet
map-not-run-yet = Noch kein Lauf
map-not-found = nicht gefunden
map-optional-not-found = optional, nicht gefunden
map-no-address = Keine Adresse
map-no-gateway = Gateway fehlt
map-selects-nothing = Wählt keine Pods

map-no-endpoints = Keine Endpoints
map-wrong-target-port = Falscher targetPort
map-wrong-port = Nutzt falschen Port
map-missing-service = Service fehlt
map-denied = Policy blockiert
map-dns-denied = Policy blockiert DNS
map-request-failed = Anfrage gescheitert
map-calls-failing = { $total ->
        [one] Aufruf scheitert
       *[other] { $failing } von { $total } scheitern
    }

map-fact-calls = ruft auf
map-fact-uses = nutzt
map-call-configured = { $address } (aus { $source })
map-call-observed = { $address } (beobachtet)
map-failing-call = { $caller } an { $address }: { $cause }
map-call-problem = { $call }: { $cause }
