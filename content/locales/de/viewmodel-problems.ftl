### The Problems list and the Resources table.

## Titles. Those that Kubernetes provides, such as ImagePullBackOff, aren't translated.

problem-summary = { $object }: { $title }.
problem-summary-no-service = { $caller } ruft Service { $name } auf, der nicht existiert.
problem-component-on-node = { $component } auf { $node }
problem-stopped = Läuft nicht
problem-unreachable = Nicht erreichbar
problem-powered-off = Ausgeschaltet
problem-kubelet-stopped = kubelet läuft nicht
problem-stuck = Hängt in Terminating
problem-stuck-in = Hängt in { $word }
problem-readiness = Readiness-Probe schlägt fehl
problem-probe-port = Falscher Probe-Port
problem-unready = Läuft, aber nicht bereit
problem-pods-not-created = Pods nicht erstellt
problem-no-endpoints = Keine Endpoints
problem-target-port = Falscher targetPort
problem-missing-backend = Backend fehlt
problem-no-controller = Kein Ingress-Controller
problem-bad-certificate = Ungültiges TLS-Zertifikat
problem-denied = Aufrufe blockiert
problem-dns-denied = DNS-Anfragen blockiert
problem-missing-service = Service nicht gefunden
problem-service-deleted = Service gelöscht
problem-wrong-port = Ruft einen falschen Port auf
problem-missing-config = { $kind } nicht gefunden
problem-no-certificate = TLS-Secret fehlt

## Causes.

problem-api-server = kubectl und die Controller können keine Objekte lesen oder ändern. Laufende Pods laufen weiter.
problem-etcd = Dieses etcd-Mitglied nimmt nicht an Schreibvorgängen teil. Ohne Quorum kann der API-Server keine Änderungen speichern.
problem-scheduler = Neue Pods bleiben Pending. Laufende Pods laufen weiter.
problem-controller-manager = Kein Controller arbeitet: Verlorene Pods werden nicht ersetzt, Rollouts und Endpoints ändern sich nicht.
problem-cloud = Cloud-Ressourcen wie Load Balancer und Nodes werden weder erstellt noch aktualisiert.
problem-kube-proxy = Die iptables-Regeln des Nodes folgen Änderungen an Services und Endpoints nicht mehr.
problem-progress-deadline = Der Rollout kam innerhalb von progressDeadlineSeconds ({ $seconds } s) nicht voran.
problem-scaled-to-zero = Der Selector passt zu den Pods von { $kind } { $name }, das auf 0 skaliert ist.
problem-port-closed = Der targetPort des Service ist { $port }, aber seine Pods lauschen dort nicht.
problem-probe-port-closed = Die Readiness-Probe prüft Port { $port }, aber Container { $name } lauscht auf { $actual }.
problem-no-service = Der Backend-Service { $name } existiert nicht.
problem-no-port = Der Backend-Service { $name } hat keinen Port { $port }.
problem-no-class = Die IngressClass { $name } existiert nicht, daher bedient kein Controller diesen Ingress.
problem-unserved = Kein Ingress-Controller hat eine Adresse für diesen Ingress veröffentlicht. Prüfe, ob einer installiert ist und ob ingressClassName seine Klasse nennt.
problem-policy = { $rules }. Blockierte Verbindungen laufen in einen Timeout.
problem-policy-dns = { $rules }. Ohne Egress zum DNS können Pods keine Namen auflösen.
problem-call-configured = { $source ->
    [command] Der Befehl des Containers ruft { $address } auf.
   *[other] Die Pods rufen { $address } auf, laut { $source }.
}
problem-call-observed = Die Pods senden Anfragen an { $address }.
problem-call-no-service = Der Service { $name } existiert nicht.
problem-call-no-port = Der Service { $name } hat diesen Port nicht.
problem-unexposed = Service { $name } wurde gelöscht, und kein anderer Service wählt diese Pods aus. Clients, die seinen DNS-Namen nutzen, können sich nicht verbinden.
problem-no-config = { $kind } { $name } existiert nicht. Laufende Container behalten ihre Werte, aber neue können nicht starten.
problem-no-secret = Das TLS-Secret { $name } existiert nicht.

## Impacts.

problem-impact-own-pods = { $count ->
    [one] 1 Pod ist betroffen
   *[other] { $count } Pods sind betroffen
}
problem-impact-pod = { $object } ist betroffen
problem-impact-pods = { $count ->
    [one] 1 Pod von { $object } ist betroffen
   *[other] { $count } Pods von { $object } sind betroffen
}
problem-impact-missing-pods = { $count ->
    [one] 1 Pod fehlt
   *[other] { $count } Pods fehlen
}
problem-impact-rollout = { $ready ->
    [0] Der Rollout stockt, kein Pod ist bereit
    [one] Der Rollout stockt, 1 Pod ist bereit
   *[other] Der Rollout stockt, { $ready } Pods sind bereit
}
problem-impact-metrics = HPA { $name } hat keine Metriken
problem-impact-autoscaling = { $kind } { $name } wird nicht automatisch skaliert
problem-impact-service = Service { $name } hat keine bereiten Endpoints
problem-impact-caller = { $caller } hängt von { $name } ab
problem-impact-call = { $caller } kann { $name } nicht aufrufen
problem-impact-config = { $workload } braucht { $name }
problem-impact-route = { $object } leitet an einen gestörten Service weiter

## The Resources table.

resources-unknown-kind = Der Cluster kennt { $kind } nicht. Wähle ein Kind aus der Liste.
resources-bad-selector = Der Label-Selector ist ungültig: { $error }
