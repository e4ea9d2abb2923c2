### German translation of en/viewmodel-workloads.ftl.

## cronjob

cronjob-view-history = Limits der Job-Historie: { $succeeded } erfolgreich, { $failed } fehlgeschlagen.
cronjob-view-invalid = Der Zeitplan ist kein gültiger Cron-Ausdruck.
cronjob-view-never = Der Zeitplan trifft auf kein Datum zu.
cronjob-view-next = Nächster
cronjob-view-waiting = Wartet
cronjob-view-previous-running = voriger Job läuft noch
cronjob-view-skipped = Ausgelassen
cronjob-view-previous-was-running = voriger Job lief noch
cronjob-view-was-suspended = CronJob ist pausiert
cronjob-view-no-job = Kein Job
cronjob-view-hourly = Stündlich
cronjob-view-every-minute = Jede Minute
cronjob-view-every-minutes = Alle { $step } Minuten
cronjob-view-daily = Täglich um { $time }
cronjob-view-suspended = { $name } ist pausiert und erstellt keine Jobs.
cronjob-view-next-run = Nächster Lauf in { $time }.
cronjob-view-run-skipped = { $next } Der Lauf um { $time } fiel aus: concurrencyPolicy ist Forbid.
cronjob-view-allow = Parallele Jobs erlauben
cronjob-view-run-waits = Der Lauf von { $time } wartet, bis der vorige Job fertig ist.
cronjob-view-last-failed = { $next } Der letzte Job ist fehlgeschlagen.

## daemonset

daemonset-view-summary = ein Pod auf jedem passenden Node
daemonset-view-not-tolerated = Taint { $taint } nicht toleriert
daemonset-view-not-selected = nicht ausgewählt
daemonset-view-no-pod = noch kein Pod
daemonset-view-tainted = { $name } hat keinen Pod auf { $node }, weil es dort einen Taint nicht toleriert.
daemonset-view-failing = { $name } ist auf { $ready } von { $total ->
    [one] 1 Node
   *[other] { $total } Nodes
} bereit: { $status } auf { $node }.
daemonset-view-selected = { $name } läuft auf { $have } von { $total ->
    [one] 1 Node
   *[other] { $total } Nodes
}. Die übrigen wählt es nicht aus.
daemonset-view-selected-workers = { $name } läuft auf { $have } von { $total ->
    [one] 1 Worker
   *[other] { $total } Workern
}. Die anderen wählt es nicht aus.
daemonset-view-starting = { $name } ist auf { $ready } von { $total ->
    [one] 1 Node
   *[other] { $total } Nodes
} bereit.
daemonset-view-ready = { $name } ist auf { $total ->
    [one] dem einzigen Node
    [2] beiden Nodes
   *[other] allen { $total } Nodes
} bereit.
daemonset-view-ready-on-workers = { $name } ist auf { $total ->
    [one] dem einzigen Worker
    [2] beiden Workern
   *[other] allen { $total } Workern
} bereit. Ein Taint hält es von der Control Plane fern.
daemonset-view-only-control-plane = { $name } hat keinen Pod: Es toleriert den Taint der Control Plane nicht.

## deployment

deployment-view-budget = PodDisruptionBudget { $name } erlaubt jetzt { $count ->
    [one] 1 Eviction
   *[other] { $count } Evictions
}
deployment-view-budgets = Mehrere PodDisruptionBudgets wählen diese Pods aus, daher scheitern Evictions
deployment-view-undo = Zurück zu Revision { $revision }
deployment-view-rejected = { $name } wurde erstellt, aber der API-Server lehnt die Pods ab.
deployment-view-no-replicaset = { $name } hat noch kein ReplicaSet.
deployment-view-partly-rejected = Der API-Server lehnt einige Pods von { $name } ab.
deployment-view-cannot-start = Die Pods von { $name } können nicht starten.
deployment-view-broken-no-old = Die neue Revision startet nicht, und kein alter Pod ist bereit.
deployment-view-broken = Die neue Revision startet nicht. { $old ->
    [one] 1 alter Pod läuft
   *[other] { $old } alte Pods laufen
} weiter.
deployment-view-scale-up = Auf 1 Replica skalieren
deployment-view-paused = Das Rollout von { $name } ist pausiert.
deployment-view-paused-effect = Das Deployment { $name } ist pausiert, daher erstellt sein Controller kein neues ReplicaSet.
deployment-view-resume = Rollout fortsetzen
deployment-view-unschedulable = { $count ->
    [one] 1 Pod findet keinen Node.
   *[other] { $count } Pods finden keinen Node.
} Bereite Replicas: { $ready } von { $wanted }.
deployment-view-rolling = Rollout läuft: { $new } von { $wanted } Pods sind aktualisiert und bereit.
deployment-view-stalled = Der Rollout stockt bei { $new } von { $wanted } aktualisierten, bereiten Pods.
deployment-view-ready = { $wanted ->
    [one] 1 Pod läuft
    [2] Beide Pods laufen
   *[other] Alle { $wanted } Pods laufen
} mit { $image }.
deployment-view-starting = { $new } von { $wanted } Pods sind bereit.
deployment-view-changed = geändert
deployment-view-empty = auf 0 skaliert
deployment-view-scaling-down = skaliert herunter

## hpa

hpa-view-no-metrics = keine Daten
hpa-view-line-current = aktuelle Replicas
hpa-view-line-recommended = empfohlene Replicas
hpa-view-adjustment = Anpassung
hpa-view-raised-to-min = Auf minReplicas erhöht
hpa-view-capped-at-max = Auf maxReplicas begrenzt
hpa-view-stabilized = Durch Stabilisierung gehalten
hpa-view-rate-limited = Durch die Scaling-Policy begrenzt
hpa-view-tolerated = Innerhalb der Toleranz
hpa-view-set-limit = { $field } von { $name } auf { $value } setzen
hpa-view-limits-cross = minReplicas darf nicht größer als maxReplicas sein.
hpa-view-min-is-one = minReplicas muss mindestens 1 sein.
hpa-view-disabled = Das Autoscaling ist deaktiviert, weil replicas auf 0 steht.
hpa-view-inactive = Der HPA skaliert nicht.
hpa-view-waiting = Der HPA wartet auf die ersten Metriken.
hpa-view-at-max = Die Last braucht { $needed } Pods, aber maxReplicas ist { $max }.
hpa-view-scaling-up = Die { $resource }-Auslastung liegt bei { $used } %, das Ziel bei { $target } %. Der HPA skaliert hoch.
hpa-view-stabilizing = { $needed ->
    [one] 1 Pod reicht
   *[other] { $needed } Pods reichen
}, aber der HPA behält { $pods } noch für { $time }.
hpa-view-stabilizing-why = Die höchste Empfehlung im Stabilisierungsfenster ({ $time }) liegt bei { $peak } Pods.
hpa-view-steady = { $pods ->
    [one] 1 Pod läuft
   *[other] { $pods } Pods laufen
} mit { $used } % { $resource }-Auslastung. Das Ziel ist { $target } %.

## job

job-view-container-running = { $finished } ist fertig, aber { $running } läuft noch.
job-view-container-running-why = Der Pod eines Jobs ist fertig, wenn alle Container beendet sind. Sidecar-Container zählen nicht.
job-view-cannot-start = Ein Pod von { $name } kann nicht starten: { $status }.
job-view-retry-in = in { $time }
job-view-backoff-limit = { $name } ist { $failed ->
    [one] einmal
   *[other] { $failed }-mal
} fehlgeschlagen und hat sein backoffLimit überschritten.
job-view-deadline = { $name } hat activeDeadlineSeconds überschritten und wurde beendet.
job-view-failed = { $name } ist fehlgeschlagen.
job-view-complete = { $name } ist abgeschlossen.
job-view-all-complete = { $completions ->
    [2] Beide
   *[other] Alle { $completions }
} Completions waren erfolgreich.
job-view-suspended = { $name } ist pausiert.
job-view-resume = Job fortsetzen
job-view-running = { $name } läuft.
job-view-restart-limit = { $name } hat seine Container zu oft neu gestartet und das backoffLimit überschritten.
job-view-no-parallelism = { $name } startet keine Pods, weil parallelism 0 ist.
job-view-work-queue = { $name } ist eine Work Queue: Die Pods laufen, bis keine Arbeit mehr übrig ist.
job-view-progress = { $done } von { $completions } Completions sind fertig.
job-view-failures = { $progress } Fehlversuche: { $failed }, backoffLimit: { $limit }.

## labels

labels-view-deployment = Deployment { $name } hält { $pods ->
    [one] 1 Pod
   *[other] { $pods } Pods
} mit { $labels ->
    [one] diesem Label
   *[other] diesen Labels
}
labels-view-service = Service { $name } leitet an Pods mit { $labels ->
    [one] diesem Label
   *[other] diesen Labels
}
labels-view-purpose = Zweck
labels-view-orphaned = Freigegeben
labels-view-matches = Der Selector { $selector } passt auf { $count } von { $total ->
    [one] 1 Pod
   *[other] { $total } Pods
}.
labels-view-no-selector = { $name } wählt keine Pods anhand von Labels aus.
labels-view-relabeled = { $selector } passt auf { $count } von { $total } Pods. Einer bekam ein anderes Label und wurde ersetzt.
labels-view-replacement = Ersatz
labels-view-restore = Label zurücksetzen
labels-view-label = Label { $label }
labels-view-missing-label = fehlendes Label { $label }

## pod

pod-view-unscheduled = noch ohne Node
pod-view-sidecar-running = Sidecar läuft weiter
pod-view-role = Rolle
pod-view-sidecar = Sidecar-Container
pod-view-init = Init-Container
pod-view-app = App-Container
pod-view-probe-passed = bestanden
pod-view-probe-pending = steht noch aus
pod-view-probe-threshold = Neustart bei { $count ->
    [one] 1 Fehler
   *[other] { $count } Fehlern
}
pod-view-probe-ready = erhält Traffic
pod-view-probe-not-ready = kein Traffic
pod-view-backoff = Back-off { $time }
pod-view-not-ready = Nicht bereit
pod-view-running = Läuft
pod-view-waiting = Wartet
pod-view-restarted = Neu gestartet
handle-restart = Den Container { $container } neu starten
handle-not-running = Der Container läuft nicht.
handle-terminating = Der Pod wird beendet, seine Container starten also nicht neu.
handle-no-shell = Das Image hat keine Shell für kill. Lösche stattdessen den Pod.
handle-shared-pids = Der Pod teilt einen Prozess-Namespace, PID 1 gehört also nicht zu diesem Container.
handle-restart-policy = Die restartPolicy ist nicht Always, der Container könnte also gestoppt bleiben.
handle-ignores-sigterm = Der Hauptprozess endet nicht bei SIGTERM: PID 1 ignoriert ein Signal, für das er keinen Handler hat. Lösche stattdessen den Pod.
pod-view-oom-limit = { $name } wurde { $count }-mal am Limit von { $limit } beendet (OOMKilled).
pod-view-oom = { $name } wurde { $count }-mal wegen Speichermangels beendet (OOMKilled).
pod-view-crashed = { $name } ist { $count }-mal abgestürzt.
pod-view-next-restart = { $problem } Nächster Neustart in { $time }.
pod-view-restart-due = { $problem } Nächster Neustart in Kürze.
pod-view-previous-logs = Vorige Logs anzeigen
pod-view-init-running = Der Init-Container { $name } muss fertig sein, bevor die App startet.
pod-view-pending = Der Pod wartet auf einen Node.
pod-view-cannot-start = Der Pod kann nicht starten: { $status }.
pod-view-unready = Der Pod läuft, aber { $count ->
    [one] 1 Container hat seine Probe
   *[other] { $count } Container haben ihre Probes
} nicht bestanden.
pod-view-ready = { $count ->
    [one] Der Container läuft und ist
    [2] Beide Container laufen und sind
   *[other] Alle { $count } Container laufen und sind
} bereit.
pod-view-succeeded = Der Pod ist abgeschlossen.
pod-view-terminating = Der Pod wird innerhalb seiner Grace Period beendet.
pod-view-creating = Der Pod startet: { $status }.

## shared

shared-view-share = { $used } von { $all } { $unit }
shared-view-pods = { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
}
shared-view-running = läuft
shared-view-waiting = wartet
shared-view-failed = Fehler
shared-view-show-logs = Logs anzeigen
shared-view-ratio = { $count } von { $total }
shared-view-scaled-to-zero = { $name } ist auf 0 Replicas skaliert.
shared-view-more = +{ $count } weitere
shared-view-completed = fertig
shared-view-describe-pod = Pod untersuchen

## statefulset

statefulset-view-failing = { $name }-{ $n } kann nicht starten.
statefulset-view-not-ready = { $name }-{ $n } ist noch nicht bereit.
statefulset-view-starting-in-parallel = { $count } Pods sind noch nicht bereit. Sie starten, ohne aufeinander zu warten.
statefulset-view-blocked = { $name }-{ $n } startet nicht, deshalb müssen die folgenden Pods warten.
statefulset-view-recreated-and-retained = { $name }-{ $n } wird mit demselben Namen und PVC neu erstellt. Der PVC von { $name }-{ $removed } bleibt.
statefulset-view-recreated = { $name }-{ $n } wird mit demselben Namen und PVC neu erstellt.
statefulset-view-updating = Das Pod-Template wurde geändert. { $updated } von { $wanted } Pods haben die neue Revision.
statefulset-view-terminating = { $name }-{ $n } wird beendet. Sein Ersatz bekommt denselben Namen.
statefulset-view-recreated-without-pvc = { $name }-{ $n } wird mit demselben Namen neu erstellt.
statefulset-view-starting-with-pvc = { $name }-{ $n } startet mit festem Namen und eigenem PVC.
statefulset-view-starting = { $name }-{ $n } startet. Die folgenden Pods warten, bis er bereit ist.
statefulset-view-retained = { $name }-{ $n } ist entfernt, aber sein PersistentVolumeClaim bleibt.
statefulset-view-single-with-pvc = { $name }-{ $first } behält Namen und PVC, wenn er neu erstellt wird.
statefulset-view-single = { $name }-{ $first } behält seinen Namen, wenn er neu erstellt wird.
statefulset-view-ready-with-pvc = Jeder der { $wanted } Pods hat einen festen Namen und einen eigenen PersistentVolumeClaim.
statefulset-view-ready = Jeder der { $wanted } Pods hat einen festen Namen.
