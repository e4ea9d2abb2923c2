# Files in an emptyDir survive a container restart, but are deleted with the Pod.
apiVersion: v1
kind: Pod
metadata:
  name: redis
spec:
  containers:
  - name: redis
    image: redis
    volumeMounts:
    - name: scratch
      mountPath: /data/redis
  volumes:
  - name: scratch
    emptyDir: {}
