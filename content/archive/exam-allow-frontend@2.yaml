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
  - text: The policy has an ingress rule for the {app} Pods
    expect:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: '{app}-ingress', namespace: '{ns}'}
      spec:
        podSelector:
          $pods: {$atLeast: 1, $every: {metadata: {labels: {app: '{app}'}}}}
        policyTypes: [Ingress]
        ingress: {$atLeast: 1}
  - text: batch and the Pods in default are denied
    connections:
      to:
        namespace: '{ns}'
        labels: {app: '{app}'}
      denied:
      - namespace: '{ns}'
        labels: {role: batch}
      - {namespace: default}
  - text: Only frontend Pods are allowed, and only on TCP port 80
    connections:
      to:
        namespace: '{ns}'
        labels: {app: '{app}'}
      allowed:
      - {namespace: '{ns}', labels: {role: frontend}, ports: [80]}
      exactly: true
  - text: frontend still reaches {app}
    request: {get: 'http://{app}.{ns}/', from: '{ns}/frontend'}
    keep: true
  - text: Traffic to other Pods isn't affected
    all:
    - connections:
        from: {namespace: '{ns}'}
        allowed:
        - {}
    - connections:
        to:
          namespace: '{ns}'
          labels: {app: docs}
        allowed:
        - {}
    - connections:
        to:
          namespace: '{ns}'
          labels: {role: batch}
        allowed:
        - {}
    - connections:
        to:
          namespace: '{ns}'
          labels: {role: frontend}
        allowed:
        - {}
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
  alternatives:
  - - apply: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: {app}-ingress, namespace: {ns}}
        spec:
          podSelector:
            matchLabels: {app: {app}}
          ingress:
          - from:
            - podSelector:
                matchExpressions: [{key: role, operator: In, values: [frontend]}]
              namespaceSelector:
                matchLabels: {kubernetes.io/metadata.name: {ns}}
            ports:
            - {protocol: TCP, port: 80}
  wrong:
  - run: kubectl patch networkpolicy {app}-ingress -n {ns} --type=json -p '[{"op":"add","path":"/spec/ingress/0/ports/-","value":{"port":6379}}]'
    afterSolution: true
    rejected: true
  - run: kubectl patch networkpolicy {app}-ingress -n {ns} --type=json -p '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"ipBlock":{"cidr":"172.17.0.0/16"}}}]'
    afterSolution: true
    rejected: true
  - run: kubectl patch networkpolicy {app}-ingress -n {ns} --type=json -p '[{"op":"add","path":"/spec/policyTypes","value":["Ingress","Egress"]}]'
    afterSolution: true
    rejected: true
  - run: kubectl delete networkpolicy {app}-ingress -n {ns}
    afterSolution: true
    rejected: true
next: |
  Once a policy selects a Pod for ingress, only the traffic that some policy lists is allowed. A `podSelector` without a
  `namespaceSelector` matches Pods in the namespace of the policy.
