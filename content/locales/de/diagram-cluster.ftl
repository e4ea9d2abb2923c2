### Labels in the cluster diagram, the grid and the Pod timeline.

## Shared by all diagrams: short Pod statuses, legends and lesson goals.

drawing-overflow = +{ $hidden } weitere
drawing-overflow-failing = +{ $hidden } weitere, { $failing } fehlerhaft
drawing-pod-ready = Bereit
drawing-pod-running-not-ready = Läuft, nicht bereit
drawing-pod-last-report = Zuletzt Running
drawing-pod-no-power = Kein Strom
drawing-pod-not-created = Noch nicht erstellt
drawing-no-pod = Kein Pod
drawing-orphaned = Verwaist
control-on = An
control-off = Aus
drawing-pod-starting = Startet
drawing-pod-not-ready = nicht bereit
drawing-legend-write = API-Schreibzugriff
drawing-legend-watch = Watch-Event
drawing-legend-succeeded = erfolgreiche Anfrage
drawing-legend-failed = fehlgeschlagene Anfrage
drawing-legend-served = vom endenden Pod beantwortet
drawing-goal-missing = Dein Ziel
drawing-goal-missing-description = Dein Ziel: { $name }

## The cluster diagram.

plane-memory-short = RAM
plane-off = aus
plane-unplugged = ausgesteckt
plane-controller-manager-role = gleicht Soll und Ist ab
plane-scheduler-role = wählt den Node
plane-cloud-controller-manager-role = ruft die Cloud-API auf
plane-etcd-role = speichert alles
plane-provider-role = Cloud-Anbieter
plane-controller-manager-short = Controller Manager
plane-scheduler-short = Scheduler
plane-cloud-short = Cloud Controller Manager
plane-managed = verwaltet
plane-load-balancer = Load Balancer
plane-no-load-balancer = Kein Load Balancer
node-label-cordon = Cordon
node-label-uncordon = Uncordon
node-label-last-report = Aus, zuletzt Ready
plane-api-server-role = alle Komponenten sprechen mit ihm
plane-system-pods = { $count ->
    [one] 1 System-Pod
   *[other] { $count } System-Pods
}
plane-system-services = { $count ->
    [one] 1 System-Service
   *[other] { $count } System-Services
}
plane-system-short = { $count } System
plane-system-pods-hide = System-Pods ausblenden
plane-system-services-hide = System-Services ausblenden
plane-system-hide = Ausblenden
plane-system-on-node = { $text } auf { $node }

## The All nodes grid.

grid-node-off = Aus, NotReady
grid-ready-count = { $ready } bereit
grid-all-up = Kein Node ausgefallen
grid-hint = Wähle eine Zelle aus.

## The Pod timeline.

lane-preview-pod = wird gelöscht und antwortet nicht mehr
lane-preview-kubelet = sendet SIGTERM
lane-api-server = API-Server
lane-preview-api-server = setzt deletionTimestamp
lane-preview-endpoints = setzt den Endpoint auf nicht bereit
lane-preview-kube-proxy = leitet zum Pod, bis die Regeln aktualisiert sind
lane-requests = Anfragen
lane-to = an { $target }
lane-failed = { $count ->
    [one] 1 fehlgeschlagene Anfrage
   *[other] { $count } fehlgeschlagene Anfragen
}
lane-controller = Controller

# The frame around an opened component.
inside-back = Zurück zum Cluster
inside-control-plane = Control Plane
inside-short-controllers = Controller
inside-short-cloud = Cloud
inside-open = Öffnen: { $title }
inside-open-on-node = Öffnen: { $title } auf { $node }
inside-more-nodes = { $count ->
    [one] +1 Node
   *[other] +{ $count } Nodes
}
inside-choose-node = Anderen Node wählen
inside-previous = Vorherige Entscheidung
inside-next = Nächste Entscheidung
inside-unplug = Ausstecken
inside-plug = Einstecken
inside-preview = Vorschau
