apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: cloud-controller-manager, title: Cloud controller manager}
cluster: {nodes: 2, provider: aws, addons: []}
view: {diagram: inside-cloud}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        containers: [{name: web, image: "nginx:1.27", ports: [{containerPort: 80}]}]
scene:
  group: Control plane
  notes: |
    The cloud controller manager runs the controllers that call a cloud provider's API. Depending on the
    provider, they create load balancers, set up routes, and delete a Node when its VM is gone. A cluster
    on your own machines usually doesn't run this component.

    A Service gives a group of Pods one address, and scene 15 explains how.
    Kubernetes has no external load balancer of its own. When you create a Service of type
    `LoadBalancer`, the service controller asks the provider for one, and writes the address into the
    Service's status. In this cluster, the load balancer forwards to the Service's node port on every
    node.

    An external IP that stays `<pending>` often means that no controller is doing this work. Inside the
    cluster, the Service still works.
  question: What happens to a new LoadBalancer Service if this controller is stopped?
  answer: The API server accepts the Service, but no load balancer is created, so its external IP stays pending.
  choices:
  - {text: The API server rejects it, why: The API server stores a valid Service whether or not a controller acts on it.}
  - {text: It gets no external address, right: true, why: "The Service is stored, but nothing asks AWS for its load balancer."}
  - {text: AWS sets it up anyway, why: AWS doesn't see this cluster's Services. A controller has to call its API.}
  docs: https://kubernetes.io/docs/concepts/architecture/cloud-controller/
  chapter:
    title: The cloud controller manager
    summary: >-
      The cloud controller manager asks a cloud provider for what Kubernetes can't create itself, such as a load
      balancer.
    intro: >-
      Some things can't be created from inside a cluster. A public address, for example, has to come from whoever owns
      the network. The last component in this guide orders such things for you.
    outro: |
      You've now seen the same idea at every level of Kubernetes. You describe what you want in an object, the API
      server stores it, and some component keeps working to make it true. When a cluster surprises you, ask which
      object says what should happen, which component should act on it, and what its status reports.

      This is the guide's last chapter. The lessons go on from here, and the playground gives you a whole cluster to
      break.
    lesson: cloud-controller-manager
    task:
      text: >-
        The load balancer is running again, and AWS bills for it by the hour. Get rid of it, but keep the Service for
        clients inside the cluster.
      from: "2/4"
      hint: >-
        Change what you ask for, and let the controller do the rest. The Service's type has a handle.
      checks:
      - expect: {kind: Service, metadata: {name: web, finalizers: null}, spec: {type: ClusterIP}}
      - expect: {kind: Event, reason: DeletedLoadBalancer, involvedObject: {name: web}}
      hints:
      - when: {component: {name: cloud-controller-manager, is: stopped}}
        text: >-
          Stopping the cloud controller manager doesn't remove the load balancer. It's the component that would ask AWS
          to delete it, so plug it in again.
      - when:
          all:
          - expect: {kind: Service, metadata: {name: web}, spec: {type: ClusterIP}}
          - expect: {kind: Event, reason: SyncLoadBalancerFailed}
        text: >-
          The Service no longer asks for a load balancer, but a call to AWS has failed. The controller keeps trying,
          with growing pauses, and needs the cloud API to be connected.
      - when:
          any:
          - component: {name: kubelet, node: node-1, is: stopped}
          - component: {name: kubelet, node: node-2, is: stopped}
        text: >-
          Powering off a node stops its Pods, but AWS keeps the load balancer, and keeps billing for it. It exists
          because the Service asks for one.
      success:
      - when:
          any:
          - component: {name: kubelet, node: node-1, is: stopped}
          - component: {name: kubelet, node: node-2, is: stopped}
        text: >-
          The controller had AWS delete the load balancer, because a `ClusterIP` Service needs none. You also powered
          off a node, which wasn't necessary, and which stops any Pods on it.
      - text: >-
          A `ClusterIP` Service needs no load balancer, so the controller had AWS delete it. You changed one field, and
          a controller made the world match.
      solution:
      - kubectl patch service web -p '{"spec":{"type":"ClusterIP"}}'
      wrong:
      - run:
        - {fail: {component: cloud-controller-manager}}
        - |-
          kubectl patch service web -p '{"spec":{"type":"ClusterIP"}}'
        reply: Stopping the cloud controller manager
      - run:
        - {fail: {cloud: api}}
        - |-
          kubectl patch service web -p '{"spec":{"type":"ClusterIP"}}'
        reply: The Service no longer asks
      - run:
        - {fail: {node: node-1}}
        reply: Powering off a node
      - run:
        - {fail: {node: node-1}}
        - |-
          kubectl patch service web -p '{"spec":{"type":"ClusterIP"}}'
        reply: The controller had AWS delete
  steps:
  - name: Overview
    text: These controllers connect the cluster to a cloud provider, here AWS.
    stages:
    - text: The shop runs on two [nodes](node/*) at AWS, but no [load balancer](part/aws#load-balancer) brings customers to them.
      passage: >-
        The shop's two [nodes](node/*) are virtual machines (VMs), rented from the cloud provider Amazon Web Services
        (AWS). Customers need a [**load balancer**](part/aws#load-balancer), which accepts connections at one public
        address and spreads them over the nodes. There is none yet.
      hide: [part/cloud-controller-manager*, "part/kube-apiserver#pod-cidrs", "part/aws#routes"]
      checks:
      - expect: {kind: Node, spec: {providerID: {$matches: "^aws:"}}}
        atLeast: 2
    - text: The [cloud controller manager](part/cloud-controller-manager) can ask [AWS](part/aws) to create a load balancer for the cluster.
      passage: >-
        The [**cloud controller manager**](part/cloud-controller-manager) runs the controllers that call
        [AWS](part/aws). The service controller looks after load balancers, and the node controller notices when a VM is
        gone. In this cluster, the route controller also tells AWS which node has which range of Pod addresses, or **Pod
        CIDR**.
      show: [all]
      point: part/aws#load-balancer 'alancer'
      checks:
      - component: {name: cloud-controller-manager, is: running}
  - name: Expose
    text: For a LoadBalancer Service, the controller gets a load balancer from AWS.
    stages:
    - text: A [Service](service/default/web) gives Pods one address. The type LoadBalancer asks for an external one.
      passage: >-
        With `kubectl expose`, you create a [Service](service/default/web) of type `LoadBalancer` for the `web` Pods.
        It gets its cluster IP, the address for use inside the cluster, at once. The external address still says
        `<pending>`.
      point: "'<pending>'"
      timeline:
      - {at: 500ms, run: kubectl expose deployment web --type=LoadBalancer}
      duration: 600ms
      pause: true
      checks:
      - expect: {kind: Service, metadata: {name: web}, spec: {type: LoadBalancer}, status: {loadBalancer: {ingress: null}}}
    - text: The [service controller](part/cloud-controller-manager#service) sees the new Service, and asks AWS for a [load balancer](part/aws#load-balancer).
      passage: >-
        The [service controller](part/cloud-controller-manager#service) sees the new Service, and asks AWS for a
        [load balancer](part/aws#load-balancer). The load balancer will forward port 80 to port 31202 on both nodes.
        That's the Service's NodePort, from which each node passes connections on to a Pod.
      show: [service/default/web, "part/cloud-controller-manager#message-*"]
      hide: ["service/default/web '.com'"]
      decision: 3
      duration: 1s
      pause: true
      checks:
      - expect: {kind: Event, reason: EnsuringLoadBalancer, involvedObject: {name: web}}
    - text: The [controller](part/cloud-controller-manager#service) writes the load balancer's address into the [Service](service/default/web).
      show: ["part/aws#load-balancer", "part/cloud-controller-manager#message-*"]
      point: "service/default/web '.com'"
      checks:
      - expect: {kind: Service, metadata: {name: web}, status: {loadBalancer: {ingress: [{hostname: {$matches: amazonaws}}]}}}
    - text: A minute later, the [load balancer](part/aws#load-balancer) forwards customers' requests to both [nodes](node/*).
      passage: >-
        AWS answers with a hostname, which the controller writes into the Service. A minute later, the
        [load balancer](part/aws#load-balancer) has found both [nodes](node/*) healthy, and customers can reach the
        shop. Your command never mentioned AWS, and would work at another provider too.
      show: [service/default/web, "part/cloud-controller-manager#service", "part/cloud-controller-manager#message-*"]
      skip: [{from: 1s, to: 58s}]
      duration: 59s
      checks:
      - script: curl -sf "http://$(kubectl get service web -o jsonpath='{..ingress[0].hostname}')/"
  - name: Delete
    text: Delete the Service, and the controller deletes the load balancer.
    stages:
    - text: Delete the [Service](part/kube-apiserver#service), and the [controller](part/cloud-controller-manager#service) deletes the [load balancer](part/aws#load-balancer).
      passage: >-
        Delete the [Service](part/kube-apiserver#service), and the [controller](part/cloud-controller-manager#service)
        deletes the [load balancer](part/aws#load-balancer). Both are gone now, but the load balancer went first. A
        marker on the Service, called a **finalizer**, held up its deletion until the controller removed that marker in
        step 4. That keeps you from paying for a forgotten load balancer.
      show: ["part/cloud-controller-manager#message-*"]
      point: "part/aws#load-balancer 'alancer'"
      timeline:
      - {at: 500ms, run: kubectl delete service web}
      duration: 4s
      checks:
      - history: {event: Deleted, kind: Service, name: web}
      - expect: {kind: Event, reason: DeletedLoadBalancer, involvedObject: {name: web}}
    - prediction: ask
      text: What happens to a new LoadBalancer Service if this [controller](part/cloud-controller-manager#service) is stopped?
      show: [all]
  - name: Stopped
    failure: true
    text: Without the controller, a new Service gets no external address.
    stages:
    - text: The [cloud controller manager](part/cloud-controller-manager) stops.
      timeline:
      - {at: 500ms, fail: {component: cloud-controller-manager}}
      duration: 2s
      checks:
      - component: {name: cloud-controller-manager, is: stopped}
    - text: A new [Service](service/default/web) gets no [load balancer](part/aws#load-balancer), so its external address stays pending.
      passage: >-
        You stop the cloud controller manager, and create the [Service](service/default/web) again. It's stored, but
        nothing orders its [load balancer](part/aws#load-balancer), so the address stays `<pending>`. You'll see the
        same in a cluster on your laptop that has no such controller.
      show: [part/cloud-controller-manager]
      point: "'<pending>'"
      timeline:
      - {at: 500ms, run: kubectl expose deployment web --type=LoadBalancer}
      duration: 3s
      checks:
      - expect: {kind: Service, metadata: {name: web}, spec: {type: LoadBalancer}, status: {loadBalancer: {ingress: null}}}
    - prediction: answer
      text: The [Service](service/default/web) is stored, but nothing asks AWS for its [load balancer](part/aws#load-balancer).
      show: [part/cloud-controller-manager]
      point: "'<pending>'"
