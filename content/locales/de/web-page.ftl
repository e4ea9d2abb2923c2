web-undo = Rückgängig
web-close = Schließen
web-terminal = Terminal
web-diagrams = Diagramme

web-notice-back = Vorheriger Cluster
web-notice-reset = Neu beginnen
web-notice-report = Bericht anzeigen
web-notice-view = Ansehen
web-notice-unclaimed = In diesem Browser liegt ein älterer Arbeitsstand dieser Lektion. Von wem er stammt, ist unbekannt. Du kannst ihn ansehen, aber nicht abgeben.
web-notice-unknown-run = Die Arbeit unter dieser Adresse ist nicht in diesem Browser gespeichert und lässt sich deshalb nicht öffnen. Um deine Arbeit zu verschicken, verwende „Teilen“.
web-notice-unknown-student = einer unbekannten Person
web-notice-language-failed = Die Übersetzung konnte nicht geladen werden, deshalb ist die Seite auf Englisch. Prüfe deine Verbindung und versuche es erneut.
web-notice-too-long-for-lms = Dein Arbeitsstand ist jetzt zu groß für die Lernplattform. Deine Punkte werden weiter gemeldet, alles Weitere kannst du aber nicht an einem anderen Computer fortsetzen.
web-notice-bad-file = Der Browser konnte diese Datei nicht lesen. Prüfe, ob sie noch existiert und du sie lesen darfst.
web-notice-previous-saved = Dein vorheriger Cluster wurde gespeichert.
web-notice-previous-saving = Dein vorheriger Cluster wird gespeichert …
web-notice-previous-unsaved = Nur dieser Tab hat deinen vorherigen Cluster.
web-notice-restarted = Der Simulator ist abgestürzt und wurde neu gestartet.
web-notice-bookmarked = Lesezeichen „{ $name }“ bei { $time } gesetzt. Beim Präsentieren sind deine Lesezeichen die Schritte.
web-loading = Wird geladen…
web-notice-draft-restored = Dein Entwurf von { $name } wurde wiederhergestellt.
web-notice-resumed = Dein Cluster ist so, wie er zuletzt gespeichert wurde.
web-notice-latest = Ein anderer deiner Cluster hat neuere Änderungen.
web-notice-opened-same = Bei { $at } geöffnet. Der Zustand stimmt mit dem Original überein.
web-notice-opened-different = Bei { $at } geöffnet, mit anderen Ergebnissen als im Original. Der Lauf stammt vielleicht aus einer anderen Version von Orrery. { $differences }
web-notice-opened-incomplete = Bei { $at } geöffnet. Der Absender hat { $paths } weggelassen, daher kann dieser Cluster von seinem abweichen. { $differences }
web-notice-more-differences = Um alle { $count } zu sehen, übergib den ursprünglichen Link oder die Datei an orrery run --replay.
web-notice-opened = Bei { $at } geöffnet.

web-worker-unsupported = Dieser Browser konnte den Web Worker des Simulators nicht starten. Versuche es mit einem aktuellen Browser.
web-worker-bad-message = Die Seite konnte eine Nachricht des Simulators nicht lesen. Lade die Seite neu. Details: { $error }
web-worker-failed = Der Simulator ist nicht gestartet. { $error }

web-figure-controls = Steuerung der Abbildung
web-timeline-clock = Cluster-Zeit
web-figure-unknown-scene = Die Vorlesung hat keine Szene „{ $name }“.
web-figure-scenes = Verwende eine Zahl von 1 bis { $count } oder einen dieser Namen: { $names }.
web-figure-unknown-diagram = Es gibt kein Diagramm „{ $name }“.
web-figure-diagrams = Verwende einen dieser Namen: { $names }.
web-figure-open = In Orrery öffnen

web-shortcut-play = Uhr anhalten oder weiterlaufen lassen
web-shortcut-step = Vorheriges oder nächstes Ereignis
web-shortcut-undo = Rückgängig machen oder wiederholen
web-shortcut-seek = Auf der Zeitleiste: zu einem anderen Zeitpunkt
web-shortcut-range = Auf der Zeitleiste: Zeitraum auswählen
web-shortcut-object-event = Auf der Zeitleiste: nächstes oder vorheriges Ereignis des ausgewählten Objekts
web-shortcut-speed = Langsamer oder schneller
web-shortcut-neighbor = Benachbartes Objekt auswählen
web-shortcut-parent = Übergeordnetes oder erstes enthaltenes Objekt auswählen
web-shortcut-inspect = Ausgewähltes Objekt unter Details zeigen
web-shortcut-diagram = Diagramm des ausgewählten Objekts öffnen
web-shortcut-zoom = Vergrößern, verkleinern oder einpassen
web-shortcut-break = Störung auslösen
web-shortcut-traffic = Eine Anfrage aus dem Tab „Browser“ senden
web-shortcut-follow = Letzte Änderung verfolgen oder zum nächsten Schritt
web-shortcut-hop = Vorheriger oder nächster Schritt; beim Präsentieren vorheriges oder nächstes Lesezeichen
web-shortcut-lecture = In der Präsentation: Übersicht, Vortragsnotizen, Schritt zurücksetzen
web-shortcut-improvise = In der Präsentation: Störung auslösen, Wartezeit überspringen
web-shortcut-blank = In der Präsentation: Bildschirm abdunkeln
web-shortcut-full-screen = In der Präsentation: Vollbild einschalten
web-shortcut-scene = In der Vorlesung: vorherige oder nächste Szene
web-shortcut-bookmark = Lesezeichen setzen
web-shortcut-terminal = Zum Terminal
web-shortcut-tree = Zum Objektbaum
web-shortcut-group = Diagrammgruppe öffnen; erneut drücken für ihr nächstes Diagramm
web-shortcut-help = Diese Hilfe zeigen
web-shortcut-find = Objekt, Diagramm, Befehl oder Lektion suchen
web-shortcut-terminal-global = Zum Terminal, auch aus einem Textfeld
web-shortcut-apply = Im Editor: Manifest anwenden

web-theme-light = Hell
web-theme-dark = Dunkel
web-theme-projector = Beamer

web-header-doors = Hauptmenü
web-header-playground = Playground
web-header-learn = Lernen
web-header-teach = Lehren
web-header-playground-hint = Diesen Cluster ohne den Text zeigen
web-settings = Einstellungen
web-help = Hilfe
web-present = Präsentieren
web-find = Suchen
web-header-share = Teilen
web-tree = Objektbaum
web-header-more = Mehr
web-settings-theme = Farbschema
web-settings-language = Sprache
web-new-cluster = Neuer Cluster
web-shortcuts = Tastenkürzel
web-fidelity = Was simuliert wird
web-help-crash-report = Absturzbericht

web-announce-label = Ereignisse im Cluster
web-announce-more = { $text } { $count ->
    [one] Eine weitere Änderung.
   *[other] { $count } weitere Änderungen.
}

web-crash-unavailable = Der Simulator läuft nicht
web-crash-retry = Erneut versuchen
web-crash-again = Der Simulator ist erneut abgestürzt
web-crash-restart = Neu beginnen
web-crash-rewind = Vor den Absturz zurückspulen
web-crash-explanation = Der Simulator hat angehalten, weil eine interne Prüfung fehlgeschlagen ist. Deine Arbeit ist nicht verloren: Der Cluster lässt sich bis kurz vor den Absturz zurückspulen.
web-crash-seed = Seed:
web-crash-replay = Um den Absturz nachzustellen, speichere den Bericht als Datei und führe aus:
web-crash-report = Absturzbericht mit Seed, Szenario und allen Aktionen
web-crash-copy = Bericht kopieren

web-copied = Kopiert
web-dialog-share = Diesen Zeitpunkt teilen
web-dialog-answer = Deine Antwort
web-dialog-crashed = Der Simulator ist abgestürzt
web-fidelity-intro = Orrery simuliert Kubernetes { $version }. Es läuft vollständig in diesem Tab und sendet keine Daten an einen Server.
web-fidelity-licenses = Lizenzen von Drittanbietern
web-fidelity-simulated = Simuliert
web-fidelity-simulated-list = Die API mit ihren Standardwerten und Antworten, etcd mit Revisionen und Watches, die Controller, der Scheduler, die kubelets, die iptables-Regeln von kube-proxy und das Cluster-DNS.
web-fidelity-simplified = Vereinfacht
web-fidelity-simplified-list = Ein Container-Image ist ein beschriebenes Verhalten: Startzeit, Ports, Logs und Ende. Wie lange etwas dauert, bestimmt ein Zufallsgenerator mit festem Seed.
web-fidelity-absent = Nicht simuliert
web-fidelity-absent-list = Es laufen keine echten Container, und kein Netzwerkverkehr verlässt den Tab.
web-dialog-shortcuts-scope = Kürzel mit einer Taste wirken, wenn das Diagramm oder die Zeitleiste den Fokus hat. Die Taste / wirkt überall außerhalb von Textfeldern. Nach einem Klick landet Text im Terminal. Gehe dann mit Tab zum Diagramm.
web-dialog-shortcuts-enable = Kürzel mit einer Taste aktivieren

web-find-label = Name, Kind, Label oder Status
web-find-results = Ergebnisse
web-diagram = Diagramm
web-find-hint = Suche nach einem Objekt, einem Status, einem Diagramm, einem Befehl oder einer Lektion.
web-find-show-in = Im Diagramm { $title } zeigen
web-find-lesson = Lektion
web-find-incident = Incident
web-find-page = Seite
web-find-tab = Tab
web-find-clock = Uhr
web-find-files-keywords = Editor Manifest YAML
web-find-browser-keywords = Traffic HTTP Anfragen
web-find-details-keywords = Probleme Inspektor Manifest Events Logs
web-find-history-keywords = Aktionen Lesezeichen Zweige
web-find-learn-keywords = Lektionen Störungen Übungsprüfung
web-find-teach-keywords = Klassenlink Abgaben bewerten Folien Szenen
web-find-open-keywords = Datei Ordner Adresse
web-find-follow = Der letzten Änderung folgen
web-find-pause = Uhr anhalten
web-find-resume = Uhr weiterlaufen lassen
web-find-previous-event = Vorheriges Ereignis
web-find-next-event = Nächstes Ereignis
web-find-next-timer = Zum nächsten Timer springen
web-find-step-keywords = Schritt
web-find-undo = Rückgängig
web-find-redo = Wiederholen
web-find-not-ready-more = { $more ->
    [one] 1 weiteres Objekt ist nicht bereit.
   *[other] { $more } weitere Objekte sind nicht bereit.
}
web-find-none = Keine Treffer.
web-find-more = { $more ->
    [one] 1 weiterer Treffer.
   *[other] { $more } weitere Treffer.
}

web-cluster-dns = DNS: löst Namen von Services auf
web-cluster-ingress = Ingress-Controller: leitet HTTP-Traffic von außen weiter
web-cluster-gateway = Gateway API: der Nachfolger von Ingress
web-cluster-metrics = Metriken: für kubectl top und Autoscaling
web-cluster-storage = Storage: stellt Volumes dynamisch bereit
web-cluster-intro = Der neue Cluster ersetzt den aktuellen. Dieser wird im Browser gespeichert.
web-cluster-intro-unsaved = Der neue Cluster ersetzt den aktuellen. Dieser hat möglicherweise ungespeicherte Änderungen.
web-nodes = Nodes
web-cluster-platform = Plattform
web-cluster-platform-none = Keine
web-cluster-platform-note = bestimmt Node-Namen, Kontext, Storage und Add-ons
web-cluster-workers = Worker-Nodes
web-cluster-workers-note = leer lassen für den Standard der Plattform
web-cluster-nodes-note = bis zu 5.000
web-cluster-cpu = CPU pro Node
web-cluster-cpu-note = Kerne, z. B. 4 oder 500m
web-cluster-memory = Speicher pro Node
web-cluster-zones = Zonen
web-cluster-provider = Cloud-Anbieter
web-cluster-provider-none = Keiner (Bare Metal)
web-cluster-provider-note = stellt Load Balancer und Disks bereit
web-cluster-addons = Add-ons
web-cluster-control-plane = Control-Plane-Node: Die Komponenten laufen als Pods (nur Bare Metal mit einem etcd-Mitglied)
web-cluster-etcd = etcd-Mitglieder
web-cluster-etcd-note = 3 Mitglieder verkraften 1 Ausfall
web-cluster-proxy-delay = kube-proxy-Verzögerung
web-cluster-proxy-delay-note = z. B. 2s: verzögert iptables-Updates
web-cluster-seed = Seed
web-cluster-seed-note = gleicher Seed, gleicher Lauf
web-cluster-start-sample = Mit Beispiel-App starten
web-cluster-start-empty = Leer starten
web-cluster-largest = Größten Cluster starten
web-cluster-largest-note = 5.000 Nodes und 150.000 Pods. Das dauert einige Minuten und braucht etwa 2 GiB Arbeitsspeicher.
web-cluster-file-too-large = Diese Datei ist zu groß. Die Grenze liegt bei 256 MiB für einen gespeicherten Lauf und bei 3 MiB für YAML und JSON.

web-title = Orrery: ein Kubernetes-Simulator
web-title-exam = Prüfung: { $title }
web-title-draft = Lektion schreiben: { $title }
