apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: cloud-controller-manager
  title: The cloud controller manager
  minutes: 7
  concepts: [Cloud provider, LoadBalancer, Node]
cluster: {nodes: 2, provider: aws, autoscale: {min: 2, max: 3}, addons: [dns]}
seed: 8
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
          resources: {requests: {cpu: 1500m}}
view: {diagram: cluster}
steps:
- name: balancer
  text: |
    # Ask for an address in the world

    The nodes of this cluster are machines at a cloud provider, AWS. Kubernetes itself knows no provider. The **cloud
    controller manager** does. It turns wishes of the cluster into requests to the provider.

    Web shall be reached from the internet. For that it needs a load balancer:

    - `kubectl expose deployment web --port=80 --type=LoadBalancer`{run}
    - `kubectl get service web`{run}

    Its external address is **pending** for a minute or two: the provider is at work. Let time pass faster if you like.
  checks:
  - expect:
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {type: LoadBalancer}
      status: {loadBalancer: {ingress: [{}]}}
    text: The Service web has an address outside
    why: There is no address yet.
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: ClusterIP}}}
    text: "This Service is for the inside only. Change its type: `kubectl patch service web -p '{\"spec\":{\"type\":\"LoadBalancer\"}}'`{run}"
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer}}}
    text: The provider is at work. Nothing is missing.
  - {after: 60s, text: "`kubectl expose deployment web --port=80 --type=LoadBalancer`{run}"}
  solution: [kubectl expose deployment web --port=80 --type=LoadBalancer]
  wrong:
  - {run: kubectl expose deployment web --port=80, hint: This Service is for the inside}
  quiz:
    ask: You move to DigitalOcean, where the address is a number and not a name. What changes in your Service?
    options:
    - Nothing changes. The cloud controller manager there speaks to DigitalOcean.
    - Its type has to name the provider.
    - You have to write the number into it.
    answer: 0
- name: machine
  text: |
    # Get one more machine

    Ask for more pods than two machines can hold:

    - `kubectl scale deployment web --replicas=5`{run}

    One pod waits. Another program, the cluster autoscaler, sees that and orders a machine. The machine joins as a node,
    closed at first. Then somebody asks the provider what it is, writes that on the node, and opens it.

    - `kubectl get nodes -L node.kubernetes.io/instance-type,topology.kubernetes.io/zone`{run}
  predict: {ask: "Which part writes on the node what machine it is? Select it.", pick: part, answer: cloud-controller-manager}
  checks:
  - expect: {apiVersion: v1, kind: Node, status: {conditions: [{type: Ready, status: "True"}]}}
    atLeast: 3
    text: Three nodes are ready
    why: "{count} of 3 are ready."
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {replicas: 5}
      status: {readyReplicas: 5}
    text: Five pods run
    why: "{readyReplicas} of 5 are ready."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 5}, status: {readyReplicas: 4}}}
    text: A new machine takes a minute or two. Nothing is missing.
  - {after: 60s, text: "`kubectl scale deployment web --replicas=5`{run}"}
  solution: [kubectl scale deployment web --replicas=5]
- name: without
  text: |
    # Take it away

    - `Unplug cloud-controller-manager`{do}
    - `kubectl expose deployment web --name=second --port=80 --type=LoadBalancer`{run}

    The second Service exists, and it works inside the cluster. But nobody tells the provider of it. The first load
    balancer goes on.
  checks:
  - part: {name: cloud-controller-manager, is: stopped}
    text: The cloud controller manager is unplugged
    why: It still runs.
  - expect: {apiVersion: v1, kind: Service, metadata: {name: second}, spec: {type: LoadBalancer}, status: {loadBalancer: {ingress: null}}}
    hold: 20s
    text: The Service second waits for an address
    why: There is no such Service that waits.
  hints:
  - {after: 60s, text: "First `Unplug cloud-controller-manager`{do}, then `kubectl expose deployment web --name=second --port=80 --type=LoadBalancer`{run}"}
  solution:
  - {fail: {component: cloud-controller-manager}}
  - kubectl expose deployment web --name=second --port=80 --type=LoadBalancer
- name: clean
  text: |
    # Give everything back

    A load balancer costs money for as long as it exists. Delete both Services:

    - `Plug in cloud-controller-manager`{do}
    - `kubectl delete service web second --wait=false`{run}

    A Service stays until its load balancer is gone at the provider. So nothing is left behind that nobody remembers.
  checks:
  - expect: {apiVersion: v1, kind: Service, spec: {type: LoadBalancer}}
    atLeast: 0
    atMost: 0
    text: No Service has a load balancer any more
    why: "{count} are left."
  hints:
  - when: {part: {name: cloud-controller-manager, is: stopped}}
    after: 30s
    text: "Without the cloud controller manager nobody tells the provider: `Plug in cloud-controller-manager`{do}"
  - {after: 60s, text: "`kubectl delete service web second --wait=false`{run}"}
  solution:
  - {mend: {component: cloud-controller-manager}}
  - kubectl delete service web second --wait=false
next: "Switch a machine off, and see what becomes of its node: `Switch off node-1`{do}"
