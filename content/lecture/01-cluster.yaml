apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: cluster, title: The whole cluster}
cluster: {nodes: 2, provider: none, addons: []}
view: {diagram: cluster}
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: {name: web, labels: {app: web}}
  spec:
    nodeName: node-2
    containers: [{name: web, image: nginx}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: api, labels: {app: api}}
  spec:
    nodeName: node-1
    containers: [{name: api, image: nginx}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: db, labels: {app: db}}
  spec:
    nodeName: node-1
    containers: [{name: db, image: "redis:7"}]
scene:
  group: Cluster
  notes: |
    Starting a container is easy. Keeping many of them running, on machines that can fail, is the problem
    that Kubernetes solves. The example is a shop: `web` serves the pages, `api` takes the orders, and
    `db` stores them. Its three Pods were created by hand, so nothing replaces one that is lost.

    A cluster has two halves. The control plane stores what you ask for and decides what should happen.
    The nodes run your containers, in Pods. The next seven scenes open the components one by one.

    Follow one command. The API server stores a Deployment in etcd, controllers create a ReplicaSet and a
    Pod, the scheduler picks a node, and that node's kubelet starts the container. The controllers, the
    scheduler and the kubelet don't call each other: each watches the API server and writes its result
    there. The clock stops between these actions, which are only milliseconds apart.

    A node that stops reporting may only have lost its network, so Kubernetes waits. By default, the node
    is NotReady after 50 seconds, and its Pods are evicted five minutes after that. A Pod never moves to
    another node. The ReplicaSet creates a new Pod, and a Pod without a controller isn't replaced at all.
  question: If node-2 loses power, when are its two web Pods replaced?
  answer: After almost six minutes by default. That's why you run several replicas on different nodes.
  choices:
  - {text: Within a few seconds, why: "The node may only have lost its network for a moment, so Kubernetes waits."}
  - {text: After about six minutes, right: true, why: "By default, replacement takes almost six minutes, so run replicas on several nodes."}
  - {text: When node-2 is back, why: Kubernetes doesn't need the lost node to create new Pods on another one.}
  docs: https://kubernetes.io/docs/concepts/architecture/
  chapter:
    title: The whole cluster
    summary: >-
      Follow one command through the five components that turn it into a running container.
    intro: >-
      It's convenient to say that "Kubernetes" starts a Pod or replaces one, but no single program does that. Several
      **components** each do one small part. This chapter follows a command through them in slow motion, and each
      of them has a chapter of its own.
    lesson: cluster
    task:
      text: >-
        Both nodes are healthy again, with three Pods between them. Set off the whole chain yourself: get the cluster
        to create, schedule and start a new Pod.
      from: "2/5"
      hint: >-
        Controllers act when something that you asked for is missing. Only `web` has a Deployment. The other two Pods
        were created by hand, so nothing would replace them.
      checks:
      - history: {event: Added, kind: Pod, selector: app=web}
      - expect: {kind: Pod, metadata: {labels: {app: web}, deletionTimestamp: null}, status: {conditions: [{type: Ready, status: "True"}]}}
      failed:
      - when:
          any:
          - {expect: {kind: Pod, metadata: {name: api, deletionTimestamp: null}}, atLeast: 0, atMost: 0}
          - {expect: {kind: Pod, metadata: {name: db, deletionTimestamp: null}}, atLeast: 0, atMost: 0}
        text: >-
          You deleted a Pod that was created by hand. No controller looks after it, so nothing replaces it, and the shop
          has lost a part. Only `web` has a Deployment.
      hints:
      - when: {expect: {kind: Pod, status: {conditions: [{reason: Unschedulable}]}}}
        text: >-
          A controller created the replacement, but the scheduler has found no node for it. Uncordon a node, so that it
          accepts new Pods.
      success: >-
        A controller created a replacement, the scheduler chose its node, and the kubelet there started it. This time
        nothing waited six minutes, because a deletion leaves no doubt that the Pod is going away.
      solution:
      - kubectl delete pod web-7887448d46-4n2zv
      wrong:
      - run: kubectl delete pod db
        reply: You deleted a Pod
      - run:
        - kubectl cordon node-1
        - kubectl cordon node-2
        - kubectl delete pod web-7887448d46-4n2zv
        reply: A controller created the replacement
  steps:
  - name: Overview
    text: Nodes run the shop's Pods, and the control plane can keep them running.
    hide: [part/*, lane/*, client/*, service/*, "box 'Cordon'"]
    stages:
    - text: Your shop has a [website](pod/default/web), an [API](pod/default/api) and a [database](pod/default/db). They must run day and night.
      checks:
      - expect: {kind: Pod, status: {phase: Running}}
        atLeast: 3
    - text: Each of them runs in a container, and Kubernetes runs containers inside [Pods](pod/default/*).
    - text: Pods run on machines, which are called [nodes](node/*).
      checks:
      - expect: {kind: Node, status: {conditions: [{type: Ready, status: "True"}]}}
        atLeast: 2
    - text: These Pods were started by hand, so they have [no owner]('<none>') that looks after them.
      show: [pod/default/*]
      output: true
      timeline:
      - {at: 500ms, run: "kubectl get pods -o custom-columns=POD:metadata.name,OWNER:..ownerReferences"}
      duration: 1s
      checks:
      - expect: {kind: Pod, metadata: {namespace: default, ownerReferences: null}}
        atLeast: 3
    - text: If a Pod without an owner is lost, [nothing replaces it](node/node-2).
      show: [node/*]
      output: true
      timeline:
      - {at: 500ms, run: kubectl delete pod web; kubectl get pods}
      duration: 2s
      checks:
      - script: "! kubectl get pods | grep web"
    - text: "Kubernetes solves that: [you](client/kubectl) say what should run, and the [control plane](lane/control-plane | 'kube-apiserver') keeps it running."
      passage: >-
        A cluster has two halves. The nodes are the machines that run your Pods, and the
        [**control plane**](lane/control-plane | 'kube-apiserver') is the set of components that decide what runs where. The shop's `api`
        and `db` are running, but its website has been deleted, and [you](client/kubectl) want it back.
      show: [all]
      hide: [lane/waiting, part/kubelet/*, part/kube-proxy/*, service/*, "box 'Cordon'"]
      checks:
      - component: {name: kube-apiserver, is: running}
      - component: {name: kube-controller-manager, is: running}
      - component: {name: kube-scheduler, is: running}
  - name: Deploy
    text: One command becomes a running Pod, one component at a time.
    hide: [part/kubelet/*, part/kube-proxy/*, service/*, "box 'Cordon'"]
    stages:
    - text: With [kubectl](client/kubectl), you ask the [API server](part/kube-apiserver) to keep one web Pod running.
      passage: >-
        With [kubectl](client/kubectl), you create a Deployment, which asks for one `web` Pod to be kept running. The
        [**API server**](part/kube-apiserver) checks your request, and saves it in **etcd**, the cluster's database.
        kubectl prints "created", although there is no Pod yet.
      show: [part/etcd]
      timeline:
      - {at: 500ms, run: kubectl create deployment web --image=nginx}
      duration: 502ms
      pause: true
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: 1}}
    - text: The [API server](part/kube-apiserver) stores that in its database, [etcd](part/etcd), as an object called a Deployment.
      pause: true
      checks:
      - expect: {kind: Pod, metadata: {namespace: default}}
        atMost: 2
    - text: The [controller manager](part/kube-controller-manager) sees that a Pod is missing, and creates [one](pod/default/web-*) without a node.
      passage: >-
        Milliseconds later, the [**controller manager**](part/kube-controller-manager) notices. It runs the controllers,
        loops that compare what you asked for with what exists. One creates a ReplicaSet, which keeps count of the
        Deployment's Pods. Another creates the missing [Pod](pod/default/web-*), which is still only a record without a
        node.
      show: [part/kube-apiserver]
      duration: 5ms
      pause: true
      checks:
      - expect: {kind: Pod, metadata: {labels: {app: web}}, spec: {nodeName: null}}
    - text: The [scheduler](part/kube-scheduler) sees a [Pod](pod/default/web-*) without a node, and assigns it to [node-2](node/node-2).
      passage: >-
        The [**scheduler**](part/kube-scheduler) watches for exactly that: a [Pod](pod/default/web-*) without a node.
        It picks the empty [node-2](node/node-2), and writes that name into the Pod. The status is still Pending,
        because no container has started.
      show: [part/kube-apiserver]
      duration: 3ms
      pause: true
      checks:
      - expect: {kind: Pod, metadata: {labels: {app: web}}, spec: {nodeName: node-2}, status: {phase: Pending}}
    - text: The node's agent, the [kubelet](part/kubelet/node-2), starts the [Pod's](pod/default/web-*) container. The website is back.
      passage: >-
        Every node runs an agent, the [**kubelet**](part/kubelet/node-2). The one on `node-2` sees a
        [Pod](pod/default/web-*) assigned to it and starts the container, so the website is back. The controllers, the
        scheduler and the kubelet never called each other: each watched the API server, and wrote its result there.
      show: [part/kube-apiserver]
      hide: [service/*, "box 'Cordon'"]
      point: "pod/default/web-* 'Ready'"
      duration: 3s
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, status: {replicas: 1, readyReplicas: 1}}
      - expect: {kind: Event, reason: ScalingReplicaSet}
      - expect: {kind: Event, reason: SuccessfulCreate}
      - expect: {kind: Event, reason: Scheduled}
      - expect: {kind: Event, reason: Started}
  - name: Scale
    text: Ask for four replicas, and the scheduler spreads them over the two nodes.
    hide: [service/*, "box 'Cordon'"]
    stages:
    - text: Ask for four copies, or [replicas](pod/default/web-*), and the [scheduler](part/kube-scheduler) spreads them over the nodes.
      passage: >-
        You ask for four [replicas](pod/default/web-*), and the same chain produces three more Pods. The
        [scheduler](part/kube-scheduler) prefers to spread them out, so each node ends up with two `web` Pods. One more
        component, kube-proxy, sets up each node's network so that Services can reach them.
      show: [part/kube-apiserver, node/*]
      timeline:
      - {at: 500ms, run: kubectl scale deployment web --replicas=4}
      duration: 5s
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, status: {replicas: 4, readyReplicas: 4}}
      - expect: {kind: Pod, metadata: {labels: {app: web}}, spec: {nodeName: node-2}}
        atLeast: 2
        atMost: 2
    - prediction: ask
      text: If [node-2](node/node-2) loses power, when are its two web Pods replaced?
      show: [all]
  - name: Node lost
    failure: true
    text: Almost six minutes after node-2 loses power, its Pods are replaced.
    hide: [service/*, "box 'Cordon'"]
    stages:
    - text: "[node-2](node/node-2) loses power and stops reporting. After about 50 seconds, it's marked NotReady."
      passage: >-
        Then [node-2](node/node-2) loses power. The control plane only knows that its kubelet has stopped reporting,
        which might be a brief network problem. After about 50 seconds, it marks the node **NotReady**, and keeps
        waiting.
      show: [part/kube-apiserver, node/node-1]
      point: "node/node-2 'NotReady'"
      timeline:
      - {at: 500ms, fail: {node: node-2}}
      skip: [{from: 2s, to: 59s}]
      duration: 1m
      checks:
      - expect: {kind: Node, metadata: {name: node-2}, status: {conditions: [{type: Ready, status: Unknown}]}}
    - text: Five minutes later, [controllers](part/kube-controller-manager) evict its Pods and create new ones, which run on [node-1](node/node-1).
      passage: >-
        Five minutes later, [controllers](part/kube-controller-manager) evict the lost Pods, marking them for deletion,
        and create replacements, which start on [node-1](node/node-1). The old ones stay Terminating, since their
        kubelet can't confirm that they've stopped. The two surviving replicas kept the website running, although
        requests that went to the lost Pods failed until the node was marked NotReady.
      show: [part/kube-apiserver, node/node-2]
      skip: [{from: 500ms, to: 4m52s}]
      duration: 4m55s
      checks:
      - expect: {kind: Pod, metadata: {labels: {app: web}}, spec: {nodeName: node-1}, status: {conditions: [{type: Ready, status: "True"}]}}
        atLeast: 4
      # The node fails about half a minute into the run.
      - expect: {kind: Pod, metadata: {creationTimestamp: {$matches: "T00:06:[0-2]"}}}
        atLeast: 2
    - prediction: answer
      text: By default, replacement takes almost six minutes, so run [replicas](pod/default/web-*) on several nodes.
      show: [node/*]
      point: "node/node-2 '5:00' | node/node-2 'NotReady'"
