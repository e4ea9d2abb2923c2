apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-fix-config, title: Fix a Deployment that does not start, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [payroll, support]
  app:
  - {name: dispatch, image: 'nginx:1.72'}
  - {name: planner, image: 'ngnix:1.27'}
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
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: settings, namespace: {ns}}
  data: {db-host: db.internal}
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
        - name: app
          image: {app.image}
          env:
          - name: DB_HOST
            valueFrom:
              configMapKeyRef: {name: settings, key: db_host}
steps:
- name: task
  text: |
    The Pods of the Deployment `{app.name}` in the namespace `{ns}` don't start. They should run `nginx:1.27`, with
    `DB_HOST` taken from the ConfigMap `settings`.

    Fix the Deployment. Don't change the ConfigMap.
  hideDiagnosis: true
  checks:
  - text: The image is correct
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - {image: 'nginx:1.27'}
  - text: DB_HOST refers to an existing key
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - env:
              - name: DB_HOST
                valueFrom:
                  configMapKeyRef: {name: settings, key: db-host}
  - text: '{app.name} has 2 ready, up-to-date replicas'
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
  - text: The ConfigMap is unchanged
    expect:
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings, namespace: '{ns}'}
      data: {$exactly: {db-host: db.internal}}
    keep: true
  solution:
  - kubectl describe pods -n {ns}
  - apply: |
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
            - name: app
              image: nginx:1.27
              env:
              - name: DB_HOST
                valueFrom:
                  configMapKeyRef: {name: settings, key: db-host}
  wrong:
  - run: |
      kubectl set image deployment/{app.name} -n {ns} app=nginx:1.27
      kubectl set env deployment/{app.name} -n {ns} DB_HOST=db.internal
    rejected: true
next: |
  One fault can hide another: the kubelet reports ErrImagePull first, and CreateContainerConfigError only once it has the
  image. Check the Pods again after each fix.
