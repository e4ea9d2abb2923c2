apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-removed-apis, title: Update manifests that use removed APIs, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  app: [archive, registry]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
files:
  legacy.yaml: |
    apiVersion: extensions/v1beta1
    kind: Deployment
    metadata: {name: {app}, namespace: meadow}
    spec:
      replicas: 2
      template:
        metadata:
          labels: {app: {app}}
        spec:
          containers:
          - {name: app, image: 'nginx:1.27'}
    ---
    apiVersion: batch/v1beta1
    kind: CronJob
    metadata: {name: {app}-report, namespace: meadow}
    spec:
      schedule: 0 6 * * 1
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: OnFailure
              containers:
              - name: app
                image: busybox:1.36
                command: [date]
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: meadow}
steps:
- name: task
  text: |
    The file `~/legacy.yaml` was written for an old Kubernetes version, and this cluster rejects it.

    Update the file to the current API versions without changing what it deploys, and apply it. Its objects belong in the
    namespace `meadow`.
  hideDiagnosis: true
  checks:
  - text: The Deployment has two ready replicas
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: meadow}
      spec:
        template:
          spec:
            containers:
            - {image: 'nginx:1.27'}
          metadata:
            labels: {app: '{app}'}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
  - text: The CronJob has its schedule and Job template
    expect:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: '{app}-report', namespace: meadow}
      spec:
        schedule: 0 6 * * 1
        suspend: false
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: OnFailure
                containers:
                - {image: 'busybox:1.36', $command: date}
  - text: legacy.yaml has both objects in the current API versions
    script: cat ~/legacy.yaml
    output:
      $exactly:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: '{app}'}
        spec:
          replicas: 2
          selector: {$not: null}
          template:
            spec:
              containers:
              - {image: 'nginx:1.27'}
      - apiVersion: batch/v1
        kind: CronJob
        metadata: {name: '{app}-report'}
        spec: {schedule: 0 6 * * 1}
  solution:
  - |
    cat > ~/legacy.yaml <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: {app}, namespace: meadow}
    spec:
      replicas: 2
      selector:
        matchLabels: {app: {app}}
      template:
        metadata:
          labels: {app: {app}}
        spec:
          containers:
          - {name: app, image: 'nginx:1.27'}
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: {app}-report, namespace: meadow}
    spec:
      schedule: 0 6 * * 1
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: OnFailure
              containers:
              - name: app
                image: busybox:1.36
                command: [date]
    EOF
  - kubectl apply -f ~/legacy.yaml
  wrong:
  - run: sed -i s,batch/v1,batch/v1beta1, ~/legacy.yaml
    afterSolution: true
    rejected: true
next: |
  `kubectl api-resources` shows the API version that the cluster serves for each kind. A newer version can also require
  more fields: a Deployment in `apps/v1` needs `spec.selector`.
