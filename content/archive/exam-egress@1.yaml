apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-egress, title: Restrict outgoing traffic, minutes: 8}
opens: 20s
view: {diagram: cluster}
variants:
  app: [payments, accounts]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: summit}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: {app}
    namespace: summit
    labels: {app: {app}}
  spec:
    containers:
    - {name: app, image: 'nginx:1.27'}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: {app}, namespace: summit}
  spec:
    selector: {app: {app}}
    ports:
    - {port: 80}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: admin
    namespace: summit
    labels: {app: admin}
  spec:
    containers:
    - {name: app, image: 'nginx:1.27'}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: admin, namespace: summit}
  spec:
    selector: {app: admin}
    ports:
    - {port: 80}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: worker
    namespace: summit
    labels: {app: worker}
  spec:
    containers:
    - name: app
      image: busybox:1.36
      command: [sleep, '86400']
steps:
- name: task
  text: |
    In the namespace `summit`, create the NetworkPolicy `worker-egress` for the Pods with the label `app=worker`.

    They may connect only to the Pods with the label `app={app}` on TCP port 80, and to port 53 for DNS, over UDP and TCP.
    Don't restrict incoming traffic.
  hideDiagnosis: true
  checks:
  - text: The policy selects the worker and allows DNS
    expect:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: worker-egress, namespace: summit}
      spec:
        podSelector:
          matchLabels: {app: worker}
        policyTypes: [Egress]
        egress:
        - ports:
          - {port: 53, protocol: UDP}
        - ports:
          - {port: 53, protocol: TCP}
  - text: worker reaches {app} by name, but not admin
    script: kubectl exec -n summit worker -- sh -c 'wget -q -T 1 -O - {app} && ! wget -q -T 1 -O - admin'
  - text: Incoming traffic isn't restricted
    expect:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {namespace: summit}
      spec:
        policyTypes: [Ingress]
    atLeast: 0
    atMost: 0
    keep: true
  solution:
  - apply: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: worker-egress, namespace: summit}
      spec:
        podSelector:
          matchLabels: {app: worker}
        policyTypes: [Egress]
        egress:
        - to:
          - podSelector:
              matchLabels: {app: {app}}
          ports:
          - {protocol: TCP, port: 80}
        - ports:
          - {protocol: UDP, port: 53}
          - {protocol: TCP, port: 53}
next: |
  An egress policy also blocks DNS queries unless a rule allows them. Set `policyTypes` explicitly, because the default
  always includes Ingress.
