# Requests 1000Gi, so it stays Pending with "Insufficient memory". The scheduler ignores actual
# usage.
apiVersion: v1
kind: Pod
metadata:
  name: memory-demo-3
  namespace: mem-example
spec:
  containers:
  - name: memory-demo-3-ctr
    image: polinux/stress
    command:
    - stress
    - --vm
    - "1"
    - --vm-bytes
    - 150M
    - --vm-keep
    resources:
      requests:
        memory: 1000Gi
      limits:
        memory: 1000Gi
