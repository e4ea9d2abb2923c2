# The kubelet runs postStart right after it starts the container, and preStop before it sends
# SIGTERM.
apiVersion: v1
kind: Pod
metadata:
  name: lifecycle-demo
spec:
  containers:
  - name: lifecycle-demo-container
    image: nginx
    lifecycle:
      postStart:
        exec:
          command:
          - sh
          - -c
          - echo "The postStart hook ran in $HOSTNAME" > /usr/share/message
      preStop:
        exec:
          command:
          - nginx
          - -s
          - quit
