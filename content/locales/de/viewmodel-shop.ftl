### The items, handles and summary of the Shop diagram.

shop-customers = Kunden
shop-strip = Letzte Anfragen
shop-strip-spoken = Kunden: { $served } bedient, { $failed } abgewiesen
shop-capacity = Angeforderte CPU
shop-versions = Versionen
shop-names = Kubernetes-Namen
shop-request-served = bedient
shop-request-failed = abgewiesen
shop-not-scheduled = Der Scheduler hat keinen Node gewählt
shop-handle-unplug = { $name } ausstecken
shop-handle-start = Eine Kopie auf { $node } starten
shop-replicas-max = Dieses Diagramm hat Platz für { $count } Replikate.
summary-shop-ready = Im Namespace { $namespace } { $ready ->
    [0] ist kein Pod
    [one] ist 1 Pod
   *[other] sind { $ready } Pods
} bereit.
