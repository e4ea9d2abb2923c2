apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: nobody-answers
  title: "The site's Pods are all ready, but nobody can open it."
  minutes: 4
  concepts: [Service, labels]
opens: 30s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  spot:
  - {selector: "{app: frontend}", right: '{"app":"{app}"}'}
  - {selector: "{app: {app}, tier: front}", right: '{"app":"{app}","tier":null}'}
  - {selector: "{name: {app}}", right: '{"app":"{app}","name":null}'}
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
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
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    selector: {spot.selector}
    ports:
    - port: 80
symptom:
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: 3}}
- script: "! curl -sf -m 3 http://{app}/"
steps:
- name: repair
  hideDiagnosis: true
  text: |
    Inside the cluster, the site is at `http://{app}/`. Find out why it doesn't respond, and fix it.
  checks:
  - request: {get: "http://{app}/", times: 6, distinctPods: 2}
    text: The site responds from more than one Pod
    why: "{good} of {times} requests succeeded."
  - request: {get: "http://{app}/", times: 3}
    afterReplacingPods: true
    text: The fix survives replacing the Pods
    why: The request fails now, or would fail with new Pods. A change to a running Pod is lost with that Pod.
  hints:
  - {after: 60s, text: "How does a Service choose its Pods? Has this one found any?"}
  - {after: 120s, text: "Check `kubectl get endpointslices`{run}, then compare `kubectl describe service {app}`{run} with `kubectl get pods --show-labels`{run}."}
  - {after: 180s, text: "A Pod must have every label in the Service's `selector`. Change the selector to just `app: {app}`: `kubectl edit service {app}`{run}"}
  - when: {history: {event: Added, kind: Pod, selector: "app={app}"}}
    text: New Pods get their labels from the Pod template. Do those labels match the Service's selector?
  solution: ["kubectl patch service {app} -p '{\"spec\":{\"selector\":{spot.right}}}'"]
  alternatives:
  - ["kubectl set selector service {app} app={app}"]
  wrong:
  - {run: "kubectl rollout restart deployment {app}", hint: New Pods}
  - {run: kubectl label pods --all app=frontend --overwrite, rejected: true}
next: |
  **Cause:** the Service's selector, `{spot.selector}`, didn't match the Pods' labels, so the Service had no endpoints. The API server
  accepts a selector that matches nothing.

  **How to find it:** check the Service's EndpointSlice. If it's empty, try the selector with `kubectl get pods -l`.

  Read more: [Debug Services](https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/)
