## What a lesson check asks for

check-exists = { $subject } existiert
check-count-none = Kein Objekt { $subject }
check-count-at-most = Höchstens { $max } × { $subject }
check-count-between = { $min } bis { $max } × { $subject }
check-subject-labeled = { $subject } mit { $selector }
check-created = { $count ->
    [one] { $subject } wird erstellt
   *[other] { $count } × { $subject } erstellt
}
check-modified = { $count ->
    [one] { $subject } wird geändert
   *[other] { $count } × { $subject } geändert
}
check-deleted = { $count ->
    [one] { $subject } wird gelöscht
   *[other] { $count } × { $subject } gelöscht
}
check-request = { $pods ->
    [one] { $request } liefert { $status }
   *[other] { $request } liefert { $status } von { $pods } Pods
}
check-ran = Führe „{ $command }“ aus
check-script = „{ $command }“ ist erfolgreich
check-component = { $runs ->
    [true] { $name } läuft
   *[false] { $name } ist gestoppt
}
check-component-on-node = { $runs ->
    [true] { $name } auf { $node } läuft
   *[false] { $name } auf { $node } ist gestoppt
}

## Why a check hasn't passed yet

check-holding = Seit { $held } erfüllt; muss { $hold } lang erfüllt bleiben.
check-seen = { $count } von { $min } beobachtet.
check-not-run = Du hast diesen Befehl noch nicht ausgeführt.
check-component-differs = { $runs ->
    [true] { $name } läuft nicht.
   *[false] { $name } läuft noch.
}
check-too-many = { $count } gefunden, höchstens { $max } erwartet.
check-too-few = { $count } von { $min } gefunden.
check-not-found = { $subject } nicht gefunden.
check-found-elsewhere = { $subject } wurde im Namespace { $actual } gefunden, aber nicht in { $expected }.
check-requests-failed = { $good } von { $times } Anfragen lieferten { $status }; eine schlug mit { $result } fehl.
check-too-few-pods = { $count } von { $min } Pods haben geantwortet.
check-value-unset = nicht gesetzt
check-value-missing = nichts
check-script-failed = Das Skript endete mit Exit-Code { $code }.
check-script-timeout = Das Skript hat das Zeitlimit überschritten.
check-bad-url = die URL muss die Form http://NAME/PFAD haben
check-no-client = kein Client-Pod, der die Anfrage senden kann

## Actions in a step's solution

solution-apply = Manifeste anwenden
solution-node-off = { $node } ausschalten
solution-node-on = { $node } einschalten
solution-partition = { $node } vom Netz trennen
solution-reconnect = { $node } wieder verbinden
solution-unplug = { $name } ausstecken
solution-unplug-on-node = { $name } auf { $node } ausstecken
solution-plug = { $name } einstecken
solution-plug-on-node = { $name } auf { $node } einstecken
solution-kill = Container-Prozess in { $namespace }/{ $name } hart beenden
solution-vm-stop = VM von { $node } stoppen
solution-vm-start = VM von { $node } starten
solution-vm-terminate = VM von { $node } löschen
solution-cloud-disconnect = Cloud-Provider trennen
solution-cloud-reconnect = Cloud-Provider wieder verbinden
solution-wait = Warten

## Why a link can't be opened. Each message follows a colon.

link-error-not-a-link = das ist kein Orrery-Link
link-error-version = der Link nutzt die Formatversion { $version }, die diese Seite nicht unterstützt; lade die Seite neu, um sie zu aktualisieren
link-error-truncated = der Link ist abgeschnitten ({ $arrived } von { $expected } Zeichen); kopiere den ganzen Link
link-error-download = die Lektion „{ $name }“ konnte nicht heruntergeladen werden. Prüfe deine Verbindung und versuche es erneut
link-error-withheld = dem Lauf fehlt seine Lektion „{ $name }“, deren Lösungen gesperrt waren. Öffne zuerst diese Lektion oder ihren Klassenlink, und zieh dann die Datei auf diese Seite oder füge dort den Link ein. Gib bei `orrery run --replay` auch die Lektionsdatei an
link-error-checksum = der Link ist beschädigt (falsche Prüfsumme); kopiere ihn noch einmal
link-error-invalid = der Link ist ungültig: { $reason }
link-error-scenario = das Szenario im Link ist ungültig: { $reason }
link-error-no-lesson = es gibt keine Lektion „{ $name }“
link-error-no-lesson-suggestion = es gibt keine Lektion „{ $name }“; meinst du { $suggestion }?
link-reason-too-long = er ist länger als { $max } Zeichen
link-reason-step = { $name } hat die Schritte 1 bis { $count }
link-reason-lesson-name = der Name der Lektion ist fehlerhaft
link-reason-too-large = die entpackten Daten sind zu groß
link-reason-compression = die Daten lassen sich nicht entpacken
link-reason-unknown-field = er enthält ein Feld, das diese Version nicht unterstützt
link-reason-field-order = seine Felder stehen in falscher Reihenfolge
link-reason-platform = er nennt eine unbekannte Plattform
link-reason-provider = er nennt einen unbekannten Cloud-Provider
link-reason-addon = er nennt ein unbekanntes Add-on
link-reason-no-scenario = er enthält kein Szenario
link-reason-number-truncated = eine Zahl ist abgeschnitten
link-reason-number-overflow = eine Zahl ist zu groß
link-reason-string-truncated = eine Zeichenkette ist abgeschnitten
link-reason-string-encoding = eine Zeichenkette ist kein gültiges UTF-8
link-reason-over-limit = { $value } überschreitet das Limit von { $max }

## Why a saved run can't be replayed. Each message follows a colon.

input-mistake = { $kind ->
    [fence] Das ist die Begrenzung eines Markdown-Codeblocks. Entferne die ```-Zeilen um das YAML.
    [tab] Diese Zeile ist mit einem Tabulator eingerückt. Rücke YAML mit Leerzeichen ein.
    [unicode-space] Diese Zeile enthält ein geschütztes oder ein anderes Unicode-Leerzeichen. Ersetze es durch ein normales.
    [space-after-colon] Füge nach dem Doppelpunkt ein Leerzeichen ein.
    [space-after-dash] Füge nach dem Bindestrich ein Leerzeichen ein.
    [missing-colon] Füge nach dem Schlüssel einen Doppelpunkt ein.
    [indent-more] Rücke diese Zeile weiter ein, sodass sie bündig mit den anderen Einträgen ihres Blocks ist.
    [indent-less] Rücke diese Zeile weniger ein, sodass sie bündig mit den anderen Einträgen ihres Blocks ist.
    [needs-quotes] Dieser Wert enthält ein Zeichen mit besonderer Bedeutung in YAML. Setze ihn in einfache Anführungszeichen.
    [unclosed-quote] Ein Anführungszeichen in dieser Zeile wird nie geschlossen. Schließe es oder prüfe, ob die Datei abgeschnitten ist.
    [unclosed-bracket] Eine Klammer in dieser Zeile wird nie geschlossen. Schließe sie oder prüfe, ob die Datei abgeschnitten ist.
    [comment] JSON und YAML erlauben keine Kommentare mit // oder /*. Entferne diesen Kommentar.
    [template] Diese Zeile enthält einen Template-Ausdruck. Rendere das Chart zuerst mit Helm oder setze den Wert in Anführungszeichen.
   *[other] { $sentence }
}
run-file-truncated = die Datei des Laufs ist abgeschnitten. Kopiere oder speichere sie erneut
run-file-colored = Zeile { $line } in der Datei des Laufs enthält Farbcodes eines Terminals. Verwende die Originaldatei oder kopiere sie ohne Farben
run-file-damaged = Zeile { $line } in der Datei des Laufs ist beschädigt
replay-difference = Befehl { $number } ({ $command }) { $change }.
replay-difference-unnumbered = „{ $command }“ { $change }.
replay-now-fails = schlägt jetzt mit Status { $status } fehl
replay-now-succeeds = schlug ursprünglich fehl und gelingt jetzt
replay-now-hangs = endete ursprünglich und läuft jetzt weiter
replay-other-objects = { $now ->
    [one] ändert jetzt 1 Objekt statt { $before }
   *[other] ändert jetzt { $now } Objekte statt { $before }
}
replay-fails-unrecorded = schlägt mit Status { $status } fehl; das ursprüngliche Ergebnis wurde nicht aufgezeichnet
replay-name-guessed = nannte ursprünglich { $name }, dessen Position nicht aufgezeichnet wurde, und wirkt jetzt möglicherweise auf ein anderes Objekt
replay-error-log = das Befehlsprotokoll ist beschädigt: { $reason }
replay-error-crash = der Lauf enthält einen Befehl, der den Simulator absichtlich abstürzen lässt
replay-error-too-long = der Lauf ist länger als 24 Stunden simulierter Zeit
replay-error-order = die Befehle stehen nicht in zeitlicher Reihenfolge

## Why objects from a real cluster can't be imported. Each message follows a colon.

import-truncated = die Datei ist abgeschnitten: Die Liste endet vor ihrer Zeile „kind: List“
import-no-objects = der Text enthält keine Kubernetes-Objekte
import-too-many-objects = der Text enthält { $count } Objekte, das Limit liegt bei { $max }

## Advice about a manifest

advice-api-version = { $kind } braucht `apiVersion: { $version }`.
advice-kind-case = Bei `kind` zählt die Groß- und Kleinschreibung. Schreibe `{ $kind }`.
advice-did-you-mean = Meintest du `{ $name }`?
advice-unknown-kind = `{ $kind }` ist kein eingebauter Typ. `kubectl api-resources` listet die Typen dieses Clusters auf.
advice-indent-more = `{ $name }` gehört unter `{ $parent }`. Setze es dorthin und rücke es weiter ein.
advice-indent-less = `{ $name }` gehört neben `{ $sibling }`, nicht hinein. Rücke es weniger ein.
advice-unknown-field = Hier gibt es kein Feld `{ $name }`. `kubectl explain { $topic }` listet die Felder auf.
advice-list = `{ $name }` ist eine Liste. Beginne jeden Eintrag darunter mit einem Bindestrich und einem Leerzeichen.
advice-no-list = `{ $name }` ist keine Liste. Entferne die Bindestriche und rücke die Einträge ein.
advice-mapping = `{ $name }` braucht darunter eingerückte Paare der Form `key: value`.
advice-single-value = `{ $name }` braucht einen einzelnen Wert in derselben Zeile.
advice-string = `{ $name }` muss ein String sein. Setze den Wert in Anführungszeichen.
advice-integer = `{ $name }` muss eine ganze Zahl ohne Anführungszeichen sein.
advice-boolean = `{ $name }` muss `true` oder `false` ohne Anführungszeichen sein.
advice-quantity-spelling = Kubernetes kann `{ $text }` nicht als Menge lesen. Schreibe `{ $spelling }`.
advice-quantity = `{ $name }` muss eine Zahl mit optionalem Suffix sein, etwa `512Mi` oder `2Gi`.
advice-quantity-cpu = `{ $name }` muss eine Zahl von Kernen sein, etwa `0.5`, oder von Millicores, etwa `500m`.
advice-base64 = `{ $name }` muss base64-kodiert sein. In einem Secret kannst du Klartext stattdessen unter `stringData` angeben.
advice-required = Ergänze das Pflichtfeld `{ $name }` mit einem Wert.
advice-selector = Die Labels der Pod-Vorlage müssen zu `spec.selector` passen.
advice-name = Verwende Kleinbuchstaben, Ziffern und Bindestriche, aber keinen Bindestrich am Anfang oder Ende.
