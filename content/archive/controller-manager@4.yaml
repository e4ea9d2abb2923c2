apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: controller-manager
  title: "The controller manager: control loops and owners"
  minutes: 18
  concepts: [Controller, ReplicaSet, Owner reference, Garbage collection, Leader election]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 6
manifests: |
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
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
view: {diagram: cluster}
glossary:
  control loop: A loop that repeatedly compares the current state with the desired state and acts on the difference.
  reconciles: Changes the current state to match the desired state.
  leader election: The way several replicas of a component agree, through a Lease, on which one is active.
  owner reference: A metadata entry that names the object that this object depends on.
  garbage collector: The controller that deletes objects whose owners no longer exist.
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
          terminationGracePeriodSeconds: 2
          containers:
          - name: nginx
            image: nginx:1.28
  cache.yaml: |
    apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      name: cache
    spec:
      # Add replicas, selector and template.
  debug.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: debug
      labels: {app: cache}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: shell
        image: busybox:1.36
        command: [sleep, "86400"]
steps:
- name: chain
  view: {diagram: inside-controllers}
  text: |
    # A chain of controllers

    The API server only stores objects. Acting on them is the job of controllers. A controller is a **control loop**: it
    compares the current state with the desired state and **reconciles** the two. The controller manager runs dozens of
    them in one process. The diagram shows one pass of one loop, and you can click a controller to see its loop.

    `web.yaml` updates the running Deployment, which takes two controllers:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3 # (1)
      selector:
        matchLabels: {app: web}
      template: # (2)
        metadata:
          labels: {app: web}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: nginx
            image: nginx:1.28
    ```

    1. The ReplicaSet controller creates and deletes Pods until each ReplicaSet has its replica count.
    2. The Deployment controller creates a ReplicaSet for each new Pod template, and shifts the replicas to it.

    Apply it, then read the FROM column of the events to see which controller did what:

    - `kubectl apply -f web.yaml`{run}
    - `kubectl get events --sort-by=.lastTimestamp -o custom-columns=FROM:.source.component,MESSAGE:.message | grep -E 'FROM|controller +(Scaled|Created|Deleted)'`{run}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{image: "nginx:1.28"}]}}}
      status: {updatedReplicas: 3, readyReplicas: 3, replicas: 3}
    hold: 2s
    text: Three Pods run the new image
    why: "Updated Pods: {updatedReplicas} of 3."
  hints:
  - {after: 60s, text: "After you apply the file, follow the rollout with `kubectl get replicasets`{run}"}
  solution: [kubectl apply -f web.yaml]
  quiz:
    ask: Which component created the new Pod objects?
    options:
    - The Deployment controller
    - The ReplicaSet controller
    - The kubelets on the three nodes
    answer: 1
    explain:
    - The Deployment controller only creates and scales ReplicaSets.
    - The ReplicaSet controller creates each Pod from the template and records an event for it.
    - A kubelet starts containers for Pods that already exist.
- name: away
  view: {diagram: inside-controllers}
  text: |
    # Scale with no controller running

    Stop the controller manager's process, then change your mind twice:

    - `Unplug kube-controller-manager`{do}
    - `kubectl scale deployment web --replicas=10`{run}
    - `kubectl scale deployment web --replicas=6`{run}
    - `kubectl get deployments,replicasets`{run}

    Both commands report "scaled", but only the Deployment's `spec` changed. In the diagram, the ReplicaSet and its Pods
    stay as they were.
  checks:
  - part: {name: kube-controller-manager, is: stopped}
    text: The controller manager is stopped
    why: The controller manager is still running.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 6}, status: {replicas: 3}}
    hold: 5s
    text: Six Pods are desired and three exist
    why: "Desired: {spec.replicas}. Current: {status.replicas}."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {replicas: 6}}}
    text: The controller manager was still running. Click **Reset step**, and stop it before you scale.
  - {after: 60s, text: "Stop the controller manager first, and finish with six replicas."}
  solution:
  - {fail: {component: kube-controller-manager}}
  - kubectl scale deployment web --replicas=10
  - kubectl scale deployment web --replicas=6
  wrong:
  - {run: kubectl scale deployment web --replicas=6, hint: The controller manager was still running}
  quiz:
    ask: What will the controllers do when they start again?
    options:
    - Scale to ten Pods, and then back to six
    - Stay at three Pods until the next change
    - Scale straight from three Pods to six Pods
    answer: 2
    explain:
    - There's no queue of commands to replay.
    - A controller reconciles every object when it starts, whether or not it saw a change.
    - Controllers are level-triggered, so they act on the state as it is now.
- name: back
  view: {diagram: inside-controllers}
  text: |
    # Restart and leader election

    - `Plug in kube-controller-manager`{do}

    The diagram shows the ReplicaSet controller's next comparison: six Pods are desired, and three exist.

    Because a controller can start from the stored state at any time, another replica can take over from it. Production
    clusters run several controller managers and use **leader election** to keep only one active. The leader keeps
    renewing a Lease in `kube-system`. If it stops for 15 seconds, by default, a standby takes over. Schedulers do the same.

    This cluster has a single replica, which is why you caused an outage.
  checks:
  - part: {name: kube-controller-manager, is: running}
    text: The controller manager is running
    why: The controller manager is still stopped.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 6}}
    hold: 2s
    text: Six web Pods are ready
    why: "Ready Pods: {readyReplicas} of 6."
  hints:
  - {after: 45s, text: "You don't need to scale again. Starting the controller manager is enough."}
  solution: [{mend: {component: kube-controller-manager}}]
- name: write
  view: {diagram: inside-controllers}
  text: |
    # Your turn: write a ReplicaSet

    You'd normally use a Deployment, but a bare ReplicaSet lets you study one controller alone. Open the skeleton with
    `nano cache.yaml`{run}, complete it, and click **Apply**. The ReplicaSet must:

    - be named `cache` and keep two Pods running
    - run the image `redis:7`
    - select its Pods by one label, `app: cache`
  checks:
  - expect:
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: cache}
      spec: {replicas: 2, selector: {matchLabels: {$exactly: {app: cache}}}, template: {spec: {containers: [{image: "redis:7"}]}}}
      status: {readyReplicas: 2}
    text: The cache ReplicaSet has two ready Pods
    why: No ReplicaSet named cache has two ready redis:7 Pods with that selector.
  hints:
  - {after: 90s, text: "How does a ReplicaSet's `spec` differ from a Deployment's? Compare `kubectl explain replicaset.spec`{run} with `cat web.yaml`{run}"}
  - {after: 180s, text: "You need `replicas`, `selector.matchLabels` and `template`. The template's labels must match the selector."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cache}}}
    text: That's a Deployment, which names and manages its own ReplicaSets. Delete it and use the kind ReplicaSet.
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata:
        name: cache
      spec:
        replicas: 2
        selector:
          matchLabels: {app: cache}
        template:
          metadata:
            labels: {app: cache}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: redis
              image: redis:7
  alternatives:
  - ["kubectl create deployment cache --image=redis:7 --replicas=2 --dry-run=client -o yaml | sed -e s/Deployment/ReplicaSet/ -e /strategy/d | kubectl apply -f -"]
  wrong:
  - {run: kubectl create deployment cache --image=redis:7 --replicas=2, hint: That's a Deployment}
- name: diagnose
  hideDiagnosis: true
  text: |
    # Diagnose: the Pod that vanishes

    A colleague wants a Pod for testing the cache. kubectl says "created", but moments later the Pod is gone:

    - `kubectl apply -f debug.yaml`{run}
    - `kubectl get pod debug`{run}

    Find out what deletes it. Then get the `debug` Pod to stay, without changing the ReplicaSet.
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: debug, ownerReferences: null, deletionTimestamp: null}
      status: {phase: Running}
    hold: 5s
    text: The debug Pod keeps running on its own
    why: There is no running, unmanaged Pod named debug.
  - expect: {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: cache}, spec: {replicas: 2}}
    keep: true
    text: cache still has two replicas
    why: The ReplicaSet has been changed.
  hints:
  - {after: 60s, text: "Controllers record what they do. Which object has an event about `debug`? `kubectl events | grep debug`{run}"}
  - {after: 120s, text: "A ReplicaSet adopts every Pod that matches its selector and has no controller. Then it counts them."}
  - {after: 180s, text: "Change `metadata.labels` in `debug.yaml` so that the selector doesn't match."}
  - when: {expect: {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: cache}, spec: {replicas: 3}}}
    text: With three replicas, the ReplicaSet would count debug as a cache Pod. Scale back to two and change the Pod.
  solution:
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: debug
        labels: {app: debug}
      spec:
        terminationGracePeriodSeconds: 1
        containers:
        - name: shell
          image: busybox:1.36
          command: [sleep, "86400"]
  alternatives:
  - [kubectl run debug --image=busybox:1.36 -- sleep 86400]
  wrong:
  - {run: kubectl scale replicaset cache --replicas=3, hint: With three replicas}
- name: owner
  text: |
    # Owner references and garbage collection

    When a controller creates or adopts an object, it adds an **owner reference** to it. Objects that you create, such as
    the Deployment and `debug`, have none:

    - `kubectl get deployments,replicasets,pods -o custom-columns=KIND:.kind,NAME:.metadata.name,OWNER:.metadata.ownerReferences[0].name`{run}

    Another controller, the **garbage collector**, deletes objects whose owners are gone. The result is a cascading
    deletion, from the Deployment to its ReplicaSets to their Pods:

    - `kubectl delete deployment web`{run}
  predict: {ask: "When the Pods are deleted, which component stops their containers?", pick: part, answer: kubelet}
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}}
    atLeast: 0
    atMost: 0
    text: The web Deployment is gone
    why: The Deployment still exists.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}}
    atLeast: 0
    atMost: 0
    text: The web Pods are gone
    why: "Remaining Pods: {count}."
  hints:
  - when: {ran: kubectl delete pod}
    text: The ReplicaSet replaces deleted Pods. Delete the owner at the top of the chain.
  - {after: 60s, text: "You only need to delete one object. The garbage collector does the rest."}
  solution: [kubectl delete deployment web]
  wrong:
  - {run: kubectl delete pods -l app=web --wait=false, hint: The ReplicaSet replaces}
  quiz:
    ask: What would have happened if you had deleted only the Deployment's current ReplicaSet?
    options:
    - The ReplicaSet and its Pods would be recreated.
    - Its Pods would keep running without an owner.
    - The Deployment would be garbage collected with it.
    answer: 0
    explain:
    - The garbage collector deletes the Pods, and the Deployment controller creates the missing ReplicaSet.
    - By default, deletion cascades to dependents.
    - Deletion cascades from owner to dependent, never upward.
- name: orphan
  text: |
    # Your turn: delete only the owner

    Sometimes you need to replace a controller object without interrupting its Pods. Delete the `cache` ReplicaSet, but
    keep both of its Pods running.
  checks:
  - expect: {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: cache}}
    atLeast: 0
    atMost: 0
    text: The cache ReplicaSet is gone
    why: The ReplicaSet still exists.
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: cache}, ownerReferences: null, deletionTimestamp: null, $original: true}
      status: {phase: Running}
    atLeast: 2
    hold: 3s
    text: Two cache Pods run without an owner
    why: "Pods without an owner: {count} of 2."
  hints:
  - {after: 60s, text: "Which flag controls what happens to dependents? `kubectl delete --help`{run}"}
  - {after: 120s, text: "`--cascade` takes `background`, `foreground` or `orphan`."}
  solution: [kubectl delete replicaset cache --cascade=orphan]
  alternatives:
  - [kubectl delete -f cache.yaml --cascade=orphan]
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: cache}}}, atLeast: 0, atMost: 0, hold: 3s}
    text: The deletion cascaded, so the garbage collector deleted the Pods, too.
  wrong:
  - {run: kubectl delete replicaset cache, failed: true}
next: |
  # Recap

  - A controller is a **control loop** that **reconciles** the current state with the desired state. It acts on stored
    objects, not on commands, so it can catch up after an outage.
  - **Leader election** keeps one controller manager active while the others stand by.
  - A ReplicaSet finds Pods by selector, and adopts matching Pods that have no controller.
  - The **garbage collector** follows owner references. `--cascade=orphan` keeps the dependents.

  In the Kubernetes documentation:

  - [Controllers](https://kubernetes.io/docs/concepts/architecture/controller/)
  - [Garbage Collection](https://kubernetes.io/docs/concepts/architecture/garbage-collection/)
  - [Leases](https://kubernetes.io/docs/concepts/architecture/leases/)

  Now create the `cache` ReplicaSet again, and check whether it starts new Pods or adopts the old ones.
