apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-anti-affinity, title: Keep replicas on separate nodes, minutes: 7}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [payroll, support]
  app: [broker, resolver]
cluster:
  nodes: 2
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
    In the namespace `{ns}`, create the Deployment `{app}` with 3 replicas of `nginx:1.27`. Its Pods have the label
    `app={app}`.

    Use Pod anti-affinity so that two of these Pods never share a node. The cluster has two nodes, so one replica is
    expected to stay Pending.
  hideDiagnosis: true
  checks:
  - text: The Pod template requires separate nodes
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    $pods:
                    - metadata:
                        labels: {app: '{app}'}
                    $not: {$exactly: {}}
            containers:
            - {image: 'nginx:1.27'}
          metadata:
            labels: {app: '{app}'}
  - text: Two of three replicas are ready
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec: {replicas: 3}
      status: {readyReplicas: 2, updatedReplicas: 3}
  - text: The third Pod is unschedulable
    expect:
      apiVersion: v1
      kind: Pod
      metadata:
        namespace: '{ns}'
        labels: {app: '{app}'}
      status:
        conditions:
        - {type: PodScheduled, reason: Unschedulable}
    atLeast: 1
    atMost: 1
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app}, namespace: {ns}}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: {app}}
        template:
          metadata:
            labels: {app: {app}}
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels: {app: {app}}
            containers:
            - {name: app, image: 'nginx:1.27'}
  wrong:
  - run: kubectl scale deployment {app} -n {ns} --replicas=2
    afterSolution: true
    rejected: true
next: |
  Required anti-affinity with the topology key `kubernetes.io/hostname` allows one matching Pod per node. A preferred rule
  would let the third Pod share a node instead of staying Pending.
