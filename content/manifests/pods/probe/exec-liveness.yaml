# The probe reads a file that disappears after 30 seconds. After three failures, the kubelet
# restarts the container.
apiVersion: v1
kind: Pod
metadata:
  name: liveness-exec
  labels:
    test: liveness
spec:
  containers:
  - name: liveness
    image: registry.k8s.io/busybox:1.27.2
    command:
    - sh
    - -c
    - |
      echo ok > /tmp/healthy
      echo "Healthy for 30 seconds"
      sleep 30
      mv /tmp/healthy /tmp/stuck
      echo "The probe fails from now on"
      sleep 1d
    livenessProbe:
      exec:
        command:
        - cat
        - /tmp/healthy
      initialDelaySeconds: 5
      periodSeconds: 5
