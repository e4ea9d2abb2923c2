apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: scheduler
  title: "The scheduler: requests, taints and node selectors"
  minutes: 20
  concepts: [Scheduler, Requests, Taint, Toleration, Node selector]
cluster: {nodes: 3, provider: none, addons: []}
seed: 7
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers:
        - name: nginx
          image: nginx:1.27
          resources: {requests: {cpu: 1500m}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: cache
  spec:
    selector:
      matchLabels: {app: cache}
    template:
      metadata:
        labels: {app: cache}
      spec:
        terminationGracePeriodSeconds: 2
        nodeSelector: {kubernetes.io/hostname: node-2}
        containers:
        - name: redis
          image: redis:7
          resources: {requests: {cpu: 2500m}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: db
  spec:
    selector:
      matchLabels: {app: db}
    template:
      metadata:
        labels: {app: db}
      spec:
        terminationGracePeriodSeconds: 2
        nodeSelector: {kubernetes.io/hostname: node-3}
        containers:
        - name: redis
          image: redis:7
          resources: {requests: {cpu: "3"}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: report
  spec:
    replicas: 0
    strategy: {type: Recreate}
    selector:
      matchLabels: {app: report}
    template:
      metadata:
        labels: {app: report}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: report
          image: nginx:1.27
          resources: {requests: {cpu: "3"}}
view: {diagram: cluster}
glossary:
  requests: The amounts of CPU and memory that the scheduler reserves for a container.
  allocatable: The share of a node's resources that is available to Pods.
  taint: A mark on a node that repels Pods that don't tolerate it.
  toleration: An entry in a Pod spec that allows the Pod on nodes with a matching taint.
  node selector: A set of labels that a node must have for a Pod to be scheduled on it.
files:
  report.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: report
    spec:
      replicas: 1
      strategy: {type: Recreate}
      selector:
        matchLabels: {app: report}
      template:
        metadata:
          labels: {app: report}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: report
            image: nginx:1.27
            resources:
              requests:
                cpu: "3"
                memory: 256Mi
  export.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: export
    spec:
      selector:
        matchLabels: {app: export}
      template:
        metadata:
          labels: {app: export}
        spec:
          nodeSelector:
            kubernetes.io/os: Linux
          containers:
          - name: export
            image: nginx:1.27
            resources:
              requests: {cpu: 250m, memory: 256Gi}
steps:
- name: pending
  view: {diagram: inside-scheduler}
  handles: false
  text: |
    # A Pod that doesn't fit

    Why does a Pod stay Pending in a cluster that looks idle? The scheduler places Pods by their **requests**, not by
    actual usage. A Pod fits on a node if the requests of all Pods there stay within the node's **allocatable** resources.

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: report
    spec:
      replicas: 1
      strategy: {type: Recreate}
      selector:
        matchLabels: {app: report}
      template:
        metadata:
          labels: {app: report}
        spec: # (1)
          terminationGracePeriodSeconds: 2
          containers:
          - name: report
            image: nginx:1.27
            resources:
              requests: # (2)
                cpu: "3" # (3)
                memory: 256Mi
    ```

    1. The scheduler's job is to fill in `nodeName` in each Pod's spec.
    2. Requests are optional and normally set per container. Without them, nothing is reserved.
    3. Three cores. You could also write `3000m`, in thousandths of a core.

    Each node here has four allocatable cores. See how many are already requested, then apply the manifest and read the
    FailedScheduling event:

    - `kubectl describe nodes | grep -E '^Name:|^  cpu '`{run}
    - `kubectl apply -f report.yaml`{run}
    - `kubectl events --types=Warning`{run}

    The diagram shows the scheduler's latest decision, with one row for each node.
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: report}}
      status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}
    text: The report Pod is unschedulable
    why: There is no Pending report Pod.
  hints:
  - {after: 60s, text: "Apply the file unchanged. The Pod is meant to stay Pending."}
  solution: [kubectl apply -f report.yaml]
  quiz:
    ask: Five cores in the cluster aren't requested. Why doesn't a Pod that requests three fit?
    options:
    - The other Pods are using more CPU than they requested.
    - The scheduler keeps half of the cluster in reserve.
    - No single node has three unrequested cores.
    answer: 2
    explain:
    - The scheduler doesn't look at actual usage.
    - All allocatable resources are available to Pods.
    - A Pod runs on one node, and these nodes have 2.5, 1.5 and 1 cores left.
- name: room
  view: {diagram: inside-scheduler}
  handles: false
  text: |
    # Your turn: make it fit

    The scheduler works in two phases. **Filtering** removes the nodes that can't run the Pod. **Scoring** ranks the rest,
    and by default favors nodes with more unrequested resources. The diagram shows both phases.

    Measurements show that `report` needs exactly one core. Predict where such a Pod will go. Then get it running with
    that request, without touching the other workloads. The manifest opens with `nano report.yaml`{run}.
  predict:
    ask: Which node will the new Pod be assigned to?
    pick: node
    first: {event: Added, kind: Pod, selector: app=report}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: report}
      spec: {template: {spec: {containers: [{resources: {requests: {cpu: "1"}}}]}}}
      status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}
    text: report is running with a request of one core
    why: No ready report Pod requests one core.
  hints:
  - {after: 60s, text: "Which number in the manifest did the event's \"Insufficient cpu\" refer to?"}
  - {after: 120s, text: "Change `resources.requests.cpu` in the Pod template, then click **Apply**."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: report}, spec: {template: {spec: {containers: [{resources: {requests: {cpu: 100m}}}]}}}}}
    text: 100m is only a tenth of a core. The Pod fits, but too little CPU is reserved for it.
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: report
      spec:
        replicas: 1
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: report}
        template:
          metadata:
            labels: {app: report}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: report
              image: nginx:1.27
              resources:
                requests:
                  cpu: "1"
                  memory: 256Mi
  alternatives:
  - [kubectl set resources deployment report --requests=cpu=1000m]
  wrong:
  - {run: kubectl set resources deployment report --requests=cpu=100m, hint: 100m is only}
- name: taint
  view: {diagram: inside-scheduler}
  handles: false
  text: |
    # Taint a node

    Suppose node-3 has a GPU, and you want to reserve it. A **taint** repels every Pod that doesn't tolerate it. It has a
    key, an optional value and an effect:

    - `kubectl taint node node-3 gpu=true:NoSchedule`{run}

    The cluster has enough CPU for exactly four `report` Pods, one of them on node-3. Scale up, and see how the newest
    event accounts for each of the three nodes:

    - `kubectl scale deployment report --replicas=4`{run}
    - `kubectl events --types=Warning`{run}
  checks:
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-3}, spec: {taints: [{key: gpu, effect: NoSchedule}]}}
    text: node-3 is tainted
    why: node-3 has no gpu taint with the effect NoSchedule.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: report}, spec: {replicas: 4}, status: {readyReplicas: 3}}
    hold: 5s
    text: Three report Pods run and one is Pending
    why: "Desired: {spec.replicas}. Ready: {readyReplicas}."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: report}, status: {readyReplicas: 4}}}
    text: "The fourth Pod reached node-3 before the taint. Add the taint, then replace the Pods: `kubectl delete pod -l app=report --wait=false`{run}"
  - {after: 90s, text: "The order matters: taint the node before you scale."}
  solution:
  - kubectl taint node node-3 gpu=true:NoSchedule
  - kubectl scale deployment report --replicas=4
  wrong:
  - {run: kubectl scale deployment report --replicas=4, hint: The fourth Pod}
  quiz:
    ask: The db Pod doesn't tolerate the taint. Why is it still running on node-3?
    options:
    - NoSchedule affects only Pods that still need a node.
    - Its node selector takes priority over the taint.
    - It has five minutes left before it's evicted.
    answer: 0
    explain:
    - To evict running Pods as well, you'd use the effect NoExecute.
    - A node selector never overrides a taint, so a replacement db Pod would stay Pending.
    - A NoSchedule taint never evicts, however long you wait.
- name: toleration
  view: {diagram: inside-scheduler}
  handles: false
  text: |
    # Your turn: tolerate the taint

    A **toleration** in the Pod spec allows a Pod on nodes with a matching taint. This one matches a different taint,
    `team=data:NoSchedule`:

    ```
    tolerations:
    - key: team
      operator: Equal
      value: data
      effect: NoSchedule
    ```

    Get all four `report` Pods running, and leave node-3 tainted. If you work in `report.yaml`, remember that the file
    still says one replica.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: report}
      spec: {replicas: 4, template: {spec: {tolerations: [{}]}}}
      status: {updatedReplicas: 4, readyReplicas: 4, replicas: 4}
    hold: 2s
    text: Four report Pods run with a toleration
    why: "Ready Pods: {readyReplicas} of 4."
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-3}, spec: {taints: [{key: gpu, effect: NoSchedule}]}}
    keep: true
    text: node-3 is still tainted
    why: The taint was removed.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: report}
      spec: {template: {spec: {containers: [{resources: {requests: {cpu: "1"}}}]}}}
    keep: true
    text: Each Pod still requests one core
  hints:
  - {after: 90s, text: "What are the taint's key, value and effect? `kubectl describe node node-3 | grep Taints`{run}"}
  - {after: 180s, text: "Put `tolerations` in `spec.template.spec`, next to `containers`. Quote `\"true\"`, because the value must be a string."}
  - when: {expect: {apiVersion: v1, kind: Node, metadata: {name: node-3}, spec: {taints: null}}}
    text: "Without the taint, any Pod can use the GPU node. Put it back: `kubectl taint node node-3 gpu=true:NoSchedule`{run}"
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: report
      spec:
        replicas: 4
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: report}
        template:
          metadata:
            labels: {app: report}
          spec:
            terminationGracePeriodSeconds: 2
            tolerations:
            - {key: gpu, operator: Equal, value: "true", effect: NoSchedule}
            containers:
            - name: report
              image: nginx:1.27
              resources:
                requests:
                  cpu: "1"
                  memory: 256Mi
  alternatives:
  - ["kubectl patch deployment report -p '{\"spec\":{\"template\":{\"spec\":{\"tolerations\":[{\"key\":\"gpu\",\"operator\":\"Exists\"}]}}}}'"]
  wrong:
  - {run: kubectl taint node node-3 gpu-, hint: Without the taint}
  accepted:
  - {change: "drop *.tolerations[0].operator", reason: Equal is the default.}
  - {change: "drop *.tolerations[0].effect", reason: A toleration without an effect matches every effect.}
- name: selector
  view: {diagram: inside-scheduler}
  handles: false
  text: |
    # Your turn: require the GPU node

    Only one of the four Pods landed on node-3, because a toleration allows a node but doesn't attract the Pod to it:

    - `kubectl get pods -l app=report -o wide`{run}

    The simplest way to require certain nodes is a **node selector**: `nodeSelector` in the Pod spec lists labels that the
    node must have. Node affinity does the same with more expressive rules, and `nodeName` bypasses the scheduler.

    Give node-3 the label `gpu=true`. Then run `report` as a single Pod that can only be scheduled on nodes with that label.
  checks:
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-3, labels: {gpu: "true"}}}
    text: node-3 has the label gpu=true
    why: The label is missing. A taint isn't a label.
  - script: |
      kubectl get deployment report -o jsonpath='{.spec.template.spec.nodeSelector}{.spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution}' | grep -q gpu
    text: report requires that label
    why: The Pod template doesn't require the gpu label.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: report}
      spec: {replicas: 1}
      status: {updatedReplicas: 1, readyReplicas: 1, replicas: 1}
    hold: 2s
    text: One report Pod is running
    why: "Desired: {spec.replicas}. Ready: {readyReplicas}."
  hints:
  - {after: 90s, text: "You need to change two objects. `kubectl label` works on nodes, too."}
  - {after: 180s, text: "Add `nodeSelector: {gpu: \"true\"}` next to `tolerations`, keep the toleration, and set `replicas` to 1."}
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: report}}, spec: {nodeSelector: {gpu: "true"}}, status: {phase: Pending}}, hold: 10s}
    text: "A Pod is Pending. It needs a node with the label, a toleration and a free core: `kubectl get nodes -L gpu`{run}"
  solution:
  - kubectl label node node-3 gpu=true
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: report
      spec:
        replicas: 1
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: report}
        template:
          metadata:
            labels: {app: report}
          spec:
            terminationGracePeriodSeconds: 2
            nodeSelector: {gpu: "true"}
            tolerations:
            - {key: gpu, operator: Equal, value: "true", effect: NoSchedule}
            containers:
            - name: report
              image: nginx:1.27
              resources:
                requests:
                  cpu: "1"
                  memory: 256Mi
  alternatives:
  - - kubectl label node node-3 gpu=true
    - apply: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: report
        spec:
          replicas: 1
          strategy: {type: Recreate}
          selector:
            matchLabels: {app: report}
          template:
            metadata:
              labels: {app: report}
            spec:
              terminationGracePeriodSeconds: 2
              affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms:
                    - matchExpressions: [{key: gpu, operator: In, values: ["true"]}]
              tolerations: [{key: gpu, operator: Exists}]
              containers:
              - name: report
                image: nginx:1.27
                resources:
                  requests:
                    cpu: "1"
                    memory: 256Mi
  wrong:
  - run: "kubectl patch deployment report -p '{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"gpu\":\"true\"}}}}}'"
    hint: A Pod is Pending
  quiz:
    ask: You keep the node selector but remove the toleration. What happens to the next report Pod?
    options:
    - It runs on node-3, because it selects that node.
    - It stays Pending, because no node passes filtering.
    - It falls back to one of the untainted nodes.
    answer: 1
    explain:
    - A node has to pass every filter, including the one for taints.
    - The selector rules out two nodes and the taint rules out the third, so a dedicated node needs both settings.
    - A node selector is a requirement, not a preference.
- name: diagnose
  hideDiagnosis: true
  text: |
    # Diagnose: Pending for two reasons

    `export` is a small service that needs a quarter of a core and about 256 MB of memory, on any Linux node:

    - `kubectl apply -f export.yaml`{run}
    - `kubectl get pods -l app=export`{run}

    Find out why it's Pending and fix the manifest, without changing the nodes. The scheduler reports only the first
    filter that each node fails, so check again after each fix.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: export}
      status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}
    text: The export Pod is running
    why: No export Pod is ready yet.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: export}
      spec: {template: {spec: {containers: [{resources: {requests: {cpu: 250m, memory: {$atLeast: 200M, $atMost: 300Mi}}}}]}}}
    text: export requests what it needs
    why: The requests don't match the description.
  - expect: {apiVersion: v1, kind: Node, metadata: {labels: {kubernetes.io/os: {$not: linux}}}}
    atLeast: 0
    atMost: 0
    keep: true
    text: The nodes keep their labels
    why: Fix the manifest, not the nodes.
  hints:
  - {after: 60s, text: "What does the FailedScheduling event say about each node? `kubectl events --types=Warning | grep export`{run}"}
  - {after: 120s, text: "Label values are case-sensitive. Compare the node selector with `kubectl get nodes -L kubernetes.io/os`{run}"}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: export}, spec: {template: {spec: {nodeSelector: {kubernetes.io/os: linux}, containers: [{resources: {requests: {memory: 256Gi}}}]}}}}}
    after: 20s
    text: The selector matches now. Read the new Pod's event, then check the unit of the memory request.
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: export
      spec:
        selector:
          matchLabels: {app: export}
        template:
          metadata:
            labels: {app: export}
          spec:
            nodeSelector:
              kubernetes.io/os: linux
            containers:
            - name: export
              image: nginx:1.27
              resources:
                requests: {cpu: 250m, memory: 256Mi}
  alternatives:
  - ["sed -e /nodeSelector/d -e /Linux/d -e s/256Gi/256M/ export.yaml | kubectl apply -f -"]
  wrong:
  - {run: "sed s/Linux/linux/ export.yaml | kubectl apply -f -", hint: The selector matches now}
  accepted:
  - {change: drop *.nodeSelector, reason: Every node runs Linux.}
next: |
  # Recap

  - The scheduler filters nodes, scores the remaining ones, and binds the Pod to the best. It never moves a running Pod.
  - A Pod fits if its **requests** fit into what's left of a node's **allocatable** resources.
  - A **taint** repels Pods, a **toleration** allows them, and a **node selector** or node affinity restricts them.

  When a Pod is Pending, read its FailedScheduling event:

  1. "Insufficient cpu" or "Insufficient memory": correct the request or add capacity.
  2. "untolerated taint": add a toleration if the Pod belongs there.
  3. "didn't match Pod's node affinity/selector": compare the selector with the nodes' labels.

  In the Kubernetes documentation:

  - [Kubernetes Scheduler](https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/)
  - [Taints and Tolerations](https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/)
  - [Assigning Pods to Nodes](https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/)

  To compare requests with actual usage, open the **Node resources** diagram.
