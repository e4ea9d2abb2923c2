apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-recreate, title: Never run two versions at once, minutes: 4}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [orchard, meadow]
  app:
  - {name: migrator, wait: 10}
  - {name: importer, wait: 15}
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
    Two versions of the Deployment `{app.name}` in the namespace `{ns}` must never run at the same time.

    - Change its strategy so that all old Pods terminate before new ones are created.
    - A new Pod counts as available only after it has been ready for {app.wait} seconds.
    - Update the image to `httpd:2.4`.
  hideDiagnosis: true
  checks:
  - text: The strategy replaces all Pods at once
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        strategy: {type: Recreate}
  - text: Pods are available after {app.wait} seconds
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec: {minReadySeconds: '{app.wait}'}
  - text: Two replicas of httpd:2.4 are ready
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers: {$exactly: [{image: 'httpd:2.4'}]}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app.name}, namespace: {ns}}
      spec:
        replicas: 2
        minReadySeconds: {app.wait}
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: {app.name}}
        template:
          metadata:
            labels: {app: {app.name}}
          spec:
            containers:
            - {name: app, image: 'httpd:2.4'}
  wrong:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app.name}, namespace: {ns}}
      spec:
        replicas: 2
        minReadySeconds: {app.wait}
        strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 100%}}
        selector:
          matchLabels: {app: {app.name}}
        template:
          metadata:
            labels: {app: {app.name}}
          spec:
            containers:
            - {name: app, image: 'httpd:2.4'}
    rejected: true
next: |
  The Recreate strategy accepts downtime so that versions never overlap. Remove the `rollingUpdate` block when you switch,
  because the API server rejects it together with `type: Recreate`.
