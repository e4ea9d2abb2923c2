### Follow, cause chains and the Pod timeline.

## An object's history in the inspector. $actor is a component or a user, and starts the sentence.

history-scheduled = Der Scheduler hat { $node } gewählt
history-replaced = { $actor } hat { $name } als Ersatz erstellt
history-deleted = { $actor } hat das Objekt gelöscht
history-command = Ausgelöst durch diese Aktion:
history-back-off = Das kubelet wartet { $span }, bevor es { $container } neu startet
history-exited = Container { $container } endete mit Exit-Code { $code }
history-exited-with-log = Container { $container } endete mit Exit-Code { $code } und schrieb ins Log
history-warning = { $actor } meldete
history-created-from-template = { $kind } { $name } hat das Objekt aus seinem Template erstellt
history-initial-state = Beim Aufbau des Clusters erstellt
history-timer = { $actor } hat { $object } zeitgesteuert geprüft
history-restored = Die Wiederherstellung der etcd-Daten hat { $object } zurückgebracht
history-created = { $actor } hat das Objekt erstellt
actor-scheduler = Der Scheduler
actor-kubelet = Das kubelet
actor-garbage-collector = Der Garbage Collector
actor-controller = Der { $kind }-Controller

## Labels of the markers that show a write in the cluster diagram. At most 34 characters are shown.

marker-bind = { $name } auf { $node }
marker-create-pod = neuer Pod { $name }
marker-delete-pod = { $name } löschen
marker-delete = { $kind } { $name } löschen
marker-pods = { $pods ->
    [one] { $name }: { $pods } Pod
   *[other] { $name }: { $pods } Pods
}
marker-create = neu: { $kind } { $name }
marker-update = { $kind } { $name } ändern

## Follow: the steps of a change.

follow-step-request-create = { $actor } fordert den API-Server auf, { $kind } { $name } zu erstellen.
follow-step-request-delete = { $actor } fordert den API-Server auf, { $kind } { $name } zu löschen.
follow-step-request-scale = { $replicas ->
    [one] { $actor } fordert den API-Server auf, { $kind } { $name } auf { $replicas } Replica zu skalieren.
   *[other] { $actor } fordert den API-Server auf, { $kind } { $name } auf { $replicas } Replicas zu skalieren.
}
follow-step-request-update = { $actor } fordert den API-Server auf, { $kind } { $name } zu ändern.
follow-step-stages = Die Anfrage durchläuft die Stufen des API-Servers, von der Authentifizierung bis zur Speicherung.
follow-step-stored = Der API-Server sendet die Änderung an etcd, und etcd speichert sie als Revision { $revision }.
follow-step-revision = Revision { $revision }
follow-step-watch = Der API-Server benachrichtigt alle, die { $kinds } beobachten. { $actor } reagiert.
follow-step-create-pod = { $actor } erstellt Pod { $name }.
follow-step-bind = { $actor } sieht einen Pod ohne Node und weist { $name } dem Node { $node } zu.
follow-step-pod-removed = Alle Container von { $name } sind beendet, also entfernt das kubelet das Pod-Objekt.
follow-step-delete-pod = { $actor } löscht { $name }.
follow-step-unschedulable = { $actor } findet keinen Node für { $name }. { $why }
follow-step-starting = Das kubelet auf { $node } sieht, dass { $name } seinem Node zugewiesen ist, und startet ihn.
follow-step-not-ready = { $name } läuft, ist aber noch nicht bereit für Anfragen.
follow-step-ready = { $name } ist bereit.
follow-step-exited = Die Container von { $name } sind beendet.
follow-step-terminating = Das kubelet auf { $node } stoppt die Container von { $name }.
follow-step-succeeded = { $name } ist erfolgreich beendet.
follow-step-failing = { $name } hat den Status { $status }. { $why }
follow-step-endpoints = { $ready ->
    [0] { $actor } aktualisiert Service { $name }, der jetzt keine bereiten Endpoints hat.
    [one] { $actor } aktualisiert Service { $name }, der jetzt 1 bereiten Endpoint hat.
   *[other] { $actor } aktualisiert Service { $name }, der jetzt { $ready } bereite Endpoints hat.
}
follow-step-create-workload = { $pods ->
    [one] { $actor } erstellt { $kind } { $name } mit { $pods } Replica.
   *[other] { $actor } erstellt { $kind } { $name } mit { $pods } Replicas.
}
follow-step-create = { $actor } erstellt { $kind } { $name }.
follow-step-delete = { $actor } löscht { $kind } { $name }.
follow-step-scale = { $pods ->
    [one] { $actor } skaliert { $kind } { $name } auf { $pods } Replica.
   *[other] { $actor } skaliert { $kind } { $name } auf { $pods } Replicas.
}
follow-step-update = { $actor } ändert { $kind } { $name }.
marker-removed = { $name } entfernt
follow-step-more = { $more ->
    [one] Eine ähnliche Änderung folgt.
   *[other] { $more } ähnliche Änderungen folgen.
}
follow-step-end = Die Änderung hatte keine weiteren Folgen.
follow-step-end-deleted = { $object } wurde gelöscht, ohne weitere Folgen.

## Follow and the request trace: the hops of a request.

follow-step-external = Der externe Client
follow-step-terminal = Das Terminal
follow-step-send = { $client } ruft { $url } auf.
follow-step-host-port = Das Netzwerk-Plugin hat auf { $node } eine iptables-Regel für den Host-Port { $to } geschrieben. Sie leitet an { $endpoint } weiter.
follow-step-iptables = kube-proxy hat auf { $node } iptables-Regeln für { $to } geschrieben. Diesmal wählen sie { $endpoint }.
follow-step-response = { $client } erhält: { $outcome }.
trace-hop-response = { $outcome } von { $pod }
trace-hop-iptables = iptables auf { $node }
trace-hop-load-balancer = Load Balancer { $at }
trace-hop-external = extern
trace-hop-link = Netzwerk von { $from } nach { $to }
trace-hop-policies = NetworkPolicies für { $address }
trace-hop-certificate = TLS-Zertifikat
trace-hop-random-miss = { $rule }  (zufällig übersprungen)

## Pod timeline: termination. In a lane label, the part after a colon is dropped where space is short.

pod-timeline-controller = Controller
pod-timeline-scheduler = Scheduler
pod-timeline-garbage-collector = Garbage Collector
pod-timeline-requests = Anfragen
pod-timeline-fact-to = an
pod-timeline-this-pod = diesen Pod
pod-timeline-fact-succeeded = erfolgreich
pod-timeline-failed = fehlgeschlagen
summary-timeline-quiet = In diesen { $length } s hat sich nichts geändert.
summary-timeline-idle = Hier wurde zuletzt kein Pod gestartet oder beendet.
summary-timeline-requests = { $all ->
    [one] { $all } Anfrage
   *[other] { $all } Anfragen
} in { $length } s, { $lost ->
    [0] keine schlug
    [one] eine schlug
   *[other] { $lost } schlugen
} fehl.
summary-timeline-deleted = { $pod } { $state ->
    [terminating] wird beendet
   *[gone] wurde gelöscht
}.
summary-timeline-stale = { $lost ->
    [one] { $lost } Anfrage schlug
   *[other] { $lost } Anfragen schlugen
} fehl: Nodes leiteten noch zum Pod, als er schon gestoppt war.
pod-timeline-rerouted = ab hier zu anderen Pods
pod-timeline-delete-pod = Einen Pod löschen
pod-timeline-request-count = { $number ->
    [one] { $number } Anfrage
   *[other] { $number } Anfragen
}
pod-timeline-one-of = 1 von { $all } beendeten
pod-timeline-serving = antwortet
pod-timeline-stopped = gestoppt: Verbindungen scheitern
pod-timeline-pre-stop = preStop-Hook
pod-timeline-sigterm = sendet SIGTERM
pod-timeline-api-server = API-Server
pod-timeline-deleted = gelöscht
pod-timeline-deleted-by = gelöscht von { $by }
pod-timeline-endpoint-removed = setzt ihn auf nicht bereit
pod-timeline-endpoint-removed-lag = setzt ihn auf nicht bereit: Nodes folgen später
pod-timeline-first-node = zuerst
pod-timeline-last-node = zuletzt
pod-timeline-old-rules = alte Regeln: leitet noch hierher
pod-timeline-new-rules = neue Regeln
summary-timeline-in-time = Keine Anfrage schlug fehl: Alle Nodes hatten neue Regeln, bevor der Pod stoppte.
summary-timeline-luck = Keine Anfrage schlug fehl, aber nur durch Glück.
summary-timeline-late = { $lost ->
    [one] { $lost } Anfrage schlug fehl: Der Pod stoppte { $seconds } s vor dem letzten Regel-Update.
   *[other] { $lost } Anfragen schlugen fehl: Der Pod stoppte { $seconds } s vor dem letzten Regel-Update.
}
pod-timeline-failed-others = { $more ->
    [one] { $more } weitere schlug fehl, als andere Pods beendet wurden.
   *[other] { $more } weitere schlugen fehl, als andere Pods beendet wurden.
}
pod-timeline-add-pre-stop = 5 s preStop-Pause einbauen

## Pod timeline: startup.

pod-timeline-creates = erstellt den Pod
pod-timeline-endpoint-added = setzt ihn auf bereit
pod-timeline-slowest = langsamster von { $of }
pod-timeline-not-ready = nicht bereit
pod-timeline-completed = fertig
pod-timeline-ready = bereit
pod-timeline-ended = beendet
pod-timeline-after = nach
pod-timeline-lane-container = Container
pod-timeline-lane-gate = Gate
pod-timeline-lane-volume = Volume
pod-timeline-lane-image = Image
pod-timeline-lane-probe = Probe
pod-timeline-scheduling = sucht einen Node
pod-timeline-binding = PVC nicht gebunden
pod-timeline-admitting = richtet den Pod ein
pod-timeline-mounting = wird eingehängt
pod-timeline-pulling = wird geladen
pod-timeline-config-error = Konfigurationsfehler
pod-timeline-lane-init = Init-Container
pod-timeline-init-running = läuft
pod-timeline-starting = startet
pod-timeline-crashing = stürzt ab
pod-timeline-not-started = noch nicht gestartet
pod-timeline-not-ready-yet = noch nicht bereit
pod-timeline-gate-unmet = Condition nicht erfüllt
summary-timeline-start = { $state ->
    [started] { $pod } brauchte { $took } s zum Starten
    [ended] { $pod } endete nach { $took } s, ohne bereit zu sein
   *[starting] { $pod } ist nach { $took } s nicht bereit
}{ $cause ->
    [none] { "" }
   *[other] : Er wartete { $waited } s auf { pod-timeline-awaited }
}.
pod-timeline-awaited = { $cause ->
    [scheduler] den Scheduler
    [gate] sein Scheduling Gate
    [node] einen passenden Node
    [pvc] seinen PVC
    [kubelet] das kubelet
    [mount] Volume-Mounts
    [image] einen Image-Pull
    [missing-image] ein fehlendes Image
    [config] fehlende Konfiguration
    [init] einen Init-Container
   *[container] seinen Container
    [crash] einen abstürzenden Container
    [startup-probe] seine Startup Probe
    [readiness-probe] seine Readiness Probe
    [readiness-gate] sein Readiness Gate
}

## Pod timeline: a time range in which no Pod started or terminated.

summary-timeline-write = { $verb ->
    [create] { $actor } erstellte { $kind } { $name }. Kein Pod wurde gestartet oder beendet.
    [delete] { $actor } löschte { $kind } { $name }. Kein Pod wurde gestartet oder beendet.
   *[other] { $actor } änderte { $kind } { $name }. Kein Pod wurde gestartet oder beendet.
}
pod-timeline-write-count = { $all ->
    [one] { $all } Schreibvorgang in { $length } s.
   *[other] { $all } Schreibvorgänge in { $length } s.
}
pod-timeline-writes-shown = { $shown } der letzten { $all } Schreibvorgänge werden gezeigt.
pod-timeline-writes = Änderungen
pod-timeline-write = { $verb ->
    [create] erstellte { $kind } { $name }
    [delete] löschte { $kind } { $name }
   *[other] änderte { $kind } { $name }
}
