example-service = Das Beispiel fügt drei Webserver, einen Service und einen Client hinzu, der Anfragen sendet, in einem eigenen Namespace.
example-pod = Das Beispiel fügt einen Pod mit Init-Container, Sidecar und gemeinsamem Volume hinzu, in einem eigenen Namespace.
example-daemonset = Das Beispiel fügt einen Log-Agenten hinzu, der auf jedem Node mit dem Label logs=on läuft, in einem eigenen Namespace.
example-statefulset = Das Beispiel fügt eine Datenbank mit drei Pods hinzu, jeder mit eigenem Claim und Volume, in einem eigenen Namespace.
example-autoscaler = Das Beispiel fügt ein Deployment hinzu, das mit steigender und fallender Last skaliert, in einem eigenen Namespace.
example-ingress = Das Beispiel fügt einen Ingress mit zwei Pfaden und einen Client hinzu, der Anfragen sendet, in einem eigenen Namespace.
example-ingress-routes = Das Beispiel fügt einen Ingress mit zwei Pfaden hinzu, in einem eigenen Namespace. Es gibt keinen Client, weil diesem Cluster das DNS-Add-on fehlt.
example-network-policy = Das Beispiel fügt drei Workloads und eine NetworkPolicy hinzu, die einen davon schützt, in einem eigenen Namespace.
example-storage = Das Beispiel fügt einen Pod hinzu, der Dateien in einen erweiterbaren Claim schreibt, in einem eigenen Namespace.
example-config = Das Beispiel fügt eine ConfigMap und ein Secret hinzu, die ein Pod als Dateien und als Umgebungsvariablen liest, in einem eigenen Namespace.
example-job = Das Beispiel fügt einen Job hinzu, der je zwei Pods ausführt, bis sechs erfolgreich waren, in einem eigenen Namespace.
example-cronjob = Das Beispiel fügt ein Backup hinzu, das sofort und dann jede Minute läuft, in einem eigenen Namespace.
example-quota = Das Beispiel fügt einen Namespace mit drei Pods und einer ResourceQuota hinzu, die vier erlaubt.
example-rbac = Das Beispiel fügt einen ServiceAccount, eine Role zum Lesen von Pods und ein RoleBinding hinzu, in einem eigenen Namespace.
example-labels-nodes = Der Befehl setzt zuerst das Label an den Nodes.
example-installs-metrics = Diesem Cluster fehlt metrics-server, daher installiert der Befehl ihn zuerst.
example-installs-ingress = Diesem Cluster fehlt der Controller ingress-nginx, daher installiert der Befehl auch ihn.
