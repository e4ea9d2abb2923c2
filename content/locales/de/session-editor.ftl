### Files and folders in the editor.

## A folder that was dropped on the page

folder-unreadable = { $name } lässt sich nicht öffnen: { $reason }.
folder-empty = Es gibt keine Dateien zum Öffnen.
folder-renamed = Die neuen Dateien liegen in { $name }. Orrery hat { $old } behalten, weil dort deine Änderungen oder andere Dateien liegen.
folder-ignored = Wegen .gitignore oder .helmignore ausgelassen: { $paths }. Um eine solche Datei zu verwenden, nenne sie in einem Befehl. Geteilte Links enthalten sie dann.
folder-left-out = Nicht enthalten: { $paths }.
folder-no-objects = Es gibt keine Objekte zum Anwenden.
folder-scenario = Diese Datei ist ein Szenario, eine Szene oder eine Lektion und startet deshalb einen neuen Cluster.
folder-rendered =
    { $count ->
        [one] 1 Objekt. Im Terminal: { $command }
       *[other] { $count } Objekte. Im Terminal: { $command }
    }

advice-immutable = Das lässt sich in einem bestehenden { $kind } nicht ändern. Führe `{ $command }` aus und wende die Datei erneut an.
file-unreadable = { $name } lässt sich nicht öffnen. { $reason }
file-differs-from-object = { $path } weicht vom Objekt im Cluster ab. Dein Text bleibt erhalten. Wenn du ihn anwendest, kann das neuere Änderungen rückgängig machen.
file-edit-rejected = Deine Änderung wurde abgelehnt. Der Grund steht in den Kommentaren am Anfang der Datei.
file-conflict-command = Der Befehl hat die Terminal-Version von { $path } verwendet. Wähle im Editor eine Version.
file-read-indirectly = Der Befehl liest { $path } über ein Skript oder eine Variable. Geteilte Links enthalten die Datei deshalb jetzt.
file-assumed-executable = Browser melden keine Dateirechte. Orrery nimmt deshalb an, dass Skripte mit einer #!-Zeile ausführbar sind: { $paths }.
file-read-credentials = Der Befehl liest auch Dateien, die er nicht nennt und in denen Zugangsdaten stehen können. Geteilte Links enthalten sie deshalb jetzt: { $paths }.
file-list-more = { $paths } und { $count } weitere
file-binary = Das ist keine Textdatei. Um sie in Befehlen zu verwenden, zieh ihren Ordner auf die Seite.
file-truncated = Die Datei endet mitten in einem Zeichen.
file-too-large = Die Datei ist größer als 3 MiB.
file-run-among-others = Das ist ein gespeicherter Lauf. Öffne ihn einzeln.
lesson-editor-files-left-out = In der Lektion fehlt: { $paths }. Eine Lektion enthält bis zu { $count } Textdateien mit je { $size } KiB, deren Namen nur aus Buchstaben, Ziffern, Punkten, Binde- und Unterstrichen bestehen.
file-left-out = In der gespeicherten Datei fehlen diese Dateien, weil kein Befehl sie gelesen hat: { $paths }. Um eine aufzunehmen, führe cat für sie aus und speichere erneut.
file-left-out-unless-applied = In der gespeicherten Datei fehlen diese Dateien, außer du hast sie im Editor angewendet: { $paths }. Um eine aufzunehmen, führe cat für sie aus und speichere erneut.
file-other-version = Diese Dateien sind in einer anderen Version gespeichert als im Editor: { $paths }. Gespeichert ist, was du angewendet hast oder was ein Befehl gelesen hat, auch in anderen Zweigen.
manifest-more-lines =
    { $count ->
        [one] 1 weitere Zeile
       *[other] { $count } weitere Zeilen
    }

## The preview of a scene file

scene-preview-stage =
    { $count ->
        [one] Schritt { $step }
       *[other] Schritt { $step }, Stufe { $stage }
    }
