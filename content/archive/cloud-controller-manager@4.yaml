apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: cloud-controller-manager
  title: "The cloud controller manager: load balancers and nodes"
  minutes: 18
  concepts: [Cloud provider, LoadBalancer, Node, Cluster autoscaler]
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
glossary:
  cloud controller manager: The control plane component that runs the controllers specific to a cloud provider.
  service controller: The controller that creates, updates and deletes cloud load balancers for Services.
  node controller: The controller that initializes Nodes with data from the cloud provider.
  cluster autoscaler: An add-on that adds nodes for Pods that can't be scheduled and removes underused nodes.
  finalizer: An entry in an object's metadata that blocks its deletion until a controller has cleaned up.
files:
  web-service.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      type: LoadBalancer
      selector:
        app: web
      ports:
      - port: 80
        targetPort: 80
steps:
- name: balancer
  view: {diagram: inside-cloud}
  text: |
    # Provision a load balancer

    This cluster's nodes are VMs on a simulated AWS, and `web` needs an address on the internet. The core of Kubernetes
    has no code for any cloud provider. That lives in the **cloud controller manager**, whose **service controller**
    watches for Services like this one:

    ```yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      type: LoadBalancer # (1)
      selector:
        app: web
      ports:
      - port: 80 # (2)
        targetPort: 80
    ```

    1. The controller calls the provider's API to provision a load balancer, then writes its address to the Service's status.
    2. The load balancer listens on this port and forwards to a node port on the nodes.

    Apply it, and follow the four numbered messages in the diagram. Then read the EXTERNAL-IP column and the events. On AWS,
    the address is a hostname.

    - `kubectl apply -f web-service.yaml`{run}
    - `kubectl get service web`{run}
    - `kubectl events --for service/web`{run}
  checks:
  - expect:
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {type: LoadBalancer}
      status: {loadBalancer: {ingress: [{}]}}
    text: web has an external address
    why: No external address has been assigned yet.
  hints:
  - {after: 60s, text: "After you apply the file, EXTERNAL-IP shows `<pending>` until the provider has answered."}
  solution: [kubectl apply -f web-service.yaml]
  quiz:
    ask: You apply the same manifest on a cluster with no load balancer integration. What happens?
    options:
    - The API server rejects the Service as invalid.
    - Its external IP address stays pending indefinitely.
    - Kubernetes changes its type to NodePort.
    answer: 1
    explain:
    - The API server doesn't know whether any controller will act on the Service.
    - The cluster IP and node port work, but no controller provisions a load balancer.
    - The Service does get a node port, but its type never changes by itself.
- name: write
  view: {diagram: inside-cloud}
  text: |
    # Your turn: request a Network Load Balancer

    Provider-specific options go in annotations. By default, this controller creates a Classic Load Balancer. For a
    Network Load Balancer, the annotation `service.beta.kubernetes.io/aws-load-balancer-type` must be `nlb` when the Service
    is created.

    Write a Service named `api` that gets a Network Load Balancer, listens on port 8080, and forwards to the `web` Pods.
  checks:
  - expect:
      apiVersion: v1
      kind: Service
      metadata: {name: api, annotations: {service.beta.kubernetes.io/aws-load-balancer-type: nlb}}
      status: {loadBalancer: {ingress: [{}]}}
    text: api has a Network Load Balancer
    why: No Service named api has the annotation and an external address yet.
  - request: {get: "http://api:8080/", times: 3}
    text: The web Pods respond on port 8080
    why: "{good} of {times} requests succeeded."
  hints:
  - {after: 90s, text: "What has to differ from the first Service? Start from a copy: `cp web-service.yaml api.yaml; nano api.yaml`{run}"}
  - {after: 180s, text: "Change the name and `port`, and add the annotation under `metadata.annotations`."}
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: api, annotations: {service.beta.kubernetes.io/aws-load-balancer-type: null}}}}
    text: The annotation is missing. A load balancer's type can't be changed, so delete the Service and create it again.
  solution:
  - apply: |
      apiVersion: v1
      kind: Service
      metadata:
        name: api
        annotations:
          service.beta.kubernetes.io/aws-load-balancer-type: nlb
      spec:
        type: LoadBalancer
        selector:
          app: web
        ports:
        - port: 8080
          targetPort: 80
  alternatives:
  - ["kubectl expose deployment web --name=api --port=8080 --target-port=80 --type=LoadBalancer --dry-run=client -o yaml | kubectl annotate --local -f - service.beta.kubernetes.io/aws-load-balancer-type=nlb -o yaml | kubectl apply -f -"]
  wrong:
  - {run: kubectl expose deployment web --name=api --port=8080 --target-port=80 --type=LoadBalancer, hint: The annotation is missing}
- name: machine
  text: |
    # Add a node

    Two nodes have enough CPU for four `web` Pods. Scale to five:

    - `kubectl scale deployment web --replicas=5`{run}
    - `kubectl get nodes --watch -L node.kubernetes.io/instance-type,topology.kubernetes.io/zone`{run}

    One Pod is Pending, so the **cluster autoscaler**, a separate add-on, orders a VM. That takes about a minute.

    The new kubelet registers its Node with the taint `node.cloudprovider.kubernetes.io/uninitialized`, which keeps
    ordinary Pods away. A **node controller** then looks up the VM, adds its instance type and zone as labels, and
    removes the taint.
  predict: {ask: "Which component labels the new Node with its instance type?", pick: part, answer: cloud-controller-manager}
  checks:
  - expect: {apiVersion: v1, kind: Node, status: {conditions: [{type: Ready, status: "True"}]}}
    atLeast: 3
    text: Three nodes are ready
    why: "Ready nodes: {count} of 3."
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 5}, status: {readyReplicas: 5}}
    text: Five web Pods are ready
    why: "Ready Pods: {readyReplicas} of 5."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 5}, status: {readyReplicas: 4}}}
    text: "Speed up the clock while the VM boots. Look for TriggeredScaleUp in `kubectl events`{run}"
  - {after: 60s, text: "The cluster autoscaler reacts to Pods that can't be scheduled, not to CPU usage."}
  solution: [kubectl scale deployment web --replicas=5]
- name: without
  view: {diagram: inside-cloud}
  text: |
    # Stop the cloud controller manager

    Stop its process, then create a third Service:

    - `Unplug cloud-controller-manager`{do}
    - `kubectl expose deployment web --name=second --port=80 --type=LoadBalancer`{run}
    - `kubectl describe service second`{run}

    The Service works inside the cluster, but gets no external address and no events. The existing load balancers keep
    working, because they run at the provider. Leave the component stopped for the next step.
  checks:
  - part: {name: cloud-controller-manager, is: stopped}
    text: The cloud controller manager is stopped
    why: The cloud controller manager is still running.
  - expect:
      apiVersion: v1
      kind: Service
      metadata: {name: second}
      spec: {type: LoadBalancer, ports: [{port: 80}]}
      status: {loadBalancer: {ingress: null}}
    hold: 20s
    text: second stays without an external address
  hints:
  - {after: 60s, text: "Stop the component first. If `second` already has an address, click **Reset step**."}
  solution:
  - {fail: {component: cloud-controller-manager}}
  - kubectl expose deployment web --name=second --port=80 --type=LoadBalancer
- name: diagnose
  hideDiagnosis: true
  text: |
    # Diagnose: a Service that won't go away

    The `api` Service is no longer needed, but deleting it doesn't seem to work:

    - `kubectl delete service api --wait=false`{run}
    - `kubectl get services`{run}

    Find out what holds it back. Finish the deletion without leaving a load balancer behind at the provider.
  checks:
  - expect: {apiVersion: v1, kind: Service, metadata: {name: api}}
    atLeast: 0
    atMost: 0
    text: The api Service is gone
    why: The Service still exists.
  - part: {name: cloud-controller-manager, is: running}
    text: Load balancers can be cleaned up
    why: Nothing is calling the provider's API.
  hints:
  - {after: 60s, text: "What keeps a deleted object in the API? Read the metadata: `kubectl get service api -o yaml`{run}"}
  - {after: 120s, text: "The service controller removes that finalizer after it deletes the load balancer: `Plug in cloud-controller-manager`{do}"}
  - when: {ran: kubectl patch}
    text: Removing the finalizer by hand leaves the load balancer behind. Click **Reset step** and let its controller do the work.
  solution:
  - kubectl delete service api --wait=false
  - {mend: {component: cloud-controller-manager}}
  alternatives:
  - [{mend: {component: cloud-controller-manager}}, kubectl delete service api]
  wrong:
  - run: "kubectl delete service api --wait=false; kubectl patch service api --type=merge -p '{\"metadata\":{\"finalizers\":null}}'"
    hint: Removing the finalizer
  quiz:
    ask: What if you had removed the finalizer by hand while the controller was down?
    options:
    - The API server would have put the finalizer back.
    - The provider would have noticed and cleaned up.
    - You'd keep paying for an orphaned load balancer.
    answer: 2
    explain:
    - The API server deletes the object as soon as its last finalizer is removed.
    - The provider doesn't watch your cluster, and only acts on API calls.
    - With the Service gone, nothing in the cluster records that the load balancer exists.
- name: clean
  view: {diagram: inside-cloud}
  text: |
    # Your turn: release the load balancers

    Load balancers cost money, and they can outlive a deleted cluster. Before you tear this one down, find every Service
    that still has a load balancer and release them all. Keep the `web` Deployment running.
  checks:
  - expect: {apiVersion: v1, kind: Service, spec: {type: LoadBalancer}}
    atLeast: 0
    atMost: 0
    text: No Service has a load balancer
    why: "Services of type LoadBalancer: {count}."
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: {$atLeast: 1}}}
    keep: true
    text: The web Deployment is still running
  hints:
  - {after: 60s, text: "Read the TYPE column: `kubectl get services -A`{run}"}
  - {after: 120s, text: "Delete those Services, or change their type to ClusterIP."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 0}}}
    text: A load balancer belongs to the Service, and costs the same with no Pods behind it.
  solution: [kubectl delete service web second]
  alternatives:
  - ["kubectl patch service web second -p '{\"spec\":{\"type\":\"ClusterIP\"}}'"]
  wrong:
  - {run: kubectl scale deployment web --replicas=0, hint: A load balancer belongs}
next: |
  # Recap

  - The **cloud controller manager** connects the cluster to a cloud provider's API.
  - Its **service controller** provisions load balancers, and uses a **finalizer** to clean them up.
  - Its **node controller** initializes new Nodes. Nodes whose VMs no longer exist are deleted.
  - The **cluster autoscaler** adds VMs, and CSI drivers provide volumes. Both are separate from the cloud controller manager.

  When an external IP stays pending, read the Service's events. An error comes from the provider, such as a quota or a
  missing permission. No events at all means that no controller is handling the Service.

  On a real EKS cluster, load balancers are usually managed by the AWS Load Balancer Controller, which has its own
  annotations.

  In the Kubernetes documentation:

  - [Cloud Controller Manager](https://kubernetes.io/docs/concepts/architecture/cloud-controller/)
  - [Create an External Load Balancer](https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/)
  - [Node Autoscaling](https://kubernetes.io/docs/concepts/cluster-administration/node-autoscaling/)
