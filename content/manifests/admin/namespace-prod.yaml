# A namespace that keeps production workloads apart from the others.
apiVersion: v1
kind: Namespace
metadata:
  name: production
  labels:
    name: production
