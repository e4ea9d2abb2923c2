apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: self-heal
  title: Self-healing
  minutes: 6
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
view: {diagram: deployment, focus: deployment/web}
steps:
- name: kill
  text: |
    # Take a pod away

    A **pod** is a program that runs in the cluster. A **Deployment** says how many of them you want. The one in the
    diagram is called **web**. It wants three pods, and below it three are running.

    A click on the next line deletes all three. Watch what happens to them:

    - `kubectl delete pod -l app=web --wait=false`{run}

    Three others come, with new names. A part of the cluster, the **ReplicaSet controller**, counts the pods again and
    again, and makes those that are missing. It cares for the number, not for any single pod.
  checks:
  - history: {event: Deleted, kind: Pod, selector: app=web, atLeast: 1}
    text: A pod of web was deleted
    why: None was deleted yet.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      status: {readyReplicas: 3}
    hold: 2s
    keep: true
    text: Three pods are ready
    why: "{readyReplicas} of 3 are ready."
  hints:
  - {after: 60s, text: "`kubectl delete pod -l app=web --wait=false`{run}"}
  solution: ["kubectl delete pod -l app=web --wait=false"]
  quiz:
    ask: Who made the new pods?
    options:
    - You did, with the command.
    - The ReplicaSet controller did, since three were missing.
    - The old pods came back.
    answer: 1
- name: scale
  text: |
    # Ask for more

    The controller compares what **is** with what **should be**. So far you changed what is. Now change what should be:

    - `kubectl scale deployment web --replicas=5`{run}

    Two more pods start. As soon as they are ready, they get their share of the requests to web.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {replicas: 5}
      status: {readyReplicas: 5}
    hold: 2s
    text: Five pods are asked for, and ready
    why: "{spec.replicas} are asked for, {readyReplicas} are ready."
  - request: {get: "http://web/", times: 10, status: 200, distinctPods: 2}
    keep: true
    text: Web answers every request
  hints:
  - {after: 60s, text: "`kubectl scale deployment web --replicas=5`{run}"}
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {ownerReferences: null}}}
    text: A pod that you make yourself does not count, and nobody would bring it back. Change the number in the Deployment.
  solution: ["kubectl scale deployment web --replicas=5"]
  wrong:
  - {run: "kubectl run more --image=nginx:1.27", hint: A pod that you make}
- name: orphan
  text: |
    # Take the guard away

    Between the Deployment and its pods stands a **ReplicaSet**. It holds the number that the controller compares with. So
    what happens without it? Delete it:

    - `kubectl delete replicaset -l app=web --wait=false`{run}

    Its pods go with it, since they belong to it. But the ReplicaSet belongs to the Deployment. That gets a new one, and
    the new one gets new pods.
  predict: {ask: "All five pods are told to go at once. Guess which will be gone first, and select it.", pick: pod}
  checks:
  - history: {event: Deleted, kind: ReplicaSet, selector: app=web, atLeast: 1}
    text: The ReplicaSet of web was deleted
    why: Not yet.
  - history: {event: Added, kind: ReplicaSet, selector: app=web, atLeast: 1}
    text: There is a new ReplicaSet
    why: Not yet.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      status: {readyReplicas: 5}
    hold: 2s
    keep: true
    text: Five pods are ready
    why: "{readyReplicas} of 5 are ready."
  hints:
  - {after: 30s, text: "`kubectl get replicasets`{run} shows its name."}
  - {after: 90s, text: "`kubectl delete replicaset -l app=web --wait=false`{run}"}
  solution: ["kubectl delete replicaset -l app=web --wait=false"]
  quiz:
    ask: What would be gone for good?
    options:
    - A pod that you delete would be.
    - The ReplicaSet that you delete would be.
    - The Deployment that you delete would be, with all that belongs to it.
    answer: 2
next: "Next comes the lesson **The parts of a cluster**. Or take a whole machine away: `Switch off node-1`{do}. Its pods are made again elsewhere, but only after five minutes."
