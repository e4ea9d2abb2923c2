apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-fix-node, title: Return nodes to service, minutes: 5}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [orchard, meadow]
  node:
  - {a: node-1, b: node-2}
  - {a: node-2, b: node-1}
cluster:
  nodes: 2
  provider: none
  addons: [dns]
seed: 1
timeline:
- {at: 8s, run: 'kubectl cordon {node.a}; kubectl taint node {node.b} maintenance=true:NoSchedule'}
- at: 12s
  apply: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: {ns}}
    spec:
      replicas: 2
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - {name: app, image: 'nginx:1.27'}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
steps:
- name: task
  text: |
    Maintenance on both nodes has finished, but the Pods of the Deployment `web` in the namespace `{ns}` stay Pending.

    Make both nodes accept ordinary Pods again. Don't change the Deployment.
  hideDiagnosis: true
  checks:
  - text: No node is cordoned
    expect:
      apiVersion: v1
      kind: Node
      spec: {unschedulable: true}
    atLeast: 0
    atMost: 0
  - text: No node is tainted
    expect:
      apiVersion: v1
      kind: Node
      spec:
        taints:
        - key: {$not: node.kubernetes.io/unschedulable}
    atLeast: 0
    atMost: 0
  - text: web has 2 ready, up-to-date replicas
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: '{ns}'}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
  - text: Both nodes are still ready
    expect:
      apiVersion: v1
      kind: Node
      status:
        conditions:
        - {type: Ready, status: 'True'}
    atLeast: 2
    keep: true
  - text: The Deployment is unchanged
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: '{ns}', $original: true}
      spec:
        replicas: 2
        template:
          spec:
            tolerations: null
            nodeName: null
            nodeSelector: null
            affinity: null
            containers:
            - {image: 'nginx:1.27'}
    keep: true
  solution:
  - kubectl describe nodes | grep -E "^Name|Taints|Unschedulable"
  - kubectl uncordon {node.a}
  - kubectl taint node {node.b} maintenance-
  wrong:
  - run: kubectl uncordon {node.a}
    rejected: true
  - run: kubectl patch deployment web -n {ns} --type=json -p '[{"op":"add","path":"/spec/template/spec/tolerations","value":[{"operator":"Exists"}]}]'
    afterSolution: true
    rejected: true
next: |
  `kubectl get nodes` shows a cordoned node as SchedulingDisabled, but it does not show taints. The FailedScheduling event
  lists both causes.
