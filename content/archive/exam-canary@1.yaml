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
  addons: []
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
      status: {readyReplicas: 1}
  - text: The canary Pod has track=canary and matches the Service
    expect:
      apiVersion: v1
      kind: Pod
      metadata:
        namespace: '{ns}'
        labels: {app: '{app}', track: canary}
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
  - text: The Service still selects both tracks
    expect:
      apiVersion: v1
      kind: Service
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        selector: {app: '{app}', track: null}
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
next: |
  A Service spreads connections across all ready Pods that match its selector, whichever Deployment owns them. One canary
  among {size.all} Pods therefore gets about {size.share}% of the connections.
