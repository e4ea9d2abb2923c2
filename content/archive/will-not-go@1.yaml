apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: will-not-go
  title: "I deleted web half an hour ago. It is still there."
  minutes: 4
  concepts: [finalizers, Pod]
opens: 40s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    Nobody needs what it waits for any more. Let it go.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web}}
    atLeast: 0
    atMost: 0
    text: web is gone
    why: It is still there.
  hints:
  - {after: 60s, text: "Something has to be done before it may go. What, stands in its metadata: `kubectl get pod web -o yaml`{run}"}
  - {after: 150s, text: "Whoever wrote the finalizer shop.example/invoice was to take it off, and does not run any more. Take it off yourself, with `kubectl edit pod web` or `kubectl patch`."}
  - when: {ran: kubectl delete pod web}
    text: It was deleted already. Doing it again, even by force, takes no finalizer off.
  solution: ["kubectl patch pod web --type=json -p '[{\"op\":\"remove\",\"path\":\"/metadata/finalizers\"}]'"]
  wrong:
  - {run: kubectl delete pod web --force --grace-period=0 --wait=false, hint: It was deleted already}
next: |
  A finalizer is a promise that somebody cleans up first. Before one takes it off, one does what it stands for.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 25s, run: kubectl delete pod web --wait=false}
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: web
    finalizers: [shop.example/invoice]
  spec:
    terminationGracePeriodSeconds: 2
    containers:
    - name: nginx
      image: nginx:1.27
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: other
  spec:
    terminationGracePeriodSeconds: 2
    containers:
    - name: nginx
      image: nginx:1.27
      resources:
        requests: {cpu: 100m, memory: 64Mi}
