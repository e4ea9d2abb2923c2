### German translation of en/viewmodel-config.ftl.

## config

config-view-binary = Binärdaten
config-view-changed = geändert
config-view-ago = vor { $time }
config-view-keys = Schlüssel
config-view-read-with = lesen mit
config-view-no-key = Kein Key „{ $key }“
config-view-stale = Alt bis zum Container-Neustart
config-view-updated = Ohne Neustart aktualisiert
config-view-updating = Wartet auf den nächsten Abgleich
config-view-current = Aktuell
config-view-stale-server = Aktualisiert, nicht neu geladen
config-view-stale-pod = Alt, bis der Pod ersetzt wird
config-view-no-object = { $kind } nicht gefunden
config-view-not-running = Kein Wert bis zum Start
config-view-no-value = Kein Wert
summary-config-missing = { $kind } { $name } existiert nicht, aber { $count ->
    [one] 1 Pod verweist
   *[other] { $count } Pods verweisen
} darauf.
summary-config-updating = { $name } wurde geändert: Das kubelet muss die Dateien von { $count ->
    [one] 1 Pod
   *[other] { $count } Pods
} noch aktualisieren.
handle-value = Den Wert von { $key } ändern
handle-immutable = Ein unveränderliches Objekt lässt sich nicht ändern. Lösche es und erstelle es neu.
summary-config-no-key = Ein Pod verweist auf den Key „{ $key }“, der in { $kind } { $name } fehlt.
config-view-list-keys = Keys anzeigen
summary-config-file-updated = Die Datei hat den neuen Wert von { $key }. Die Umgebungsvariable braucht einen Neustart.
summary-config-stale = { $name } wurde geändert: { $count ->
    [one] 1 Pod behält
   *[other] { $count } Pods behalten
} bis zum Neustart alte Werte.
config-view-restart = Pods neu starten
summary-config-users = { $count ->
    [0] Kein Container liest
    [one] 1 Pod verweist auf
   *[other] { $count } Pods verweisen auf
} { $kind } { $name }.
summary-config-current = { $count ->
    [one] 1 Pod nutzt
   *[other] { $count } Pods nutzen
} die aktuellen Werte von { $name }.

## namespace

namespace-view-nodes = { $count ->
    [one] 1 Node
   *[other] { $count } Nodes
}
namespace-view-volumes = { $count ->
    [one] 1 PV
   *[other] { $count } PVs
}
namespace-view-classes = { $count ->
    [one] 1 StorageClass
   *[other] { $count } StorageClasses
}
namespace-view-roles = { $count ->
    [one] 1 ClusterRole
   *[other] { $count } ClusterRoles
}
namespace-view-objects = { $count ->
    [one] 1 { $kind }
   *[other] { $count } { $kind }{"s"}
}
summary-namespace-quota-full = { $name } hat seine ResourceQuota für { $resource } ausgeschöpft.
summary-namespace-elsewhere = Der Namespace { $name } hat keine Pods, aber { $other } hat { $pods }.
namespace-view-contains = enthält
namespace-view-cluster-scoped = clusterweit
namespace-view-routes = leitet weiter
namespace-view-ready = { $ready }/{ $desired } bereit
namespace-view-rejected-pods = { $count } abgelehnt
namespace-view-other-pods = Andere Pods
namespace-view-no-backend = kein Service { $name }
namespace-view-other-failing = { $failing } von { $pods } Pods gestört
namespace-view-also-in = gleicher Name in
namespace-view-pod-usage = { $used } von { $hard ->
    [one] 1 Pod
   *[other] { $hard } Pods
}
namespace-view-raise-quota = Pod-Quota von { $name } erhöhen
namespace-view-lower-quota = Pod-Quota von { $name } senken
namespace-view-add-quota = Pod-Quota zu { $name } hinzufügen
namespace-view-quota-zero = Die Quota erlaubt schon jetzt keine Pods.
namespace-view-quota-exists = Es gibt schon eine ResourceQuota namens { $name }.
summary-namespace-unready = { $ready } von { $live ->
    [one] 1 Pod
   *[other] { $live } Pods
} im Namespace { $name } { $ready ->
    [one] ist
   *[other] sind
} bereit.
namespace-view-list = Ressourcen auflisten
namespace-view-worker-nodes = { $count ->
    [one] 1 Worker-Node
   *[other] { $count } Worker-Nodes
}
summary-namespace-pods = Der Namespace { $name } hat { $pods ->
    [0] keine Pods
    [one] 1 Pod
   *[other] { $pods } Pods
}.

## node-resources

node-resources-view-cpu = { $total } zuteilbar, { $used } genutzt
node-resources-view-memory = { $total } zuteilbar, { $used } genutzt
node-resources-view-fact-free = { $name } frei
node-resources-view-fact-pod = { $request } angefordert, { $used } genutzt
node-resources-view-over = { $amount } fehlen
node-resources-view-no-requests = { $count ->
    [one] 1 Pod hat
   *[other] { $count } Pods haben
} keine Requests. Der Scheduler rechnet dafür mit null.
summary-node-free = { $name } hat noch { $cpu } und { $memory } Speicher für Requests frei.

## rbac

summary-rbac-none = Der Cluster hat { $count } Role Bindings. Die des Systems sind ausgeblendet.
summary-rbac-denied = { $who } darf „{ $verb } { $what }“ nicht in { $space }: Das RoleBinding an „{ $role }“ gilt nur in { $own }.
summary-rbac-binding = { $state ->
    [missing] { $who } ist an die Rolle „{ $role }“ gebunden, die es nicht gibt.
   *[exists] { $who } ist an die Rolle „{ $role }“ gebunden.
}
summary-rbac-allowed = { $who } darf „{ $verb } { $what }“ { $scope ->
    [cluster] im ganzen Cluster
   *[namespace] in { $space }
}.
rbac-view-verbs = Verben
rbac-view-scope = gilt
rbac-view-cluster-scoped = clusterweite Ressourcen
rbac-view-denied-request = abgelehnte Anfrage
rbac-view-request-missing = jede Anfrage als { $role }
rbac-view-bind = { $who } in { $space } an { $role } binden
rbac-view-role-elsewhere = Eine Role gilt nur in ihrem Namespace, und in { $space } gibt es keine Role { $role }.
rbac-view-no-role = Rolle nicht gefunden
rbac-view-all-namespaces = alle Namespaces
rbac-view-in-namespace = in { $space }
rbac-view-everything = alles
rbac-view-read = lesen
rbac-view-write = ändern
rbac-view-delete = löschen
rbac-view-other-verbs = andere Verben

## storage

storage-view-create-claim = PVC mit 1 GB erstellen
storage-view-waits-for-pod = braucht Pod
storage-view-waits-for-pod-why = WaitForFirstConsumer: Das PV entsteht, sobald ein Pod einen Node hat
storage-view-no-volume = kein PV passt
storage-view-no-volume-why = kein freies PV passt, und kein Provisioner erstellt eines
storage-view-no-class = Klasse fehlt
storage-view-no-class-why = StorageClass { $name } existiert nicht
storage-view-awaits-provisioner = wartet auf den Provisioner von { $name }
storage-view-provisioning = wird erstellt
storage-view-in-use = ein Pod verwendet ihn noch
storage-view-disk = Datenträger
storage-view-files = Dateien
storage-view-files-on = Dateien auf { $node }
summary-claim-missing = Ein Pod wartet auf den PVC { $name }, der nicht existiert.
summary-claim-pod-pending = Der PVC { $name } ist gebunden, aber sein Pod { $pod } ist Pending.
summary-claim-deleting = Der PVC { $name } { $users ->
    [0] wird gelöscht
   *[other] bleibt Terminating, bis kein Pod ihn mehr verwendet
}.
summary-claim-reclaimed = Mit dem PVC { $name } wurden auch sein Volume und seine Dateien gelöscht.
handle-shrink = { $name } verkleinern
handle-expand = { $name } vergrößern
handle-never-smaller = Ein Volume kann wachsen, aber nicht schrumpfen.
handle-not-bound = Nur ein gebundener PVC lässt sich vergrößern.
handle-not-expandable = Zum Vergrößern braucht es eine StorageClass mit allowVolumeExpansion: true.
handle-reclaim-policy = Die Reclaim Policy von { $name } auf { $policy } setzen
handle-write = Eine Datei in { $directory } schreiben
handle-no-touch = Das Image hat keinen Befehl touch.
handle-read-only = Der Container kann dort nicht schreiben: Der Mount ist schreibgeschützt, oder seinem Benutzer fehlt die Berechtigung.
storage-view-available = ein PVC kann es binden
storage-view-released = die Daten bleiben
storage-view-reclaim-failed = Reclaim fehlgeschlagen
storage-view-default-class = Standard für PVCs ohne Klasse
storage-view-class = erstellt PersistentVolumes
summary-claims-none = Es gibt keine PersistentVolumeClaims.
storage-view-create-class = Klasse erstellen
storage-view-describe = PVC untersuchen
summary-claim-awaits-pod = Der PVC { $name } bleibt Pending, bis ein Pod ihn nutzt.
storage-view-create-pod = Pod erstellen
summary-claims-bound = { $bound } von { $all ->
    [one] 1 PVC ist
   *[other] { $all } PVCs sind
} gebunden.
summary-claims-all-bound = { $all ->
    [one] Der PersistentVolumeClaim ist
    [2] Beide PersistentVolumeClaims sind
   *[other] Alle { $all } PersistentVolumeClaims sind
} gebunden.
