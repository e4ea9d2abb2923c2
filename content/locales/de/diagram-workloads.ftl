### German translation of en/diagram-workloads.ftl.

## workload

workload-label-cause-hidden = Gestört
workload-label-ready = { $ready } von { $all } bereit

## service

service-label-keep-alive = { $name } nutzt eine einzige Verbindung, daher gehen alle Anfragen an einen Pod.
service-label-alias = DNS liefert diesen Namen als CNAME-Eintrag, daher gibt es keine Endpoints.
service-label-more-ports = { $count ->
    [one] und 1 weiterer Port
   *[other] und { $count } weitere Ports
}
service-label-no-client = Zuletzt keine Anfragen von Pods
service-label-requests = { $count ->
    [one] 1 Anfrage
   *[other] { $count } Anfragen
}
service-label-no-endpoints = Keine Endpoints
service-label-refused = Verbindung abgelehnt
service-label-refused-short = Abgelehnt
service-label-no-match = Kein Pod passt zum Selector
service-label-not-selected = Nicht gewählt
service-label-cluster-ip = Cluster-IP
service-label-headless = None (headless)
service-label-external = Extern

## deployment

workload-label-replicas = Replikate
deployment-label-older = Ältere Revisionen
deployment-label-image = Image
deployment-label-paused = Pausiert
deployment-label-probe = Probe
deployment-label-min-ready = Rollout-Minimum: { $count }
deployment-label-desired = { $count ->
    [one] Soll: 1 Pod
   *[other] Soll: { $count } Pods
}
deployment-label-scaled-up = Auf { $count } hochskaliert
deployment-label-scaled-down = Auf { $count } herunterskaliert
deployment-label-empty = Auf 0 skaliert, bleibt für ein Rollback
deployment-label-roll-back = Zurückrollen
deployment-label-revision = Revision { $revision }
deployment-label-changed = ReplicaSet · { $images } · { $fields } geändert

## network-policy

network-policy-label-ports = nur { $ports }
network-policy-label-egress = Egress von { $name }
network-policy-label-ingress = Ingress zu { $name }
network-policy-label-none = Keine, also ist aller Traffic erlaubt.
network-policy-label-axes = von ↓ zu →
network-policy-label-pods = { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
}

## daemonset

daemonset-label-eligible = Ein Pod auf jedem geeigneten Node: { $eligible } von { $nodes }.

## statefulset

statefulset-label-note = Jeder PVC gehört zu einem Pod-Namen und überlebt den Pod.
statefulset-label-removed = { $name } entfernt
statefulset-label-retained = PVC bleibt erhalten
statefulset-label-parallel = Parallel: Alle Pods starten zugleich.
statefulset-label-ordered = Pods starten der Reihe nach und stoppen umgekehrt.

## ingress

ingress-label-no-class = Keine IngressClass
ingress-label-class-unserved = Kein Controller für Klasse { $class }
ingress-label-no-listener = Kein HTTPS-Listener
ingress-label-no-tls = Kein TLS-Zertifikat
ingress-label-any-host = jeder Host
ingress-label-not-found = nicht gefunden
ingress-label-no-port = kein Port { $port }
ingress-label-paths = Pfade

## storage

storage-label-step-3-dynamic = StorageClass { $class } erstellt es, und es überlebt den Pod.
storage-label-step-3-static = Es gibt keine StorageClass, du musst es selbst erstellen.
storage-label-step-1 = Ein Pod bindet einen PVC ein
storage-label-step-1-detail = Er nennt den PersistentVolumeClaim beim Namen.
storage-label-step-2 = Der PVC fordert Speicher an
storage-label-step-2-detail = Er gibt Größe und Access Mode an.
storage-label-step-3 = Ein PV wird gebunden
storage-label-on-node = auf { $node }
storage-label-no-pod = noch kein Pod
storage-label-no-claim = noch kein PVC
storage-label-claim-deleted = PVC gelöscht
storage-label-no-class = Keine StorageClass: Erstelle PVs manuell.
storage-label-stored = { $stored } von { $size }
storage-label-default = Standard

## job

job-label-retry = erneut { $when }
job-label-backoff = Nächster Backoff: { $delays }
job-label-failures = Fehlversuche
job-label-limit = der Job scheitert
job-label-done = { $done } von { $all } Completions
job-label-completion = Completion { $number }
job-label-waited = { $status }, nach { $time }

## hpa

hpa-label-minutes-ago = vor { $count } min
hpa-label-seconds-ago = vor { $count } s
hpa-label-window = Stabilisierungsfenster
hpa-label-running = Aktuelle Replikate
hpa-label-needed = Benötigt
hpa-label-target = { $resource }, Ziel { $percent } %
hpa-label-pods = { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
}
hpa-label-desired = Soll: { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
}
hpa-label-no-desired = Soll: unbekannt
