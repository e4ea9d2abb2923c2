### Zwei Verläufe: zwei Cluster, die im selben Moment weiterlaufen und sich in einer Änderung unterscheiden.

futures-open = Zwei Verläufe vergleichen
futures-open-hint = Hier verzweigen, eine Sache ändern und beide Cluster laufen sehen
futures-terminal = Befehl eingeben
futures-title = Zwei Verläufe
futures-heading = { $title }: zwei Verläufe
futures-prompt = Verzweigt bei { $time }. Ändere eine Sache im Diagramm, per Befehl oder Störung.
futures-change = Die Änderung: { $change }
futures-switch-note = Jeder Schalter wiederholt seine Seite ab der Verzweigung bei { $time }.
futures-first = Erster Verlauf
futures-second = Zweiter Verlauf
futures-second-diagram = Diagramm des zweiten Verlaufs
futures-switch = { $place }: Änderung umschalten
futures-switch-hint = Die Änderung umschalten und diese Seite ab der Verzweigung wiederholen
futures-on = An
futures-off = Aus
futures-own-actions = { $count ->
    [one] 1 spätere Aktion gelang nur hier
   *[other] { $count } spätere Aktionen gelangen nur hier
}
futures-failed = Fehler
futures-no-requests = Keine Anfragen seit der Verzweigung. Die Tests des Diagramms zählen nicht, eine Anfrage mit curl schon.
futures-stalled = Keine neuen Anfragen. Der Client wartet vielleicht auf ein Timeout.
futures-legend-squares = Jedes Quadrat ist eine Anfrage, jede Spalte eine Sekunde. Ein Kreuz markiert eine Anfrage ohne Antwort oder mit Serverfehler.
futures-legend-bars = Jeder Balken zeigt die Anfragen einer Sekunde. Der untere, orange Teil blieb ohne Antwort oder erhielt einen Serverfehler.
