apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-helm-rollback, title: Roll back a failed Helm release, minutes: 6}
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
- {at: 1s, run: "helm install portal nginx --repo https://charts.orrery.example"}
- {at: 2s, run: "helm install {app} nginx --repo https://charts.orrery.example -n atlas --create-namespace"}
- {at: 8s, run: "helm upgrade {app} nginx --repo https://charts.orrery.example -n atlas --set replicaCount=2"}
- {at: 14s, run: "helm upgrade {app} nginx --repo https://charts.orrery.example -n atlas --set image.repository=ngnix --wait --timeout 3s || true"}
- {at: 20s, run: "helm upgrade {app} nginx --repo https://charts.orrery.example -n atlas --set image.tag=1.82 --wait --timeout 3s || true"}
steps:
- name: task
  text: |
    One Helm release in this cluster has the status `failed`. Find it, and roll it back to its most recent revision that
    worked. Don't change any other release.
  hideDiagnosis: true
  checks:
  - text: The release was rolled back to its last working revision
    all:
    - script: helm status {app} -n atlas | grep DESCRIPTION
      output: {$matches: Rollback}
    - script: helm get values {app} -n atlas -o json
      output: {$exactly: {replicaCount: 2}}
  - text: Its replicas are ready and up to date
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}-nginx', namespace: atlas}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
  - text: The other release is unchanged
    all:
    - expect:
        apiVersion: v1
        kind: Secret
        metadata:
          name: sh.helm.release.v1.portal.v1
          namespace: default
          labels: {status: deployed}
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: portal-nginx, namespace: default, generation: 1, $original: true}
    keep: true
  solution:
  - helm rollback {app} 2 -n atlas
  wrong:
  - run: helm rollback {app} 1 -n atlas
    rejected: true
next: |
  `helm list -A` shows the releases of all namespaces, and `helm history` the status of each revision. Without a number,
  `helm rollback` uses the previous revision, even if that one failed too.
