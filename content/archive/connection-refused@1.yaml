apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: connection-refused
  title: "The shop says connection refused, but nginx runs in every pod."
  minutes: 4
  concepts: [Service, ports]
opens: 30s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    The Service is called **web**. Find the number that is wrong, and put it right.
  checks:
  - request: {get: "http://web/", times: 3}
    text: The shop answers
    why: "{good} of {times} requests were answered."
  hints:
  - {after: 60s, text: "A request passes two numbers: the port of the Service, and that of the pod behind it. `kubectl describe service web`{run}"}
  - {after: 150s, text: "The Service sends requests to port 8080 of its pods, and nginx listens at 80. Its `targetPort` is wrong."}
  - when: {history: {event: Added, kind: Pod, selector: app=web}}
    text: New pods listen at the same port as the old ones.
  solution: ["kubectl patch service web -p '{\"spec\":{\"ports\":[{\"port\":80,\"targetPort\":80}]}}'"]
  wrong:
  - {run: kubectl rollout restart deployment web, hint: New pods listen}
next: |
  `port` is where the Service listens, `targetPort` where the program does. `containerPort` is a note: it opens nothing.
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
      targetPort: 8080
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
