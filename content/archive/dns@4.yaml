apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: dns
  title: Pod networking and DNS
  minutes: 20
  concepts: [Pod IP, CoreDNS, Search path, Headless Service, ExternalName, dnsPolicy]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 48
opens: 40s
outside:
- {name: api.payments.example, says: "payment accepted"}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: stock
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: web
          image: traefik/whoami
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: api
    namespace: stock
  spec:
    replicas: 1
    selector:
      matchLabels: {app: api}
    template:
      metadata:
        labels: {app: api}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: api
          image: hashicorp/http-echo:1.0
          args: ["-text=12 in stock", "-listen=:8080"]
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: api
    namespace: stock
  spec:
    selector: {app: api}
    ports:
    - port: 80
      targetPort: 8080
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
  spec:
    nodeName: node-1
    containers:
    - name: client
      image: nicolaka/netshoot
      command: [sleep, infinity]
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: db
  spec:
    serviceName: db
    replicas: 2
    selector:
      matchLabels: {app: db}
    template:
      metadata:
        labels: {app: db}
      spec:
        containers:
        - name: redis
          image: redis:7
files:
  orders.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: orders
    spec:
      replicas: 1
      selector:
        matchLabels: {app: orders}
      template:
        metadata:
          labels: {app: orders}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: orders
            image: busybox:1.36
            command: [sleep, infinity]
            env:
            - {name: STOCK_URL, value: "http://api/"}
            readinessProbe:
              exec:
                command: [sh, -c, "wget -qO- -T 1 $STOCK_URL"]
  payments.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: payments
    spec:
      type: ExternalName
      externalName: api.payments.example
  reports.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: reports
    spec:
      replicas: 1
      selector:
        matchLabels: {app: reports}
      template:
        metadata:
          labels: {app: reports}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: reports
            image: busybox:1.36
            command: [sleep, infinity]
          restartPolicy: Always
          dnsPolicy: Default
          schedulerName: default-scheduler
glossary:
  Pod IP: The address that a Pod's containers share, unique in the cluster for as long as the Pod exists.
  CNI: The Container Network Interface, through which the container runtime asks a plugin to connect a Pod to the network.
  CoreDNS: The DNS server that most clusters run to resolve the names of Services and Pods.
  search path: The list of domains that a resolver appends to a short name.
  headless Service: A Service without a cluster IP, whose DNS name resolves to the addresses of its Pods.
  ExternalName: A type of Service that is only a DNS alias for another hostname.
view: {diagram: service, focus: service/web}
steps:
- name: pod-ip
  view: {diagram: request-path}
  text: |
    # The Pod network

    When one application can't reach another, you need to know whether the network or the name is at fault. Start with the network.

    Every Pod gets its own **Pod IP** from a **CNI** plugin. In this cluster, each node has a range to assign them from:

    - `kubectl get nodes -o custom-columns=NAME:.metadata.name,RANGE:.spec.podCIDR`{run}
    - `kubectl get pods -o wide`{run}

    Unless a NetworkPolicy prevents it, Pods can reach each other on any node, without address translation. Pick a `web`
    Pod that isn't on the same node as `client`, and put its address into this command:

    - `kubectl exec client -- curl -s POD_IP`{copy}

    `RemoteAddr` in the response is the source address that the server saw. Compare it with the IP of `client`.
    The diagram shows the request's path, which has no DNS lookup and no Service.
  checks:
  - ran: kubectl exec curl
    succeeded: true
    text: You sent a request from the client Pod
    why: Run curl in the client Pod with a web Pod's IP address.
  hints:
  - when: {ran: curl 10.244}
    text: A Pod IP is meant for traffic inside the cluster. Run curl in the `client` Pod, with `kubectl exec`.
  - {after: 90s, text: "Replace `POD_IP` with a value from the IP column. It starts with 10.244."}
  solution:
  - "kubectl exec client -- curl -s $(kubectl get pods -l app=web -o jsonpath='{.items[0].status.podIP}')"
  alternatives:
  - ["kubectl exec pod/client -- curl http://$(kubectl get pods -l app=web -o jsonpath='{.items[1].status.podIP}')/"]
  wrong:
  - {run: curl -s -m 2 10.244.0.2, hint: A Pod IP is meant}
  quiz:
    ask: Which source address does the web Pod see?
    options: [The IP of the client's node, The IP of the client Pod itself, The cluster IP of the Service]
    answer: 1
    explain:
    - Traffic between Pods isn't translated to a node address, though traffic that leaves the cluster usually is.
    - The Pod network preserves the source address, even across nodes.
    - This request didn't involve a Service, and a cluster IP is only a destination.
- name: search
  hideDiagnosis: true
  text: |
    # Names and the search path

    Pod IPs change, so applications use names. **CoreDNS** serves a record for every Service, named
    `SERVICE.NAMESPACE.svc.cluster.local`. By default, each Pod is configured to use it:

    - `kubectl exec client -- cat /etc/resolv.conf`{run}
    - `kubectl exec client -- nslookup web`{run}

    `nameserver` is the cluster IP of the `kube-dns` Service. The resolver expands short names with each domain of the
    **search path** in turn, starting with the Pod's own namespace.

    Now deploy `orders`. It never becomes ready, because it can't reach the stock API:

    - `kubectl apply -f orders.yaml`{run}

    Find the cause, and fix it in `orders.yaml`.
  predict: {ask: "Which component supplies a Pod's DNS settings?", pick: part, answer: kubelet}
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: orders}, status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}}
    hold: 2s
    text: The orders Pod is ready
    why: The Pod doesn't exist or its readiness probe fails.
  - script: "kubectl exec deploy/orders -- sh -c 'wget -qO- -T 1 $STOCK_URL' | grep -q 'in stock'"
    text: STOCK_URL reaches the stock API
    why: The request fails.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: orders}, spec: {template: {spec: {containers: [{env: [{value: "http://stock.api/"}]}]}}}}}
    text: "The Service name comes first, and the namespace second."
  - {after: 90s, text: "Which full names does the resolver try for `api`? Compare them with `kubectl get services -A`{run}"}
  - {after: 180s, text: "Add the Service's namespace to the hostname in `STOCK_URL`."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: orders
      spec:
        replicas: 1
        selector:
          matchLabels: {app: orders}
        template:
          metadata:
            labels: {app: orders}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: orders
              image: busybox:1.36
              command: [sleep, infinity]
              env:
              - {name: STOCK_URL, value: "http://api.stock/"}
              readinessProbe:
                exec:
                  command: [sh, -c, "wget -qO- -T 1 $STOCK_URL"]
  alternatives:
  - [kubectl apply -f orders.yaml, "kubectl set env deployment/orders STOCK_URL=http://api.stock.svc.cluster.local/"]
  wrong:
  - {run: "sed s,//api/,//stock.api/, orders.yaml | kubectl apply -f -", hint: The Service name comes first}
  quiz:
    ask: With ndots:5, names with fewer than five dots use the search path first. What's the first query for www.example.com?
    options: [www.example.com., www.example.com.default.svc.cluster.local., default.svc.cluster.local.www.example.com.]
    answer: 1
    explain:
    - That comes last, after every search domain has failed, unless you write the name with a trailing dot.
    - The name has only two dots, so it costs several failed queries before the right one.
    - Search domains are appended to a name, not put in front of it.
- name: headless
  text: |
    # Your turn: a name for each Pod

    A normal Service's name resolves to one cluster IP, which hides the individual Pods. Database replicas need to address
    each other, though.

    A **headless Service** has `clusterIP: None`, and its name resolves to all of its ready Pods. If a StatefulSet names it in
    `serviceName`, each Pod also gets a record: `POD.SERVICE.NAMESPACE.svc.cluster.local`.

    The `db` StatefulSet runs Redis on port 6379, but its Service is missing. Create it, so that both lookups succeed:

    - `kubectl exec client -- nslookup db`{run}
    - `kubectl exec client -- nslookup db-0.db`{run}
  checks:
  - expect: {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None}}
    text: A headless Service named db exists
    why: The Service is missing or has a cluster IP.
  - script: kubectl exec client -- nslookup db-0.db.default.svc.cluster.local
    text: db-0.db resolves
    why: There is no record for that Pod.
  - expect: {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {ports: [{port: 6379}]}}
    text: The Service has port 6379
  hints:
  - when: {script: "kubectl get service db -o jsonpath='{.spec.clusterIP}' | grep -q '^10'"}
    text: "Your Service has a cluster IP, and that field is immutable. Delete the Service and create it again."
  - {after: 90s, text: "Which name and selector does the Service need? `kubectl get statefulset db -o yaml`{run}"}
  - {after: 180s, text: "Write a normal Service named `db` that selects `app: db`, and add `clusterIP: None` to its `spec`."}
  solution:
  - apply: |
      apiVersion: v1
      kind: Service
      metadata:
        name: db
      spec:
        selector: {app: db}
        ports:
        - port: 6379
        clusterIP: None
  alternatives:
  - ["kubectl create service clusterip db --clusterip=None --tcp=6379"]
  wrong:
  - {run: "kubectl create service clusterip db --tcp=6379", hint: Your Service has}
- name: external
  view: {diagram: request-path}
  text: |
    # A cluster name for an external host

    CoreDNS forwards names outside the cluster to an upstream server. An **ExternalName** Service gives such a host a
    cluster name, so that you can change it in one place:

    ```yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: payments
    spec:
      type: ExternalName  # (1)
      externalName: api.payments.example  # (2)
    ```

    1. The Service has no selector, cluster IP or endpoints.
    2. CoreDNS answers with a CNAME record for this hostname.

    - `kubectl apply -f payments.yaml`{run}
    - `kubectl exec client -- dig payments.default.svc.cluster.local`{run}
    - `kubectl exec client -- curl -s http://payments/`{run}

    The client still sends `payments` as the `Host` header and expects it in the TLS certificate, which a real server may not accept.
  checks:
  - request: {get: "http://payments/", from: client}
    text: The name payments reaches the external host
    why: The name doesn't resolve.
  hints:
  - {after: 90s, text: "Apply `payments.yaml`, then read the ANSWER SECTION of the `dig` output."}
  solution: [kubectl apply -f payments.yaml]
- name: policy
  view: {diagram: deployment, focus: deployment/reports}
  hideDiagnosis: true
  text: |
    # Diagnose one Pod's lookups

    Deploy `reports`. When it's running, it can resolve external names, but not even the full name of a Service:

    - `kubectl apply -f reports.yaml`{run}
    - `kubectl exec deploy/reports -- nslookup api.payments.example`{run}
    - `kubectl exec deploy/reports -- nslookup web.default.svc.cluster.local`{run}

    The same lookup works from `client`. Find the cause, and make `http://web/` work from `reports`.
  checks:
  - request: {get: "http://web/", from: app=reports}
    text: reports can reach web by name
    why: The Pod doesn't exist or can't resolve the name.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: reports}
      spec: {template: {spec: {$anyOf: [{dnsPolicy: {$not: Default}}, {dnsConfig: {$not: null}}]}}}
    text: The fix is in the reports Deployment
    why: New reports Pods wouldn't resolve Services.
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: reports}}, spec: {dnsPolicy: Default}}}
    after: 60s
    text: "Which server does this Pod ask? `kubectl exec deploy/reports -- cat /etc/resolv.conf`{run}"
  - {after: 180s, text: "`dnsPolicy: Default` copies the node's settings. Despite its name, it isn't the default: that's `ClusterFirst`."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: reports
      spec:
        replicas: 1
        selector:
          matchLabels: {app: reports}
        template:
          metadata:
            labels: {app: reports}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: reports
              image: busybox:1.36
              command: [sleep, infinity]
            restartPolicy: Always
            dnsPolicy: ClusterFirst
            schedulerName: default-scheduler
  alternatives:
  - ["grep -v dnsPolicy reports.yaml | kubectl apply -f -"]
  wrong:
  - {run: "kubectl apply -f reports.yaml; kubectl rollout restart deployment coredns -n kube-system", hint: Which server}
- name: outage
  view: {diagram: request-path}
  text: |
    # Break DNS for everyone

    CoreDNS is an ordinary Deployment. Its configuration, the Corefile, is in a ConfigMap. The `kubernetes` plugin answers
    for `cluster.local`, and `forward` handles all other names. With `reload`, CoreDNS picks up a change within about two minutes.

    - `kubectl describe configmap coredns -n kube-system`{run}

    Stop CoreDNS, and wait for its Pods to terminate. Then request `web` by name and by cluster IP:

    - `kubectl scale deployment coredns -n kube-system --replicas=0`{run}
    - `kubectl exec client -- curl -sS -m 3 http://web/`{run}
    - `kubectl exec client -- curl -sS -m 3 $(kubectl get service web -o jsonpath='{.spec.clusterIP}')`{run}

    The diagram shows where each request ends. If the IP works and the name doesn't, the problem is DNS.
    When you've seen that, bring CoreDNS back.
  checks:
  - history: {event: Deleted, kind: Pod, namespace: kube-system, selector: k8s-app=kube-dns, atLeast: 2}
    text: Both CoreDNS Pods were stopped
    why: "Stopped Pods: {count} of 2."
  - request: {get: "http://web/", from: client}
    keep: true
    text: Names resolve
    why: No CoreDNS Pod is answering.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: coredns, namespace: kube-system}, spec: {replicas: 0}}}
    after: 45s
    text: "kubectl doesn't depend on the cluster's DNS, so you can scale the Deployment back to two replicas."
  - {after: 120s, text: "Scale CoreDNS to zero, try both requests, then scale it back up."}
  solution:
  - kubectl scale deployment coredns -n kube-system --replicas=0
  - kubectl scale deployment coredns -n kube-system --replicas=2
  alternatives:
  - [kubectl scale deployment coredns -n kube-system --replicas=0, kubectl scale deployment coredns -n kube-system --replicas=1]
  wrong:
  - {run: kubectl scale deployment coredns -n kube-system --replicas=0, hint: kubectl doesn't depend}
  accepted:
  - {change: change action 2 --replicas=*, reason: Any number of replicas brings CoreDNS back.}
next: |
  # Recap

  - Every Pod has a **Pod IP** that other Pods can reach directly.
  - **CoreDNS** resolves `SERVICE.NAMESPACE.svc.cluster.local`, and the **search path** lets you shorten that.
  - A **headless Service** resolves to Pod IPs. An **ExternalName** Service is a CNAME record.

  When a name doesn't resolve, check in this order:

  1. Does the full name work? If so, the short name lacks a namespace.
  2. Does it work from another Pod? If so, check `/etc/resolv.conf`, `dnsPolicy` and NetworkPolicies.
  3. Are the CoreDNS Pods ready, and are they endpoints of `kube-dns`?

  In the Kubernetes documentation:

  - [DNS for Services and Pods](https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/)
  - [Debugging DNS Resolution](https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/)
  - [Cluster Networking](https://kubernetes.io/docs/concepts/cluster-administration/networking/)
