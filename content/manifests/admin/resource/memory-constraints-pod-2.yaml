# Rejected: the memory limit is above the LimitRange's maximum.
apiVersion: v1
kind: Pod
metadata:
  name: constraints-mem-demo-2
spec:
  containers:
  - name: constraints-mem-demo-2-ctr
    image: nginx
    resources:
      requests:
        memory: 800Mi
      limits:
        memory: 1536Mi
