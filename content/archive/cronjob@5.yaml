apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: cronjob
  title: "CronJobs: Jobs on a schedule"
  minutes: 20
  concepts: [CronJob, Job, Schedule, Concurrency policy]
cluster: {nodes: 1, provider: none, addons: []}
seed: 17
manifests: |
  apiVersion: batch/v1
  kind: CronJob
  metadata:
    name: report
  spec:
    schedule: "0 6 * * *"
    jobTemplate:
      metadata:
        labels: {app: report}
      spec:
        template:
          spec:
            restartPolicy: Never
            terminationGracePeriodSeconds: 2
            containers:
            - name: report
              image: busybox:1.36
              command: [sh, -c, "sleep 90"]
view: {diagram: cronjob, focus: cronjob/report}
glossary:
  CronJob: A workload that creates Jobs on a repeating schedule.
  cron syntax: Five fields that give the minute, hour, day of the month, month and day of the week.
  concurrency policy: What a CronJob does when a run is due while its previous Job is still active.
  history limit: The number of finished Jobs that a CronJob keeps.
files:
  report.yaml: |
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: report
    spec:
      schedule: "0 6 * * *"
      jobTemplate:
        metadata:
          labels: {app: report}
        spec:
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 2
              containers:
              - name: report
                image: busybox:1.36
                command: [sh, -c, "sleep 90"]
  cleanup.yaml: |
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: cleanup
    spec:
      schedule: "2 0 * * *"
      jobTemplate:
        spec:
          backoffLimit: 0
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: cleanup
                image: busybox:1.36
                command: [sh, "echo Removed expired sessions"]
steps:
- name: now
  view: {diagram: cronjob, focus: cronjob/report}
  text: |
    # Jobs on a schedule

    Backups and reports have to run at set times. A **CronJob** creates a Job whenever its schedule is due, and that Job
    creates the Pods. This one is already in the cluster:

    ```yaml
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: report
    spec:
      schedule: "0 6 * * *" # (1)
      jobTemplate: # (2)
        metadata:
          labels: {app: report}
        spec:
          template: # (3)
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 2
              containers:
              - name: report
                image: busybox:1.36
                command: [sh, -c, "sleep 90"]
    ```

    1. Minute 0 of hour 6, every day.
    2. The Job template. A change here affects only future Jobs.
    3. The Pod template, nested inside the Job's spec.

    You don't have to wait until 6:00 to test it. Create a Job from the template now:

    - `kubectl create job report-now --from=cronjob/report`{run}
    - `kubectl get cronjobs,jobs,pods`{run}
  checks:
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: report-now, ownerReferences: [{kind: CronJob, name: report}]}}
    text: The report-now Job was created
    why: No Job of that name was created from the CronJob.
  hints:
  - {after: 60s, text: "`--from` copies the CronJob's `jobTemplate` into a new Job."}
  solution: [kubectl create job report-now --from=cronjob/report]
- name: often
  text: |
    # Your turn: change the schedule

    A schedule uses **cron syntax**, with five fields:

    ```
    minute  hour  day-of-month  month  day-of-week
    0-59    0-23  1-31          1-12   0-6 (0 is Sunday)
    ```

    In any field, `*` means every value, `*/15` every fifteenth, and `1-5` a range.

    Make `report` run every minute: edit the manifest with `nano report.yaml`{run} and click **Apply**. Each report
    takes 90 seconds, so speed up the clock and watch what happens when the next one is due.
  checks:
  - script: kubectl get cronjob report -o jsonpath='{.spec.schedule}' | grep -qE '^(\*|\*/1|0-59)( +\*){4}$'
    text: A report is due every minute
    why: The schedule doesn't match every minute.
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {labels: {app: report}}, status: {active: 1}}
    atLeast: 2
    text: Two reports run at the same time
    why: "Active Jobs: {count} of 2."
  hints:
  - {after: 90s, text: "Which minutes, hours and days should match? Keep the quotes, because YAML gives `*` a meaning of its own."}
  - when: {expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: "1 * * * *"}}}
    text: That means minute 1 of every hour. You need every value of the minute field.
  solution:
  - apply: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: report
      spec:
        schedule: "* * * * *"
        jobTemplate:
          metadata:
            labels: {app: report}
          spec:
            template:
              spec:
                restartPolicy: Never
                terminationGracePeriodSeconds: 2
                containers:
                - name: report
                  image: busybox:1.36
                  command: [sh, -c, "sleep 90"]
  alternatives:
  - ["sed 's|0 6|*/1 *|' report.yaml | kubectl apply -f -"]
  wrong:
  - {run: "sed 's|0 6|1 *|' report.yaml | kubectl apply -f -", hint: That means minute 1}
- name: forbid
  text: |
    # Your turn: prevent overlapping runs

    Two reports that write to the same file would corrupt it. The **concurrency policy** decides what happens when a run
    is due and the previous Job is still active:

    - `Allow`, the default, starts another Job.
    - `Forbid` skips the new run.
    - `Replace` deletes the active Job and starts a new one.

    Set `concurrencyPolicy` so that reports never overlap and every report that starts also finishes. Then watch a few
    minutes go by in the diagram.
  checks:
  - expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {concurrencyPolicy: Forbid}}
    text: Reports finish and can't overlap
    why: "The policy is {concurrencyPolicy}."
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {labels: {app: report}}, status: {active: 1}}
    atLeast: 0
    atMost: 1
    hold: 40s
    text: At most one report runs
    why: "Active Jobs: {count}. Those that already started will finish."
  hints:
  - {after: 90s, text: "Which policy leaves the active Job alone? The field goes in the CronJob's `spec`, next to `schedule`."}
  - when: {expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {concurrencyPolicy: Replace}}}
    text: With Replace, each 90-second report is deleted after 60 seconds, so none ever finishes.
  solution:
  - apply: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: report
      spec:
        schedule: "* * * * *"
        concurrencyPolicy: Forbid
        jobTemplate:
          metadata:
            labels: {app: report}
          spec:
            template:
              spec:
                restartPolicy: Never
                terminationGracePeriodSeconds: 2
                containers:
                - name: report
                  image: busybox:1.36
                  command: [sh, -c, "sleep 90"]
  alternatives:
  - ["kubectl patch cronjob report -p '{\"spec\":{\"concurrencyPolicy\":\"Forbid\"}}'"]
  wrong:
  - {run: "kubectl patch cronjob report -p '{\"spec\":{\"concurrencyPolicy\":\"Replace\"}}'", hint: With Replace}
  quiz:
    ask: With Forbid, one slow Job is still active through three scheduled times. What happens to those runs?
    options:
    - They're queued, and all three start in order.
    - They're skipped, but the latest can start late.
    - They're created at once, as suspended Jobs.
    answer: 1
    explain:
    - A CronJob has no queue.
    - When the Job finishes, only the most recent missed run starts, and only if startingDeadlineSeconds allows it.
    - No Job is created for a skipped run.
- name: tidy
  text: |
    # Your turn: keep fewer Jobs

    A CronJob keeps some finished Jobs so that you can read their logs. By default, the **history limit** is three
    successful Jobs and one failed Job:

    - `kubectl get jobs`{run}

    Change `report` so that it keeps only one successful Job. Find the field with `kubectl explain cronjob.spec`{run}.
  predict: {ask: "Which Job will be deleted first?", pick: job}
  checks:
  - expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {successfulJobsHistoryLimit: 1}}
    text: The CronJob keeps one successful Job
    why: "Its limit is {successfulJobsHistoryLimit}."
  - history: {event: Deleted, kind: Job, selector: app=report}
    text: An older Job was deleted
    why: No Job has been deleted yet.
  hints:
  - {after: 90s, text: "Two fields end in `HistoryLimit`. Both go in the CronJob's `spec`."}
  - when: {expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {successfulJobsHistoryLimit: 0}}}
    text: With a limit of 0, each Job is deleted as soon as it succeeds, along with its logs.
  solution:
  - apply: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: report
      spec:
        schedule: "* * * * *"
        concurrencyPolicy: Forbid
        successfulJobsHistoryLimit: 1
        jobTemplate:
          metadata:
            labels: {app: report}
          spec:
            template:
              spec:
                restartPolicy: Never
                terminationGracePeriodSeconds: 2
                containers:
                - name: report
                  image: busybox:1.36
                  command: [sh, -c, "sleep 90"]
  alternatives:
  - ["kubectl patch cronjob report -p '{\"spec\":{\"successfulJobsHistoryLimit\":1}}'"]
  wrong:
  - {run: "kubectl patch cronjob report -p '{\"spec\":{\"successfulJobsHistoryLimit\":0}}'", hint: With a limit of 0}
- name: suspend
  text: |
    # Your turn: pause the schedule

    The database that `report` reads is going down for maintenance. Suspend the CronJob so that it starts no new Jobs,
    without deleting it or changing its schedule. A Job that's already active keeps running.
  checks:
  - expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {suspend: true}}
    text: The CronJob is suspended
    why: The CronJob still creates Jobs.
  - expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: "* * * * *"}}
    keep: true
    text: The schedule is unchanged
  hints:
  - {after: 60s, text: "One of these columns is also a field in the CronJob's `spec`: `kubectl get cronjob report`{run}"}
  - when: {expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {jobTemplate: {spec: {suspend: true}}}}}
    text: "That creates suspended Jobs. Move the field out of `jobTemplate`, next to `schedule`."
  solution:
  - apply: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: report
      spec:
        schedule: "* * * * *"
        concurrencyPolicy: Forbid
        successfulJobsHistoryLimit: 1
        suspend: true
        jobTemplate:
          metadata:
            labels: {app: report}
          spec:
            template:
              spec:
                restartPolicy: Never
                terminationGracePeriodSeconds: 2
                containers:
                - name: report
                  image: busybox:1.36
                  command: [sh, -c, "sleep 90"]
  alternatives:
  - ["kubectl patch cronjob report -p '{\"spec\":{\"suspend\":true}}'"]
  wrong:
  - {run: "kubectl patch cronjob report -p '{\"spec\":{\"jobTemplate\":{\"spec\":{\"suspend\":true}}}}'", hint: That creates suspended Jobs}
  quiz:
    ask: You resume the CronJob after half an hour. How many of the 30 missed runs start?
    options:
    - One, immediately
    - All 30, one after the other
    - None of them
    answer: 0
    explain:
    - The most recent missed run starts, unless it's older than startingDeadlineSeconds.
    - Missed runs aren't queued.
    - With no startingDeadlineSeconds, the latest missed run is never too late.
- name: write
  text: |
    # Your turn: write a CronJob

    Create a CronJob named `backup` that runs `echo done` in the image `busybox:1.36`:

    - at 4:30 in the morning, Monday to Friday
    - in the time zone `Europe/Berlin`

    Unless you set a time zone, the schedule uses the controller manager's, which is usually UTC.
  checks:
  - script: kubectl get cronjob backup -o jsonpath='{.spec.schedule}' | grep -qiE '^30 +0?4 +[*?] +\* +(1-5|mon-fri|1,2,3,4,5|mon,tue,wed,thu,fri)$'
    text: backup runs at 4:30 on weekdays
    why: There is no CronJob named backup with that schedule.
  - expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: backup}, spec: {timeZone: Europe/Berlin}}
    text: The schedule uses Berlin time
    why: The time zone isn't set to Europe/Berlin.
  - expect:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: backup}
      spec: {jobTemplate: {spec: {template: {spec: {containers: [{image: "busybox:1.36", $command: echo done}]}}}}}
    text: backup runs echo done in busybox:1.36
  hints:
  - {after: 90s, text: "Which comes first, the hour or the minute? For a skeleton, see `kubectl create cronjob --help`{run}"}
  - {after: 180s, text: "Weekdays are `1-5` in the last field. The time zone goes in `spec.timeZone`, not in the schedule."}
  - when: {expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: backup}, spec: {timeZone: null}}}
    text: "The CronJob exists, but has no time zone. Add it with `kubectl edit cronjob backup`{run}"
  solution:
  - apply: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: backup
      spec:
        schedule: "30 4 * * 1-5"
        timeZone: Europe/Berlin
        jobTemplate:
          metadata:
            labels: {app: backup}
          spec:
            template:
              spec:
                restartPolicy: Never
                terminationGracePeriodSeconds: 2
                containers:
                - name: backup
                  image: busybox:1.36
                  command: [echo, done]
  alternatives:
  - - kubectl create cronjob backup --image=busybox:1.36 --schedule='30 4 * * MON-FRI' -- echo done
    - "kubectl patch cronjob backup -p '{\"spec\":{\"timeZone\":\"Europe/Berlin\"}}'"
  wrong:
  - {run: "kubectl create cronjob backup --image=busybox:1.36 --schedule='30 4 * * 1-5' -- echo done", hint: The CronJob exists}
- name: diagnose
  hideDiagnosis: true
  text: |
    # Diagnose: the cleanup that never happens

    A colleague's CronJob should remove expired sessions every two minutes, but it has never done so:

    - `kubectl apply -f cleanup.yaml`{run}
    - `kubectl get cronjobs,jobs`{run}

    The manifest has two mistakes. Fix both, and wait for a scheduled run to succeed.
  checks:
  - script: kubectl get cronjob cleanup -o jsonpath='{.spec.schedule}' | grep -qE '^(\*|0|[01]-5[89])/2( +\*){4}$'
    text: cleanup is due every two minutes
    why: There is no CronJob named cleanup with that schedule.
  - expect:
      apiVersion: batch/v1
      kind: Job
      metadata: {ownerReferences: [{kind: CronJob, name: cleanup}]}
      status: {succeeded: 1}
    text: A cleanup Job has succeeded
    why: No cleanup Job has succeeded yet.
  - expect:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: cleanup}
      spec: {jobTemplate: {spec: {template: {spec: {containers: [{$command: {$matches: Removed expired sessions}}]}}}}}
    text: cleanup still does its work
    why: The CronJob is missing, or no longer removes the sessions.
  hints:
  - {after: 60s, text: "Are any Jobs being created? If not, read the schedule one field at a time."}
  - {after: 150s, text: "Test the template without waiting: `kubectl create job test --from=cronjob/cleanup`{run}. Then read its logs."}
  - when: {expect: {apiVersion: batch/v1, kind: Job, metadata: {ownerReferences: [{kind: CronJob, name: cleanup}]}, status: {failed: 1}}}
    text: "A Job ran and failed. Read its Pod's logs. Without `-c`, `sh` treats its argument as the name of a script file."
  solution:
  - apply: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: cleanup
      spec:
        schedule: "*/2 * * * *"
        jobTemplate:
          spec:
            backoffLimit: 0
            template:
              spec:
                restartPolicy: Never
                containers:
                - name: cleanup
                  image: busybox:1.36
                  command: [sh, -c, "echo Removed expired sessions"]
  alternatives:
  - ["sed -e 's|2 0 |0-59/2 * |' -e 's|sh, ||' -e 's|\"echo |echo, \"|' cleanup.yaml | kubectl apply -f -"]
  wrong:
  - {run: "sed 's|2 0 |*/2 * |' cleanup.yaml | kubectl apply -f -", hint: A Job ran and failed}
next: |
  # Recap

  - A **CronJob** creates Jobs from its `jobTemplate`, on a schedule in **cron syntax** and an optional `timeZone`.
  - The **concurrency policy** is `Allow`, `Forbid` or `Replace`. Missed runs aren't queued: only the latest can start
    late, within `startingDeadlineSeconds` if that's set.
  - `suspend` pauses the schedule, and the **history limit** caps how many finished Jobs are kept.
  - A run can occasionally be missed or duplicated, so make the work safe to repeat.

  When a CronJob doesn't do its work:

  1. No Jobs: check the schedule, the time zone and `suspend`. With `Forbid`, look for a Job that never finished.
  2. Failing Jobs: start one with `kubectl create job --from`, then read its Pod's events and logs.

  In the Kubernetes documentation:

  - [CronJob](https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/)
  - [Running Automated Tasks with a CronJob](https://kubernetes.io/docs/tasks/job/automated-tasks-with-cron-jobs/)
