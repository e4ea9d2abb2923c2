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

    A Deployment called **web** asks for three pods, and three are running. Nobody guards a single pod: what is
    guarded is the **number**.

    Delete them all at once and watch the diagram:

    - `kubectl delete pod -l app=web --wait=false`{run}

    Each pod that goes is replaced by one with a new name. It is not the same pod that comes back.
  checks:
  - history: {event: Deleted, kind: Pod, selector: app=web, atLeast: 1}
    why: No pod of web was deleted yet.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      status: {readyReplicas: 3}
    hold: 2s
    keep: true
    why: "Ready {readyReplicas} of 3."
  hints:
  - {after: 60s, text: "`kubectl delete pod -l app=web --wait=false`{run}"}
  solution: ["kubectl delete pod -l app=web --wait=false"]
  quiz:
    ask: Who made the new pods?
    options: [the scheduler, the ReplicaSet controller, the kubelet]
    answer: 1
- name: scale
  text: |
    # Ask for more

    The controller compares what **is** with what **should be**, again and again. So far you changed what is. Now change
    what should be:

    - `kubectl scale deployment web --replicas=5`{run}

    Requests to the Service are spread over all pods that are ready.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {replicas: 5}
      status: {readyReplicas: 5}
    hold: 2s
    why: "{replicas} are asked for, {readyReplicas} are ready."
  - request: {get: "http://web/", times: 10, status: 200, distinctPods: 2}
    keep: true
  hints:
  - {after: 60s, text: "`kubectl scale deployment web --replicas=5`{run}"}
  solution: ["kubectl scale deployment web --replicas=5"]
- name: orphan
  text: |
    # Take the guard away

    The pods are guarded by a ReplicaSet. Who guards the ReplicaSet? Delete it:

    - `kubectl delete replicaset -l app=web --wait=false`{run}

    Its pods go with it, since it owns them. Then the Deployment, which owns the ReplicaSet, makes it anew, and
    everything below grows back.
  checks:
  - history: {event: Deleted, kind: ReplicaSet, selector: app=web, atLeast: 1}
    why: The ReplicaSet of web was not deleted yet.
  - history: {event: Added, kind: ReplicaSet, selector: app=web, atLeast: 1}
    why: There is no new ReplicaSet yet.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      status: {readyReplicas: 5}
    hold: 2s
    keep: true
    why: "Ready {readyReplicas} of 5."
  hints:
  - {after: 30s, text: "`kubectl get replicasets`{run} shows its name."}
  - {after: 90s, text: "`kubectl delete replicaset -l app=web --wait=false`{run}"}
  solution: ["kubectl delete replicaset -l app=web --wait=false"]
  quiz:
    ask: What would be gone for good?
    options: [a pod you delete, the ReplicaSet you delete, the Deployment you delete]
    answer: 2
next: Switch a node off, and see where its pods go.
