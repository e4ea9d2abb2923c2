# Kurse in einfachem Markdown: Einstellungen, Text und Prüfung.

course-no-chapters = Der Kurs enthält keine Markdown-Dateien.
course-details = Details
course-overview = Überblick
course-chapter-truncated = Dieses Kapitel ist zu lang, um es vollständig anzuzeigen. Der Rest steht in seiner Datei.

course-settings-not-mapping = die Datei muss genau ein YAML-Mapping enthalten
course-settings-steps = ein Kurs kann keine "steps" haben; seine Kapitel sind Markdown-Dateien
course-settings-field = "{ $name }" ist unbekannt oder hat den falschen Typ; "course" hat den String "title", die Liste "chapters" und das Mapping "variables"
course-settings-variable = die Variable "{ $name }" muss ein String, eine Zahl oder ein Wahrheitswert sein
course-settings-chapter = das Kapitel { $path } ist keine Markdown-Datei des Kurses; der Pfad muss relativ zum Kursordner sein

course-check-placeholder = Die Lernenden müssen einen Platzhalter ausfüllen.
course-check-editor = Der Befehl öffnet einen Editor.
course-check-student-file = Die Lernenden müssen zuerst { $name } schreiben.
course-check-input = Der Befehl wartet auf eine Eingabe.
course-check-ignored = Das Terminal ignoriert diesen Befehl, weil die Vervollständigung eingebaut ist.
course-check-no-shell = Der Befehl gehört in eine Shell, die nicht geöffnet ist.
course-check-timeout = Der Befehl lief nach { $seconds } Sekunden immer noch.
course-check-exit-code = Der Befehl endete mit Exit-Code { $code }.
course-check-missing-image = Das Image oder der Container stammt von einem früheren Befehl, der nicht ausgeführt wurde.
course-check-missing-file = Der Kurs enthält { $name } nicht, und kein früherer Schritt hat die Datei angelegt.
course-check-context-restored = kubectl konnte den Cluster nach dem vorigen Kapitel nicht verwenden. Die Prüfung ist deshalb zum Kontext { $name } zurückgewechselt.
course-check-cluster-restored = kubectl konnte den Cluster nach dem vorigen Kapitel nicht verwenden. Die Prüfung hat deshalb Cluster und Dateien auf den Stand seines letzten Starts zurückgesetzt.
