apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: will-not-go
  title: "I deleted a Pod. Its grace period is over, and it's still there."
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
symptom:
- script: kubectl get pod {app} -o json | jq -e .metadata.deletionTimestamp
- expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, status: {containerStatuses: [{ready: false}]}}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The Pod `{app}` was managed by a tool that has since been uninstalled, and there's nothing left to clean up. Finish deleting it.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}}
    atLeast: 0
    atMost: 0
    text: "The Pod {app} is deleted"
    why: The Pod still exists.
  hints:
  - {after: 60s, text: "The container has stopped. What can make the API server keep an object that's marked for deletion?"}
  - {after: 120s, text: "Read `metadata` in `kubectl get pod {app} -o yaml`{run}."}
  - {after: 180s, text: "No controller is left to remove `{duty}` from `metadata.finalizers`. Remove it yourself: `kubectl edit pod {app}`{run}"}
  - when: {ran: "kubectl delete pod {app}"}
    text: The Pod is already marked for deletion. Deleting it again doesn't help, even with `--force`.
  solution: ["kubectl patch pod {app} --type=json -p '[{\"op\":\"remove\",\"path\":\"/metadata/finalizers\"}]'"]
  alternatives:
  - ["kubectl get pod {app} -o json | jq '.metadata.finalizers = []' | kubectl replace -f -"]
  wrong:
  - {run: "kubectl delete pod {app} --force --grace-period=0 --wait=false", hint: The Pod is already}
next: |
  **Cause:** the Pod had the finalizer `{duty}`, and the controller that should have removed it was gone. The API server keeps an object
  until it has no finalizers. Before you remove one by hand, make sure that its cleanup is done.

  **How to find it:** look for `deletionTimestamp` and `finalizers` in the object's metadata.

  Read more: [Finalizers](https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/)
