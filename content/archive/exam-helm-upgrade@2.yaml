apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-helm-upgrade, title: Upgrade a Helm release, minutes: 6}
opens: 30s
view: {diagram: cluster}
variants:
  app: [wiki, forum]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
timeline:
- {at: 1s, run: "helm repo add orrery https://charts.orrery.example"}
- {at: 2s, run: "helm install {app} orrery/nginx --version 1.0.0 -n atlas --create-namespace --set podLabels.team=docs"}
steps:
- name: task
  text: |
    Upgrade the Helm release `{app}` in the namespace `atlas` to the newest version of its chart, `orrery/nginx`, and
    raise it to 3 replicas. Keep the values that it was installed with.
  hideDiagnosis: true
  checks:
  - text: The release uses version 1.1.0 of the chart
    script: helm list -n atlas -o json
    output:
    - {name: '{app}', chart: nginx-1.1.0, status: deployed}
  - text: 3 replicas of the new version are ready, with the Pod label from the installation
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}-nginx', namespace: atlas}
      spec:
        template:
          metadata:
            labels: {team: docs}
          spec:
            containers:
            - {image: 'nginx:1.28'}
      status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}
  - text: The release's values have 3 replicas and the Pod label
    script: helm get values {app} -n atlas -o json
    output:
      replicaCount: {$anyOf: [3, '3']}
      podLabels: {team: docs}
  - text: The release wasn't reinstalled
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}-nginx', namespace: atlas, $original: true}
    keep: true
  solution:
  - helm upgrade {app} orrery/nginx -n atlas --reuse-values --set replicaCount=3
  alternatives:
  - - helm upgrade {app} orrery/nginx -n atlas --set podLabels.team=docs --set replicaCount=3
  wrong:
  - run: |
      helm upgrade {app} orrery/nginx -n atlas --reuse-values
      kubectl scale deployment {app}-nginx -n atlas --replicas=3
    rejected: true
next: |
  Values that you pass to `helm upgrade` replace all earlier ones. Read those with `helm get values` and pass them
  again, or add `--reuse-values`.
