apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-guaranteed, title: Get the Guaranteed QoS class, minutes: 4}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [media, travel]
  app:
  - {name: pricing, cpu: 250m, memory: 128Mi}
  - {name: matcher, cpu: 400m, memory: 192Mi}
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
    The container of the Deployment `{app.name}` in the namespace `{ns}` needs `{app.cpu}` of CPU and `{app.memory}` of
    memory.

    Request exactly these amounts, and make sure that both Pods get the Guaranteed QoS class.
  hideDiagnosis: true
  checks:
  - text: Both Pods request the CPU and memory
    expect:
      apiVersion: v1
      kind: Pod
      metadata:
        namespace: '{ns}'
        labels: {app: '{app.name}'}
      spec:
        containers:
        - resources:
            requests: {cpu: '{app.cpu}', memory: '{app.memory}'}
    atLeast: 2
  - text: Both Pods are running with the Guaranteed class
    all:
    - expect:
        apiVersion: v1
        kind: Pod
        metadata:
          namespace: '{ns}'
          labels: {app: '{app.name}'}
        status: {phase: Running, qosClass: Guaranteed}
      atLeast: 2
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: '{app.name}', namespace: '{ns}'}
        spec:
          template:
            spec:
              containers:
              - {image: 'nginx:1.27'}
        status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
  solution:
  - kubectl set resources deployment {app.name} -n {ns} --requests=cpu={app.cpu},memory={app.memory} --limits=cpu={app.cpu},memory={app.memory}
  alternatives:
  - ['kubectl set resources deployment {app.name} -n {ns} --limits=cpu={app.cpu},memory={app.memory}']
  wrong:
  - run: kubectl set resources deployment {app.name} -n {ns} --requests=cpu={app.cpu},memory={app.memory} --limits=cpu=1,memory={app.memory}
    rejected: true
  accepted:
  - change: drop action 1 --requests=*
    reason: Requests default to the limits.
next: |
  A Pod is Guaranteed when every container has CPU and memory limits that equal its requests. If you set only limits, the
  requests default to the same values.
