# A Pod that writes files to an expandable PersistentVolumeClaim.
apiVersion: v1
kind: Namespace
metadata: {name: orrery-examples}
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: disks.orrery.example}
spec: {attachRequired: true}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: orrery-disks}
provisioner: disks.orrery.example
allowVolumeExpansion: true
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: notes, namespace: orrery-examples}
spec:
  storageClassName: orrery-disks
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 2Gi}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: notes, namespace: orrery-examples}
spec:
  replicas: 1
  selector:
    matchLabels: {app: notes}
  template:
    metadata:
      labels: {app: notes}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: notes
        image: busybox:1.36
        command:
        - sh
        - -c
        - |
          for day in monday tuesday; do
            [ -f /notes/$day.txt ] || date > /notes/$day.txt
            sleep 5
          done
          sleep infinity
        volumeMounts:
        - {name: notes, mountPath: /notes}
      volumes:
      - name: notes
        persistentVolumeClaim: {claimName: notes}
  strategy: {type: Recreate}
