# A Job that runs two Pods at a time until six have succeeded.
apiVersion: v1
kind: Namespace
metadata: {name: orrery-examples}
---
apiVersion: batch/v1
kind: Job
metadata: {name: report, namespace: orrery-examples}
spec:
  completions: 6
  parallelism: 2
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 2
      containers:
      - name: report
        image: busybox:1.36
        command: [sh, -c, "sleep 8; echo Done"]
