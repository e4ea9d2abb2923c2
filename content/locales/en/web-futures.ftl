### Two futures: two clusters that continue from the same moment, and differ by one change.

futures-open = Compare two futures
futures-open-hint = Fork this moment, change one thing, and watch both clusters run
futures-terminal = Type a command
futures-title = Two futures
futures-heading = { $title }: two futures
futures-prompt = Forked at { $time }. Change one thing with a handle, a command or a fault.
futures-change = The change: { $change }
futures-switch-note = Each switch replays its side from the fork at { $time }.
futures-first = First future
futures-second = Second future
futures-second-diagram = Diagram of the second future
futures-switch = { $place }: switch the change
futures-switch-hint = Switch the change, and replay this side from the fork
futures-on = On
futures-off = Off
futures-own-actions = { $count ->
    [one] 1 later action worked only here
   *[other] { $count } later actions worked only here
}
futures-failed = failed
futures-no-requests = No requests since the fork. The diagram's own tests don't count, so send one with curl.
futures-stalled = No new requests. The client may be waiting for a timeout.
futures-legend-squares = Each square is a request, and each column a second. A cross marks a request that got no response or a server error.
futures-legend-bars = Each bar is the requests of one second. Its lower, orange part got no response or a server error.
