# Uses more memory than it requests but less than its limit, so it keeps running.
apiVersion: v1
kind: Pod
metadata:
  name: memory-demo
  namespace: mem-example
spec:
  containers:
  - name: memory-demo-ctr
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
        memory: 100Mi
      limits:
        memory: 200Mi
