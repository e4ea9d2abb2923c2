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

## shared

shared-label-now = jetzt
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
