### German translation of en/diagram-labels.ftl.

## config

config-label-edit = Key ändern
config-label-more-keys = und { $count ->
    [one] 1 weiterer Key
   *[other] { $count } weitere Keys
}
config-label-restart-effect = lädt Variablen neu
config-label-fix-effect = dann startet der Pod
config-label-secret-note = Werte sind nur base64-kodiert.
config-label-secret-note-2 = Wer Leserechte hat, sieht sie.
config-label-configmap-note = Dateien ändern sich binnen 90 s.
config-label-configmap-note-2 = Variablen erst beim Neustart.
config-label-unused = hier ungenutzt
config-label-show = zeigen
config-label-no-pod = Von keinem Pod genutzt
config-label-env = Umgebungsvariable
config-label-env-detail = behält ihren Wert bis zum Neustart
config-label-file = eingebundene Datei
config-label-file-detail = wird binnen 90 s aktualisiert
config-label-others = weitere

## deployment

deployment-label-older = und { $count ->
    [one] 1 ältere Revision
   *[other] { $count } ältere Revisionen
}
deployment-label-min-ready = ≥ { $count } bereit (maxUnavailable)
deployment-label-max-pods = ≤ { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
}{ $strategy ->
    [Recreate] {""}
   *[other] {" "}(maxSurge)
}
deployment-label-replicaset = ReplicaSet, Revision { $revision }
deployment-label-ready = { $age ->
    [new] neu: { $ready } bereit
    [old] alt: { $ready } bereit
   *[other] { $ready } bereit
}
deployment-label-empty = auf 0 skaliert, bleibt für Rollbacks
deployment-label-old-pods-stay = Alte Pods bleiben, bis diese bereit sind.
deployment-label-empty-short = bleibt für Rollbacks

## hpa

hpa-label-minutes-ago = vor { $count } min
hpa-label-seconds-ago = vor { $count } s
hpa-label-window = Stabilisierungsfenster
hpa-label-peak = bis hier { $pods } nötig
hpa-label-running = { $pods ->
    [one] 1 Pod läuft
   *[other] { $pods } Pods laufen
}
hpa-label-needed-since = seitdem { $need } nötig
hpa-label-needed = { $need } nötig
hpa-label-utilization = CPU-Nutzung in Prozent der Requests
hpa-label-range = { $target }: { $min } bis { $max } Replicas.
hpa-label-down-now = Skaliert sofort herunter.
hpa-label-down-after = Skaliert nach { $time } herunter.
hpa-label-up-now = Skaliert sofort hoch.
hpa-label-target = Ziel: { $percent } %

## ingress

ingress-label-requests = fragt an
ingress-label-no-class = keine IngressClass
ingress-label-class-unserved = Klasse { $class }, kein Controller
ingress-label-served-by = über { $name }
ingress-label-no-listener = Kein HTTPS-Listener,
ingress-label-no-listener-2 = der Port ist geschlossen.
ingress-label-no-tls = Kein TLS-Zertifikat,
ingress-label-no-tls-2 = Browser zeigen eine Warnung.
ingress-label-no-response = offline
ingress-label-certificate = TLS-Zertifikat
ingress-label-no-rule = keine Regel
ingress-label-default = Standard
ingress-label-any-host = jeder Host
ingress-label-ready-count = { $pods } bereit
ingress-label-not-found = nicht gefunden
ingress-label-pods = { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
}
ingress-label-ready = bereit
ingress-label-no-controller = kein Controller
ingress-label-no-certificate = kein Zertifikat

## job

job-label-retry = erneut
job-label-backoff = Backoff-Zeit
job-label-failures = Fehlversuche
job-label-limit = Job scheitert über backoffLimit: { $limit }

## labels

labels-label-no-labels = keine Labels

## namespace

namespace-label-empty = keine Workloads
namespace-label-rejected = abgelehnt
namespace-label-no-quota = Keine ResourceQuota begrenzt den Namespace.
namespace-label-same-name = gleicher Name
namespace-label-more = und { $count ->
    [one] 1 weiterer Namespace
   *[other] { $count } weitere Namespaces
}
namespace-label-cluster-scoped = Clusterweit

## network-policy

network-policy-label-legend-short = Balken: blockiert. Punkt: kein offener Port.
network-policy-label-legend = Balken: durch Policy blockiert. Punkt: kein Port für diese Quelle.
network-policy-label-from = von
network-policy-label-to = zu
network-policy-label-ports = nur { $ports }
network-policy-label-both = Egress und Ingress müssen es erlauben.
network-policy-label-egress = Egress von { $name }: { $verdict ->
    [denied] blockiert
   *[other] erlaubt
}
network-policy-label-ingress = Ingress zu { $name }: { $verdict ->
    [denied] blockiert
   *[other] erlaubt
}
network-policy-label-none = Keine, also ist aller Traffic erlaubt.

## node-resources

node-resources-label-free = frei
node-resources-label-requested = Request
node-resources-label-in-use = genutzt
node-resources-label-limit = Limit
node-resources-label-requests = braucht { $amount }
node-resources-label-amount-free = { $amount } frei

## pod

pod-label-shared = Von allen Containern geteilt
pod-label-ip = Pod-IP

## rbac

rbac-label-subject = Subjekt
rbac-label-binding = Binding
rbac-label-role = Rolle
rbac-label-access = { $level ->
    [delete] löschen
    [write] ändern
    [read] lesen
    [use] nutzen
    [none] nichts
   *[other] { $level }
}
rbac-label-anywhere = { $who }: { $access } in jedem Namespace
rbac-label-allowed = erlaubt
rbac-label-subject-and-role = Subjekt und Rolle

## service

service-label-client = Client
service-label-external = von außerhalb
service-label-dot = jeder Punkt ist eine
service-label-dot-2 = Anfrage an einen Pod
service-label-keep-alive-2 = alle Anfragen an einen Pod
service-label-keep-alive = eine Verbindung,
service-label-no-ip = keine Cluster-IP
service-label-balancing = jede neue Verbindung geht an einen bereiten Pod
service-label-no-traffic = kein Traffic
service-label-external-client = externer Client

## shared

shared-label-now = jetzt
shared-label-no-pod = kein Pod
shared-label-no-selector = kein Selector
shared-label-more-services = { $count ->
    [one] +1 weiterer Service
   *[other] +{ $count } weitere Services
}
shared-label-more-workloads = { $count ->
    [one] +1 weiterer Workload
   *[other] +{ $count } weitere Workloads
}
shared-label-more = und { $count } weitere
shared-label-no-ip-yet = noch keine IP
shared-label-no-ip = keine IP-Adresse

## statefulset

statefulset-label-note = Jeder PVC gehört zu einem Pod-Namen und überlebt den Pod.
statefulset-label-removed = { $name } entfernt
statefulset-label-used-by = genutzt von { $name }
statefulset-label-retained-for = bleibt für { $name }
statefulset-label-almost-empty = fast leer
statefulset-label-of-size = von { $size }
statefulset-label-retained = bleibt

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
storage-label-step-3-detail = Es überlebt den Pod.
