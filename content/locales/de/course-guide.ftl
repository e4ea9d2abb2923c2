# Die Seiten des illustrierten Leitfadens. Diese Texte werden als HTML eingefügt.

course-guide-language = de
course-guide-title = So funktioniert Kubernetes
course-guide-description = Ein illustrierter Leitfaden für alle, die neu bei Kubernetes sind. Er beginnt mit einer Geschichte von 15 Minuten, in der du einen Laden offen hältst.
course-guide-own-description = Ein illustrierter Leitfaden zu diesem Kurs.
course-guide-usage = Die Abbildung jedes Kapitels ist ein simulierter Cluster, der in deinem Browser läuft. Ändere ihn, mach ihn kaputt und sieh zu, was passiert. Du musst nichts installieren.
course-guide-start = Lesen
course-guide-path-usage = In jeder Einheit danach liest du ein Kapitel, übst in einer Lektion und reparierst einen Cluster. Die Cluster werden in deinem Browser simuliert, du musst also nichts installieren.
course-guide-start-story = Beginne mit der Geschichte
course-guide-continue = Fortfahren
course-guide-done = erledigt
course-guide-home = Playground öffnen
course-guide-course = Kurs öffnen
course-guide-chapters = Kapitel

course-guide-contents = Inhalt
course-guide-position = Kapitel { $number } von { $count }
course-guide-scene = Diese Szene
course-guide-present = Dieses Thema präsentieren
course-guide-playground = Diesen Cluster im Playground öffnen
course-guide-playground-short = Playground
course-guide-onward = Wie es weitergeht
course-guide-lesson = In der Lektion üben
course-guide-docs = Dokumentation lesen
course-guide-previous = Vorheriges Kapitel
course-guide-next = Nächstes Kapitel
course-guide-next-stop = Weiter
course-guide-stop = { $verb }: { $title }
course-guide-end = Du bist am Ende angekommen

course-guide-figure = Abbildung zum aktuellen Absatz
course-guide-loading = Der Cluster startet…
course-guide-failed = Der Cluster ist nicht gestartet, daher ist dies ein Standbild. Lade die Seite neu.
course-guide-to-figure = Zur Abbildung
course-guide-to-text = Zurück zum Text
course-guide-pause = Anhalten
course-guide-play = Fortsetzen
course-guide-replay = Wiederholen
course-guide-showing = Wird für dich erledigt:
course-guide-catching-up = Der Cluster holt auf…

course-guide-learn = Lernen
course-guide-site = Seiten von Orrery
course-guide-show-me = Zeig es mir
course-guide-scroll-on = Oder scrolle weiter, dann wird es für dich erledigt.
course-guide-goal-done = Erledigt.
course-guide-goal-failed = Das hat in diesem Lauf nicht geklappt. Der weitere Text passt daher vielleicht nicht zur Abbildung.
course-guide-one-run = Die Bilder, die Antworten und ihre Zahlen stammen aus einem Lauf eines simulierten Clusters, in dem jedes Ziel wie verlangt erledigt wurde.
course-guide-story-failed = Der Cluster ist nicht gestartet. Lade die Seite neu oder lies weiter.
course-guide-try-again = Noch einmal versuchen
course-guide-copy-replay = Link zur Wiederholung kopieren
course-guide-copied = Der Link ist kopiert.
course-guide-replay-link = Link, der deinen Lauf wiederholt

course-guide-predict = Vorhersage
course-guide-right = Richtig.
course-guide-wrong = Nicht ganz.
course-guide-answer = Antwort
course-guide-answers = Antworten
course-guide-task = Probier es aus
course-guide-unsolved = Noch nicht gelöst. Benutze die Griffe in der Abbildung oder setze die Aufgabe zurück.
course-guide-solved-earlier = Du hast diese Aufgabe schon einmal gelöst. Der Cluster hat sich seitdem verändert.
course-guide-solved = Aufgabe gelöst
course-guide-hint = Hinweis
course-guide-solution = Lösung
course-guide-run = Ausführen
course-guide-reset = Aufgabe zurücksetzen
