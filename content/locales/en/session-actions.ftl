### Descriptions of user actions and injected faults, shown on the timeline and in the event log.

user-action-log-line = Your action: { $action }
user-action-apply = apply from the editor
user-action-write-file = write { $name }
user-action-download = download { $url }
user-action-interrupt = interrupt a command
user-action-request = request { $url }
user-action-edit = save changes in the editor
user-action-input = send terminal input
user-action-open-stream = open { $path }
user-action-close-stream = close a stream
injected-node-off = { $node } lost power.
injected-node-on = { $node } was powered on.
injected-member-partitioned = { $member } was partitioned from the other etcd members.
injected-member-reconnected = { $member } was reconnected to the other etcd members.
injected-node-partitioned = { $node } was partitioned from the control plane.
injected-node-reconnected = { $node } was reconnected to the control plane.
injected-component-on-node = { $component } on { $node }
injected-component-unplugged = { $component } was unplugged.
injected-component-shut-down = { $component } was shut down.
injected-component-plugged-in = { $component } was plugged in.
injected-vm-stopped = The VM of { $node } was stopped.
injected-vm-started = The VM of { $node } was started.
injected-vm-terminated = The VM of { $node } was terminated.
injected-cloud-unreachable = The cloud provider API is unreachable.
injected-cloud-reachable = The cloud provider API is reachable again.
injected-process-killed = The process in { $namespace }/{ $pod } was killed.

transcript-start = Commands that led to this cluster
transcript-answer = Commands of the answer
transcript-request = Request to { $url } (client: { $client })
transcript-end = End of the replayed commands
transcript-commands-left-out = { $count ->
    [one] 1 earlier command ran too, but isn't shown
   *[other] { $count } earlier commands ran too, but aren't shown
}
transcript-lines-left-out = { $count ->
    [one] 1 earlier line isn't shown
   *[other] { $count } earlier lines aren't shown
}
transcript-command-cut = The rest of this command isn't shown
