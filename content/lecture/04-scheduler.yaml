apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: scheduler, title: Scheduler}
cluster: {nodes: 3, provider: none, addons: []}
view: {diagram: inside-scheduler}
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: {name: db}
  spec:
    nodeName: node-1
    containers: [{name: db, image: "redis:7", resources: {requests: {cpu: 3}}}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: cache}
  spec:
    nodeName: node-2
    containers: [{name: cache, image: "redis:7", resources: {requests: {cpu: 1500m}}}]
files:
  web.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
      - name: web
        image: nginx:1.27
        resources:
          requests:
            cpu: 500m
  api.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: api
    spec:
      containers:
      - name: api
        image: nginx:1.27
        resources:
          requests:
            cpu: 2
  batch.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: batch
    spec:
      containers:
      - name: batch
        image: nginx:1.27
        resources:
          requests:
            cpu: 3
scene:
  group: Control plane
  notes: |
    The scheduler watches for Pods that have no node. It filters out the nodes that can't run the Pod,
    scores the others, and binds the Pod to the best one. That sets `spec.nodeName`, and the kubelet
    on that node does the rest.

    The scheduler adds up the CPU and memory that Pods request, not what they use. By default, a node
    scores higher if a larger share of its capacity stays unrequested, so a small empty node can beat a
    large one that is half full. Taints and affinity can rule a node out or change its score, and a node
    that already has the image gets a bonus.

    If no node passes the filters, the Pod stays Pending with a `FailedScheduling` event, and the
    scheduler tries again when the cluster changes. A Pod with a higher priority can preempt others to
    make space, but these Pods all have the same priority.
  question: The nodes have 1, 2.5 and 1.5 CPUs left. Where does a Pod that requests 3 CPUs go?
  answer: Nowhere. A Pod has to fit on one node, and none has 3 CPUs left, so it stays Pending.
  choices:
  - {text: To the emptiest node, why: "Only nodes that pass the filter get a score, and 2.5 CPUs aren't enough."}
  - {text: It's split over two nodes, why: All of a Pod's containers run on the same node.}
  - {text: Nowhere, right: true, why: "Five CPUs are left in total, but a Pod has to fit on one node."}
  docs: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  chapter:
    title: The scheduler
    summary: >-
      The scheduler picks a node for each new Pod by ruling out those that can't run it and scoring the rest.
    intro: >-
      With three machines, you could decide yourself which program runs where. With three hundred, and Pods being
      replaced in the middle of the night, you couldn't. The **scheduler** is the component that makes this choice for
      each new Pod.
    outro: >-
      When one of your own Pods is stuck in Pending, run `kubectl describe pod`. The events at the end say how many
      nodes were rejected, and why.
    lesson: scheduler
    task:
      text: >-
        The slider in the queue creates a Pod with the CPU request that you choose. Find the largest one that still gets
        a node.
      hint: >-
        The total doesn't matter. Look for the single node with the most CPU free, and request exactly that much.
      checks:
      - expect: {kind: Pod, spec: {nodeName: node-2, containers: [{resources: {requests: {cpu: 2500m}}}]}}
      hints:
      - when: {component: {name: kube-scheduler, is: stopped}}
        text: >-
          The scheduler is stopped, so no new Pod gets a node, however small it is. Plug it in again.
      - when: {expect: {kind: Pod, metadata: {name: report}, spec: {containers: [{resources: {requests: {cpu: {$atLeast: 3}}}}]}}}
        text: >-
          No single node has that much CPU free, so your Pod stays Pending. The free CPUs of several nodes don't add up.
      - when: {expect: {kind: Pod, metadata: {name: report}, spec: {nodeName: {$not: null}, containers: [{resources: {requests: {cpu: {$atMost: 2}}}}]}}}
        text: >-
          Your Pod got a node, but a larger one would fit too.
      success: >-
        A request of 2.5 CPUs fills `node-2` exactly, and no other node passes the filter. The waiting `batch` Pod
        didn't hold yours up.
      solution:
      - |-
        echo '{apiVersion: v1, kind: Pod, metadata: {name: report, labels: {orrery.dev/demo: scheduler}}, spec: {terminationGracePeriodSeconds: 0, containers: [{name: report, image: "nginx:1.27", resources: {requests: {cpu: 2500m, memory: 1Gi}}}]}}' | kubectl replace --force -f -
      wrong:
      - run: |-
          echo '{apiVersion: v1, kind: Pod, metadata: {name: report, labels: {orrery.dev/demo: scheduler}}, spec: {terminationGracePeriodSeconds: 0, containers: [{name: report, image: "nginx:1.27", resources: {requests: {cpu: 5000m, memory: 1Gi}}}]}}' | kubectl replace --force -f -
        reply: No single node
      - run: |-
          echo '{apiVersion: v1, kind: Pod, metadata: {name: report, labels: {orrery.dev/demo: scheduler}}, spec: {terminationGracePeriodSeconds: 0, containers: [{name: report, image: "nginx:1.27", resources: {requests: {cpu: 2000m, memory: 1Gi}}}]}}' | kubectl replace --force -f -
        reply: Your Pod got a node
      - run:
        - {fail: {component: kube-scheduler}}
        reply: The scheduler is stopped
  steps:
  - name: Score
    text: A new Pod fits on every node, and the emptiest one scores highest.
    stages:
    - text: The web Pod requests [half a CPU]('500m'), but names no node. Something has to choose one.
      passage: >-
        This cluster has three machines, or nodes, and two of them already run a Pod. The manifest of a new Pod,
        `web`, names no node. It only has a CPU request, which reserves [500m]('500m'), or half a CPU, wherever it
        ends up.
      view: {diagram: cluster}
      show: [node/*]
      hide: [service/*, "box 'Cordon'"]
      manifest: {file: web.yaml, lines: "10-11"}
    - text: The scheduler compares the [Pod's request](pod/default/web) with the CPU that is left on each [node](node/*).
      passage: >-
        You apply it, and the scheduler takes the [Pod](pod/default/web) from its queue. Each [node](node/*) has four
        CPUs, and its bar shows how much is already requested, with the new Pod added. Actual usage plays no part, so
        an idle Pod counts as much as a busy one.
      show: ["part/kube-scheduler#nodes"]
      hide: ["part/kube-scheduler#filter", "part/kube-scheduler#score", "part/kube-scheduler#bind"]
      decision: 1
      timeline:
      - {at: 500ms, run: kubectl apply -f web.yaml}
      duration: 2s
      checks:
      - expect: {kind: Pod, metadata: {name: web}, spec: {containers: [{resources: {requests: {cpu: 500m}}}]}}
    - text: First, it [filters](part/kube-scheduler#filter) out the nodes that can't run the [Pod](pod/default/web). This one fits on all three.
      passage: >-
        First, the scheduler [**filters**](part/kube-scheduler#filter) out the nodes that can't run the
        [Pod](pod/default/web). A node might have too little CPU or memory, lack a label that the Pod requires, or have
        a taint, a mark that keeps Pods away. This small Pod passes on all three.
      show: [node/*, "part/kube-scheduler#nodes"]
      hide: ["part/kube-scheduler#score", "part/kube-scheduler#bind"]
      decision: 4
      checks:
      # The Pod also fits on the fullest node.
      - script: |
          kubectl cordon node-2 node-3 && kubectl replace --force -f web.yaml &&
          kubectl wait --for=jsonpath='{.spec.nodeName}'=node-1 pod/web --timeout=3s
    - text: Next, it [scores](part/kube-scheduler#score) them. [node-3](node/node-3) wins, with the largest share of its capacity left.
      passage: >-
        Next, it [**scores**](part/kube-scheduler#score) the remaining nodes by adding up points from several rules. The
        deciding rule here is "resource fit", which by default favors the node with the largest share still free. The
        empty [node-3](node/node-3) wins, with 463 points.
      show: [all]
      hide: ["part/kube-scheduler#bind"]
      decision: 7
      point: "'463'"
    - text: Last, the scheduler [binds](part/kube-scheduler#bind) the Pod to [node-3](node/node-3) by writing the node's name into it.
      passage: >-
        Last, it [**binds**](part/kube-scheduler#bind) the Pod to [node-3](node/node-3), which sets the Pod's
        `nodeName` field. The choice is final. Even if a better node turns up tomorrow, this Pod stays where it is.
      show: [all]
      checks:
      - expect: {kind: Pod, metadata: {name: web}, spec: {nodeName: node-3}}
  - name: Filter
    text: This Pod requests 2 CPUs, so node-1 is filtered out before scoring.
    stages:
    - text: "The api Pod is larger. It requests [2 CPUs]('cpu: 2')."
      show: [node/*]
      manifest: {file: api.yaml, lines: "9-11"}
      # By then, the bars show the nodes' present requests.
      duration: 2s
    - text: "[node-1](node/node-1) has only 1 CPU left, so the [filter](part/kube-scheduler#filter) rules it out for [api](pod/default/api)."
      passage: >-
        The next Pod, [api](pod/default/api), requests two CPUs. Only one is still free on [node-1](node/node-1), so
        the [filter](part/kube-scheduler#filter) rejects that node with `Insufficient cpu`. The other two go on to be
        scored.
      show: [all]
      hide: ["part/kube-scheduler#score", "part/kube-scheduler#bind"]
      decision: 4
      point: "'Insufficient cpu'"
      timeline:
      - {at: 500ms, run: kubectl apply -f api.yaml}
      # The Pod hasn't started yet, which the next step shows.
      duration: 520ms
      checks:
      # With only node-1 left, the Pod can't be scheduled.
      - script: |
          kubectl cordon node-2 node-3 && kubectl replace --force -f api.yaml && sleep 1 &&
          kubectl describe pod api | grep -q '1 Insufficient cpu'
    - text: Only the other two nodes get a [score](part/kube-scheduler#score), and [node-3](node/node-3) wins again.
      show: [all]
      checks:
      - expect: {kind: Pod, metadata: {name: api}, spec: {nodeName: node-3, containers: [{resources: {requests: {cpu: 2}}}]}}
  - name: Bind
    text: The scheduler only assigns a node, and the kubelet there starts the Pod.
    view: {diagram: cluster}
    hide: [service/*, "box 'Cordon'"]
    stages:
    - text: The [scheduler](part/kube-scheduler) has only [assigned a node]('nodeName'). The [api Pod](pod/default/api) isn't running yet.
      show: [part/kube-apiserver]
      output: true
      timeline:
      - {at: 10ms, run: kubectl get pod api -o yaml}
      duration: 30ms
      pause: true
      checks:
      - expect: {kind: Event, reason: Scheduled, involvedObject: {name: api}, message: {$matches: node-3}}
      - expect: {kind: Pod, metadata: {name: api}, status: {phase: Pending}}
    - text: The [kubelet on node-3](part/kubelet/node-3 | node/node-3 'node-3') sees the assignment, and starts the [Pod](pod/default/api).
      passage: >-
        Again `node-3` wins, and the scheduler's work is done. It never contacts the node. The agent there, the
        [kubelet](part/kubelet/node-3), learns of the assignment from the API server, and starts the
        [Pod](pod/default/api).
      show: [part/kube-apiserver]
      duration: 4s
      checks:
      - expect: {kind: Event, reason: Started, involvedObject: {name: api}, source: {component: kubelet, host: node-3}}
    - prediction: ask
      text: The [nodes](node/*) have 1, 2.5 and 1.5 CPUs left. Where does a Pod that requests 3 CPUs go?
  - name: Too large
    failure: true
    text: No node has 3 CPUs left, so the Pod stays Pending.
    stages:
    - text: "The batch Pod requests [3 CPUs]('cpu: 3')."
      show: [node/*]
      manifest: {file: batch.yaml, lines: "9-11"}
    - text: No [node](node/*) passes the [filter](part/kube-scheduler#filter), so the [Pod](pod/default/batch) stays Pending until a node has 3 CPUs left.
      passage: >-
        The [batch Pod](pod/default/batch) requests three CPUs, and no [node](node/*) passes the
        [filter](part/kube-scheduler#filter). Five CPUs are free in total, but a Pod can't be split. It stays
        **Pending**, and the scheduler tries again when something changes, such as a node joining or a Pod being
        deleted.
      show: [all]
      point: "'Insufficient cpu'"
      timeline:
      - {at: 500ms, run: kubectl apply -f batch.yaml}
      - {at: 2500ms, run: kubectl get pod batch}
      duration: 3s
      checks:
      - expect:
          kind: Pod
          metadata: {name: batch}
          spec: {nodeName: null, containers: [{resources: {requests: {cpu: 3}}}]}
          status: {phase: Pending, conditions: [{type: PodScheduled, message: {$matches: 3 Insufficient cpu}}]}
    - prediction: answer
      text: Five CPUs are left in total, but a [Pod](pod/default/batch) has to fit on one [node](node/*).
      show: [all]
