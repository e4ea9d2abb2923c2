apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-dedicated-node, title: Dedicate a node to one workload, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [atlas, delta]
  pool:
  - {name: analytics, node: node-2}
  - {name: render, node: node-1}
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
    Reserve the node `{pool.node}` for one team.

    - Give it the label `pool={pool.name}`, and the taint `pool={pool.name}` with the effect `NoSchedule`.
    - In the namespace `{ns}`, run the Pod `{pool.name}` with the image `nginx:1.27`. It tolerates the taint, and uses a node selector to run only on nodes with that label.
  hideDiagnosis: true
  checks:
  - text: The node has the label and the taint
    expect:
      apiVersion: v1
      kind: Node
      metadata:
        name: '{pool.node}'
        labels: {pool: '{pool.name}'}
      spec:
        taints:
        - {key: pool, value: '{pool.name}', effect: NoSchedule}
  - text: The Pod has the toleration and the node selector
    expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: '{pool.name}', namespace: '{ns}'}
      spec:
        nodeSelector: {pool: '{pool.name}'}
        tolerations:
          $tolerates: {key: pool, value: '{pool.name}', effect: NoSchedule}
  - text: The Pod runs nginx:1.27 and is ready on {pool.node}
    expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: '{pool.name}', namespace: '{ns}'}
      spec:
        nodeName: '{pool.node}'
        containers:
        - {image: 'nginx:1.27'}
      status:
        conditions:
        - {type: Ready, status: 'True'}
  - text: The other node isn't reserved
    expect:
      apiVersion: v1
      kind: Node
      metadata:
        name: {$not: '{pool.node}'}
        labels:
          pool: {$not: '{pool.name}'}
      spec: {taints: null}
    keep: true
  solution:
  - kubectl label node {pool.node} pool={pool.name}
  - kubectl taint node {pool.node} pool={pool.name}:NoSchedule
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: {pool.name}
        namespace: {ns}
        labels: {app: {pool.name}}
      spec:
        nodeSelector: {pool: {pool.name}}
        tolerations:
        - {key: pool, value: {pool.name}, effect: NoSchedule}
        containers:
        - {name: app, image: 'nginx:1.27'}
  alternatives:
  - - kubectl label node {pool.node} pool={pool.name}
    - kubectl taint node {pool.node} pool={pool.name}:NoSchedule
    - apply: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: {pool.name}
          namespace: {ns}
          labels: {app: {pool.name}}
        spec:
          nodeSelector: {pool: {pool.name}}
          tolerations:
          - {operator: Exists}
          containers:
          - {name: app, image: 'nginx:1.27'}
  wrong:
  - run: kubectl label nodes --all pool={pool.name} --overwrite
    afterSolution: true
    rejected: true
  accepted:
  - change: drop Pod/* spec.tolerations[0].effect
    reason: A toleration without an effect tolerates every effect.
next: |
  The taint keeps other Pods off the node, and the toleration exempts this one. A toleration doesn't attract a Pod, so it
  also needs the node selector.
