# Kurse in einfachem Markdown: Einstellungen, Text und Prüfung.

course-no-chapters = Der Kurs enthält keine Markdown-Dateien.
course-details = Details
course-overview = Überblick
course-deck-slide = Folie { $number }
course-deck-notes = Notizen
course-deck-missing-file = Diese Folie importiert { $name }, aber die Datei fehlt. Öffne den ganzen Ordner des Foliensatzes.
course-deck-truncated = { $path } hat mehr als { $slides } Folien oder mit Vorlagen und Importen mehr als { $max } MiB, deshalb wurde der Rest ausgelassen. Teile die Datei in mehrere Foliensätze auf.
course-chapter-truncated = { $path } ist zu lang, deshalb wurde der Text nach den ersten { $max } KiB ausgelassen. Teile die Datei in mehrere Kapitel auf oder öffne sie, um den Rest zu lesen.
course-chapters-too-many = Der Kurs hat { $count } Kapitel, erlaubt sind { $max }. Die Kapitel ab { $path } wurden deshalb ausgelassen. Teile den Kurs auf oder wähle seine Kapitel in orrery.yaml aus.
course-unlisted = Diese Dateien enthalten Befehle, sind aber keine Kapitel, weil { $reason }: { $names }. Um eine aufzunehmen, liste die Kapitel in orrery.yaml auf.
course-unlisted-contents = sie im Inhaltsverzeichnis des Kurses fehlen
course-unlisted-settings = orrery.yaml sie nicht nennt
course-unlisted-housekeeping = sie zum Repository und nicht zum Kurs gehören
course-unlisted-translation = sie Übersetzungen sind
course-unlisted-retired = sie in einem Ordner mit altem Material liegen
course-unlisted-solution = sie Lösungen oder Hinweise sind
course-includes-too-many = { $path } bindet mehr als { $max } Dateien ein, deshalb wurden die weiteren ausgelassen. Teile die Datei in mehrere Kapitel auf.
course-includes-too-deep = { $file } wurde ausgelassen, weil Einbindungen höchstens { $max } Ebenen tief verschachtelt sein können. Binde die Datei direkt im Kapitel ein.
course-file-unread = { $path } wurde nicht gelesen. { $reason }
course-unknown-scene = Es gibt keine Szene namens „{ $name }“. Erlaubt sind im Szenenkommentar none, der Pfad einer Szenendatei, eine Zahl von 1 bis { $count } oder einer dieser Namen: { $names }.
course-scene-place = { $path }, Zeile { $line }
course-scene-steps = „{ $steps }“ wählt keine Schritte der Szene „{ $name }“ aus. Erlaubt sind eine Zahl von 1 bis { $count } oder ein Bereich wie 1-{ $count }.
course-scene-no-file = Die Szenendatei „{ $name }“ liegt weder neben diesem Kapitel noch im Kursordner. Bitte den Ordner mit beiden Dateien öffnen.
course-scene-unread = Die Szenendatei „{ $name }“ konnte nicht gelesen werden.
course-scene-limit = Ein Kapitel kann höchstens { $max } eigene Szenen haben. Diese gehört in ein anderes Kapitel.
course-scene-second = Ein Abschnitt kann nur eine Szene haben, daher entfällt die vorige. Jede Szene braucht eine eigene Überschrift oder Folie.
course-scene-commands = Befehle
course-scene-commands-text = Jeder Tastendruck führt einen Befehl der Folie aus.
course-scene-file-left-out = Folien können { $path } nicht nutzen: Sie fassen 100 Textdateien bis 64 KiB mit einfachen ASCII-Namen.

course-lecture-help =
    Abschnitte ändern, umstellen oder entfernen, dann „Notizen präsentieren“ wählen.
    Der Kommentar unter einer Überschrift nennt ihre Szene, der Text sind die Vortragsnotizen.
    Ein Abschnitt ohne Szene zeigt seinen Text als Folie.
course-lecture-question = Frage ans Publikum:
course-lecture-answer = Antwort

course-settings-not-mapping = die Datei muss genau ein YAML-Mapping enthalten
course-settings-steps = ein Kurs kann keine "steps" haben; seine Kapitel sind Markdown-Dateien
course-settings-field = "{ $name }" ist unbekannt oder hat den falschen Typ; "course" hat den String "title", die Liste "chapters" und das Mapping "variables"
course-settings-variable = die Variable "{ $name }" muss ein String, eine Zahl oder ein Wahrheitswert sein
course-settings-quote = setze den Wert von "{ $name }" in Anführungszeichen, damit seine Schreibweise erhalten bleibt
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
course-check-missing-include = Das Kapitel bindet { $name } ein, aber der Kurs enthält diese Datei nicht. Die Prüfung lief ohne sie weiter.
course-check-empty-media = Die Prüfung liest keine Bilder und anderen Medien, deshalb ist { $name } eine leere Datei.
course-check-two-settings = Der Kurs enthält orrery.yaml und orrery.yml. Gelesen wird nur orrery.yaml.
course-check-output-cut = [Die Ausgabe nach den ersten { $max } KiB wurde ausgelassen.]
course-check-ran-first = Die Prüfung hat einen Befehl ausgeführt, der an dieser Stelle nicht im Text steht: { $command }
course-check-reordered = Die Prüfung hat die Reihenfolge des Textes geändert: Lösungen vor ihrer Kontrolle, das Aufräumen zuletzt.
course-check-filled-in = Die Prüfung hat { $value } für { $placeholder } eingesetzt.
course-check-found-file = Die Prüfung hat { $path } aus dem Kurs für { $name } verwendet.
course-check-looked-up = „Ausführen“ und die Prüfung verwenden { $path } für { $name }.
course-check-ran-mention = Die Prüfung hat einen Befehl aus einem Satz ausgeführt, für den es kein „Ausführen“ gibt: { $command }
course-check-freed-port = Die Lernenden müssen zuerst den früheren Befehl beenden, der Port { $port } belegt.
course-check-waited = Die Prüfung hat mitten in einem Block auf den Cluster gewartet, „Ausführen“ tut das nicht. Es hilft ein eigener Block oder kubectl wait vor diesem Befehl: { $command }
course-check-empty-list = Der Text zeigt eine Tabelle, aber der Befehl hat keine Ressourcen gefunden.
course-check-shown-file = „Ausführen“ und die Prüfung speichern { $name } aus dem Text, wie „Im Editor öffnen“.
course-check-saved-file = Die Prüfung hat { $name } aus dem Text gespeichert. Lernende tun das mit „Im Editor öffnen“.
course-check-saved-manifest = Die Prüfung hat das Manifest aus dem Text als { $name } gespeichert.
course-check-applied-manifest = Die Prüfung hat das Manifest von { $name } angewendet, das der Text ohne Befehl zeigt.
course-check-own-clone = Die Prüfung hält { $address } für diesen Kurs und hat seine Dateien kopiert, statt ihn zu klonen.
course-check-second-try = Das Kapitel funktionierte nach den vorigen nicht. Die Prüfung hat es deshalb in einem frischen Cluster wiederholt. Die Lernenden müssen ihren Cluster vielleicht zurücksetzen.
course-check-no-cleanup = Das Kapitel braucht, was das vorige beim Aufräumen löscht. Die Prüfung hat es deshalb ohne dieses Aufräumen wiederholt.
course-check-keeps-cluster = Die Prüfung hat den Cluster behalten, weil die nächsten Befehle ihn verwenden.
course-check-sample-context = Die Prüfung hat ihren Kontext behalten, weil Server oder Zugangsdaten des Kapitels nur Beispiele sind.
course-check-no-failure = Laut Text schlägt dieser Befehl fehl, aber er war erfolgreich.
course-check-no-failure-stand-in = Laut Text schlägt dieser Befehl fehl, aber mit dem Ersatz für das Image war er erfolgreich.

course-verdict-stand-in = Orrery führt eines der Images nicht aus. Die Lernenden sehen deshalb Antworten oder Logs eines Ersatzes.
course-verdict-stand-in-ignores = Das Kapitel braucht das Verhalten einer Anwendung oder eines Operators, aber Orrery führt deren Image nicht aus.
course-verdict-download = Die Prüfung lädt nichts herunter. Auf der Seite können die Lernenden den Download erlauben.
course-verdict-add-on = Das Kapitel verwendet danach ein Add-on oder ein Programm, das Orrery nicht ausführt.
course-verdict-unclear = Das hängt vielleicht von einem Schritt ab, den nur die Lernenden ausführen können. { $detail }
course-verdict-prerequisite = Der Pod { $name } braucht { $missing }, was ein früheres Kapitel nicht erstellen konnte.
course-verdict-outside = Das Ergebnis erscheint in einem Dienst außerhalb des Clusters, an den Orrery nichts sendet.
course-verdict-unverified = Die Prüfung konnte die Kontrolle des Kapitels nicht abspielen.
course-verdict-passed-over = Die Lernenden müssen einen Befehl überspringen oder ergänzen. { $detail }
course-verdict-unknown = Das kann ein Versehen sein, eine Beispielausgabe oder etwas, das Orrery nicht kennt. { $detail }
course-verdict-earlier-lab = Das kann an einer früheren Übung liegen, die die Prüfung nicht abschließen konnte. { $detail }
course-verdict-only-mentions = Das Kapitel hat Befehle nur in seinen Sätzen, und keiner davon ändert den Cluster.
course-verdict-student = Der größte Teil der Arbeit bleibt den Lernenden überlassen.
course-verdict-unplayed = Der meiste Code des Kapitels steht nicht in Befehlen, die die Prüfung abspielen kann.
course-verdict-stuck-pod = Der Pod { $name } bleibt im Status { $status }, und der Text kündigt das nicht an.
