### The cluster diagram, the grid, statuses and announcements.

## Statuses. Those that kubectl prints are not translated.

object-status-not-ready = nicht bereit
object-status-restarts = { $count ->
    [one] { $count } Neustart
   *[other] { $count } Neustarts
}
object-status-stalled = hängt
object-status-paused = pausiert
object-status-rolling-out = Rollout läuft
object-status-not-all-ready = nicht alle bereit
object-status-not-observed = Änderung noch nicht bemerkt
object-status-held = hat veraltete Pods
object-status-too-few = zu wenige Pods
object-status-too-many = zu viele Pods
object-status-not-available = bereit, noch nicht verfügbar
object-status-not-reported = bereit, Status noch nicht aktualisiert
object-status-empty = keine Pods gewünscht
object-status-complete = ausgerollt
object-status-running = läuft
object-status-off = aus
object-status-restarts-label = Neustarts

## The activity log.

activity-deleted = { $kind } { $name } wurde gelöscht.
activity-created = { $kind } { $name } wurde erstellt.
activity-pod-scheduled = Pod { $name } wurde { $node } zugewiesen.
activity-pod-ready = Pod { $name } ist bereit.
activity-status = { $kind } { $name } ist { $status }.
activity-status-with-note = { $kind } { $name } ist { $status }, { $note }.
activity-node-removed = Node { $name } hat den Cluster verlassen.
activity-node-joined = Node { $name } ist dem Cluster beigetreten.
activity-scaled = { $count ->
    [one] { $kind } { $name } wurde auf { $count } Replica skaliert.
   *[other] { $kind } { $name } wurde auf { $count } Replicas skaliert.
}
activity-image = { $kind } { $name } verwendet jetzt das Image { $image }.
activity-job-complete = Job { $name } ist abgeschlossen.
activity-job-failed = Job { $name } ist fehlgeschlagen.
activity-cronjob-ran = CronJob { $name } hat einen Job erstellt.
activity-hpa = { $kind } { $name } hat die gewünschten Replicas auf { $count } gesetzt.
activity-updated = { $kind } { $name } wurde geändert.

## The cluster diagram. A summary has room for about 76 characters.

cluster-clients-request = externe Anfrage: { $outcome }
cluster-clients-idle = keine Anfragen
cluster-clients-ok = { $all }/s, alle erfolgreich
cluster-clients-failing = { $lost } von { $all }/s scheitern
cluster-clients-description = externe Clients
cluster-clients-label = Clients
cluster-view-kubectl = sendet deine Befehle
cluster-view-succeeded-rate = Anfragen/s erfolgreich
cluster-view-failed-rate = Anfragen/s scheitern
cluster-view-component-on-node = { $component } auf { $name }
summary-no-pods = Der Cluster hat keine Pods.
cluster-view-service-port-closed = Port { $port } geschlossen
summary-cluster-settled = Der Cluster entspricht dem gewünschten Zustand.
summary-cluster-unsettled = { $symptom }.
summary-cluster-withheld = { $count ->
    [one] 1 Problem bleibt
   *[other] { $count } Probleme bleiben
} für einen späteren Schritt.
summary-cluster-pods = { $count ->
    [one] 1 Pod ist
   *[other] { $count } Pods sind
} { $state ->
    [failing] fehlerhaft
    [unscheduled] noch nicht eingeplant
    [unknown] in der Phase Unknown
    [unready] gestartet, aber nicht bereit
    [terminating] im Status Terminating
   *[starting] im Start
}.
cluster-view-replicas = { $existing ->
    [one] 1 Pod
   *[other] { $existing } Pods
} (Soll: { $desired }): { $up_to_date } aktuell, { $available } verfügbar
summary-cluster-workload = { $state ->
    [deleting] { $object } ist im Status Terminating.
    [not-observed] Der Controller hat die neueste Spec von { $object } noch nicht gesehen.
    [paused] { $object } ist pausiert und hat { cluster-view-replicas }.
   *[other] { $object } hat { cluster-view-replicas }.
}
summary-cluster-job = { $object } ist noch nicht abgeschlossen.
summary-node = { $state ->
    [cordoned] { $name } ist gesperrt und bekommt keine neuen Pods, außer von DaemonSets.
    [pressure] { $name } ist bereit, aber eine Ressource wird knapp.
    [joining] { $name } hat sich registriert, ist aber noch nicht bereit.
   *[down] { $name } ist ausgefallen.
}
cluster-view-none = keine
cluster-view-unscheduled = Pods ohne Node
cluster-view-more-pods = { $hidden ->
    [one] { $hidden } weiterer Pod auf { $name }
   *[other] { $hidden } weitere Pods auf { $name }
}
cluster-view-memory = Speicher
cluster-view-cpu-requested = { $requested } von { $allocatable }
cluster-view-memory-requested = { $requested } von { $allocatable } GiB
cluster-view-service-no-endpoints = keine Endpoints
cluster-view-endpoints-ready = { $ready } von { $all }
cluster-view-address = Adresse
cluster-view-ready = bereit
cluster-view-etcd-partitioned = getrennt
cluster-view-etcd-leader = Leader
cluster-view-etcd-follower = Follower
cluster-view-component-of = Komponente der
cluster-view-control-plane = Control Plane
cluster-view-control-plane-title = Control Plane
cluster-view-load-balancer = Load Balancer für den Service { $service }
cluster-view-load-balancer-pending = ausstehend

## The All nodes grid.

grid-pod-count = { $count ->
    [one] { $count } Pod
   *[other] { $count } Pods
}
grid-hosts = enthält
grid-node-count = { $count ->
    [one] 1 Node
   *[other] { $count } Nodes
}
summary-grid = { $unready ->
    [0] { $all }
   *[other] { $ready } von { $all }
} { $kind ->
    [node] { $all ->
        [one] Node
       *[other] Nodes
    }
   *[pod] { $all ->
        [one] Pod
       *[other] Pods
    }
} { $ready ->
    [one] ist
   *[other] sind
} bereit.
grid-not-ready-for = NotReady seit { $minutes } min
grid-cell-nodes = { $each ->
    [one] Jede Zelle steht für einen Node.
   *[other] Jede Zelle steht für { $each } Nodes.
}
grid-cell-pods = { $each ->
    [one] Jede Zelle steht für einen Pod.
   *[other] Jede Zelle steht für { $each } Pods.
}
grid-block = Block { $number }
grid-zone = Zone { $zone }
grid-no-zone = keine Zone
grid-ready = bereit
grid-with-changing-pods = starten oder stoppen Pods
grid-with-failing-pods = mit fehlerhaften Pods
grid-down = ausgefallen
grid-ready-or-completed = bereit oder fertig
grid-changing = starten oder enden
grid-not-ready = nicht bereit
grid-failing = fehlerhaft
grid-older = älter als 1 h
grid-most-requested = 80 % oder mehr
grid-least-requested = unter 25 % angefordert
grid-no-request = ohne Request
grid-under-hour = unter 1 h
grid-under-ten-minutes = unter 10 min
grid-under-minute = unter 1 min
grid-under-half = unter 50 %
grid-under-most = unter 80 %
grid-cpu-small = unter 250m
grid-cpu-medium = unter 1 CPU
grid-cpu-large = 1 CPU oder mehr
grid-memory-small = unter 256 MiB
grid-memory-medium = unter 1 GiB
grid-memory-large = 1 GiB oder mehr
grid-others = andere

## The preview of a multi-line ConfigMap value.

value-line-count = { $lines } Zeilen

absent-missing = Existiert nicht
summary-absent-missing = { $object } existiert nicht.
summary-absent-namespace = Der Namespace { $namespace } { $state ->
    [deleting] wird gerade gelöscht
    [deleted] wurde gelöscht
   *[missing] existiert nicht
}.
absent-deleted = Gelöscht
summary-absent-deleted = { $object } wurde gelöscht.

## What the latest action has cost. A count of 3 stands for any number above 2.

summary-lost-workloads = { $count ->
    [one] { $first } wurde gelöscht, und es kommt kein Ersatz.
    [2] { $first } und { $second } wurden gelöscht, und es kommt kein Ersatz.
   *[other] { $first }, { $second } und weitere wurden gelöscht, und es kommt kein Ersatz.
}
summary-lost-data = { $count ->
    [one] Die alten Daten von PVC { $first } sind weg: Sein Volume wurde gelöscht.
    [2] Die alten Daten der PVCs { $first } und { $second } sind weg: Ihre Volumes wurden gelöscht.
   *[other] Die alten Daten von { $first }, { $second } und weiteren PVCs sind weg: Ihre Volumes wurden gelöscht.
}
summary-drain-blocked = PodDisruptionBudget { $budget } blockiert den Drain von { $node }: Es erlaubt keine Eviction.

lost-node-last-report = letzte Meldung
lost-node-no-power = Kein Strom
lost-node-not-ready-in = NotReady in { $time }
lost-node-not-ready-after = NotReady nach { $time }
lost-node-evicted-in = Eviction in { $time }
lost-node-evicted-after = Eviction { $time } später
