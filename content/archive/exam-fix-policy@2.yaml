apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-fix-policy, title: Reconnect a client without changing the policies, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  team: [growth, insights]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: travel}
  ---
  apiVersion: v1
  kind: Namespace
  metadata: {name: {team}}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: api
    namespace: travel
    labels: {app: api}
  spec:
    containers:
    - {name: app, image: 'nginx:1.27'}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: api, namespace: travel}
  spec:
    selector: {app: api}
    ports:
    - {port: 80}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
    namespace: {team}
    labels: {app: client}
  spec:
    containers:
    - name: app
      image: busybox:1.36
      command: [sleep, '86400']
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: guest
    namespace: {team}
    labels: {app: guest}
  spec:
    containers:
    - name: app
      image: busybox:1.36
      command: [sleep, '86400']
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: api, namespace: travel}
  spec:
    podSelector: {}
    policyTypes: [Ingress]
    ingress:
    - from:
      - namespaceSelector:
          matchLabels: {zone: trusted}
        podSelector:
          matchLabels: {api-access: granted}
steps:
- name: task
  text: |
    The Pod `client` in the namespace `{team}` times out when it connects to the Service `api` in the namespace `travel`.

    Let it connect by changing only labels. Don't add, change or delete any NetworkPolicy. The Pod `guest` must stay
    blocked.
  hideDiagnosis: true
  checks:
  - text: The namespace matches the policy
    expect:
      apiVersion: v1
      kind: Namespace
      metadata:
        name: '{team}'
        labels: {zone: trusted}
  - text: The client matches the policy, and connects
    all:
    - expect:
        apiVersion: v1
        kind: Pod
        metadata:
          name: client
          namespace: '{team}'
          labels: {api-access: granted}
    - request: {get: 'http://api.travel/', from: '{team}/client'}
  - text: guest is still blocked
    all:
    - expect:
        apiVersion: v1
        kind: Pod
        metadata: {name: guest, namespace: '{team}'}
    - connections:
        to:
          namespace: travel
          labels: {app: api}
        denied:
        - namespace: '{team}'
          labels: {app: guest}
    keep: true
  - text: No NetworkPolicy was added, changed or deleted
    all:
    - expect:
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: api, namespace: travel, generation: 1, $original: true}
    - expect:
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          namespace: travel
          name: {$not: api}
      atLeast: 0
      atMost: 0
    - expect:
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {namespace: '{team}'}
      atLeast: 0
      atMost: 0
    keep: true
  solution:
  - kubectl describe networkpolicy -n travel
  - kubectl label namespace {team} zone=trusted
  - kubectl label pod client -n {team} api-access=granted
  wrong:
  - run: |
      kubectl describe networkpolicy -n travel
      kubectl label namespace {team} zone=trusted
      kubectl label pods --all -n {team} api-access=granted
    rejected: true
next: |
  When one `from` entry has both a `namespaceSelector` and a `podSelector`, a client must match both. As two separate
  entries, either one would be enough.
