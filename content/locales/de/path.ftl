# The learning path in content/course.yaml, as the guide and the Learn page show it.

path-section = { $section ->
    [core] Der Kern
    [workloads] Workloads
    [networking] Netzwerk
    [configuration] Konfiguration und Pakete
    [security] Sicherheit
    [scheduling] Scheduling und Nodes
    [architecture] Architektur
    [build] Entwickeln und erweitern
   *[other] { $section }
}
path-section-summary = { $section ->
    [core] Vom ersten Ausfall bis zum Deployment und zur Fehlersuche in deiner eigenen Anwendung. Geh der Reihe nach vor. Die Kapitel sind auf Englisch.
    [workloads] Halte Anwendungen am Laufen und führe Jobs aus.
    [networking] Leite Traffic zu Pods und schränke ihn ein.
    [configuration] Verwalte Secrets, Umgebungen und ganze Anwendungen.
    [security] Lege fest, was Benutzer und Pods dürfen.
    [scheduling] Bestimme, wo Pods laufen, und warte Nodes.
    [architecture] Sieh, was jede Komponente des Clusters tut.
    [build] Führe eigenen Code aus: Anwendungen, Controller und Webhooks.
   *[other] Weitere Einheiten.
}
path-unit = { $unit ->
    [story] Halte den Laden offen
    [pod] Pods
    [manifests] Manifeste
    [deployment] Deployments
    [service] Services
    [configmap] Konfiguration
    [storage] Speicher
    [containers] Deine eigene Anwendung
    [debugging] Fehlersuche
    [labels] Labels und Selectors
    [sidecars] Init-Container und Sidecars
    [probes] Probes
    [resources] Requests und Limits
    [rollout-strategies] Rollout-Strategien
    [autoscaling] Autoscaling
    [statefulset] StatefulSets
    [daemonset] DaemonSets
    [job] Jobs und CronJobs
    [service-types] Service-Typen und DNS
    [kube-proxy] kube-proxy
    [ingress] Ingress und Gateway API
    [network-policy] Network Policies
    [secret] Secrets
    [namespace] Namespaces und Quotas
    [packaging] Kustomize und Helm
    [custom-resources] Custom Resources
    [rbac] Berechtigungen mit RBAC
    [admission] Pod-Sicherheit und Admission
    [scheduler] Der Scheduler
    [affinity] Affinität und Priorität
    [kubelet] Das Kubelet
    [node-maintenance] Wartung und Ausfallsicherheit
    [cluster] Der ganze Cluster
    [api-server] Der API-Server
    [etcd] etcd
    [troubleshoot-nodes] Fehlersuche im Cluster
    [controller-manager] Der Controller-Manager
    [cloud-controller-manager] Der Cloud-Provider
    [shipping] Neue Versionen ausliefern
    [extending] Controller und Webhooks
   *[other] { $unit }
}

path-story = Die Geschichte
path-story-place = Die Geschichte · Vor Einheit 1 von { $count }
path-core-place = Einheit { $number } von { $count } · { $title }
path-place = { $name }, Einheit { $number } von { $count } · { $title }
path-chapter = Kapitel: { $title }
path-read = Lesen
path-practice = Üben
path-repair = Reparieren
path-core-end = Das ist das Ende des Kerns. Die übrigen Einheiten sind nach Themen geordnet. Mach der Reihe nach weiter oder wähle eine unter „Lernen“.
path-exam = Die Prüfung
path-exam-summary = Löse Aufgaben gegen die Uhr und ohne Hinweise.
path-exam-start = Übungsprüfung ablegen
