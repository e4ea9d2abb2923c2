# The diagrams of the controller manager and the cloud controller manager.

controllers-acted-because = { $finding }, also hat er { $objects } { $done }.
controllers-acted-besides = { $finding }; er hat { $objects } { $done }.
controllers-acted = Der Controller hat { $objects } { $done }.
controllers-acted-unreported = Der Controller hat { $objects } { $done } und meldet keinen Vergleich.
controllers-failed = Der Controller konnte { $objects } nicht { $verb }: { $reason }.
controllers-partly-failed = Der Controller hat { $objects } { $done }, { $failed } weitere nicht: { $reason }.
controllers-directory = In diesem Prozess laufen { $count } Controller. Wähle einen, um seinen Regelkreis zu sehen.
controllers-no-writes = Der Controller hat nichts geschrieben.
controllers-waits-for-reason = Der Controller wartet. { $reason }.
controllers-none-yet = Der Controller musste für deine Objekte noch nichts tun.
controllers-out-of-reach = Keine Entscheidung ist in Reichweite. Ändere etwas, um die nächste zu sehen.
controllers-no-api-server = Der API-Server ist gestoppt, also können die Controller weder lesen noch schreiben.
controllers-stopped = Der Controller Manager ist gestoppt: Änderungen werden gespeichert, aber nichts folgt.
controllers-stopped-waiting = Der Controller Manager ist gestoppt: replicas ist { $desired }, aber der Status bleibt bei { $current }.
controllers-found-count = Der Controller wollte { $wanted } und fand { $current }
controllers-found-due = Der Controller sah, dass der Lauf von { $time } fällig war
controllers-found-started = Der Controller hatte den Lauf von { $time } gestartet
controllers-found-late = Der Controller sah { $seconds } s lang keinen Heartbeat
controllers-found-heartbeat = Der Controller sah { $seconds } s zuvor einen Heartbeat
controllers-count-pods = { $count ->
        [one] 1 Pod
       *[other] { $count } Pods
    }
controllers-count-replicas = { $count ->
        [one] 1 Replica
       *[other] { $count } Replicas
    }
controllers-count-new-replicas = { $count ->
        [one] 1 neue Replica
       *[other] { $count } neue Replicas
    }
controllers-count-updated-pods = { $count ->
        [one] 1 aktuellen Pod
       *[other] { $count } aktuelle Pods
    }
controllers-count-nodes = { $count ->
        [one] 1 Node mit Pod
       *[other] { $count } Nodes mit Pod
    }
controllers-count-completions = { $count ->
        [one] 1 Completion
       *[other] { $count } Completions
    }
controllers-count-ready-endpoints = { $count ->
        [one] 1 bereiten Endpoint
       *[other] { $count } bereite Endpoints
    }
controllers-count-endpoints = { $count ->
        [one] 1 Endpoint
       *[other] { $count } Endpoints
    }
controllers-statuses = { $count ->
        [one] den Status
       *[other] { $count } Status
    }
controllers-slices = { $count ->
        [one] 1 Slice
       *[other] { $count } Slices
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
controllers-act-done = { $objects } { $done }
controllers-act-failed = { $count } fehlgeschlagen: { $reason }
controllers-to-create = erstellen
controllers-to-delete = löschen
controllers-to-scale = skalieren
controllers-to-update = aktualisieren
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

cloud-no-provider = Dieser Cluster hat keinen Cloud-Anbieter und daher keinen Cloud Controller Manager.
cloud-absent = Nicht installiert
cloud-created = Der Service braucht einen Load Balancer, also hat der Controller ihn bei { $provider } angefordert.
cloud-got-address = { $provider } hat eine Adresse geliefert, und der Controller hat sie in den Service geschrieben.
cloud-ensured = Der Controller hat { $provider } erneut die Ports und Nodes des Service gesendet.
cloud-updated = Die Nodes haben sich geändert, also hat der Controller { $provider } { $count ->
        [one] 1 Ziel
       *[other] { $count } Ziele
    } gesendet.
cloud-deleted = Der Load Balancer wird nicht mehr gebraucht, also hat der Controller ihn bei { $provider } gelöscht.
cloud-looked-up = Der Controller hat { $provider } gefragt, ob noch ein Load Balancer zu löschen ist.
cloud-not-ready = { $provider } erstellt den Load Balancer noch, also fragt der Controller später wieder.
cloud-call-failed = Der Aufruf des Service-Controllers bei { $provider } ist fehlgeschlagen.
cloud-write-failed = Der Service-Controller konnte den Service nicht aktualisieren.
cloud-request-failed = Eine Anfrage des Controllers ist fehlgeschlagen.
cloud-routes-created = Der Route-Controller hat bei { $provider } { $count ->
        [one] 1 Route
       *[other] { $count } Routen
    } erstellt.
cloud-routes-deleted = Der Route-Controller hat bei { $provider } { $count ->
        [one] 1 Route
       *[other] { $count } Routen
    } gelöscht.
cloud-routes-compared = Der Route-Controller hat die Nodes mit den Routen bei { $provider } verglichen.
cloud-node-deleted = Die VM gibt es bei { $provider } nicht mehr, also hat der Node-Controller ihren Node gelöscht.
cloud-node-looked-up = Der Node-Controller hat eine VM bei { $provider } abgefragt.
cloud-node-updated = Der Node-Controller hat einen Node an seine VM angepasst.
cloud-autoscaler = Der Cluster Autoscaler hat gehandelt. Nur in diesem Simulator läuft er hier.
cloud-no-answer-yet = Der Service wartet auf den Service-Controller und den Anbieter.
cloud-needs-none = Der Controller bearbeitet nur Services vom Typ LoadBalancer. Ändere den Typ.
cloud-no-service = Der Controller wartet auf einen Service vom Typ LoadBalancer.
cloud-fault-cut = Die Cloud-API ist getrennt
cloud-fault-stopped = Die Komponente ist gestoppt
cloud-stalled = { $fault }, also bleiben neue LoadBalancer-Services pending.
cloud-stalled-forwarding = { $fault }, aber { $count ->
        [one] 1 Load Balancer leitet
       *[other] { $count } Load Balancer leiten
    } weiter.
cloud-stalled-waiting = { $fault }, also { $count ->
        [one] wartet 1 Service
       *[other] warten { $count } Services
    }.
cloud-stalled-both = { $fault }: { $waiting ->
        [one] 1 Service wartet
       *[other] { $waiting } Services warten
    }, und { $forwarding ->
        [one] 1 Load Balancer leitet
       *[other] { $forwarding } Load Balancer leiten
    } weiter.
cloud-service-controller = Service-Controller
cloud-node-controller = Node-Controller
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
