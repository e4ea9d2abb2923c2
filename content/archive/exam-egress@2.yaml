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
  - text: The policy has egress rules for the worker Pods
    expect:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: worker-egress, namespace: summit}
      spec:
        podSelector:
          $pods:
            $atLeast: 1
            $every:
              metadata:
                labels: {app: worker}
        policyTypes: [Egress]
        egress: {$atLeast: 1}
  - text: worker reaches {app} by name, but not admin
    all:
    - connections:
        from:
          namespace: summit
          labels: {app: worker}
        denied:
        - {namespace: summit, labels: {app: admin}, ports: [80]}
    - request: {get: 'http://{app}/', from: summit/worker}
  - text: Only {app} on TCP port 80 and DNS over UDP and TCP are allowed
    connections:
      from:
        namespace: summit
        labels: {app: worker}
      allowed:
      - {namespace: summit, labels: {app: '{app}'}, ports: [80]}
      - {namespace: kube-system, labels: {k8s-app: kube-dns}, ports: [53/UDP, 53/TCP]}
      optional:
      - ports: [53/UDP, 53/TCP]
      exactly: true
  - text: Incoming traffic isn't restricted
    connections:
      to: {namespace: summit}
      allowed:
      - {}
    keep: true
  - text: Other Pods' connections aren't restricted
    all:
    - connections:
        from:
          namespace: summit
          labels: {app: admin}
        allowed:
        - {}
    - connections:
        from:
          namespace: summit
          labels: {app: '{app}'}
        allowed:
        - {}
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
  alternatives:
  - - apply: |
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
          - to:
            - namespaceSelector: {}
              podSelector:
                matchLabels: {k8s-app: kube-dns}
            ports:
            - {protocol: UDP, port: 53}
            - {protocol: TCP, port: 53}
  wrong:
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
        - ports:
          - {protocol: UDP, port: 53}
          - {protocol: TCP, port: 53}
    rejected: true
next: |
  An egress policy also blocks DNS queries unless a rule allows them. Set `policyTypes` explicitly, because the default
  always includes Ingress.
