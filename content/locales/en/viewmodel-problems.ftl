### The Problems list and the Resources table.

## Titles. Those that Kubernetes provides, such as ImagePullBackOff, aren't translated.

problem-summary = { $object }: { $title }.
problem-summary-no-service = { $caller } calls Service { $name }, which doesn't exist.
problem-component-on-node = { $component } on { $node }
problem-stopped = Not running
problem-unreachable = Unreachable
problem-powered-off = Powered off
problem-kubelet-stopped = kubelet not running
problem-stuck = Stuck in Terminating
problem-stuck-in = Stuck in { $word }
problem-readiness = Readiness probe failing
problem-probe-port = Wrong probe port
problem-unready = Running but not ready
problem-pods-not-created = Pods not created
problem-no-endpoints = No endpoints
problem-target-port = Wrong targetPort
problem-missing-backend = Missing backend
problem-no-controller = No Ingress controller
problem-bad-certificate = Invalid TLS certificate
problem-denied = Calls denied
problem-dns-denied = DNS lookups denied
problem-missing-service = Service not found
problem-service-deleted = Service deleted
problem-wrong-port = Calls a wrong port
problem-missing-config = { $kind } not found
problem-no-certificate = Missing TLS Secret

## Causes.

problem-api-server = kubectl and the controllers can't read or change objects. Running Pods keep running.
problem-etcd = This etcd member takes no part in writes. Without a quorum of members, the API server can't store changes.
problem-scheduler = New Pods stay Pending. Running Pods keep running.
problem-controller-manager = No controller reconciles: lost Pods aren't replaced, and rollouts and endpoints don't change.
problem-cloud = Cloud resources, such as load balancers and nodes, aren't created or updated.
problem-kube-proxy = The node's iptables rules no longer follow changes to Services and endpoints.
problem-progress-deadline = The rollout made no progress within progressDeadlineSeconds ({ $seconds } s).
problem-scaled-to-zero = The selector matches the Pods of { $kind } { $name }, which is scaled to 0.
problem-port-closed = The Service's targetPort is { $port }, but its Pods don't listen there.
problem-probe-port-closed = The readiness probe checks port { $port }, but container { $name } listens on { $actual }.
problem-no-service = The backend Service { $name } doesn't exist.
problem-no-port = The backend Service { $name } has no port { $port }.
problem-no-class = IngressClass { $name } doesn't exist, so no controller serves this Ingress.
problem-unserved = No Ingress controller has published an address for this Ingress. Check that one is installed and that ingressClassName names its class.
problem-policy = { $rules }. Denied connections time out.
problem-policy-dns = { $rules }. Without egress to DNS, Pods can't resolve names.
problem-call-configured = { $source ->
    [command] Its container's command calls { $address }.
   *[other] Its Pods call { $address }, from { $source }.
}
problem-call-observed = Its Pods send requests to { $address }.
problem-call-no-service = Service { $name } doesn't exist.
problem-call-no-port = Service { $name } has no such port.
problem-unexposed = Service { $name } was deleted, and no other Service selects these Pods. Clients that use its DNS name can't connect.
problem-no-config = { $kind } { $name } doesn't exist. Running containers keep their values, but new ones can't start.
problem-no-secret = The TLS Secret { $name } doesn't exist.

## Impacts.

problem-impact-own-pods = { $count ->
    [one] 1 Pod is affected
   *[other] { $count } Pods are affected
}
problem-impact-pod = { $object } is affected
problem-impact-pods = { $count ->
    [one] 1 Pod of { $object } is affected
   *[other] { $count } Pods of { $object } are affected
}
problem-impact-missing-pods = { $count ->
    [one] 1 Pod is missing
   *[other] { $count } Pods are missing
}
problem-impact-rollout = { $ready ->
    [0] The rollout is stalled, with no Pod ready
    [one] The rollout is stalled, with 1 Pod ready
   *[other] The rollout is stalled, with { $ready } Pods ready
}
problem-impact-metrics = HPA { $name } has no metrics
problem-impact-autoscaling = { $kind } { $name } isn't autoscaled
problem-impact-service = Service { $name } has no ready endpoints
problem-impact-caller = { $caller } depends on { $name }
problem-impact-call = { $caller } can't call { $name }
problem-impact-config = { $workload } needs { $name }
problem-impact-route = { $object } routes to a failing Service

## The Resources table.

resources-unknown-kind = The cluster has no kind { $kind }. Choose one from the list.
resources-bad-selector = The label selector isn't valid: { $error }
