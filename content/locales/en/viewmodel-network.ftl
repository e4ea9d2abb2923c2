### Summaries, buttons and statuses of the Service, Ingress and NetworkPolicy diagrams.

## ingress

ingress-view-client-spoken = a client that requests { $url }
ingress-view-client = Client
ingress-view-client-caption = client request: { $outcome }
ingress-view-redirects = { $host }: redirect to 443
ingress-view-also-http = also serves plain HTTP
ingress-view-http = serves plain HTTP
ingress-view-path-spoken = path { $path }
ingress-view-ready-pods = { $ready } of { $all ->
    [one] 1 Pod
   *[other] { $all } Pods
}
ingress-view-not-found = not found
ingress-view-from-service = from { $service }
ingress-view-other-host = any other host
ingress-view-other = any other host or path
summary-router-no-response = No Ingress controller is listening on { $address }.
summary-route-status = { $path } returns { $status }.
summary-router-paths = { $name } has { $count ->
    [0] no rules
    [one] 1 path
   *[other] { $count } paths
}.
summary-route-reached = { $path } routes to the Service { $service }.
summary-routes-reached = { $count ->
    [2] Both
   *[other] All { $count }
} paths of { $name } route to their Services.
ingress-view-no-secret = no Secret { $secret }
ingress-view-empty-secret = not in { $secret }
ingress-view-expires = expires in { $days ->
    [one] 1 day
   *[other] { $days } days
}
ingress-view-describe-secret = Describe the Secret
ingress-view-use-secret = Use { $name }
ingress-view-expired = expired { $days ->
    [one] 1 day
   *[other] { $days } days
} ago
ingress-view-not-yet-valid = valid in { $days ->
    [one] 1 day
   *[other] { $days } days
}
ingress-view-no-name = no hostname
ingress-view-wrong-name = issued for { $name }
summary-certificate-expires = The TLS certificate for { $host } expires in { $days ->
    [one] 1 day
   *[other] { $days } days
}.
ingress-view-certificate-spoken = TLS certificate for { $host }
ingress-view-any-host = any host
ingress-view-use-class = Use class { $class }
summary-router-no-address = { $name } has no address.
ingress-view-controller-down = no controller gets the request
ingress-view-not-applied = the controller didn't apply this rule
ingress-view-shadowed = shadowed
ingress-view-shadowed-by = { $object } has a rule for { $path } too, which takes precedence
ingress-view-answered = the controller responds without asking a backend
ingress-view-untested = the request went to another rule or backend
ingress-view-denied = { $policy } blocks it
ingress-view-no-response = the controller gets no valid response from { $name }
ingress-view-backend-status = the backend of { $name } sends this status
ingress-view-no-backend = the controller has no backend for this rule
ingress-view-use-service = Use Service { $name }
ingress-view-no-service = Service { $name } doesn't exist
ingress-view-use-port = Use port { $port }
ingress-view-no-port = Service { $name } has no port { $port }
ingress-view-no-ready-endpoints = Service { $name } has no ready endpoints
ingress-view-not-synced = the controller hasn't synced the endpoints of { $name } yet
ingress-view-refused = the { $name } Pods don't listen on port { $port }
ingress-view-rewrite = Rewrite the path to /
ingress-view-no-page = the { $name } Pods don't serve this path

## network-policy

network-policy-view-denied = denied
network-policy-view-allowed = allowed
network-policy-view-some-ports = port { $ports } only
network-policy-view-connection = { $from } to { $to }
network-policy-view-policy-allows = a policy allows it
network-policy-view-no-policy = no policy applies
network-policy-view-not-blocked = no policy blocks it
summary-policies-no-pods = The namespace { $space } has no running Pod on the Pod network.
summary-policies-none = All traffic is allowed: there is no NetworkPolicy.
summary-policies-allowed = No NetworkPolicy denies { $total ->
    [one] the 1 connection
   *[other] any of the { $total } connections
} checked.
network-policy-view-policies = { $count ->
    [one] 1 NetworkPolicy
   *[other] { $count } NetworkPolicies
}
network-policy-view-allowed-count = { $allowed } of { $total } allowed
network-policy-view-add-peer = Add { $peer } to the ingress peers of { $policy }
network-policy-view-remove-peer = Remove { $peer } from the ingress peers of { $policy }
network-policy-view-unreachable = unknown: a node is unreachable
network-policy-view-unchecked = { $count ->
    [one] 1 connection
   *[other] { $count } connections
} can't be checked, because a node is unreachable.
network-policy-view-sample = Only { $groups } of the workloads could be checked.
summary-policies-denied = { $extent ->
    [ports] Some ports of { $count } of { $total } connections are
   *[all] { $count } of { $total } connections { $count ->
        [one] is
       *[other] are
    }
} denied by { $policies ->
    [one] { $first }
    [2] { $first } and { $last }
   *[other] { $policies } NetworkPolicies
}.
network-policy-view-deny-all = Deny all traffic
summary-policies-no-dns = { $who } can't resolve names: a NetworkPolicy blocks egress to DNS.
network-policy-view-allow-dns = Allow DNS for { $who }
summary-policies-blocked = A NetworkPolicy keeps { $from } from reaching { $to } on port { $port }.
network-policy-view-allow-egress = Allow egress to { $name }
network-policy-view-allow-controller = Allow the Ingress controller
network-policy-view-allow-ingress = Allow ingress from { $name }
network-policy-view-group-spoken = the { $name } Pods
network-policy-view-external-spoken = hosts outside the cluster
network-policy-view-external = external
network-policy-view-dns-spoken = the cluster DNS
network-policy-view-none-allows = none of { $policies } allows this { $direction }
network-policy-view-denies-all = { $name } denies all { $direction }
network-policy-view-allows-only = { $name } allows { $direction } only { $rules }
network-policy-view-all-denied = all denied
network-policy-view-either-rule = { $first } or { $second }
network-policy-view-rule-any = { $direction ->
    [egress] to
   *[other] from
} anywhere
network-policy-view-rule-ports = { $direction ->
    [egress] to
   *[other] from
} anywhere on port { $ports }
network-policy-view-rule-peers = { $direction ->
    [egress] to
   *[other] from
} { $peers }
network-policy-view-rule-peers-ports = { $direction ->
    [egress] to
   *[other] from
} { $peers } on port { $ports }
network-policy-view-any-port = any
network-policy-view-peer-namespaces = namespaces ({ $spaces })
network-policy-view-peer-pods = Pods ({ $pods }) in namespaces ({ $spaces })

## service

service-view-label-differs = { $actual }, not { $expected }
summary-service-failing = { $accepting } of { $ready } endpoints respond: { $result ->
    [refused] nothing in { $endpoint } listens on port { $port }
   *[timeout] connections to { $endpoint } time out
}.
summary-service-denied = A NetworkPolicy blocks connections to { $name }.
summary-service-not-observed = The EndpointSlices of { $name } haven't caught up with the Pods.
service-view-rules-differ = The iptables rules on { $node } don't route to exactly these.
service-view-requests = requests in the last 30 s
service-view-external = external address
service-view-external-client = External
service-view-clients = Clients
service-view-terminating = terminating
service-view-ready = ready
service-view-not-ready = not ready
service-view-endpoint = endpoint { $ip }
service-view-fix-label = Fix the label
summary-service-alias = { $name } is a DNS alias (CNAME) for { $target }.
summary-service-near-match = { $ready ->
    [one] 1 Pod gets
   *[other] { $ready } Pods get
} traffic. Another has the label { $actual }, not { $expected }.
service-view-no-selector = The Service has no selector, so its endpoints are managed manually.
summary-service-no-pods = No endpoints: no Pod matches the selector { $selector }.
summary-service-routes = { $name } routes to { $ready ->
    [one] 1 Pod
    [2] both Pods
   *[other] all { $ready } Pods
}.
summary-service-routes-to-endpoints = { $name } routes to { $ready ->
    [one] 1 ready endpoint
   *[other] { $ready } ready endpoints
}.
summary-service-endpoints = { $name } has { $ready ->
    [one] 1 ready endpoint
   *[other] { $ready } ready endpoints
}.
summary-service-some-ready = { $ready } of { $all } Pods get traffic: { $count ->
    [one] 1 isn't
   *[other] { $count } aren't
} ready.
