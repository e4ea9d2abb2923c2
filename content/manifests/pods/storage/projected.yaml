# A projected volume puts the keys of two Secrets into one directory.
apiVersion: v1
kind: Pod
metadata:
  name: test-projected-volume
spec:
  containers:
  - name: test-projected-volume
    image: busybox:1.28
    command:
    - sleep
    - 1d
    volumeMounts:
    - name: credentials
      mountPath: /projected-volume
  volumes:
  - name: credentials
    projected:
      sources:
      - secret:
          name: user
      - secret:
          name: pass
