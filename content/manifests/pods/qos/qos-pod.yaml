# Guaranteed: the CPU and memory requests match their limits.
apiVersion: v1
kind: Pod
metadata:
  name: qos-demo
  namespace: qos-example
spec:
  containers:
  - name: qos-demo-ctr
    image: nginx
    resources:
      requests:
        cpu: 700m
        memory: 200Mi
      limits:
        cpu: 700m
        memory: 200Mi
