apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-rollback, title: Roll back to the last working revision, minutes: 5}
opens: 65s
view: {diagram: cluster}
variants:
  app: [invoices, profiles]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
timeline:
- {at: 20s, run: 'kubectl set image deployment/{app} -n cedar app=nginx:1.27'}
- {at: 45s, run: 'kubectl set image deployment/{app} -n cedar app=nginx:1.82'}
- {at: 55s, run: 'kubectl set image deployment/{app} -n cedar app=ngnix:1.28'}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: cedar}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app}, namespace: cedar}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        containers:
        - {name: app, image: 'nginx:1.26'}
steps:
- name: task
  text: |
    The last two updates of the Deployment `{app}` in the namespace `cedar` failed.

    - Return it to the most recent revision that worked. Don't recreate the Deployment.
    - Write the image of the revision that failed first to `~/bad-image.txt`.
  hideDiagnosis: true
  checks:
  - text: Two replicas of the last working image are ready
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: cedar}
      spec:
        template:
          spec:
            containers:
            - {image: 'nginx:1.27'}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
  - text: bad-image.txt names the first image that failed
    script: cat ~/bad-image.txt
    output: nginx:1.82
  - text: The Deployment wasn't recreated
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: cedar, $original: true}
    keep: true
  solution:
  - kubectl rollout history deployment {app} -n cedar --revision=3
  - echo nginx:1.82 > ~/bad-image.txt
  - kubectl rollout undo deployment {app} -n cedar --to-revision=2
  alternatives:
  - ['kubectl set image deployment/{app} -n cedar app=nginx:1.27', 'echo nginx:1.82 > ~/bad-image.txt']
  wrong:
  - run: |
      kubectl rollout history deployment {app} -n cedar --revision=3
      echo nginx:1.82 > ~/bad-image.txt
      kubectl rollout undo deployment {app} -n cedar --to-revision=1
    rejected: true
next: |
  Without `--to-revision`, `kubectl rollout undo` returns to the previous revision, which is also broken here.
  `kubectl get replicasets -o wide` shows the image of each revision and which one still has ready Pods.
