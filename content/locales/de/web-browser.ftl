# Der Browser-Tab.

browser-tab = Browser
browser-empty = Gib die Adresse eines Service oder eines Ingress-Hosts ein, zum Beispiel http://web.
