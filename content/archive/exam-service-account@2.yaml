apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-service-account, title: Use a ServiceAccount without its token, minutes: 4}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [atlas, delta]
  app: [renderer, converter]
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
    replicas: 1
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
steps:
- name: task
  text: |
    The Deployment `{app}` in the namespace `{ns}` never calls the Kubernetes API.

    - Create the ServiceAccount `{app}`, and turn off automatic token mounting on the ServiceAccount.
    - Make the Deployment's Pods use it.
  hideDiagnosis: true
  checks:
  - text: The ServiceAccount doesn't mount its token
    expect:
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: '{app}', namespace: '{ns}'}
      automountServiceAccountToken: false
  - text: The Deployment uses the ServiceAccount
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            serviceAccountName: '{app}'
            containers:
            - {image: 'nginx:1.27'}
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
  - text: The running Pod has no token volume
    expect:
      apiVersion: v1
      kind: Pod
      metadata:
        namespace: '{ns}'
        labels: {app: '{app}'}
      spec:
        serviceAccountName: '{app}'
        volumes:
          $not:
          - projected:
              sources:
              - serviceAccountToken: {$not: null}
      status: {phase: Running}
  solution:
  - apply: |
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: {app}, namespace: {ns}}
      automountServiceAccountToken: false
  - kubectl set serviceaccount deployment {app} {app} -n {ns}
  wrong:
  - run: kubectl patch deployment {app} -n {ns} --type=json -p '[{"op":"add","path":"/spec/template/spec/automountServiceAccountToken","value":true}]'
    afterSolution: true
    rejected: true
next: |
  By default, admission adds a volume with an API token to every Pod. `automountServiceAccountToken: false` prevents that,
  and the Pod's own field of that name overrides the ServiceAccount's.
