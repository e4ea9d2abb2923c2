# Exit code 42 marks an error that a retry can't fix, so the Job fails at once instead of retrying.
apiVersion: batch/v1
kind: Job
metadata:
  name: job-pod-failure-policy-failjob
spec:
  completions: 4
  parallelism: 2
  podFailurePolicy:
    rules:
    - action: FailJob
      onExitCodes:
        containerName: main
        operator: In
        values:
        - 42
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: main
        image: docker.io/library/bash:5
        command:
        - bash
        - -c
        - |
          echo "Checking the input for 30 seconds"
          sleep 30
          echo "The input is invalid" >&2
          exit 42
