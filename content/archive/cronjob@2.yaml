apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: cronjob
  title: CronJobs
  minutes: 7
  concepts: [CronJob, Job, Schedule]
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
steps:
- name: now
  text: |
    # Do not wait for the morning

    A **CronJob** makes a Job at the times that you name. The schedule of report is `0 6 * * *`: minute 0 of hour 6,
    every day.

    To try it, you do not have to wait for six o'clock. Make a Job from it now:

    - `kubectl create job report-now --from=cronjob/report`{run}
  checks:
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {name: report-now}, status: {active: 1}}
    text: The Job report-now runs
    why: There is no such Job yet.
  hints:
  - {after: 45s, text: "`kubectl create job report-now --from=cronjob/report`{run}"}
  solution: [kubectl create job report-now --from=cronjob/report]
- name: often
  text: |
    # Every minute

    A star means "every". Five stars are every minute:

    - `kubectl patch cronjob report -p '{"spec":{"schedule":"* * * * *"}}'`{run}

    A report takes a minute and a half. Let time pass faster, and see what happens when the next one is due.
  checks:
  - expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: "* * * * *"}}
    text: A report is due every minute
    why: "The schedule is {schedule}."
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {labels: {app: report}}, status: {active: 1}}
    atLeast: 2
    text: Two reports run at the same time
    why: "{count} of 2 run."
  hints:
  - when: {expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: "* * * * *"}}}
    text: The first one begins with the next minute, the second one a minute later. Let time pass faster.
  - {after: 60s, text: "`kubectl patch cronjob report -p '{\"spec\":{\"schedule\":\"* * * * *\"}}'`{run}"}
  solution: ["kubectl patch cronjob report -p '{\"spec\":{\"schedule\":\"* * * * *\"}}'"]
- name: forbid
  text: |
    # One at a time

    If two reports write to the same file, they must not overlap. Say so:

    - `kubectl patch cronjob report -p '{"spec":{"concurrencyPolicy":"Forbid"}}'`{run}

    Those that run may finish. After that there is one at a time.
  checks:
  - expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {concurrencyPolicy: Forbid}}
    text: Reports may not overlap
    why: They still may.
  - expect: {apiVersion: batch/v1, kind: Job, metadata: {labels: {app: report}}, status: {active: 1}}
    atLeast: 0
    atMost: 1
    hold: 20s
    text: At most one report runs
    why: "{count} run. They may finish."
  hints:
  - when: {expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {concurrencyPolicy: Forbid}}}
    text: The reports that run have to finish first. Let time pass faster.
  - {after: 60s, text: "`kubectl patch cronjob report -p '{\"spec\":{\"concurrencyPolicy\":\"Forbid\"}}'`{run}"}
  solution: ["kubectl patch cronjob report -p '{\"spec\":{\"concurrencyPolicy\":\"Forbid\"}}'"]
  quiz:
    ask: A report is due while the one before still runs. What happens now?
    options:
    - The old one is stopped.
    - The new one waits. It starts late, when the old one is done.
    - Both run.
    answer: 1
- name: tidy
  text: |
    # Keep fewer

    Of the reports that are done, the last three are kept, to be read. One is enough:

    - `kubectl patch cronjob report -p '{"spec":{"successfulJobsHistoryLimit":1}}'`{run}
    - `kubectl get jobs`{run}
  predict: {ask: "Which Job will be deleted first? Select it.", pick: job}
  checks:
  - expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {successfulJobsHistoryLimit: 1}}
    text: The CronJob keeps one finished report
    why: "Its limit is {successfulJobsHistoryLimit}."
  - history: {event: Deleted, kind: Job, selector: app=report}
    text: An older one was deleted
    why: None was deleted yet.
  hints:
  - {after: 60s, text: "`kubectl patch cronjob report -p '{\"spec\":{\"successfulJobsHistoryLimit\":1}}'`{run}"}
  solution: ["kubectl patch cronjob report -p '{\"spec\":{\"successfulJobsHistoryLimit\":1}}'"]
- name: suspend
  text: |
    # Take a break

    - `kubectl patch cronjob report -p '{"spec":{"suspend":true}}'`{run}

    No new report begins. The one that runs may finish.
  checks:
  - expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {suspend: true}}
    text: The CronJob is suspended
    why: It still makes reports.
  hints:
  - {after: 60s, text: "`kubectl patch cronjob report -p '{\"spec\":{\"suspend\":true}}'`{run}"}
  solution: ["kubectl patch cronjob report -p '{\"spec\":{\"suspend\":true}}'"]
  quiz:
    ask: After half an hour you let it go on. How many of the thirty reports are made up for?
    options:
    - All thirty are, one after the other.
    - One at most is, the latest.
    - Those of the last ten minutes are.
    answer: 1
next: "A start that comes too late can be left out. Look it up: `kubectl explain cronjob.spec.startingDeadlineSeconds`{run}"
