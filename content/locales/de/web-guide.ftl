# Die Einführung beim ersten Besuch und die Schritte eines geteilten Links.

guide-label = Erste Schritte
guide-read = Leitfaden lesen
guide-scene-chapter = Kapitel lesen
guide-start = Tour starten
guide-position = Schritt { $number } von { $count }
guide-skip = Überspringen
guide-delete = Lösche einen Pod und sieh zu, wie Kubernetes ihn ersetzt.
guide-following = Die Uhr steht. Klicke unter dem Diagramm auf Weiter, um zu sehen, wie jede Komponente auf den gelöschten Pod reagiert.
guide-deleted = Dem ReplicaSet-Controller fehlte ein Pod, also hat er einen Ersatz erstellt.
guide-scale = Fordere mehr Replicas an und sieh zu, wo der Scheduler sie platziert.
guide-scaled = Die Uhr läuft ein paar Sekunden lang langsamer. Jeder neue Pod wird einem Node zugewiesen, startet und wird bereit.
guide-power-off = Jetzt mach etwas kaputt. Was passiert mit den Pods auf einem Node, der ausfällt?
guide-powered-off = Die Uhr läuft schneller. Nach etwa 50 Sekunden gilt der Node als NotReady. Fünf Minuten später werden seine Pods entfernt und auf den anderen Nodes ersetzt.
guide-learn = Lerne, wie das alles funktioniert. Die erste Lektion dauert nur ein paar Minuten.
guide-open-lessons = Lektionen öffnen

guide-own-title = Dein Cluster aus dem Leitfaden
guide-back = Zurück zum Kapitel
guide-link-more = Spätere Schritte, die hier fehlen: { $count }
guide-replay = Schritte abspielen
