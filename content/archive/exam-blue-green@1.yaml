apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-blue-green, title: Switch from blue to green, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [retail, billing]
  app: [cart, wallet]
cluster:
  nodes: 1
  provider: none
  addons: []
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app}-blue, namespace: {ns}}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: {app}, slot: blue}
    template:
      metadata:
        labels: {app: {app}, slot: blue}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: {app}, namespace: {ns}}
  spec:
    selector: {app: {app}, slot: blue}
    ports:
    - {port: 80}
steps:
- name: task
  text: |
    In the namespace `{ns}`, the Service `{app}` routes to the Deployment `{app}-blue`.

    - Create the Deployment `{app}-green` with 2 replicas of `nginx:1.28`. Its Pods have the labels `app={app}` and `slot=green`.
    - Switch the Service to the green Pods only.
    - Scale `{app}-blue` to zero, but keep it for a rollback.
  hideDiagnosis: true
  checks:
  - text: Two green replicas of nginx:1.28 are ready
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}-green', namespace: '{ns}'}
      spec:
        template:
          metadata:
            labels: {app: '{app}', slot: green}
          spec:
            containers:
            - {image: 'nginx:1.28'}
      status: {readyReplicas: 2}
  - text: The Service selects the green Pods
    expect:
      apiVersion: v1
      kind: Service
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        selector: {slot: green}
  - text: '{app}-blue is scaled to zero'
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}-blue', namespace: '{ns}'}
      spec: {replicas: 0}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app}-green, namespace: {ns}}
      spec:
        replicas: 2
        selector:
          matchLabels: {app: {app}, slot: green}
        template:
          metadata:
            labels: {app: {app}, slot: green}
          spec:
            containers:
            - {name: app, image: 'nginx:1.28'}
  - kubectl rollout status deployment {app}-green -n {ns}
  - kubectl set selector service {app} -n {ns} app={app},slot=green
  - kubectl scale deployment {app}-blue -n {ns} --replicas=0
next: |
  A blue/green release runs both versions in full and switches traffic by changing the Service selector. Wait until the
  green Pods are ready, or the Service has no endpoints after the switch.
