### The inspector's Why? explanations.

## Shared.

why-list = { $first } und { $last }

## Pods.

why-pod-succeeded = Der Pod ist fertig: Jeder Container endete mit Exit-Code 0.
why-pod-failed = Der Pod ist fehlgeschlagen und startet nicht neu: { $message }
why-pod-terminating-unreachable = Der Pod hängt in Terminating: { $node } ist nicht erreichbar, also kann das kubelet das Ende der Container nicht bestätigen.
why-pod-force-delete = Löschen erzwingen
why-pod-terminating = Der Pod wird beendet, mit einer Grace Period von { $grace } s.
why-pod-node-off = { $node } ist ausgeschaltet: Der Status des Pods ist veraltet.
why-pod-node-partitioned = { $node } erreicht die Control Plane nicht: Der Status des Pods ist veraltet.
why-pod-kubelet-off = Das kubelet auf { $node } läuft nicht: Der Status des Pods ist veraltet.
why-pod-cannot-start = Der Container kann nicht starten: { $message }
why-pod-image-invalid = Der Image-Name ist ungültig.
why-pod-image-never = imagePullPolicy ist Never, und das Image liegt nicht auf dem Node.
why-pod-image-no-host = Der Hostname der Registry lässt sich nicht auflösen.
why-pod-image-denied = Das Repository existiert nicht oder braucht Zugangsdaten.
why-pod-image-no-tag = Die Registry kennt diesen Tag nicht.
why-pod-use-image = { $image } verwenden
why-pod-image-pull = Das Image { $image } kann nicht geladen werden.
why-pod-oom-limit = OOMKilled: Container { $name } hat sein Memory-Limit von { $limit } überschritten.
why-pod-oom-node = OOMKilled: Container { $name } wurde beendet, weil dem Node der Speicher ausging.
why-pod-raise-limit = Limit auf { $more } erhöhen
why-pod-liveness = Das kubelet startet den Container neu, weil seine Liveness Probe fehlschlägt: { $message }
why-pod-no-executable = Das Programm { $program } fehlt im Image.
why-pod-exit-zero = Container { $name } endet mit Exit-Code 0, soll aber weiterlaufen.
why-pod-exited = Container { $name } endete mit Exit-Code { $code }.
why-pod-crash-loop = Container { $name } endet bei jedem Start mit Exit-Code { $code }.
why-pod-set-variable = { $variable } setzen
why-pod-ready = Der Pod läuft auf { $node } und ist bereit.
why-pod-restarted = { $restarts ->
    [one] Seine Container wurden einmal neu gestartet, zuletzt nach Exit-Code { $code }.
   *[other] Seine Container wurden { $restarts }-mal neu gestartet, zuletzt nach Exit-Code { $code }.
}
why-pod-not-ready = Der Pod läuft, ist aber noch nicht bereit.
why-pod-readiness = Die Readiness Probe des Pods schlägt fehl, also leiten Services nicht zu ihm.
why-pod-cannot-start-yet = Der Pod kann noch nicht starten: { $message }
why-pod-pulling = Das kubelet auf { $node } lädt das Image.
why-pod-creating = Das kubelet auf { $node } richtet den Pod ein.
why-pod-fix-probe-port = Stattdessen Port { $port } prüfen
why-pod-roll-back = Zur vorigen Revision zurückrollen

## Scheduling.

why-scheduling-cpu = zu wenig CPU
why-scheduling-memory = zu wenig Speicher
why-scheduling-disk = zu wenig Ephemeral Storage
why-scheduling-pod-limit = zu viele Pods
why-scheduling-taint = nicht tolerierter Taint
why-scheduling-node-affinity = nodeSelector oder Affinity passt nicht
why-scheduling-cordoned = gesperrt per cordon
why-scheduling-anti-affinity = Konflikt mit Pod-Anti-Affinity
why-scheduling-pod-affinity = Pod-Affinity nicht erfüllt
why-scheduling-host-port = hostPort belegt
why-scheduling-topology = Topology Spread Constraint nicht erfüllt
why-scheduling-volume-affinity = Volume nicht erreichbar
why-scheduling-no-volume = kein PersistentVolume verfügbar
why-scheduling-resource = zu wenig { $resource }
why-scheduling-gated = Der Pod bekommt erst einen Node, wenn das Scheduling Gate { $gates } entfernt ist.
why-scheduling-remove-gates = Gate entfernen
why-scheduling-scheduler-off = Der Scheduler läuft nicht, also bleibt der Pod Pending.
why-scheduling-waiting = Der Pod wartet darauf, dass der Scheduler einen Node wählt.
why-scheduling-no-nodes = Der Cluster hat keine Nodes, auf denen der Pod laufen könnte.
why-scheduling-all-nodes = Der Pod passt auf keinen Node: { $reason } (alle { $all } Nodes).
why-scheduling-reason = { $nodes ->
    [one] { $reason } ({ $nodes } Node)
   *[other] { $reason } ({ $nodes } Nodes)
}
why-scheduling-unschedulable = Der Pod passt auf keinen Node: { $reasons }.
why-scheduling-remove-taint = Taint von { $node } entfernen
why-scheduling-uncordon = { $node } freigeben (uncordon)
why-scheduling-label-node = Label an { $node } setzen
why-scheduling-lower-request = Request auf { $fits } senken
why-scheduling-scale-down = Auf passende Anzahl skalieren

## Missing configuration, and Pods that admission rejects.

why-config-non-root = runAsNonRoot ist gesetzt, aber das Image nennt keine User-ID außer root.
why-config-run-as-user = runAsUser auf 1000 setzen
why-config-other-namespace = Es gibt ein solches Objekt im Namespace { $namespace }, aber ein Pod kann nur auf seinen eigenen Namespace verweisen.
why-did-you-mean = Meintest du { $near }?
why-config-missing = Der Pod kann nicht starten, weil { $kind } { $name } nicht existiert.
why-config-create = { $kind } erstellen
why-config-keys = Vorhandene Schlüssel: { $keys }.
why-config-missing-key = Der Pod kann nicht starten, weil in { $kind } { $name } der Schlüssel { $key } fehlt.
why-config-add-key = Schlüssel hinzufügen
why-admission-quota = { $missing ->
    [one] { $missing } von { $wanted } Pods kann nicht erstellt werden: ResourceQuota { $quota } ist ausgeschöpft.
   *[other] { $missing } von { $wanted } Pods können nicht erstellt werden: ResourceQuota { $quota } ist ausgeschöpft.
}
why-admission-resources = Pods können nicht erstellt werden: ResourceQuota { $quota } verlangt Requests oder Limits.
why-admission-set-resources = Requests und Limits setzen
why-admission-service-account = Pods können nicht erstellt werden: ServiceAccount { $name } existiert nicht.
why-admission-pod-security = Pods können nicht erstellt werden: Sie verletzen das Pod-Security-Level des Namespace { $namespace }.
why-admission-allow-privileged = Privilegierte Pods erlauben
why-admission-rejected = Pods können nicht erstellt werden: { $message }
why-admission-raise-quota = Quota erhöhen

## Workloads.

why-workload-paused = Der Rollout ist pausiert: Änderungen am Template warten, bis du ihn fortsetzt.
why-workload-resume-rollout = Rollout fortsetzen
why-workload-old-revision = Dieses ReplicaSet ist auf 0 skaliert. Das Deployment behält es für Rollbacks.
why-workload-no-eligible-nodes = Kein Node kommt infrage: Jedem fehlt ein nötiges Label, oder er hat einen nicht tolerierten Taint.
why-workload-scaled-to-zero = Es gibt keine Pods, weil replicas 0 ist.
why-workload-scale-to-one = Auf 1 Replica skalieren
why-workload-controller-manager-off = Der Controller Manager läuft nicht, also werden keine Pods erstellt oder gelöscht.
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
why-workload-job-backoff-limit = { $count ->
    [one] Der Job hat sein backoffLimit nach { $count } fehlgeschlagenen Pod erreicht.
   *[other] Der Job hat sein backoffLimit nach { $count } fehlgeschlagenen Pods erreicht.
}
why-workload-job-deadline = Der Job ist fehlgeschlagen, weil er länger als activeDeadlineSeconds ({ $seconds } s) lief.
why-workload-resume = Fortsetzen
why-workload-job-suspended = Der Job ist pausiert, also laufen keine Pods.
why-workload-job-progress = { $active ->
    [one] { $succeeded } von { $wanted } Completions erledigt, { $active } Pod aktiv.
   *[other] { $succeeded } von { $wanted } Completions erledigt, { $active } Pods aktiv.
}
why-workload-job-failures = { $failed } fehlgeschlagen (backoffLimit { $limit }).
why-workload-cronjob-suspended = Der CronJob ist pausiert, also erstellt er keine Jobs.
why-workload-cronjob-never-ran = Der CronJob ist noch nicht gelaufen.
why-workload-cronjob-idle = Der CronJob wartet auf seinen nächsten geplanten Lauf.
why-workload-cronjob-active = { $count ->
    [one] Der CronJob hat { $count } aktiven Job.
   *[other] Der CronJob hat { $count } aktive Jobs.
}
why-workload-cronjob-run-now = Job jetzt starten
why-workload-hpa-no-target = Das Skalierungsziel { $name } existiert nicht.
why-workload-hpa-no-requests = Der HPA kann die Auslastung nicht berechnen: Die Pods von { $name } haben keine Requests.
why-workload-hpa-set-requests = Requests setzen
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
   *[other] Der Service leitet zu allen seinen { $all } Pods.
}
why-service-some-ready = Der Service leitet zu { $ready } seiner { $all } Pods.
why-service-no-load-balancer = Die externe IP bleibt pending, weil der Cluster keinen Cloud-Provider hat.
why-service-no-match = Keine Endpoints: Kein Pod passt zum Selector { $selector }.
why-service-no-label = kein Label { $key }
why-service-closest-pod = { $pod } hat { $labels }.
why-service-fix-selector = Selector an die Pods anpassen
why-service-no-named-port = Keine Endpoints: Kein Container der Pods hat einen Port namens { $name }.
why-service-wrong-port = Der targetPort des Service ist { $port }, aber seine Pods lauschen auf { $actual }.
why-service-fix-port = targetPort auf { $port } setzen

## Storage.

why-storage-pv-bound = Das Volume ist an PVC { $claim } gebunden.
why-storage-pv-released = PVC { $claim } wurde gelöscht. Das Volume behält seine Daten und wird erst wieder gebunden, wenn du claimRef entfernst.
why-storage-clear-claim-ref = Volume freigeben
why-storage-pv-available = Das Volume ist verfügbar. Noch ist kein PVC daran gebunden.
why-storage-pvc-bound = Der PVC ist an Volume { $volume } gebunden.
why-storage-pvc-lost = Das Volume { $volume } des PVC existiert nicht mehr, seine Daten sind verloren.
why-storage-static = storageClassName ist leer, also wartet der PVC auf ein manuell erstelltes Volume.
why-storage-no-default-class = Der PVC nennt keine StorageClass, und der Cluster hat keinen Standard.
why-storage-set-default = { $class } zum Standard machen
why-storage-no-class = StorageClass { $class } existiert nicht.
why-storage-first-consumer = Der PVC bleibt Pending, bis ein Pod ihn nutzt (WaitForFirstConsumer). Das ist normal.
why-storage-provisioning = StorageClass { $class } stellt das Volume bereit.
why-storage-pod-no-pvc = Der Pod wartet auf PVC { $name }, der nicht existiert.
why-storage-pod-unbound-pvc = Der Pod wartet auf PVC { $name }, der nicht gebunden ist.

## Nodes, deletions, Ingresses, ConfigMaps and Secrets.

why-node-off = Der Node ist ausgeschaltet. Standardmäßig werden seine Pods fünf Minuten nach NotReady verdrängt.
why-node-partitioned = Der Node erreicht die Control Plane nicht. Seine Pods laufen weiter, lassen sich aber nicht ändern und melden keinen Status.
why-node-kubelet-off = Das kubelet läuft nicht. Vorhandene Container laufen weiter, aber keiner wird gestartet oder gestoppt.
why-node-not-ready = Der Node ist NotReady: { $message }
why-node-joining = Der Node ist dem Cluster gerade beigetreten.
why-node-cordoned = Der Node ist gesperrt (cordon): Seine Pods laufen weiter, aber er bekommt keine neuen.
why-node-uncordon = Node freigeben (uncordon)
why-node-ready = Der Node ist Ready und nimmt neue Pods an.
why-deleting-pvc = Der PVC bleibt in Terminating, solange Pod { $pod } ihn nutzt.
why-deleting-delete-pod = Pod löschen
why-deleting-namespace = Der Namespace bleibt in Terminating, bis alles darin gelöscht ist.
why-deleting = Das Objekt wird gerade gelöscht.
why-deleting-finalizers = { $count ->
    [one] Das Löschen ist blockiert, bis der Finalizer { $names } entfernt ist.
   *[other] Das Löschen ist blockiert, bis die Finalizer { $names } entfernt sind.
}
why-deleting-remove-finalizers = Finalizer entfernen
why-ingress-no-controller = Es ist kein Ingress-Controller installiert, also hat der Ingress keine Wirkung.
why-config-restart = Pods neu starten
why-config-stale = Die Daten wurden nach dem Start von { $pod } geändert, also haben seine Umgebungsvariablen noch die alten Werte.
why-config-unused = Kein Pod nutzt diese Daten in Umgebungsvariablen.
why-config-current = Alle Pods, die diese Daten in Umgebungsvariablen nutzen, haben die aktuellen Werte.
