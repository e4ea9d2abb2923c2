apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: self-heal
  title: Self-healing
  minutes: 12
  concepts: [Deployment, ReplicaSet, Pod]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 7
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    labels: {app: web}
  spec:
    replicas: 3
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 5
        containers:
        - name: nginx
          image: nginx:1.27
          ports:
          - containerPort: 80
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
      labels:
        app: web
    spec:
      replicas: 5
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          terminationGracePeriodSeconds: 5
          containers:
          - name: nginx
            image: nginx:1.27
            ports:
            - containerPort: 80
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: shop
      template:
        metadata:
          labels:
            app: shop
        spec:
          terminationGracePeriodSeconds: 5
          containers:
          - name: nginx
            image: ngnix:1.27
glossary:
  cluster: A set of machines, called nodes, on which Kubernetes runs your applications.
  container: An isolated process, started from an image.
  Pod: A group of one or more containers that run on one node and share an IP address and volumes.
  Deployment: An object that declares which Pods to run and how many.
  replicas: Identical Pods created from one template.
  desired state: What you have declared that the cluster should run.
  current state: What is running in the cluster right now.
  controller: A control loop that watches objects and moves the current state toward the desired state.
  ReplicaSet: An object that keeps a given number of identical Pods running.
  manifest: A YAML or JSON file that describes a Kubernetes object.
  image: A package of an application and the files it needs, from which containers are started.
view: {diagram: deployment, focus: deployment/web}
steps:
- name: kill
  text: |
    # Delete the Pods

    Applications crash and machines fail. Kubernetes is built to recover without you. Let's test that on this **cluster**.

    Your application runs in a **container**, an isolated process. Kubernetes runs containers in Pods: a **Pod** is one or
    more containers that share an IP address. The **Deployment** in the diagram, `web`, asks for three identical Pods,
    called **replicas**.

    Click this command to delete all three, and watch the Pods' names in the diagram:

    - `kubectl delete pod -l app=web --wait=false`{run}
  checks:
  - history: {event: Deleted, kind: Pod, selector: app=web, atLeast: 1}
    text: A web Pod was deleted
    why: No Pod has been deleted yet.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      status: {readyReplicas: 3}
    hold: 2s
    keep: true
    text: Three Pods are ready
    why: "{readyReplicas} of 3 are ready."
  hints:
  - {after: 60s, text: "kubectl is the Kubernetes command-line tool. Click the command, or type it in the **Terminal**: `kubectl delete pod -l app=web --wait=false`{run}"}
  solution: ["kubectl delete pod -l app=web --wait=false"]
  quiz:
    ask: Three Pods are running again. Where did they come from?
    options:
    - Kubernetes restarted the Pods that you deleted.
    - Kubernetes created three new Pods.
    - Three spare Pods were waiting on standby.
    answer: 1
    explain:
    - A deleted Pod never comes back, which is why these Pods have different names.
    - The Deployment still asks for three replicas, so Kubernetes replaced the missing Pods.
    - There are no spares, and the new Pods were created only after you deleted the old ones.
- name: scale
  view: {diagram: inside-controllers}
  text: |
    # Change the desired state

    What you just saw is called self-healing. You declare a **desired state**, such as three replicas. A **controller**
    compares it with the **current state** and reconciles the two by creating or deleting Pods. This control loop runs
    for as long as the cluster does. The diagram now shows it, with the two numbers that it last compared in the middle.

    Deleting Pods changed only the current state. Now change the desired state:

    - `kubectl scale deployment web --replicas=5`{run}

    To the controller, this is the same problem as before: there are too few Pods.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {replicas: 5}
      status: {readyReplicas: 5}
    hold: 2s
    text: Five replicas are desired and ready
    why: "Desired: {spec.replicas}. Ready: {readyReplicas}."
  - request: {get: "http://web/", times: 10, status: 200, distinctPods: 2}
    keep: true
    text: web responds to every request
  hints:
  - {after: 60s, text: "The Deployment stores the desired number of Pods, and `--replicas` sets it: `kubectl scale deployment web --replicas=5`{run}"}
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {ownerReferences: null}}}
    text: A Pod that you create yourself has no controller, so nothing would replace it. Change the Deployment's replicas instead.
  solution: ["kubectl scale deployment web --replicas=5"]
  wrong:
  - {run: "kubectl run more --image=nginx:1.27", hint: A Pod that you create}
- name: orphan
  text: |
    # Delete the ReplicaSet

    A Deployment doesn't create Pods directly. It owns a **ReplicaSet**, and the ReplicaSet owns the Pods. The ReplicaSet
    controller is what replaced the Pods you deleted.

    So what happens if you delete the ReplicaSet itself?

    - `kubectl delete replicaset -l app=web --wait=false`{run}

    By default, deleting an object also deletes everything it owns, so all five Pods terminate. But the Deployment has a
    controller too, and it notices that the ReplicaSet is missing.
  checks:
  - history: {event: Deleted, kind: ReplicaSet, selector: app=web, atLeast: 1}
    text: The web ReplicaSet was deleted
    why: The original ReplicaSet still exists.
  - history: {event: Added, kind: ReplicaSet, selector: app=web, atLeast: 1}
    text: A new ReplicaSet exists
    why: No ReplicaSet has been created yet.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      status: {readyReplicas: 5}
    hold: 2s
    keep: true
    text: Five Pods are ready
    why: "{readyReplicas} of 5 are ready."
  hints:
  - {after: 30s, text: "The new ReplicaSet gets the same name as the old one. To tell them apart, compare the AGE column: `kubectl get replicasets`{run}"}
  - {after: 90s, text: "`-l app=web` selects the ReplicaSet by its label, so you don't need its name: `kubectl delete replicaset -l app=web --wait=false`{run}"}
  solution: ["kubectl delete replicaset -l app=web --wait=false"]
  quiz:
    ask: Which of these would not be replaced if you deleted it?
    options:
    - All five web Pods at once
    - The new web ReplicaSet
    - The web Deployment
    answer: 2
    explain:
    - The ReplicaSet controller replaces missing Pods, however many there are.
    - The Deployment controller recreates a missing ReplicaSet every time.
    - Nothing owns the Deployment, so deleting it removes the desired state itself.
- name: manifest
  text: |
    # Your turn: edit the manifest

    Teams usually keep the desired state in a YAML file called a **manifest**, such as `web.yaml`:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
      labels:
        app: web
    spec:
      replicas: 5 # (1)
      selector: # (2)
        matchLabels:
          app: web
      template: # (3)
        metadata:
          labels:
            app: web
        spec:
          terminationGracePeriodSeconds: 5
          containers:
          - name: nginx
            image: nginx:1.27 # (4)
            ports:
            - containerPort: 80
    ```

    1. How many Pods should run.
    2. Which Pods to count: those with the label `app: web`.
    3. The template for each new Pod.
    4. The **image** that the container starts from. nginx is a web server.

    Traffic has dropped, and two Pods are enough. Change the file in **Files**, and click **Apply**.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {replicas: 2, template: {spec: {containers: [{image: "nginx:1.27"}]}}}
      status: {replicas: 2, readyReplicas: 2}
    hold: 2s
    text: Two replicas of nginx:1.27 are desired and ready
    why: "Desired: {spec.replicas}. Ready: {readyReplicas}."
  hints:
  - when: {history: {event: Added, kind: Pod, selector: app=web}}
    text: The controller just created a Pod. Deleting Pods doesn't change the desired state, so change the number in the manifest.
  - {after: 60s, text: "Which line of the manifest says how many Pods should run?"}
  - {after: 120s, text: "Change the value of `replicas`. The cluster doesn't see your edit until you click **Apply**."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app: web
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            terminationGracePeriodSeconds: 5
            containers:
            - name: nginx
              image: nginx:1.27
              ports:
              - containerPort: 80
  alternatives:
  - [kubectl scale deployment web --replicas=2]
  wrong:
  - {run: "kubectl delete $(kubectl get pod -l app=web -o name | head -n 3)", hint: The controller just created}
- name: diagnose
  text: |
    # What self-healing can't fix

    A colleague wrote `shop.yaml` to run two more nginx 1.27 Pods. Apply it from the Terminal, wait a few seconds, and list
    the Pods:

    - `kubectl apply -f shop.yaml`{run}
    - `kubectl get pods`{run}

    The `shop` Pods don't start. The STATUS column names the problem, and the cluster's events give the details:

    - `kubectl events --types=Warning`{run}

    Find the cause and get both `shop` Pods running.
  hideDiagnosis: true
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec: {template: {spec: {containers: [{image: "nginx:1.27"}]}}}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
    hold: 2s
    text: Both shop Pods are ready and run nginx 1.27
    why: "Ready: {readyReplicas} of 2. With that version: {updatedReplicas}."
  hints:
  - when: {history: {event: Added, kind: Pod, selector: app=shop, atLeast: 4}}
    text: Replacement Pods come from the Deployment's template. If they fail in the same way, the mistake is in the template.
  - {after: 60s, text: "ErrImagePull and ImagePullBackOff mean that the node can't download the image. Which image is it trying to pull?"}
  - {after: 150s, text: "In `shop.yaml`, check the spelling of `image`. Then click **Apply**."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            terminationGracePeriodSeconds: 5
            containers:
            - name: nginx
              image: nginx:1.27
  alternatives:
  - [kubectl apply -f shop.yaml, kubectl set image deployment/shop nginx=nginx:1.27]
  wrong:
  - {run: "kubectl apply -f shop.yaml && sleep 5 && kubectl delete pod -l app=shop", hint: Replacement Pods come}
  - {run: "kubectl apply -f shop.yaml && kubectl set image deployment/shop nginx=nginx:1.28", rejected: true}
  quiz:
    ask: Why didn't self-healing fix the shop Pods?
    options:
    - The desired state itself was wrong.
    - Kubernetes gives up after one attempt.
    - Only Pods that once ran can be healed.
    answer: 0
    explain:
    - Kubernetes works toward what you declared, and can't know that you meant another image.
    - Kubernetes kept retrying the pull, with longer and longer delays, which is what BackOff means.
    - Controllers treat new and old Pods alike, but any Pod from that template would have failed.
- name: remove
  text: |
    # Remove an application for good

    The shop project is canceled. Remove its Pods so that they don't come back, and leave no `shop` objects behind.
    `web` must keep running.

    To see what exists, run `kubectl get deployments,replicasets,pods`{run}.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}}
    atLeast: 0
    atMost: 0
    text: Nothing asks for shop Pods anymore
    why: The desired state still includes shop.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: shop}}}
    atLeast: 0
    atMost: 0
    hold: 2s
    text: The shop Pods are gone
    why: "Pods left: {count}."
  - request: {get: "http://web/", times: 3}
    keep: true
    text: web responds to every request
  hints:
  - when: {history: {event: Added, kind: Pod, selector: app=shop}}
    text: The Pods were replaced. Which object is at the top of the chain of owners?
  - {after: 90s, text: "Delete the object that holds the desired state. The command has the form `kubectl delete KIND NAME`."}
  solution: [kubectl delete deployment shop]
  alternatives:
  - [kubectl delete -f shop.yaml]
  wrong:
  - {run: kubectl delete replicaset -l app=shop, hint: The Pods were replaced}
next: |
  # Recap

  - A **Pod** runs one or more containers. A deleted Pod is replaced, never restored.
  - A **Deployment** owns a **ReplicaSet**, which owns the Pods.
  - A **controller** keeps reconciling the **current state** with the **desired state**.
  - To make a lasting change, change the desired state. Self-healing can't fix a wrong **manifest**.

  In the Kubernetes documentation:

  - [Kubernetes Self-Healing](https://kubernetes.io/docs/concepts/architecture/self-healing/)
  - [Controllers](https://kubernetes.io/docs/concepts/architecture/controller/)
  - [ReplicaSet](https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/)

  One more experiment: take down a whole node with `Power off node-1`{do}. By default, any Pods on it are replaced after
  about six minutes, so speed up the clock. Then continue with **Your first manifest**.
