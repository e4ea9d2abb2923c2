### Diagram titles, the question that each diagram answers, and empty states.
view-application-title = Anwendung
view-application-question = Welche Workloads rufen einander auf, und welche Aufrufe scheitern?
view-application-empty = Hier gibt es keine Workloads. Wende deine Manifeste an oder erstelle ein Deployment.
view-cluster-title = Cluster
view-cluster-question = Welche Komponenten kommunizieren miteinander, und was steht still, wenn eine ausfällt?
view-cluster-empty = Der Cluster startet…
view-node-resources-title = Node-Ressourcen
view-node-resources-question = Warum passt ein Pod nicht auf einen Node, der nur halb ausgelastet ist?
view-node-resources-empty = Es gibt keine Nodes.
view-all-nodes-title = Alle Nodes
view-all-nodes-question = Wo liegen die Probleme in einem großen Cluster?
view-all-nodes-empty = Es gibt keine Nodes.
view-pod-title = Pod
view-pod-question = Was passiert in einem Pod, und warum starten seine Container neu?
view-pod-empty = Es gibt keine Pods.
view-labels-title = Labels
view-labels-question = Auf welche Objekte passt dieser Selector?
view-labels-empty = Es gibt kein Deployment und keinen Service mit einem Selector.
view-deployment-title = Deployment
view-deployment-question = Wie wird eine neue Revision ausgerollt, und was passiert, wenn sie fehlerhaft ist?
view-deployment-empty = Es gibt keine Deployments.
view-daemonset-title = DaemonSet
view-daemonset-question = Läuft auf jedem Node einer seiner Pods?
view-daemonset-empty = Es gibt keine DaemonSets.
view-statefulset-title = StatefulSet
view-statefulset-question = Welchen Namen und welches Volume behält jeder Pod?
view-statefulset-empty = Es gibt keine StatefulSets.
view-autoscaler-title = Autoscaler
view-autoscaler-question = Warum hat der HPA diese Anzahl an Replicas gewählt?
view-autoscaler-empty = Es gibt keine HorizontalPodAutoscalers.
view-service-title = Service
view-service-question = Welche Pods sind bereite Endpoints dieses Service?
view-service-empty = Es gibt keine Services.
view-ingress-title = Ingress
view-ingress-question = Wohin wird eine externe Anfrage geleitet, und welcher Pod antwortet?
view-ingress-empty = Es gibt keinen Ingress.
view-network-policies-title = Network Policies
view-network-policies-question = Welche Verbindungen sind erlaubt, und welche Policy blockiert die anderen?
view-network-policies-empty = Es gibt keine Namespaces.
view-pod-timeline-title = Pod-Zeitleiste
view-pod-timeline-question = Was hat jede Komponente getan, während ein Pod startete oder beendet wurde, und welche Anfragen schlugen fehl?
view-pod-timeline-empty = Es gibt keine Services.
view-storage-title = Storage
view-storage-question = Welcher PVC ist an welches Volume gebunden, und warum ist einer Pending?
view-storage-empty = Es gibt keine PersistentVolumeClaims.
view-configmap-title = ConfigMap
view-configmap-question = Wann kommt ein geänderter Schlüssel im Pod an?
view-configmap-empty = Es gibt keine ConfigMaps.
view-secret-title = Secret
view-secret-question = Bekommt der Pod sein Passwort, und wer kann es lesen?
view-secret-empty = Es gibt keine Secrets.
view-job-title = Job
view-job-question = Wie viele Completions sind erledigt, und wie viele Versuche bleiben?
view-job-empty = Es gibt keine Jobs.
view-cronjob-title = CronJob
view-cronjob-question = Wann lief der CronJob zuletzt, und wann läuft er wieder?
view-cronjob-empty = Es gibt keine CronJobs.
view-namespace-title = Namespace
view-namespace-question = Was liegt in diesem Namespace, und wie viel Quota ist übrig?
view-namespace-empty = Es gibt keine Namespaces.
view-api-server-title = API-Server
view-api-server-question = Welche Stufen durchläuft eine Anfrage, und welche lehnt sie ab?
view-etcd-title = etcd
view-etcd-question = Wie wird ein Schreibzugriff zu einer Revision?
view-controllers-title = Controller-Manager
view-controllers-question = Was hat ein Controller verglichen, und was hat er daraufhin getan?
view-scheduler-title = Scheduler
view-scheduler-question = Welche Nodes können einen Pod aufnehmen, und welcher wird am höchsten bewertet?
view-cloud-title = Cloud-Controller-Manager
view-cloud-question = Was fordert der Cluster beim Cloud-Anbieter an?
view-kubelet-title = kubelet
view-kubelet-question = Wie werden aus einem Pod auf einem Node laufende Container?
view-kube-proxy-title = kube-proxy
view-kube-proxy-question = Welche iptables-Regeln leiten eine Verbindung zu einem Pod?
view-request-path-title = Anfragepfad
view-request-path-question = Welche Stationen hat eine Anfrage passiert, und wo ist sie gescheitert?
view-shop-title = Laden
view-shop-question = Wohin gehen die Anfragen der Kunden, und wie viele werden bedient?
view-shop-empty = Es gibt noch keinen Laden. Erstelle einen Pod und einen Service.
view-inside-empty = Es gibt noch keine Entscheidung zu zeigen.
view-rbac-title = RBAC
view-rbac-question = Wer hat welche Berechtigungen, und in welchem Namespace?
view-rbac-empty = Es gibt keine RoleBindings.

## Row labels of the inspector's summary.

property-owner = Owner
property-created = Erstellt
property-qos-class = QoS-Klasse
property-power = Strom
property-network = Netzwerk
property-desired = Gewünscht
property-current = Vorhanden
property-up-to-date = Aktuell
property-strategy = Strategie
property-type = Typ

exam-domain = { $domain ->
    [design] Anwendungen entwerfen und bauen
    [deployment] Anwendungen ausrollen
    [observability] Observability und Wartung
    [configuration] Konfiguration und Sicherheit
    [networking] Services und Netzwerk
    [storage] Speicher
    [troubleshooting] Fehlersuche
    [scheduling] Workloads und Scheduling
   *[architecture] Cluster-Architektur
}
help-used-hints = { $count ->
    [one] 1 Hinweis
   *[other] { $count } Hinweise
}
help-used-solution = Lösung geöffnet
transcript-solution = Lösung, beim Auslassen oder Zurücksetzen ausgeführt
transcript-replaced = eingegeben, dann durch die Lösung ersetzt
help-used-quiz = { $count ->
    [one] 1 Quizversuch
   *[other] { $count } Quizversuche
}

## Handles

handle-delete = { $object } löschen
handle-needs-word = Gib ein Wort ein, das nicht mit einem Bindestrich beginnt.
handle-needs-labels = Schreibe Labels als key=value, getrennt durch Kommas.
