# Runs as a non-root user. The volume and new files in it belong to fsGroup. Try: kubectl exec
# security-context-demo -- id
apiVersion: v1
kind: Pod
metadata:
  name: security-context-demo
spec:
  securityContext:
    runAsUser: 1000
    runAsGroup: 3000
    supplementalGroups:
    - 4000
    fsGroup: 2000
  containers:
  - name: sec-ctx-demo
    image: busybox:1.28
    command:
    - sleep
    - 1d
    volumeMounts:
    - name: scratch
      mountPath: /data/demo
  volumes:
  - name: scratch
    emptyDir: {}
