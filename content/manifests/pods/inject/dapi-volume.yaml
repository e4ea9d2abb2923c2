# A downward API volume has the Pod's labels and annotations as files. Change a label, and the
# kubelet updates the file.
apiVersion: v1
kind: Pod
metadata:
  name: kubernetes-downwardapi-volume-example
  labels:
    cluster: orrery
    rack: r7
    zone: north
  annotations:
    build: "418"
    builder: ci
spec:
  containers:
  - name: client-container
    image: registry.k8s.io/busybox:1.27.2
    command:
    - sh
    - -c
    - |
      cd /etc/podinfo
      while :; do
        printf '%s\n' "$(cat labels)" "$(cat annotations)"
        sleep 15
      done
    volumeMounts:
    - name: metadata
      mountPath: /etc/podinfo
  volumes:
  - name: metadata
    downwardAPI:
      items:
      - path: labels
        fieldRef:
          fieldPath: metadata.labels
      - path: annotations
        fieldRef:
          fieldPath: metadata.annotations
