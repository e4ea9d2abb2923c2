# The kube-proxy and request path diagrams.

drawing-request-send = Senden

# kube-proxy.
drawing-proxy-watch = Watch
drawing-proxy-role = berührt das Paket nie
drawing-proxy-writes = schreibt iptables-Regeln
drawing-proxy-writes-short = schreibt Regeln
drawing-proxy-no-updates = keine Updates
drawing-proxy-kernel = Linux-Kernel
drawing-proxy-carries = leitet das Paket weiter
drawing-proxy-no-packet = kein Paket
drawing-proxy-lost = Kein Host hat diese Adresse
drawing-proxy-match = vergleichen
drawing-proxy-pick = zufällig wählen
drawing-proxy-pick-seen = nach Client-IP wählen
drawing-proxy-rewrite = umschreiben
drawing-proxy-shown = { $shown } von { $count } Regeln
drawing-proxy-seen = zuvor?
drawing-proxy-yes = ja
drawing-proxy-no = nein
drawing-proxy-stale = DNAT, veraltet
drawing-proxy-untried = ohne Regelprüfung
drawing-proxy-unwritten = { $count } ohne Regel
drawing-proxy-requests = { $count ->
    [one] Anfrage
   *[other] Anfragen
}
drawing-proxy-no-pods = Keine Endpunkte

# The request path.
drawing-path-last-success = Letzter Erfolg
drawing-path-hops = { $count ->
        [one] 1 Station
       *[other] { $count } Stationen
    }
drawing-path-more-calls = +{ $count } weitere
drawing-path-legend-lookup = Abfrage
drawing-path-legend-request = Anfrage
