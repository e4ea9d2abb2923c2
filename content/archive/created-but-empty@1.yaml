apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: created-but-empty
  title: "kubectl said created. There is not one pod."
  minutes: 4
  concepts: [ServiceAccount, ReplicaSet]
opens: 25s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    The Deployment **web** wants two pods. Find out who refuses them.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 2}}
    text: Two pods of web are ready
    why: "{readyReplicas} are."
  hints:
  - {after: 60s, text: "The Deployment was accepted. Its pods are written by a ReplicaSet, and that tells what it was answered: `kubectl describe replicaset`{run}"}
  - {after: 150s, text: "The pods are to run as the ServiceAccount robot, which does not exist: `kubectl create serviceaccount robot`"}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 3}}}
    text: More pods are asked for now, and all of them are refused.
  solution: [kubectl create serviceaccount robot]
  wrong:
  - {run: kubectl scale deployment web --replicas=3, hint: More pods}
next: |
  What was accepted is a wish. Whether it can be fulfilled is seen later, and said where it failed.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        serviceAccountName: robot
        containers:
        - name: nginx
          image: nginx:1.27
