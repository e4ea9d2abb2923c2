# Sets only a memory limit. The request then equals that limit, not the LimitRange's default.
apiVersion: v1
kind: Pod
metadata:
  name: default-mem-demo-2
spec:
  containers:
  - name: default-mem-demo-2-ctr
    image: nginx
    resources:
      limits:
        memory: 1Gi
