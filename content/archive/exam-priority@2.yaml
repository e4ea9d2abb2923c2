apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-priority, title: Let an important Pod preempt others, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [maple, cedar]
  class:
  - {name: urgent, base: 2000, value: 3000}
  - {name: customer-facing, base: 7000, value: 8000}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
timeline:
- at: 15s
  apply: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: orders, namespace: {ns}}
    spec:
      replicas: 1
      selector:
        matchLabels: {app: orders}
      template:
        metadata:
          labels: {app: orders}
        spec:
          containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: 1500m}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: {name: background}
  value: {class.base}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: batch, namespace: {ns}}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: batch}
    template:
      metadata:
        labels: {app: batch}
      spec:
        priorityClassName: background
        containers:
        - name: app
          image: nginx:1.27
          resources:
            requests: {cpu: 1500m}
steps:
- name: task
  text: |
    The Deployment `orders` in the namespace `{ns}` is Pending, because the Deployment `batch` fills the node.

    - Create the PriorityClass `{class.name}`, with a value 1000 higher than that of the class that `batch` uses.
    - Make `orders` use it, so that it runs. Don't scale `batch` or change any resource requests.
  hideDiagnosis: true
  checks:
  - text: The PriorityClass has the right value, and isn't the default for other Pods
    expect:
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: '{class.name}'}
      value: '{class.value}'
      globalDefault: false
  - text: orders uses the class and is ready
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: orders, namespace: '{ns}'}
      spec:
        template:
          spec:
            priorityClassName: '{class.name}'
            containers:
            - resources:
                requests: {$exactly: {cpu: 1500m}}
              image: nginx:1.27
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
  - text: batch and its PriorityClass are unchanged
    all:
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: batch, namespace: '{ns}', generation: 1, $original: true}
    - expect:
        apiVersion: scheduling.k8s.io/v1
        kind: PriorityClass
        metadata: {name: background}
        value: '{class.base}'
    keep: true
  solution:
  - kubectl get priorityclasses
  - kubectl create priorityclass {class.name} --value={class.value}
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: orders, namespace: {ns}}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: orders}
        template:
          metadata:
            labels: {app: orders}
          spec:
            priorityClassName: {class.name}
            containers:
            - name: app
              image: nginx:1.27
              resources:
                requests: {cpu: 1500m}
  wrong:
  - run: kubectl scale deployment batch -n {ns} --replicas=1
    afterSolution: true
    rejected: true
next: |
  When a Pod doesn't fit on any node, the scheduler can preempt Pods with a lower priority to make space for it. The
  replacement for the preempted Pod then stays Pending.
