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
  addons: [dns]
seed: 1
steps:
- name: task
  text: |
    The Helm repository at `https://charts.orrery.example` has a chart named `nginx`. Install version `1.0.0` of it as the
    release `{app}` in a new namespace, `atlas`. Use the chart's values to run 2 replicas behind a NodePort Service.
  hideDiagnosis: true
  checks:
  - text: The release {app} in atlas uses version 1.0.0 of the chart
    all:
    - expect:
        apiVersion: v1
        kind: Namespace
        metadata: {name: atlas}
    - script: helm list -n atlas -o json
      output:
      - {name: '{app}', chart: nginx-1.0.0, status: deployed}
  - text: The chart's values give the release 2 ready replicas
    all:
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: '{app}-nginx', namespace: atlas}
        status: {replicas: 2, readyReplicas: 2}
    - script: helm get manifest {app} -n atlas
      output:
      - kind: Deployment
        spec: {replicas: 2}
  - text: The chart's values give the release a NodePort Service
    all:
    - expect:
        apiVersion: v1
        kind: Service
        metadata: {namespace: atlas}
        spec: {type: NodePort}
    - script: helm get manifest {app} -n atlas
      output:
      - kind: Service
        spec: {type: NodePort}
  solution:
  - helm repo add orrery https://charts.orrery.example
  - helm install {app} orrery/nginx --version 1.0.0 -n atlas --create-namespace --set replicaCount=2,service.type=NodePort
  wrong:
  - run: |
      helm repo add orrery https://charts.orrery.example
      helm install {app} orrery/nginx --version 1.0.0 -n atlas --create-namespace --set service.type=NodePort
      kubectl scale deployment {app}-nginx -n atlas --replicas=2
    rejected: true
next: |
  `helm show values` lists what a chart lets you change. Without `--version`, Helm installs the newest version.
