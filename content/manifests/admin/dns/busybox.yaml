# An idle Pod for DNS lookups: kubectl exec busybox -- nslookup kubernetes.default
apiVersion: v1
kind: Pod
metadata:
  name: busybox
  namespace: default
spec:
  containers:
  - name: busybox
    image: busybox:1.28
    command:
    - sleep
    - 1d
