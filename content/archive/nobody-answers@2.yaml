apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: nobody-answers
  title: "All pods of the shop are green, and nobody can open it."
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
steps:
- name: repair
  text: |
    The shop is at `http://{app}/`. Find out why it does not answer, and repair it.
  checks:
  - request: {get: "http://{app}/", times: 6, distinctPods: 2}
    text: The shop answers, from more than one pod
    why: "{good} of {times} requests were answered."
  hints:
  - {after: 60s, text: "A Service finds its pods by their labels. Which pods does it have? `kubectl get endpointslices`{run}"}
  - {after: 150s, text: "`kubectl get pods --show-labels`{run} shows what the pods say, `kubectl describe service {app}`{run} what the Service looks for. A pod needs all of it."}
  - when: {history: {event: Added, kind: Pod, selector: "app={app}"}}
    text: New pods say the same as the old ones. The Service still looks for somebody else.
  solution: ["kubectl patch service {app} -p '{\"spec\":{\"selector\":{spot.right}}}'"]
  wrong:
  - {run: "kubectl rollout restart deployment {app}", hint: New pods}
next: A Service exists as soon as it is written; it answers when its selector fits pods that are ready.
