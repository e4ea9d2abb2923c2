apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-drain, title: Drain a node, minutes: 5}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [payroll, support]
  node: [node-1, node-2]
cluster:
  nodes: 2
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
  metadata: {name: web, namespace: {ns}}
  spec:
    replicas: 4
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        volumes:
        - name: data
          emptyDir: {}
        containers:
        - name: app
          image: nginx:1.27
          volumeMounts:
          - {name: data, mountPath: /data}
  ---
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: agent, namespace: {ns}}
  spec:
    selector:
      matchLabels: {app: agent}
    template:
      metadata:
        labels: {app: agent}
      spec:
        containers:
        - name: app
          image: busybox:1.36
          command: [sleep, '86400']
steps:
- name: task
  text: |
    Prepare the node `{node}` for maintenance.

    - No new Pods are scheduled on it.
    - All Pods in the namespace `{ns}` leave it, except those of DaemonSets. Data in `emptyDir` volumes may be lost.
    - The Deployment `web` still has 4 ready replicas afterward.
  hideDiagnosis: true
  checks:
  - text: The node accepts no new Pods
    expect:
      apiVersion: v1
      kind: Node
      metadata: {name: '{node}'}
      spec:
        $anyOf:
        - {unschedulable: true}
        - taints:
          - {effect: NoSchedule}
  - text: No web Pod is on the node
    expect:
      apiVersion: v1
      kind: Pod
      metadata:
        namespace: '{ns}'
        labels: {app: web}
      spec: {nodeName: '{node}'}
    atLeast: 0
    atMost: 0
  - text: web has 4 ready, up-to-date replicas
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: '{ns}'}
      status: {replicas: 4, updatedReplicas: 4, readyReplicas: 4}
    keep: true
  - text: The DaemonSet still runs on both nodes
    expect:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent, namespace: '{ns}'}
      status: {numberReady: 2}
    keep: true
  - text: The other node still accepts Pods
    expect:
      apiVersion: v1
      kind: Node
      metadata:
        name: {$not: '{node}'}
      spec: {unschedulable: false}
    keep: true
  solution:
  - kubectl drain {node} --ignore-daemonsets --delete-emptydir-data
  alternatives:
  - ['kubectl cordon {node}', 'kubectl delete pods -n {ns} -l app=web --field-selector spec.nodeName={node}']
  wrong:
  - run: kubectl cordon {node}
    rejected: true
  - run: kubectl uncordon {node}
    afterSolution: true
    rejected: true
next: |
  `kubectl drain` cordons the node and evicts its Pods, and their controllers replace them elsewhere. It stops at
  DaemonSet Pods and `emptyDir` volumes unless you pass the flags for them.
