# Die Statuszeile und die Fehlerseiten des Browser-Tabs.

browser-client-external = Außerhalb des Clusters
browser-detail = nach { $ms } ms
browser-detail-node = auf { $node } · { $ms } ms
browser-inspect = { $kind } untersuchen
browser-truncated = Die Antwort ist zu lang. Du siehst die ersten { $count } Zeichen.
browser-invalid-url = Ungültige Adresse
browser-invalid-url-cause = Gib eine HTTP- oder HTTPS-Adresse ein, zum Beispiel http://web oder web:8080/pfad.
browser-client-gone = Kein Client
browser-client-gone-cause = { $client } läuft nicht mehr. Wähle einen anderen Client.

browser-status-refused = Verbindung abgelehnt
browser-status-reset = Verbindung zurückgesetzt
browser-status-timeout = Zeitüberschreitung
browser-status-unresolved = Host nicht gefunden

browser-cause-dependency = Die Anfrage des Servers an { $address } ist fehlgeschlagen.
browser-cause-no-host = Das Cluster-DNS kennt keine Adresse für { $name }. Prüfe den Namen des Service und ergänze seinen Namespace, wenn der Client in einem anderen läuft.
browser-cause-no-host-outside = Kein Ingress und kein Gateway hat den Host { $name }. Service-Namen werden nur im Cluster aufgelöst.
browser-cause-dns-down = Die DNS-Abfrage für { $name } blieb ohne Antwort. Prüfe die CoreDNS-Pods und ob eine NetworkPolicy Port 53 blockiert.
browser-cause-cluster-ip = Eine Cluster-IP ist nur aus dem Cluster erreichbar. Wähle einen Pod als Client.
browser-cause-no-port = Service { $name } leitet Port { $port } nicht weiter. Prüfe den Port in der Adresse.
browser-cause-no-endpoints = Service { $name } hat für diesen Port keine bereiten Endpoints.
browser-cause-no-service = Der Ingress verweist auf Service { $name }, den es nicht gibt.
browser-cause-not-listening = Pod { $name } lauscht nicht auf Port { $port }. Prüfe den targetPort des Service und ob der Container läuft.
browser-cause-no-response = Pod { $name } hat die Verbindung auf Port { $port } angenommen, aber keine HTTP-Antwort gesendet.
browser-cause-denied = Keine Regel in NetworkPolicy { $policies } erlaubt diese Verbindung.
browser-cause-no-rule = Der Ingress-Controller hat keine Regel für Host { $host } und Pfad { $path }. Prüfe die Regeln und den ingressClassName.
browser-cause-no-backend = Das Backend der Route existiert nicht oder hat keine bereiten Endpoints.
browser-cause-certificate = Ein echter Browser würde das Zertifikat dieser Seite ablehnen: { $why }.
browser-cause-hop = Die Anfrage endete hier: { $hop }.
