# Kurse in einfachem Markdown: Einstellungen, Text und Prüfung.

course-no-chapters = Der Kurs enthält keine Markdown-Dateien.
course-details = Details
course-overview = Überblick
course-deck-slide = Folie { $number }
course-deck-notes = Notizen
course-deck-missing-file = Diese Folie importiert { $name }, aber die Datei fehlt. Öffne den ganzen Ordner des Foliensatzes.
course-deck-invalid-separator = Orrery kann den { $setting } von { $path } nicht verwenden, daher beginnen Folien oder Vortragsnotizen vielleicht an der falschen Stelle. Schreibe einen regulären Ausdruck ohne Lookahead, Lookbehind und Rückverweise, der nicht auf leeren Text passt.
course-deck-unread-setting = Orrery versteht die Einstellung „{ $setting }“ in { $path } nicht, daher sieht das Publikum vielleicht Folien oder Vortragsnotizen, die verborgen bleiben sollten. Prüfe die Folien vor dem Vortrag.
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
course-scene-no-file = Die Szenendatei „{ $name }“ wurde nicht mit diesem Kapitel geöffnet. Bitte die Datei neben das Kapitel legen und den Ordner mit beiden Dateien öffnen.
course-scene-unread = Die Szenendatei „{ $name }“ konnte nicht gelesen werden.
course-scene-limit = Ein Kapitel kann höchstens { $max } eigene Szenen haben. Diese gehört in ein anderes Kapitel.
course-scene-second = Ein Abschnitt kann nur eine Szene haben, daher entfällt die vorige. Jede Szene braucht eine eigene Überschrift oder Folie.
course-scene-start = Start
course-scene-start-text = Das ist der Cluster vor dem ersten Befehl.
course-scene-commands = Befehle
course-scene-commands-text = Jeder Tastendruck führt einen Befehl der Folie aus. Befehle aus den Notizen müssen eingetippt werden.
course-scene-found-file = Dieser Befehl verwendet { $path }, weil { $name } nicht in seinem Ordner liegt.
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

course-check-placeholder = Der Befehl enthält einen Platzhalter oder einen Beispielnamen, den die Lernenden ersetzen müssen.
course-check-editor = Der Befehl öffnet einen Editor.
course-check-input = Der Befehl wartet auf eine Eingabe.
course-check-no-shell = Der Befehl folgt auf einen, der eine Shell oder eine Eingabeaufforderung öffnet, und die Prüfung ist nicht in dieser Shell.
course-check-in-sentence = Der Befehl steht in einem Satz und hat deshalb kein „Ausführen“.
course-check-no-button = Kein „Ausführen“ gibt diese Zeile ein.
course-check-other-tab = Der Befehl steht in einem anderen Tab als dem, dem die Prüfung folgt.
course-check-deck = Dieses Kapitel ist ein Foliensatz. Die Prüfung führt deshalb dasselbe aus wie die Präsentation, in einem eigenen Cluster.
course-check-deck-shell = Eine präsentierte Folie lässt einen Befehl aus, der eine Shell öffnet, und ebenso den Rest seines Blocks.
course-check-deck-installation = Eine präsentierte Folie lässt einen Befehl aus, der für den eigenen Computer gedacht ist oder ein Cloud-Konto braucht.
course-check-deck-block = Eine präsentierte Folie lässt diesen Block aus: Er ist eingeklappt, die Folie hat „scene: none“, oder kein Befehl der Folie nutzt den Cluster.
course-check-unapplied = Kein Befehl, der in diesem Kapitel lief, hat dieses Objekt so angewendet, wie der Text es zeigt.
course-check-incomplete-manifest = Dieses YAML ist kein vollständiges, gültiges Manifest. Die Prüfung hat es deshalb nicht angewendet.
course-check-reference = Die Prüfung überspringt Spickzettel.
course-check-no-download = die Kursprüfung lädt nichts herunter
course-check-timeout = Der Befehl lief nach { $seconds } Sekunden immer noch.
course-check-exit-code = Der Befehl endete mit Exit-Code { $code }.
course-check-exit-code-after = Der Befehl endete mit Exit-Code { $code }, nach dieser Zeile: { $line }
course-check-stuck-pod = Der Pod { $name } war weder eine Minute nach dieser Zeile noch später im Kapitel bereit. Sein letzter Status war { $status }.
course-check-stand-in = Die Ausgabe des Befehls stammt von einem Ersatz.
course-check-context-restored = kubectl konnte den Cluster nach dem vorigen Kapitel nicht verwenden. Die Prüfung ist deshalb zum Kontext { $name } zurückgewechselt.
course-check-cluster-restored = kubectl konnte den Cluster nach dem vorigen Kapitel nicht verwenden. Die Prüfung hat deshalb Cluster und Dateien auf den Stand seines letzten Starts zurückgesetzt.
course-check-left-shell = Die Prüfung hat die offene Shell verlassen, um diesen Befehl im Terminal auszuführen: { $command }
course-check-missing-include = Das Kapitel bindet { $name } ein, aber der Kurs enthält diese Datei nicht. Die Prüfung lief ohne sie weiter.
course-check-empty-file = Die Datei { $path } ist leer.
course-check-empty-media = Die Prüfung liest keine Bilder und anderen Medien, deshalb ist { $name } eine leere Datei.
course-check-two-settings = Der Kurs enthält orrery.yaml und orrery.yml. Gelesen wird nur orrery.yaml.
course-check-only-exercises = Der Kurs kennzeichnet seine Übungen. Die Prüfung spielt und nennt deshalb nur deren Befehle.
course-check-output-cut = [Die Ausgabe nach den ersten { $max } KiB wurde ausgelassen.]
course-check-looked-up = „Ausführen“ und die Prüfung verwenden { $path } für { $name }.
