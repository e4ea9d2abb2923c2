### Labels of the Shop diagram. Space is tight: keep translations about as short as the English.

shop-label-customers = Kunden
shop-label-served = { $count } bedient
shop-label-turned-away = { $count } abgewiesen
shop-label-keep = Halte
shop-label-unplug = Ausstecken
shop-label-plug = Einstecken
shop-label-unplugged = Ausgesteckt
shop-label-start = Kopie starten
shop-label-cpu = { $percent } % CPU angefordert
shop-label-cpu-short = { $percent } % CPU
shop-label-lost = Mit Node verloren
shop-label-lost-short = Verloren
shop-label-ready-failing = Bereit, mit Fehlern
shop-label-failing = Fehler
shop-label-ready-slow = Bereit, aber zu langsam
shop-label-slow = Zu langsam
shop-label-ready-refusing = Bereit, lehnt aber ab
shop-label-refusing = Lehnt ab
shop-label-waiting = Wartet auf einen Node
shop-label-volume = Volume
shop-label-empty-file = leer
shop-label-api-server = API-Server
shop-label-api-server-job = Nimmt Befehle an
shop-label-controllers = Controller-Manager
shop-label-controllers-job = Erledigt die Routine
shop-label-scheduler = Scheduler
shop-label-scheduler-job = Wählt die Nodes aus

## The plain words that replace Kubernetes' terms.

shop-label-only-computer = Computer
shop-label-computer = Computer { $number }
shop-label-address = Eine Adresse
shop-label-copies = Kopien von
shop-label-disk = Festplatte
shop-label-open = Geöffnet
shop-label-pending = Wartet
shop-label-closing = Schließt
shop-label-closed = Geschlossen
shop-label-waiting-plain = Braucht einen Computer
