# With backoffLimit 0, one failed Pod would fail the Job. The rule exempts evicted Pods, so the Job
# survives a node drain.
apiVersion: batch/v1
kind: Job
metadata:
  name: job-pod-failure-policy-ignore
spec:
  completions: 4
  parallelism: 2
  backoffLimit: 0
  podFailurePolicy:
    rules:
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
          echo "Working for 90 seconds. Drain this node now."
          sleep 90
