### German translation of en/viewmodel-network.ftl.

## ingress

ingress-view-client-spoken = ein Client, der { $url } anfragt
ingress-view-client = Client
ingress-view-client-caption = Client-Anfrage: { $outcome }
ingress-view-redirects = { $host }: weiter zu 443
ingress-view-also-http = bedient auch ohne TLS
ingress-view-http = bedient ohne TLS
ingress-view-path-spoken = Pfad { $path }
ingress-view-ready-pods = { $ready } von { $all ->
    [one] 1 Pod
   *[other] { $all } Pods
}
ingress-view-not-found = nicht gefunden
ingress-view-from-service = von { $service }
ingress-view-other-host = alle anderen Hosts
ingress-view-other = alle anderen Anfragen
summary-router-no-response = Auf { $address } lauscht kein Ingress-Controller.
summary-route-status = { $path } liefert { $status }.
summary-router-paths = { $name } hat { $count ->
    [0] keine Regeln
    [one] 1 Pfad
   *[other] { $count } Pfade
}.
summary-route-reached = { $path } leitet an den Service { $service } weiter.
summary-routes-reached = { $count ->
    [2] Beide
   *[other] Alle { $count }
} Pfade von { $name } führen zu ihren Services.
ingress-view-no-secret = kein Secret { $secret }
ingress-view-empty-secret = nicht in { $secret }
ingress-view-expires = läuft in { $days ->
    [one] 1 Tag
   *[other] { $days } Tagen
} ab
ingress-view-describe-secret = Secret untersuchen
ingress-view-use-secret = { $name } verwenden
ingress-view-expired = seit { $days ->
    [one] 1 Tag
   *[other] { $days } Tagen
} abgelaufen
ingress-view-not-yet-valid = gültig in { $days ->
    [one] 1 Tag
   *[other] { $days } Tagen
}
ingress-view-no-name = keinen Hostnamen
ingress-view-wrong-name = gilt für { $name }
summary-certificate-expires = Das TLS-Zertifikat für { $host } läuft in { $days ->
    [one] 1 Tag
   *[other] { $days } Tagen
} ab.
ingress-view-certificate-spoken = TLS-Zertifikat für { $host }
ingress-view-any-host = jeder Host
ingress-view-use-class = Klasse { $class } nutzen
summary-router-no-address = { $name } hat keine Adresse.
ingress-view-controller-down = kein Controller erhält die Anfrage
ingress-view-not-applied = der Controller hat diese Regel nicht angewendet
ingress-view-shadowed = verdeckt
ingress-view-shadowed-by = { $object } hat auch eine Regel für { $path }, und die hat Vorrang
ingress-view-answered = der Controller antwortet, ohne ein Backend zu fragen
ingress-view-untested = die Anfrage ging an eine andere Regel oder ein anderes Backend
ingress-view-denied = { $policy } blockiert die Anfrage
ingress-view-no-response = der Controller erhält keine gültige Antwort von { $name }
ingress-view-backend-status = das Backend von { $name } sendet diesen Status
ingress-view-no-backend = der Controller hat für diese Regel kein Backend
ingress-view-use-service = Service { $name } nutzen
ingress-view-no-service = Service { $name } existiert nicht
ingress-view-use-port = Port { $port } nutzen
ingress-view-no-port = Service { $name } hat keinen Port { $port }
ingress-view-no-ready-endpoints = Service { $name } hat keine bereiten Endpoints
ingress-view-not-synced = der Controller kennt die Endpoints von { $name } noch nicht
ingress-view-refused = die Pods von { $name } lauschen nicht auf Port { $port }
ingress-view-rewrite = Pfad auf / umschreiben
ingress-view-no-page = die Pods von { $name } kennen diesen Pfad nicht

## network-policy

network-policy-view-denied = blockiert
network-policy-view-allowed = erlaubt
network-policy-view-some-ports = nur Port { $ports }
network-policy-view-connection = { $from } zu { $to }
network-policy-view-policy-allows = eine Policy erlaubt es
network-policy-view-no-policy = keine Policy greift
network-policy-view-not-blocked = keine Policy blockiert es
summary-policies-no-pods = Im Namespace { $space } läuft kein Pod im Pod-Netz.
summary-policies-none = Aller Traffic ist erlaubt: Es gibt keine NetworkPolicy.
summary-policies-allowed = Keine NetworkPolicy blockiert { $total ->
    [one] die geprüfte Verbindung
   *[other] eine der { $total } geprüften Verbindungen
}.
network-policy-view-policies = { $count ->
    [one] 1 NetworkPolicy
   *[other] { $count } NetworkPolicies
}
network-policy-view-allowed-count = { $allowed } von { $total } erlaubt
network-policy-view-add-peer = { $peer } zu den Ingress-Peers von { $policy } hinzufügen
network-policy-view-remove-peer = { $peer } aus den Ingress-Peers von { $policy } entfernen
network-policy-view-unreachable = unbekannt: ein Node ist nicht erreichbar
network-policy-view-unchecked = { $count ->
    [one] 1 Verbindung ist
   *[other] { $count } Verbindungen sind
} nicht prüfbar, weil ein Node nicht erreichbar ist.
network-policy-view-sample = Nur { $groups } der Workloads wurden geprüft.
summary-policies-denied = { $extent ->
    [ports] Bei { $count } von { $total } Verbindungen werden Ports
   *[all] { $count } von { $total } Verbindungen { $count ->
        [one] wird
       *[other] werden
    }
} durch { $policies ->
    [one] { $first }
    [2] { $first } und { $last }
   *[other] { $policies } NetworkPolicies
} blockiert.
network-policy-view-deny-all = Allen Traffic blockieren
summary-policies-no-dns = { $who } kann keine Namen auflösen: Eine NetworkPolicy blockiert Egress zum DNS.
network-policy-view-allow-dns = DNS für { $who } erlauben
summary-policies-blocked = Wegen einer NetworkPolicy erreicht { $from } { $to } nicht auf Port { $port }.
network-policy-view-allow-egress = Egress zu { $name } erlauben
network-policy-view-allow-controller = Ingress-Controller erlauben
network-policy-view-allow-ingress = Ingress von { $name } erlauben
network-policy-view-group-spoken = die Pods von { $name }
network-policy-view-external-spoken = Hosts außerhalb des Clusters
network-policy-view-external = extern
network-policy-view-dns-spoken = das Cluster-DNS
network-policy-view-none-allows = keine von { $policies } erlaubt diesen { $direction ->
    [egress] Egress
   *[other] Ingress
}
network-policy-view-denies-all = { $name } blockiert jeden { $direction ->
    [egress] Egress
   *[other] Ingress
}
network-policy-view-allows-only = { $name } erlaubt { $direction ->
    [egress] Egress
   *[other] Ingress
} nur { $rules }
network-policy-view-all-denied = alles blockiert
network-policy-view-either-rule = { $first } oder { $second }
network-policy-view-rule-any = { $direction ->
    [egress] überallhin
   *[other] von überall
}
network-policy-view-rule-ports = { $direction ->
    [egress] überallhin
   *[other] von überall
} auf Port { $ports }
network-policy-view-rule-peers = { $direction ->
    [egress] zu
   *[other] von
} { $peers }
network-policy-view-rule-peers-ports = { $direction ->
    [egress] zu
   *[other] von
} { $peers } auf Port { $ports }
network-policy-view-any-port = beliebig
network-policy-view-peer-namespaces = Namespaces ({ $spaces })
network-policy-view-peer-pods = Pods ({ $pods }) in Namespaces ({ $spaces })

## service

service-view-label-differs = { $actual } statt { $expected }
summary-service-failing = { $accepting } von { $ready } Endpoints antworten: { $result ->
    [refused] In { $endpoint } lauscht nichts auf Port { $port }
   *[timeout] Verbindungen zu { $endpoint } laufen in einen Timeout
}.
summary-service-denied = Eine NetworkPolicy blockiert Verbindungen zu { $name }.
summary-service-not-observed = Die EndpointSlices von { $name } haben die Pods noch nicht eingeholt.
service-view-rules-differ = Die iptables-Regeln auf { $node } führen nicht genau zu diesen.
service-view-requests = Anfragen in den letzten 30 s
service-view-external = externe Adresse
service-view-external-client = Extern
service-view-clients = Clients
service-view-terminating = wird beendet
service-view-ready = bereit
service-view-not-ready = nicht bereit
service-view-endpoint = Endpoint { $ip }
service-view-fix-label = Label korrigieren
summary-service-alias = { $name } ist ein DNS-Alias (CNAME) für { $target }.
summary-service-near-match = { $ready ->
    [one] 1 Pod erhält
   *[other] { $ready } Pods erhalten
} Traffic. Ein weiterer hat das Label { $actual } statt { $expected }.
service-view-no-selector = Der Service hat keinen Selector. Seine Endpoints werden manuell gepflegt.
summary-service-no-pods = Keine Endpoints: Kein Pod passt zum Selector { $selector }.
summary-service-routes = { $name } leitet an { $ready ->
    [one] 1 Pod
    [2] beide Pods
   *[other] alle { $ready } Pods
} weiter.
summary-service-routes-to-endpoints = { $name } leitet an { $ready ->
    [one] 1 bereiten Endpoint
   *[other] { $ready } bereite Endpoints
} weiter.
summary-service-endpoints = { $name } hat { $ready ->
    [one] 1 bereiten Endpoint
   *[other] { $ready } bereite Endpoints
}.
summary-service-some-ready = { $ready } von { $all } Pods erhalten Traffic: { $count ->
    [one] 1 ist
   *[other] { $count } sind
} nicht bereit.
