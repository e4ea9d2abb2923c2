apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: created-but-empty
  title: "kubectl said created. There is not one pod."
  minutes: 4
  concepts: [ServiceAccount, ReplicaSet]
opens: 25s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  size: [{all: 2, more: 3}, {all: 3, more: 4}, {all: 4, more: 5}]
  account: [robot, builder, courier]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: {size.all}
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        serviceAccountName: {account}
        containers:
        - name: nginx
          image: nginx:1.27
steps:
- name: repair
  text: |
    The Deployment **{app}** wants {size.all} pods. Find out why they are refused, and put that right.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: "{size.all}"}}
    text: "{size.all} pods of {app} are ready"
    why: "{readyReplicas} are."
  hints:
  - {after: 60s, text: "The Deployment was accepted. Its pods are written by a ReplicaSet, and that notes the answer it got: `kubectl describe replicaset`{run}"}
  - {after: 150s, text: "The pods are to run as the ServiceAccount {account}, which does not exist: `kubectl create serviceaccount {account}`"}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {replicas: "{size.more}"}}}
    text: More pods are asked for now, and all of them are refused.
  solution: ["kubectl create serviceaccount {account}"]
  wrong:
  - {run: "kubectl scale deployment {app} --replicas={size.more}", hint: More pods}
next: |
  What was accepted is a wish. Whether it can be fulfilled is seen later, and said where it failed.
