apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: cluster, title: The whole cluster, minutes: 4}
cluster: {nodes: 2, provider: none, addons: []}
view: {diagram: cluster}
scene:
  group: Cluster
  notes: |
    A cluster has two halves. The control plane stores what you ask for and decides what should happen.
    The nodes run your containers, in Pods. The next seven scenes open the components one by one.

    Follow one command. The API server stores a Deployment in etcd, controllers create a ReplicaSet and a
    Pod, the scheduler picks a node, and that node's kubelet starts the container. The controllers, the
    scheduler and the kubelet don't call each other: each watches the API server and writes its result
    there.

    A node that stops reporting may only have lost its network, so Kubernetes waits. By default, the node
    is NotReady after 50 seconds, and its Pods are evicted five minutes after that. A Pod never moves to
    another node. The ReplicaSet creates a new Pod, and a Pod without a controller isn't replaced at all.
  question: If a node loses power, how long does it take until its `web` Pods are replaced?
  answer: Almost six minutes by default. That's why you run several replicas on different nodes.
  docs: https://kubernetes.io/docs/concepts/architecture/
  steps:
  - name: Overview
    text: The control plane manages the cluster, and the nodes run your Pods.
    duration: 1s
    checks:
    - component: {name: kube-apiserver, is: running}
    - component: {name: kube-controller-manager, is: running}
    - component: {name: kube-scheduler, is: running}
    - expect: {kind: Node, status: {conditions: [{type: Ready, status: "True"}]}}
      atLeast: 2
  - name: Deploy
    text: One command becomes a running Pod, one component at a time.
    follow: true
    timeline:
    - {at: 1s, run: kubectl create deployment web --image=nginx}
    duration: 4s
    checks:
    - expect: {kind: Deployment, metadata: {name: web}, status: {replicas: 1, readyReplicas: 1}}
    - expect: {kind: Event, reason: ScalingReplicaSet}
    - expect: {kind: Event, reason: SuccessfulCreate}
    - expect: {kind: Event, reason: Scheduled}
    - expect: {kind: Event, reason: Started}
  - name: Scale
    text: Ask for four replicas, and the scheduler spreads them over the two nodes.
    timeline:
    - {at: 1s, run: kubectl scale deployment web --replicas=4}
    duration: 5s
    checks:
    - expect: {kind: Deployment, metadata: {name: web}, status: {replicas: 4, readyReplicas: 4}}
    - expect: {kind: Pod, metadata: {labels: {app: web}}, spec: {nodeName: node-2}}
      atLeast: 2
      atMost: 2
  - name: Node lost
    failure: true
    text: Almost six minutes after node-2 loses power, its Pods are replaced.
    timeline:
    - {at: 1s, fail: {node: node-2}}
    skip: [{from: 3s, to: 5m50s}]
    duration: 5m53s
    checks:
    - expect: {kind: Node, metadata: {name: node-2}, status: {conditions: [{type: Ready, status: Unknown}]}}
    - expect: {kind: Pod, spec: {nodeName: node-1}, status: {conditions: [{type: Ready, status: "True"}]}}
      atLeast: 4
    # The node fails at 0:31.
    - expect: {kind: Pod, metadata: {creationTimestamp: {$matches: "T00:06:[0-2]"}}}
      atLeast: 2
