# after: 27m50s
# says: Next run in 2 min. The run at 00:20 was skipped: the one before still ran.
# symptom: cronjob/report status.lastScheduleTime at 21m
# cause: the run of 00:15 took longer than five minutes, and two at once are forbidden
# act: cronjob/default/report spec.concurrencyPolicy
# repair: kubectl patch cronjob report -p '{"spec":{"concurrencyPolicy":"Allow"}}'
# then: Next run in …
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: cronjob
  title: A CronJob catches up on what it missed?
cluster: {nodes: 1, provider: none, addons: []}
seed: 1
view: {diagram: cronjob, focus: cronjob/report}
manifests: |
  apiVersion: batch/v1
  kind: CronJob
  metadata:
    name: report
  spec:
    schedule: "*/5 * * * *"
    concurrencyPolicy: Forbid
    startingDeadlineSeconds: 60
    jobTemplate:
      spec:
        backoffLimit: 0
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: report
              image: busybox:1.36
              command:
              - sh
              - -c
              - |
                case $(date +%M) in
                  10) sleep 30; exit 1 ;;
                  15) sleep 414 ;;
                  *) sleep 78 ;;
                esac
