web-share-intro = Der Link zeigt diesen Cluster, deine Befehle und ihre Ausgabe. Nichts wird hochgeladen.
web-share-intro-start = Der Link öffnet den Cluster, mit dem du begonnen hast, ohne deine Befehle. Nichts wird hochgeladen.
web-share-from-start = Von Anfang an, ohne meine Befehle
web-share-about = Die Frage bezieht sich auf { $subject }.
web-share-question = Deine Frage (optional)
web-share-question-example = Warum ist mein Pod nicht bereit?
web-share-answer-intro = Schicke diesen Link an die Person, die gefragt hat. Sie sieht deine Befehle und kann den Cluster vorher und nachher vergleichen.
web-share-comment = Kommentar (optional)
web-share-name = Dein Name (optional)
web-share-creating = Link wird erstellt…
web-share-link = Link
web-share-contents = Der Empfänger kann alles lesen, was du teilst, darunter:
web-share-files = { $count ->
    [one] 1 Datei
   *[other] { $count } Dateien
}
web-share-secrets = { $count ->
    [one] 1 Secret
   *[other] { $count } Secrets
}
web-share-credentials = { $count ->
    [one] Mögliche Zugangsdaten an 1 Stelle
   *[other] Mögliche Zugangsdaten an { $count } Stellen
}
web-share-other-files = { $count ->
    [one] 1 weitere Datei
   *[other] { $count } weitere Dateien
}
web-share-applied = Der Empfänger erhält jedes Manifest so, wie du es im Editor angewendet hast, aber nach seinem ersten Objekt benannt.
web-share-inputs = { $count ->
    [one] 1 Zeile, die du in ein laufendes Programm eingegeben hast, wird geteilt, auch wenn sie ein verborgenes Passwort ist.
   *[other] { $count } Zeilen, die du in laufende Programme eingegeben hast, werden geteilt, auch verborgene Passwörter.
}
web-share-listed = { $count ->
    [one] Von 1 Datei, die Befehle nur aufgelistet haben, werden nur Name und Größe geteilt.
   *[other] Von { $count } Dateien, die Befehle nur aufgelistet haben, werden nur Namen und Größen geteilt.
}
web-gate-title = Vor dem Teilen prüfen
web-gate-checking = Suche nach Zugangsdaten…
web-gate-question = Wenn diese Zugangsdaten echt sind, kann jeder Empfänger sie verwenden.
web-gate-included-anyway = Du hast { $paths } aus deinen Links entfernt, aber hier ist der Inhalt enthalten. Nur „Teilen“ kann eine Datei weglassen, die ein Befehl gelesen hat.
web-gate-unchecked = Orrery konnte nicht nach Zugangsdaten suchen. Alles, was du eingegeben hast oder ein Befehl gelesen hat, kann enthalten sein.
web-gate-locked = Orrery konnte die Datei der gesperrten Lektion nicht entfernen, deshalb darf das den Browser nicht verlassen. Lade die Seite neu und versuche es noch einmal.
web-gate-lacks-lesson = Die Lektion ist nicht enthalten, weil ihre Lösungen gesperrt sind. Um diesen Lauf zu öffnen, öffne zuerst die Lektion, und füge dann dort den Link ein oder zieh die Datei auf die Seite.
web-gate-agree = Trotzdem fortfahren
web-gate-cancel = Abbrechen
web-gate-left-out = { $count ->
    [one] 1 Datei ist nicht enthalten
   *[other] { $count } Dateien sind nicht enthalten
}
web-gate-left-out-unless-applied = { $count ->
    [one] 1 Datei ist nicht enthalten, außer du hast sie angewendet
   *[other] { $count } Dateien sind nicht enthalten, außer du hast sie angewendet
}
web-gate-notes = Die geöffneten Notizen mitgeben: { $path }, samt Sprechernotizen, importierten Dateien und Szenendateien
web-gate-choose = Dateien zum Teilen auswählen
web-gate-choose-note = Befehle, die eine weggelassene Datei lesen, können beim Empfänger andere Ergebnisse liefern. Um eine Datei ohne ihr Passwort zu teilen, trage ein erfundenes ein und wiederhole deine Befehle in einem neuen Cluster. Deine Auswahl gilt bis zum Neuladen für alle Links und für „Als Datei speichern“.
web-share-long = Manche Chatprogramme schneiden einen Link mit { $length } Zeichen ab. Eine Datei ist sicherer.
web-share-awaits-consent = Noch nicht kopiert. Lies zuerst die Warnung unten.
web-share-withheld = Lies zuerst die Warnung unten
web-share-local = Diese Adresse funktioniert nur auf diesem Computer. Schicke anderen die Datei.
web-share-qr-too-long = Dieser Link ist zu lang für einen QR-Code.
web-share-file = Datei
web-share-options = Inhalt
web-share-file-note = Die Datei hat denselben Inhalt wie der Link. Wer sie bekommt, zieht sie auf die Seite von Orrery.
web-share-scan = Zum Öffnen scannen
web-share-save-qr = QR-Code als SVG speichern
web-share-other = Weitere Möglichkeiten zum Teilen
web-share-embed = Einbetten
web-class-link = Klassenlink
web-share-save = Als Datei speichern
web-share-embed-terminal = Mit Terminal
web-share-embed-timeline = Mit Zeitleiste
web-share-embed-lesson = Ganze Lektion
web-share-embed-image = Vorschaubild (lang)
web-share-embed-alternative = Diagramm „{ $title }“.
web-share-embed-note = Füge dieses HTML in deine Seite ein, um das aktuelle Diagramm als interaktive Abbildung einzubetten. Mit der Zeitleiste lassen sich die Aktionen im Link erneut abspielen.
web-copy-code = Code kopieren
web-share-open-yours = Auf deinem Gerät öffnen
web-share-qr = QR-Code
web-share-no-qr = Warum kein QR-Code?
web-share-no-qr-file = Diese Seite wurde aus einer Datei geöffnet, die andere Geräte nicht erreichen.
web-share-no-qr-loopback = Die Adresse dieser Seite gilt nur auf diesem Computer. Ein Smartphone kann sie nicht öffnen.
web-share-no-qr-fix = Um Orrery im Raum bereitzustellen, führe einen dieser Befehle aus und öffne die Adresse, die er ausgibt:

web-question-select = Im Diagramm auswählen
web-question-answer-label = Antwort
web-question-label = Frage
web-question-in-reply = Antwort auf „{ $question }“
web-question-answer = Antworten
web-question-anonymous = Hier ist ein Lösungsvorschlag.
web-question-by = Das hat { $name } gemacht.
web-question-commands = { $count ->
    [one] 1 Befehl
   *[other] { $count } Befehle
}
web-question-state = Zustand des Clusters
web-question-before = Vorher
web-question-after = Nachher
web-question-both = Beide
web-question-accept-hint = Mit dem Cluster nach der Antwort weiterarbeiten
web-question-accept = Diese Version übernehmen
