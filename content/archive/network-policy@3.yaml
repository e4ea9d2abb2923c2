apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: network-policy
  title: "NetworkPolicy: restrict traffic between Pods"
  minutes: 20
  concepts: [NetworkPolicy, Default deny, Ingress rule, Egress rule, namespaceSelector]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 42
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: monitoring
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 1
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: web
          image: nginx:1.27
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
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: api
  spec:
    selector: {app: api}
    ports:
    - port: 80
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: payments
  spec:
    replicas: 1
    selector:
      matchLabels: {app: payments}
    template:
      metadata:
        labels: {app: payments}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: payments
          image: hashicorp/http-echo:1.0
          args: ["-text=payment accepted", "-listen=:8080"]
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: payments
  spec:
    selector: {app: payments}
    ports:
    - port: 80
      targetPort: 8080
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: scraper
    namespace: monitoring
  spec:
    replicas: 1
    selector:
      matchLabels: {app: scraper}
    template:
      metadata:
        labels: {app: scraper}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: scraper
          image: nginx:1.27
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: dashboard
    namespace: monitoring
  spec:
    replicas: 1
    selector:
      matchLabels: {app: dashboard}
    template:
      metadata:
        labels: {app: dashboard}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: dashboard
          image: nginx:1.27
files:
  default-deny.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: default-deny
    spec:
      podSelector: {}
      policyTypes: [Ingress]
  api-ingress.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: api-ingress
    spec:
      podSelector:
        matchLabels: {app: api}
      policyTypes: [Ingress]
      ingress:
      - from:
        - podSelector:
            matchLabels: {app: web}
        ports:
        - port: 80
  allow-scraper.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: allow-scraper
    spec:
      podSelector:
        matchLabels: {app: api}
      policyTypes: [Ingress]
      ingress:
      - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
        - podSelector:
            matchLabels: {app: scraper}
  web-egress.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: web-egress
    spec:
      podSelector:
        matchLabels: {app: web}
      policyTypes: [Egress]
      egress:
      - to:
        - podSelector:
            matchLabels: {app: api}
        ports:
        - port: 80
glossary:
  NetworkPolicy: An object that lists the connections allowed to or from a group of Pods.
  ingress: Connections coming into a Pod. The term is unrelated to the Ingress kind.
  egress: Connections that a Pod opens.
  default deny: A policy that selects all Pods in a namespace and allows nothing.
view: {diagram: reach, focus: namespace/default}
steps:
- name: deny
  text: |
    # Deny all incoming traffic

    In this shop, `web` calls `api`, and `api` calls `payments`. But by default, every Pod can connect to every other Pod,
    in any namespace. A compromised `web` Pod could call `payments` directly:

    - `kubectl exec deploy/web -- curl -sS -m 2 http://payments/`{run}

    A **NetworkPolicy** restricts connections. Once a policy selects a Pod for **ingress** (incoming) or **egress**
    (outgoing) traffic, only what a policy lists is allowed in that direction. Start with **default deny**:

    ```yaml
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: default-deny
    spec:
      podSelector: {}  # (1)
      policyTypes: [Ingress]  # (2)
    ```

    1. An empty selector matches every Pod in the policy's namespace.
    2. The policy covers ingress but has no `ingress` rules, so it allows nothing.

    Apply it and try again. The packets are dropped, so you get a timeout instead of "connection refused":

    - `kubectl apply -f default-deny.yaml`{run}
    - `kubectl exec deploy/web -- curl -sS -m 2 http://payments/`{run}

    The network plugin enforces policies. With a plugin that doesn't support them, they're stored but have no effect.
  checks:
  - connections: {to: {namespace: default}, exactly: true}
    text: A policy denies all incoming traffic in this namespace
    why: Some connections are still allowed.
  hints:
  - {after: 90s, text: "Apply `default-deny.yaml`, and watch the diagram change."}
  solution: [kubectl apply -f default-deny.yaml]
  wrong:
  - {run: kubectl scale deployment payments --replicas=0, rejected: true}
  - {run: kubectl scale deployment web api payments --replicas=0, rejected: true}
- name: allow
  text: |
    # Allow one connection

    The shop is now secure, and broken. Add back the connections that it needs, one at a time:

    ```yaml
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: api-ingress
    spec:
      podSelector:  # (1)
        matchLabels: {app: api}
      policyTypes: [Ingress]
      ingress:
      - from:
        - podSelector:  # (2)
            matchLabels: {app: web}
        ports:
        - port: 80  # (3)
    ```

    1. The Pods that this policy protects.
    2. The Pods that may connect. On its own, a `podSelector` matches only in the policy's namespace.
    3. The port on the destination Pod. The protocol defaults to TCP.

    Apply it, and test both directions:

    - `kubectl apply -f api-ingress.yaml`{run}
    - `kubectl exec deploy/web -- curl -sSI -m 2 http://api/`{run}
    - `kubectl exec deploy/api -- curl -sSI -m 2 http://web/`{run}

    Responses on an allowed connection need no rule of their own.
  predict: {ask: "Which Deployment will accept connections from another Pod once this is applied?", pick: deployment, answer: api}
  checks:
  - request: {get: "http://api/", from: app=web}
    text: web can reach api
    why: The connection times out.
  - connections: {to: {namespace: default, labels: {app: payments}}, denied: [{namespace: default, labels: {app: web}}]}
    keep: true
    text: web still can't reach payments
  - connections:
      to: {namespace: default, labels: {app: api}}
      optional: [{namespace: default, labels: {app: web}}]
      exactly: true
    keep: true
    text: No other Pod can reach api
    why: A policy allows more than the web Pods.
  hints:
  - {after: 90s, text: "Apply `api-ingress.yaml`, and leave `default-deny` in place."}
  solution: [kubectl apply -f api-ingress.yaml]
  wrong:
  - apply: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api-ingress}
      spec:
        podSelector: {matchLabels: {app: api}}
        ingress: [{}]
    rejected: true
  quiz:
    ask: Both default-deny and api-ingress select the api Pod. Why is the connection allowed?
    options:
    - The policy with the more specific selector wins.
    - The policy that was applied most recently wins.
    - One policy that allows the connection is enough.
    answer: 2
    explain:
    - Policies have no precedence, however specific they are.
    - The order in which you apply policies doesn't matter.
    - Policies are additive, and default-deny simply adds nothing to the allowed connections.
- name: write
  text: |
    # Your turn: protect payments

    Write a NetworkPolicy that allows `api`, and no other Pod, to connect to `payments`. Limit it to the one port that's needed.

    The first request should succeed, and the second should time out:

    - `kubectl exec deploy/api -- curl -sS -m 2 http://payments/`{run}
    - `kubectl exec deploy/web -- curl -sS -m 2 http://payments/`{run}
  checks:
  - request: {get: "http://payments/", from: app=api}
    text: api can reach payments
    why: The connection times out.
  - connections:
      to: {namespace: default, labels: {app: payments}}
      allowed: [{namespace: default, labels: {app: api}, ports: [8080]}]
      exactly: true
    text: Only api is allowed, and only on the application's port
    why: The policies allow more than that, or less.
  - script: "! kubectl exec deploy/web -- curl -s -m 1 http://payments/ && ! kubectl exec -n monitoring deploy/scraper -- curl -s -m 1 http://payments.default/"
    keep: true
    text: Other Pods can't reach payments
    why: Your policy allows too much.
  - connections: {from: {namespace: default, labels: {app: payments}}, allowed: [{}]}
    keep: true
    text: The egress of payments isn't restricted
  - connections: {to: {namespace: default, labels: {app: web}}, denied: [{namespace: default, labels: {app: api}}]}
    keep: true
    text: api still can't reach web
    why: Your policy selects more than payments.
  hints:
  - when: {expect: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, spec: {podSelector: {matchLabels: {app: payments}}, ingress: [{ports: [{port: 80}]}]}}}
    text: "Port 80 belongs to the Service, but policies apply to Pods. Check the `targetPort`: `kubectl describe service payments`{run}"
  - {after: 90s, text: "Which Pods does the policy protect, and which may connect? Start from `api-ingress.yaml`, with a new name."}
  - {after: 180s, text: "Select `app: payments` at the top and `app: api` under `from`, and allow port 8080."}
  solution:
  - apply: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: payments-ingress
      spec:
        podSelector:
          matchLabels: {app: payments}
        policyTypes: [Ingress]
        ingress:
        - from:
          - podSelector:
              matchLabels: {app: api}
          ports:
          - port: 8080
  alternatives:
  - - apply: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: pay}
        spec:
          podSelector: {matchExpressions: [{key: app, operator: In, values: [payments]}]}
          ingress: [{from: [{podSelector: {matchLabels: {app: api}}}], ports: [{port: 8080, protocol: TCP}]}]
  wrong:
  - {run: "sed 's/: api/: payments/; s/: web/: api/' api-ingress.yaml | kubectl apply -f -", hint: Port 80 belongs}
- name: namespaces
  hideDiagnosis: true
  text: |
    # Diagnose a policy that allows too much

    A `namespaceSelector` matches other namespaces by label. Every namespace has its name in the label `kubernetes.io/metadata.name`.

    A colleague wrote this policy so that only the `scraper` Pod in `monitoring` can collect metrics from `api`:

    ```yaml
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: allow-scraper
    spec:
      podSelector:
        matchLabels: {app: api}
      policyTypes: [Ingress]
      ingress:
      - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
        - podSelector:
            matchLabels: {app: scraper}
    ```

    Apply it, and test it from both Pods in that namespace:

    - `kubectl apply -f allow-scraper.yaml`{run}
    - `kubectl exec -n monitoring deploy/scraper -- curl -sSI -m 2 http://api.default/`{run}
    - `kubectl exec -n monitoring deploy/dashboard -- curl -sSI -m 2 http://api.default/`{run}

    `dashboard` can connect too. Fix the policy.
  checks:
  - script: "kubectl exec -n monitoring deploy/scraper -- curl -s -m 1 http://api.default/"
    text: scraper can reach api
    why: The connection times out.
  - script: "! kubectl exec -n monitoring deploy/dashboard -- curl -s -m 1 http://api.default/"
    keep: true
    text: dashboard can't reach api
    why: The policy allows too much.
  - all:
    - connections:
        to: {namespace: default, labels: {app: api}}
        optional: [{namespace: default, labels: {app: web}}, {namespace: monitoring, labels: {app: scraper}}]
        exactly: true
    - connections: {to: {namespace: default, labels: {app: payments}}, denied: [{namespace: monitoring}]}
    keep: true
    text: Nothing else is newly allowed
    why: A policy allows other clients, or applies to other Pods.
  - connections: {from: {namespace: default, labels: {app: api}}, allowed: [{}]}
    keep: true
    text: The egress of api isn't restricted
  hints:
  - when: {script: "kubectl exec -n monitoring deploy/dashboard -- curl -s -m 1 http://api.default/"}
    after: 60s
    text: "How many sources does `from` list? `kubectl describe networkpolicy allow-scraper`{run}"
  - {after: 180s, text: "Separate list items mean OR. Two selectors in one item mean AND. Look at the dash before the second `podSelector`."}
  solution:
  - apply: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: allow-scraper
      spec:
        podSelector:
          matchLabels: {app: api}
        policyTypes: [Ingress]
        ingress:
        - from:
          - namespaceSelector:
              matchLabels: {kubernetes.io/metadata.name: monitoring}
            podSelector:
              matchLabels: {app: scraper}
  alternatives:
  - ["sed 's/- podSelector/  podSelector/; s/{kubernetes.io.*}/{team: monitoring}/' allow-scraper.yaml | kubectl apply -f -", kubectl label namespace monitoring team=monitoring]
  wrong:
  - {run: kubectl apply -f allow-scraper.yaml, hint: How many sources}
- name: egress
  hideDiagnosis: true
  text: |
    # Restrict egress, and fix what breaks

    `web` can still connect to the internet, so an attacker could use it to send data out:

    - `kubectl exec deploy/web -- curl -sSI -m 2 http://www.example.com/`{run}

    This policy limits its outgoing connections to `api`:

    ```yaml
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: web-egress
    spec:
      podSelector:
        matchLabels: {app: web}
      policyTypes: [Egress]
      egress:
      - to:
        - podSelector:
            matchLabels: {app: api}
        ports:
        - port: 80
    ```

    - `kubectl apply -f web-egress.yaml`{run}
    - `kubectl exec deploy/web -- curl -sSI -m 2 http://api/`{run}

    Now `web` can't even reach `api`. Read the error closely and fix the policy, while keeping the internet blocked.
  checks:
  - script: "! kubectl exec deploy/web -- curl -s -m 1 http://www.example.com/"
    text: web can't reach the internet
    why: The connection is still allowed.
  - request: {get: "http://api/", from: app=web}
    keep: true
    text: web can reach api by name
    why: The request fails.
  - connections:
      from: {namespace: default, labels: {app: web}}
      optional: [{namespace: default, labels: {app: api}, ports: [80]}, {ports: [53/UDP, 53]}]
      exactly: true
    text: web is allowed only what it needs
    why: The policies allow more than that.
  - connections: {from: {namespace: default, labels: {app: api}}, allowed: [{}]}
    keep: true
    text: The egress of api isn't restricted
  hints:
  - when: {script: "! kubectl exec deploy/web -- curl -s -m 1 http://api/"}
    after: 45s
    text: "What does a client have to do before it can connect to a name? Try the cluster IP of `api` instead."
  - {after: 150s, text: "DNS queries are egress too. They go to these Pods: `kubectl get pods -n kube-system --show-labels`{run}"}
  - {after: 240s, text: "Add a second `egress` rule for port 53, both UDP and TCP, to the `kube-system` namespace."}
  solution:
  - apply: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: web-egress
      spec:
        podSelector:
          matchLabels: {app: web}
        policyTypes: [Egress]
        egress:
        - to:
          - podSelector:
              matchLabels: {app: api}
          ports:
          - port: 80
        - to:
          - namespaceSelector:
              matchLabels: {kubernetes.io/metadata.name: kube-system}
            podSelector:
              matchLabels: {k8s-app: kube-dns}
          ports:
          - {port: 53, protocol: UDP}
          - {port: 53, protocol: TCP}
  alternatives:
  - - kubectl apply -f web-egress.yaml
    - apply: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: web-dns}
        spec:
          podSelector: {matchLabels: {app: web}}
          policyTypes: [Egress]
          egress: [{ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}]
  wrong:
  - {run: kubectl apply -f web-egress.yaml, hint: What does a client}
  accepted:
  - {change: "* spec.policyTypes", reason: default-deny already isolates web for ingress.}
  - {change: "add * spec.egress[1].to", reason: DNS may be allowed to any destination.}
  quiz:
    ask: You add an egress rule from web to payments, and change nothing else. Can web connect?
    options:
    - Yes, one rule on either side is enough.
    - No, a policy for payments must also allow the ingress.
    - Yes, egress rules override the ingress rules.
    answer: 1
    explain:
    - Policies add up within one direction, but the two directions are checked separately.
    - A connection needs both the source's egress and the destination's ingress to allow it.
    - Neither direction takes precedence over the other.
next: |
  # Recap

  - A Pod accepts all traffic until a **NetworkPolicy** selects it. Start with **default deny**, then allow what's needed.
  - Policies add up. A connection must be allowed as **egress** at the source and as **ingress** at the destination.
  - Rules match Pods and their ports, not Services. For addresses outside the cluster, use `ipBlock`.
  - Selectors in one list item mean AND. Separate items mean OR.
  - When you restrict egress, allow DNS. Always test a connection that should fail, too.

  In the Kubernetes documentation:

  - [Network Policies](https://kubernetes.io/docs/concepts/services-networking/network-policies/)
  - [Declare Network Policy](https://kubernetes.io/docs/tasks/administer-cluster/declare-network-policy/)
