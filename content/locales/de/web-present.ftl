# Die Präsentation und die Vorlesung.

present-controls = Steuerung der Präsentation
present-command = Auszuführender Befehl
present-speed = Tempo der Uhr
present-diagram = Angezeigtes Diagramm
present-hint = Drücke /, um einen Befehl auszuführen, oder x, um etwas kaputtzumachen.
present-tap-failed = Deine vorgemerkte Aktion wurde nicht ausgeführt. Wähle sie noch einmal aus.
present-hint-touch = Tippe hier, um einen Befehl auszuführen.
present-object = Gezeigtes Objekt
lecture-title = So funktioniert Kubernetes
lecture-title-running = Eine Anwendung betreiben
lecture-number = Vorlesung { $number }
lecture-open = Vorlesung öffnen
lecture-summary = Eine Vorlesung in { $count } Szenen, jede auf einem laufenden Cluster. Geh sie in deinem eigenen Tempo durch.
present-scene-edit = Kopie dieser Szene bearbeiten
present-scene-link = Link zu dieser Szene kopieren
present-scene-link-copied = Link kopiert. Er enthält die ganze Szene. Kopiere ihn deshalb nach jeder Änderung erneut.
present-scene-link-failed = Der Browser hat die Zwischenablage blockiert. Kopiere den Link aus der Adressleiste, während die Szene läuft.
present-scene-too-long = Diese Szene ist zu lang für einen Link. Veröffentliche ihre Datei und teile stattdessen deren Adresse.
present-scene-too-dense = Der Link dieser Szene ist zu lang für einen QR-Code, der sich im Raum scannen lässt. Veröffentliche ihre Datei und öffne sie über diese Adresse, oder kopiere den Link im Menü „Mehr“.
present-embed = Code zum Einbetten dieser Szene kopieren
present-embed-copied = Kopiert. Füge das HTML in deine Seite ein, um diese Szene einzubetten.
present-embed-failed = Der Browser hat die Zwischenablage blockiert. Verwende das Attribut scene="{ $name }", um diese Szene einzubetten.
present-position = { $number } von { $count }
present-scenes = Vorlesung
present-steps = Schritte
present-slide-step = Folie
present-choices = Mögliche Antworten
present-choice-right = Richtig
present-choice-wrong = Falsch
present-choice-why-wrong = Nicht ganz. { $why }
present-end = Ende der Vorlesung
present-end-of-first = Ende. Vorlesung 2 ist in der Übersicht.
present-next-discards = „Weiter“ verwirft Änderungen
present-next-rewinds = „Weiter“ stellt die Uhr auf { $time }
present-reset = Schritt zurücksetzen
present-reset-short = Zurücksetzen
present-skipping = Überspringe { $length }
present-skip-wait = Wartezeit überspringen
present-skip-wait-hint = Die nächsten sechs Minuten in drei Sekunden abspielen
present-full-screen = Vollbild einschalten
present-full-screen-blocked = Der Browser hat das Vollbild blockiert. Klicke in das Fenster der Vorlesung und drücke dann F5.
present-close-editor = Editor schließen
present-lesson-text = Lektionstext ein- oder ausblenden
present-open-scene = Diese Szene öffnen
present-enlarge = QR-Code vergrößern
present-state-code = QR-Code für diesen Zustand zeigen
present-share-state = Diesen Zustand teilen
present-code-too-dense = Der Link dieses Clusters ist zu lang für einen QR-Code, der sich im Raum scannen lässt. Wähle stattdessen „Diesen Zustand teilen“ im Menü „Mehr“.
present-overview = Übersicht aller Szenen
present-length = { $count } Szenen auf Englisch · etwa { $minutes } Minuten
present-length-method = Geschätzt mit { $seconds } Sekunden für jeden Druck auf Weiter
present-route = Weg durch die Vorlesung
present-timer = Zeit seit dem Beginn
present-timer-restart = Zeit neu starten
present-minutes-left = Noch etwa { $minutes } Min.
present-copy-link = Link kopieren
present-start = Vorlesung starten
present-resume = Weiter bei { $number }
present-notes = Vortragsnotizen
present-own-window = Eigenes Fenster
present-notes-blocked = Der Browser hat das Fenster für die Notizen blockiert. Erlaube Pop-ups für diese Seite und versuche es noch einmal.
present-ask = Frage ans Publikum
present-answer = Antwort zeigen
present-docs = Mehr auf kubernetes.io
present-notes-right = richtig
present-notes-wrong = falsch
present-next-press = Nächster Tastendruck: { $sentence }
present-up-next = Danach: { $title }
present-slide-count = { $count ->
    [one] 1 Folie
   *[other] { $count } Folien
}

web-command-bar = Letzter Befehl
web-command-bar-type = Befehl eingeben
