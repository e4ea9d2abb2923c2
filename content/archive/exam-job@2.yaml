apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-job, title: Run a parallel Job, minutes: 5}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [atlas, delta]
  job:
  - {name: thumbnails, total: 6, parallel: 2}
  - {name: reindex, total: 4, parallel: 3}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
steps:
- name: task
  text: |
    In the namespace `{ns}`, create the Job `{job.name}`. It runs `echo done` in the image `busybox:1.36`.

    - It needs {job.total} successful completions, and runs up to {job.parallel} Pods at a time.
    - It retries at most 2 times, and is terminated if it runs for more than 120 seconds.
    - The Job must complete.
  hideDiagnosis: true
  checks:
  - text: Completions and parallelism are set
    expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: '{job.name}', namespace: '{ns}'}
      spec: {completions: '{job.total}', parallelism: '{job.parallel}'}
  - text: The retry limit and the deadline are set
    expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: '{job.name}', namespace: '{ns}'}
      spec: {backoffLimit: 2, activeDeadlineSeconds: 120}
  - text: '{job.total} Pods ran echo done in busybox:1.36'
    expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: '{job.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - {image: 'busybox:1.36', $command: echo done}
      status: {succeeded: '{job.total}'}
  solution:
  - apply: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: {job.name}, namespace: {ns}}
      spec:
        completions: {job.total}
        parallelism: {job.parallel}
        backoffLimit: 2
        activeDeadlineSeconds: 120
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: app
              image: busybox:1.36
              command: [echo, done]
  alternatives:
  - - apply: |
        apiVersion: batch/v1
        kind: Job
        metadata: {name: {job.name}, namespace: {ns}}
        spec:
          completions: {job.total}
          parallelism: {job.parallel}
          backoffLimit: 2
          activeDeadlineSeconds: 120
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: app
                image: busybox:1.36
                command: [/bin/sh, -c, 'echo "done"']
  wrong:
  - apply: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: {job.name}, namespace: {ns}}
      spec:
        completions: {job.total}
        parallelism: {job.parallel}
        backoffLimit: 2
        activeDeadlineSeconds: 120
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: app
              image: busybox:1.36
              command: ['true']
    rejected: true
next: |
  `completions` is the number of Pods that must succeed, and `parallelism` limits how many run at once.
  `activeDeadlineSeconds` in the Job spec limits the whole Job, while the same field in the Pod template limits only one
  Pod.
