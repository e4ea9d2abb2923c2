# The kubelet copies /dev/termination-log into the container's status when the container exits.
apiVersion: v1
kind: Pod
metadata:
  name: termination-demo
spec:
  containers:
  - name: termination-demo-container
    image: debian
    command:
    - sh
    - -c
    - |
      sleep 10
      echo "Finished after 10 seconds" | tee /dev/termination-log
