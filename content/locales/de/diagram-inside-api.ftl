# The API server and etcd diagrams.
drawing-apiserver-create-pod = Pod erstellen
drawing-apiserver-last-rejection = Letzte Ablehnung
drawing-apiserver-more = und { $count } weitere
drawing-apiserver-watch-cache = Watch-Cache
drawing-apiserver-watchers = Watcher
drawing-apiserver-watcher-count = { $count ->
    [one] 1 Watcher
   *[other] { $count } Watcher
}
drawing-apiserver-refused = Verbindungen werden abgelehnt. Pods laufen weiter, aber nichts lässt sich ändern.
drawing-apiserver-waiting = Ohne Quorum laufen Anfragen in ein Timeout. Im Simulator warten sie vor der ersten Stufe auf etcd.
drawing-apiserver-idle = Jede dieser Stufen kann eine Anfrage ablehnen.

drawing-etcd-revision = Revision
drawing-etcd-watches = Watch-Events
drawing-etcd-write = schreiben
drawing-etcd-append = anhängen
drawing-etcd-stored = gespeichert
drawing-etcd-written-by = geschrieben von
drawing-etcd-leader = Leader
