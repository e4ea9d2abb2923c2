apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: job, title: Job and CronJob}
cluster: {nodes: 1, provider: none, addons: []}
view: {diagram: job, focus: job/import}
opens: 20s
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: {name: import}
  spec:
    containers: [{name: import, image: "busybox:1.36", command: [sleep, "3"]}]
files:
  import.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: import
    spec:
      completions: 4
      parallelism: 2
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: import
            image: busybox:1.36
            command: [sleep, "3"]
  report.yaml: |
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: report
    spec:
      schedule: "*/5 * * * *"
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: report
                image: busybox:1.36
                command: [sleep, "3"]
  backup.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: backup
    spec:
      backoffLimit: 2
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: backup
            image: busybox:1.36
            command: [sh, -c]
            args: ["sleep 1; exit 1"]
scene:
  group: Workloads
  notes: |
    A Pod's default `restartPolicy` is `Always`, so the kubelet repeats the import in the first picture.
    A Deployment's Pods should keep running, but a Job's Pods should finish. `completions` is the number
    of Pods that must succeed, and `parallelism` is how many may run at once.

    A CronJob creates a Job from its template on a schedule, here every five minutes. By default, it
    keeps the last three successful Jobs and the last failed one, so you can read their logs. In rare
    cases, a run is skipped or starts twice, so make the work safe to repeat.

    With `restartPolicy: Never`, the Job replaces a failed Pod after a delay that starts at 10 seconds
    and doubles. `backoffLimit` is the number of retries: 6 by default, and 2 here. After that, the Job
    is marked as failed and doesn't try again.
  question: This Job always fails, and its `backoffLimit` is 2. How many Pods does it create?
  answer: Three, for the first attempt and two retries. Then the Job is marked as failed.
  choices:
  - {text: One, why: "With restartPolicy: Never, the kubelet doesn't retry, but the Job creates new Pods."}
  - {text: Two, why: "backoffLimit counts the retries, which come after the first attempt."}
  - {text: Three, right: true, why: The first attempt and two retries make three Pods. Then the Job gives up.}
  - {text: It never stops, why: "Unlike a Deployment, a Job gives up when it has used all its retries."}
  docs: https://kubernetes.io/docs/concepts/workloads/controllers/job/
  chapter:
    title: Jobs and CronJobs
    summary: >-
      A Job runs Pods until their work is done, and a CronJob creates Jobs on a schedule.
    intro: >-
      When a web server exits, something has gone wrong, and restarting it is the cure. But an import, a report or a
      backup is supposed to exit. Kubernetes has to be told which kind of program it's running.
    lesson: job
    task:
      text: >-
        The shop is closing for the holidays. Stop the scheduled reports, and produce one last report without waiting
        for the schedule.
      from: "3/1"
      hint: >-
        **Suspend** stops the CronJob from creating Jobs. The **Run** handle creates one right away.
      checks:
      - expect: {kind: CronJob, metadata: {name: report}, spec: {suspend: true}}
      - expect: {kind: Job, metadata: {annotations: {cronjob.kubernetes.io/instantiate: manual}}, status: {succeeded: 1}}
      hints:
      - when:
          all:
          - expect: {kind: CronJob, spec: {suspend: true}}
          - {expect: {kind: Job, metadata: {annotations: {cronjob.kubernetes.io/instantiate: manual}}}, atLeast: 0, atMost: 0}
        text: >-
          The CronJob is suspended, so it won't create the last report. You have to create that Job yourself.
      - when: {expect: {kind: CronJob, spec: {suspend: false, schedule: {$not: "*/5 * * * *"}}}}
        text: >-
          Another schedule only moves the reports to other times, and you'd have to remember the old one. A CronJob has
          a switch for pausing.
      - when:
          all:
          - expect: {kind: CronJob, spec: {suspend: false}}
          - expect: {kind: Job, metadata: {annotations: {cronjob.kubernetes.io/instantiate: manual}}}
        text: >-
          You created a Job by hand, but the CronJob is still active, and will create more on its schedule.
      success:
      - when: {expect: {kind: Job, metadata: {annotations: {cronjob.kubernetes.io/instantiate: manual}}}, atLeast: 2}
        text: >-
          The schedule is suspended, and you ran more than one last report. Each press created a Job of its own, which
          is one reason to make such work safe to repeat.
      - text: >-
          Suspending a CronJob stops only its schedule. A Job that you create by hand is an object of its own, so it
          runs whether or not the CronJob is suspended.
      solution:
      - kubectl patch cronjob report -p '{"spec":{"suspend":true}}'
      - kubectl create job report-manual --from=cronjob/report
      wrong:
      - run: |-
          kubectl patch cronjob report -p '{"spec":{"suspend":true}}'
        reply: The CronJob is suspended
      - run: kubectl create job report-manual --from=cronjob/report
        reply: You created a Job
      - run: |-
          kubectl patch cronjob report -p '{"spec":{"schedule":"0 0 1 1 *"}}'
        reply: Another schedule
      - run:
        - kubectl create job report-manual --from=cronjob/report
        - kubectl create job report-manual-2 --from=cronjob/report
        - |-
          kubectl patch cronjob report -p '{"spec":{"suspend":true}}'
        reply: The schedule is suspended
  # Each manifest is applied at 0s, because the diagram needs its object.
  steps:
  - name: Job
    text: This Job runs two Pods at a time until four have succeeded.
    stages:
    - text: This [data import](container/default/import/import) should run once, but by default even a successful container restarts.
      passage: >-
        This [data import](container/default/import/import) runs in an ordinary Pod. It works for three seconds and
        exits with code 0, which means success. But a Pod's `restartPolicy` is `Always` by default, so the import has
        already run twice, and will run again.
      view: {diagram: pod, focus: pod/import}
      show: [all]
      checks:
      - expect: {kind: Pod, metadata: {name: import}, status: {containerStatuses: [{lastState: {terminated: {exitCode: 0}}}]}}
    - text: "Use a [Job]('kind: Job') instead. This one needs [four Pods to succeed]('completions'), and runs [two at a time]('parallelism')."
      passage: >-
        You delete that Pod and write a [**Job**]('kind: Job'), which runs Pods until enough of them have succeeded.
        This one needs [four successes]('completions'), called **completions**, and runs
        [two Pods at a time]('parallelism'). With `restartPolicy: Never`, a container that has exited stays stopped.
      manifest: {file: import.yaml, lines: "2, 5-10"}
      timeline:
      - {at: 500ms, run: kubectl delete pod import}
      duration: 2s
      checks:
      - history: {event: Deleted, kind: Pod, name: import}
    - text: The [Job](job/default/import) starts the first [two Pods](pod/default/import-*).
      passage: >-
        The [Job](job/default/import) starts its first [two Pods](pod/default/import-*), and creates another whenever
        one finishes. All of them run the same command. Dividing the work is up to your program, which might take the
        next file from a queue.
      show: [all]
      timeline:
      - {at: 0s, run: kubectl apply -f import.yaml}
      duration: 3s
      pause: true
      checks:
      - expect: {kind: Job, metadata: {name: import}, status: {active: 2}}
    - text: Two more follow. Once [four Pods](pod/default/import-*) have succeeded, the Job is complete.
      passage: >-
        Once [four Pods](pod/default/import-*) have succeeded, the Job is complete. The Pods remain, with the status
        Completed, so that you can read their logs. They no longer use any CPU or memory.
      show: [all]
      point: job/default/import '4 '
      duration: 9s
      checks:
      - expect: {kind: Job, metadata: {name: import}, spec: {parallelism: 2}, status: {succeeded: 4, conditions: [{type: Complete, status: "True"}]}}
      - script: kubectl get pods -o jsonpath='{..startTime}' | xargs -n 1 | sort | uniq -c | awk '{print $1}' | xargs
        output: 2 2
  - name: CronJob
    text: A CronJob waits for its schedule, here every five minutes.
    view: {diagram: cronjob, focus: cronjob/report}
    stages:
    - text: For work that repeats, a CronJob has a [schedule]('schedule:') and a [template for Jobs]('jobTemplate').
      manifest: {file: report.yaml, lines: 2-7}
    - text: This [schedule](cronjob/default/report@spec.schedule) means every five minutes. Until the [time comes](firing/*), nothing runs.
      passage: >-
        For work that repeats, such as a sales report, a **CronJob** creates Jobs on a
        [schedule](cronjob/default/report@spec.schedule). It has five fields, as in Unix cron: minute, hour, day of the
        month, month and day of the week. Here, `*/5 * * * *` means every five minutes, and nothing runs until the
        [time comes](firing/*).
      show: [all]
      point: cronjob/default/report ' 5 '
      timeline:
      - {at: 0s, run: kubectl apply -f report.yaml}
      duration: 4s
      checks:
      - expect: {kind: CronJob, metadata: {name: report}, spec: {schedule: "*/5 * * * *"}, status: {lastScheduleTime: null}}
  - name: Next run
    text: At each scheduled time, the CronJob creates a new Job.
    view: {diagram: cronjob, focus: cronjob/report}
    stages:
    - text: At the scheduled time, the CronJob creates a [Job](job/default/report-*), which runs a Pod.
      show: [all]
      skip: [{from: 1s, to: 4m23s}]
      duration: 4m31s
      checks:
      - expect: {kind: Job, metadata: {ownerReferences: [{kind: CronJob, name: report}]}, status: {succeeded: 1}}
    - text: Five minutes later, the CronJob creates another. Every run has its own [Job](job/default/report-*).
      passage: >-
        Ten minutes later, the CronJob has created two [Jobs](job/default/report-*), each with its own Pod. By default,
        a CronJob keeps its last three successful Jobs and deletes older ones. On rare occasions a run is skipped or
        starts twice, so make the work safe to repeat.
      show: [all]
      point: "'00:10'"
      skip: [{from: 0s, to: 4m52s}]
      duration: 5m
      checks:
      - {expect: {kind: Job, metadata: {ownerReferences: [{kind: CronJob, name: report}]}, status: {succeeded: 1}}, atLeast: 2}
    - prediction: ask
      text: This Job [always fails]('exit 1'), and its [backoffLimit]('backoffLimit') is 2. How many Pods does it create?
      passage: >-
        Work can also fail. This backup Job always ends with [exit code 1]('exit 1'), an error. Its
        [backoffLimit]('backoffLimit') sets how many times the Job may retry.
      manifest: {file: backup.yaml, lines: "2, 5-8, 10-11, 14"}
  - name: Retries
    failure: true
    text: The Pod fails, and so do both retries, so the Job fails.
    view: {diagram: job, focus: job/backup}
    stages:
    - text: The first [Pod](pod/default/backup-*) fails. The Job may [retry twice]('backoffLimit'), but first it waits 10 seconds.
      manifest: {file: backup.yaml, lines: "2, 5-6"}
      show: [all]
      timeline:
      - {at: 0s, run: kubectl apply -f backup.yaml}
      duration: 4s
      pause: true
      checks:
      - expect: {kind: Job, metadata: {name: backup}, status: {failed: 1}}
    - text: Each retry is a new [Pod](pod/default/backup-*). Both retries fail, so the [Job](job/default/backup) is marked as failed.
      passage: >-
        The first [Pod](pod/default/backup-*) fails, and the Job waits 10 seconds before it creates a second, then 20
        before a third. That growing delay, the **back-off**, gives a passing problem time to clear. With both retries
        used up, the [Job](job/default/backup) is marked as failed for good.
      show: [all]
      point: "'3 failures'"
      skip: [{from: 0s, to: 6s}, {from: 10s, to: 27s}]
      duration: 33s
      checks:
      - expect: {kind: Job, metadata: {name: backup}, status: {failed: 3, conditions: [{type: Failed, status: "True", reason: BackoffLimitExceeded}]}}
    - prediction: answer
      text: The first attempt and two retries make [three Pods](pod/default/backup-*). Then the Job gives up.
      show: [all]
