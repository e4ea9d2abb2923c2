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
  addons: [dns]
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
      status: {readyReplicas: 2, replicas: 2, updatedReplicas: 2}
  - text: The Service routes to the green Pods only, and they answer
    all:
    - expect:
        apiVersion: v1
        kind: Service
        metadata: {name: '{app}', namespace: '{ns}'}
        spec:
          selector: {slot: green, $pods: {$atLeast: 1}}
          ports:
          - {port: 80, targetPort: 80, protocol: TCP}
    - script: kubectl exec -n {ns} $(kubectl get pods -n {ns} -l slot=green -o name | head -n 1) -- curl -sSI -m 1 http://{app}/ 2>&1 | head -n 1
      output: HTTP/1.1 200 OK
  - text: '{app}-blue is scaled to zero, and keeps its image'
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}-blue', namespace: '{ns}'}
      spec:
        replicas: 0
        template:
          metadata:
            labels: {slot: blue}
          spec:
            containers:
            - {image: 'nginx:1.27'}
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
  wrong:
  - run: kubectl patch deployment {app}-green -n {ns} --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/command","value":["sleep","36000"]}]'
    afterSolution: true
    rejected: true
  - run: kubectl set selector service {app} -n {ns} app={app}
    afterSolution: true
    rejected: true
  - run: kubectl set selector service {app} -n {ns} app={app}-green,slot=green
    afterSolution: true
    rejected: true
  accepted:
  - change: drop Deployment/{app}-green spec.selector.*
    reason: The text gives the labels of the Pods, not the Deployment's selector.
  - change: drop action 3 app=*
    reason: slot=green alone selects only the green Pods.
next: |
  A blue/green release runs both versions in full and switches traffic by changing the Service selector. Wait until the
  green Pods are ready, or the Service has no endpoints after the switch.
