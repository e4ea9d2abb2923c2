### German translation of en/viewmodel-workloads.ftl.

## cronjob

cronjob-view-history = Limits der Job-Historie: { $succeeded } erfolgreich, { $failed } fehlgeschlagen.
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
cronjob-view-allow = Parallele Jobs erlauben
summary-cronjob-suspended = { $name } ist ausgesetzt und erstellt deshalb keine Jobs.
summary-cronjob-skipped = Der Lauf um { $time } wurde übersprungen: concurrencyPolicy ist Forbid.
summary-cronjob-waiting = Der Lauf um { $time } wartet auf das Ende des vorigen Jobs.
summary-cronjob-missed = Für den Lauf um { $time } wurde kein Job erstellt.
summary-cronjob-next = { $unfinished ->
    [0] Der nächste Lauf ist in { $time } fällig.
    [one] 1 Job ist nicht fertig. Der nächste Lauf ist in { $time } fällig.
   *[other] { $unfinished } Jobs sind nicht fertig. Der nächste Lauf ist in { $time } fällig.
}
summary-cronjob-never = Der Zeitplan trifft auf kein Datum zu.

## daemonset

daemonset-view-summary = ein Pod auf jedem passenden Node
daemonset-view-not-tolerated = Taint { $taint } nicht toleriert
daemonset-view-not-selected = nicht ausgewählt
daemonset-view-no-pod = noch kein Pod
summary-daemonset-progress = { $name } ist auf { $ready } von { $total ->
    [one] 1 Node
   *[other] { $total } Nodes
} bereit.
summary-daemonset-tainted = { $name } hat keinen Pod auf { $node }, weil es dort einen Taint nicht toleriert.
summary-daemonset-all-nodes = { $name } ist auf { $total ->
    [one] dem einzigen Node
    [2] beiden Nodes
   *[other] allen { $total } Nodes
} bereit.
summary-daemonset-all-workers = { $name } ist auf { $total ->
    [one] dem einzigen Worker
    [2] beiden Workern
   *[other] allen { $total } Workern
} bereit. Ein Taint hält es von der Control Plane fern.
summary-daemonset-some-nodes = { $name } ist auf { $total } von { $nodes } Nodes bereit. Die anderen kommen nicht infrage.
summary-daemonset-no-node = Kein Node kommt für einen Pod von { $name } infrage.

## deployment

deployment-view-budget = PodDisruptionBudget { $name } erlaubt jetzt { $count ->
    [one] 1 Eviction
   *[other] { $count } Evictions
}
deployment-view-budgets = Mehrere PodDisruptionBudgets wählen diese Pods aus, daher scheitern Evictions
deployment-view-undo = Zurück zu Revision { $revision }
deployment-view-scale-up = Auf 1 Replica skalieren
deployment-view-paused-effect = Das Deployment { $name } ist pausiert, daher erstellt sein Controller kein neues ReplicaSet.
deployment-view-resume = Rollout fortsetzen
deployment-view-changed = geändert
deployment-view-empty = auf 0 skaliert
deployment-view-scaling-down = skaliert herunter
summary-deployment-complete = { $desired ->
    [one] 1 Pod führt
    [2] Beide Pods führen
   *[other] Alle { $desired } Pods führen
} { $image } aus.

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
summary-hpa-not-observed = Der HPA wartet darauf, dass sein Controller das Ziel prüft.
summary-hpa-disabled = Das Autoscaling ist aus, weil replicas auf 0 steht.
summary-hpa-failed = Der HPA konnte bei der letzten Prüfung nicht skalieren: { $reason }.
summary-hpa-at-max = Die gemessene Last braucht mehr Pods, aber maxReplicas ist { $max }.
summary-hpa-scaling-up = Der HPA hat { $used } % { $resource }-Auslastung gemessen (Ziel: { $target } %) und fordert { $desired } Pods an.
summary-hpa-stabilizing = { $needed ->
    [one] 1 Pod reicht
   *[other] { $needed } Pods reichen
}, aber der HPA behält { $desired } während seines Stabilisierungsfensters von { $seconds } s.
summary-hpa-steady = { $pods ->
    [one] 1 Pod läuft
   *[other] { $pods } Pods laufen
} mit { $used } % { $resource }-Auslastung. Das Ziel ist { $target } %.
summary-hpa-active = Bei der letzten Prüfung hat der HPA { $desired ->
    [one] 1 Pod
   *[other] { $desired } Pods
} angefordert.

## job

job-view-container-running-why = Der Pod eines Jobs ist fertig, wenn alle Container beendet sind. Sidecar-Container zählen nicht.
job-view-retry-in = in { $time }
job-view-resume = Job fortsetzen
summary-job-failed = { $name } ist fehlgeschlagen: { $reason }.
summary-job-complete = { $name } ist abgeschlossen: { $succeeded ->
    [one] 1 Pod war
   *[other] { $succeeded } Pods waren
} erfolgreich.
summary-job-suspended = { $name } ist ausgesetzt.
summary-job-no-parallelism = { $name } startet keine Pods, weil parallelism 0 ist.
summary-job-blocked = { $finished } ist fertig, aber { $running } läuft noch.
summary-job-progress = { $done } von { $completions } Completions sind erledigt, und { $running ->
    [0] kein Pod läuft
    [one] 1 Pod läuft
   *[other] { $running } Pods laufen
}.
summary-job-unfinished = { $name } ist noch nicht abgeschlossen, und { $running ->
    [0] kein Pod läuft
    [one] 1 Pod läuft
   *[other] { $running } Pods laufen
}.

## labels

labels-view-deployment = Deployment { $name } hält { $pods ->
    [one] 1 Pod
   *[other] { $pods } Pods
} mit { $labels ->
    [one] diesem Label
   *[other] diesen Labels
}
labels-view-service = Service { $name } wählt Pods mit { $labels ->
    [one] diesem Label
   *[other] diesen Labels
}
labels-view-purpose = Zweck
labels-view-orphaned = Freigegeben
summary-labels-match = Der Selector { $selector } passt auf { $count } von { $total ->
    [one] 1 Pod
   *[other] { $total } Pods
}.
summary-labels-no-selector = { $name } wählt keine Pods anhand von Labels aus.
labels-view-relabeled = Einer bekam ein anderes Label und wurde ersetzt.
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
pod-view-previous-logs = Vorige Logs anzeigen
summary-pod-status = Der Status des Pods ist { $status }.
summary-pod-unscheduled = Der Pod wartet auf das Scheduling.
summary-pod-initializing = Der Init-Container { $name } muss fertig sein, bevor die Anwendung startet.
summary-pod-not-ready = Der Pod läuft, ist aber nicht bereit.
summary-pod-ready = { $count ->
    [one] Der Container läuft und ist
    [2] Beide Container laufen und sind
   *[other] Alle { $count } Container laufen und sind
} { $restarts ->
    [0] bereit
    [one] nach 1 Neustart bereit
   *[other] nach { $restarts } Neustarts bereit
}.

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
shared-view-more = +{ $count } weitere
shared-view-completed = fertig
shared-view-describe-job = Job untersuchen
shared-view-describe-pod = Pod untersuchen
summary-workload-deleting = { $name } wird gelöscht.
summary-workload-not-observed = Der Controller hat die neueste Spec von { $name } noch nicht bemerkt. { $ready ->
    [0] Kein Pod ist
    [one] 1 Pod ist
   *[other] { $ready } Pods sind
} bereit.
summary-workload-paused = Das Deployment { $name } ist pausiert. { $existing ->
    [0] Es hat keine Replicas
    [one] { $up_to_date } von 1 Pod ist aktuell
   *[other] { $up_to_date } von { $existing } Pods sind aktuell
}.
summary-workload-rejected = Der API-Server hat einen neuen Pod von { $name } abgelehnt.
summary-workload-stalled = Der Rollout von { $name } hat seine Fortschrittsfrist überschritten.
summary-workload-rolling-out = Rollout: { $done } von { $desired ->
    [one] 1 neuen Pod ist
   *[other] { $desired } neuen Pods sind
} { $old ->
    [0] bereit
    [one] bereit, und 1 alter Pod ist noch bereit
   *[other] bereit, und { $old } alte Pods sind noch bereit
}.
summary-workload-surplus = { $name } soll { $desired ->
    [one] 1 Replica
   *[other] { $desired } Replicas
} haben, hat aber noch { $existing }.
summary-workload-ready-count = { $ready } von { $desired ->
    [one] 1 Pod ist
   *[other] { $desired } Pods sind
} bereit.
summary-workload-not-available = { $count ->
    [one] 1 Pod ist
   *[other] { $count } Pods sind
} bereit, aber erst nach Ablauf von minReadySeconds verfügbar.
summary-workload-held = Die Update-Strategie belässt { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
} auf einer früheren Revision.
summary-workload-empty = { $name } ist auf 0 Replicas skaliert.
summary-workload-complete = { $desired ->
    [one] Der gewünschte Pod ist bereit.
    [2] Beide gewünschten Pods sind bereit.
   *[other] Alle { $desired } gewünschten Pods sind bereit.
}

## statefulset

summary-statefulset-terminating = { $name }-{ $n } wird beendet. Sein Ersatz bekommt denselben Namen.
summary-statefulset-recreated = { $name }-{ $n } wird mit demselben { $kept ->
    [claims] Namen und PVC
   *[name] Namen
} neu erstellt.
summary-statefulset-blocking = { $name }-{ $n } ist noch nicht bereit, deshalb müssen die Pods danach warten.
summary-statefulset-retained = { $name }-{ $n } ist weg, aber sein PersistentVolumeClaim bleibt.
summary-statefulset-complete = { $desired ->
    [one] Der Pod
   *[other] Jeder der { $desired } Pods
} hat einen festen { $claims ->
    [0] Namen
    [one] Namen und einen eigenen PersistentVolumeClaim
   *[other] Namen und eigene PersistentVolumeClaims
}.
