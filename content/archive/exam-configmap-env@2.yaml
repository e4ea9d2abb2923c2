apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-configmap-env, title: Move settings into a ConfigMap, minutes: 5}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [media, travel]
  app:
  - {name: notifier, level: debug}
  - {name: exporter, level: warn}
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
    replicas: 1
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
          - {name: LOG_LEVEL, value: info}
          - {name: QUEUE, value: outbound}
steps:
- name: task
  text: |
    The Deployment `{app.name}` in the namespace `{ns}` has hard-coded environment variables.

    - Create the ConfigMap `{app.name}-config` with the same keys and values, but set `LOG_LEVEL` to `{app.level}`.
    - Make the container load all keys of the ConfigMap as environment variables, without listing them one by one.
    - Remove the hard-coded variables.
  hideDiagnosis: true
  checks:
  - text: The ConfigMap has both keys
    expect:
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: '{app.name}-config', namespace: '{ns}'}
      data: {$exactly: {LOG_LEVEL: '{app.level}', QUEUE: outbound}}
  - text: The container loads the whole ConfigMap and is ready
    all:
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: '{app.name}', namespace: '{ns}'}
        spec:
          template:
            spec:
              containers:
              - envFrom:
                - configMapRef: {name: '{app.name}-config'}
                  prefix: null
                image: nginx:1.27
        status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
    - script: kubectl exec -n {ns} deploy/{app.name} -- sh -c 'echo $LOG_LEVEL $QUEUE'
      output: '{app.level} outbound'
  - text: The hard-coded variables are gone
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers: {$every: {env: null}}
  solution:
  - kubectl create configmap {app.name}-config -n {ns} --from-literal=LOG_LEVEL={app.level} --from-literal=QUEUE=outbound
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app.name}, namespace: {ns}}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: {app.name}}
        template:
          metadata:
            labels: {app: {app.name}}
          spec:
            containers:
            - name: app
              image: nginx:1.27
              envFrom:
              - configMapRef: {name: {app.name}-config}
  wrong:
  - run: kubectl patch deployment {app.name} -n {ns} --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/envFrom/0/prefix","value":"APP_"}]'
    afterSolution: true
    rejected: true
next: |
  `envFrom` turns every key of a ConfigMap into an environment variable. An `env` entry with the same name takes
  precedence, so the hard-coded values have to go.
