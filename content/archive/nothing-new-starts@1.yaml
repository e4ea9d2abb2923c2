apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: nothing-new-starts
  title: "The shop runs, but since this morning nothing new starts."
  minutes: 4
  concepts: [scheduler, control plane]
opens: 40s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    Four pods of **web** are wanted. Find out why there are three, and put that right.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 4}}
    text: Four pods of web are ready
    why: "{readyReplicas} are."
  hints:
  - {after: 60s, text: "One pod is Pending and has no events at all: `kubectl get events`{run}. Who would have written them?"}
  - {after: 150s, text: "The scheduler is off, so nobody picks a node for new pods. Select it on the stage, or `Plug in kube-scheduler`{do}"}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 3}}}
    text: Now nobody asks for the fourth pod. The next one that is needed will wait again.
  solution: [{mend: {component: kube-scheduler}}]
  wrong:
  - {run: kubectl scale deployment web --replicas=3, hint: Now nobody asks}
next: |
  Each part of the control plane does one thing. What runs goes on without it; what is new waits.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 15s, run: "while true; do for n in 11 12 13; do curl -s -o /dev/null http://172.18.0.$n:30080/; done; sleep 0.2; done"}
- {at: 20s, fail: {component: kube-scheduler}}
- {at: 39.6s, run: kubectl scale deployment web --replicas=4}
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
          resources: {requests: {cpu: 700m}}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    type: NodePort
    selector: {app: web}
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
          command: [sh, -c, "while true; do wget -q -O /dev/null http://web/; sleep 1; done"]
