example-service = Fügt drei Webserver, einen Service und einen Client hinzu, der Anfragen sendet, in einem eigenen Namespace.
example-pod = Fügt einen Pod mit Init-Container, Sidecar und gemeinsamem Volume hinzu, in einem eigenen Namespace.
example-daemonset = Fügt einen Log-Agenten hinzu, der auf jedem Node mit dem Label logs=on läuft, in einem eigenen Namespace.
example-statefulset = Fügt eine Datenbank mit drei Pods hinzu, jeder mit eigenem Claim und Volume, in einem eigenen Namespace.
example-autoscaler = Fügt ein Deployment hinzu, das mit steigender und fallender Last skaliert, in einem eigenen Namespace.
example-ingress = Fügt einen Ingress mit zwei Pfaden und einen Client hinzu, der Anfragen sendet, in einem eigenen Namespace.
example-ingress-routes = Fügt einen Ingress mit zwei Pfaden hinzu, in einem eigenen Namespace. Es gibt keinen Client, weil diesem Cluster das DNS-Add-on fehlt.
example-network-policy = Fügt drei Workloads und eine NetworkPolicy hinzu, die einen davon schützt, in einem eigenen Namespace.
example-storage = Fügt einen Pod hinzu, der Dateien in einen erweiterbaren Claim schreibt, in einem eigenen Namespace.
example-config = Fügt eine ConfigMap und ein Secret hinzu, die ein Pod als Dateien und als Umgebungsvariablen liest, in einem eigenen Namespace.
example-job = Fügt einen Job hinzu, der je zwei Pods ausführt, bis sechs erfolgreich waren, in einem eigenen Namespace.
example-cronjob = Fügt ein Backup hinzu, das sofort und dann jede Minute läuft, in einem eigenen Namespace.
example-quota = Fügt einen Namespace mit drei Pods und einer ResourceQuota hinzu, die vier erlaubt.
example-rbac = Fügt einen ServiceAccount, eine Role zum Lesen von Pods und ein RoleBinding hinzu, in einem eigenen Namespace.
example-labels-nodes = Der Befehl setzt zuerst das Label an den Nodes.
example-installs-metrics = Diesem Cluster fehlt metrics-server, daher installiert der Befehl ihn zuerst.
example-installs-ingress = Diesem Cluster fehlt der Controller ingress-nginx, daher installiert der Befehl ihn zuerst.
