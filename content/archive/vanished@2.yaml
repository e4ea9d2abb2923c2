apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: vanished
  title: "I want a third pod of web, and kubectl says that there is no such Deployment."
  minutes: 3
  concepts: [Namespace]
opens: 25s
view: {diagram: cluster}
variants:
  space: [shop, sales, lab, studio, bakery, garage]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: {space}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    namespace: {space}
  spec:
    replicas: 2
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
steps:
- name: repair
  text: |
    It was there yesterday. Find it, and give it its third pod.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: "{space}"}, status: {readyReplicas: 3}}
    text: The lost web has three ready pods
    why: It has {readyReplicas}.
  hints:
  - {after: 60s, text: "kubectl looks into one namespace unless it is told otherwise: `kubectl get deployments -A`{run}"}
  - {after: 150s, text: "web lives in {space}. Say `-n {space}`, or stay there with `kubectl config set-context --current --namespace={space}`."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}}}
    text: "Now there are two of that name: the new one in default, and the old one where it always was."
  solution: ["kubectl scale deployment web -n {space} --replicas=3"]
  wrong:
  - {run: kubectl create deployment web --image=nginx:1.27 --replicas=3, hint: Now there are two}
next: |
  The prompt of the terminal shows the namespace. Most objects that vanished are in another one.
