### German translation of en/diagram-labels.ftl.

## config

config-label-secret-note = Base64-kodiert, nicht verschlüsselt
config-label-others = Auch genutzt von
config-label-no-pod = Von keinem Pod genutzt
config-label-env = Umgebungsvariable
config-label-env-detail = Behält ihren Wert bis zum Neustart
config-label-file = Datei
config-label-file-detail = Wird binnen 90 s aktualisiert
config-label-after-edit = nach der Änderung
config-label-was = vorher { $value }
config-label-no-keys = Keine Keys
config-label-set-at-start = Beim Start gesetzt
config-label-kept-in-sync = Bleibt synchron
config-label-sub-path = subPath: kein Sync
config-label-immutable = Unveränderlich

## labels

labels-label-selected = { $count ->
    [one] 1 Pod passt
   *[other] { $count } Pods passen
}
labels-label-others = { $count ->
    [one] 1 Pod passt nicht
   *[other] { $count } Pods passen nicht
}
labels-label-no-selector = Ohne Selector wird kein Pod gewählt
labels-label-left = Nicht mehr gewählt
labels-label-selector = Selector

## namespace

namespace-label-empty = Keine Workloads
namespace-label-quota = Pod-Quota
namespace-label-add-quota = Pod-Quota anlegen
namespace-label-delete = Löschen
namespace-label-pods = { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
}
namespace-label-rejected = { $count } abgelehnt

## node-resources

node-resources-label-in-use = genutzt
node-resources-label-memory = Speicher
node-resources-label-limit = Limit { $amount }
node-resources-label-at-limit = am Limit
node-resources-label-above-request = über dem Request
node-resources-label-requests = braucht { $amount }
node-resources-label-no-requests = keine Requests
node-resources-label-amount-free = { $amount } frei

## pod

pod-label-ip = IP-Adresse
pod-label-back-off = Back-off
pod-label-no-ip = Keine
pod-label-restart = Neu starten
pod-label-init = Init-Container
pod-label-sidecar = Sidecar-Container
pod-label-application = Anwendungscontainer
pod-label-image = Image
pod-label-read-only = nur lesbar
pod-label-read-only-root = Root nur lesbar
pod-label-read-only-root-long = Das Root-Dateisystem ist nur lesbar
pod-label-writable = Schreibbare Schicht
pod-label-writable-long = Schreibbare Schicht, nach Neustart leer
pod-label-registry = Registry
pod-label-pull-failed = Pull fehlgeschlagen
pod-label-finish-first = Muss zuerst enden
pod-label-probes-failed = Fehlgeschlagene Probes: { $probes }
pod-label-probe-failed = Probe-Fehler

## rbac

rbac-label-access = { $level ->
    [delete] löschen
    [write] ändern
    [read] lesen
    [use] nutzen
    [none] nichts
   *[other] { $level }
}
rbac-label-cluster = Cluster
rbac-label-may = darf
rbac-label-request = Anfrage
rbac-label-bindings = Rollenbindungen
rbac-label-allowed = Erlaubt

## shared

shared-label-now = jetzt
shared-label-no-selector = kein Selector
shared-label-more = und { $count } weitere

## stage

stage-card-output = Ausgabe
stage-card-manifest = Manifest
stage-card-more-columns = (weitere Spalten)

still-diagram = Diagramm: { $title }.
still-failed-requests = { $failed } von { $total } fehlgeschlagen
