apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: drain-stuck
  title: "I tried to drain a node for a kernel update. The drain timed out, and a Pod is still there."
  minutes: 7
  concepts: [PodDisruptionBudget, Node]
opens: 70s
view: {diagram: cluster}
variants:
  app: [web, shop, blog]
  node: [node-1, node-3]
  budget: ["minAvailable: 3", "maxUnavailable: 0", "minAvailable: 100%"]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 35s, run: "kubectl drain {node} --ignore-daemonsets --timeout=20s"}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 3
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: {app}}
        containers:
        - name: nginx
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    selector: {app: {app}}
    ports:
    - port: 80
  ---
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: {app}
  spec:
    {budget}
    selector:
      matchLabels: {app: {app}}
symptom:
- expect: {apiVersion: v1, kind: Node, metadata: {name: "{node}"}, spec: {unschedulable: true}}
- expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: "{app}"}, deletionTimestamp: null}, spec: {nodeName: "{node}"}}
- script: kubectl drain {node} --ignore-daemonsets --timeout=3s 2>&1 | grep -q 'disruption budget'
steps:
- name: repair
  hideDiagnosis: true
  text: |
    Finish draining `{node}`, and make sure that the next drain won't get stuck. The team that owns `{app}` needs
    at least two of its Pods to stay available during any drain.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: "{app}"}}, spec: {nodeName: "{node}"}}
    atLeast: 0
    atMost: 0
    text: No {app} Pod is left on {node}
    why: "Pods still on the node: {count}."
  - all:
    - expect:
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        spec: {selector: {$pods: [{metadata: {labels: {app: "{app}"}}}]}}
        status: {conditions: [{type: DisruptionAllowed, status: "True"}]}
    # The API server rejects the eviction of a Pod that has more than one budget.
    - expect:
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        spec: {selector: {$pods: [{metadata: {labels: {app: "{app}"}}}]}}
      atMost: 1
    hold: 3s
    text: The next drain can evict a {app} Pod
    why: Not yet.
  - script: test "$(kubectl get pdb -o jsonpath='{.items[0].status.desiredHealthy}')" -ge 2
    keep: true
    text: Two {app} Pods are protected from eviction
    why: A drain could leave fewer than two.
  - expect: {apiVersion: v1, kind: Node, metadata: {name: "{node}"}, spec: {unschedulable: true}}
    keep: true
    text: "{node} stays cordoned"
    why: New Pods can be scheduled on it.
  hints:
  - {after: 60s, text: "A drain asks the API server to evict each Pod. What could make the API server reject an eviction?"}
  - {after: 120s, text: "Read the error from `kubectl drain {node} --ignore-daemonsets --timeout=10s`{run}, then ALLOWED DISRUPTIONS in `kubectl get pdb`{run}."}
  - {after: 180s, text: "With three replicas, `{budget}` allows no eviction. Use `minAvailable: 2` or `maxUnavailable: 1` instead, then drain again: `kubectl edit pdb {app}`{run}"}
  - when: {expect: {apiVersion: policy/v1, kind: PodDisruptionBudget}, atLeast: 0, atMost: 0}
    text: Without a PodDisruptionBudget, drains can evict every replica at once. Create one that keeps two Pods available.
  solution:
  - kubectl patch pdb {app} -p '{"spec":{"minAvailable":2,"maxUnavailable":null}}'
  - kubectl drain {node} --ignore-daemonsets
  alternatives:
  - - kubectl delete pdb {app}
    - kubectl create pdb {app} --selector=app={app} --max-unavailable=1
    - kubectl drain {node} --ignore-daemonsets
  wrong:
  - {run: "kubectl delete pdb {app}", hint: Without a PodDisruptionBudget}
  - run: kubectl create pdb looser --selector=app={app} --min-available=2; kubectl drain {node} --ignore-daemonsets --disable-eviction
    rejected: true
next: |
  **Cause:** the PodDisruptionBudget had `{budget}` for three replicas, so the API server rejected every eviction.
  A budget like that also blocks node upgrades and cluster autoscaler scale-downs.

  **How to find it:** `kubectl get pdb -A` shows 0 under ALLOWED DISRUPTIONS even though all the Pods are healthy.

  Read more: [Specifying a disruption budget](https://kubernetes.io/docs/tasks/run-application/configure-pdb/)
