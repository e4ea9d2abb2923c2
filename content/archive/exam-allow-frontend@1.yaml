apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-allow-frontend, title: Allow traffic from one application, minutes: 7}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [orchard, meadow]
  app: [orders, stock]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app}, namespace: {ns}}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: {app}, namespace: {ns}}
  spec:
    selector: {app: {app}}
    ports:
    - {port: 80}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: docs, namespace: {ns}}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: docs}
    template:
      metadata:
        labels: {app: docs}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: docs, namespace: {ns}}
  spec:
    selector: {app: docs}
    ports:
    - {port: 80}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: frontend
    namespace: {ns}
    labels: {role: frontend}
  spec:
    containers:
    - name: app
      image: busybox:1.36
      command: [sleep, '86400']
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: batch
    namespace: {ns}
    labels: {role: batch}
  spec:
    containers:
    - name: app
      image: busybox:1.36
      command: [sleep, '86400']
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: frontend
    namespace: default
    labels: {role: frontend}
  spec:
    containers:
    - name: app
      image: busybox:1.36
      command: [sleep, '86400']
steps:
- name: task
  text: |
    In the namespace `{ns}`, create the NetworkPolicy `{app}-ingress` for the Pods with the label `app={app}`.

    - They accept traffic only from Pods in the same namespace with the label `role=frontend`, and only on TCP port 80.
    - Traffic to other Pods isn't affected.
  hideDiagnosis: true
  checks:
  - text: The policy has an ingress rule for port 80
    expect:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: '{app}-ingress', namespace: '{ns}'}
      spec:
        ingress:
        - ports:
          - {port: 80}
  - text: Other Pods in the namespace are denied
    script: kubectl exec -n {ns} batch -- sh -c '! wget -q -T 1 -O - {app}'
  - text: Pods in other namespaces are denied
    script: kubectl exec -n default frontend -- sh -c '! wget -q -T 1 -O - {app}.{ns}'
  - text: frontend still reaches {app}, and batch still reaches docs
    script: kubectl exec -n {ns} frontend -- wget -q -T 1 -O - {app} && kubectl exec -n {ns} batch -- wget -q -T 1 -O - docs
    keep: true
  solution:
  - apply: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: {app}-ingress, namespace: {ns}}
      spec:
        podSelector:
          matchLabels: {app: {app}}
        policyTypes: [Ingress]
        ingress:
        - from:
          - podSelector:
              matchLabels: {role: frontend}
          ports:
          - {protocol: TCP, port: 80}
next: |
  Once a policy selects a Pod for ingress, only the traffic that some policy lists is allowed. A `podSelector` without a
  `namespaceSelector` matches Pods in the namespace of the policy.
