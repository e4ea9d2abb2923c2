### The inspector's Why? explanations.

## Pods.

why-pod-succeeded = Der Pod ist fertig: Jeder Container endete mit Exit-Code 0.
why-pod-failed = Der Pod ist fehlgeschlagen und startet nicht neu: { $message }
why-pod-terminating = Der Pod wird beendet, mit einer Grace Period von { $grace } s.
why-pod-ready = Der Pod läuft auf { $node } und ist bereit.
why-pod-restarted = { $restarts ->
    [one] Seine Container wurden einmal neu gestartet, zuletzt nach Exit-Code { $code }.
   *[other] Seine Container wurden { $restarts }-mal neu gestartet, zuletzt nach Exit-Code { $code }.
}
why-pod-not-ready = Der Pod läuft, ist aber noch nicht bereit.
why-pod-pulling = Das kubelet auf { $node } lädt das Image.
why-pod-creating = Das kubelet auf { $node } richtet den Pod ein.

## Scheduling.

why-scheduling-waiting = Der Pod wartet darauf, dass der Scheduler einen Node wählt.

## Workloads.

why-workload-old-revision = Dieses ReplicaSet ist auf 0 skaliert. Das Deployment behält es für Rollbacks.
why-workload-no-eligible-nodes = Kein Node kommt infrage: Jedem fehlt ein nötiges Label, oder er hat einen nicht tolerierten Taint.
why-workload-scaled-to-zero = Es gibt keine Pods, weil replicas 0 ist.
why-workload-scale-to-one = Auf 1 Replica skalieren
why-workload-ready = { $wanted ->
    [one] Der gewünschte Pod ist bereit.
    [2] Beide gewünschten Pods sind bereit.
   *[other] Alle { $wanted } gewünschten Pods sind bereit.
}
why-workload-rolling-out = { $updated } von { $wanted } Pods sind aktuell. Alte Pods werden beendet, sobald neue bereit sind.
why-workload-starting = { $ready } von { $wanted } Pods sind bereit. Die anderen starten.
why-workload-rollout-stalled = { $ready ->
    [one] Die neue Revision startet nicht, also läuft die alte weiter: { $ready } Pod ist bereit.
   *[other] Die neue Revision startet nicht, also läuft die alte weiter: { $ready } Pods sind bereit.
}
why-workload-not-ready = { $wanted ->
    [one] { $ready } von { $wanted } Pod ist bereit.
   *[other] { $ready } von { $wanted } Pods sind bereit.
}
why-workload-job-complete = { $count ->
    [one] Der Job ist abgeschlossen: { $count } Pod war erfolgreich.
   *[other] Der Job ist abgeschlossen: { $count } Pods waren erfolgreich.
}
why-workload-job-progress = { $active ->
    [one] { $succeeded } von { $wanted } Completions erledigt, { $active } Pod aktiv.
   *[other] { $succeeded } von { $wanted } Completions erledigt, { $active } Pods aktiv.
}
why-workload-job-failures = { $failed } fehlgeschlagen (backoffLimit { $limit }).
why-workload-cronjob-never-ran = Der CronJob ist noch nicht gelaufen.
why-workload-cronjob-idle = Der CronJob wartet auf seinen nächsten geplanten Lauf.
why-workload-cronjob-active = { $count ->
    [one] Der CronJob hat { $count } aktiven Job.
   *[other] Der CronJob hat { $count } aktive Jobs.
}
why-workload-cronjob-run-now = Job jetzt starten
why-workload-hpa-max = { $now ->
    [one] { $name } hat { $now } Replica und bräuchte mehr, aber maxReplicas ist { $max }.
   *[other] { $name } hat { $now } Replicas und bräuchte mehr, aber maxReplicas ist { $max }.
}
why-workload-hpa-min = { $now ->
    [one] { $name } hat { $now } Replica. Weniger erlaubt minReplicas nicht.
   *[other] { $name } hat { $now } Replicas. Weniger erlaubt minReplicas nicht.
}
why-workload-hpa-stable = { $now ->
    [one] { $name } hat { $now } Replica, passend zur Last.
   *[other] { $name } hat { $now } Replicas, passend zur Last.
}
why-workload-hpa-scaling = { $wanted ->
    [one] { $name } skaliert von { $now } auf { $wanted } Replica.
   *[other] { $name } skaliert von { $now } auf { $wanted } Replicas.
}

## Services.

why-service-external-name = Der Service ist ein DNS-Alias für { $name }.
why-service-no-selector = Der Service hat keinen Selector und keine Endpoints.
why-service-manual-endpoints = { $ready ->
    [one] Der Service leitet zu { $ready } manuell verwalteten Endpoint.
   *[other] Der Service leitet zu { $ready } manuell verwalteten Endpoints.
}
why-service-syncing = Die Pods sind bereit, stehen aber noch nicht im EndpointSlice.
why-service-none-ready = { $pods ->
    [one] Keine bereiten Endpoints: Der Pod des Service ist nicht bereit.
   *[other] Keine bereiten Endpoints: Keiner der { $pods } Pods des Service ist bereit.
}
why-service-all-ready = { $all ->
    [one] Der Service leitet zu seinem einen Pod.
    [2] Der Service leitet zu seinen beiden Pods.
   *[other] Der Service leitet zu allen seinen { $all } Pods.
}
why-service-some-ready = Der Service leitet zu { $ready } seiner { $all } Pods.

## Storage.

why-storage-pv-bound = Das Volume ist an PVC { $claim } gebunden.
why-storage-pv-available = Das Volume ist verfügbar. Noch ist kein PVC daran gebunden.
why-storage-pvc-bound = Der PVC ist an Volume { $volume } gebunden.
why-storage-static = storageClassName ist leer, also wartet der PVC auf ein manuell erstelltes Volume.
why-storage-first-consumer = Der PVC bleibt Pending, bis ein Pod ihn nutzt (WaitForFirstConsumer). Das ist normal.
why-storage-provisioning = StorageClass { $class } stellt das Volume bereit.

## Nodes, deletions, Ingresses, ConfigMaps and Secrets.

why-node-joining = Der Node ist dem Cluster gerade beigetreten.
why-node-ready = Der Node ist Ready und nimmt neue Pods an.
why-deleting-namespace = Der Namespace bleibt in Terminating, bis alles darin gelöscht ist.
why-deleting = Das Objekt wird gerade gelöscht.
why-config-restart = Pods neu starten
why-config-stale = Die Daten wurden nach dem Start von { $pod } geändert, also haben seine Umgebungsvariablen noch die alten Werte.
why-config-unused = Kein Pod nutzt diese Daten in Umgebungsvariablen.
why-config-not-started = Pod { $pod } verweist auf diese Daten, aber nicht alle seine Container sind gestartet.
why-config-current = Alle Pods, die diese Daten in Umgebungsvariablen nutzen, haben die aktuellen Werte.
