# Assignments, the teacher's results and exam results.

web-class-continue = Aufgabe öffnen
web-assignment = Aufgabe
web-assignment-exam = Prüfung
web-assignment-exam-note = Du hast { $minutes ->
    [one] 1 Minute
   *[other] { $minutes } Minuten
} für { $count ->
    [one] 1 Aufgabe
   *[other] { $count } Aufgaben
}, ohne Hinweise und Lösungen. Die Zeit lässt sich nicht anhalten. Am Ende erhältst du einen Code für deine Lehrkraft.
web-assignment-note = Deine Arbeit wird in diesem Browser gespeichert. Beim Abgeben erhältst du einen Code für alle Lektionen.
web-assignment-note-unsaved = Dieser Browser kann deine Arbeit nicht speichern. Gib sie ab, bevor du den Tab schließt. Beim Abgeben erhältst du einen Code für alle Lektionen.
web-assignment-not-started = Nicht begonnen
web-assignment-overview = Übersicht

web-assign-kind = Art der Aufgabe
web-assign-lesson = Eine Lektion
web-assign-track = Lernpfad oder Kurs
web-assign-task = Prüfungsaufgabe
web-assign-address = Adresse
web-assign-course = Der ganze Kurs
web-assign-by-address = Diese Lektion, von ihrer Adresse
web-assign-results = Danach Ergebnis und Lösungen
web-assign-track-note = Alle bearbeiten die Lektionen in beliebiger Reihenfolge und geben dafür einen einzigen Code ab.
web-assign-exam-note = Alle erhalten dieselben Aufgaben in der Variante, die zu ihrem Namen gehört, und geben einen Code ab.
web-assign-address-note = Gib die Adresse einer Lektions- oder Kursdatei ein. Du kannst die Datei später korrigieren, ohne einen neuen Link zu verschicken.

web-teach-assigned = Der Link, den du verteilt hast
web-teach-assigned-empty = Ohne ihn wird jede Abgabe anhand der Lektion bewertet, die sie enthält
web-teach-solved-all = { $solved } von { $total } haben alles abgeschlossen.
web-teach-different = Die Abgaben gehören zu { $count } verschiedenen Lektionen.
web-teach-stuck = Wo die Klasse nicht weiterkam
web-teach-unsolved = { $count } { $count ->
    [one] hat
   *[other] haben
} „{ $lesson }“ nicht gelöst
web-teach-more-stops = { $count } weitere
web-teach-points = Punkte
web-teach-totals = Gesamtergebnis
web-teach-score = Ergebnis
web-teach-completed = Abgeschlossen
web-teach-reason = Grund
web-teach-quiz = Quizversuche
web-teach-helped = Mit Hinweis oder Lösung
web-teach-step-stuck = Hier aufgehört
web-teach-step-skipped = Übersprungen
web-teach-step-inherited = Im Link schon gelöst
web-teach-step-unreached = Nicht erreicht
web-teach-step-help = Schritt { $number }: { $help }
web-teach-transcript = Protokoll
web-teach-transcript-of = Protokoll von { $name }
web-teach-no-commands = Keine Befehle.
web-teach-limits = Eine Bewertung zeigt, dass diese Befehle die Schritte lösen, aber nicht, wer sie eingegeben hat. Hinweise, Lösungen und Quizversuche meldet der Browser der Lernenden.

web-results-grading = Jeder Cluster kommt zur Ruhe und wird dann bewertet…
web-results-last = Letztes Ergebnis anzeigen
web-results-of-retry = Wiederholung
web-results-new = Neue Prüfung
web-results-retry-missed = { $count ->
    [one] 1 Aufgabe wiederholen
   *[other] { $count } Aufgaben wiederholen
}
web-results-passed = Bestanden
web-results-failed = Nicht bestanden
web-results-not-passed = Nicht bestanden: { $short } % zu wenig
web-results-score = Dein Ergebnis: { $percent } %
web-results-time = { $limit ->
    [one] { $used } von 1 Minute gebraucht
   *[other] { $used } von { $limit } Minuten gebraucht
}
web-results-earlier = In einer früheren Version von Orrery gelöste Incidents: { $solved } von { $total }.
web-results-pass-mark = Bestanden ab { $percent } %
web-results-missed = Nicht gelöst, größter Punktverlust zuerst
web-results-task = Aufgabe { $number } · { $domain }
web-results-points = { $points } Punkten
web-results-decimal = { $whole },{ $tenth }
web-results-check = Prüfpunkt
web-results-expected = Erwartet
web-results-actual = Tatsächlich
web-results-as-expected = Wie erwartet
web-results-not-recorded = Nicht aufgezeichnet
web-results-kept = Muss erfüllt bleiben und bringt keine Punkte
web-results-violated = Musste erfüllt bleiben, daher 0 Punkte für die Aufgabe
web-results-problem = Problem in deinem Cluster:
web-results-open = Meinen Cluster öffnen
web-results-retry = Aufgabe wiederholen
web-results-graded-cluster = Bewerteter Cluster
web-results-graded-note = Das ist dein Cluster, wie er bewertet wurde. Änderungen werden nicht gespeichert und ändern dein Ergebnis nicht.
web-results-back = Zurück zum Ergebnis
