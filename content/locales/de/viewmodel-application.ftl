map-all-namespaces = Alle Namespaces
map-summary-empty = Es gibt keine Workloads.
map-summary = { $workloads ->
        [one] 1 Workload
       *[other] { $workloads } Workloads
    } · { $ready } von { $pods ->
        [one] 1 Pod
       *[other] { $pods } Pods
    } bereit
map-summary-problems = { map-summary } · { $problems ->
        [one] 1 mit Problem
       *[other] { $problems } mit Problemen
    }
map-summary-calls = { map-summary } · { $calls ->
        [one] 1 Aufruf scheitert
       *[other] { $calls } Aufrufe scheitern
    }
map-summary-cause = { $kind } { $name }: { $cause }.
map-pods-failing = fehlerhaft
map-pods-starting = im Start

map-standalone-pods = Einzelne Pods
map-not-ready = Nicht bereit
map-starting = Startet
map-no-replicas = Keine Replicas
map-no-pods = Keine Pods erstellt
map-not-run-yet = Noch kein Lauf
map-missing-config = { $kind } fehlt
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
map-call-problem = { $call }: { $cause }
