web-class-title = Gib deinen Namen ein
web-class-name-note = Deine Lehrkraft sieht diesen Namen bei deiner Abgabe. Bis dahin bleibt er in diesem Browser. Gib denselben Namen ein, um frühere Arbeit fortzusetzen.
web-class-start = Lektion starten
web-class-lms-failing = Die Lernplattform hat den letzten Fortschritt nicht gespeichert. Orrery versucht es weiter. Falls diese Meldung bleibt, bitte neu im Kurs anmelden und die Lektion in diesem Browser erneut öffnen.
web-class-no-lms = Die Ergebnisse werden nicht erfasst, weil diese Seite keine Verbindung zur Lernplattform hat. Bitte die Lektion schließen und erneut aus dem Kurs öffnen.
web-class-switch = Person wechseln
web-class-send = Schicke diesen Code an deine Lehrkraft
web-class-code-note = Der Code enthält deinen Namen und deine bisherige Arbeit. Wenn du weiterarbeitest, gib erneut ab.

web-teach-submissions = Abgaben
web-teach-paste = Füge hier alle Abgabecodes ein, gern auch ganze E-Mails. Nichts verlässt diesen Browser.
web-teach-grade = Abgaben auswerten
web-teach-crashed = Abgabe { $number } hat den Simulator abstürzen lassen. Entferne sie und werte die übrigen erneut aus. Fehler: { $message }
web-teach-starting = Simulator startet…
web-teach-grading = { $done } von { $total } ausgewertet…
web-teach-no-codes = Keine Abgabecodes gefunden. Ein Code beginnt mit „handin:“.
web-teach-solved = { $solved } von { $total } haben die Lektion abgeschlossen.
web-teach-stopped = { $count } { $count ->
    [one] kam
   *[other] kamen
} bis Schritt { $step } von { $lesson }
web-teach-steps = Schritte
web-teach-commands = Befehle
web-teach-missing = Offene Prüfungen und Anmerkungen
web-teach-not-opened = Der nächste Schritt wurde nicht geöffnet.
web-teach-work = Arbeit
web-teach-save = Als CSV speichern
web-teach-rejected = Abgelehnt
web-teach-steps-done = { $done } von { $steps }
web-teach-view-hint = Cluster im abgegebenen Zustand öffnen
web-teach-view = Cluster von { $name } ansehen
web-teach-invite = Klassenlink erstellen
web-teach-invite-note = Die Lernenden brauchen kein Konto.
web-teach-submissions-note = Sieh, wo die Klasse hängen geblieben ist.
web-teach-kicker = Für Lehrende
web-teach-title = Kubernetes an einem laufenden Cluster lehren
web-teach-intro = Präsentiere eine Vorlesung oder eigene Folien, schreibe Lektionen und bewerte eine Klasse. Dafür muss nichts installiert werden.
web-teach-lecture-facts = Vorlesung { $number } · { $count } Szenen
web-teach-lecture-first = Die Komponenten und die wichtigsten Objektarten, jeweils mit echten Befehlen und einem Fehlerfall. Sie dauert etwa zwei Stunden, und die Übersicht bietet eine Auswahl für eine Stunde.
web-teach-lecture-second = Von Containern und Probes bis zu Autoscaling, NetworkPolicies und RBAC, in knapp einer Stunde.
web-teach-present-lecture = Vorlesung { $number } präsentieren
web-teach-slides = Meine Folien und Szenen
web-teach-slides-note = Markdown, Marp, Slidev oder reveal.js
web-teach-slides-text = Die Befehle auf deinen Folien laufen auf einem Cluster, dem das Publikum zusehen kann. Eine Szene ist eine YAML-Datei mit dem Ablauf einer Vorführung.
web-teach-slides-open = Folien oder Szene öffnen
web-teach-cluster = Live-Vorführung
web-teach-cluster-note = Dein Cluster, vergrößert für den Beamer
web-teach-cluster-text = Tippe Befehle und löse Fehler vor dem Publikum aus. Setze Lesezeichen für die wichtigen Momente und speichere sie als Szene.
web-teach-present-cluster = Meinen Cluster präsentieren
web-teach-lessons-note = Entwürfe werden in diesem Browser gespeichert.
web-teach-lessons-closed = Während einer Prüfung oder Aufgabe und beim Ansehen eines anderen Clusters ist der Lektionseditor nicht verfügbar.
web-teach-invite-lesson = Alle geben ihren Namen ein, bearbeiten die Lektion in einem eigenen Cluster und erhalten einen Code zum Abgeben.
web-teach-invite-cluster = Alle erhalten eine eigene Kopie dieses Clusters. Um Abgaben zu sammeln, zeichne zuerst eine Lektion auf.
web-teach-lesson = Lektion
web-teach-hints = Hinweise
web-teach-solutions = Lösungen
web-teach-lesson-start = Diese Lektion, von Anfang an
web-teach-cluster-start = Dieser Cluster, von Anfang an
web-teach-cluster-now = Dieser Cluster, im aktuellen Zustand

web-visit-label = Cluster einer anderen Person
web-visit-viewing = Du siehst den Cluster von
web-visit-paused = Dein eigener Cluster ist angehalten.
web-visit-back = Zurück zu meinem Cluster

web-course-title = Kurs
web-course-tab-path = Lernpfad
web-course-completed = abgeschlossen
web-course-next = Als Nächstes in „{ web-course-track }“
web-course-open = Lektion öffnen
web-course-started = Begonnen in „{ web-course-track }“
web-course-continue = Bei Schritt { $step } fortfahren
web-course-at-step = Schritt { $step }
web-course-track-progress = { $minutes ->
    [0] { $done } von { $total } erledigt
   *[other] { $done } von { $total } erledigt · noch { $minutes } Min.
}
web-course-track = { $track ->
    [fundamentals] Grundlagen
    [workloads] Workloads
    [networking] Netzwerk
    [storage] Speicher und Konfiguration
    [security] Sicherheit
    [scheduling] Scheduling und Nodes
    [architecture] Architektur
    [build] Bauen und erweitern
   *[other] { $track }
}
web-course-level = { $level ->
    [1] Leicht
    [2] Mittel
   *[other] Schwer
}
web-course-language = Sprache:
web-course-minutes = { $count } Min.
web-done = erledigt
web-course-exam = Übungsprüfung
web-course-transfer = Fortschritt übertragen
web-course-copy = Fortschrittscode kopieren
web-course-enter = Fortschrittscode eingeben
web-course-invalid = Dieser Fortschrittscode ist ungültig. Prüfe ihn auf Tippfehler.

web-path-start = Starten
web-path-continue = Fortfahren
web-path-stop = { $verb }: { $title }
web-path-progress = { $done } von { $total } erledigt · { $summary }
web-path-next = Weiter
web-path-next-chapter = Als Nächstes liest du das Kapitel: { $title }
web-path-next-lesson = Als Nächstes übst du in der Lektion: { $title }
web-path-next-incident = Als Nächstes reparierst du einen Cluster: „{ $title }“
web-path-next-exam = Als Nächstes kommt die Übungsprüfung. { $summary }

web-exam-results = Prüfungsergebnis
web-exam-new = Neue Übungsprüfung
web-exam-note = Du bekommst etwa eine Aufgabe pro 7 Minuten, ohne Hinweise und Lösungen. Am Ende läuft jeder Cluster weiter, bis er zur Ruhe kommt. Bewertet wird dieser Endzustand.
web-exam-new-shell = Jede Aufgabe hat eine neue Shell: Aliasse, Variablen und ~/.vimrc gelten nur dort.
web-exam-preset = Lehrplan
web-exam-domains = Themengebiete
web-exam-limit = Zeitlimit
web-exam-start = Prüfung starten
web-exam-tasks = Aufgaben
web-exam-flag = Aufgabe markieren
web-exam-end = Prüfung beenden
web-exam-confirm = Prüfung beenden? Danach kannst du deine Antworten nicht mehr ändern.
web-exam-left = noch { $time }
web-exam-running = Prüfung läuft
web-exam-ended = Die Prüfung ist beendet. Öffne die Übungsprüfung oder deinen Klassenlink, um deine Ergebnisse zu sehen.
web-exam-graded-cluster = Bewerteter Cluster
web-exam-copy = Unbewertete Kopie
web-exam-return = Zur Prüfung
web-exam-review = Lektion wiederholen
web-exam-no-why = Während einer Prüfung sind Erklärungen ausgeschaltet.

web-lesson-restart-hint = Lektion ab Schritt 1 neu beginnen
web-lesson-restart = Neu starten
web-lesson-position = Schritt { $number } von { $count }
web-lesson-step = Schritt
web-lesson-complete = Geschafft.
web-lesson-next = Nächster Schritt
web-lesson-next-lesson = Nächste Lektion
web-lesson-next-incident = Nächster Incident
web-lesson-previous = Zurück
web-lesson-return = Weiter mit Schritt { $number }
web-lesson-hint = Tipp
web-lesson-hint-position = Tipp { $number } von { $count }
web-lesson-skip = Auslassen
web-lesson-skip-hint = Weitermachen, ohne dass dieser Schritt zählt. Die Lösung ersetzt deine Arbeit darin
web-lesson-skipped = Übersprungen
web-lesson-incomplete = Gelöste Schritte: { $earned } von { $count }. Übersprungene Schritte zählen nicht.
web-lesson-wait = Der Cluster braucht noch etwas Zeit.
web-lesson-wait-backoff = Das kubelet versucht es nach seinem Back-off erneut.
web-lesson-fast-forward = Vorspulen
web-lesson-run = Ausführen
web-lesson-run-again = Noch einmal
web-lesson-all = Alle Lektionen
web-lesson-submit = Abgeben
web-lesson-answer = Frage beantworten
web-lesson-make-change = Änderung übernehmen
web-lesson-change-done = { $name } enthält die Änderung der Lösung bereits.
web-lesson-solution = Lösung
web-lesson-failed-reset = Wähle „Zurücksetzen“, um es noch einmal zu versuchen.
web-lesson-reset-hint = Cluster auf den Anfang dieses Schritts zurücksetzen
web-lesson-reset = Zurücksetzen
web-lesson-effort = Für die ganze Lektion hast du { $count ->
    [one] 1 Änderung
   *[other] { $count } Änderungen
} am Cluster gebraucht, ohne die rückgängig gemachten.
web-lesson-effort-possible = Es geht auch mit { $count }.
web-lesson-invariant = muss am Ende erfüllt sein
web-lesson-passing = { $count } von { $total }
web-lesson-checks = Prüfungen
web-lesson-missing = Zeigt dein Ziel: ein Objekt, das noch fehlt
web-lesson-wrong = Markiert ein Objekt, das du ändern musst
web-lesson-predict-right = { $answer }, wie du vorhergesagt hast.
web-lesson-predict-wrong = Du hast { $picked } vorhergesagt. Richtig ist { $answer }.
web-lesson-predict-pending = Du hast { $picked } vorhergesagt. Probiere es jetzt aus.
web-lesson-predict-answer = Richtig ist { $answer }.
web-lesson-predict = Auf { $name } tippen
web-lesson-correct = Richtig.
web-lesson-incorrect = Nicht ganz. Versuche eine andere Antwort.
web-lesson-open-editor = Im Editor öffnen
web-lesson-in-editor = { $name } ist im Editor geöffnet.
web-lesson-task = Deine Aufgabe
web-lesson-task-show = Im Text zeigen
web-lesson-diagnosis-hidden = Die Zusammenfassung ist in diesem Schritt ausgeblendet.
web-lesson-copy-hint = In die Zwischenablage kopieren
web-lesson-fault-hint = Im Cluster ausführen

