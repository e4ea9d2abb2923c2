### The places of credentials that have no name of their own.

export-hidden-input = Eingabe bei einer Passwortabfrage
export-applied-text = Text, den du angewendet oder einem Befehl übergeben hast
export-line = Zeile { $line }
export-line-and-name = Zeile { $line }, nach „{ $name }“
export-because-of-name = wegen ihres Namens
export-unknown-secret-values = Befehle, die eine Variable, eine Datei oder anderen Text in ein Secret schreiben könnten
export-terminal-output = Die Ausgabe des Terminals
export-suggested-fix = Der Diff einer vorgeschlagenen Lösung

## Save as a scene

export-scene-incomplete = Die Szene weicht von deiner Demo ab. Die ersten Zeilen der Datei nennen die Unterschiede.
export-scene-other-branch = { $count ->
    [one] Die Szene lässt 1 Lesezeichen aus, das auf einem anderen Zweig liegt.
   *[other] Die Szene lässt { $count } Lesezeichen aus, die auf anderen Zweigen liegen.
    }

export-lesson-locked = Dabei würde die Lektion kopiert, die deine Prüfung oder dein Klassenlink sperrt.
