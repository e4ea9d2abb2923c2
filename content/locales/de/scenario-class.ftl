# Assignments, and how submissions compare with them.

assignment-empty = Dieser Link führt zu keiner Lektion. Bitte deine Lehrkraft um den vollständigen Link.
assignment-invalid-link = Dieser Link lässt sich nicht öffnen: { $error }.
assignment-too-many-tasks = Der Link enthält mehr als { $max } Prüfungsaufgaben. Bitte deine Lehrkraft um einen neuen Link.
assignment-unknown-task = Es gibt keine Prüfungsaufgabe „{ $name }“. Bitte deine Lehrkraft um den vollständigen Link.
assignment-unknown-part = Diese Lektion gehört nicht zur Aufgabe. Öffne den Link deiner Lehrkraft erneut.
assignment-invalid-file = { $url } lässt sich nicht öffnen: { $why }
assignment-not-a-lesson = { $url } ist weder eine Lektions- noch eine Kursdatei und lässt sich deshalb nicht zuweisen.
assignment-run-too-long = Deine Arbeit an { $name } ist zu lang für einen Abgabecode. Starte diese Lektion neu und gib dann erneut ab.

grade-not-started = Nicht begonnen.
grade-not-assigned = Die Abgabe gehört zu „{ $title }“. Diese Lektion wurde nicht zugewiesen.
grade-regraded = Die abgegebene Kopie der Lektion weicht von der zugewiesenen ab. Die Befehle wurden anhand der zugewiesenen Lektion bewertet.
grade-other-edition = Es wurde eine andere Ausgabe dieser eingebauten Lektion bearbeitet und bewertet.
grade-other-variant = Das ist nicht die Variante, die zu diesem Namen gehört.
grade-locks-removed = Der verwendete Link erlaubte Hinweise oder Lösungen, die der zugewiesene Link sperrt.
grade-not-built-in = Das ist eine Lektionsdatei mit dem Namen oder Titel einer eingebauten Lektion. Ihre Prüfungen können abweichen.
grade-lookalike = Diese Lektion ({ $id }) weicht von der gleichnamigen in anderen Abgaben ab. Werte mit dem zugewiesenen Link aus.
grade-inherited = Der verwendete Link war bis einschließlich Schritt { $step } schon gelöst. Dafür gibt es keine Punkte.
grade-unverified = Die Wiedergabe weicht vom aufgezeichneten Lauf ab. Er wurde verändert oder von einer anderen Version von Orrery gespeichert.
grade-check-failed = { $check } (erwartet: { $expected }; tatsächlich: { $actual }).
