# Starts a Job every minute. Each one logs a line and completes.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: hello
spec:
  schedule: "* * * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
          - name: hello
            image: busybox:1.28
            command:
            - sh
            - -c
            - |
              echo "Started at $(date)"
              echo "Hello from a scheduled Job"
