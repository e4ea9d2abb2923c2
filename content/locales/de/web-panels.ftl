web-panel-editor = Editor
web-differences = Unterschiede

web-editor-present = Präsentieren
web-editor-apply = Anwenden
web-editor-download = Herunterladen
web-editor-lesson-live = Die Lektion wird beim Tippen aktualisiert.
web-editor-keys = Tab rückt ein. Um den Editor zu verlassen, drücke Escape und dann Tab.
web-editor-files = Dateien
web-editor-new-file = Neue Datei
web-editor-new = Neu…
web-editor-open = Öffnen…
web-editor-close = { $name } schließen
editor-open-folder = Ordner öffnen…
editor-menu = Dateimenü
editor-all-files = Alle Dateien
editor-vim = Vim-Tasten
editor-unapplied = Enthält nicht angewendete Änderungen
editor-discard = Entwurf verwerfen
editor-empty-file = Leere Datei
editor-remove-folder = Ordner { $name } schließen
editor-confirm-discard = Deine Änderungen an { $name } verwerfen?
editor-conflict = { $name } wurde im Terminal ohne deine Änderungen geändert. Welche Version möchtest du?
editor-conflict-deleted = { $name } gibt es im Terminal nicht mehr. Möchtest du deine Version behalten?
editor-keep-draft = Meine Version behalten
editor-use-terminal = Terminal-Version verwenden
editor-show-terminal = Terminal-Version anzeigen
editor-choose-first = Nicht gespeichert: Wähle zuerst eine Version.
editor-locked = So sah die Datei damals aus. Kehre in die Gegenwart zurück, um deinen Entwurf fortzusetzen.
editor-file-too-large = { $name } ist zu groß. Der Editor öffnet Dateien bis 3 MiB.
editor-rendered = Gerenderte Manifeste
editor-binary-file = Diese Datei ist kein Text und lässt sich nicht bearbeiten.
editor-folder-unreadable = Der Ordner wurde ohne die Dateien geöffnet, die der Browser nicht lesen kann (insgesamt { $count }), etwa { $path }.
editor-folder-too-large = Der Ordner ist zu groß. Orrery öffnet bis zu 5.000 Dateien und 32 MiB.
editor-vim-normal = i zum Tippen, :wq speichert und schließt, :q! verwirft
editor-vim-insert = Drücke Esc, dann :w zum Speichern oder :wq zum Schließen
editor-nano-hint = Strg-O speichert, Strg-X beendet, Strg-F sucht
editor-nano-modified = Änderungen speichern? Drücke Y für Ja, N für Nein oder Esc zum Abbrechen.
editor-script-error = { $name }, Zeile { $line }:
editor-unsupported = Dieser Editor unterstützt „{ $name }“ nicht.
editor-unsupported-option = Dieser Editor unterstützt „{ $name }“ nicht. :set all zeigt seine Optionen.
editor-unsupported-shell = Dieser Editor kann keine Shell-Befehle ausführen. Speichere mit :w und führe den Befehl dann im Terminal aus.
editor-unsupported-write = Nicht gespeichert: :w erlaubt hier weder Dateinamen noch Bereich. Kopiere den Text mit :%y, starte im Terminal vim DATEI und drücke p.
editor-search = Suchen und ersetzen
editor-search-find = Suchen
editor-search-replacement = Ersetzen durch
editor-search-next = Weiter
editor-search-previous = Zurück
editor-search-case = Groß-/Kleinschreibung
editor-search-regexp = Regulärer Ausdruck
editor-search-word = Ganzes Wort
editor-search-replace = Ersetzen
editor-search-replace-all = Alle ersetzen
editor-search-close = Suche schließen
editor-exit = Fertig
editor-save = Speichern
editor-saved = Gespeichert
editor-position = Z. { $line }, Sp. { $column }
web-editor-errors = { $count } Fehler
web-editor-line = Zeile { $line }
web-editor-line-column = Zeile { $line }, Spalte { $column }

web-scene-preview = Szenenvorschau
web-scene-preview-click = Setze den Cursor in einen Satz und klicke auf eine Form
web-scene-preview-playing = Wird abgespielt…
web-scene-preview-outdated = Letztes Bild vor dem Fehler
web-scene-preview-none = Wegen eines Fehlers kein Bild
web-scene-check-playing = Die Szene wird geprüft…
web-scene-check-failed = Die Szene konnte nicht geprüft werden: { $reason }
web-scene-check-passed = Die Szene hat keine Fehler.
web-scene-check-mistakes = { $count ->
    [one] 1 Fehler
   *[other] { $count } Fehler
}

web-faults-menu = Störung
web-faults-menu-suffix = auslösen
web-faults-restore = Wiederherstellen
web-faults-control-plane = Control Plane
web-faults-power-on = { $name } einschalten
web-faults-power-off = { $name } ausschalten
web-faults-power-off-effect = Der Node wird nach 50 s NotReady. Ist ein anderer Node Ready, ersetzen Deployments ihre Pods fünf Minuten später. StatefulSets und DaemonSets warten auf den Node, und ein Pod ohne Controller wird nicht ersetzt.
web-faults-power-off-only-effect = Der Node wird nach 50 s NotReady. Er ist der einzige, also werden seine Pods nicht verdrängt. Die simulierte Control Plane läuft weiter, eine echte auf diesem Node fiele aus.
web-faults-reconnect = { $name } wieder verbinden
web-faults-partition = { $name } vom Netz trennen
web-faults-partition-effect = Die Pods des Nodes laufen weiter, aber die Control Plane erhält keinen Status mehr von ihm.
web-faults-plug = { $name } starten
web-faults-unplug = { $name } stoppen
web-faults-etcd-unplug-effect = Stoppt dieses Mitglied. etcd arbeitet weiter, solange es ein Quorum hat; ohne Quorum schlägt jedes Schreiben fehl.
web-faults-etcd-partition-effect = Nur die Seite mit Quorum hat einen Leader. Der API-Server erreicht nur die Mitglieder auf seiner Seite.

web-details = Details
web-show-values = Werte anzeigen
web-hide-values = Werte verbergen
web-run-hint = Im Terminal ausführen

web-tree-label = Objekte im Cluster
web-tree-more = { $count ->
    [one] 1 weiteres Objekt wird
   *[other] { $count } weitere Objekte werden
} nicht aufgeführt. Verwende kubectl get im Terminal.

web-terminal-later = später
web-terminal-other-branch = auf einem anderen Zweig
web-terminal-output = Terminal-Ausgabe
web-terminal-context = Kontext { $context }, Namespace { $namespace }
web-terminal-command = Befehlszeile
web-terminal-hidden-input = Verborgen
web-terminal-stdin = Eingabe für den laufenden Befehl
web-terminal-stop = Stopp
web-copy = Kopieren
web-terminal-clear = Terminal leeren
web-terminal-tab = Terminal { $number }
web-terminal-tabs = Terminals
web-terminal-close = Dieses Terminal schließen
web-terminal-placeholder = Befehl eingeben
web-terminal-queued = wartet
web-terminal-loading = Shell und kubectl werden geladen…
web-terminal-welcome = Ein Kubernetes-Cluster, simuliert in diesem Tab
web-terminal-welcome-input = Gib einen Befehl ein oder zieh Manifeste hierher. Nichts wird hochgeladen.
web-terminal-welcome-new = Neu bei Kubernetes?
web-terminal-welcome-guide = Beginne mit der Geschichte
web-terminal-welcome-lessons = Beginne mit einer Lektion
web-terminal-offer-get = zeigt, was läuft
web-terminal-offer-scale = startet weitere Pods
web-terminal-offer-drain = räumt einen Node
web-terminal-equivalent = entspricht:
web-terminal-earlier = { $rows ->
    [one] 1 frühere Zeile
   *[other] { $rows } frühere Zeilen
} anzeigen
web-terminal-dropped = { $rows ->
    [one] 1 frühere Zeile wurde
   *[other] { $rows } frühere Zeilen wurden
} verworfen
web-terminal-running = Läuft. Mit Strg-C abbrechen.
web-terminal-unanswered = Dieser Befehl hatte beim Speichern noch nicht geantwortet und wurde vielleicht nicht ausgeführt.
web-terminal-ended = Dieser Befehl endete beim erneuten Öffnen. Führe ihn noch einmal aus, um fortzufahren.
web-terminal-run = Befehl ausführen
web-terminal-ctrl-w = Mit Strg-W schließt der Browser den Tab. In der Befehlszeile löscht Alt-W ein Wort.
web-terminal-key-row = Zusatztasten
web-terminal-completions = Vervollständigungen
web-terminal-keys = Tab vervollständigt, Strg-R durchsucht den Verlauf. Um das Feld zu verlassen, drücke Escape und dann Tab.

web-traffic-totals = Clients haben { $all ->
    [one] 1 Anfrage
   *[other] { $all } Anfragen
} gesendet; fehlgeschlagen: { $lost }.
web-traffic-dry-runs = Auto-Reloads sind Probeläufe und zählen hier nicht.
web-traffic-requests = Anfragen
web-traffic-path = Weg der Anfrage
web-traffic-empty = Öffne eine Adresse oder führe curl im Terminal aus. Ein Klick auf die Anfrage zeigt dann hier ihren Weg.
web-traffic-only = Nur { $name }
web-traffic-summary = { $url } · gesendet von { $client } · { $duration }
web-traffic-outside = außerhalb des Clusters
web-traffic-hops = Stationen
web-traffic-rules = iptables-Regeln
web-traffic-close = Weg schließen
web-traffic-passed = passiert
web-traffic-selected = ausgewählt
web-traffic-skipped = nicht ausgewählt
web-traffic-dropped = verworfen
