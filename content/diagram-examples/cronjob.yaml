# A CronJob that starts a Job with three completions every minute.
apiVersion: v1
kind: Namespace
metadata: {name: orrery-examples}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: backup, namespace: orrery-examples}
spec:
  schedule: "* * * * *"
  jobTemplate:
    spec:
      completions: 3
      parallelism: 1
      template:
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 2
          containers:
          - name: backup
            image: busybox:1.36
            command: [sh, -c, "sleep 5; echo Done"]
