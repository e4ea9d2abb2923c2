# items mounts only the listed ConfigMap keys, under file names that you choose.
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
    - cat
    - /etc/config/keys
    volumeMounts:
    - name: settings
      mountPath: /etc/config
  volumes:
  - name: settings
    configMap:
      name: special-config
      items:
      - key: SPECIAL_LEVEL
        path: keys
