# The API server and etcd diagrams.
drawing-apiserver-create-pod = Create a Pod
drawing-apiserver-last-rejection = Last rejection
drawing-apiserver-more = and { $count } more
drawing-apiserver-watch-cache = Watch cache
drawing-apiserver-watchers = Watchers
drawing-apiserver-watcher-count = { $count ->
    [one] 1 watcher
   *[other] { $count } watchers
}
drawing-apiserver-refused = Connections are refused. Pods keep running, but nothing can change.
drawing-apiserver-waiting = Without a quorum, requests time out. In the simulator, they wait for etcd before the first stage.
drawing-apiserver-idle = Any of these stages can reject a request.

drawing-etcd-revision = revision
drawing-etcd-watches = watch events
drawing-etcd-write = write
drawing-etcd-append = append
drawing-etcd-stored = stored
drawing-etcd-written-by = written by
drawing-etcd-leader = leader
