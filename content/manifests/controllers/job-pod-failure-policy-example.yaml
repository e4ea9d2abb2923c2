# The first matching rule applies: exit code 42 fails the whole Job, and a disruption doesn't count
# as a failure.
apiVersion: batch/v1
kind: Job
metadata:
  name: job-pod-failure-policy-example
spec:
  completions: 6
  parallelism: 3
  podFailurePolicy:
    rules:
    - action: FailJob
      onExitCodes:
        containerName: main
        operator: In
        values:
        - 42
    - action: Ignore
      onPodConditions:
      - type: DisruptionTarget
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
          sleep 5
          echo "The input is invalid" >&2
          exit 42
