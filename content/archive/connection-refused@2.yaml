apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: connection-refused
  title: "The shop says connection refused, but nginx runs in every pod."
  minutes: 4
  concepts: [Service, ports]
opens: 30s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  spot:
  - {image: "nginx:1.27", listens: 80, leads: 8080}
  - {image: "nginxinc/nginx-unprivileged:1.27", listens: 8080, leads: 80}
  - {image: "nginx:1.27", listens: 80, leads: 3000}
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
          image: {spot.image}
          ports:
          - containerPort: {spot.listens}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    selector: {app: {app}}
    ports:
    - port: 80
      targetPort: {spot.leads}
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
    The Service is called **{app}**. One number in it is wrong. Find it, and put it right.
  checks:
  - request: {get: "http://{app}/", times: 3}
    text: The shop answers
    why: "{good} of {times} requests were answered."
  hints:
  - {after: 60s, text: "A request passes two numbers: the port of the Service, and that of the pod behind it. `kubectl describe service {app}`{run}"}
  - {after: 150s, text: "The Service sends requests to port {spot.leads} of its pods, and nginx listens at {spot.listens} there. Its `targetPort` is wrong."}
  - when: {history: {event: Added, kind: Pod, selector: "app={app}"}}
    text: New pods listen at the same port as the old ones.
  solution: ["kubectl patch service {app} -p '{\"spec\":{\"ports\":[{\"port\":80,\"targetPort\":{spot.listens}}]}}'"]
  wrong:
  - {run: "kubectl rollout restart deployment {app}", hint: New pods listen}
next: |
  `port` is where the Service listens, `targetPort` where the program does. `containerPort` is a note: it opens nothing.
