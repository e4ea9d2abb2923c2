### The lesson editor's summaries and problems, and the descriptions of suggested checks.

draft-default-title = Meine Lektion
draft-start = Ausgangscluster
draft-start-summary = { $nodes ->
    [one] 1 Node
   *[other] { $nodes } Nodes
}, { $objects ->
    [one] 1 Objekt
   *[other] { $objects } Objekte
}
draft-step = Schritt { $number }
draft-quiz = Quizfrage
draft-checks = { $count ->
    [one] 1 Prüfung
   *[other] { $count } Prüfungen
}
draft-commands = { $count ->
    [one] 1 Befehl
   *[other] { $count } Befehle
}
draft-files-and-commands = { $files } und { $commands }
draft-not-a-lesson = Diese Datei ist keine Lektion. Eine Lektion enthält "apiVersion: orrery.dev/v1" und "kind: Lesson".
draft-not-a-mapping = Schreibe Felder als "key: value", eines pro Zeile.
draft-several-documents = Eine Lektion ist ein einziges YAML-Dokument. Entferne die Zeilen mit "---".
draft-does-not-start = Der API-Server lehnt die Manifeste des Ausgangsclusters ab.
draft-no-steps = Die Lektion hat noch keine Schritte.
draft-no-text = Schreibe die Anleitung.
draft-no-task = Lernende bestehen, ohne etwas zu tun. Zeichne eine Lösung auf oder füge eine Quizfrage hinzu.
draft-incomplete-quiz = Fülle die Quizfrage und alle Antworten aus.
draft-empty-hint = Fülle den leeren Hinweis aus oder lösche ihn.
draft-check-off = Der Text nennt „{ $value }“, aber diese Prüfung ist aus: { $check }.
draft-unstated = Diese Prüfung verlangt { $names }, was der Text nicht nennt: { $check }. Ergänze den Text oder nimm eine Prüfung, die ohne auskommt.
draft-long-link = E-Mail- und Chat-Programme können einen so langen Link abschneiden. Veröffentliche die YAML-Datei und weise ihre Adresse zu, oder verwende kleinere Bilder.
draft-no-link = Die Lektion ist zu groß für einen Link. Entferne Bilder oder Dateien.
scorm-no-page = index.html fehlt oder enthält kein Modulskript
scorm-too-large = die Dateien sind zu groß für ein ZIP-Archiv

## A suggested description becomes part of the lesson, in its author's language.

suggest-source-diagram = dem Diagramm
suggest-one-of = Ein { $kind } von { $owner }
suggest-deleted = { $name } ist gelöscht
suggest-restarted = { $name } ist neu gestartet
suggest-pods-ready = Die Pods von { $name } sind bereit
suggest-ready = { $name } ist bereit
suggest-unreachable = { $name } ist nicht erreichbar
suggest-completed = { $name } ist abgeschlossen
suggest-bound = { $name } ist gebunden
suggest-selects = { $name } wählt die Pods von { $owners } aus
suggest-port = { $name } leitet Port { $port } an { $target } weiter
suggest-node-port = { $name } hat den Node-Port { $port }
suggest-port-name = { $name } hat einen Port namens { $port }
suggest-item-removed = { $name } hat { $item } nicht mehr in { $list }
suggest-output = { $command } gibt { $output } aus
suggest-file = Die Datei { $name } existiert und ist nicht leer
suggest-file-contents = Die Datei { $name } hat den richtigen Inhalt
suggest-ran = Du hast { $command } ausgeführt
suggest-drained = Die Pods des Namespace { $namespace } haben { $node } verlassen
suggest-cordoned = { $name } ist für neue Pods gesperrt
suggest-uncordoned = { $name } nimmt neue Pods an
suggest-key-contents = { $name } hat den richtigen Inhalt in { $key }
suggest-sole-subject = Ein { $kind } hat { $subject } als einziges Subjekt
suggest-container-of = Der Container { $container } von { $name }
suggest-replicas = { $count ->
    [one] { $name } hat 1 Replikat
   *[other] { $name } hat { $count } Replikate
}
suggest-image = { $name } verwendet das Image { $image }
suggest-command = { $name } führt den Befehl { $command } aus
suggest-request = { $name } fordert { $amount } { $resource } an
suggest-limit = { $name } ist auf { $amount } { $resource } begrenzt
suggest-label = { $name } hat das Label { $key }={ $value }
suggest-pod-label = { $name } gibt seinen Pods das Label { $key }={ $value }
suggest-annotation = { $name } hat die Annotation { $key }={ $value }
suggest-key = { $name } hat den Schlüssel { $key } mit dem Wert { $value }
suggest-variable = { $name } setzt die Umgebungsvariable { $variable } auf { $value }
suggest-variable-source = { $name } erhält { $variables } in seiner Umgebung aus { $kind } { $source }
suggest-mount = { $name } hat einen Mount unter { $path }, mit { $details }
suggest-no-field = { $name } hat { $field } nicht mehr
suggest-field-is = { $name } setzt { $field } auf { $value }
suggest-field-has = { $name } konfiguriert { $field } mit { $value }

## Recorded scenes

record-title = Meine Szene
record-unnamed = Beschreibe den Schritt.
record-no-bookmarks = Dieser Zweig hat keine Lesezeichen. Setze eines oder wechsle zu dem Zweig, der sie enthält.
record-too-large = Eine Aufzeichnung darf höchstens { $hours } Stunden simulierte Zeit und { $count } Pods oder Nodes umfassen. Wiederhole die Demo auf einem neuen, kleinen Cluster.
record-invalid = Die Demo überschreitet ein Limit für Szenendateien. Korrigiere die markierten Zeilen oder setze mehr Lesezeichen und speichere erneut.
record-omitted = Schritt { $step } lässt „{ $action }“ aus, weil eine Szene das nicht wiederholen kann.
record-password = Schritt { $step } lässt „{ $command }“ aus, weil du dort ein Passwort eingegeben hast.
record-download = Schritt { $step } lässt einen Download aus, weil eine Szene nichts herunterlädt. Trage die Datei unter „files“ ein und verwende ihren Namen im Befehl.
record-api-client = Schritt { $step } lässt die Anfragen eines Clients außerhalb des Terminals aus.
record-other-exit = In Schritt { $step } endet „{ $command }“ anders als in deiner Demo.
record-other-state = Am Ende von Schritt { $step } weicht { $object } von deinem Lesezeichen ab.
