apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-helm-install, title: Install a Helm chart, minutes: 5}
opens: 30s
view: {diagram: cluster}
variants:
  app: [wiki, forum]
cluster:
  nodes: 1
  provider: none
  addons: []
seed: 1
steps:
- name: task
  text: |
    The Helm repository at `https://charts.orrery.example` has a chart named `nginx`. Install version `1.0.0` of it as the
    release `{app}` in a new namespace, `atlas`. Use the chart's values to run 2 replicas behind a NodePort Service.
  hideDiagnosis: true
  checks:
  - text: The release {app} in atlas uses version 1.0.0 of the chart
    script: helm list -n atlas --deployed | grep '^{app}.*nginx-1.0.0'
  - text: The release has 2 ready replicas
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}-nginx', namespace: atlas}
      status: {replicas: 2, readyReplicas: 2}
  - text: The release's manifest has a NodePort Service
    script: "helm get manifest {app} -n atlas | grep 'type: NodePort'"
  solution:
  - helm repo add orrery https://charts.orrery.example
  - helm install {app} orrery/nginx --version 1.0.0 -n atlas --create-namespace --set replicaCount=2,service.type=NodePort
next: |
  `helm show values` lists what a chart lets you change. Without `--version`, Helm installs the newest version.
