apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: nothing-new-starts
  title: "The shop runs, but since this morning nothing new starts."
  minutes: 4
  concepts: [scheduler, control plane]
opens: 40s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  spot:
  - part: kube-scheduler
    look: "One pod is Pending and has no events at all: `kubectl get events`{run}. Who would have written them?"
    cause: The scheduler is off, so nobody picks a node for new pods.
  - part: kube-controller-manager
    look: "The Deployment wants four pods, its ReplicaSet still three: `kubectl get deployments,replicasets`{run}. Who would have told it?"
    cause: The controller manager is off, so nobody makes new pods.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 15s, run: "while true; do for n in 11 12 13; do curl -s -o /dev/null http://172.18.0.$n:30080/; done; sleep 0.2; done"}
- {at: 20s, fail: {component: "{spot.part}"}}
- {at: 39.6s, run: "kubectl scale deployment {app} --replicas=4"}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 3
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
          resources: {requests: {cpu: 700m}}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    type: NodePort
    selector: {app: {app}}
    ports:
    - {port: 80, nodePort: 30080}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: cache
  spec:
    replicas: 1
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
          resources: {requests: {cpu: "1"}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: client
  spec:
    replicas: 1
    selector:
      matchLabels: {app: client}
    template:
      metadata:
        labels: {app: client}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: busybox
          image: busybox:1.36
          command: [sh, -c, "while true; do wget -q -O /dev/null http://{app}/; sleep 1; done"]
steps:
- name: repair
  text: |
    Four pods of **{app}** are wanted, and only three run. Find out why, and put that right.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: 4}}
    text: "Four pods of {app} are ready"
    why: "{readyReplicas} are."
  hints:
  - {after: 60s, text: "{spot.look}"}
  - {after: 150s, text: "{spot.cause} Select it on the stage, or `Plug in {spot.part}`{do}"}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {replicas: 3}}}
    text: Now nobody asks for the fourth pod. The next one that is needed will wait again.
  solution: [{mend: {component: "{spot.part}"}}]
  wrong:
  - {run: "kubectl scale deployment {app} --replicas=3", hint: Now nobody asks}
next: |
  Each part of the control plane does one thing. What runs goes on without it; what is new waits.
