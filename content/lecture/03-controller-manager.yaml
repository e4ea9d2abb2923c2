apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: controller-manager, title: Controller manager}
cluster: {nodes: 1, provider: none, addons: []}
view: {diagram: inside-controllers}
# The ReplicaSet adopts these Pods, so that the commands can name them.
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: {name: web-a, labels: {app: web}}
  spec:
    containers: [{name: web, image: "nginx:1.27"}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: web-b, labels: {app: web}}
  spec:
    containers: [{name: web, image: "nginx:1.27"}]
  ---
  apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: web}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        containers: [{name: web, image: "nginx:1.27"}]
scene:
  group: Control plane
  notes: |
    The controller manager is one process that runs dozens of controllers. Each is a loop: read the
    desired state, compare it with the current state, and act on the difference. That's called reconciling.

    The ReplicaSet controller counts Pods. Why one is missing doesn't matter: whether you scale up or
    delete a Pod, the controller does the same thing. It creates a Pod object and leaves the rest to the
    scheduler and a kubelet. In practice, a Deployment manages the ReplicaSet for you.

    While the controller manager is stopped, the API server still accepts changes, but these controllers
    don't act on them. Once they run again, they compare the two states and catch up.
  question: What happens if you delete a Pod while the controller manager is stopped?
  answer: The Pod is deleted, and it isn't replaced until the controller manager runs again.
  choices:
  - {text: The command fails, why: "The API server handles the command, and it's still running."}
  - {text: The kubelet replaces the Pod, why: "The kubelet restarts containers, but it doesn't replace a ReplicaSet's Pods."}
  - {text: The Pod stays missing, right: true, why: The Pod stays missing until the controller runs and compares again.}
  docs: https://kubernetes.io/docs/concepts/architecture/controller/
  chapter:
    title: The controller manager
    summary: >-
      Controllers compare what you asked for with what exists, and act on the difference, over and over.
    intro: >-
      A script that starts two servers is finished once they've started. If one disappears next week, the script will
      never know. Kubernetes does notice, and the mechanism is simple enough to fit in one picture.
    outro: >-
      The pattern isn't limited to built-in objects. You can add your own kind of object, such as a database, along
      with a controller for it. That combination is called an **operator**.
    lesson: controller-manager
    task:
      text: >-
        The controller manager is still stopped. Get exactly five `web` Pods running.
      hint: >-
        Drag the slider to 5, and notice that only the number changes. **Plug in** starts the controller manager
        again.
      checks:
      - expect: {kind: ReplicaSet, metadata: {name: web}, spec: {replicas: 5}}
      - {expect: {kind: Pod, metadata: {deletionTimestamp: null}, status: {containerStatuses: [{ready: true}]}}, atLeast: 5, atMost: 5}
      hints:
      - when:
          all:
          - component: {name: kube-controller-manager, is: stopped}
          - expect: {kind: ReplicaSet, metadata: {name: web}, spec: {replicas: 5}}
        text: >-
          The ReplicaSet asks for five Pods, but that's only a record. No controller acts on it while the controller
          manager is stopped.
      - when:
          all:
          - component: {name: kube-controller-manager, is: running}
          - expect: {kind: ReplicaSet, metadata: {name: web}, spec: {replicas: {$not: 5}}}
        text: >-
          The controller manager is running, but it aims for the number in the ReplicaSet, and that isn't five.
      - when:
          all:
          - component: {name: kube-controller-manager, is: stopped}
          - ran: kubectl delete pod
        text: >-
          Deleting a Pod doesn't wake the controller. Nothing is replaced while the controller manager is stopped.
      - when:
          all:
          - component: {name: kube-controller-manager, is: stopped}
          - expect: {kind: ReplicaSet, metadata: {name: web}, spec: {replicas: {$not: 3}}}
        text: >-
          You changed the number, but not to five. No controller acts on it either, because the controller manager is
          stopped.
      success: >-
        The controller didn't need to know what happened while it was stopped. It counted the Pods, compared that with
        the desired number, and made up the difference.
      solution:
      - kubectl scale replicaset web --replicas=5
      - {fix: {component: kube-controller-manager}}
      wrong:
      - run: kubectl scale replicaset web --replicas=5
        reply: The ReplicaSet asks for five
      - run:
        - {fix: {component: kube-controller-manager}}
        reply: The controller manager is running
      - run: kubectl delete pod web-dbjjc
        reply: Deleting a Pod
      - run: kubectl scale replicaset web --replicas=4
        reply: You changed the number
  steps:
  - name: Scale up
    text: A controller finds two Pods where four are desired, and creates two more.
    stages:
    - text: This [ReplicaSet](replicaset/default/web) asks for two [Pods](pod/default/*). It's only data, so something has to act on it.
      passage: >-
        This [ReplicaSet](replicaset/default/web), the object that a Deployment uses to keep identical Pods running,
        asks for two [Pods](pod/default/*). But a ReplicaSet is only a record, which the API server stores like any
        other object. Some program has to read it and do the work.
      checks:
      - expect: {kind: ReplicaSet, metadata: {name: web}, status: {replicas: 2, readyReplicas: 2}}
    - text: "A controller does that in a loop: it [watches](part/kube-controller-manager#watch) for changes, [compares](part/kube-controller-manager#compare) and [acts](part/kube-controller-manager#act)."
      passage: >-
        That program is a **controller**. It [watches](part/kube-controller-manager#watch) for changes, and puts the
        name of each affected ReplicaSet in a queue. For each name, it
        [compares](part/kube-controller-manager#compare) the desired state with the current one, and
        [acts](part/kube-controller-manager#act) on any difference, which is called **reconciling**.
      show: ["part/kube-controller-manager#*", controller/replicaset-controller, part/kube-apiserver]
    - text: Ask for [four replicas](replicaset/default/web). The controller [compares](part/kube-controller-manager#compar*), and finds only [two Pods](pod/default/*).
      passage: >-
        You ask for [four replicas](replicaset/default/web). Your command changes one number in the record, and that
        wakes the controller. It counts [two Pods](pod/default/*) where four are desired, so its
        [comparison](part/kube-controller-manager#compar*) finds two too few.
      show: ["part/kube-controller-manager#*", pod/default/*]
      decision: 5
      point: "part/kube-controller-manager#compare '2'"
      timeline:
      - {at: 500ms, run: kubectl scale replicaset web --replicas=4}
      duration: 2s
      pause: true
      checks:
      - history: {event: Added, kind: Pod, selector: app=web, atLeast: 2}
    - text: The controller [acts](part/kube-controller-manager#act) on the [difference](part/kube-controller-manager#comparison), and creates [two Pods](pod/default/web-?????).
      passage: >-
        The controller [acts](part/kube-controller-manager#act) by asking the API server to create
        [two Pods](pod/default/web-?????). Its part ends there. The scheduler picks a node for each, and that node's
        agent, the kubelet, starts the containers.
      show: ["part/kube-controller-manager#*", part/kube-apiserver]
      point: "part/kube-controller-manager#act '2'"
      pause: true
    - text: Then the controller [compares](part/kube-controller-manager#compar*) again. With [four Pods](pod/default/*), as desired, it has [nothing to do](part/kube-controller-manager#act).
      passage: >-
        The new Pods are changes too, so the loop runs again. This time the controller counts
        [four of four](pod/default/*), and has [nothing to do](part/kube-controller-manager#act) but report that in
        the ReplicaSet's status.
      show: ["part/kube-controller-manager#*", part/kube-apiserver]
      point: "part/kube-controller-manager#compare '4'"
      duration: 2s
      checks:
      - expect: {kind: ReplicaSet, metadata: {name: web}, status: {replicas: 4, readyReplicas: 4}}
  - name: Delete
    text: Delete a Pod, and the same loop creates a replacement.
    stages:
    - text: Delete one of the [Pods](pod/default/*), and the same [comparison](part/kube-controller-manager#compar*) finds one too few for the [ReplicaSet](replicaset/default/web).
      show: ["part/kube-controller-manager#*", pod/default/*]
      decision: 5
      point: "part/kube-controller-manager#compare '1'"
      timeline:
      - {at: 500ms, run: kubectl delete pod web-a}
      duration: 2800ms
      pause: true
      checks:
      - history: {event: Deleted, kind: Pod, name: web-a}
      - history: {event: Added, kind: Pod, selector: app=web}
    - text: Whenever [a Pod is missing](part/kube-controller-manager#comparison), the controller [creates](part/kube-controller-manager#act) one. Now there are [four](pod/default/*) again.
      passage: >-
        Now you delete the Pod `web-a`. The controller finds [one too few](part/kube-controller-manager#comparison),
        and [creates](part/kube-controller-manager#act) one. It needs no special code for repairs, because a lost Pod
        and a higher replica count look the same when you count.
      show: ["part/kube-controller-manager#*", replicaset/default/web]
      point: "part/kube-controller-manager#act '1'"
      checks:
      - expect: {kind: ReplicaSet, metadata: {name: web}, status: {replicas: 4, readyReplicas: 4}}
  - name: Scale down
    text: Ask for three replicas, and the controller deletes the extra Pod.
    stages:
    - text: Ask for three [Pods](pod/default/*). Now there is [one too many](part/kube-controller-manager#compar*), and the controller [deletes](part/kube-controller-manager#act) it.
      passage: >-
        Ask for three, and there is [one too many](part/kube-controller-manager#compar*), so the controller
        [deletes](part/kube-controller-manager#act) a Pod. Deployments, Jobs and StatefulSets each have a controller
        like this. Dozens of controllers run together in one process, the **controller manager**.
      show: ["part/kube-controller-manager#*", replicaset/default/web]
      point: "part/kube-controller-manager#act '1'"
      timeline:
      - {at: 500ms, run: kubectl scale replicaset web --replicas=3}
      duration: 2800ms
      checks:
      - history: {event: Deleted, kind: Pod, selector: app=web}
      - expect: {kind: ReplicaSet, metadata: {name: web}, status: {replicas: 3, readyReplicas: 3}}
    - prediction: ask
      text: What happens if you delete [web-b](pod/default/web-b) while the controller manager is stopped?
      show: [all]
      duration: 500ms
  - name: Stopped
    failure: true
    text: Without the controller manager, a deleted Pod isn't replaced.
    stages:
    - text: The [controller manager](part/kube-controller-manager) is the process that runs these loops. They all stop with it.
      show: [part/kube-apiserver]
      timeline:
      - {at: 500ms, fail: {component: kube-controller-manager}}
      duration: 2s
      checks:
      - component: {name: kube-controller-manager, is: stopped}
    - text: Delete web-b, and [nothing replaces it](box 'missing'). The [ReplicaSet](replicaset/default/web) asks for three Pods, but has [two](pod/default/*).
      passage: >-
        You stop that process, and delete `web-b`. The command succeeds, and the [other two Pods](pod/default/*) keep
        running, but [nothing replaces the third](box 'missing'). The [ReplicaSet](replicaset/default/web) still asks
        for three, with no controller to read it.
      show: [part/kube-controller-manager, part/kube-apiserver]
      point: "'missing'"
      timeline:
      - {at: 500ms, run: kubectl delete pod web-b}
      duration: 4s
      checks:
      - history: {event: Deleted, kind: Pod, name: web-b}
      - expect: {kind: ReplicaSet, metadata: {name: web}, spec: {replicas: 3}}
      - expect: {kind: Pod, metadata: {labels: {app: web}}}
        atLeast: 2
        atMost: 2
    - prediction: answer
      text: The Pod stays [missing](box 'missing') until the controller runs and compares again.
      show: [part/kube-controller-manager, part/kube-apiserver]
      point: "'missing'"
