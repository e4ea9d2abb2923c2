apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-quota, title: Set a quota and default resources, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  limit:
  - {pods: 8, cpu: '2'}
  - {pods: 12, cpu: '3'}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: payroll}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: payroll}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
steps:
- name: task
  text: |
    Limit what the namespace `payroll` can use.

    - The ResourceQuota `team` allows {limit.pods} Pods, and CPU requests of {limit.cpu} cores in total.
    - The LimitRange `defaults` gives containers that set no resources a CPU request of `100m` and a memory limit of `256Mi`.
    - The Pod of the existing Deployment `web` gets these defaults. Don't add resources to its Pod template.
  hideDiagnosis: true
  checks:
  - text: The ResourceQuota limits Pods and CPU requests
    expect:
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: team, namespace: payroll}
      spec:
        hard: {$exactly: {pods: '{limit.pods}', requests.cpu: '{limit.cpu}'}}
        scopes: null
        scopeSelector: null
  - text: The LimitRange sets the defaults
    expect:
      apiVersion: v1
      kind: LimitRange
      metadata: {name: defaults, namespace: payroll}
      spec:
        limits:
        - type: Container
          default: {memory: 256Mi}
          defaultRequest: {cpu: 100m}
  - text: A web Pod has the defaults
    expect:
      apiVersion: v1
      kind: Pod
      metadata:
        namespace: payroll
        labels: {app: web}
        ownerReferences:
        - {kind: ReplicaSet}
      spec:
        containers:
        - resources:
            requests: {cpu: 100m}
            limits: {memory: 256Mi}
      status: {phase: Running}
  - text: The Pod template sets no resources
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: payroll}
      spec:
        template:
          spec:
            containers:
            - resources: {requests: null, limits: null}
    keep: true
  solution:
  - kubectl create quota team -n payroll --hard=pods={limit.pods},requests.cpu={limit.cpu}
  - apply: |
      apiVersion: v1
      kind: LimitRange
      metadata: {name: defaults, namespace: payroll}
      spec:
        limits:
        - type: Container
          default: {memory: 256Mi}
          defaultRequest: {cpu: 100m}
  - kubectl rollout restart deployment web -n payroll
  alternatives:
  - - kubectl create quota team -n payroll --hard=count/pods={limit.pods},cpu={limit.cpu}000m
    - apply: |
        apiVersion: v1
        kind: LimitRange
        metadata: {name: defaults, namespace: payroll}
        spec:
          limits:
          - type: Container
            default: {memory: 256Mi}
            defaultRequest: {cpu: 100m}
    - kubectl rollout restart deployment web -n payroll
  wrong:
  - run: kubectl set resources deployment web -n payroll --requests=cpu=100m
    afterSolution: true
    rejected: true
next: |
  With a quota on CPU requests, every new Pod must request CPU, and a LimitRange fills in missing values. Both act at
  admission, so existing Pods get the defaults only when they are replaced.
