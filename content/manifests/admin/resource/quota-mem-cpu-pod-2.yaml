# Rejected after the first Pod: together they would request more than the quota's 1Gi of memory.
apiVersion: v1
kind: Pod
metadata:
  name: quota-mem-cpu-demo-2
spec:
  containers:
  - name: quota-mem-cpu-demo-2-ctr
    image: redis
    resources:
      requests:
        cpu: 400m
        memory: 700Mi
      limits:
        cpu: 800m
        memory: 1Gi
