apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: where-is-the-data
  title: "We scaled the database down for the night. Is the data of db-3 lost?"
  minutes: 4
  concepts: [StatefulSet, PersistentVolumeClaim]
opens: 65s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    Bring **db** back to four pods, with all their data.
  checks:
  - expect: {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, status: {readyReplicas: 4}}
    text: Four pods of db are ready
    why: "{readyReplicas} are."
  - expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-3}, status: {phase: Bound}}
    keep: true
    text: db-3 has its old disk
  hints:
  - {after: 60s, text: "Pods of a StatefulSet go, their claims stay: `kubectl get pvc`{run}"}
  - {after: 150s, text: "db-3 takes its old disk when it comes back under its old name: `kubectl scale statefulset db --replicas=4`"}
  failed:
    when: {expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-3}}, atLeast: 0, atMost: 0}
    text: The claim was the way to the data of db-3. A new pod gets a new, empty disk.
  solution: [kubectl scale statefulset db --replicas=4]
  wrong:
  - {run: kubectl delete pvc data-db-3 --wait=false, failed: true}
next: |
  `persistentVolumeClaimRetentionPolicy` can say that claims go with their pods. Without it they stay.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 55s, run: kubectl scale statefulset db --replicas=3}
- {at: 60s, run: kubectl delete pod db-1 --wait=false}
manifests: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: standard
    annotations:
      storageclass.kubernetes.io/is-default-class: "true"
  provisioner: rancher.io/local-path
  reclaimPolicy: Retain
  volumeBindingMode: WaitForFirstConsumer
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: db
  spec:
    clusterIP: None
    selector: {app: db}
    ports:
    - port: 6379
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: db
  spec:
    serviceName: db
    replicas: 4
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
          readinessProbe:
            tcpSocket: {port: 6379}
            initialDelaySeconds: 8
            periodSeconds: 2
          volumeMounts:
          - {name: data, mountPath: /data}
    volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10G}}
