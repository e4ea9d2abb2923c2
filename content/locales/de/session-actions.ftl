### Descriptions of user actions and injected faults, shown on the timeline and in the event log.

user-action-log-line = Deine Aktion: { $action }
user-action-apply = aus dem Editor anwenden
user-action-write-file = { $name } schreiben
user-action-download = { $url } herunterladen
user-action-interrupt = Befehl abbrechen
user-action-request = { $url } anfragen
user-action-edit = Änderungen im Editor speichern
user-action-input = Terminaleingabe senden
user-action-open-stream = { $path } öffnen
user-action-close-stream = Stream schließen
injected-node-off = { $node } hat keinen Strom mehr.
injected-node-on = { $node } wurde eingeschaltet.
injected-member-partitioned = { $member } wurde von den anderen etcd-Mitgliedern getrennt.
injected-member-reconnected = { $member } wurde wieder mit den anderen etcd-Mitgliedern verbunden.
injected-node-partitioned = { $node } wurde von der Control Plane getrennt.
injected-node-reconnected = { $node } wurde wieder mit der Control Plane verbunden.
injected-component-on-node = { $component } auf { $node }
injected-component-unplugged = { $component } wurde ausgesteckt.
injected-component-shut-down = { $component } wurde heruntergefahren.
injected-component-plugged-in = { $component } wurde eingesteckt.
injected-vm-stopped = Die VM von { $node } wurde gestoppt.
injected-vm-started = Die VM von { $node } wurde gestartet.
injected-vm-terminated = Die VM von { $node } wurde gelöscht.
injected-cloud-unreachable = Die API des Cloud-Providers ist nicht erreichbar.
injected-cloud-reachable = Die API des Cloud-Providers ist wieder erreichbar.
injected-process-killed = Der Prozess in { $namespace }/{ $pod } wurde beendet.

transcript-start = Befehle, die zu diesem Cluster geführt haben
transcript-answer = Befehle der Antwort
transcript-request = Anfrage an { $url } (Client: { $client })
transcript-end = Ende der wiederholten Befehle
transcript-commands-left-out = { $count ->
    [one] 1 früherer Befehl lief auch, wird aber nicht angezeigt
   *[other] { $count } frühere Befehle liefen auch, werden aber nicht angezeigt
}
transcript-lines-left-out = { $count ->
    [one] 1 frühere Zeile wird nicht angezeigt
   *[other] { $count } frühere Zeilen werden nicht angezeigt
}
transcript-command-cut = Der Rest dieses Befehls wird nicht angezeigt
