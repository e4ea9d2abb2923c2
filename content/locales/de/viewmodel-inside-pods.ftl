# The scheduler and kubelet diagrams.

# The scheduler's stages.
scheduler-view-queue = Queue
scheduler-view-nodes = Nodes
scheduler-view-filter = Filter
scheduler-view-score = Score
scheduler-view-bind = Bind
scheduler-view-waiting = { $count } wartend
scheduler-view-was-next = Als Nächstes an der Reihe
scheduler-view-feasible = { $count } geeignet
scheduler-view-scored = { $count } bewertet
scheduler-view-skipped = übersprungen
scheduler-view-bound = nodeName gesetzt
scheduler-view-not-bound = ungebunden
scheduler-view-pod-deleted = Pod gelöscht
scheduler-view-no-node = kein Node
scheduler-view-nominated = nominiert
scheduler-view-no-cycle = Kein Scheduling-Zyklus zum Anzeigen
scheduler-view-slider = CPU-Request des Test-Pods { $name }

# Its lanes.
scheduler-view-evaluated = { $evaluated } von { $total } geprüft
scheduler-view-requested = { $resource } angefordert
scheduler-view-requested-now = { $resource } jetzt angefordert
scheduler-view-requested-of = { $resource } angefordert, von { $all }
scheduler-view-share = { $requested } von { $all }
scheduler-view-memory = Speicher
scheduler-view-node-count = { $count ->
    [one] { $count } Node
   *[other] { $count } Nodes
}
scheduler-view-chosen = Gewählt
scheduler-view-passed = Geeignet
scheduler-view-not-evaluated = Nicht geprüft
scheduler-view-needs = brauchte { $needed }, und { $left } war frei
scheduler-view-victims = verdrängt { $pods }
scheduler-view-more-filters = { $count } weitere
scheduler-view-equal-scores = { $count } gleiche Werte
scheduler-view-equal = gleich
scheduler-view-balance = Balance
scheduler-view-resource-fit = Ressourcen
scheduler-view-taints = Taints
scheduler-view-resources = Ressourcen
scheduler-view-cordon = Cordon
scheduler-view-node-affinity = Node-Affinität
scheduler-view-pod-affinity = Pod-Affinität
scheduler-view-spread = Verteilung
scheduler-view-ports = Ports
scheduler-view-volumes = Volumes
scheduler-view-images = Images
scheduler-view-fact-evaluated = Nodes
scheduler-view-fact-plugins = Plugins
scheduler-view-fact-plugin = abgelehnt von
scheduler-view-fact-reason = Grund
scheduler-view-fact-total = Summe
scheduler-view-fact-event = Event

# Its summaries.
summary-scheduler-best = { $count } Nodes konnten den Pod aufnehmen, und { $node } wurde am höchsten bewertet.
summary-scheduler-tie = { $count } Nodes lagen gleichauf, daher wurde { $node } zufällig gewählt.
summary-scheduler-sampled = { $evaluated } von { $total } Nodes wurden geprüft, und keiner wurde höher bewertet als { $node }.
summary-scheduler-only = Nur { $node } konnte den Pod aufnehmen, daher entfiel die Bewertung.
summary-scheduler-nominee = Der Pod passte auf { $node }, seinen nominierten Node.
summary-scheduler-none = Kein Node konnte { $pod } aufnehmen, daher kehrte der Pod in die Queue zurück.
summary-scheduler-preempted = Kein Node passte, daher verdrängte der Scheduler { $count ->
    [one] einen Pod
   *[other] { $count } Pods
} auf { $node }.
summary-scheduler-not-tried = Der Scheduler hat noch nicht versucht, { $pod } zuzuweisen.
summary-scheduler-gated = { $pod } wartet auf das Scheduling Gate { $gate }.
summary-scheduler-other-scheduler = { $pod } wartet auf einen anderen Scheduler, { $scheduler }.
summary-scheduler-node-name = { $pod } wurde mit nodeName erstellt und hat den Scheduler umgangen.
summary-scheduler-stopped = { $count ->
    [0] Der Scheduler ist gestoppt, daher bleiben neue Pods Pending.
    [one] Der Scheduler ist gestoppt, daher bleibt { $count } Pod Pending.
   *[other] Der Scheduler ist gestoppt, daher bleiben { $count } Pods Pending.
}

# The kubelet's title, which these words follow.
kubelet-view-spoken = kubelet auf { $node }
kubelet-view-starts = startet { $pod }
kubelet-view-awaits = hat { $pod } noch nicht erhalten
kubelet-view-runs = betreibt { $pod }
kubelet-view-stops = stoppt { $pod }
kubelet-view-has-stopped = ist fertig mit { $pod }
kubelet-view-has-no-pods = hat keine Pods
kubelet-view-is-stopped = ist gestoppt
kubelet-view-has-no-power = ist mit seinem Node ausgefallen
kubelet-view-grace = Ohne Heartbeats ist der Node nach 50 Sekunden NotReady.
kubelet-view-power-on = { $node } einschalten
kubelet-view-crash = Container { $container } von { $pod } abstürzen lassen

# Its steps, and what they create.
kubelet-view-application = Anwendung
kubelet-view-step-pull = Image laden
kubelet-view-step-set-up = einrichten
kubelet-view-step-start = starten
kubelet-view-step-stop = stoppen
kubelet-view-step-await = auf Ende warten
kubelet-view-step-probe = { $probe } fehlgeschlagen
kubelet-view-done = Erledigt
kubelet-view-ended = Gestoppt
kubelet-view-starting = Startet
kubelet-view-stopping = Stoppt
kubelet-view-exit-code = Exit-Code { $code }
kubelet-view-no-volumes = keine
kubelet-view-token = Token
kubelet-view-volume-count = { $count } Volumes
kubelet-view-no-ip = keine IP
kubelet-view-fact-message = Meldung

# Its probes.
kubelet-view-and-probes = und prüft { $pod }
kubelet-view-and-runs = und betreibt { $pod }
kubelet-view-no-probes = Keine Probes
kubelet-view-probe-spoken = { $probe }-Probe von { $container }
kubelet-view-passed = bestanden
kubelet-view-failed = Fehler
kubelet-view-no-result = kein Ergebnis
kubelet-view-fact-check = Prüfung

# Its objects in the API server.
kubelet-view-assigned = { $node } zugewiesen
kubelet-view-pod-count = { $count ->
    [one] { $count } Pod
   *[other] { $count } Pods
}
kubelet-view-status = Status von { $pod }
kubelet-view-heartbeat = Heartbeat (Lease)
kubelet-view-ago = vor { $time }
kubelet-view-no-lease = keiner

# Its summaries.
summary-kubelet-absent = Es gibt kein kubelet zu zeigen.
summary-kubelet-stopped = Das kubelet ist gestoppt{ $containers ->
    [0] , daher startet es keinen Container und sendet keinen Heartbeat
   *[other] : Container laufen weiter, aber die Heartbeats enden
}.
summary-kubelet-orphan = Der API-Server kennt { $pod } nicht, aber seine Container laufen noch auf { $node }.
summary-kubelet-step = { $reason ->
    [Mounted] Das kubelet hat die Volumes von { $pod } eingerichtet.
    [SandboxReady] Die Container-Runtime hat die Sandbox von { $pod } erstellt.
    [Pulled] Das kubelet hat das Image des Containers { $container } geladen.
    [Created] Das kubelet hat den Container { $container } erstellt.
    [Started] Das kubelet hat den Container { $container } gestartet.
    [Killing] Das kubelet hat den Container { $container } aufgefordert, sich zu beenden.
   *[other] Das kubelet meldete { $reason } für { $pod }.
}
summary-kubelet-image-present = Das Image des Containers { $container } war schon auf dem Node.
summary-kubelet-exited = Der Container { $container } wurde mit Exit-Code { $code } beendet.
summary-kubelet-probe-kill = { $container } bestand seine { $probe }-Probe wiederholt nicht, daher sollte er sich beenden.
summary-kubelet-pod-failed = Das kubelet hat { $pod } mit dem Grund { $reason } scheitern lassen.
summary-kubelet-idle = { $node } ist kein Pod zugewiesen, daher sendet das kubelet nur Heartbeats.
summary-kubelet-unassigned = { $pod } hat noch keinen Node, daher startet ihn kein kubelet.
summary-kubelet-off = { $node } ist ausgeschaltet, daher sind seine Container und Heartbeats gestoppt.
summary-kubelet-mounting = Das kubelet richtet zuerst die Volumes von { $pod } ein.
summary-kubelet-mount-failed = Das kubelet kann ein Volume von { $pod } nicht einbinden, daher startet kein Container.
summary-kubelet-sandboxing = Die Container-Runtime erstellt die Sandbox und das Netzwerk von { $pod }.
summary-kubelet-sandbox-failed = { $pod } bekommt kein Netzwerk, daher startet kein Container.
summary-kubelet-pulling = Der Container { $container } ist an der Reihe, daher lädt das kubelet sein Image.
summary-kubelet-pull-failed = Das kubelet bekommt das Image des Containers { $container } nicht.
summary-kubelet-creating = Das kubelet startet den Container { $container }.
summary-kubelet-restarted = Der Container { $container } endete, daher hat das kubelet ihn neu gestartet.
summary-kubelet-start-failed = Das kubelet kann den Container { $container } nicht starten.
summary-kubelet-awaits-init = Der Init-Container { $container } muss enden, bevor der nächste startet.
summary-kubelet-back-off = { $container } endet immer wieder, daher wartet das kubelet vor dem Neustart.
summary-kubelet-unhealthy = Der Container { $container } hat seine { $probe }-Probe nicht bestanden.
summary-kubelet-stopping = Das kubelet stoppt den Container { $container }.
summary-kubelet-awaits-pod = Das kubelet hat { $pod } noch nicht vom API-Server erhalten.
summary-kubelet-starting = Noch sind nicht alle Container von { $pod } gestartet.
summary-kubelet-steady = Das kubelet hat { $pod } gestartet und überwacht die Container.
summary-kubelet-terminating = Das kubelet beendet { $pod }.
summary-kubelet-ended = { $pod } ist beendet, und keiner seiner Container läuft.
