# Allocates more memory than its limit, so it is OOMKilled after every start.
apiVersion: v1
kind: Pod
metadata:
  name: memory-demo-2
  namespace: mem-example
spec:
  containers:
  - name: memory-demo-2-ctr
    image: polinux/stress
    command:
    - stress
    - --vm
    - "1"
    - --vm-bytes
    - 250M
    - --vm-keep
    resources:
      requests:
        memory: 50Mi
      limits:
        memory: 100Mi
