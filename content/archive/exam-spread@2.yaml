apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-spread, title: Spread Pods across zones, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  app:
  - {name: edge-api, count: 4}
  - {name: tiles, count: 6}
cluster:
  nodes: 3
  provider: none
  addons: [dns]
  zones: [zone-a, zone-b]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: cedar}
steps:
- name: task
  text: |
    In the namespace `cedar`, create the Deployment `{app.name}` with {app.count} replicas of `nginx:1.27`. Its Pods have the
    label `app={app.name}`.

    The number of these Pods in any two zones may differ by at most 1. A Pod that would break this rule must stay Pending.
  hideDiagnosis: true
  checks:
  - text: The Pod template has the spread constraint
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: cedar}
      spec:
        template:
          spec:
            topologySpreadConstraints:
            - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}
  - text: The constraint counts the Deployment's Pods
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: cedar}
      spec:
        template:
          spec:
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector: {$not: {$exactly: {}}, $pods: {$atLeast: '{app.count}'}}
  - text: '{app.count} replicas of nginx:1.27 are ready'
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: cedar}
      spec:
        template:
          spec:
            containers:
            - {image: 'nginx:1.27'}
          metadata:
            labels: {app: '{app.name}'}
      status: {replicas: '{app.count}', updatedReplicas: '{app.count}', readyReplicas: '{app.count}'}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app.name}, namespace: cedar}
      spec:
        replicas: {app.count}
        selector:
          matchLabels: {app: {app.name}}
        template:
          metadata:
            labels: {app: {app.name}}
          spec:
            topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: DoNotSchedule
              labelSelector:
                matchLabels: {app: {app.name}}
            containers:
            - {name: app, image: 'nginx:1.27'}
  wrong:
  - run: kubectl patch deployment {app.name} -n cedar --type=json -p '[{"op":"add","path":"/spec/template/spec/topologySpreadConstraints/0/labelSelector","value":{"matchLabels":{"run":"{app.name}"}}}]'
    afterSolution: true
    rejected: true
next: |
  A topology spread constraint counts the Pods that match its `labelSelector` in each value of `topologyKey`.
  `DoNotSchedule` makes `maxSkew` a requirement, while `ScheduleAnyway` makes it a preference.
