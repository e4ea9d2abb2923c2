apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: will-not-go
  title: "I deleted a pod half an hour ago. It is still there."
  minutes: 4
  concepts: [finalizers, Pod]
opens: 40s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  duty: [shop.example/invoice, shop.example/backup, shop.example/goodbye]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 25s, run: "kubectl delete pod {app} --wait=false"}
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: {app}
    finalizers: [{duty}]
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
steps:
- name: repair
  text: |
    It is called **{app}** and waits for something that nobody needs any more. Let it go.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}}
    atLeast: 0
    atMost: 0
    text: "{app} is gone"
    why: It is still there.
  hints:
  - {after: 60s, text: "Something has to be done before it may go. What, stands in its metadata: `kubectl get pod {app} -o yaml`{run}"}
  - {after: 150s, text: "Whoever wrote the finalizer {duty} was to take it off, and does not run any more. Take it off yourself, with `kubectl edit pod {app}` or `kubectl patch`."}
  - when: {ran: "kubectl delete pod {app}"}
    text: It was deleted already. Doing it again, even by force, takes no finalizer off.
  solution: ["kubectl patch pod {app} --type=json -p '[{\"op\":\"remove\",\"path\":\"/metadata/finalizers\"}]'"]
  wrong:
  - {run: "kubectl delete pod {app} --force --grace-period=0 --wait=false", hint: It was deleted already}
next: |
  A finalizer is a promise that somebody cleans up first. Before one takes it off, one does what it stands for.
