apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-paused, title: Finish a rollout that never started, minutes: 4}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [harbor, summit]
  app:
  - {name: feed, keep: 3}
  - {name: alerts, keep: 5}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
timeline:
- {at: 12s, run: 'kubectl rollout pause deployment {app.name} -n {ns}'}
- {at: 15s, run: 'kubectl set image deployment/{app.name} -n {ns} app=nginx:1.28'}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app.name}, namespace: {ns}}
  spec:
    replicas: 2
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
    The image of the Deployment `{app.name}` in the namespace `{ns}` was changed to `nginx:1.28`, but its Pods still run the
    old image.

    - Find out why, and let the rollout finish.
    - Limit the Deployment's history to {app.keep} old ReplicaSets.
  hideDiagnosis: true
  checks:
  - text: Two replicas of nginx:1.28 are ready
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - {image: 'nginx:1.28'}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
  - text: The history is limited to {app.keep} ReplicaSets
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec: {revisionHistoryLimit: '{app.keep}'}
  solution:
  - kubectl rollout resume deployment {app.name} -n {ns}
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app.name}, namespace: {ns}}
      spec:
        replicas: 2
        revisionHistoryLimit: {app.keep}
        selector:
          matchLabels: {app: {app.name}}
        template:
          metadata:
            labels: {app: {app.name}}
          spec:
            containers:
            - {name: app, image: 'nginx:1.28'}
  wrong:
  - run: kubectl patch deployment {app.name} -n {ns} --type=json -p '[{"op":"add","path":"/spec/revisionHistoryLimit","value":{app.keep}}]'
    rejected: true
next: |
  A paused Deployment accepts changes to its Pod template but doesn't roll them out until you resume it.
  `revisionHistoryLimit` sets how many old ReplicaSets remain for rollbacks.
