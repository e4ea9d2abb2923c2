# The kube-proxy and request path diagrams.

drawing-request-send = Send

# kube-proxy.
drawing-proxy-watch = watch
drawing-proxy-role = never touches the packet
drawing-proxy-writes = writes iptables rules
drawing-proxy-writes-short = writes rules
drawing-proxy-no-updates = no updates
drawing-proxy-kernel = Linux kernel
drawing-proxy-carries = carries the packet
drawing-proxy-no-packet = no packet
drawing-proxy-lost = No host has this address
drawing-proxy-match = match
drawing-proxy-pick = pick by probability
drawing-proxy-pick-seen = pick by client IP
drawing-proxy-rewrite = rewrite
drawing-proxy-shown = { $shown } of { $count } rules
drawing-proxy-seen = seen?
drawing-proxy-yes = yes
drawing-proxy-no = no
drawing-proxy-stale = stale DNAT
drawing-proxy-untried = no rule is tried
drawing-proxy-unwritten = { $count } without a rule
drawing-proxy-requests = { $count ->
    [one] request
   *[other] requests
}
drawing-proxy-no-pods = No endpoints

# The request path.
drawing-path-last-success = Last success
drawing-path-hops = { $count ->
        [one] 1 hop
       *[other] { $count } hops
    }
drawing-path-more-calls = +{ $count } more
drawing-path-legend-lookup = lookup
drawing-path-legend-request = request
