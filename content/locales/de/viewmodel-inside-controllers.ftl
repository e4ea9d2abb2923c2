# The diagrams of the controller manager and the cloud controller manager.

summary-controller-counted = { controllers-found-count }, also hat er { controllers-act-done }.
summary-controller-due = { controllers-found-due }, also hat er { controllers-act-done }.
summary-controller-late = { controllers-found-late }, also hat er { controllers-act-done }.
summary-controller-acted = Der Controller hat { controllers-act-done }.
summary-controller-failed = Der Controller konnte { controllers-objects } nicht { $verb ->
    [create] erstellen
    [delete] löschen
    [scale] skalieren
   *[update] aktualisieren
}: { $reason }.
summary-controller-directory = In diesem Prozess laufen { $count } Controller. Wähle einen, um seinen Regelkreis zu sehen.
summary-controller-no-writes = Der Controller hat nichts geschrieben.
summary-controller-waited = Der Controller musste warten. { $reason }.
summary-controller-stopped = Der Controller Manager ist gestoppt, daher reagiert kein Controller auf eine Änderung.
summary-controller-unmet = Der Controller Manager ist gestoppt: replicas ist { $desired }, aber der Status bleibt bei { $current }.
controllers-found-count = Der Controller wollte { $desired } { $of ->
    [Replicas] { $desired ->
        [one] Replica
       *[other] Replicas
    }
    [UpdatedReplicas] { $desired ->
        [one] neue Replica
       *[other] neue Replicas
    }
    [UpdatedPods] { $desired ->
        [one] aktuellen Pod
       *[other] aktuelle Pods
    }
    [Nodes] { $desired ->
        [one] Node mit Pod
       *[other] Nodes mit Pod
    }
    [Completions] { $desired ->
        [one] Completion
       *[other] Completions
    }
    [ReadyEndpoints] { $desired ->
        [one] bereiten Endpoint
       *[other] bereite Endpoints
    }
    [Endpoints] { $desired ->
        [one] Endpoint
       *[other] Endpoints
    }
   *[Pods] { $desired ->
        [one] Pod
       *[other] Pods
    }
} und fand { $current }
controllers-found-due = Der Controller sah, dass der Lauf von { $time } fällig war
controllers-found-started = Der Controller hatte den Lauf von { $time } gestartet
controllers-found-late = Der Controller sah { $seconds } s lang keinen Heartbeat
controllers-found-heartbeat = Der Controller sah { $seconds } s zuvor einen Heartbeat
controllers-count-replicas = { $count ->
        [one] 1 Replica
       *[other] { $count } Replicas
    }
controllers-unit-replicas = Replicas aller ReplicaSets
controllers-unit-new-replicas = Replicas des neuen ReplicaSets
controllers-unit-updated-pods = Pods mit aktuellem Template
controllers-unit-nodes = Nodes mit Pod
controllers-unit-completions = Completions
controllers-unit-ready-endpoints = bereite Endpoints
controllers-unit-endpoints = Endpoints
controllers-unit-schedule = geplante Zeit
controllers-unit-heartbeat = Alter des Heartbeats
controllers-values = Soll { $desired }, Ist { $current }
controllers-stage-watch = Beobachten
controllers-stage-queue = Einreihen
controllers-stage-compare = Vergleichen
controllers-stage-act = Handeln
controllers-comparison = Soll- und Istzustand
controllers-compared-again = { $unit }, erneut verglichen
controllers-act-nothing = nichts zu tun
controllers-act-waits = wartet
controllers-equal = kein Unterschied
controllers-too-few = { $count } zu wenig
controllers-too-many = { $count } zu viel
controllers-run-due = ein Lauf ist fällig
controllers-never = nie
controllers-late = überfällig
controllers-in-time = rechtzeitig
controllers-not-reported = nicht gemeldet
controllers-reports-none = Der Controller meldet für diesen Key keinen Vergleich.
controllers-waits = Der Controller wartet auf eine Änderung.
controllers-act-done = { controllers-objects } { $verb ->
    [create] erstellt
    [delete] gelöscht
    [scale] skaliert
   *[update] aktualisiert
}
controllers-objects = { $objects ->
    [status] { $count ->
        [one] den Status
       *[other] { $count } Status
    }
    [EndpointSlice] { $count } Slice
    [EndpointSlices] { $count } Slices
   *[other] { $count } { $objects }
}
controllers-act-failed = { $count } fehlgeschlagen: { $reason }
controllers-event-created = erstellt
controllers-event-deleted = gelöscht
controllers-event-scaled = skaliert
controllers-event-updated = aktualisiert
controllers-event-changed = geändert
controllers-trigger-start = erste Liste
controllers-trigger-timer = Timer
controllers-trigger-unknown = unbekannt
controllers-change-replicas = replicas { $now }, vorher { $was }
controllers-change-type = type { $now }, vorher { $was }
controllers-change-ready = wurde bereit
controllers-change-not-ready = nicht mehr bereit
controllers-change-labels = Labels geändert
controllers-change-status = Status geändert
controllers-change-spec = spec geändert
controllers-not-created = Nicht erstellt
controllers-all-pods = insgesamt { $count } Pods
controllers-more-objects = und weitere
controllers-controller = Controller { $name }
controllers-has-written = Hat gerade geschrieben
controllers-addon = In einem echten Cluster läuft er in einem eigenen Pod.
controllers-with-backoff = mit Backoff
controllers-fact-name = Name
controllers-fact-note = Hinweis
controllers-fact-key = Key
controllers-fact-queued = Weitere wartende Keys
controllers-fact-retry = Erneut eingereiht
controllers-fact-object = Objekt
controllers-fact-trigger = Auslöser
controllers-handle-scale = { $name } skalieren
controllers-handle-create = { $kind } erstellen
controllers-handle-power-off = { $name } ausschalten

summary-cloud-absent = Dieser Cluster hat keinen Cloud-Anbieter und daher keinen Cloud Controller Manager.
cloud-absent = Nicht installiert
summary-cloud-created = Der Service brauchte einen Load Balancer, also hat der Controller { $provider } um einen gebeten.
summary-cloud-deleted = Der Load Balancer wurde nicht mehr gebraucht, also sollte { $provider } ihn löschen.
summary-cloud-not-ready = { $provider } erstellte den Load Balancer noch, also hat der Controller einen neuen Versuch geplant.
summary-cloud-call-failed = Der Aufruf des Controllers bei { $provider } ist fehlgeschlagen.
summary-cloud-write-failed = Der Schreibzugriff des Controllers auf den API-Server ist fehlgeschlagen.
summary-cloud-routes = Der Route-Controller hat bei { $provider } { $created ->
    [one] 1 Route
   *[other] { $created } Routen
} erstellt und { $deleted } gelöscht.
summary-cloud-requests = Der { $controller } hat { $count ->
    [one] 1 Anfrage
   *[other] { $count } Anfragen
} gesendet.
summary-cloud-needs-none = Der Controller kümmert sich nur um Services vom Typ LoadBalancer.
summary-cloud-stalled = { $fault ->
    [cut] Die Cloud-API ist getrennt
   *[stopped] Die Komponente ist gestoppt
}: { $waiting ->
    [0] Neue Services werden warten
    [one] 1 Service wartet
   *[other] { $waiting } Services warten
}{ $forwarding ->
    [0] { "" }
    [one] , und 1 Load Balancer leitet weiter
   *[other] , und { $forwarding } Load Balancer leiten weiter
}.
summary-cloud-address = { $provider } hat eine Adresse geliefert, und der Controller hat sie in den Service geschrieben.
summary-cloud-ensured = Der Controller hat { $provider } erneut die Ports und Nodes des Service gesendet.
summary-cloud-targets = Die Nodes haben sich geändert, also hat der Controller { $provider } { $count ->
        [one] 1 Ziel
       *[other] { $count } Ziele
    } gesendet.
summary-cloud-node-deleted = Die VM gibt es bei { $provider } nicht mehr, also hat der Node-Controller ihren Node gelöscht.
summary-cloud-node-updated = Der Node-Controller hat einen Node an seine VM angepasst.
summary-cloud-waiting = Der Service wartet auf den Service-Controller und den Anbieter.
cloud-service-controller = Service-Controller
cloud-controller-of-nodes = Node-Controller
cloud-route-controller = Route-Controller
cloud-asks-forward = bestellt Port
cloud-asks-targets = setzt die Ziele
cloud-asks-cleanup = räumt auf
cloud-message = Nachricht { $number }: { $word }
cloud-message-watch = Watch
cloud-message-list = Liste
cloud-message-retry = erneut
cloud-message-create = anlegen
cloud-message-ensure = prüfen
cloud-message-update = ändern
cloud-message-delete = löschen
cloud-message-find = suchen
cloud-message-address = Adresse
cloud-message-done = fertig
cloud-message-wait = warten
cloud-message-error = Fehler
cloud-message-status = Status
cloud-message-finalizer = Finalizer
cloud-sent = Gesendet
cloud-not-sent = Nicht gesendet
cloud-failed = Fehlgeschlagen
cloud-nodes = { $count ->
        [one] 1 Node
       *[other] { $count } Nodes
    }
cloud-node-fields = Provider-ID, Zone, Adressen
cloud-pod-cidrs = Pod-CIDRs
cloud-pod-cidrs-more = { $range } und { $count } weitere
cloud-has-address = Hat eine externe Adresse
cloud-service-gone = { $name } ist gelöscht
cloud-service-none = Noch kein Service
cloud-needs-cluster-ip = Ein Load Balancer braucht einen Service mit Cluster-IP.
cloud-reachable = API erreichbar
cloud-unreachable = API nicht erreichbar
cloud-balancer = Load Balancer
cloud-balancer-of = Load Balancer von { $name }
cloud-no-balancer = Kein Load Balancer
cloud-being-created = wird erstellt
cloud-targets-healthy = { $count } von { $total } { $total ->
        [one] Ziel
       *[other] Zielen
    } gesund
cloud-targets-in-use = { $count } von { $total } { $total ->
        [one] Ziel
       *[other] Zielen
    } genutzt
cloud-machines = { $count ->
        [one] 1 VM
       *[other] { $count } VMs
    }
cloud-machine-off = Ausgeschaltet
cloud-machine-in-use = Erhält Traffic
cloud-machine-unused = Erhält keinen Traffic
cloud-machine-without-node = Hat keinen Node
cloud-machine-no-target = Kein Ziel
cloud-route-table = Routingtabelle
cloud-route-table-purpose = jedes Pod-CIDR zu seiner VM
cloud-fact-call = Aufruf
cloud-fact-response = Antwort
cloud-fact-address = Adresse
cloud-fact-port = Port
cloud-handle-type = Typ von { $name } auf { $other } ändern
cloud-handle-cut = Cloud-API trennen
cloud-handle-reconnect = Cloud-API verbinden
cloud-handle-power-on = { $name } einschalten
