# The accessible names of the handles that several diagrams share, and the reasons why they can't work.

handle-add-replica = Ein Replikat zu { $name } hinzufügen
handle-remove-replica = Ein Replikat von { $name } entfernen
handle-no-replicas = Es gibt kein Replikat, das sich entfernen ließe.
handle-cordon = { $name } für neue Pods sperren (Cordon)
handle-uncordon = { $name } für neue Pods freigeben (Uncordon)
handle-add-label = Label { $label } zu { $name } hinzufügen
handle-remove-label = Label { $key } von { $name } entfernen
handle-selector = Selector von { $name } ändern
handle-selector-immutable = Der Selector eines Deployments ist unveränderlich. Erstelle das Deployment neu, um ihn zu ändern.
handle-selector-ignored = Ein ExternalName-Service ignoriert seinen Selector.
handle-target-port = targetPort von Port { $port } ändern
handle-path = Pfad von { $rule } ändern
handle-backend = Backend-Service von { $rule } ändern
handle-no-path = Diese Regel hat keinen Pfad, der sich ändern ließe.
handle-image = Image von { $container } ändern
handle-pause = Rollout von { $name } pausieren
handle-resume = Rollout von { $name } fortsetzen
handle-paused = Ein pausiertes Deployment lässt sich nicht zurückrollen. Setze es zuerst fort.
handle-add-probe = Readiness-Probe auf einem Port von { $container } hinzufügen
handle-remove-probe = Readiness-Probe von { $container } entfernen
object-status-deleted = Gelöscht
