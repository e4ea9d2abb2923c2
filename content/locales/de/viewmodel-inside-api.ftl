# The API server and etcd diagrams.
summary-component-outage = { $cause ->
    [etcd] etcd ist gestoppt
    [quorum] etcd hat kein Quorum
    [partition] Der Node ist vom Netz getrennt
   *[stopped] Der API-Server ist gestoppt
}, daher { $component ->
    [apiserver] scheitern API-Anfragen, aber Pods laufen weiter
    [scheduler] kann der Scheduler Pods weder sehen noch zuweisen
    [kubelet] betreibt das kubelet seine Pods, kann aber nichts melden
   *[controllers] können die Controller weder lesen noch schreiben
}.
summary-no-decision = { $of ->
    [apiserver] Es gibt keine aktuelle Anfrage. Erstelle einen Pod, um die Stufen zu sehen.
    [scheduler] Es gibt keinen aktuellen Scheduling-Zyklus.
    [network] Es gibt keine aktuelle Anfrage. Sende eine, um ihren Weg zu sehen.
   *[controller] Es gibt keine aktuelle Entscheidung. Ändere etwas, um die nächste zu sehen.
}
summary-apiserver-rejected = Die Stufe „{ $stage }“ hat die Anfrage mit { $status } abgelehnt.
summary-apiserver-failed = Die Anfrage ist nach der Stufe „{ $stage }“ mit { $status } gescheitert.
summary-apiserver-check = { $check ->
    [escalation] Die Eskalationsprüfung von RBAC hat die Anfrage mit { $status } abgelehnt.
    [budget] Ein PodDisruptionBudget hat die Eviction mit { $status } verhindert.
   *[decoding] Der Inhalt der Anfrage ließ sich nicht dekodieren: { $status }.
}
summary-apiserver-dry-run = Der Dry Run wurde angenommen, und nichts wurde gespeichert.
summary-apiserver-read = Die Anfrage war erlaubt, und Lesen überspringt die Admission.
summary-apiserver-nothing-stored = Die Anfrage wurde angenommen und hatte nichts Neues zu speichern.
summary-apiserver-passed = { $kind } hat alle sechs Stufen bestanden und wurde Revision { $revision }.
summary-apiserver-mutated = { $kind } hat alle sechs Stufen bestanden und wurde von der Admission geändert.
summary-apiserver-stored = Die Anfrage wurde angenommen und wurde Revision { $revision }.

apiserver-authentication = Authentifizierung
apiserver-authorization = Autorisierung
apiserver-mutating-admission = Mutating Admission
apiserver-validation = Validierung
apiserver-validating-admission = Validating Admission
apiserver-storage = Speichern
apiserver-passed = Bestanden
apiserver-rejected = Abgelehnt
apiserver-skipped = Übersprungen
apiserver-not-reached = Nicht erreicht

apiserver-certificate = Zertifikat
apiserver-token = Token
apiserver-no-credential = ohne Nachweis
apiserver-impersonated = im Namen von
apiserver-group = Gruppe
apiserver-mode = Modus
apiserver-allowed = erlaubt
apiserver-no-role = keine Rolle erlaubt das
apiserver-denied = verweigert
apiserver-plugins-had = Plugins:
apiserver-no-objection = kein Einwand
apiserver-plugins-made = Plugins:
apiserver-no-changes = keine Änderung
apiserver-rejected-by = abgelehnt von
apiserver-every-field = jedes Feld
apiserver-is-valid = ist gültig
apiserver-is-invalid = ist ungültig
apiserver-quota-usage = { $used } von { $hard } { $resource }
apiserver-revision = Revision
apiserver-read = nur Lesen
apiserver-no-write = nichts Neues
apiserver-not-simulated = für Komponenten nicht simuliert
apiserver-dry-run = nicht im Dry Run
apiserver-not-for-reads = nicht beim Lesen
apiserver-did-not-run = lief nicht
apiserver-nothing-to-do = nichts zu tun

apiserver-change-limit = { $resource }-Limit { $value }
apiserver-change-tolerations = { $count ->
    [one] 1 Toleration
   *[other] { $count } Tolerations
}
apiserver-change-labels = { $count ->
    [one] 1 Label
   *[other] { $count } Labels
}
apiserver-change-annotations = { $count ->
    [one] 1 Annotation
   *[other] { $count } Annotationen
}
apiserver-change-token = Token-Volume
apiserver-change-priority = Priorität

apiserver-reason-credential = Der Nachweis ist ungültig
apiserver-reason-impersonation = Keine Rolle erlaubt { $user } die Impersonation
apiserver-reason-no-role = Keine Rolle erlaubt { $user } „{ $action }“
apiserver-reason-plugin = Abgelehnt von { $plugin }
apiserver-reason-field = { $field } ist ungültig
apiserver-reason-escalation = Abgelehnt von der Eskalationsprüfung
apiserver-reason-malformed = Die Anfrage ist fehlerhaft
apiserver-secret-message = Die Fehlermeldung steht nur im Terminal, weil sie das Secret zitieren kann.

apiserver-sender = Absender: { $user }
apiserver-any-user = Benutzer
apiserver-unknown-user = unbekannt
apiserver-request = Anfrage: { $action }
apiserver-last-rejection = Letzte Ablehnung: { $action }
apiserver-watcher = Watcher: { $name }
apiserver-watcher-scheduler = Scheduler
apiserver-watcher-controllers = Controller
apiserver-watcher-cloud = Cloud
apiserver-watcher-policies = Policy-Agents
apiserver-watcher-notified = Watch-Event gesendet
apiserver-watcher-unbound = erst nach Binding
apiserver-one-for-all-nodes = Als einer für alle Nodes simuliert
apiserver-fact-user = Benutzer
apiserver-fact-path = Pfad
apiserver-fact-stage = Abgelehnt bei
apiserver-fact-result = Ergebnis
apiserver-fact-groups = Gruppen
apiserver-fact-impersonator = Impersonation durch
apiserver-fact-role = Rolle
apiserver-fact-processes = Prozesse
handle-create-pod = Einen Pod im eigenen Namen erstellen
handle-create-pod-as = Einen Pod als anderer Benutzer erstellen

summary-etcd-revision = Der Schreibvorgang ({ $kind }) wurde Revision { $revision }.
summary-etcd-committed = Der Schreibvorgang wurde Revision { $revision }, als { $count } von { $total } Membern ihn hatten.
summary-etcd-exceeded = { $count } Member haben gespeichert und { $needed } genügen, also entstand Revision { $revision }.
summary-etcd-quorum = Der API-Server erreicht { $count } von { $total } Membern, also ein Quorum.
summary-etcd-no-quorum = Der API-Server erreicht { $count } von { $total } Membern: kein Quorum, keine neue Revision.
summary-etcd-failed = Die Anfrage scheiterte, während der API-Server { $count } von { $total } Mitgliedern erreichte.
summary-etcd-election = Schreibvorgänge warten, während die Member einen Leader wählen.
summary-etcd-no-api-server = Der API-Server ist gestoppt, daher schreibt nichts in etcd.
summary-etcd-stopped = etcd ist gestoppt, daher lässt sich kein Schlüssel lesen oder schreiben.
summary-etcd-no-write = Keine der letzten Revisionen hat einen Schlüssel mit diesem Präfix.

etcd-revision = Revision { $revision }
etcd-key = Schlüssel { $path }
etcd-watch = Watch des API-Servers auf { $resource }
etcd-created = erstellt
etcd-updated = geändert
etcd-written = geschrieben
etcd-deleted = gelöscht
etcd-renewed = erneuert
etcd-status = Status
etcd-labeled = Labels
etcd-scaled = skaliert
etcd-bound = gebunden
etcd-bound-to = an { $node } gebunden
etcd-marked = markiert
etcd-marked-for-deletion = zum Löschen markiert

etcd-leader = Raft-Leader
etcd-follower = Follower
etcd-no-leader = kein Leader
etcd-unplugged = ausgesteckt
etcd-partitioned = getrennt
etcd-partitioned-leader = getrennter Leader
etcd-count = { $count } von { $total }
etcd-is-quorum = ein Quorum
etcd-no-quorum = kein Quorum
etcd-vote-stored = Vor dem Commit gespeichert
etcd-vote-missing = Nicht vor dem Commit gespeichert
etcd-vote-unknown = Unbekannt

etcd-fact-key = Schlüssel
etcd-fact-current = Aktuelle Revision
etcd-fact-author = Geschrieben von
etcd-fact-left-out = Davor ausgelassene Revisionen
etcd-fact-replaced = Ersetzt
etcd-fact-stored = Member, die gespeichert haben
etcd-fact-reachable = Erreichbare Member
etcd-fact-vote = Dieser Schreibvorgang
etcd-fact-term = Raft-Term
etcd-new-configmap = neue ConfigMap
handle-write-value = { $key } in der ConfigMap { $name } ändern
handle-create-configmap = Eine ConfigMap mit einem Wert erstellen
