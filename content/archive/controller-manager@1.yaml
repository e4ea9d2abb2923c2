apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: controller-manager
  title: The controller manager
  minutes: 6
  concepts: [Controller, ReplicaSet, Owner]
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
steps:
- name: chain
  text: |
    # Two controllers for one wish

    A **controller** is a loop. It reads what you want, looks at what there is, and closes the gap. The controller
    manager runs dozens of them. Each has one task:

    - The Deployment controller makes a **ReplicaSet** for each version of your program.
    - The ReplicaSet controller makes pods until there are enough.

    Give the first one something to do. A new image is a new version:

    - `kubectl set image deployment/web nginx=nginx:1.28`{run}
    - `kubectl get replicasets`{run}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{image: "nginx:1.28"}]}}}
      status: {updatedReplicas: 3, readyReplicas: 3, replicas: 3}
    hold: 2s
    text: Three pods run the new image
    why: "{updatedReplicas} of 3 are new."
  hints:
  - {after: 60s, text: "`kubectl set image deployment/web nginx=nginx:1.28`{run}"}
  solution: [kubectl set image deployment/web nginx=nginx:1.28]
  quiz:
    ask: Who made the new pods?
    options:
    - The Deployment controller made them.
    - The ReplicaSet controller made them.
    - The scheduler made them.
    answer: 1
- name: away
  text: |
    # Ask while nobody listens

    - `Unplug kube-controller-manager`{do}
    - `kubectl scale deployment web --replicas=6`{run}

    The API server says "scaled". It has stored your wish, and that is all it does.
  checks:
  - part: {name: kube-controller-manager, is: stopped}
    text: The controller manager is unplugged
    why: It still runs.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {replicas: 6}
      status: {replicas: 3}
    hold: 5s
    text: Six pods are wanted, three are there
    why: "{spec.replicas} are wanted, {status.replicas} are there."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {replicas: 6}}}
    text: "The controller manager was still there. Go back with `kubectl scale deployment web --replicas=3`{run}, unplug it, and ask again."
  - {after: 60s, text: "First `Unplug kube-controller-manager`{do}, then `kubectl scale deployment web --replicas=6`{run}"}
  solution:
  - {fail: {component: kube-controller-manager}}
  - kubectl scale deployment web --replicas=6
  wrong:
  - {run: kubectl scale deployment web --replicas=6, hint: The controller manager was still there}
- name: back
  text: |
    # No order is lost

    The controller did not hear your command. It does not need to. When it starts, it reads what is wanted **now**, and
    compares again.

    - `Plug in kube-controller-manager`{do}
  checks:
  - part: {name: kube-controller-manager, is: running}
    text: The controller manager runs
    why: It is still unplugged.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      status: {readyReplicas: 6}
    hold: 2s
    text: Six pods run
    why: "{readyReplicas} of 6 are ready."
  hints:
  - {after: 45s, text: "`Plug in kube-controller-manager`{do}"}
  solution: [{mend: {component: kube-controller-manager}}]
- name: owner
  text: |
    # Delete the top, and the rest follows

    Each object notes who made it, its **owner**. The pods belong to a ReplicaSet, the ReplicaSet to the Deployment. One
    more controller, the garbage collector, deletes what has lost its owner.

    - `kubectl delete deployment web`{run}
  predict: {ask: "The pods are deleted. Which part stops their containers? Select one.", pick: part, answer: kubelet}
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}}
    atLeast: 0
    atMost: 0
    text: The Deployment is gone
    why: It is still there.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}}
    atLeast: 0
    atMost: 0
    text: Its pods are gone
    why: "{count} are still there."
  hints:
  - when: {ran: kubectl delete pod}
    text: A pod that you delete is replaced. Delete the Deployment, which wants it.
  - {after: 60s, text: "`kubectl delete deployment web`{run}"}
  solution: [kubectl delete deployment web]
  wrong:
  - {run: kubectl delete pods --all --wait=false, hint: A pod that you delete}
  quiz:
    ask: You delete the ReplicaSet and leave the Deployment. What happens?
    options:
    - The pods stay without an owner.
    - Everything is gone for good.
    - The Deployment gets a new ReplicaSet, and that gets new pods.
    answer: 2
next: "Delete a Deployment and keep its pods: `kubectl delete deployment NAME --cascade=orphan`"
