apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-fix-service, title: Fix an unreachable Service, minutes: 5}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [harbor, summit]
  app:
  - {name: basket, label: baskets, port: 8080}
  - {name: coupons, label: coupon, port: 8000}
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
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: {app.name}, namespace: {ns}}
  spec:
    selector: {app: {app.label}}
    ports:
    - {port: 80, targetPort: {app.port}}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
    namespace: default
    labels: {app: client}
  spec:
    containers:
    - name: app
      image: busybox:1.36
      command: [sleep, '86400']
steps:
- name: task
  text: |
    Requests to the Service `{app.name}` in the namespace `{ns}` fail on port 80, although its Deployment is healthy.

    Fix every fault in the Service. Don't change the Deployment or its Pods.
  hideDiagnosis: true
  checks:
  - text: The Service selects the Pods
    expect:
      apiVersion: v1
      kind: Service
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        selector: {$exactly: {app: '{app.name}'}}
  - text: Both Pods answer through the Service
    all:
    - request: {get: 'http://{app.name}.{ns}/', times: 12, distinctPods: 2}
    - expect:
        apiVersion: v1
        kind: Service
        metadata: {name: '{app.name}', namespace: '{ns}'}
        spec:
          ports: {$every: {targetPort: 80}}
  - text: The Deployment and its Pods are unchanged
    all:
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: '{app.name}', namespace: '{ns}', generation: 1, $original: true}
    - expect:
        apiVersion: v1
        kind: Pod
        metadata:
          namespace: '{ns}'
          labels: {app: '{app.label}'}
      atLeast: 0
      atMost: 0
    keep: true
  solution:
  - kubectl describe service {app.name} -n {ns}
  - apply: |
      apiVersion: v1
      kind: Service
      metadata: {name: {app.name}, namespace: {ns}}
      spec:
        selector: {app: {app.name}}
        ports:
        - {port: 80, targetPort: 80}
  alternatives:
  - ['kubectl delete service {app.name} -n {ns}', 'kubectl expose deployment {app.name} -n {ns} --port=80']
  wrong:
  - run: kubectl set selector service {app.name} -n {ns} app={app.name}
    rejected: true
next: |
  The Service had no endpoints, because its selector didn't match the labels of the Pods. Its `targetPort` was also wrong,
  which causes "connection refused" once there are endpoints.
