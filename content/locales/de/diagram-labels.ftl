### German translation of en/diagram-labels.ftl.

## config

config-label-edit = Key ändern
config-label-secret-note = Die Werte sind base64-kodiert, nicht verschlüsselt. Wer Lesezugriff hat, sieht sie.
config-label-configmap-note = Gemountete Dateien ändern sich binnen 90 s, Umgebungsvariablen beim Neustart.
config-label-others = Weitere Pods, die es verwenden
config-label-unused = hier ungenutzt
config-label-show = zeigen
config-label-no-pod = Von keinem Pod genutzt
config-label-env = Umgebungsvariable
config-label-env-detail = behält ihren Wert bis zum Neustart
config-label-file = eingebundene Datei
config-label-file-detail = wird binnen 90 s aktualisiert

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
namespace-label-cluster-scoped = Clusterweit

## node-resources

node-resources-label-in-use = genutzt
node-resources-label-memory = Speicher
node-resources-label-limit = Limit
node-resources-label-requests = braucht { $amount }
node-resources-label-no-requests = keine Requests
node-resources-label-amount-free = { $amount } frei

## pod

pod-label-shared = Von allen Containern geteilt
pod-label-ip = Pod-IP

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
shared-label-no-ip-yet = noch keine IP
