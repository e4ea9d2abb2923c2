apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-rolling-update, title: Update without losing capacity, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [harbor, summit]
  app:
  - {name: storefront, surge: 1}
  - {name: reviews, surge: 2}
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
  metadata: {name: {app.name}, namespace: {ns}}
  spec:
    replicas: 3
    selector:
      matchLabels: {app: {app.name}}
    template:
      metadata:
        labels: {app: {app.name}}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
steps:
- name: task
  text: |
    Update the Deployment `{app.name}` in the namespace `{ns}` to the image `nginx:1.28`.

    - Configure rolling updates so that all 3 replicas stay available, with `maxSurge` set to {app.surge}.
    - The rollout history shows the change cause `upgrade to 1.28` for the new revision.
  hideDiagnosis: true
  checks:
  - text: The rolling update strategy is set
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        strategy:
          rollingUpdate:
            # The text says to set it, although the default of 25% can round to the same number.
            maxSurge: {$allOf: ['{app.surge}', {$not: {$matches: ^25%$}}]}
            maxUnavailable: 0
  - text: Three replicas of nginx:1.28 are ready
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - {image: 'nginx:1.28'}
      status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}
  - text: The new revision has the change cause
    expect:
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata:
        namespace: '{ns}'
        annotations: {kubernetes.io/change-cause: upgrade to 1.28}
      spec:
        template:
          spec:
            containers:
            - {image: 'nginx:1.28'}
        replicas: {$atLeast: 1}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app.name}, namespace: {ns}}
      spec:
        replicas: 3
        strategy:
          rollingUpdate: {maxSurge: {app.surge}, maxUnavailable: 0}
        selector:
          matchLabels: {app: {app.name}}
        template:
          metadata:
            labels: {app: {app.name}}
          spec:
            containers:
            - {name: app, image: 'nginx:1.28'}
  - kubectl annotate deployment {app.name} -n {ns} kubernetes.io/change-cause="upgrade to 1.28"
  alternatives:
  - - apply: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: {app.name}, namespace: {ns}}
        spec:
          replicas: 3
          strategy:
            rollingUpdate: {maxSurge: {app.surge}, maxUnavailable: 0%}
          selector:
            matchLabels: {app: {app.name}}
          template:
            metadata:
              labels: {app: {app.name}}
            spec:
              containers:
              - {name: app, image: 'nginx:1.28'}
    - kubectl annotate deployment {app.name} -n {ns} kubernetes.io/change-cause="upgrade to 1.28"
  - - apply: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: {app.name}, namespace: {ns}}
        spec:
          replicas: 3
          strategy:
            rollingUpdate: {maxSurge: {app.surge}}
          selector:
            matchLabels: {app: {app.name}}
          template:
            metadata:
              labels: {app: {app.name}}
            spec:
              containers:
              - {name: app, image: 'nginx:1.28'}
    - kubectl annotate deployment {app.name} -n {ns} kubernetes.io/change-cause="upgrade to 1.28"
  wrong:
  - run: kubectl patch deployment {app.name} -n {ns} --type=json -p '[{"op":"add","path":"/spec/strategy/rollingUpdate/maxUnavailable","value":"34%"}]'
    afterSolution: true
    rejected: true
next: |
  With `maxUnavailable: 0`, an old Pod is terminated only after a new one is available. The rollout history takes its
  change cause from the `kubernetes.io/change-cause` annotation.
