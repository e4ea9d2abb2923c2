## The tutorial reader

tutorial-no-such-file = Dieser Kurs hat keine Datei namens { $path }.
tutorial-check-download = Die Prüfung braucht { $path }, aber der Download ist fehlgeschlagen. { $reason }
tutorial-during-lesson = Der Kurs wurde im Editor geöffnet, weil gerade eine Lektion läuft. Öffne eine seiner Markdown-Dateien und wähle „Als Tutorial lesen“, um ihn zu lesen.
tutorial-no-folder = Diese Datei gehört zu keinem geöffneten Ordner oder geklonten Repository. Ziehe sie auf die Seite, um sie als Tutorial zu lesen.
tutorial-too-many-images = Ein Kapitel zeigt höchstens { $max } Bilder, deshalb wurden die Bilder ab { $path } ausgelassen.
tutorial-file-replaced = { $path } wurde ersetzt. Der frühere Inhalt steht in { $backup }.
tutorial-file-saved = { $name } wurde aus dem Text gespeichert.
