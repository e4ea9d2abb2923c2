apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-cronjob, title: Schedule a nightly CronJob, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  cron:
  - {name: digest, hour: 2}
  - {name: cleanup, hour: 4}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: atlas}
steps:
- name: task
  text: |
    In the namespace `atlas`, create the CronJob `{cron.name}`. It runs `date` in the image `busybox:1.36` every day at
    0{cron.hour}:30.

    - A run is skipped if the previous one is still active.
    - The CronJob keeps 5 successful Jobs and 2 failed Jobs.
    - Start one run now, as a Job named `{cron.name}-manual`.
  hideDiagnosis: true
  checks:
  - text: The schedule is daily at 0{cron.hour}:30
    expect:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: '{cron.name}', namespace: atlas}
      spec: {schedule: '30 {cron.hour} * * *', suspend: false}
  - text: Concurrent runs are forbidden
    expect:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: '{cron.name}', namespace: atlas}
      spec: {concurrencyPolicy: Forbid}
  - text: The history limits are set
    expect:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: '{cron.name}', namespace: atlas}
      spec: {successfulJobsHistoryLimit: 5, failedJobsHistoryLimit: 2}
  - text: The manual Job ran date in busybox:1.36, and succeeded
    expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: '{cron.name}-manual', namespace: atlas}
      spec:
        template:
          spec:
            containers:
            - {image: 'busybox:1.36', $command: date}
      status: {succeeded: 1}
  - text: The CronJob runs date in busybox:1.36
    expect:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: '{cron.name}', namespace: atlas}
      spec:
        jobTemplate:
          spec:
            template:
              spec:
                containers:
                - {image: 'busybox:1.36', $command: date}
  solution:
  - apply: |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: {cron.name}, namespace: atlas}
      spec:
        schedule: 30 {cron.hour} * * *
        concurrencyPolicy: Forbid
        successfulJobsHistoryLimit: 5
        failedJobsHistoryLimit: 2
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: OnFailure
                containers:
                - name: app
                  image: busybox:1.36
                  command: [date]
  - kubectl create job {cron.name}-manual -n atlas --from=cronjob/{cron.name}
  alternatives:
  - - apply: |
        apiVersion: batch/v1
        kind: CronJob
        metadata: {name: {cron.name}, namespace: atlas}
        spec:
          schedule: 30 0{cron.hour} * * 0-6
          concurrencyPolicy: Forbid
          successfulJobsHistoryLimit: 5
          failedJobsHistoryLimit: 2
          jobTemplate:
            spec:
              template:
                spec:
                  restartPolicy: OnFailure
                  containers:
                  - name: app
                    image: busybox:1.36
                    args: [/bin/sh, -c, date]
    - kubectl create job {cron.name}-manual -n atlas --from=cronjob/{cron.name}
  wrong:
  - run: |
      kubectl apply -f - <<'EOF'
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: {cron.name}, namespace: atlas}
      spec:
        schedule: 30 {cron.hour} * * *
        concurrencyPolicy: Forbid
        successfulJobsHistoryLimit: 5
        failedJobsHistoryLimit: 2
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: OnFailure
                containers:
                - name: app
                  image: busybox:1.36
      EOF
      kubectl create job {cron.name}-manual -n atlas --from=cronjob/{cron.name}
    rejected: true
next: |
  A schedule lists the minute, hour, day of the month, month and day of the week. `kubectl create job --from=cronjob/NAME`
  runs the Job template once, without waiting for the schedule.
