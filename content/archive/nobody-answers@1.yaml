apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: nobody-answers
  title: "All pods of the shop are green, and nobody can open it."
  minutes: 4
  concepts: [Service, labels]
opens: 30s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    The shop is at `http://web/`. Find out why it does not answer, and repair it.
  checks:
  - request: {get: "http://web/", times: 6, distinctPods: 2}
    text: The shop answers, from more than one pod
    why: "{good} of {times} requests were answered."
  hints:
  - {after: 60s, text: "A Service finds its pods by their labels. Which pods does it have? `kubectl get endpointslices`{run}"}
  - {after: 150s, text: "`kubectl get pods --show-labels`{run} shows what the pods say, `kubectl describe service web`{run} what the Service looks for."}
  - when: {history: {event: Added, kind: Pod, selector: app=web}}
    text: New pods say the same as the old ones. The Service still looks for somebody else.
  solution: ["kubectl patch service web -p '{\"spec\":{\"selector\":{\"app\":\"web\"}}}'"]
  wrong:
  - {run: kubectl rollout restart deployment web, hint: New pods}
next: A Service exists as soon as it is written; it answers when its selector fits pods that are ready.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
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
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: frontend}
    ports:
    - port: 80
