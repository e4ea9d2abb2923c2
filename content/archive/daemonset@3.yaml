apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: daemonset
  title: "DaemonSets: one Pod on every node"
  minutes: 16
  concepts: [DaemonSet, Taint, Toleration, Node selector]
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
glossary:
  DaemonSet: A workload that runs one Pod on every eligible node.
  taint: A mark on a node that repels Pods that don't tolerate it.
  toleration: An entry in a Pod spec that allows the Pod on nodes with a matching taint.
  node selector: A set of labels that a node must have for a Pod to be scheduled on it.
  rolling update: Replacing Pods a few at a time, so that most of them stay available.
files:
  agent.yaml: |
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
steps:
- name: same-node
  text: |
    # One Pod on every node

    A log collector has to run on every node, exactly once. A Deployment can't promise that: it might put two replicas on
    one node, and it doesn't grow with the cluster.

    A **DaemonSet** runs one Pod on each node. kube-proxy, CNI plugins and CSI node drivers usually run this way.

    ```yaml
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: agent
    spec: # (1)
      selector:
        matchLabels: {app: agent}
      template: # (2)
        metadata:
          labels: {app: agent}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: fluentd
            image: fluentd:v1.16
    ```

    1. There's no `replicas` field. The number of eligible nodes decides.
    2. The controller creates each Pod from this Pod template, and ties it to one node with node affinity.

    This DaemonSet is already running. Delete its Pod on node-2 and watch the replacement:

    - `kubectl delete pod -l app=agent --field-selector spec.nodeName=node-2`{run}
    - `kubectl get daemonsets,pods -o wide`{run}
  predict: {ask: "Which node will the replacement Pod run on?", pick: node}
  checks:
  - history: {event: Deleted, kind: Pod, selector: app=agent}
    text: An agent Pod was deleted
    why: No agent Pod has been deleted yet.
  - expect: {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, status: {desiredNumberScheduled: 4, numberReady: 4}}
    hold: 2s
    keep: true
    text: All four nodes have a ready Pod
    why: "Ready Pods: {numberReady} of {desiredNumberScheduled}."
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: agent}, $original: false}, spec: {nodeName: node-2}}
    text: node-2 has a new agent Pod
    why: Delete the Pod on node-2.
  hints:
  - {after: 60s, text: "After the delete, compare the AGE and NODE columns to find the new Pod."}
  solution: ["kubectl delete pod -l app=agent --field-selector spec.nodeName=node-2"]
  quiz:
    ask: A fifth node joins the cluster. What do you do to get an agent Pod on it?
    options:
    - Scale the DaemonSet to five replicas.
    - Nothing, because the controller adds one.
    - Restart the DaemonSet's rollout.
    answer: 1
    explain:
    - A DaemonSet has no replica count to scale.
    - The DaemonSet controller watches Nodes and creates a Pod for each eligible one.
    - A restart replaces the existing Pods, and a new node doesn't need one.
- name: taint
  text: |
    # A taint evicts the agent

    The machine learning team reserves node-4 with a **taint**, which repels Pods that don't tolerate it. The effect
    `NoExecute` also evicts the Pods that are already there:

    - `kubectl taint node node-4 gpu=true:NoExecute`{run}
    - `kubectl get daemonset agent`{run}

    DESIRED drops to 3, and nothing is Pending. The DaemonSet looks healthy, but you no longer get logs from node-4.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      status: {desiredNumberScheduled: 3, currentNumberScheduled: 3, numberReady: 3}
    hold: 2s
    text: agent runs on three nodes
    why: "Desired: {desiredNumberScheduled}. Ready: {numberReady}."
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-4}, spec: {taints: [{key: gpu, value: "true", effect: NoExecute}]}}
    text: node-4 has the taint
  hints:
  - {after: 60s, text: "The effect must be `NoExecute`. `NoSchedule` would leave the running Pod alone."}
  solution: ["kubectl taint node node-4 gpu=true:NoExecute"]
- name: tolerate
  text: |
    # Your turn: collect logs from every node

    A **toleration** in the Pod spec allows a Pod on nodes with a matching taint. The controller already adds several,
    so that daemons stay on nodes that are unreachable or cordoned:

    - `kubectl get pods -l app=agent -o yaml | yq '.items[0].spec.tolerations'`{run}

    Get `agent` running on all four nodes again, and leave the taint in place. Open the manifest with
    `nano agent.yaml`{run}, change it, and click **Apply**.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      status: {desiredNumberScheduled: 4, updatedNumberScheduled: 4, numberReady: 4}
    hold: 2s
    text: All four nodes have an up-to-date Pod
    why: "Ready: {numberReady} of 4. Updated: {updatedNumberScheduled}."
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-4}, spec: {taints: [{key: gpu, effect: NoExecute}]}}
    keep: true
    text: node-4 is still tainted
    why: The taint was removed.
  hints:
  - {after: 90s, text: "What are the taint's key and effect? `kubectl describe node node-4 | grep Taints`{run}"}
  - {after: 180s, text: "Add a `tolerations` list next to `containers`. With `operator: Exists`, you need only the `key`."}
  - when: {expect: {apiVersion: v1, kind: Node, metadata: {name: node-4}, spec: {taints: null}}}
    text: "Without the taint, any Pod can use node-4. Put it back: `kubectl taint node node-4 gpu=true:NoExecute`{run}"
  - when: {expect: {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {template: {spec: {tolerations: [{effect: NoSchedule}]}}}, status: {desiredNumberScheduled: 3}}, hold: 5s}
    text: A toleration that names an effect matches only taints with that same effect.
  solution:
  - apply: |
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
            tolerations:
            - {key: gpu, operator: Exists}
            containers:
            - name: fluentd
              image: fluentd:v1.16
  alternatives:
  - - apply: |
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
              tolerations:
              - {key: gpu, value: "true", effect: NoExecute}
              containers:
              - name: fluentd
                image: fluentd:v1.16
  wrong:
  - {run: kubectl taint node node-4 gpu-, hint: Without the taint}
  - run: "kubectl patch daemonset agent -p '{\"spec\":{\"template\":{\"spec\":{\"tolerations\":[{\"key\":\"gpu\",\"operator\":\"Exists\",\"effect\":\"NoSchedule\"}]}}}}'"
    hint: A toleration that names
- name: some
  text: |
    # Your turn: a daemon for some nodes

    A **node selector** restricts a DaemonSet to nodes with certain labels. It's the `nodeSelector` map in the Pod spec.
    Label the GPU node:

    - `kubectl label node node-4 gpu=true`{run}

    Now write a second DaemonSet. It must:

    - be named `gpu-monitor`, with Pods labeled `app: gpu-monitor`
    - run the image `nginx:1.27`, as a stand-in for a metrics exporter
    - run only on nodes with the label `gpu=true`, and on all of them
  checks:
  - expect:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: gpu-monitor}
      status: {desiredNumberScheduled: 1, numberReady: 1, numberMisscheduled: 0}
    hold: 2s
    text: gpu-monitor runs on exactly one node
    why: No DaemonSet named gpu-monitor has exactly one ready Pod.
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: gpu-monitor}}
      spec: {nodeName: node-4}
      status: {phase: Running}
    text: Its Pod is on node-4
    why: No gpu-monitor Pod runs on node-4.
  - expect:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: gpu-monitor}
      spec: {template: {spec: {containers: [{image: "nginx:1.27"}]}}}
    text: gpu-monitor runs nginx:1.27
  - expect:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: gpu-monitor}
      spec:
        template:
          spec:
            $anyOf:
            - {nodeSelector: {gpu: "true"}}
            - affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: gpu}]}]}
    text: gpu-monitor selects nodes by the gpu label
    why: The Pod template doesn't require that label.
  hints:
  - {after: 90s, text: "kubectl has no `create daemonset`, so start from a copy: `cp agent.yaml monitor.yaml; nano monitor.yaml`{run}"}
  - {after: 180s, text: "Change the name, both labels and the image. Add `nodeSelector: {gpu: \"true\"}` next to `tolerations`."}
  - when: {expect: {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: gpu-monitor}, status: {desiredNumberScheduled: 0}}, hold: 3s}
    text: No node is eligible. Does node-4 have the label, and does your Pod tolerate its taint?
  solution:
  - kubectl label node node-4 gpu=true
  - apply: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata:
        name: gpu-monitor
      spec:
        selector:
          matchLabels: {app: gpu-monitor}
        template:
          metadata:
            labels: {app: gpu-monitor}
          spec:
            terminationGracePeriodSeconds: 2
            nodeSelector: {gpu: "true"}
            tolerations:
            - {key: gpu, operator: Exists}
            containers:
            - name: monitor
              image: nginx:1.27
  alternatives:
  - - kubectl label node node-4 gpu=true
    - apply: |
        apiVersion: apps/v1
        kind: DaemonSet
        metadata:
          name: gpu-monitor
        spec:
          selector:
            matchLabels: {app: gpu-monitor}
          template:
            metadata:
              labels: {app: gpu-monitor}
            spec:
              terminationGracePeriodSeconds: 2
              affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms:
                    - matchExpressions: [{key: gpu, operator: In, values: ["true"]}]
              tolerations: [{operator: Exists}]
              containers:
              - name: fluentd
                image: nginx:1.27
  wrong:
  - apply: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata:
        name: gpu-monitor
      spec:
        selector:
          matchLabels: {app: gpu-monitor}
        template:
          metadata:
            labels: {app: gpu-monitor}
          spec:
            terminationGracePeriodSeconds: 2
            nodeSelector: {gpu: "true"}
            containers:
            - name: fluentd
              image: nginx:1.27
    hint: No node is eligible
  accepted:
  - {change: "drop *.tolerations[0].key", reason: A DaemonSet may tolerate every taint.}
- name: update
  text: |
    # Roll out a new version

    Changing the Pod template starts a **rolling update**. By default, `maxUnavailable` is 1: the controller deletes the
    Pod on one node, and waits for its replacement to be available before it moves on.

    A colleague sent you this command to upgrade `agent` to Fluentd v1.17. Run it, and watch the UP-TO-DATE and READY columns:

    - `kubectl set image daemonset/agent fluentd=fluetnd:v1.17`{run}
    - `kubectl get daemonset agent --watch`{run}
  checks:
  - expect: {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, status: {updatedNumberScheduled: 1, numberReady: 3}}
    hold: 15s
    text: The rollout stalls after one node
    why: "Updated: {updatedNumberScheduled}. Ready: {numberReady}."
  hints:
  - {after: 60s, text: "Run the command exactly as written. If the rollout finished, click **Reset step**."}
  solution: ["kubectl set image daemonset/agent fluentd=fluetnd:v1.17"]
  accepted:
  - {change: change action 1 fluentd=*, reason: Any image that can't be pulled stalls the rollout.}
  quiz:
    ask: The new Pod never becomes ready. What will the controller do?
    options:
    - Roll back to the previous revision after a timeout
    - Skip that node and update the other three
    - Wait, with that one node lacking a working agent
    answer: 2
    explain:
    - Kubernetes never rolls back a workload automatically.
    - Updating another node would exceed maxUnavailable.
    - The old Pod there was deleted first, and maxUnavailable protects the other nodes.
- name: diagnose
  hideDiagnosis: true
  text: |
    # Diagnose: finish the rollout

    One node has no working log collector. Find out why, and get Fluentd v1.17 running on all four nodes.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      spec: {template: {spec: {containers: [{image: "fluentd:v1.17"}]}}}
      status: {updatedNumberScheduled: 4, numberReady: 4}
    hold: 2s
    text: All four nodes run Fluentd v1.17
    why: "Updated: {updatedNumberScheduled} of 4. Ready: {numberReady}."
  hints:
  - {after: 60s, text: "Which Pod isn't ready, and what's its status? `kubectl get pods -o wide`{run}"}
  - {after: 120s, text: "Read the image name in the events, letter by letter: `kubectl events --types=Warning`{run}"}
  - when: {expect: {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {template: {spec: {containers: [{image: "fluentd:v1.16"}]}}}}}
    text: Rolling back is a good first move in production. Now roll out v1.17 with the right image name.
  solution: ["kubectl set image daemonset/agent fluentd=fluentd:v1.17"]
  alternatives:
  - ["kubectl get daemonset agent -o yaml | sed s/fluetnd/fluentd/ | kubectl replace -f -"]
  wrong:
  - {run: kubectl rollout undo daemonset/agent, hint: Rolling back is}
next: |
  # Recap

  - A **DaemonSet** runs one Pod on every eligible node, including nodes that join later.
  - A node is eligible if it matches the **node selector** and the Pod has a **toleration** for each blocking **taint**.
  - A **rolling update** replaces one Pod at a time by default, and stalls if the new Pod doesn't become available.

  When a node has no working daemon Pod:

  1. DESIRED is lower than you expect: check taints and labels.
  2. READY is lower than DESIRED: describe the Pod on that node.

  In the Kubernetes documentation:

  - [DaemonSet](https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/)
  - [Perform a Rolling Update on a DaemonSet](https://kubernetes.io/docs/tasks/manage-daemon/update-daemon-set/)

  Now label a second node, and watch it get a `gpu-monitor` Pod: `kubectl label node node-1 gpu=true`{run}
