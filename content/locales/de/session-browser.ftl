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
browser-status-redirect-loop = Weiterleitungsschleife
browser-status-redirects = Zu viele Weiterleitungen

browser-cause-dependency = Die Anfrage des Servers an { $address } ist fehlgeschlagen.
browser-cause-certificate = Ein echter Browser würde das Zertifikat dieser Seite ablehnen: { $why }.
browser-cause-own-pod = Dieser Pod hat die Anfrage an sich selbst gesendet, was eine NetworkPolicy nie blockiert. Wähle einen anderen Client, um die NetworkPolicy { $policy } zu testen.
browser-cause-redirect-loop = Die Weiterleitungen führen zu einer früheren Adresse zurück: { $chain }
browser-cause-redirects = Dieser Tab folgt höchstens { $count } Weiterleitungen: { $chain }
