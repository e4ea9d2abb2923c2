# A namespace that keeps development workloads apart from the others.
apiVersion: v1
kind: Namespace
metadata:
  name: development
  labels:
    name: development
