apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: resources, title: Requests and limits}
cluster: {nodes: 1, provider: none, addons: [metrics], cpu: "2", memory: 2Gi}
view: {diagram: shelf, focus: node/node-1}
images:
- {name: web, tags: [v1], size: 5M, listens: [80], cpu: 50m, memory: 60Mi, onSigterm: exit}
- {name: api, tags: [v1], size: 5M, listens: [80], cpu: 999m, memory: 100Mi, onSigterm: exit}
- {name: db, tags: [v1], size: 5M, listens: [5432], memory: 400Mi}
files:
  api.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: api
    spec:
      containers:
      - name: api
        image: api:v1
        resources:
          requests:
            cpu: 300m
            memory: 256Mi
  limit.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: api
    spec:
      containers:
      - name: api
        image: api:v1
        resources:
          requests:
            cpu: 300m
            memory: 256Mi
          limits:
            cpu: 500m
  db.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: db
      labels:
        app: db
    spec:
      containers:
      - name: db
        image: db:v1
        # This app needs 400Mi.
        resources:
          requests:
            cpu: 300m
            memory: 256Mi
          limits:
            memory: 256Mi
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: web
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
        - name: web
          image: web:v1
          resources:
            requests:
              cpu: 500m
              memory: 256Mi
scene:
  group: Applications
  notes: |
    A request is the CPU or memory that the scheduler counts for a container. A Pod fits on a node only if
    the sum of all requests does, however little the Pods really use. `1000m` is one CPU. The small Pod
    on this node is metrics-server, which supplies the numbers for `kubectl top`. In the diagram, a block is
    a request, and its dark line is the usage. A dashed block is usage above a request.

    A container may use more than it requests while the node has some to spare. A limit is the most that it
    may use, and the Linux kernel enforces it. At its CPU limit, a container is throttled: it has to wait, so
    it's slow, but its status is still Running. This scene replaces the Pod to add the limit.

    If a container needs more memory than its limit, the kernel kills it, even on a node with free memory.
    The reason is OOMKilled, for out of memory. The kubelet restarts it, with growing delays. Measure
    your application under load before you choose these numbers.
  question: api uses a whole CPU. What happens if you limit it to half a CPU?
  answer: The kernel throttles api, so it runs more slowly. A CPU limit never kills a container, but a memory limit can.
  choices:
  - {text: It gets killed, why: "A container can be killed at its memory limit, but not at its CPU limit."}
  - {text: Nothing while CPU is free, why: A limit applies even if the node has CPU to spare.}
  - {text: It slows down, right: true, why: "The container has to wait for CPU time, but it keeps running."}
  docs: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  chapter:
    summary: Requests decide whether a Pod fits on a node, and limits cap the CPU and memory that it can use there.
    intro: >-
      How many Pods fit on one computer? Kubernetes has to decide before they start, when it can't yet know how much
      they will use. So you tell it, with two numbers that are easy to confuse.
    outro: >-
      Requests that are too high waste nodes, and limits that are too low slow down or kill your application. Measure it
      under load before you choose either.
    lesson: resources
    task:
      text: >-
        The node is fully booked again, and the fourth Pod is Pending. A colleague thinks that it's just stuck, and that
        a fresh Pod would start. Decide whether you agree, and then test it.
      from: "2/1"
      hint: >-
        Delete the Pending Pod, and the Deployment replaces it. Compare the new Pod's request with the CPU that is free.
      checks:
      - expect: {kind: Node, spec: {unschedulable: false}}
      - expect: {kind: Pod, metadata: {labels: {app: web}, $original: false}, status: {conditions: [{message: {$matches: Insufficient cpu}}]}}
      hints:
      - when: {expect: {kind: Node, spec: {unschedulable: true}}}
        text: >-
          A cordoned node accepts no new Pod, whatever it requests, so that wouldn't be a fair test. Uncordon the node.
      - when:
          all:
          - ran: kubectl delete pod
          - expect: {kind: Pod, metadata: {name: web-7f4464998c-xgbql, deletionTimestamp: null}, spec: {nodeName: null}}
        text: >-
          You deleted a running Pod, and the one that your colleague means is still Pending.
      success:
      - when: {expect: {kind: Pod, metadata: {name: web-7f4464998c-xgbql}, spec: {nodeName: {$not: null}}}}
        text: >-
          You deleted a running Pod, and the Pending one got its share of the CPU, so that Pod was never stuck. Now a
          fresh Pod is Pending instead, because the node still fits only three.
      - text: >-
          The fresh Pod is Pending too, because it requests the same 0.5 CPU and only 0.4 is free. It doesn't matter
          that the node is nearly idle. A real fix takes smaller requests, fewer replicas or another node.
      solution:
      - kubectl delete pod web-7f4464998c-xgbql
      wrong:
      - run:
        - kubectl cordon node-1
        - kubectl delete pod web-7f4464998c-xgbql
        reply: A cordoned node
  steps:
  - name: Request
    text: Each Pod's requests reserve a part of the node.
    stages:
    - text: All [Pods](pod/*) on this node share its two CPUs and its memory. How many Pods fit?
      passage: >-
        This node, the cluster's only computer, has two CPUs and about 2 GiB of memory that are
        **allocatable**, or available to Pods. [Two Pods](pod/*) share them so far: the shop's `web`, and
        `metrics-server`, which measures usage.
      show: [all]
    - text: A [CPU request]('requests:') reserves a share. Each [web Pod](pod/default/web-*) requests [500m]('cpu:'), which is half a CPU.
      passage: >-
        The first number is the [**request**]('requests:'), the amount to reserve for a container (not a web request).
        Each [`web` Pod](pod/default/web-*) requests 256Mi of memory, roughly 256 megabytes, and [500m]('cpu:') of
        CPU. The `m` means thousandths, so that's half a CPU.
      show: [box 'web']
      manifest: {lines: 20}
    - text: Three [web Pods](box 'web') reserve most of the CPU, although they use very little.
      passage: >-
        Scale to [three `web` Pods](box 'web'), and 0.4 CPU is left, since `metrics-server` reserves 0.1. Each block is
        a request, and the short line in it is what the Pod really uses. The node is almost fully booked, and almost
        idle.
      show: [all]
      point: "'0.4'"
      timeline:
      - {at: 500ms, run: kubectl scale deployment web --replicas=3}
      duration: 4s
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}
  - name: Full
    text: The fourth Pod stays Pending, because its CPU request doesn't fit.
    stages:
    - text: A [fourth Pod](box 'Pending') doesn't fit, because the scheduler counts requests, not usage.
      passage: >-
        The **scheduler**, the component that picks a node for each new Pod, counts only requests. A
        [fourth Pod](box 'Pending') needs 0.5 CPU, which is 0.1 too much. It stays **Pending**, waiting for a node with
        enough capacity.
      show: [all]
      point: "'Pending'"
      timeline:
      - {at: 500ms, run: kubectl scale deployment web --replicas=4}
      duration: 3s
      checks:
      - expect: {kind: Pod, status: {phase: Pending, conditions: [{message: {$matches: Insufficient cpu}}]}}
  - name: Usage
    text: A container can use more CPU than it requests.
    stages:
    - text: Scale web down to make space for api, which requests [300m, or 0.3 CPU]('cpu:').
      show: [all]
      manifest: {file: api.yaml, lines: "7, 9-11"}
      timeline:
      - {at: 500ms, run: kubectl scale deployment web --replicas=1}
      duration: 3s
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, status: {replicas: 1}}
    - text: A CPU request isn't a maximum. The [api Pod]('api') is busy, and uses a whole CPU, or 1000m.
      passage: >-
        You scale `web` back to one Pod, and start a busy [`api`]('api') that requests 0.3 CPU. `kubectl top` shows it
        using 1000m, a whole CPU, which is allowed while the node has CPU to spare. To set a maximum, you need the
        second number, the **limit**.
      show: [all]
      timeline:
      - {at: 500ms, run: kubectl apply -f api.yaml}
      - {at: 50s, run: kubectl top pod api}
      skip: [{from: 3s, to: 50s}]
      duration: 51s
      checks:
      - script: kubectl top pod api | grep -q ' 1000m'
    - prediction: ask
      text: "With the dashed block, [api]('api') uses a whole CPU. What if you limit it to half a CPU?"
      show: [all]
  - name: Throttled
    text: At its CPU limit, api is throttled but keeps running.
    stages:
    - text: A [limit]('limits:' | 'cpu:') is the most that a container may use.
      show: ["'CPU'", "'1.1'", box 'api']
      manifest: {file: limit.yaml, from: api.yaml, lines: 13}
    - text: "[api]('api') now gets only 500m, although the node has CPU to spare."
      passage: >-
        Recreated with a limit of 500m, [`api`]('api') gets exactly that much. The **kernel**, the core of the node's
        operating system, **throttles** it by making it wait for CPU time. The Pod looks healthy, and is simply
        slower.
      show: [all]
      timeline:
      - {at: 500ms, run: kubectl replace --force -f limit.yaml}
      - {at: 50s, run: kubectl top pod api}
      skip: [{from: 3s, to: 50s}]
      duration: 51s
      checks:
      - script: kubectl top pod api | grep -q ' 500m'
    - prediction: answer
      text: "The kernel throttles [api]('api'): it has to wait for CPU time, but it keeps running."
      show: [all]
      checks:
      - expect: {kind: Pod, metadata: {name: api}, status: {containerStatuses: [{ready: true, restartCount: 0}]}}
  - name: OOMKilled
    failure: true
    text: db needs more memory than its limit, so the kernel kills it.
    stages:
    - text: Memory is different. The db container [needs 400Mi]('400Mi'), but its [limit]('limits:' | 'memory:') is 256Mi.
      passage: >-
        Memory is different, because a process can't get by on less by running more slowly. The shop's database
        [needs 400Mi]('400Mi'), but its manifest sets a [limit]('limits:' | 'memory:') of 256Mi.
      manifest: {file: db.yaml, lines: "9, 11-12, 16-17"}
    - text: The node has memory free, but the kernel kills [db](pod/default/db) at its limit. OOM means out of memory.
      passage: >-
        When [`db`](pod/default/db) goes over its limit, the kernel kills it, although the node has plenty of memory
        free. The status is `OOMKilled`, for "out of memory". Every restart ends the same way until you raise the limit.
      show: [all]
      point: "'OOMKilled'"
      timeline:
      - {at: 500ms, run: kubectl apply -f db.yaml}
      duration: 6s
      checks:
      - expect: {kind: Pod, metadata: {name: db}, status: {containerStatuses: [{lastState: {terminated: {reason: OOMKilled}}}]}}
