apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: policy-too-wide
  title: "We restricted access to one internal API, and now the storefront times out."
  minutes: 7
  concepts: [NetworkPolicy, labels]
opens: 50s
view: {diagram: cluster}
variants:
  app: [web, shop, blog]
  api: [payments, ledger]
  selector: ["{}", "{matchLabels: {team: commerce}}", "{matchExpressions: [{key: app, operator: Exists}]}"]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}, team: commerce}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    selector: {app: {app}}
    ports:
    - port: 80
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {api}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: {api}}
    template:
      metadata:
        labels: {app: {api}, team: commerce}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {api}
  spec:
    selector: {app: {api}}
    ports:
    - port: 80
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: client
  spec:
    replicas: 1
    selector:
      matchLabels: {app: client}
    template:
      metadata:
        labels: {app: client}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: client
          image: busybox:1.36
          command: [sh, -c, "sleep 100000"]
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: protect-{api}
  spec:
    podSelector: {selector}
    policyTypes: [Ingress]
    ingress:
    - from:
      - podSelector:
          matchLabels: {app: {app}}
symptom:
- script: kubectl exec deploy/client -- wget -q -T 2 -O /dev/null http://{app}/ 2>&1 | grep -q 'timed out'
steps:
- name: repair
  hideDiagnosis: true
  text: |
    Only the storefront, `{app}`, should be able to call `{api}`. Everyone should be able to reach the storefront.
    Make both true. You can test from the `client` Pod: `kubectl exec deploy/client -- wget -T 2 -O - http://{app}/`{run}
  checks:
  - request: {get: "http://{app}/", from: app=client, times: 2}
    text: The client can reach {app}
    why: "{good} of {times} requests succeeded."
  - request: {get: "http://{api}/", from: "app={app}"}
    keep: true
    text: "{app} can reach {api}"
    why: The request failed.
  - script: kubectl exec deploy/client -- wget -q -T 1 -O /dev/null http://{api}/ 2>&1 | grep -q 'timed out'
    keep: true
    text: The client can't reach {api}
    why: Its connections aren't being dropped.
  - connections: {to: {namespace: default, labels: {app: "{app}", team: commerce}}, allowed: [{ports: [80]}]}
    text: Everyone can reach current and future {app} Pods
    why: Some clients are still denied.
  - connections:
      to: {namespace: default, labels: {app: "{api}", team: commerce}}
      optional: [{namespace: default, labels: {app: "{app}"}}]
      exactly: true
    keep: true
    text: Only {app} is allowed to call {api}
  hints:
  - {after: 60s, text: "A timeout suggests that packets are being dropped. Which Pods does the new restriction apply to?"}
  - {after: 120s, text: "Compare POD-SELECTOR in `kubectl get networkpolicies`{run} with `kubectl get pods --show-labels`{run}."}
  - {after: 180s, text: "The policy's `spec.podSelector` also matches the `{app}` Pods. Narrow it to `app: {api}`: `kubectl edit networkpolicy protect-{api}`{run}"}
  - when: {expect: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy}, atLeast: 0, atMost: 0}
    text: With no NetworkPolicy, every Pod can call `{api}`. Create one that selects only the `{api}` Pods.
  solution:
  - |-
    kubectl patch networkpolicy protect-{api} --type=json -p '[{"op":"replace","path":"/spec/podSelector","value":{"matchLabels":{"app":"{api}"}}}]'
  alternatives:
  - - apply: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: allow-storefront}
        spec:
          podSelector:
            matchLabels: {app: {app}}
          ingress: [{}]
  wrong:
  - {run: "kubectl delete networkpolicy protect-{api}", hint: With no NetworkPolicy}
  - {run: "kubectl label pods -l app={app} team-", rejected: true}
next: |
  **Cause:** the policy's `podSelector` matched the storefront as well as `{api}`. A Pod that an ingress policy selects accepts only the traffic
  that some policy allows. An empty selector, `{}`, matches every Pod in the namespace.

  **How to find it:** connections to ready Pods time out. List the NetworkPolicies, and try each selector with `kubectl get pods -l`.

  Read more: [Network policies](https://kubernetes.io/docs/concepts/services-networking/network-policies/)
