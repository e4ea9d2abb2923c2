apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-pod-to-deployment, title: Replace a Pod with a Deployment, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [atlas, delta]
  app:
  - {name: quotes, count: 3}
  - {name: rates, count: 2}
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
  kind: Pod
  metadata:
    name: {app.name}
    namespace: {ns}
    labels: {app: {app.name}, team: pricing}
  spec:
    containers:
    - name: app
      image: httpd:2.4
      env:
      - {name: REGION, value: north}
steps:
- name: task
  text: |
    The Pod `{app.name}` in the namespace `{ns}` has no controller.

    Replace it with a Deployment of the same name that has {app.count} replicas. Keep the Pod's labels, image and
    environment variables. Then delete the original Pod.
  hideDiagnosis: true
  checks:
  - text: '{app.name} has {app.count} ready, up-to-date replicas'
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      status: {replicas: '{app.count}', updatedReplicas: '{app.count}', readyReplicas: '{app.count}'}
  - text: The template has the same labels, image and environment
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          metadata:
            labels: {app: '{app.name}', team: pricing}
          spec:
            containers:
            - image: httpd:2.4
              env:
              - {name: REGION, value: north}
  - text: The original Pod is gone
    expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: '{app.name}', namespace: '{ns}'}
    atLeast: 0
    atMost: 0
  solution:
  - kubectl get pod {app.name} -n {ns} -o yaml
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app.name}, namespace: {ns}}
      spec:
        replicas: {app.count}
        selector:
          matchLabels: {app: {app.name}, team: pricing}
        template:
          metadata:
            labels: {app: {app.name}, team: pricing}
          spec:
            containers:
            - name: app
              image: httpd:2.4
              env:
              - {name: REGION, value: north}
  - kubectl delete pod {app.name} -n {ns}
  wrong:
  - run: kubectl set env deployment/{app.name} -n {ns} REGION-
    afterSolution: true
    rejected: true
next: |
  A Pod's labels and spec become the Deployment's `spec.template`. The new ReplicaSet doesn't adopt the original Pod,
  because its selector also requires a `pod-template-hash` label.
