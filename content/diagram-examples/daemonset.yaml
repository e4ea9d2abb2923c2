# A log agent on each node that has the label logs=on.
apiVersion: v1
kind: Namespace
metadata: {name: orrery-examples}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: orrery-examples}
spec:
  selector:
    matchLabels: {app: agent}
  template:
    metadata:
      labels: {app: agent}
    spec:
      terminationGracePeriodSeconds: 2
      nodeSelector: {logs: "on"}
      containers:
      - name: agent
        image: busybox:1.36
        command:
        - sh
        - -c
        - |
          while true; do echo "Collected the logs"; sleep 30; done
