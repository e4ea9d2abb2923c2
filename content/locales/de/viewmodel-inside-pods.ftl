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
scheduler-view-needs = braucht { $needed }, frei: { $left }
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
scheduler-view-best = { $count } Nodes können den Pod aufnehmen, und { $node } wird am höchsten bewertet.
scheduler-view-tie = { $count } Nodes liegen gleichauf, daher wird { $node } zufällig gewählt.
scheduler-view-sample-best = { $evaluated } von { $total } Nodes wurden geprüft, und { $node } wird am höchsten bewertet.
scheduler-view-sample-tie = { $evaluated } von { $total } Nodes wurden geprüft, und { $node } gewinnt den Gleichstand zufällig.
scheduler-view-only = Nur { $node } kann den Pod aufnehmen, daher entfällt die Bewertung.
scheduler-view-nominee = Der Pod passt jetzt auf { $node }, seinen nominierten Node.
scheduler-view-none = Kein Node kann { $pod } aufnehmen, daher kehrt der Pod in die Queue zurück.
scheduler-view-prefilter = PreFilter lehnt { $pod } ab, daher wird kein Node geprüft.
scheduler-view-preempts = { $count ->
    [one] Kein Node passt, daher verdrängt der Scheduler einen Pod auf { $node }.
   *[other] Kein Node passt, daher verdrängt der Scheduler { $count } Pods auf { $node }.
}
scheduler-view-idle = Der Scheduler hatte noch keinen Pod zu verteilen.
scheduler-view-out-of-reach = Der letzte Scheduling-Zyklus liegt zu weit zurück, um ihn abzuspielen.
scheduler-view-pod-out-of-reach = Im aufgezeichneten Verlauf wurde kein Scheduling-Zyklus von { $pod } gefunden.
scheduler-view-not-tried = Der Scheduler hat noch nicht versucht, { $pod } zuzuweisen.
scheduler-view-gated = { $pod } wartet auf das Scheduling Gate { $gate }.
scheduler-view-other-scheduler = { $pod } wartet auf einen anderen Scheduler, { $scheduler }.
scheduler-view-node-name = { $pod } wurde mit nodeName erstellt und hat den Scheduler umgangen.
scheduler-view-stopped = { $count ->
    [0] Der Scheduler ist gestoppt, daher bleiben neue Pods Pending.
    [one] Der Scheduler ist gestoppt, daher bleibt { $count } Pod Pending.
   *[other] Der Scheduler ist gestoppt, daher bleiben { $count } Pods Pending.
}
scheduler-view-stopped-pod = Der Scheduler ist gestoppt, daher bleibt { $pod } Pending.

# The kubelet's title, which these words follow.
kubelet-view-spoken = kubelet auf { $node }
kubelet-view-starts = startet { $pod }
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
kubelet-view-no-node = Der Cluster hat keinen Node mit einem kubelet.
kubelet-view-idle = { $node } ist kein Pod zugewiesen, daher sendet das kubelet nur Heartbeats.
kubelet-view-unassigned = { $pod } hat noch keinen Node, daher startet ihn kein kubelet.
kubelet-view-off = { $node } ist ausgeschaltet, daher sind seine Container und Heartbeats gestoppt.
kubelet-view-stopped = Das kubelet ist gestoppt: Container laufen weiter, aber die Heartbeats enden.
kubelet-view-partitioned = Der Node ist vom Netz getrennt, daher betreibt das kubelet seine Pods, kann aber nichts melden.
kubelet-view-no-api-server = Der API-Server ist gestoppt, daher betreibt das kubelet seine Pods, kann aber nichts melden.
kubelet-view-mounting = Das kubelet richtet zuerst die Volumes von { $pod } ein.
kubelet-view-mounted = Das kubelet hat die Volumes von { $pod } eingerichtet.
kubelet-view-mount-failed = Das kubelet kann ein Volume von { $pod } nicht einbinden, daher startet kein Container.
kubelet-view-sandboxing = Die Container-Runtime erstellt die Sandbox und das Netzwerk von { $pod }.
kubelet-view-sandbox-ready = Die Sandbox von { $pod } ist bereit für die Container.
kubelet-view-sandbox-failed = { $pod } bekommt kein Netzwerk, daher startet kein Container.
kubelet-view-pulling = Der Container { $container } ist an der Reihe, daher lädt das kubelet sein Image.
kubelet-view-pulled = Das kubelet hat das Image des Containers { $container } geladen.
kubelet-view-present = Das Image des Containers { $container } ist schon auf dem Node.
kubelet-view-pull-failed = Das kubelet bekommt das Image des Containers { $container } nicht.
kubelet-view-pull-back-off = Das kubelet wartet, bevor es das Image von { $container } erneut lädt.
kubelet-view-creating = Das kubelet startet den Container { $container }.
kubelet-view-created = Das kubelet hat den Container { $container } erstellt.
kubelet-view-started = Das kubelet hat den Container { $container } gestartet.
kubelet-view-restarted = Der Container { $container } endete, daher hat das kubelet ihn neu gestartet.
kubelet-view-start-failed = Das kubelet kann den Container { $container } nicht starten.
kubelet-view-awaits-init = Der Init-Container { $container } muss enden, bevor der nächste startet.
kubelet-view-exited = Der Container { $container } wurde mit { $code } beendet.
kubelet-view-back-off = { $container } endet immer wieder, daher wartet das kubelet vor dem Neustart.
kubelet-view-unhealthy = Der Container { $container } hat seine { $probe }-Probe nicht bestanden.
kubelet-view-killing-unhealthy = { $container } besteht seine { $probe }-Probe wiederholt nicht, daher stoppt ihn das kubelet.
kubelet-view-killing = Das kubelet stoppt den Container { $container }.
kubelet-view-event = Das kubelet meldet { $reason } für { $pod }.
kubelet-view-is-starting = Noch sind nicht alle Container von { $pod } gestartet.
kubelet-view-steady = Das kubelet hat { $pod } gestartet und überwacht die Container.
kubelet-view-is-terminating = Das kubelet beendet { $pod }.
kubelet-view-has-ended = { $pod } ist beendet, und keiner seiner Container läuft.
