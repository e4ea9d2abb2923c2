## The Tutorial panel

web-tutorial-as-manifests = Als Manifeste öffnen
web-tutorial-open = Als Tutorial lesen
web-tutorial-contents = Kursinhalt
web-tutorial-chapters = Kapitel
web-tutorial-files = Dateien
web-tutorial-position = Kapitel { $number } von { $count }
web-tutorial-other-page = Verlinkte Seite
web-tutorial-chapter-finished = Abgeschlossen
web-tutorial-next = Weiter: { $title }
web-tutorial-finish = Kapitel abschließen
web-tutorial-finished = Du hast { $done } von { $count } Kapiteln abgeschlossen.
web-tutorial-third-party = Dieser Kurs gehört nicht zu Orrery. Deine Änderungen bleiben in diesem Browser.
web-tutorial-copy-link = Kurslink kopieren
web-tutorial-link-limit = GitHub lässt pro Stunde höchstens 60 Personen aus einem Netzwerk diesen Link öffnen. Veröffentliche für mehr eine Website mit „orrery course build“.
web-tutorial-retry = Erneut versuchen
web-tutorial-found-file = Verwendet { $path } für { $name }.
web-tutorial-uses-file = Verwendet { $name } aus dem Text. Mit „Im Editor öffnen“ kannst du die Datei ändern.
web-tutorial-expected = Erwartete Ausgabe
web-tutorial-fill-in = Ausfüllen
web-tutorial-fill-in-hint = In die Eingabezeile übernehmen, um dort den Platzhalter zu ersetzen
web-tutorial-inline-hint = Diesen Befehl in die Eingabezeile übernehmen
web-tutorial-image = [Bild: { $name }]
web-tutorial-images-question = Dieses Kapitel hat Bilder auf { $hosts }. Werden die Bilder des Kurses angezeigt, sieht jeder Host, den er verwendet, die IP-Adresse und erhält möglicherweise seine eigenen Cookies.
web-tutorial-images-allow = Bilder des Kurses anzeigen

## The course check

web-tutorial-check = Kurs prüfen
web-tutorial-check-hint = Die Befehle aller Kapitel in einem eigenen Cluster abspielen und auflisten, welche fehlschlagen oder sich nicht abspielen lassen
web-tutorial-check-title = Kursprüfung
web-tutorial-check-close = Zurück zum Kapitel
web-tutorial-check-downloading = Die Dateien des Kurses werden geladen…
web-tutorial-check-progress = { $done } von { $count } Kapiteln abgespielt…
web-tutorial-check-done = Die Kapitel wurden der Reihe nach in einem eigenen Cluster abgespielt, ohne Downloads. Die Ausgabe wird nicht mit dem Text verglichen.
web-tutorial-check-starter-hint = Eine orrery.yaml im Ordner des Kurses kann Plattform und Kapitel festlegen und die eigenen Images des Kurses beschreiben.
web-tutorial-check-starter = Vorlage für orrery.yaml öffnen
web-tutorial-check-incomplete = Die Prüfung ist nicht bestanden, weil sich Teile des Kurses nicht lesen oder abspielen ließen.
web-tutorial-check-partial = Unvollständig
web-tutorial-check-nothing = Nichts auszuführen
web-tutorial-check-line = Zeile { $line }
web-tutorial-check-note = Hinweis
web-tutorial-check-notes = { $count ->
    [one] 1 Hinweis
   *[other] { $count } Hinweise
}
web-tutorial-check-entry = { $kind ->
    [failed] Fehlgeschlagen
    [stuckPod] Hängt
   *[notPlayed] Nicht abgespielt
}
web-tutorial-check-count = { $kind ->
    [ran] { $count } ausgeführt
    [failed] { $count } fehlgeschlagen
    [stuckPod] { $count } hängen geblieben
   *[notPlayed] { $count } nicht abgespielt
}

## Scenes beside the text, and presenting it

web-notes-present = Notizen präsentieren
web-notes-edit-copy = Kopie bearbeiten
web-notes-edit-file = { $path } bearbeiten
web-notes-previous = Zurück: { $title }
web-notes-live-scene = Live-Szene
web-notes-scene-menu = Szene
web-notes-scene = Szene: { $title }
web-notes-show-scene = Szene zeigen
web-notes-own-cluster = Eigener Cluster
web-notes-scene-failed = Die Szene wurde abgebrochen oder konnte nicht geladen werden. Der eigene Cluster ist nicht betroffen.
web-notes-image-live = Live gezeigt; { $name } fehlt
web-notes-image-missing = { $name } fehlt
web-notes-topic = { $name ->
    [cluster] Cluster
    [api-server] API-Server
    [controller-manager] Controller Manager
    [scheduler] Scheduler
    [cloud-controller-manager] Cloud Controller Manager
    [etcd] etcd
    [kubelet] kubelet
    [kube-proxy] kube-proxy
    [labels] Labels und Selektoren
    [pod] Pod
    [deployment] Deployment
    [daemonset] DaemonSet
    [statefulset] StatefulSet
    [job] Job und CronJob
    [service] Service
    [ingress] Ingress
    [configmap] ConfigMap
    [secret] Secret
    [storage] Volumes und Claims
   *[namespace] Namespace
    [containers] Container und Images
    [manifests] Manifeste
    [probes] Probes
    [resources] Requests und Limits
    [service-types] Service-Typen
    [autoscaling] Autoscaling
    [network-policy] NetworkPolicy
    [rbac] RBAC
}
