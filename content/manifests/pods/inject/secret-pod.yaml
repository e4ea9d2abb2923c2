# Mounts a Secret as a directory with one file per key. The files hold the decoded values.
apiVersion: v1
kind: Pod
metadata:
  name: secret-test-pod
spec:
  containers:
  - name: test-container
    image: nginx
    volumeMounts:
    - name: credentials
      mountPath: /etc/secret-volume
      readOnly: true
  volumes:
  - name: credentials
    secret:
      secretName: test-secret
