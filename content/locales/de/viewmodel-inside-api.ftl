# The API server and etcd diagrams.
apiserver-says-stopped = Der API-Server ist gestoppt: Verbindungen werden abgelehnt, Pods laufen weiter.
apiserver-says-no-quorum = etcd hat kein Quorum, daher warten API-Anfragen bis zum Timeout.
apiserver-says-out-of-reach = Keine der letzten Anfragen lässt sich wiederholen. Erstelle einen Pod, um die Stufen zu sehen.
apiserver-says-no-request = Es gibt noch keine Anfrage. Erstelle einen Pod, um die Stufen zu sehen.
apiserver-says-failed = Die Anfrage scheiterte beim Speichern mit { $status }.
apiserver-says-rejected = Die Stufe „{ $stage }“ hat die Anfrage mit { $status } abgelehnt.
apiserver-says-failed-after = Die Anfrage ist nach der Stufe „{ $stage }“ mit { $status } gescheitert.
apiserver-says-undecodable = Der Inhalt der Anfrage ließ sich nicht dekodieren: { $status }.
apiserver-says-escalation = Die Eskalationsprüfung von RBAC hat die Anfrage mit { $status } abgelehnt.
apiserver-says-budget = Ein PodDisruptionBudget hat die Eviction mit { $status } verhindert.
apiserver-says-dry-run = Der Dry Run wurde angenommen, und nichts wurde gespeichert.
apiserver-says-may-read = { $user } darf „{ $action }“, und Lesen überspringt die Admission.
apiserver-says-read = Die Anfrage war erlaubt, und Lesen überspringt die Admission.
apiserver-says-nothing-stored = Die Anfrage wurde angenommen und hatte nichts Neues zu speichern.
apiserver-says-passed = { $kind } hat alle sechs Stufen bestanden und wurde Revision { $revision }.
apiserver-says-added = { $kind } hat alle sechs Stufen bestanden und wurde von der Admission ergänzt.
apiserver-says-changed = { $kind } hat alle sechs Stufen bestanden und wurde von der Admission geändert.
apiserver-says-stored-for = Die Anfrage von { $user } wurde Revision { $revision }.
apiserver-says-stored = Die Anfrage wurde angenommen und wurde Revision { $revision }.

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

etcd-says-revision = Der Schreibvorgang wurde Revision { $revision }.
etcd-says-revision-of = Der Schreibvorgang ({ $kind }) wurde Revision { $revision }.
etcd-says-committed = Der Schreibvorgang wurde Revision { $revision }, als { $count } von { $total } Membern ihn hatten.
etcd-says-exceeded = { $count } Member haben gespeichert und { $needed } genügen, also entstand Revision { $revision }.
etcd-says-quorum = Der API-Server erreicht { $count } von { $total } Membern, also ein Quorum.
etcd-says-no-quorum = Der API-Server erreicht { $count } von { $total } Membern: kein Quorum, keine neue Revision.
etcd-says-failed-without-quorum = Die Anfrage scheiterte, weil der API-Server nur { $count } von { $total } Membern erreichte.
etcd-says-failed = Die Anfrage scheiterte, bevor ein Leader sie bestätigen konnte.
etcd-says-election = Schreibvorgänge warten, während die Member einen Leader wählen.
etcd-says-no-api-server = Der API-Server ist gestoppt, daher schreibt nichts in etcd.
etcd-says-no-write = Keine der letzten Revisionen hat einen Schlüssel mit diesem Präfix.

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
