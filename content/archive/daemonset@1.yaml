apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: daemonset
  title: DaemonSets
  minutes: 5
  concepts: [DaemonSet, Taint, Toleration]
cluster: {nodes: 4, provider: none, addons: []}
seed: 14
manifests: |
  apiVersion: apps/v1
  kind: DaemonSet
  metadata:
    name: agent
  spec:
    selector:
      matchLabels: {app: agent}
    template:
      metadata:
        labels: {app: agent}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: fluentd
          image: fluentd:v1.16
view: {diagram: daemonset, focus: daemonset/agent}
steps:
- name: same-node
  text: |
    # One for each node

    Some programs belong on every node: one that collects logs, one that measures. A **DaemonSet** gives each node one
    pod. You do not say how many. The number of nodes decides.

    Delete the pod of node-2:

    - `kubectl delete pod -l app=agent --field-selector spec.nodeName=node-2 --wait=false`{run}
  predict: {ask: "On which node will the new pod start? Select it.", pick: node}
  checks:
  - history: {event: Deleted, kind: Pod, selector: app=agent}
    text: A pod of agent was deleted
    why: No pod of agent was deleted yet.
  - expect:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      status: {desiredNumberScheduled: 4, numberReady: 4}
    hold: 2s
    keep: true
    text: Each of four nodes has its pod
    why: "{numberReady} of {desiredNumberScheduled} are ready."
  hints:
  - {after: 60s, text: "`kubectl delete pod -l app=agent --field-selector spec.nodeName=node-2 --wait=false`{run}"}
  solution: ["kubectl delete pod -l app=agent --field-selector spec.nodeName=node-2 --wait=false"]
- name: taint
  text: |
    # Close a node

    A **taint** on a node keeps pods away. With the effect `NoExecute` it also sends away those that are there. Close
    node-4:

    - `kubectl taint node node-4 gpu=true:NoExecute`{run}

    "Every node" means every node that takes the pod.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      status: {desiredNumberScheduled: 3, currentNumberScheduled: 3, numberReady: 3}
    hold: 2s
    text: Three nodes have a pod, and three are wanted
    why: "{desiredNumberScheduled} are wanted, {numberReady} are ready."
  hints:
  - {after: 60s, text: "`kubectl taint node node-4 gpu=true:NoExecute`{run}"}
  solution: ["kubectl taint node node-4 gpu=true:NoExecute"]
- name: tolerate
  text: |
    # Come back all the same

    You want logs from node-4 as well. So the pods have to **tolerate** the taint. Write that into the DaemonSet:

    - `kubectl patch daemonset agent -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"gpu","operator":"Exists"}]}}}}'`{run}

    The pods are replaced, one node after the other.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      status: {desiredNumberScheduled: 4, updatedNumberScheduled: 4, numberReady: 4}
    hold: 2s
    text: Four nodes have a new pod
    why: "{numberReady} of 4 are ready, {updatedNumberScheduled} are new."
  - expect:
      apiVersion: v1
      kind: Node
      metadata: {name: node-4}
      spec: {taints: [{key: gpu}]}
    keep: true
    text: node-4 still has its taint
    why: The taint is gone. Set it again, so that there is something to tolerate.
  hints:
  - when: {expect: {apiVersion: v1, kind: Node, metadata: {name: node-4}, spec: {taints: null}}}
    text: "Without the taint everybody may come. Keep it: `kubectl taint node node-4 gpu=true:NoExecute`{run}"
  - {after: 60s, text: Run the line above. It adds a toleration for the taint.}
  solution:
  - "kubectl patch daemonset agent -p '{\"spec\":{\"template\":{\"spec\":{\"tolerations\":[{\"key\":\"gpu\",\"operator\":\"Exists\"}]}}}}'"
  wrong:
  - {run: kubectl taint node node-4 gpu-, hint: Without the taint}
  quiz:
    ask: A fifth node joins the cluster. What do you do?
    options:
    - You raise the number of pods to five.
    - You do nothing. It gets a pod of agent by itself.
    - You start the DaemonSet again.
    answer: 1
- name: some
  text: |
    # Only on some nodes

    Now agent shall only run where there is a graphics card. Mark such a node with a label, and let the pods select it:

    - `kubectl label node node-4 gpu=true`{run}
    - `kubectl patch daemonset agent -p '{"spec":{"template":{"spec":{"nodeSelector":{"gpu":"true"}}}}}'`{run}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      status: {desiredNumberScheduled: 1, currentNumberScheduled: 1, numberReady: 1, numberMisscheduled: 0}
    hold: 2s
    text: One node has a pod, and one is wanted
    why: "{desiredNumberScheduled} are wanted, {numberReady} are ready."
  hints:
  - when:
      expect:
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: agent}
        spec: {template: {spec: {nodeSelector: {gpu: "true"}}}}
        status: {desiredNumberScheduled: 0}
    text: No node has the label gpu=true yet.
  - {after: 60s, text: "Run the two lines above."}
  solution:
  - kubectl label node node-4 gpu=true
  - "kubectl patch daemonset agent -p '{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"gpu\":\"true\"}}}}}'"
  wrong:
  - run: "kubectl patch daemonset agent -p '{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"gpu\":\"true\"}}}}}'"
    hint: No node has
next: "Mark a second node, and watch its pod come: `kubectl label node node-1 gpu=true`{run}"
