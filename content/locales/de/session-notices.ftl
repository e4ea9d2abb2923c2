### Notices and errors about opening links, files and lessons, and about recording lessons.

open-unknown-diagram = Es gibt kein Diagramm namens „{ $name }“. Stattdessen wird der Cluster angezeigt.
open-link-error = Dieser Link lässt sich nicht öffnen: { $error }.
open-sample-removed = Die Beispielanwendung wurde entfernt, um Platz für deine zu machen.
open-file-error = Diese Datei lässt sich nicht öffnen: { $error }.
open-stage-error = Dieser Schritt lässt sich nicht abspielen: { $error }.
open-line-before-session = Diese Zeile wurde nicht ausgeführt, weil sie für die noch offene Sitzung bestimmt sein könnte. Gib sie noch einmal ein.
open-file-incomplete = Diese Datei ist unvollständig und lässt sich nicht öffnen. Speichere den Lauf erneut.
open-file-binary = Diese Datei enthält Binärdaten statt Text und lässt sich nicht öffnen.
open-file-truncated = Diese Datei ist abgeschnitten und lässt sich nicht öffnen: Sie endet mitten in einem Zeichen.
open-file-too-large = Diese Datei ist zu groß. Die Grenze für YAML und JSON liegt bei 3 MiB.
open-file-empty = { $name } ist leer. Speichere die Datei in deinem Editor und öffne sie dann erneut.
open-local-course = Diese Datei ist ein Kurs, der seine Lektionen über ihre Adressen findet. Veröffentliche ihn und öffne dann seine Adresse.
open-import-error = Diese Objekte lassen sich nicht importieren: { $error }.
open-manifests-error = Die Manifeste des Szenarios lassen sich nicht anwenden: { $error }
open-lms-work-mismatch = Der Arbeitsstand auf der Lernplattform ist beschädigt oder gehört zu einer anderen Version dieser Lektion. Sie beginnt deshalb von vorn. Die Punkte bleiben erhalten.
open-link-without-scene = Dieser Link enthält keine Szene. Entferne scene/ aus der Adresse, um seinen Cluster zu öffnen.
open-scene-without-task = Diese Szene hat keine Aufgabe.
story-replay-question = Das Diagramm zeigt meinen Versuch bei „{ $title }“. Was hättest du getan?
open-story-limit = Die Ziele dieser Szene überschreiten die Grenzen einer Szene. Welche, zeigt orrery lesson check für ihre Datei.
open-scene-without-link = Diese Szene war zu lang, um in ihre Adresse zu passen. Öffne ihre Datei erneut.
open-unknown-scene = Diese Szene gibt es in der Vorlesung nicht. Verwende eine Adresse von #scene/1 bis #scene/{ $count }.
open-lecture-download = Die Vorlesung konnte nicht heruntergeladen werden. Prüfe deine Verbindung und versuche es noch einmal.
open-unknown-lesson = Es gibt keine Lektion namens „{ $name }“.
open-remote-unknown = Diese Datei lässt sich nicht öffnen, weil sie weder Szenario noch Lektion, Kurs, gespeicherter Lauf oder Kubernetes-Manifest ist.
problems-none = Keine Probleme gefunden.
problems-not-replayed = Eine Wiederholung hat die damalige Liste nicht. Führe problems noch einmal aus, um die aktuelle zu sehen.
problems-unsettled = Diese Objekte haben ihren gewünschten Zustand nicht erreicht:
problems-failing-calls = Diese Aufrufe schlagen fehl. Eine einzelne Anfrage kann ein Test sein und zählt daher nicht als Problem:
problems-assumptions = Orrery hat Folgendes geraten oder ignoriert, daher kann sich ein echter Cluster anders verhalten:
problems-more = { $more ->
    [one] 1 weiteres Problem ist nicht aufgeführt.
   *[other] { $more } weitere Probleme sind nicht aufgeführt.
    }
problems-more-items = und { $more } weitere
problems-withheld = { $count ->
    [one] 1 Problem ist verborgen, weil du es in einem späteren Schritt finden sollst.
   *[other] { $count } Probleme sind verborgen, weil du sie in späteren Schritten finden sollst.
    }
problems-off-while-locked = Dieser Befehl ist in einer Prüfung und in einer Aufgabe mit gesperrter Lösung abgeschaltet.
problems-off-in-step = Dieser Befehl ist hier abgeschaltet, damit du die Ursache selbst findest.
download-opening = { $url } wird geöffnet …
download-pending = Diese Datei wird heruntergeladen …
download-canceled = Der Link wurde nicht geöffnet, weil du etwas anderes geöffnet hast.
download-failed = { $url } lässt sich nicht herunterladen. { $reason }
download-link-failed = Dieser Link braucht die Dateien, mit denen er erstellt wurde. { $reason } Lass dir den Lauf stattdessen als Datei schicken, denn sie enthält diese Dateien.
download-retry-in =
    { $minutes ->
        [one] Versuche es in 1 Minute erneut.
       *[other] Versuche es in { $minutes } Minuten erneut.
    }
download-retry-later = Versuche es später erneut.
download-reason = { $state ->
    [declined] Du hast den Download nicht erlaubt.
    [address] Die Adresse muss mit https:// beginnen und darf keinen Benutzernamen und kein Passwort enthalten.
    [off] Diese Website öffnet keine Dateien von { $host }. Lade die Dateien selbst herunter und zieh sie auf die Seite.
    [status] Der Server hat mit Status { $status } geantwortet. Prüfe die Adresse und ob sie öffentlich ist.
    [large] Erlaubt sind höchstens 3 MB für eine Datei und 32 MiB für ein Archiv.
    [slow] { $host } hat 20 Sekunden lang nichts gesendet. Versuche es später erneut.
    [cors] Entweder ist { $host } nicht erreichbar, oder der Host erlaubt anderen Websites das Lesen nicht (CORS); dafür muss er den Header „Access-Control-Allow-Origin: *“ senden. Du kannst die Dateien selbst herunterladen und auf die Seite ziehen.
    [raw] GitHub erlaubt anderen Websites nicht, Release-Dateien zu lesen (CORS). Lade die Datei selbst herunter und zieh sie auf die Seite.
    [repository] Das ist weder ein GitHub-Repository noch ein zip- oder tar.gz-Archiv oder eine Liste im Format von orrery-files.json.
    [limited] GitHub erlaubt 60 API-Anfragen pro Stunde und IP-Adresse, und dein Netzwerk hat sie aufgebraucht. { $retry } Du kannst das Repository auch als ZIP-Datei herunterladen und auf die Seite ziehen. Veröffentliche den Kurs für eine große Klasse mit „orrery course build“.
    [throttled] { $host } begrenzt die Anfragen aus deinem Netzwerk. { $retry }
    [unanswered] Entweder ist { $host } nicht erreichbar, oder der Host begrenzt die Anfragen aus deinem Netzwerk. Der Browser unterscheidet das nicht. Prüfe deine Verbindung oder versuche es später erneut.
    [truncated] Es sind zu viele Dateien für eine Liste. Verwende die Adresse eines Ordners darin.
    [path] Ein Pfad darin führt aus dem Ordner heraus.
    [changed] Der Inhalt hat sich geändert.
   *[other] Prüfe deine Verbindung und versuche es erneut.
}
folder-cluster-in-use = Die orrery.yaml dieses Ordners beschreibt einen Cluster, aber der aktuelle ist in Gebrauch. Öffne den Ordner in einem neuen Cluster, um sie zu verwenden.
open-long-run = { $hours } Stunden Clusterzeit werden wiederholt. Das kann einige Minuten dauern, und deine Befehle warten so lange.
open-steps-completed =
    { $count ->
        [one] Der erste Schritt wurde schon für dich erledigt.
       *[other] Die ersten { $count } Schritte wurden schon für dich erledigt.
    }
open-imported =
    { $count ->
        [one] 1 Objekt aus deinem Cluster importiert.
       *[other] { $count } Objekte aus deinem Cluster importiert.
    } Secret-Werte und alles, was nach Zugangsdaten aussieht, wurden durch Platzhalter ersetzt. Dabei kann etwas übersehen werden, prüfe es also vor dem Teilen.
open-imported-with-skips = { open-imported } Übersprungen: { $skipped }.
recovery-nothing-to-restore = Der Simulator ist beim Start abgestürzt, daher gibt es nichts wiederherzustellen.
recovery-after-command = Der Simulator ist bei „{ $command }“ abgestürzt. Alles davor wurde wiederhergestellt, und die Uhr ist angehalten.
recovery-after-internal-error = Der Simulator ist mit einem internen Fehler abgestürzt. Der Cluster wurde auf den Stand kurz davor zurückgesetzt, und die Uhr ist angehalten.
lesson-editor-rejected = Deine Änderung wurde nicht übernommen: { $reason }
lesson-editor-different-lesson = Diese Datei beschreibt eine andere Lektion oder einen anderen Cluster als gerade läuft. Wende sie an, um sie zu starten.

lesson-rebuilt = Eine frühere Änderung machte diesen Schritt unlösbar. Der Cluster wurde aus den Lösungen der Lektion neu aufgebaut.
lesson-skipped-rebuilt = Schritt { $number } übersprungen. Der Cluster wurde aus den Lösungen der Lektion neu aufgebaut. Sie ersetzen deine bisherige Arbeit.
solution-finish-edit = Wende die Datei dann im Editor an, oder speichere und beende Vim.
solution-needs-kubectl-edit = Das Objekt ist nicht im Editor geöffnet, oder sein YAML ist ungültig. Führe zuerst den Befehl kubectl edit aus der Lösung aus.
solution-file-differs = { $path } weicht von der angezeigten Fassung ab und wurde daher nicht geändert. Prüfe die aktualisierte Lösung und übernimm ihre Änderungen der Reihe nach.
lesson-skipped-solved = Schritt { $number } übersprungen. Die Lösung der Lektion wurde auf den Cluster angewendet.
lesson-skipped-replaced = Schritt { $number } übersprungen. Die Lösung der Lektion ersetzt deine Arbeit in diesem Schritt. Deine Objekte können daher verändert oder entfernt sein.
notice-no-previous-decision = Der Verlauf enthält keine frühere Entscheidung dieser Komponente.
notice-no-next-decision = Die Komponente trifft in den nächsten zwei Minuten keine weitere Entscheidung.
notice-decision-out-of-reach = Diese Entscheidung ist nicht mehr im Verlauf enthalten.
