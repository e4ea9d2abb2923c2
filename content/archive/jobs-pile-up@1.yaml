apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: jobs-pile-up
  title: "There's one more Pod every minute, and none of them ever finishes."
  minutes: 8
  concepts: [CronJob, Job]
opens: 330s
view: {diagram: cluster}
variants:
  job: [sync, export, mailer]
  partner: [warehouse, billing system]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: batch/v1
  kind: CronJob
  metadata:
    name: {job}
  spec:
    schedule: "* * * * *"
    jobTemplate:
      metadata:
        labels: {app: {job}}
      spec:
        template:
          metadata:
            labels: {app: {job}}
          spec:
            restartPolicy: Never
            terminationGracePeriodSeconds: 2
            containers:
            - name: {job}
              image: busybox:1.36
              command: [sh, -c, "echo waiting for the {partner}; sleep 100000"]
              resources:
                requests: {cpu: 500m, memory: 256Mi}
symptom:
- expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: "{job}"}}, status: {phase: Running}}
  atLeast: 5
- expect: {apiVersion: v1, kind: Pod, status: {phase: Succeeded}}
  atLeast: 0
  atMost: 0
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The `{job}` Pods normally finish in seconds, but today the {partner} isn't responding, and you can't fix that.
    Clean up before the cluster is full. Keep the schedule, but make sure that runs don't overlap and that a stuck run doesn't block later ones.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: "{job}"}, deletionTimestamp: null}, status: {phase: Running}}
    atLeast: 0
    atMost: 1
    hold: 70s
    text: At most one {job} Pod runs at a time, for 70 seconds
    why: "Running: {count}."
  - script: |
      kubectl get cronjob {job} -o json | jq -e '.spec
        | (.jobTemplate.spec | .activeDeadlineSeconds // .template.spec.activeDeadlineSeconds) as $deadline
        | .concurrencyPolicy == "Replace" or ($deadline != null and (.concurrencyPolicy == "Forbid" or $deadline <= 60))'
    text: A stuck run is stopped, so that the next one can run alone
    why: Stuck runs would still overlap or block the schedule.
  - expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: "{job}"}, spec: {schedule: "* * * * *", suspend: false}}
    keep: true
    text: "{job} is still scheduled every minute"
    why: The CronJob is suspended, deleted or on another schedule.
  hints:
  - {after: 60s, text: "What creates these Pods, and what does it do when the previous run is still active?"}
  - {after: 120s, text: "Look at ACTIVE in `kubectl get cronjobs,jobs`{run}, and at the concurrency policy in `kubectl describe cronjob {job}`{run}."}
  - {after: 180s, text: "Set `concurrencyPolicy: Forbid` and `jobTemplate.spec.activeDeadlineSeconds`, or use `concurrencyPolicy: Replace`. Changes apply only to new Jobs, so delete the old ones: `kubectl delete jobs -l app={job}`"}
  - when: {expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: "{job}"}, spec: {suspend: true}}}
    text: Suspending stops new runs, but the active Jobs keep running. Resume the CronJob once you've fixed it.
  solution:
  - kubectl patch cronjob {job} -p '{"spec":{"concurrencyPolicy":"Forbid","jobTemplate":{"spec":{"activeDeadlineSeconds":45}}}}'
  - kubectl delete jobs -l app={job}
  alternatives:
  - - kubectl patch cronjob {job} -p '{"spec":{"concurrencyPolicy":"Replace"}}'
  wrong:
  - {run: "kubectl patch cronjob {job} -p '{\"spec\":{\"suspend\":true}}'", hint: Suspending stops}
next: |
  **Cause:** by default, a CronJob has `concurrencyPolicy: Allow` and its Jobs have no deadline. Once the runs started to hang, each minute
  added a Pod that kept its CPU and memory requests. `Forbid` alone isn't enough: one stuck Job would make the CronJob skip every later run.

  **How to find it:** ACTIVE keeps growing in `kubectl get cronjobs`, and the Pods' logs show what they're waiting for.

  Read more: [CronJob](https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/)
