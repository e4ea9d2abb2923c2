### Timeline labels, branch names and notices about moving through time.

branch-name-original = Ursprünglicher Lauf
branch-name-with-answer = Mit der Antwort
branch-name-without-answer = Ohne die Antwort
branch-name-undone = ohne { $action }
branch-object-exists = vorhanden
milestone-lesson-step = Schritt { $number }
notice-undone = Rückgängig gemacht: { $action }. Mit dem Pfeil „Wiederholen“ oder Strg+Umschalt+Z holst du es zurück.
notice-out-of-reach = Dieser Cluster ist zu groß, um so weit zurückzuspulen. Du siehst den frühesten erreichbaren Zeitpunkt.
notice-action-out-of-reach = Dieser Cluster ist zu groß, um bis zu dieser Aktion zurückzuspulen.
progress-fast-forwarding = Der Cluster wird vorgespult. Befehle warten, bis er aufgeholt hat.
progress-starting-pods = Pods starten: { $ready } von { $wanted } sind bereit.
notice-nothing-to-undo = Es gibt nichts rückgängig zu machen.
notice-nothing-to-redo = Es gibt nichts zu wiederholen.
notice-no-earlier-change = Es gibt keine früheren Änderungen.
notice-timer-search = Suche in den nächsten 24 Stunden nach einem Timer (bisher { $searched }). „Fortsetzen“ bricht die Suche ab.
notice-no-timer = In den nächsten 24 Stunden läuft kein Timer ab.
notice-nothing-to-follow = Es gibt noch keine Änderung zum Verfolgen. Lösche zuerst einen Pod oder skaliere ein Deployment.
futures-branch = Zwei Verläufe
futures-no-change = Noch keine Änderung
futures-with-change = Mit der Änderung
futures-without-change = Ohne die Änderung
progress-loading-branch = Der gespeicherte Zweig wird wiederholt. Befehle warten, bis er aufgeholt hat.
notice-branch-different = Dieser Zweig verläuft anders, als er gespeichert wurde. { $differences }
open-attachments-damaged = Dieser Lauf lässt sich nicht öffnen, weil die Zeile mit seinen Zweigen beschädigt ist. Um nur den aktuellen Zweig zu öffnen, lösche in der Datei die Zeile, die mit „#+“ beginnt.
