### The inspector: summaries, related objects and actions.

## Headings and values of the summary.

inspect-related = Zugehörige Objekte
inspect-metadata = Metadaten
inspect-unscheduled = noch nicht zugewiesen
inspect-container-not-started = nicht gestartet
inspect-container-ready = bereit
inspect-placement = Platzierung
inspect-containers = Container
inspect-container-waiting = wartet ({ $reason })
inspect-container-terminated = beendet mit Exit-Code { $code } ({ $reason })
inspect-container-running = läuft
inspect-container-unknown = unbekannt
inspect-power-on = an
inspect-power-off = aus
inspect-connected = verbunden
inspect-partitioned = getrennt
inspect-node = Node-Details
inspect-allocatable = Zuteilbare Ressourcen
inspect-networking = Netzwerk
inspect-affected = Von einem Problem betroffen
inspect-deleted = Dieses Objekt ({ $kind }) existiert nicht mehr.
inspect-not-found = Dieses Objekt ({ $kind }) existiert nicht.
inspect-state-deleted = Gelöscht
inspect-state-not-found = Nicht gefunden
inspect-on-node = { $kind } auf { $node }
inspect-in-namespace = { $kind } in { $namespace }
inspect-in-namespace-on-node = { $kind } in { $namespace } auf { $node }
inspect-verdict-nodes = { $count ->
    [0] Alle Nodes
    [one] 1 Node
   *[other] { $count } Nodes
}

## Actions, and what to expect from the destructive ones.

object-action-delete-owned-effect = { $kind } { $name } erstellt Ersatz.
object-action-delete-dependent-effect = Die Objekte, die ihm gehören, werden mitgelöscht. { $kind } { $name } erstellt es neu, wenn es noch gebraucht wird.
object-action-delete-mirror-effect = Das ist nur der Mirror-Pod eines statischen Pods. Dessen Container laufen weiter, und das kubelet erstellt den Mirror-Pod neu.
object-action-delete-ended-effect = Der Pod ist schon beendet, also verschwinden nur sein Status und seine Logs.
object-action-delete-unreachable-effect = Der Pod bleibt in Terminating, bis das kubelet seines Nodes zurück ist. Ein StatefulSet oder DaemonSet ersetzt ihn vorher nicht.
object-action-delete-built-in-effect = Die Control Plane erstellt das Objekt neu.
object-action-delete-pvc-effect = Der PVC bleibt, solange ein Pod ihn nutzt. Danach wird er samt Volume gelöscht, außer die Reclaim Policy ist Retain.
object-action-delete-effect = Die Objekte, die ihm gehören, werden mitgelöscht, und kein Controller erstellt es neu.
object-action-delete = Löschen
object-action-open = Öffnen
object-action-open-address = { $address } öffnen
object-action-logs = Logs anzeigen
object-action-kill-effect = Das kubelet startet den Container neu. Der Pod behält Namen, Node und IP-Adresse.
object-action-kill-for-good-effect = Das kubelet startet den Container nicht neu, weil restartPolicy Never ist.
object-action-kill = Prozess beenden
object-action-relabel-effect = Der Pod passt nicht mehr zum ReplicaSet, das Ersatz erstellt. Services mit diesem Label im Selector leiten nicht mehr zu ihm.
object-action-relabel = Label ändern
object-action-scale-up = Hochskalieren
object-action-scale-down = Herunterskalieren
object-action-restart = Pods neu starten
object-action-bad-image-effect = Die neuen Pods scheitern mit ErrImagePull.
object-action-bad-image = Nicht vorhandenes Image setzen
object-action-low-memory-effect = Die neuen Pods überschreiten ihr Memory-Limit (OOMKilled).
object-action-low-memory = Memory-Limit zu niedrig setzen
object-action-rolling-update-effect = Die alten laufen weiter, bis auf so viele, wie maxUnavailable erlaubt.
object-action-recreate-effect = Die Strategie Recreate löscht vorher alle alten Pods.
object-action-bad-selector-effect = Der Selector passt auf keinen Pod, also hat der Service keine Endpoints. Die Pods laufen weiter.
object-action-bad-selector = Tippfehler im Selector machen
object-action-bad-port-effect = Anfragen gehen an einen Port, auf dem die Pods nicht lauschen, und scheitern mit „connection refused“.
object-action-bad-port = Falschen targetPort setzen
object-action-uncordon = Freigeben (uncordon)
object-action-cordon-effect = Vorhandene Pods laufen weiter, aber neue bekommt der Node nur noch von DaemonSets.
object-action-cordon = Sperren (cordon)
object-action-drain-effect = Der Node wird gesperrt und seine Pods werden verdrängt, soweit PodDisruptionBudgets es erlauben. Die Pods von DaemonSets bleiben, und ein Pod ohne Controller wird nicht ersetzt.
object-action-drain = Leeren (drain)
object-action-statefulset-bad-image-effect = Der Pod mit der höchsten Ordnungszahl wird ersetzt und kann nicht starten. Der Rollout stoppt dort, die anderen Pods laufen weiter.
object-action-daemonset-bad-image-effect = Der erste neue Pod kann nicht starten, also behalten die anderen Nodes ihre alten Pods.
object-action-bad-node-selector = Unpassenden nodeSelector setzen
object-action-bad-node-selector-effect = Alle Pods werden gelöscht, und das DaemonSet meldet keinen Fehler: 0 von 0 sind bereit.
object-action-suspend = Pausieren
object-action-suspend-job-effect = Laufende Pods werden gelöscht und keine neuen erstellt. Erledigte Completions zählen weiter.
object-action-suspend-cronjob-effect = Geplante Läufe fallen ohne Warnung aus.
object-action-bad-scale-target = Tippfehler im scaleTargetRef machen
object-action-bad-scale-target-effect = Der HPA findet sein Ziel nicht, also bleibt die Zahl der Replicas bei jeder Last gleich.
object-action-bad-key = Tippfehler in einem Schlüssel machen
object-action-bad-key-effect = Laufende Pods behalten ihre Umgebungsvariablen. Ein neuer Pod, der auf den Schlüssel verweist, kann nicht starten.
object-action-swap-tls = Zertifikat und Schlüssel vertauschen
object-action-swap-tls-effect = Ein Ingress mit diesem Secret kann sein Zertifikat nicht mehr ausliefern.
object-action-cordon-volume-nodes = Nodes des Volumes sperren
object-action-cordon-volume-nodes-effect = Der Pod läuft weiter. Wenn du ihn löschst, bleibt sein Ersatz Pending, weil kein anderer Node auf das Volume zugreifen kann.
object-action-zero-quota = Pod-Quota auf 0 setzen
object-action-zero-quota-effect = Vorhandene Pods laufen weiter. Die ResourceQuota lehnt jeden neuen Pod ab, auch Ersatz.
object-action-bad-backend = Tippfehler im Backend-Service machen
object-action-bad-backend-effect = Der erste Pfad liefert 503, obwohl die Pods gesund sind.
object-action-bad-ingress-class = Nicht vorhandene IngressClass setzen
object-action-bad-ingress-class-effect = Kein Ingress-Controller wendet die Regeln an, also bekommen Clients 404.
object-action-bad-subject = Tippfehler in einem Subject machen
object-action-bad-subject-effect = Es gibt keine Fehlermeldung, aber das erste Subject verliert die Berechtigungen dieses Bindings.
object-action-no-ingress-rules = Ingress-Regeln entfernen
object-action-no-ingress-rules-effect = Eingehende Verbindungen, die nur diese Policy erlaubt hat, laufen in ein Timeout.
object-action-no-egress-rules = Egress-Regeln entfernen
object-action-no-egress-rules-effect = Ausgehende Verbindungen, die nur diese Policy erlaubt hat, laufen in ein Timeout.
object-action-bad-pod-selector = Unpassenden podSelector setzen
object-action-bad-pod-selector-effect = Die Policy gilt für keinen Pod. Pods, die keine andere Policy auswählt, erlauben jeden Verkehr.
