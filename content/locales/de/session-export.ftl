### The places of credentials that have no name of their own.

export-hidden-input = Eingabe bei einer Passwortabfrage
export-applied-text = Text, den du angewendet oder einem Befehl übergeben hast
export-terminal-output = Die Ausgabe des Terminals
