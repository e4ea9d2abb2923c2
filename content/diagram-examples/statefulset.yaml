# Three database Pods that start in order, each with its own PersistentVolumeClaim.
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
kind: Service
metadata: {name: db, namespace: orrery-examples}
spec:
  clusterIP: None
  selector: {app: db}
  ports:
  - port: 6379
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: orrery-examples}
spec:
  replicas: 3
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: redis
        image: redis:7
        ports:
        - containerPort: 6379
        readinessProbe:
          tcpSocket: {port: 6379}
          initialDelaySeconds: 2
          periodSeconds: 2
        volumeMounts:
        - {name: data, mountPath: /data}
  serviceName: db
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      storageClassName: orrery-disks
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
