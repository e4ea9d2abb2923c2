### Ursachen, Probleme und Korrekturen.

field-ref-bad-object = { $object } ist kein Objektverweis: Verwende die Form pod/default/web oder deployments.apps/default/web
field-ref-bad-path = ungültiger Feldpfad: Verwende die Form spec.containers[web].image
field-ref-unknown-kind = es gibt kein Kind { $kind }

finding-component-stopped = { $name } läuft nicht.
finding-finalizers = { $object } kann erst gelöscht werden, wenn seine Finalizer entfernt sind: { $finalizers }.
finding-init-running = Der Init-Container { $name } ist noch nicht fertig.
finding-init-server = Der Init-Container { $name } führt einen Server aus und endet daher nie. Verschiebe ihn nach containers oder mache ihn mit restartPolicy: Always zum Sidecar.
finding-supplied = { $object } hat jetzt, was dem Container fehlte, und das Kubelet versucht es erneut.
finding-job-container-running = Der Pod wird nicht fertig, solange der Container { $name } läuft.
finding-not-bound = Kein Scheduler namens { $name } hat den Pod gebunden. Falls er in einem Pod läuft, helfen dessen Logs weiter.
finding-no-such-scheduler = Kein Scheduler heißt { $name }.
finding-node-down = Das kubelet von { $node } meldet nicht, dass der Node bereit ist.
finding-pod-node-down = Der Node { $node } des Pods ist ausgefallen oder existiert nicht.
finding-probe-pending = Die { $probe } des Containers { $name } war noch nicht erfolgreich.
finding-readiness-gate = Kein Controller hat die Condition { $condition } auf True gesetzt.
finding-request-ended = Die Anfrage endete hier: { $hop }.

health-command = Der Befehl „{ $command }“ ist fehlgeschlagen. { $error }
health-condition = { $object } hat die Condition { $condition }. { $message }
health-log = In den letzten Logzeilen des Containers { $name } im Pod { $pod } steht: { $line }
health-no-endpoints = { $object } hat keine bereiten Endpoints für Port { $port }.
health-no-proxy = Auf { $node } läuft kube-proxy nicht, daher können die iptables-Regeln dort veraltet sein.
health-no-quorum = Die etcd-Mitglieder haben kein Quorum. Der API-Server kann daher keine Objekte lesen oder speichern, und jeder Status kann veraltet sein.
health-not-observed = Kein Controller hat einen Status zur aktuellen Spec von { $object } gemeldet.
health-request = Eine Anfrage an { $target } ist fehlgeschlagen: { $outcome }
health-request-api-server = Eine Anfrage vom API-Server an { $target } ist fehlgeschlagen: { $outcome }
health-request-from = Eine Anfrage von Pod { $pod } an { $target } ist fehlgeschlagen: { $outcome }
health-restarted = Container { $name } von Pod { $pod } wurde neu gestartet.
health-unsettled = { $object } hat den gewünschten Zustand nicht erreicht.
health-warning = Zu { $name } gibt es ein aktuelles Warning-Event: { $message }

problem-api-server = kubectl und die Controller können keine Objekte lesen oder ändern. Laufende Pods laufen weiter.
problem-bad-certificate = Ungültiges TLS-Zertifikat
problem-call-configured = { $source ->
    [command] Der Befehl des Containers ruft { $address } auf.
   *[other] Die Pods rufen { $address } auf, laut { $source }.
}
problem-call-no-port = Der Service { $name } hat diesen Port nicht.
problem-call-no-service = Der Service { $name } existiert nicht.
problem-call-observed = Die Pods senden Anfragen an { $address }.
problem-cloud = Cloud-Ressourcen wie Load Balancer und Nodes werden weder erstellt noch aktualisiert.
problem-component-on-node = { $component } auf { $node }
problem-containerd = containerd, die Container-Runtime, ist gestoppt. Vorhandene Container laufen weiter, aber keiner wird gestartet oder gestoppt. Das simulierte kubelet beendet sich, bis containerd wieder läuft. Ein echtes bleibt aktiv und meldet „container runtime is down“.
problem-containerd-stopped = containerd läuft nicht
problem-controller-manager = Kein Controller arbeitet: Verlorene Pods werden nicht ersetzt, Rollouts und Endpoints ändern sich nicht.
problem-denied = Aufrufe blockiert
problem-dns-denied = DNS-Anfragen blockiert
problem-etcd = Dieses etcd-Mitglied nimmt nicht an Schreibvorgängen teil. Ohne Quorum kann der API-Server keine Änderungen speichern.
problem-etcd-stopped = Der API-Server erreicht etcd nicht. kubectl und die Controller können daher keine Objekte lesen oder ändern. Laufende Pods laufen weiter.
problem-forbidden = API-Anfragen verboten
problem-kube-proxy = Die iptables-Regeln des Nodes folgen Änderungen an Services und Endpoints nicht mehr.
problem-kubelet-stopped = kubelet läuft nicht
problem-missing-backend = Backend fehlt
problem-missing-config = { $kind } nicht gefunden
problem-missing-service = Service nicht gefunden
problem-no-certificate = TLS-Secret fehlt
problem-no-class = Die IngressClass { $name } existiert nicht, daher bedient kein Controller diesen Ingress.
problem-no-config = { $kind } { $name } existiert nicht. Laufende Container behalten ihre Werte, aber neue können nicht starten.
problem-no-controller = Kein Ingress-Controller
problem-no-gateway-controller = Kein Gateway-Controller
problem-no-gateway-class = Die GatewayClass { $name } existiert nicht, daher bedient kein Controller dieses Gateway.
problem-empty-secret = Das TLS-Secret { $name } enthält kein gültiges Zertifikat.
problem-no-endpoints = Keine Endpoints
problem-no-port = Der Backend-Service { $name } hat keinen Port { $port }.
problem-no-secret = Das TLS-Secret { $name } existiert nicht.
problem-no-service = Der Backend-Service { $name } existiert nicht.
problem-pods-not-created = Pods nicht erstellt
problem-policy = { $rules }. Blockierte Verbindungen laufen in einen Timeout.
problem-policy-dns = { $rules }. Ohne Egress zum DNS können Pods keine Namen auflösen.
problem-port-closed = Der targetPort des Service ist { $port }, aber seine Pods lauschen dort nicht.
problem-powered-off = Ausgeschaltet
problem-probe-port = Falscher Probe-Port
problem-progress-deadline = Der Rollout kam innerhalb von progressDeadlineSeconds ({ $seconds } s) nicht voran.
problem-readiness = Readiness-Probe schlägt fehl
problem-scaled-to-zero = Der Selector passt zu den Pods von { $kind } { $name }, das auf 0 skaliert ist.
problem-requests = Anfragen schlagen fehl
problem-requests-twice = Anfragen sind zweimal fehlgeschlagen
problem-scheduler = Neue Pods bleiben Pending. Laufende Pods laufen weiter.
problem-stopped = Läuft nicht
problem-unsettled = { $label }: { $symptom }
problem-not-ready = Nicht bereit
problem-paused = Rollout pausiert
problem-unfinished = Noch nicht im gewünschten Zustand
problem-refused = Verbindung abgelehnt
problem-left-behind = Dateien auf anderem Node
problem-stuck = Hängt in Terminating
problem-stuck-in = Hängt in { $word }
problem-pod-stuck = Pod hängt in Terminating
summary-problem-no-endpoints = Service { $name } hat keine bereiten Endpoints.
summary-problem-no-service = { $caller } ruft Service { $name } auf, der nicht existiert.
summary-problem-port-closed = Service { $name } hat targetPort { $port }, aber dort lauscht kein Pod.
summary-problem-shadowed = { $kind } { $place ->
    [same] { $name }
   *[other] in { $namespace }
} erhält diese Anfragen.
problem-shadowed = Ein anderer Ingress erhält die Anfragen
problem-target-port = Falscher targetPort
problem-title-service-deleted = Service gelöscht
problem-too-wide = Selector zu weit gefasst
problem-unexposed = Service { $name } wurde gelöscht, und kein anderer Service wählt diese Pods aus. Clients, die seinen DNS-Namen nutzen, können sich nicht verbinden.
problem-unreachable = Nicht erreichbar
problem-unready = Läuft, aber nicht bereit
problem-unserved = Kein Ingress-Controller hat eine Adresse für diesen Ingress veröffentlicht. Prüfe, ob einer installiert ist und ob ingressClassName seine Klasse nennt.
problem-wrong-port = Ruft einen falschen Port auf
problem-subject = { $part ->
    [pod] Ein Pod von { $object }
   *[whole] { $object }
}
summary-problem = { $symptom ->
    [ImagePull] { problem-subject } kann sein Image nicht laden: { $title }.
    [Configuration] { problem-subject } kann nicht starten: { $title }.
    [Crash] { problem-subject } läuft nicht dauerhaft: { $title }.
    [Unscheduled] { problem-subject } kann nicht eingeplant werden.
    [StuckCreating] { problem-subject } ist nicht gestartet: { $title }.
    [NotReady] { problem-subject } ist nicht bereit: { $title }.
    [Failed] { problem-subject } ist fehlgeschlagen: { $title }.
    [StuckDeleting] { problem-subject } hängt in Terminating fest.
    [PodsNotCreated] { problem-subject } konnte nicht alle Pods erstellen.
    [RolloutStalled] Der Rollout von { $object } stockt: { $title }.
    [NotScaling] { problem-subject } kann nicht skalieren: { $title }.
    [Unbound] { problem-subject } hat kein Volume: Der Status ist { $title }.
    [NoTraffic] { problem-subject } schickt manche Anfragen an Pods, die nicht lauschen.
    [Unserved] { problem-subject } funktioniert nicht: { $title }.
    [MissingBackend] { problem-subject } leitet an ein Backend weiter, das nicht existiert.
    [MissingBackendPort] { problem-subject } leitet an einen Port weiter, den der Backend-Service nicht hat.
    [Certificate] { problem-subject } hat kein gültiges TLS-Zertifikat.
    [CallDenied] { problem-subject } blockiert Verkehr, den die Anwendung braucht.
    [CallToWrongPort] { problem-subject } ruft einen Port auf, den der Service nicht hat.
    [MissingReference] { problem-subject } kann keine neuen Pods starten: { $title }.
    [ServiceDeleted] Der Service von { $object } wurde gelöscht.
    [RequestsFail] Anfragen von { $object } sind fehlgeschlagen.
    [FilesLeftBehind] { problem-subject } hat Dateien auf einem anderen Node als seine Pods.
    [NodePressure] { problem-subject } meldet { $title }.
   *[other] { problem-subject }: { $title }.
}
summary-problem-missing = { $object } braucht { $missing }, aber dieses Objekt existiert nicht.
summary-problem-component = { $component ->
    [etcd] etcd ist ausgefallen: Der API-Server antwortet nicht, aber Pods laufen weiter.
    [kube-apiserver] Der API-Server ist ausgefallen: Nichts ändert sich, aber Pods laufen weiter.
    [kube-scheduler] Der Scheduler ist ausgefallen: Neue Pods bleiben Pending, die anderen laufen.
    [kube-controller-manager] Der Controller Manager ist ausgefallen: Verlorene Pods werden nicht ersetzt.
    [kube-proxy] kube-proxy auf { $node } ist ausgefallen: Die Regeln dort bleiben unverändert.
   *[other] { $component } ist ausgefallen.
}
summary-problem-etcd-member = { $name } ist ausgefallen: etcd behält das Quorum mit { $left } von { $all } Mitgliedern.
summary-problem-etcd-quorum = etcd hat kein Quorum ({ $left } von { $all }): Schreiben scheitert, aber Pods laufen weiter.
summary-problem-node = { $state ->
    [powered-off] { $name } hat keinen Strom, und die Control Plane weiß es noch nicht.
    [partitioned] { $name } ist nicht erreichbar, und die Control Plane weiß es noch nicht.
    [kubelet-stopped] Das kubelet von { $name } läuft nicht, und die Control Plane weiß es noch nicht.
    [containerd-stopped] containerd auf { $name } läuft nicht, und die Control Plane weiß es noch nicht.
   *[lost] { $name } ist ausgefallen: Sein Status ist NotReady.
}
summary-problem-nodes = { $name } und { $others ->
    [one] 1 weiterer Node
   *[other] { $others } weitere Nodes
} sind ausgefallen.
summary-problem-zone = { $name } und { $others ->
    [one] 1 weiterer Node sind ausgefallen, beide
   *[other] { $others } weitere Nodes sind ausgefallen, alle
} in Zone { $zone }.

problem-impact-autoscaling = { $kind } { $name } wird nicht automatisch skaliert
problem-impact-call = { $caller } kann { $name } nicht aufrufen
problem-impact-caller = { $caller } hängt von { $name } ab
problem-impact-claim = PVC { $name } bleibt Pending, bis sein Pod erstellt ist
problem-impact-config = { $workload } braucht { $name }
problem-impact-metrics = HPA { $name } hat keine Metriken
problem-impact-missing-pods = { $count ->
    [one] 1 Pod fehlt
   *[other] { $count } Pods fehlen
}
problem-impact-own-pods = { $count ->
    [one] 1 Pod ist betroffen
   *[other] { $count } Pods sind betroffen
}
problem-impact-pod = { $object } ist betroffen
problem-impact-pods = { $count ->
    [one] 1 Pod von { $object } ist betroffen
   *[other] { $count } Pods von { $object } sind betroffen
}
problem-impact-rollout = { $ready ->
    [0] Der Rollout stockt, kein Pod ist bereit
    [one] Der Rollout stockt, 1 Pod ist bereit
   *[other] Der Rollout stockt, { $ready } Pods sind bereit
}
problem-impact-route = { $object } leitet an einen gestörten Service weiter
problem-impact-same-cause = { $object } ist ebenfalls betroffen: { $title }
problem-impact-service = Service { $name } hat keine bereiten Endpoints

reference-labels = { $part ->
    [pods] Die Pods von { $object } haben
   *[whole] { $object } hat
} { $count ->
    [one] das Label
   *[other] die Labels
} { $labels }.
reference-labels-elsewhere = Der Selektor würde auf Pods im Namespace { $namespace } passen, gilt dort aber nicht.
reference-listeners = Die Listener des Gateways und ihre Ports: { $names }.
reference-no-key = { $object } hat keinen Schlüssel { $name }.
reference-no-listener = { $object } hat keinen Listener { $name }.
reference-no-match = In { $field } passt der Selektor { $selector } auf kein Objekt der Art { $kind }.
reference-no-namespace = In { $field } passt der Selektor { $selector } auf keinen Namespace. Ein namespaceSelector liest die Labels von Namespaces, nicht ihre Namen oder Pods.
reference-no-node = In { $field } hat kein Node ein Label, das zu { $selector } passt.
reference-no-object = { $holder } verweist auf { $object }, aber dieses Objekt existiert nicht.
reference-no-port = { $object } hat keinen Port { $name }.
reference-no-probe-port = Die Probe läuft nie, weil ihr Container keinen Port namens { $name } hat.
reference-objects = { $count ->
    [one] Es gibt aber { $kind } { $names }.
   *[other] Es gibt aber die { $kinds } { $names }.
}
reference-other-namespace = Ein solches Objekt gibt es im Namespace { $namespace }.
reference-port-names = { $count ->
    [one] Der einzige benannte Port ist { $names }.
   *[other] Zu den benannten Ports gehören { $names }.
}

why-admission-missing = Pods können nicht erstellt werden: { $object } existiert nicht.
why-admission-pod-security = Pods können nicht erstellt werden: Sie verletzen das Pod-Security-Level des Namespace { $namespace }.
why-admission-quota = { $kind }s können nicht erstellt werden: Sie würden die ResourceQuota { $quota } überschreiten.
why-admission-quota-retry = ResourceQuota { $quota } steht nicht mehr im Weg. Der Controller versucht es nach seinem Back-off erneut.
why-admission-raise-quota = Quota erhöhen
why-admission-resources = Pods können nicht erstellt werden: ResourceQuota { $quota } verlangt Requests oder Limits.
why-admission-set-resources = Fehlende Ressourcen setzen

why-assumed = Das kann an einer Annahme von Orrery über das Image liegen.
why-command-ignored = Die Shell in Container { $name } führt nur den ersten Eintrag nach -c aus und ignoriert „{ $word }“. Schreibe das ganze Skript in einen Eintrag.
why-command-no-script-flag = Die Shell in Container { $name } nimmt ihr Argument als Dateinamen. Setze -c vor ein Skript.
why-command-flag = command ersetzt den Entrypoint des Images, daher nimmt Container { $name } { $word } als sein Programm. Schreibe Flags in args.
why-command-one-word = Container { $name } nimmt „{ $word }“ als Ganzes für den Namen seines Programms. Mache jedes Wort zu einem Listeneintrag oder führe die Zeile mit sh -c aus.
why-command-operator = Container { $name } führt seinen Befehl ohne Shell aus, daher ist { $word } nur ein Argument. Führe die Zeile mit sh -c aus.
why-command-variable = Container { $name } hat keine Shell, die ${ $variable } in seiner Befehlszeile ersetzt. Schreibe $({ $variable }), das Kubernetes ersetzt, oder führe die Zeile mit sh -c aus.
why-assumed-for = Annahme für { $kind } { $name }: { $message }
why-unchecked = Orrery kennt den Inhalt von { $images } nicht und konnte daher nicht prüfen, welche Befehle, Dateien, Ports und HTTP-Pfade es dort gibt oder wie viel Speicher und welche Einstellungen das Programm braucht.

why-certificate-expired = Das TLS-Zertifikat für { $host } ist seit { $days ->
    [one] 1 Tag
   *[other] { $days } Tagen
} abgelaufen.
why-certificate-not-yet-valid = Das TLS-Zertifikat für { $host } wird erst in { $days ->
    [one] 1 Tag
   *[other] { $days } Tagen
} gültig.
why-certificate-wrong-name = Das TLS-Zertifikat von { $host } wurde für { $name } ausgestellt.

why-check-field = Prüfe { $field }.

why-config-add-key = Schlüssel mit einem Platzhalter hinzufügen
why-config-create = { $kind } erstellen
why-config-keys = { $count ->
    [one] Der einzige Schlüssel ist { $keys }.
   *[other] Zu den Schlüsseln gehören { $keys }.
}
why-config-missing = Der Pod kann nicht starten, weil { $kind } { $name } nicht existiert.
why-config-missing-key = Der Pod kann nicht starten, weil in { $kind } { $name } der Schlüssel { $key } fehlt.
why-config-non-root = runAsNonRoot ist gesetzt, aber weder runAsUser noch das Image gibt eine numerische Benutzer-ID außer 0 an.
why-config-other-namespace = Im Namespace { $namespace } gibt es ein solches Objekt, aber ein Verweis gilt nur im eigenen Namespace.
why-ingress-classes = { $count ->
    [one] Die einzige IngressClass des Clusters ist { $names }.
   *[other] Der Cluster hat die IngressClasses { $names }.
}
why-ingress-use-class = Klasse { $class } verwenden
why-ingress-no-classes = Der Cluster hat keine IngressClass.
why-ingress-no-controller = Der Cluster hat keinen Ingress-Controller. Installiere einen.
why-ingress-other-namespace = Der Backend-Service { $name } liegt im Namespace { $namespace }, aber ein Ingress kann nur auf seinen eigenen Namespace verweisen.
why-config-refer-to = Stattdessen auf { $name } verweisen
why-config-run-as-user = runAsUser auf 1000 setzen

why-deleting-delete-pod = Pod löschen
why-deleting-finalizers = { $count ->
    [one] Das Löschen ist blockiert, bis der Finalizer { $names } entfernt ist.
   *[other] Das Löschen ist blockiert, bis die Finalizer { $names } entfernt sind.
}
why-data-in-container = { $path } lag in keinem Volume und ging verloren, als der Container { $name } des Pods { $pod } endete. Mit einem PVC an dieser Stelle bleiben die Daten erhalten.
why-data-in-empty-dir = { $path } lag im emptyDir-Volume { $volume }, das mit dem Pod { $pod } gelöscht wurde. Mit einem PVC bleiben die Daten erhalten.
why-deleting-pv = Das Volume bleibt in Terminating, bis du seinen PVC { $claim } löschst.
why-deleting-pvc = Der PVC bleibt in Terminating, solange Pod { $pod } ihn nutzt.
why-deleting-remove-finalizers = Finalizer entfernen

why-did-you-mean = Meintest du { $near }?

why-field-of = { $field } von { $object }

why-file-denied = Zugriff verweigert
why-file-is-directory = der Pfad ist ein Verzeichnis
why-file-no-space = kein Speicherplatz mehr frei
why-file-not-directory = der Pfad ist kein Verzeichnis
why-file-not-executable = die Datei ist nicht ausführbar
why-file-not-found = Datei oder Verzeichnis nicht gefunden
why-file-read-only = das Dateisystem ist schreibgeschützt

why-list = { $first } und { $last }

why-node-cordoned = Der Node ist gesperrt (cordon): Seine Pods laufen weiter, aber er bekommt keine neuen.
why-node-evicts = Standardmäßig werden seine Pods fünf Minuten nach NotReady verdrängt, außer denen von DaemonSets.
why-node-evicts-nothing = Kein anderer Node ist Ready, also werden seine Pods nicht verdrängt.
why-node-holds-member = Der Pod { $pod } bleibt in Terminating, und sein StatefulSet ersetzt ihn erst, wenn der Node zurück ist. Wenn der Pod sicher nicht mehr läuft, lösche ihn mit --force oder lösche den Node.
why-node-kubelet-off = Das kubelet läuft nicht. Vorhandene Container laufen weiter, aber keiner wird gestartet oder gestoppt.
why-node-off = Der Node ist ausgeschaltet.
why-node-partitioned = Der Node erreicht die Control Plane nicht. Seine Pods laufen weiter, lassen sich aber nicht ändern und melden keinen Status.
why-node-uncordon = Node freigeben (uncordon)

why-pod-crash-loop = Container { $name } endet bei jedem Start mit Exit-Code { $code }.
why-pod-dns-policy = dnsPolicy auf { $policy } setzen
why-pod-exit-zero = Container { $name } endet mit Exit-Code 0, soll aber weiterlaufen.
why-pod-exit-zero-hint = Lass seinen Hauptprozess im Vordergrund laufen oder führe ihn als Job aus.
why-pod-exited = Container { $name } endete mit Exit-Code { $code }.
why-pod-file = Container { $name } kann nicht auf { $path } zugreifen: { $error }.
why-pod-memory-unit = Prüfe die Einheit: { $limit } ist weniger als 1Mi. Eine bloße Zahl steht für Bytes und m für Tausendstel eines Bytes. Schreibe Mi für Mebibytes.
why-pod-fix-probe-port = Stattdessen Port { $port } prüfen
why-pod-force-delete = Löschen erzwingen
why-image-loaded-but-pulled = Der Node hat dein Image, aber imagePullPolicy ist Always, der Standard für das Tag latest. Setze sie auf IfNotPresent oder pushe das Image.
why-image-needs-secret = Das Repository ist privat, und der Pod hat keine imagePullSecrets. Nodes nutzen dein docker login nicht: Erstelle ein docker-registry-Secret für { $registry } und trage es dort ein.
why-image-no-registry = Der Name beginnt mit { $registry }, deshalb sucht der Node dort eine Registry und findet keine. Lade das Image unter diesem Namen auf die Nodes oder pushe es in eine Registry, die sie erreichen.
why-image-not-loaded = imagePullPolicy ist Never, und das Image liegt nur auf deinem Rechner. Lade es auf die Nodes, etwa mit kind load docker-image oder minikube image load.
why-image-not-pushed = Das Image liegt auf deinem Rechner, aber dieses Tag wurde nie gepusht. Nodes laden aus der Registry: Führe docker push { $image } aus.
why-image-not-restarted = Der Container nutzt einen früheren Build von { $image }, denn ein neues Image unter demselben Tag ersetzt keine Pods. Starte sie neu oder gib jedem Build ein eigenes Tag.
why-image-push = Image pushen
why-image-rebuilt = Der Container nutzt einen früheren Build von { $image }. Der neue liegt nur auf deinem Rechner: Pushe oder lade ihn, am besten unter einem neuen Tag.
why-image-reused-tag = Der Container nutzt einen früheren Build von { $image }. Das Tag wurde erneut gepusht, aber imagePullPolicy ist { $policy }, deshalb nutzt { $node } weiter seine Kopie. Gib jedem Build ein eigenes Tag.
why-image-shell-form = Das Image startet „{ $script }“ in der Shell-Form, deshalb ist /bin/sh PID 1 und gibt SIGTERM nicht weiter. Das kubelet beendet den Container nach der Grace Period von { $seconds } s. Schreibe CMD oder ENTRYPOINT als JSON-Array oder setze exec vor das Programm.
why-image-short-name = Das Image liegt nur auf deinem Rechner, deshalb sucht der Node diesen Namen auf Docker Hub. Tagge es als REGISTRY/NAME und pushe es oder lade es auf die Nodes.
why-image-wrong-secret = Das Repository ist privat, und keines der imagePullSecrets des Pods hat Zugangsdaten für { $registry }.
why-pod-image-denied = Das Repository existiert nicht oder braucht Zugangsdaten.
why-pod-image-local = { why-pod-image-denied } Wenn du { $image } lokal gebaut hast, lade es auf die Nodes oder in eine Registry. Wenn deine Nodes es schon haben, fehlt es nur den simulierten: Schreibe hier example.com/{ $image }, um nach anderen Ursachen zu suchen.
why-pod-image-invalid = Der Image-Name ist ungültig.
why-pod-image-never = imagePullPolicy ist Never, und das Image liegt nicht auf dem Node.
why-pod-image-no-secret = Das Image-Pull-Secret { $name } existiert nicht.
why-pod-image-no-tag = Die Registry kennt diesen Tag nicht.
why-pod-image-pull = Das Image { $image } kann nicht geladen werden.
why-pod-kubelet-off = Das kubelet auf { $node } läuft nicht: Der Status des Pods ist veraltet.
why-pod-liveness = Das kubelet startet Container { $name } neu, weil seine Liveness-Probe fehlschlägt.
why-pod-make-executable = Dateien ausführbar machen
why-pod-missing-variable = Container { $name } beendet sich, weil die Umgebungsvariable { $variable } nicht gesetzt ist.
why-pod-no-capabilities = Container { $name } startet als root und braucht Capabilities, die sein Security Context entzieht: { $capabilities }.
why-pod-no-executable = Container { $name } findet das Programm { $program } nicht.
why-pod-node-off = { $node } ist ausgeschaltet: Der Status des Pods ist veraltet.
why-pod-node-partitioned = { $node } erreicht die Control Plane nicht: Der Status des Pods ist veraltet.
why-pod-oom-limit = OOMKilled: Container { $name } hat sein Memory-Limit von { $limit } überschritten.
why-pod-oom-node = OOMKilled: Container { $name } wurde beendet, weil dem Node der Speicher ausging.
why-pod-data-locked = Der Container { $name } beendet sich, weil ein anderer Server auf demselben Volume sein Datenverzeichnis { $path } gesperrt hat. Jeder Server braucht ein eigenes Volume.
why-pod-port-in-use = Der Container { $name } beendet sich, und der Container { $container } lauscht bereits auf seinem Port { $port }. Die Container eines Pods teilen sich ihre Ports.
why-pod-raise-limit = Limit auf { $more } erhöhen
why-pod-readiness = Die Readiness Probe des Pods schlägt fehl, also leiten Services nicht zu ihm.
why-helm-bypassed = { $label } (umgeht Helm)
why-helm-roll-back = Helm-Release zurückrollen
why-pod-roll-back = Zur vorigen Revision zurückrollen
why-pod-set-fs-group = fsGroup setzen
why-pod-set-variable = { $variable } auf einen Platzhalter setzen
why-pod-startup = Die Startup-Probe von Container { $name } schlägt fehl.
why-pod-terminating-unreachable = Der Pod hängt in Terminating: { $node } ist nicht erreichbar, also kann das kubelet das Ende der Container nicht bestätigen.
why-pod-uncaught = Container { $name } stürzt mit einem nicht abgefangenen Fehler ab: { $error }
why-pod-uncaught-at = Container { $name } stürzt in { $location } mit einem nicht abgefangenen Fehler ab: { $error }
why-pod-use-image = { $image } verwenden
why-policy-no-dns = Ohne Egress zu Port 53 des Cluster-DNS kann der Pod keine Namen auflösen.
why-policy-no-port = Keine Regel umfasst Port { $port }.
why-policy-service-port = Die Regel erlaubt den Port { $allowed } des Service, aber eine Policy sieht den Port des Pods, also { $target }.

why-probe-no-restart = Eine Readiness Probe startet einen Container nie neu. Das tut nur eine fehlschlagende Liveness Probe.
why-probe-other-port = Die Probe prüft Port { $port }, aber Container { $name } lauscht auf { $actual }.
why-probe-refused = Auf Port { $port } lauscht nichts.
why-probe-status = Der Server antwortet mit dem HTTP-Status { $status }.
why-rbac-no-binding = Kein RoleBinding oder ClusterRoleBinding nennt { $account } oder eine der zugehörigen Gruppen.
why-rbac-no-role = { $object } verweist auf eine Rolle, die nicht existiert.
why-rbac-no-rule = Keine Regel von { $object } hat dieses Verb, diese Ressource und diese API-Gruppe.
why-rbac-other-scope = { $object } gilt nur im eigenen Namespace. Andere Namespaces brauchen ein eigenes, und der ganze Cluster braucht ein ClusterRoleBinding.
why-rbac-other-subject = { $object } gilt nicht für { $account }: Das Subject weicht in Art, Namespace oder Groß- und Kleinschreibung ab.
why-rbac-unbound = Der Pod läuft als ServiceAccount { $account }, den kein RoleBinding oder ClusterRoleBinding nennt.

why-request-alias = Service { $name } ist ein DNS-Alias für { $target }, und dieser Name lässt sich nicht auflösen. externalName muss ein vollständiger DNS-Name sein.
why-request-cluster-ip = Eine Cluster-IP ist nur aus dem Cluster erreichbar. Wähle einen Pod als Client.
why-request-denied = Keine Regel in NetworkPolicy { $policies } erlaubt diese Verbindung.
why-request-dns-down = Die DNS-Abfrage für { $name } blieb ohne Antwort. Prüfe die CoreDNS-Pods und ob eine NetworkPolicy Port 53 blockiert.
why-request-dns-no-endpoints = DNS-Abfragen schlagen fehl, weil Service { $name } keine bereiten Endpoints hat.
why-request-no-backend = Das Backend der Route existiert nicht oder hat keine bereiten Endpoints.
why-request-no-endpoints = Service { $name } hat für diesen Port keine bereiten Endpoints.
why-request-no-host = Das Cluster-DNS kennt keine Adresse für { $name }. Prüfe den Namen des Service und ergänze seinen Namespace, wenn der Client in einem anderen läuft.
why-request-no-host-outside = Kein Ingress und kein Gateway hat den Host { $name }. Service-Namen werden nur im Cluster aufgelöst.
why-request-no-port = Service { $name } leitet Port { $port } nicht weiter. Prüfe den Port in der Adresse.
why-request-no-response = Pod { $name } hat die Verbindung auf Port { $port } angenommen, aber keine HTTP-Antwort gesendet.
why-request-no-rule = Der Ingress-Controller hat keine Regel für den Host { $host } und den Pfad { $path }.
why-request-not-listening = Pod { $name } lauscht nicht auf Port { $port }.
why-request-other-namespace = Der Service { $name } ist im Namespace { $namespace }, daher lautet sein Name { $name }.{ $namespace }.
why-request-other-resolver = Der Pod kann den Service-Namen { $name } nicht auflösen, weil er nicht das Cluster-DNS nutzt.
why-request-unpublished = Das Cluster-DNS veröffentlicht { $name } nicht. Standardmäßig gibt es solche Namen nur für bereite Pods eines Headless-Service.

why-route-hostnames = Die Hostnamen der Route: { $own }. Die Listener des Gateways: { $listeners }.

why-scheduling-all-nodes = Der Pod passt auf keinen Node: { $reason } (alle { $all } Nodes).
why-scheduling-anti-affinity = Konflikt mit Pod-Anti-Affinity
why-scheduling-cordoned = gesperrt per cordon
why-scheduling-cpu = zu wenig CPU
why-scheduling-cpu-unit = Der Request verlangt { $cpus } ganze CPUs. Schreibe { $cpus }m für Millicores.
why-scheduling-disk = zu wenig Ephemeral Storage
why-scheduling-gated = Der Pod bekommt erst einen Node, wenn das Scheduling Gate { $gates } entfernt ist.
why-scheduling-host-port = hostPort belegt
why-scheduling-label-node = Label an { $node } setzen
why-scheduling-lower-request = Request auf { $fits } senken
why-scheduling-memory = zu wenig Speicher
why-scheduling-min-domains = minDomains ist { $minimum }, aber die Nodes haben nur { $domains ->
    [one] einen Wert
   *[other] { $domains } Werte
} für { $key }. Jede dieser Domains kann daher höchstens maxSkew passende Pods aufnehmen.
why-scheduling-no-nodes = Der Cluster hat keine Nodes, auf denen der Pod laufen könnte.
why-scheduling-no-surge = Alten Pod beenden, bevor ein neuer startet
why-scheduling-no-volume = kein PersistentVolume verfügbar
why-scheduling-node-affinity = nodeSelector oder Affinity passt nicht
why-scheduling-pod-affinity = Pod-Affinity nicht erfüllt
why-scheduling-pod-limit = zu viele Pods
why-scheduling-reason = { $nodes ->
    [one] { $reason } ({ $nodes } Node)
   *[other] { $reason } ({ $nodes } Nodes)
}
why-scheduling-remove-gates = Gate entfernen
why-scheduling-remove-taint = Taint von { $node } entfernen
why-scheduling-resource = zu wenig { $resource }
why-scheduling-scale-down = Auf passende Anzahl skalieren
why-scheduling-scheduler-off = Der Scheduler läuft nicht, also bleibt jeder neue Pod Pending.
why-scheduling-taint = nicht tolerierter Taint
why-scheduling-topology = Topology Spread Constraint nicht erfüllt
why-scheduling-uncordon = { $node } freigeben (uncordon)
why-scheduling-unschedulable = Der Pod passt auf keinen Node: { $reasons }.
why-scheduling-volume-affinity = Volume nicht erreichbar

why-service-fix-port = targetPort auf { $port } setzen
why-service-fix-selector = Selector an die Pods anpassen
why-service-label-added = Der Controller setzt { $key } an den Pods von { $object }, und keiner hat den Wert { $wanted }.
why-service-label-differs = Die Pods von { $object } haben { $key }={ $actual }, nicht { $wanted }.
why-service-label-missing = Die Pods von { $object } haben kein Label { $key }.
why-service-no-load-balancer = Die externe IP bleibt pending, weil der Cluster keinen Cloud-Provider hat.
why-service-no-match = Keine Endpoints: Kein Pod passt zum Selector { $selector }.
why-service-no-named-port = Keine Endpoints: Kein Container der Pods hat einen Port namens { $name }.
why-service-operator = Die Pods dieses Service würde vermutlich der Operator von { $object } erstellen, aber Operatoren laufen in Orrery nicht.
why-service-other-namespace = Die Pods von { $object } passen, aber ein Service wählt nur im eigenen Namespace aus.
why-service-own-labels = { $object } selbst hat diese Labels, aber nicht das Pod-Template.
why-service-ports = Die Ports des Service: { $ports }.
why-service-publish = Namen von nicht bereiten Pods veröffentlichen
why-service-scale-up = Auf 1 Replica skalieren
why-service-too-wide = Der Selector passt auch auf { $object }, wo nichts auf Port { $port } lauscht.
why-service-unused-port = Kein Pod lauscht auf targetPort { $port }. Das ist nur wichtig, wenn ein Client diesen Port nutzt.
why-service-wrong-port = Der targetPort des Service ist { $port }, aber seine Pods lauschen auf { $actual }.

why-storage-clear-claim-ref = Volume freigeben
why-storage-no-class = StorageClass { $class } existiert nicht.
why-storage-no-default-class = Der PVC nennt keine StorageClass, und der Cluster hat keinen Standard.
why-storage-no-provisioner = StorageClass { $class } braucht den Provisioner { $provisioner }, der in diesem Cluster nicht installiert ist. Installiere ihn, nutze eine andere Klasse oder erstelle ein passendes PersistentVolume.
why-storage-other-class = Das PersistentVolume { $volume } würde zum PVC passen, aber sein storageClassName ist { $class } und der des PVC { $wanted }.
why-storage-pv-released = PVC { $claim } wurde gelöscht. Das Volume behält seine Daten und wird erst wieder gebunden, wenn du claimRef entfernst.
why-storage-left-behind = Das PersistentVolume { $volume } hat Dateien auf { $node }, wo keiner seiner Pods läuft. Ein hostPath ist auf jedem Node ein eigenes Verzeichnis, daher braucht das Volume eine nodeAffinity.
why-storage-pvc-lost = Das Volume { $volume } des PVC existiert nicht mehr, seine Daten sind verloren.
why-storage-set-default = { $class } zum Standard machen

why-injected-exit = Eine ausgelöste Störung hat seinen Prozess beendet.
why-unknown-exit = Die Ursache ist unbekannt. Prüfe die Logs des Containers.

why-workload-controller-manager-off = Der Controller Manager läuft nicht, also werden keine Pods erstellt oder gelöscht.
why-workload-cronjob-suspended = Der CronJob ist pausiert, also erstellt er keine Jobs.
why-workload-hpa-above-target = Die Nutzung von { $resource } liegt über dem Ziel.
why-workload-hpa-no-metrics-api = Der HPA hat keine Metriken, weil metrics-server nicht installiert ist oder nicht läuft.
why-workload-hpa-no-requests = Der HPA kann die Auslastung nicht berechnen: Ein Container hat keinen Request für { $resource }.
why-workload-hpa-no-target = Das Ziel { $kind } { $name } des HPA existiert nicht.
why-workload-hpa-overlap = Der Selector von { $target } passt auch zu den Pods von { $other }, daher misst der HPA diese mit. Ergänze ein Label, das nur die eigenen Pods haben. Ein Selector ist unveränderlich, erstelle den Workload also neu.
why-workload-hpa-set-requests = Requests setzen
why-workload-hpa-utilization = Die Pods nutzen { $current } % ihres Requests für { $resource }, das Ziel sind { $target } %.
why-workload-job-suspended = Der Job ist pausiert, also laufen keine Pods.
why-workload-outdated-pod = Das Template wurde geändert, aber das { $kind } ersetzt seinen fehlerhaften Pod { $pod } erst, wenn du ihn löschst.
why-workload-paused = Der Rollout ist pausiert: Änderungen am Template warten, bis du ihn fortsetzt.
why-workload-resume = Fortsetzen
why-workload-resume-rollout = Rollout fortsetzen

why-file-not-shared = Container { $name } nutzt denselben Pfad, aber Container teilen Dateien nur über ein Volume, das beide mounten.
why-port-name = Der Portname { $name } steht für containerPort { $port }.
why-probe-host = Das kubelet sendet die Probe, daher ist { $host } der Node. Ohne host geht die Probe an den Pod.
why-service-no-server = Das command von Container { $name } ersetzt den Entrypoint des Images und hat keinen Server gestartet.
risk-browser-address = { $name } ist für Code im Browser gedacht, der den Namen eines Service nicht auflösen kann. Dafür braucht es einen Ingress oder eine externe Adresse.
risk-directory-for-file = { $path } ist ein Verzeichnis, das { $file } enthält. Mit subPath wird die Datei selbst gemountet.
risk-headless-port = Ein Headless Service setzt keine Ports um. Clients müssen daher Port { $target } statt { $port } nutzen.
risk-mixed-pods = Der Selector passt auf { $first } und { $second }, die verschiedene Images ausführen. Beide bekommen einen Teil der Anfragen.
risk-container-port = Container { $name } deklariert Port { $declared }, lauscht aber auf { $port }. containerPort konfiguriert den Server nicht.
risk-data-outside-volume = Container { $name } speichert seine Daten in { $path }, aber sein PVC ist unter { $mount } gemountet. Die Daten gehen daher mit dem Container verloren.
risk-database-replicas = Jedes Replikat von Container { $name } ist eine eigene Datenbank. Ein Deployment repliziert keine Daten zwischen ihnen.
risk-every-minute = Der Zeitplan { $schedule } startet in den passenden Stunden jede Minute einen Job. Für einen einzigen Lauf muss das erste Feld 0 sein.
risk-localhost = { $name } zeigt auf den Pod selbst, der keinen weiteren Container hat. Ein anderer Pod ist über den Namen seines Service erreichbar.
risk-missed-by-service = Anfragen an Service { $name } erreichen diese Anwendung nicht.
risk-nginx-configuration = nginx liest { $path } nicht. Dieses Image liest /etc/nginx/nginx.conf und die Dateien in /etc/nginx/conf.d, die auf .conf enden.
risk-nginx-root = nginx liefert seine Standardseite aus { $root } aus, nicht { $path }.
risk-not-mounted = Kein Container mountet das Volume { $name }. Es fehlt in volumeMounts.
risk-backend-plain = Der Controller spricht TLS mit Port { $port }, der meist einfaches HTTP anbietet. Anfragen scheitern dann mit 502.
risk-backend-tls = Der Controller spricht einfaches HTTP mit Port { $port }, der meist TLS anbietet. Setze in dem Fall die Annotation backend-protocol auf HTTPS.
risk-call = Eine Verbindung von { $object } zu { $address } würde scheitern.
risk-call-from-node = Eine Verbindung von einem anderen Node zu { $address } würde scheitern.
risk-configured-port = Der Container { $name } ist für Port { $port } konfiguriert, aber Orrery hat angenommen, dass er auf seinem containerPort { $declared } lauscht. Dieses Feld ändert nicht, wo ein Programm lauscht.
risk-exact-root = Mit pathType Exact passt der einzige Pfad nur auf /, daher erhalten alle anderen Anfragen 404. Verwende Prefix.
risk-external-name = externalName ist ein DNS-Name, daher können Clients eine IP-Adresse darin nicht auflösen. Verwende einen Service ohne Selector und einen EndpointSlice.
risk-job-server = Der Job wird nie fertig, weil im Container { $name } ein Server läuft, der sich nicht beendet.
risk-literal-path = Der Controller nimmt den Pfad { $path } wörtlich. Verwende ein einfaches Präfix oder setze die Annotation use-regex.
risk-loopback = Der Container { $name } lauscht auf Port { $port } nur an 127.0.0.1 und lehnt daher Verbindungen anderer Pods ab. Binde ihn an 0.0.0.0.
risk-no-class = Der Ingress nennt keine Klasse, und keine IngressClass ist der Standard. Der Controller dieses Clusters bedient ihn trotzdem, aber die meisten ignorieren ihn und antworten mit 404.
risk-no-selector = Der Service hat weder einen Selector noch einen EndpointSlice und daher keine Endpoints.
risk-prefix-assumed = Der Service { $service } erhält Anfragen mit unverändertem Präfix { $path }, und Orrery hat angenommen, dass er diesen Pfad bedient. Bedient er nur /, antwortet er mit 404, bis du den Pfad umschreibst.
risk-prefix-unknown = Der Service { $service } bedient /, antwortet auf { $path } aber mit 404. Ein Ingress leitet den Pfad unverändert weiter, solange du rewrite-target nicht setzt.
risk-probe-port = Die { $probe } prüft Port { $port }, aber der Container { $name } deklariert { $declared }. Sie ist nur erfolgreich, weil Orrery angenommen hat, dass das Programm auch auf { $port } lauscht.
risk-protocol = Der Service leitet { $protocol } weiter, aber seine Pods lauschen auf Port { $port } mit einem anderen Protokoll.
risk-rewrite-all = rewrite-target hat keine Capture-Gruppe, daher erreicht jede Anfrage unter { $path } das Backend als { $target }, auch die nach Skripten und Stylesheets.
risk-rewrite-no-group = rewrite-target ist { $target }, aber der Pfad { $path } hat keine Capture-Gruppe, daher geht der Rest des Pfads jeder Anfrage verloren.
risk-role = Die Regel erlaubt nichts für { $kind }-Objekte, denn diese sind die Ressource { $resource } in der API-Gruppe { $group }.
risk-endpoints-port = Kein Endpoint hat einen Port mit dem Namen des Service-Ports { $port }, daher schlagen Verbindungen dorthin fehl. Gib dem Port in beiden Objekten denselben Namen.
risk-unused-account = ServiceAccount { $name } hat eine Rolle, aber kein Pod verwendet ihn. Dieser Workload hat einen passenden Namen und läuft als default. Wenn er die Rolle braucht, setze serviceAccountName.
risk-service-name = serviceName nennt nicht den Headless Service { $service }, daher erhalten die Pods darin keine DNS-Namen.
risk-service-not-headless = Service { $service } ist nicht headless, daher wird sein Name zu einer Cluster-IP statt zu den Adressen der Pods aufgelöst. Wenn die Pods einander finden müssen, erstelle ihn mit clusterIP: None neu.
risk-shadowed = { $object } hat denselben Host und den Pfad { $path } und erhält die Anfragen.
risk-terminating = Die Container des Pods haben sich noch nicht beendet. Das kubelet beendet sie am Ende der Grace Period, in { $seconds } s.
risk-tls-host = Kein Eintrag in tls nennt den Host { $host }, daher erhalten HTTPS-Clients das Standardzertifikat des Controllers.
risk-too-wide = Der Selector passt auch auf { $object }, wo Port { $port } nicht deklariert ist. Orrery hat angenommen, dass dort etwas lauscht. Andernfalls werden manche Anfragen abgelehnt.

refusal-annotation = Der Ingress setzt { $annotation } auf { $value }.
refusal-annotation-unset = Der Ingress hat keine Annotation nginx.ingress.kubernetes.io/{ $annotation }, daher gilt der Standardwert.
refusal-body = Der Body der Anfrage hat { $size } Bytes, aber proxy-body-size des Ingress-Controllers erlaubt { $limit }.
refusal-empty = Das Verzeichnis { $directory } ist leer.
refusal-entries = Das Verzeichnis { $directory } enthält: { $entries }.
refusal-header = Die Regel von { $object } für { $path } verlangt einen Header, der der Anfrage fehlt.
refusal-hosts = Die Hosts dieses Objekts: { $hosts }.
refusal-host-path = Der Pfad liegt im Volume { $name }, einem hostPath. Seine Dateien sind die in { $path } auf Node { $node }.
refusal-host-port = Pod { $name } hat hostPort { $port } auf Node { $node }.
refusal-lacks-tls = Die Anfrage nutzte TLS, aber der Server spricht auf Port { $port } unverschlüsseltes HTTP.
refusal-listener-protocol = Der Listener von { $object } für diesen Host hat ein anderes Protokoll als die Anfrage.
refusal-localhost = Auf Port { $port } deines Rechners lauscht nichts. localhost erreicht das Cluster nur über kubectl port-forward oder ein Port-Mapping.
refusal-login-database = Die Anmeldung schlug fehl, weil der Server keine Datenbank „{ $name }“ hat. Seine Datenbanken sind: { $known }.
refusal-login-no-password = Die Datenbank hat die Anmeldung abgelehnt, weil der Client kein Passwort gesendet hat.
refusal-login-outdated = Das Volume des Servers wurde mit anderen Zugangsdaten initialisiert. Seine Variablen legen Benutzer, Passwörter und Datenbanken nur in einem leeren Datenverzeichnis an.
refusal-login-password = Die Datenbank hat die Anmeldung abgelehnt, weil das Passwort für Benutzer „{ $user }“ falsch ist.
refusal-login-source = Die Anmeldung schlug fehl, weil Benutzer „{ $user }“ in der Datenbank admin liegt, nicht in „{ $name }“. Ergänze authSource=admin in der URL.
refusal-login-unset = { $client } liest { $name }, aber die Variable ist nicht gesetzt.
refusal-login-user = Die Datenbank hat die Anmeldung abgelehnt, weil sie keinen Benutzer „{ $user }“ hat. Ihre Benutzer sind: { $known }.
refusal-loopback = Der Server lauscht auf Port { $port } nur an 127.0.0.1, daher erreicht ihn nur sein eigener Pod. Binde ihn an 0.0.0.0.
refusal-mapping = Das Port-Mapping des Clusters leitet localhost:{ $local } an Port { $port } eines Nodes.
refusal-method = Die Regel von { $object } für { $path } verlangt eine andere HTTP-Methode.
refusal-nameserver-silent = Die Abfrage von { $name } bekam keine Antwort vom Nameserver { $server }, der nicht das Cluster-DNS ist.
refusal-needs-tls = Die Anfrage nutzte unverschlüsseltes HTTP, aber der Server erwartet auf Port { $port } TLS.
refusal-no-file = Der Server hat keine Datei { $path }.
refusal-no-index = Der Server fand keine Datei index.html und listet keine Verzeichnisse auf.
refusal-no-key = Dort ist Volume { $name } gemountet, und seine ConfigMap { $source } hat keinen Schlüssel { $key }.
refusal-no-nameserver = Der Client hat keinen Nameserver, den er nach { $name } fragen kann.
refusal-no-paths = Die Regel von { $object } für { $host } hat keine Pfade, und Regeln ohne Host gelten nicht für einen Host mit eigener Regel. Ein Bindestrich vor http beginnt eine neue Regel.
refusal-no-tls = Der Ingress hat keinen Abschnitt tls, daher liefert der Controller sein Standardzertifikat.
refusal-no-node-port = Service { $name } hat keinen Node-Port, weil sein Typ nicht NodePort ist.
refusal-no-users = Der Ingress-Controller findet keine Benutzer in auth-secret. Das Secret braucht den Schlüssel auth und den Namespace des Ingress.
refusal-node = Auf Port { $port } von Node { $node } lauscht nichts.
refusal-node-port = Der Node-Port von Service { $name } ist { $open }, an der Adresse jedes Nodes. Sein Port { $port } liegt an der Adresse des Service.
refusal-node-resolver = Node { $node } hat seinen eigenen Nameserver { $server } nach { $name } gefragt und nicht das Cluster-DNS. Die Namen von Services werden nur in Pods aufgelöst. Von einem Node aus funktioniert die Cluster-IP des Service.
refusal-not-attached = { $object } hat diesen Host, aber kein Listener eines Gateways bedient ihn.
refusal-open-ports = Seine offenen Ports sind: { $ports }.
refusal-other-class = { $object } hat eine solche Regel, aber eine andere Klasse als dieser Controller.
refusal-other-nameserver = Der Client hat den Nameserver { $server } gefragt, der nicht das Cluster-DNS ist und keine Adresse für { $name } hat.
refusal-path-type = Der pathType von { $path } schließt diese Anfrage aus: Exact passt nur auf den ganzen Pfad, Prefix nur auf ganze Segmente.
refusal-ping = Eine Cluster-IP antwortet nicht auf ping, weil kube-proxy nur die Ports eines Service weiterleitet und ICMP keine hat. Teste Service { $name } mit curl, wget oder nc.
refusal-prefix = Der Ingress leitet den Pfad { $path } unverändert weiter. Das Backend kennt ihn nicht, wohl aber { $page }. Entferne das Präfix mit der Annotation rewrite-target.
refusal-prefix-route = Das Backend antwortet auf { $path } mit 404, kennt aber { $page }. Entferne das Präfix mit einem URLRewrite-Filter.
refusal-query = Die Regel von { $object } für { $path } verlangt einen Query-Parameter, der der Anfrage fehlt.
refusal-rewritten = Der Ingress schreibt { $path } mit rewrite-target { $target } um. Das Backend kennt das Ergebnis nicht, wohl aber { $page }.
refusal-rules = Zu seinen Regeln gehören „{ $rules }“.
refusal-side-client = In { $client }:
refusal-side-server = In der Datenbank:
refusal-source = Der Ingress-Controller sieht die Client-Adresse { $client }, die außerhalb von { $annotation } liegt.
refusal-timeout = Pod { $name } hat nicht innerhalb des Lese-Timeouts des Proxys von { $seconds } s geantwortet.
refusal-timeout-invalid = Der Ingress setzt proxy-read-timeout auf { $value }, daher gilt der Standardwert. Gib die Sekunden als Zahl ohne Einheit an.
refusal-unauthorized = Der Ingress-Controller verlangt die Zugangsdaten eines Benutzers aus auth-secret.
refusal-unreadable = Der Server liest Dateien als Benutzer { $user }, dem die Berechtigung für { $obstacle } fehlt (Modus { $mode }, Besitzer { $owner }).
refusal-upstream-name = Der Proxy kann den Namen seines Backends nicht auflösen: { $name }.
refusal-volume-mode = Der Pfad liegt im Volume { $name }. Ändere Modus oder Besitzer mit chmod oder chown, etwa in einem Init-Container.
