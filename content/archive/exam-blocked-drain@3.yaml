apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-blocked-drain, title: Drain a node that a PodDisruptionBudget blocks, minutes: 7}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [atlas, delta]
  app: [gatekeeper, timeline]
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
  metadata: {name: {app}, namespace: {ns}}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
  ---
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: {app}, namespace: {ns}}
  spec:
    minAvailable: 2
    selector:
      matchLabels: {app: {app}}
steps:
- name: task
  text: |
    Draining `node-1` hangs on a Pod of the Deployment `{app}` in the namespace `{ns}`.

    The application always needs 2 available replicas, so don't change or delete its PodDisruptionBudget. Add one replica to
    make an eviction possible, and then drain the node.
  hideDiagnosis: true
  checks:
  - text: '{app} has 3 ready, up-to-date replicas'
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - {image: 'nginx:1.27'}
      status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}
  - text: node-1 is cordoned
    expect:
      apiVersion: v1
      kind: Node
      metadata: {name: node-1}
      spec: {unschedulable: true}
  - text: No {app} Pod is on node-1
    expect:
      apiVersion: v1
      kind: Pod
      metadata: {namespace: '{ns}'}
      spec: {nodeName: node-1}
    atLeast: 0
    atMost: 0
  - text: The PodDisruptionBudget is unchanged
    expect:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: '{app}', namespace: '{ns}', generation: 1, $original: true}
      spec:
        minAvailable: 2
        selector:
          matchLabels: {app: '{app}'}
    keep: true
  - text: '{app} always had 2 available replicas'
    staysAvailable: {deployment: '{app}', namespace: '{ns}', atLeast: 2}
    keep: true
  solution:
  - kubectl scale deployment {app} -n {ns} --replicas=3
  - kubectl drain node-1 --ignore-daemonsets
  alternatives:
  - - kubectl cordon node-1
    - kubectl scale deployment {app} -n {ns} --replicas=3
    - kubectl rollout status deployment {app} -n {ns}
    - kubectl delete pod -n {ns} --field-selector spec.nodeName=node-1
  wrong:
  - run: kubectl drain node-1 --ignore-daemonsets --disable-eviction; kubectl scale deployment {app} -n {ns} --replicas=3
    rejected: true
  - run: kubectl scale deployment {app} -n {ns} --replicas=0; kubectl drain node-1 --ignore-daemonsets; kubectl scale deployment {app} -n {ns} --replicas=3
    rejected: true
  - run: kubectl delete pdb {app} -n {ns}; kubectl create pdb {app} -n {ns} --selector=app={app} --min-available=2
    afterSolution: true
    rejected: true
next: |
  With 2 replicas and `minAvailable: 2`, the budget allows no disruptions, so the API server rejects every eviction. A
  third ready replica allows one at a time. Deleting a Pod bypasses the budget, and so does `--disable-eviction`.
