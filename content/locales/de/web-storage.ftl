### Gespeicherte Läufe und fehlgeschlagene Downloads.

web-clusters = Alle Cluster
web-my-cluster = Mein Cluster
web-clusters-saved = In diesem Browser gespeichert
web-clusters-unchanged = Noch keine Änderungen zu speichern
web-clusters-save = Als Datei speichern
web-clusters-intro = Diese Cluster sind in diesem Browser gespeichert. Wähle einen Namen aus, um ihn zu ändern, und lade herunter, was dir wichtig ist. Ein Download ist deine eigene Sicherung, mit deinen Entwürfen und Notizen. Um einen Cluster weiterzugeben, verwende „Teilen“.
web-clusters-empty = Es gibt noch keine gespeicherten Cluster. Ein Cluster wird in diesem Browser gespeichert, sobald du ihn änderst.
web-clusters-unavailable = Der Speicher dieses Browsers ist voll oder deaktiviert. Lade deine Cluster herunter, bevor du den Tab schließt.
web-clusters-name = Name des Clusters
web-clusters-untitled = Unbenannter Cluster
web-clusters-open-now = In diesem Tab geöffnet
web-clusters-saving = Wird gespeichert …
web-clusters-unsaved = Nicht gespeichert
web-clusters-downloaded = Nur heruntergeladen
web-clusters-earlier = Von einer früheren Version gespeichert
web-clusters-open = Öffnen
web-clusters-download = Herunterladen
web-clusters-delete = Löschen
web-clusters-confirm = Endgültig löschen
web-clusters-cancel = Abbrechen

web-notice-save-failed = Dein Cluster kann nicht gespeichert werden, weil der Speicher dieses Browsers voll oder deaktiviert ist.
web-notice-save-failed-earlier = Ein Cluster, den du verlassen hast, kann in diesem Browser nicht gespeichert werden.
web-notice-save-failed-several = { $count } deiner Cluster können in diesem Browser nicht gespeichert werden. Speichere jeden als Datei.
web-notice-save-stalled = Der Speicher dieses Browsers antwortet nur langsam. Orrery versucht weiter, deinen Cluster zu speichern. Speichere ihn zur Sicherheit als Datei.
web-notice-too-long = Dieser Lauf ist jetzt zu lang für einen Link, der bis zu 24 Stunden Clusterzeit und 200.000 Zeichen fasst. Speichere ihn als Datei, um ihn zu teilen.
web-notice-output-full = Das Terminal hat mehr Ausgabe, als ein Lauf speichern kann. Ab jetzt verdrängt neue Ausgabe die älteste. Vorher herunterladen?
web-notice-output-earlier = Ein früherer Lauf hatte mehr Terminalausgabe, als er speichern konnte. Herunterladen?
web-notice-resumed-earlier = Bei { $at } mit allen deinen Befehlen wiederhergestellt. Die Uhr war bis etwa { $reached } weitergelaufen, was für eine Wiederholung zu lang ist.
web-notice-resumed-different = Die Befehle wurden bis { $at } wiederholt. Eine andere Version von Orrery hat sie gespeichert. { $differences }
web-notice-offline-ready = Orrery funktioniert in diesem Browser jetzt auch offline.
web-notice-download-failed = Ein Teil von Orrery konnte nicht heruntergeladen werden. Prüfe deine Verbindung und versuche es erneut.
web-notice-download-retrying = Ein Teil des Simulators konnte nicht heruntergeladen werden, daher wartet der Cluster. Orrery versucht es weiter. Prüfe deine Verbindung oder lade die Seite neu.
web-notice-download-done = Der Download ist abgeschlossen, und der Cluster läuft wieder.

web-outdated-title = Orrery muss neu geladen werden
web-outdated-explanation = Auf dieser Website fehlt eine Datei, die dieser Tab braucht, meist weil Orrery aktualisiert wurde.
web-outdated-keeps = Dein Cluster bleibt beim Neuladen erhalten.
web-outdated-may-lose = Dieser Browser kann deine Arbeit nicht speichern. Sie kann beim Neuladen verloren gehen.
web-outdated-repeat = Deinen letzten Befehl musst du eventuell wiederholen.
web-outdated-reload = Jetzt neu laden
web-outdated-later = Später

web-remote = Von Adresse öffnen
web-open = Öffnen
web-open-intro = Öffne Manifeste, ein Helm-Chart, einen gespeicherten Cluster, eine Lektion, Folien oder eine Szene. Du kannst sie auch auf die Seite ziehen. Nichts wird hochgeladen.
web-open-file = Datei auswählen
web-open-folder = Ordner auswählen
web-remote-address = Adresse der Datei
web-remote-intro = Gib die HTTPS-Adresse eines Repositorys oder Ordners auf GitHub, eines Archivs, einer Markdown-Datei, einer Lektion, eines Szenarios, eines Kurses oder eines Kubernetes-Manifests ein.
web-remote-consent = Diese Datei liegt auf { $host }. Dieser Host und jeder, zu dem er weiterleitet, sieht deine IP-Adresse. Orrery sendet keine Cookies oder Zugangsdaten und führt die Datei nur im Simulator aus.
web-remote-consent-title = Downloads von { $host } erlauben?
web-remote-loading = Wird heruntergeladen …
web-remote-open = Adresse öffnen
web-remote-allow = Von { $host } herunterladen
web-remote-badge = Badge kopieren
web-remote-waiting =
    { $state ->
        [unanswered] { $host } ist nicht erreichbar oder begrenzt die Anfragen aus deinem Netzwerk.
        [slow] Der Download von { $host } stockt.
        [status] { $host } ist vorübergehend nicht verfügbar.
       *[other] { $host } begrenzt die Anfragen aus deinem Netzwerk.
    } Neuer Versuch in { $seconds } s …
web-remote-retry-in =
    { $minutes ->
        [one] Versuche es in 1 Minute erneut.
       *[other] Versuche es in { $minutes } Minuten erneut.
    }
web-remote-retry-later = Versuche es später erneut.
web-remote-error = { $state ->
    [limited] GitHub erlaubt 60 API-Anfragen pro Stunde und IP-Adresse, und dein Netzwerk hat sie aufgebraucht. { $retry }
    [throttled] { $host } begrenzt die Anfragen aus deinem Netzwerk. { $retry }
    [unanswered] Entweder ist { $host } nicht erreichbar, oder der Host begrenzt die Anfragen aus deinem Netzwerk. Der Browser unterscheidet das nicht. Prüfe deine Verbindung oder versuche es später erneut.
    [address] Die Adresse muss mit https:// beginnen und darf keinen Benutzernamen und kein Passwort enthalten.
    [off] Diese Website öffnet keine Dateien von { $host }. Lade die Datei selbst herunter und zieh sie auf die Seite.
    [status] { $host } hat mit Status { $status } geantwortet. Prüfe die Adresse und ob die Datei öffentlich ist.
    [large] Die Datei ist größer als die erlaubten 3 MB.
    [slow] { $host } hat 20 Sekunden lang nichts gesendet. Versuche es später erneut.
    [raw] Diese Adresse bezeichnet keine einzelne Rohdatei. Öffne die Datei auf GitHub, wähle „Raw“ und verwende diese Adresse.
    [html] Diese Adresse ist eine Webseite und keine YAML-Datei. Verwende die Adresse der Rohdatei.
    [cors] Der Browser konnte die Datei nicht lesen. Entweder ist { $host } nicht erreichbar, oder der Host erlaubt anderen Websites das Lesen nicht (CORS); dafür muss er den Header „Access-Control-Allow-Origin: *“ senden. Du kannst die Datei selbst herunterladen und auf die Seite ziehen.
   *[other] { web-notice-download-failed }
}
