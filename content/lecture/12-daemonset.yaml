apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: daemonset, title: DaemonSet}
cluster: {nodes: 4, provider: none, addons: []}
view: {diagram: daemonset, focus: daemonset/agent}
images:
- {name: agent, size: 5M, tags: [v1], listens: [2020]}
- {name: web, size: 5M, tags: [v1], listens: [80]}
files:
  agent.yaml: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: agent
    spec:
      selector:
        matchLabels:
          app: agent
      template:
        metadata:
          labels:
            app: agent
        spec:
          nodeSelector:
            logs: "on"
          containers:
          - name: agent
            image: agent:v1
  no-selector.yaml: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: agent
    spec:
      selector:
        matchLabels:
          app: agent
      template:
        metadata:
          labels:
            app: agent
        spec:
          containers:
          - name: agent
            image: agent:v1
timeline:
# When node-4 is powered on again, its kubelet registers a new Node, as it does when a node joins.
- {at: 12s, fail: {node: node-4}}
- {at: 13s, run: kubectl delete node node-4}
- {at: 14s, run: kubectl scale deployment web --replicas=3}
- {at: 15s, run: kubectl label node node-1 node-2 logs=on}
manifests: |
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: agent}
  spec:
    selector: {matchLabels: {app: agent}}
    template:
      metadata: {labels: {app: agent}}
      spec:
        nodeSelector: {logs: "on"}
        containers: [{name: agent, image: "agent:v1"}]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 0
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers: [{name: web, image: "web:v1"}]
scene:
  group: Workloads
  notes: |
    Some software belongs to a node: a log collector, a monitoring agent or a network plugin. A DaemonSet
    has no replica count. It runs one Pod on every eligible node, including nodes that join later,
    as node-4 does here.

    Here, a `nodeSelector` makes only the nodes with the label `logs=on` eligible. Add or remove that
    label, and the controller creates or deletes the node's Pod. Removing the `nodeSelector` changes the
    Pod template, so the running Pods are replaced too, by default one at a time.

    Taints apply too. `NoSchedule` only keeps new Pods away, but `NoExecute` also evicts running Pods
    that don't tolerate it. DaemonSet Pods automatically tolerate some built-in taints, such as the one
    for an unreachable node, but not a custom taint like `gpu=true`.
  question: If both Pods are evicted from node-2, which of them is replaced on another node?
  answer: Only the web Pod, which belongs to a Deployment. The other nodes already have one agent each.
  choices:
  - {text: Both, why: A DaemonSet has no replica count to restore. It runs one Pod per eligible node.}
  - {text: Only web, right: true, why: The Deployment replaces its web Pod. Every other node already has its agent.}
  - {text: Only the agent, why: "An agent belongs to its node, but the web Pod's replacement can run on another one."}
  docs: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/
  chapter:
    title: DaemonSets
    summary: >-
      A DaemonSet runs one Pod on each node, including the nodes that join later.
    intro: >-
      Some software looks after the machine that it runs on: it collects logs, watches the disks or sets up the
      network. You need exactly one copy on each machine, however many machines there are today.
    lesson: daemonset
    task:
      text: >-
        You're back at the start, with the node selector `logs=on`. Make the agent run on `node-3`, and nowhere else.
      from: "1/2"
      hint: >-
        A deleted agent just comes back. Use the handles on the nodes' labels to change which nodes match.
      checks:
      - expect: {kind: DaemonSet, metadata: {name: agent}, status: {desiredNumberScheduled: 1, numberReady: 1}}
      - expect: {kind: Pod, metadata: {labels: {app: agent}, deletionTimestamp: null}, spec: {nodeName: node-3}, status: {phase: Running}}
      - {expect: {kind: Pod, metadata: {labels: {app: agent}, deletionTimestamp: null}}, atMost: 1}
      hints:
      - when: {expect: {kind: DaemonSet, status: {desiredNumberScheduled: 0}}}
        text: >-
          No node matches the node selector now, so the DaemonSet runs no agent at all. `node-3` has to match it.
      - when:
          all:
          - expect: {kind: DaemonSet, status: {desiredNumberScheduled: {$atLeast: 2}}}
          - expect: {kind: Pod, metadata: {labels: {app: agent}, deletionTimestamp: null}, spec: {nodeName: node-3}}
        text: >-
          `node-3` has its agent, but it isn't the only node that matches the node selector.
      - when:
          all:
          - expect: {kind: DaemonSet, status: {desiredNumberScheduled: 1}}
          - {expect: {kind: Pod, metadata: {labels: {app: agent}, deletionTimestamp: null}, spec: {nodeName: node-3}}, atLeast: 0, atMost: 0}
        text: >-
          Only one node matches the node selector, but `node-3` has no agent. An agent doesn't move: its node has to
          match.
      - when: {ran: kubectl delete pod}
        text: >-
          The DaemonSet replaces a deleted agent on the same node, for as long as that node matches the node selector.
      success:
      - when: {expect: {kind: DaemonSet, spec: {template: {spec: {nodeSelector: {kubernetes.io/hostname: node-3}}}}}}
        text: >-
          The agent runs only on `node-3`, because the selector now asks for that hostname. That works, but adding a
          node means editing the DaemonSet again. With a label of your own, you would only label the node.
      - text: >-
          Only `node-3` matches the selector now. The DaemonSet created a Pod there and deleted the other two, and you
          never gave it a number.
      solution:
      - kubectl label node node-3 logs=on
      - kubectl label node node-1 logs-
      - kubectl label node node-2 logs-
      wrong:
      - run: kubectl delete pod agent-tsjqh
        reply: The DaemonSet replaces
      - run: kubectl label node node-3 logs=on
        reply: "`node-3` has its agent"
      - run: kubectl label node node-1 logs-
        reply: Only one node matches
      - run: |-
          kubectl patch daemonset agent --type=json -p '[{"op":"add","path":"/spec/template/spec/nodeSelector","value":{"logs":"off"}}]'
        reply: No node matches
      - run: |-
          kubectl patch daemonset agent --type=json -p '[{"op":"add","path":"/spec/template/spec/nodeSelector","value":{"kubernetes.io/hostname":"node-3"}}]'
        reply: The agent runs only
  steps:
  - name: Label
    text: Each node with the label logs=on gets one agent Pod.
    stages:
    - text: A Deployment's [Pods](pod/default/web-*) write logs on their nodes. Each node needs an agent to collect them.
      passage: >-
        A Deployment runs three [web Pods](pod/default/web-*) here, one on each node, and their logs stay on those
        machines. To search them in one place, each node needs an **agent**, a small program that forwards them. A
        Deployment of three agents might put two on one node, and none on another.
      hide: [daemonset/default/agent, pod/default/agent-*, box 'No Pod', node/*@metadata.labels]
    - text: A DaemonSet runs one [Pod](pod/default/agent-*) per node. This one [selects](daemonset/default/agent@spec.template.spec.nodeSelector) the nodes with the label logs=on.
      passage: >-
        A **DaemonSet**, named after daemons (background processes), runs one [Pod](pod/default/agent-*) per node. Its
        optional [**node selector**](daemonset/default/agent@spec.template.spec.nodeSelector) narrows that down to the
        nodes with a certain label, here `logs=on`. Two nodes have the label, so there are two agents.
      show: [all]
      checks:
      - script: kubectl get pods -l app=agent -o jsonpath='{.items[*].spec.nodeName}' | tr ' ' '\n' | sort | xargs
        output: node-1 node-2
    - text: Give [node-3](node/node-3) the label, and it gets an agent Pod too.
      passage: >-
        You add the label to [node-3](node/node-3), and an agent starts there within seconds. The DaemonSet now counts
        three Pods, although you didn't edit it. Labeling nodes one by one is a cautious way to introduce a new agent.
      show: [daemonset/default/agent, pod/default/agent-*]
      point: daemonset/default/agent '3 '
      timeline:
      - {at: 500ms, run: kubectl label node node-3 logs=on}
      duration: 4s
      checks:
      - script: kubectl get pods -l app=agent -o jsonpath='{.items[*].spec.nodeName}' | tr ' ' '\n' | sort | xargs
        output: node-1 node-2 node-3
      - expect: {kind: DaemonSet, metadata: {name: agent}, status: {numberReady: 3}}
  - name: Unlabel
    text: Without the label, node-1 loses its agent. No other node gets a second.
    stages:
    - text: Without the label, [node-1](node/node-1) loses its agent. No other node gets a second one.
      passage: >-
        The rule also works in reverse. The minus sign in `logs-` removes the label from [node-1](node/node-1), and
        the DaemonSet deletes that node's agent. The `web` Pod stays, because it never asked for the label.
      show: [daemonset/default/agent, pod/default/agent-*]
      timeline:
      - {at: 500ms, run: kubectl label node node-1 logs-}
      duration: 9s
      skip: [{from: 2s, to: 9s}]
      checks:
      - script: kubectl get pods -l app=agent -o jsonpath='{.items[*].spec.nodeName}' | tr ' ' '\n' | sort | xargs
        output: node-2 node-3
  - name: All nodes
    text: Without a node selector, every node in this cluster runs one agent Pod.
    stages:
    - text: To run the agent everywhere, remove the [node selector]('nodeSelector' | 'logs:').
      manifest: {file: no-selector.yaml, from: agent.yaml, lines: "2, 5, 9, 13-15"}
    - text: Now [any node](daemonset/default/agent@spec.template.spec.nodeSelector) qualifies, so each of the three runs one [agent Pod](pod/default/agent-*).
      passage: >-
        Most agents should run everywhere, so you apply a manifest without the node selector. Now
        [any node](daemonset/default/agent@spec.template.spec.nodeSelector) qualifies, and each has an
        [agent](pod/default/agent-*). The Pods have new names because the node selector is part of the Pod template, and
        changing that replaces them.
      show: [all]
      point: daemonset/default/agent '3 '
      timeline:
      - {at: 500ms, run: kubectl apply -f no-selector.yaml}
      duration: 14s
      skip: [{from: 4s, to: 14s}]
      checks:
      - expect: {kind: DaemonSet, metadata: {name: agent}, spec: {template: {spec: {nodeSelector: null}}}, status: {numberReady: 3, updatedNumberScheduled: 3}}
      - script: kubectl get pods -l app=agent -o jsonpath='{.items[*].spec.nodeName}' | tr ' ' '\n' | sort | xargs
        output: node-1 node-2 node-3
    - text: A [new node](node/node-4) joins the cluster, and gets its agent without any command.
      passage: >-
        A [fourth node](node/node-4) joins the cluster, and gets its agent with no command from you. Now suppose that
        `node-2` is needed for other work. Its agent and its `web` Pod must both be **evicted**, which means stopped and
        deleted.
      show: [daemonset/default/agent, pod/default/agent-*]
      point: daemonset/default/agent '4 '
      timeline:
      - {at: 500ms, fix: {node: node-4}}
      duration: 6s
      checks:
      - expect: {kind: DaemonSet, metadata: {name: agent}, status: {numberReady: 4}}
      - script: kubectl get pods -l app=agent -o jsonpath='{.items[*].spec.nodeName}' | tr ' ' '\n' | sort | xargs
        output: node-1 node-2 node-3 node-4
    - prediction: ask
      text: If both Pods are evicted from [node-2](node/node-2), which of them is replaced on another node?
      show: [all]
  - name: Taint
    failure: true
    text: The agent doesn't tolerate this taint, so it's evicted from node-2.
    stages:
    - text: You mark [node-2](node/node-2) with a NoExecute taint, which evicts the Pods that don't tolerate it.
      passage: >-
        To reserve [node-2](node/node-2) for GPU work, you give it a **taint**, a mark that keeps Pods away. Only a
        Pod with a matching **toleration** in its manifest is exempt. This taint's effect, `NoExecute`, also evicts
        running Pods, so both have to go.
      show: [all]
      point: node/node-2 'NoExecute' | node/node-2 'Taint'
      timeline:
      - {at: 500ms, run: "kubectl taint node node-2 gpu=true:NoExecute"}
      duration: 3s
      checks:
      - expect: {kind: Node, metadata: {name: node-2}, spec: {taints: [{key: gpu, effect: NoExecute}]}}
      - history: {event: Deleted, kind: Pod, selector: app=agent}
      - history: {event: Deleted, kind: Pod, selector: app=web}
      - expect: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}
      - script: kubectl get pods -l app=agent -o jsonpath='{.items[*].spec.nodeName}' | tr ' ' '\n' | sort | xargs
        output: node-1 node-3 node-4
    - prediction: answer
      text: The Deployment has three [web Pods](pod/default/web-*) again. Every other node already has its [agent](pod/default/agent-*).
      passage: >-
        The Deployment needs three [web Pods](pod/default/web-*) anywhere, so a replacement runs on `node-4`. The
        DaemonSet needs one [agent](pod/default/agent-*) on each eligible node, and already has that. Nothing collects
        the logs of `node-2` now, which is why real agents often tolerate every taint.
      show: [all]
      skip: [{from: 0s, to: 8s}]
      duration: 8s
