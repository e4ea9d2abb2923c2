### Why? explanations: which write set a value, and what caused that write.

provenance-computed = Dieser Wert steht in keinem Feld. Er wird aus dem aktuellen Zustand des Clusters berechnet.
provenance-unknown = Es ist nicht aufgezeichnet, wer diesen Wert gesetzt hat.
provenance-bad-reference = Dieser Wert lässt sich nicht erklären: { $error }.
provenance-unset = nicht gesetzt
provenance-title-deleted = { $name } wurde gelöscht
provenance-title-whole = { $field } als Ganzes
provenance-title-value = { $field } ist { $value }
provenance-actor-command = Ein Befehl
provenance-warned = { $actor } hat gewarnt: { $message }
provenance-created = { $actor } hat { $object } erstellt
provenance-deleted = { $actor } hat { $object } gelöscht
provenance-updated = { $actor } hat { $object } geändert
provenance-created-with-field = { $actor } hat { $object } samt { $field } erstellt
provenance-created-with-value = { $actor } hat { $object } mit { $field } { $value } erstellt
provenance-removed-field = { $actor } hat { $field } aus { $object } entfernt
provenance-updated-field = { $actor } hat { $field } von { $object } geändert
provenance-left-unset = { $actor } hat { $object } geschrieben, ohne { $field } zu setzen
provenance-set = { $actor } hat { $field } von { $object } auf { $value } gesetzt
provenance-changed = { $actor } hat { $field } von { $object } von { $previous } auf { $value } geändert
provenance-cause-command = { $change }. Ausgelöst durch deine Aktion:
provenance-cause-fault = { $change }. Vorausgegangen ist eine Störung:
provenance-cause-timer = { $change }. Ein Timer hat das ausgelöst.
provenance-cause-start = { $change }. Das geschah beim Einrichten des Clusters.
