apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: training-waits
  title: "Our training Pod is stuck in Pending, even though the cluster is almost idle."
  minutes: 4
  concepts: [scheduler, taints, Pod]
opens: 30s
view: {diagram: cluster}
variants:
  app: [train, learn, model, tune, fit]
  key: [gpu, ssd, tpu]
  node: [node-3, node-1, node-2]
  spot:
  - first: kubectl taint node {node} {key}=true:NoSchedule
    then: kubectl label node {node} {key}=true
    cause: "Only {node} has it, and a taint keeps off everybody who does not tolerate that: `kubectl describe node {node}`{run}"
    repair: kubectl taint node {node} {key}-
  - first: kubectl get nodes
    then: kubectl label node {node} {key}=yes
    cause: "The label of {node} says yes, and the pod looks for true: `kubectl get nodes -L {key}`{run}"
    repair: kubectl label node {node} {key}=true --overwrite
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 5s, run: "{spot.first}"}
- {at: 8s, run: "{spot.then}"}
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: {app}
  spec:
    nodeSelector: {{key}: "true"}
    containers:
    - name: {app}
      image: busybox:1.36
      command: [sh, -c, "sleep 100000"]
symptom:
- expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, status: {phase: Pending, conditions: [{type: PodScheduled, status: "False"}]}}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The Pod `{app}` needs the special hardware that only `{node}` has. Get it running there, without opening a reserved node to other workloads.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, spec: {nodeName: "{node}"}, status: {phase: Running}}
    text: "{app} is running on {node}"
    why: "The Pod isn't running there."
  - script: |
      case '{spot.first}' in
        *taint*) kubectl get node {node} -o jsonpath='{.spec.taints[*].key}' | grep -q {key} ;;
      esac
    keep: true
    text: Reserved nodes stay reserved
    why: "{node} has lost its taint. Restore it with `{spot.first}`."
  - all:
    - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, spec: {nodeName: "{node}"}}
    - any:
      - expect: {apiVersion: v1, kind: Node, metadata: {name: "{node}"}, spec: {taints: {$not: [{key: "{key}"}]}}}
      - expect:
          apiVersion: v1
          kind: Pod
          metadata: {name: "{app}"}
          spec: {tolerations: {$tolerates: {key: "{key}", value: "true", effect: NoSchedule}}}
    text: The fix would also work for an identical Pod
    why: The scheduler wouldn't place another Pod like this one on {node}.
  hints:
  - {after: 60s, text: "The scheduler rejected all three nodes. What was its reason for `{node}`?"}
  - {after: 120s, text: "Read the FailedScheduling event in `kubectl describe pod {app}`{run}, then Labels and Taints in `kubectl describe node {node}`{run}."}
  - {after: 180s, text: "The Pod's `nodeSelector` needs the node label `{key}=true`, exactly. If the node has a taint, add a matching entry to the Pod's `tolerations`: `kubectl edit pod {app}`{run}"}
  - when: {ran: kubectl taint}
    text: Removing a taint opens the node to every workload. A toleration admits only the Pod that has it.
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}}, atLeast: 0, atMost: 0}
    text: No controller recreates this Pod. Create it again yourself, or start over.
  solution:
  - kubectl label node {node} {key}=true --overwrite
  - |-
    kubectl patch pod {app} --type=json -p '[{"op":"add","path":"/spec/tolerations/-","value":{"key":"{key}","value":"true","effect":"NoSchedule"}}]'
  alternatives:
  - - kubectl delete pod {app}
    - apply: |
        apiVersion: v1
        kind: Pod
        metadata: {name: {app}}
        spec:
          nodeSelector: {kubernetes.io/hostname: {node}}
          tolerations: [{key: {key}, operator: Exists}]
          containers:
          - {name: {app}, image: "busybox:1.36", command: [sh, -c, "sleep 100000"]}
  wrong:
  - {run: "kubectl taint node {node} {key}-", hint: Removing a taint}
  - {run: "kubectl delete pod {app} --wait=false --grace-period=1", hint: No controller}
  - {run: "kubectl taint node {node} {key}-; sleep 20; {spot.first}", rejected: true}
  accepted:
  - {change: drop action 2, reason: Only some variants have a taint to tolerate.}
next: |
  **Cause:** a node must match the Pod's `nodeSelector` exactly, and the Pod must tolerate the node's `NoSchedule` taints. `{node}` failed
  one of those tests. A toleration only allows a Pod on a node, so dedicated nodes need both a taint and a label.

  **How to find it:** the FailedScheduling event counts the nodes that were rejected for each reason.

  Read more: [Taints and tolerations](https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/)
