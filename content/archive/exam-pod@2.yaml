apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-pod, title: Run a Pod, minutes: 3}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [payroll, support]
  pod:
  - {name: cache, tier: backend}
  - {name: sessions, tier: data}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
steps:
- name: task
  text: |
    In the namespace `{ns}`, run a Pod named `{pod.name}` with the image `redis:7`.

    - The Pod has the label `tier={pod.tier}`.
    - Its container declares port 6379 and has the environment variable `TZ=UTC`.
  hideDiagnosis: true
  checks:
  - text: The Pod runs redis:7 and is ready
    expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: '{pod.name}', namespace: '{ns}'}
      spec:
        containers:
        - {image: 'redis:7'}
      status:
        conditions:
        - {type: Ready, status: 'True'}
  - text: The Pod has the label
    expect:
      apiVersion: v1
      kind: Pod
      metadata:
        name: '{pod.name}'
        namespace: '{ns}'
        labels: {tier: '{pod.tier}'}
  - text: The container has the port and the environment variable
    expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: '{pod.name}', namespace: '{ns}'}
      spec:
        containers:
        - ports: {$exactly: [{containerPort: 6379, protocol: TCP}]}
          env:
          - {name: TZ, value: UTC}
  solution:
  - kubectl run {pod.name} -n {ns} --image=redis:7 --labels=tier={pod.tier} --port=6379 --env=TZ=UTC
  alternatives:
  - - apply: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: {pod.name}
          namespace: {ns}
          labels: {tier: {pod.tier}}
        spec:
          containers:
          - name: app
            image: redis:7
            ports:
            - {containerPort: 6379}
            env:
            - {name: TZ, value: UTC}
  - - kubectl run {pod.name} -n {ns} --image=docker.io/library/redis:7 --labels=tier={pod.tier} --port=6379 --env=TZ=UTC
  wrong:
  - run: kubectl run {pod.name} -n {ns} --image=redis --labels=tier={pod.tier} --port=6379 --env=TZ=UTC
    rejected: true
next: |
  `kubectl run` can set the labels, port and environment of a Pod in one command. For other fields, add
  `--dry-run=client -o yaml` and edit the result.
