# Mounts a ConfigMap as a directory with one file per key, then lists the files.
apiVersion: v1
kind: Pod
metadata:
  name: dapi-test-pod
spec:
  restartPolicy: Never
  containers:
  - name: test-container
    image: registry.k8s.io/busybox:1.27.2
    command:
    - ls
    - /etc/config
    volumeMounts:
    - name: settings
      mountPath: /etc/config
  volumes:
  - name: settings
    configMap:
      name: special-config
