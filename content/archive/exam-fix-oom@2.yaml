apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-fix-oom, title: Stop a container from being killed, minutes: 5}
opens: 30s
view: {diagram: cluster}
variants:
  app:
  - {name: transcoder, use: 180M, limit: 256Mi}
  - {name: aggregator, use: 400M, limit: 512Mi}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: orchard}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app.name}, namespace: orchard}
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
          image: polinux/stress
          command: [stress]
          args: [--vm, '1', --vm-bytes, {app.use}, --vm-hang, '0']
          resources:
            requests: {memory: 64Mi}
            limits: {memory: 100Mi}
steps:
- name: task
  text: |
    The container of the Deployment `{app.name}` in the namespace `orchard` keeps restarting.

    - Write the reason for its last termination, as Kubernetes reports it, to `~/reason.txt`.
    - Set the limit that causes this to the smallest of `128Mi`, `256Mi`, `512Mi` and `1Gi` that works. Don't change the command or its arguments.
  hideDiagnosis: true
  checks:
  - text: reason.txt has the reason
    script: cat ~/reason.txt
    output: OOMKilled
  - text: The Pod is ready with the smallest sufficient limit
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: orchard}
      spec:
        template:
          spec:
            containers:
            - resources:
                limits: {memory: '{app.limit}'}
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
    hold: 10s
  - text: The command and its arguments are unchanged
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: orchard}
      spec:
        template:
          spec:
            containers:
            - {image: polinux/stress, $command: 'stress --vm 1 --vm-bytes {app.use} --vm-hang 0'}
    keep: true
  solution:
  - kubectl describe pods -n orchard
  - echo OOMKilled > ~/reason.txt
  - kubectl set resources deployment {app.name} -n orchard --limits=memory={app.limit}
  wrong:
  - run: |
      kubectl describe pods -n orchard
      echo OOMKilled > ~/reason.txt
      kubectl set resources deployment {app.name} -n orchard --limits=memory=1Gi
    rejected: true
next: |
  A container that exceeds its memory limit is killed with the reason OOMKilled and exit code 137. The arguments show that
  this one allocates {app.use}, so `{app.limit}` is enough.
