apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-canary, title: Release a canary, minutes: 7}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [payroll, support]
  app: [catalog, search]
  size:
  - {old: 4, new: 1, all: 5, share: 20}
  - {old: 3, new: 1, all: 4, share: 25}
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
    replicas: {size.all}
    selector:
      matchLabels: {app: {app}, track: stable}
    template:
      metadata:
        labels: {app: {app}, track: stable}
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
steps:
- name: task
  text: |
    In the namespace `{ns}`, the Service `{app}` routes to the Deployment `{app}`. Send about {size.share}% of its traffic
    to a canary.

    - Create the Deployment `{app}-canary` with the image `nginx:1.28`. Its Pods have the label `track=canary`.
    - Run {size.all} Pods in total across both Deployments.
    - Don't change the Service or the image of `{app}`.
  hideDiagnosis: true
  checks:
  - text: '{app}-canary has one ready replica of nginx:1.28'
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}-canary', namespace: '{ns}'}
      spec:
        replicas: 1
        template:
          spec:
            containers:
            - {image: 'nginx:1.28'}
      status: {readyReplicas: 1, replicas: 1, updatedReplicas: 1}
  - text: The canary Pod has track=canary, matches the Service and answers on port 80
    all:
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: '{app}-canary', namespace: '{ns}'}
        spec:
          template:
            metadata:
              labels: {app: '{app}', track: canary}
    - script: kubectl exec -n {ns} $(kubectl get pods -n {ns} -l track=canary -o name | head -n 1) -- curl -sSI -m 1 http://localhost/ 2>&1 | head -n 1
      output: HTTP/1.1 200 OK
  - text: '{app} runs {size.old} replicas of its original image'
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - {image: 'nginx:1.27'}
      status: {replicas: '{size.old}', updatedReplicas: '{size.old}', readyReplicas: '{size.old}'}
  - text: The Service is unchanged
    expect:
      apiVersion: v1
      kind: Service
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        selector: {$exactly: {app: '{app}'}}
        type: ClusterIP
        ports: {$exactly: [{port: 80, targetPort: 80}]}
    keep: true
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app}-canary, namespace: {ns}}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: {app}, track: canary}
        template:
          metadata:
            labels: {app: {app}, track: canary}
          spec:
            containers:
            - {name: app, image: 'nginx:1.28'}
  - kubectl scale deployment {app} -n {ns} --replicas={size.old}
  wrong:
  - run: kubectl patch deployment {app}-canary -n {ns} --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/command","value":["sleep","36000"]}]'
    afterSolution: true
    rejected: true
  - run: kubectl scale deployment {app} -n {ns} --replicas={size.all}
    afterSolution: true
    rejected: true
  accepted:
  - change: drop Deployment/{app}-canary spec.selector.*
    reason: The text gives the labels of the Pods, not the Deployment's selector.
next: |
  A Service spreads connections across all ready Pods that match its selector, whichever Deployment owns them. One canary
  among {size.all} Pods therefore gets about {size.share}% of the connections.
