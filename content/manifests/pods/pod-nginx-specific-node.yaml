# nodeName bypasses the scheduler. The Pod runs only if a node with this name exists.
apiVersion: v1
kind: Pod
metadata:
  name: nginx
spec:
  nodeName: foo-node
  containers:
  - name: nginx
    image: nginx
