apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: cluster
  title: The components of a cluster
  minutes: 20
  concepts: [Control plane, Node, Pod, Add-on]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 3
manifests: |
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
    labels: {app: client}
  spec:
    terminationGracePeriodSeconds: 1
    containers:
    - name: client
      image: busybox:1.36
      command: [sh, -c, "while true; do wget -q -O /dev/null http://web/; sleep 1; done"]
view: {diagram: cluster}
glossary:
  control plane: The components that store the desired state and decide what runs where.
  nodes: The physical or virtual machines that run Pods.
  desired state: What you want the cluster to run, as written in the spec of its objects.
  kubelet: The agent on each node that runs the Pods assigned to that node.
  container runtime: The software that pulls images and runs containers, such as containerd or CRI-O.
  etcd: The key-value store that holds every API object.
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - name: nginx
            image: nginx:1.27
  worker.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: worker
    spec:
      replicas: 1
      selector:
        matchLabels: {app: worker}
      template:
        metadata:
          labels: {app: worker}
        spec:
          schedulerName: batch-scheduler
          containers:
          - name: worker
            image: nginx:1.27
steps:
- name: ask
  text: |
    # Declare the desired state

    When a cluster misbehaves, you need to know which component does what. In this lesson you stop them one at a time
    and see what breaks.

    A cluster has two halves: the **control plane** at the top of the diagram makes decisions, and the **nodes** below
    it run Pods. Kubernetes is declarative. You describe the **desired state**, and the components work toward it:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3 # (1)
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec: # (2)
          containers:
          - name: nginx
            image: nginx:1.27 # (3)
    ```

    1. The controller manager keeps this many Pods.
    2. The Pod spec names no node, so the scheduler picks one.
    3. The kubelet on that node has this image pulled and started.

    Make your prediction, then apply the manifest:

    - `kubectl apply -f web.yaml`{run}
  predict: {ask: "Which component receives your manifest first?", pick: part, answer: kube-apiserver}
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}
    text: Three web Pods are ready
    why: "Ready Pods: {readyReplicas} of 3."
  hints:
  - {after: 60s, text: "The manifest is already saved as `web.yaml`. Click the command to run it in the terminal."}
  solution: [kubectl apply -f web.yaml]
- name: nodes
  text: |
    # Node components and add-ons

    On each node, the **kubelet** runs the Pods assigned to it and **kube-proxy** routes Service traffic. The rest
    plugs in through three standard interfaces:

    - **CRI**, the Container Runtime Interface, connects the kubelet to a **container runtime**.
    - **CNI**, the Container Network Interface, lets a network plugin give each Pod an IP address.
    - **CSI**, the Container Storage Interface, lets a driver provide volumes.

    The last column shows this cluster's container runtime:

    - `kubectl get nodes -o wide`{run}

    **Add-ons** provide cluster features and run as ordinary Pods. Your turn: find the Deployment of the DNS add-on and
    scale it to three replicas.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: coredns, namespace: kube-system}
      spec: {replicas: 3}
      status: {readyReplicas: 3}
    text: The DNS add-on has three ready Pods
    why: "Ready Pods: {readyReplicas} of 3."
  hints:
  - {after: 60s, text: "Is the add-on in the `default` namespace? The `-A` flag lists objects in all namespaces."}
  - {after: 120s, text: "Note the namespace and the name, then use `kubectl scale`: `kubectl get deployments -A`{run}"}
  - when: {ran: kubectl scale}
    after: 30s
    text: "If the Deployment wasn't found, add its namespace with `-n`."
  solution: [kubectl scale deployment coredns -n kube-system --replicas=3]
  alternatives:
  - ["kubectl patch deployment coredns -n kube-system -p '{\"spec\":{\"replicas\":3}}'"]
  wrong:
  - {run: kubectl scale deployment coredns --replicas=3, hint: If the Deployment wasn't found}
- name: scheduler
  text: |
    # Stop the scheduler

    The **scheduler** assigns each new Pod to a node. In Orrery, Unplug stops a component's process. Stop the scheduler,
    add two replicas, and read the STATUS and NODE columns:

    - `Unplug kube-scheduler`{do}
    - `kubectl scale deployment web --replicas=5`{run}
    - `kubectl get pods -o wide`{run}
  checks:
  - part: {name: kube-scheduler, is: stopped}
    text: The scheduler is stopped
    why: The scheduler is still running.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, status: {phase: Pending}}
    atLeast: 2
    hold: 5s
    text: Two new Pods stay Pending
    why: "Pending Pods: {count} of 2."
  - request: {get: "http://web/", from: app=client, times: 3}
    keep: true
    text: The existing Pods still respond
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 5}}
    text: web has five desired replicas
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 5}}}
    text: The scheduler was still running and assigned both Pods. Stop it, then scale to seven replicas.
  - {after: 60s, text: "The order matters: stop the scheduler before you scale."}
  solution:
  - {fail: {component: kube-scheduler}}
  - kubectl scale deployment web --replicas=5
  wrong:
  - {run: kubectl scale deployment web --replicas=5, hint: The scheduler was still running}
  quiz:
    ask: The scheduler is down. Why do the two new Pods exist at all?
    options:
    - The kubelets created them and are waiting for approval.
    - A controller created them; only a node is missing.
    - kubectl created them when you ran the scale command.
    answer: 1
    explain:
    - A kubelet doesn't see a Pod until that Pod is assigned to its node.
    - The ReplicaSet controller creates Pod objects, and the scheduler only assigns them to nodes.
    - kubectl changed only the Deployment's replica count.
- name: scheduler-back
  text: |
    # Start the scheduler again

    - `Plug in kube-scheduler`{do}

    You don't have to repeat your command. Components don't send each other orders. Each one watches the API for work,
    so the scheduler finds the Pods that have no node as soon as it starts.
  checks:
  - part: {name: kube-scheduler, is: running}
    text: The scheduler is running
    why: The scheduler is still stopped.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, status: {phase: Pending}}
    atLeast: 0
    atMost: 0
    hold: 2s
    text: No web Pod is Pending
    why: "Pending Pods: {count}."
  hints:
  - {after: 45s, text: "Start the scheduler, then watch the Pending Pods get a node in the diagram."}
  solution: [{mend: {component: kube-scheduler}}]
- name: controllers
  text: |
    # Stop the controller manager

    The **controller manager** runs the controllers that compare the current state with the desired state and correct
    any difference. Stop it, then delete the `web` Pods:

    - `Unplug kube-controller-manager`{do}
    - `kubectl delete pod -l app=web --wait=false`{run}
    - `kubectl get deployments,pods`{run}

    The Pods aren't replaced. The Deployment even reports them as ready, because a controller writes that status, too.
  checks:
  - part: {name: kube-controller-manager, is: stopped}
    text: The controller manager is stopped
    why: The controller manager is still running.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}}
    atLeast: 0
    atMost: 4
    hold: 10s
    text: Deleted Pods aren't replaced
    why: "Existing web Pods: {count}."
  hints:
  - when: {history: {event: Added, kind: Pod, selector: app=web}}
    text: The controller manager was still running and replaced the Pods. Stop it, then delete them again.
  - {after: 60s, text: "Stop the controller manager first. The check passes once Pods have been missing for ten seconds."}
  solution:
  - {fail: {component: kube-controller-manager}}
  - kubectl delete pod -l app=web --wait=false
  wrong:
  - {run: kubectl delete pod -l app=web --wait=false, hint: The controller manager was still running}
- name: controllers-back
  text: |
    # Let the controllers catch up

    The desired state hasn't changed. Start the controller manager and watch the whole chain: a controller creates the
    Pods, the scheduler assigns them, and the kubelets start their containers.

    - `Plug in kube-controller-manager`{do}
    - `kubectl get pods -o wide`{run}
  checks:
  - part: {name: kube-controller-manager, is: running}
    text: The controller manager is running
    why: The controller manager is still stopped.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, status: {phase: Running}}
    atLeast: 5
    hold: 2s
    text: Five web Pods are running
    why: "Running Pods: {count} of 5."
  hints:
  - {after: 45s, text: "Starting the controller manager is enough. The Deployment still has its replica count."}
  solution: [{mend: {component: kube-controller-manager}}]
- name: api-server
  text: |
    # Stop the API server

    kubectl, the scheduler, the controllers and the kubelets all talk to the **API server**. Only the API server talks
    to **etcd**, the database that stores every object.

    - `Unplug kube-apiserver`{do}
    - `kubectl get pods`{run}

    kubectl's connection is refused. Now look at the `client` Pod in the diagram: do its requests still reach `web`?
  checks:
  - part: {name: kube-apiserver, is: stopped}
    text: The API server is stopped
    why: The API server is still running.
  - request: {get: "http://web/", from: app=client, times: 3}
    keep: true
    text: The client still reaches web
  hints:
  - {after: 60s, text: "The kubectl command is meant to fail here. Stop the API server first."}
  solution:
  - {fail: {component: kube-apiserver}}
  - kubectl get pods
  quiz:
    ask: What stops working while the API server is down?
    options:
    - Sending requests to running Pods through a Service
    - Restarting a container that has crashed
    - Replacing the Pods of a node that has failed
    answer: 2
    explain:
    - The iptables rules on each node stay in place, and application traffic doesn't pass through the API server.
    - The kubelet already knows its Pods and restarts their containers on its own.
    - Creating and scheduling a replacement Pod are both API requests.
- name: api-server-back
  text: |
    # Your turn: change the desired state

    - `Plug in kube-apiserver`{do}

    Nothing was lost, because the API server keeps no state of its own. Every object is in etcd, which never stopped.

    Now reduce `web` to two Pods, for good. Try it the declarative way: open the manifest with `nano web.yaml`{run},
    change it, and click **Apply**.
  checks:
  - part: {name: kube-apiserver, is: running}
    text: The API server is running
    why: The API server is still stopped.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {replicas: 2}
      status: {replicas: 2, readyReplicas: 2}
    hold: 2s
    text: web has two Pods
    why: "Desired: {spec.replicas}. Current: {status.replicas}."
  hints:
  - when: {ran: kubectl delete pod}
    text: Deleting Pods doesn't change the desired state, so the controller replaces them.
  - {after: 90s, text: "Which field says how many Pods you want? Look under `spec`."}
  solution:
  - {mend: {component: kube-apiserver}}
  - apply: |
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
            containers:
            - name: nginx
              image: nginx:1.27
  alternatives:
  - [{mend: {component: kube-apiserver}}, kubectl scale deployment web --replicas=2]
  wrong:
  - {run: kubectl delete pod -l app=web --wait=false, hint: Deleting Pods doesn't}
- name: diagnose
  hideDiagnosis: true
  text: |
    # Diagnose: a Pod that never starts

    A colleague copied this Deployment from another cluster. Every component is running, but its Pod doesn't start:

    - `kubectl apply -f worker.yaml`{run}
    - `kubectl get pods -l app=worker -o wide`{run}

    You've seen this symptom before. Work out which link in the chain is missing, then fix the Deployment.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: worker}
      status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}
    text: The worker Pod is ready
    why: No worker Pod is ready yet.
  hints:
  - {after: 60s, text: "The Pod exists but has no node. Which component should have acted?"}
  - {after: 120s, text: "No events means that no scheduler has tried: `kubectl describe pod -l app=worker`{run}"}
  - {after: 180s, text: "`schedulerName` names a scheduler that this cluster doesn't run. Remove the field to use the default one."}
  - when: {ran: kubectl delete pod}
    text: The replacement Pod comes from the same template, so it has the same problem.
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: worker
      spec:
        replicas: 1
        selector:
          matchLabels: {app: worker}
        template:
          metadata:
            labels: {app: worker}
          spec:
            containers:
            - name: worker
              image: nginx:1.27
  alternatives:
  - ["sed s/batch-scheduler/default-scheduler/ worker.yaml | kubectl apply -f -"]
  wrong:
  - {run: kubectl apply -f worker.yaml; sleep 2; kubectl delete pod -l app=worker, hint: The replacement Pod}
next: |
  # Recap

  - The **control plane** consists of the API server, **etcd**, the scheduler and the controller manager.
  - **Nodes** run the **kubelet**, a **container runtime** and usually kube-proxy. Runtimes, networks and storage plug
    in through CRI, CNI and CSI.
  - Running Pods survive a control plane outage, but the cluster can't change or replace them.

  The symptom points to the component:

  1. kubectl can't connect: the API server.
  2. No Pod is created, and there are no events: the controller manager.
  3. A Pod is Pending with no node and no events: the scheduler.
  4. A Pod has a node but doesn't start: that node's kubelet or container runtime.

  The control plane here is hidden from kubectl, as on a managed service. With kubeadm, it runs as static Pods in
  `kube-system`. To practice installing with kubeadm or upgrading, you need a real cluster.

  In the Kubernetes documentation:

  - [Kubernetes Components](https://kubernetes.io/docs/concepts/overview/components/)
  - [Cluster Architecture](https://kubernetes.io/docs/concepts/architecture/)

  Now try a node failure: `Power off node-1`{do}. Its Pods are replaced on other nodes, but only after about six minutes.
