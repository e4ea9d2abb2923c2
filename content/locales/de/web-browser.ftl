# Der Browser-Tab.

browser-tab = Browser
browser-empty = Gib die Adresse eines Service oder eines Ingress-Hosts ein.
browser-address = Adresse
browser-reload = Seite neu laden
browser-auto-reload = Auto-Reload
browser-client = Anfragen senden von
browser-client-automatic = Automatisch
browser-client-chosen = Auto: { $client }
browser-client-outside = Außerhalb des Clusters
browser-page = Vom Cluster ausgelieferte Seite
browser-from = von
browser-open = { $url } öffnen
browser-demo = Demo-Anwendung installieren
