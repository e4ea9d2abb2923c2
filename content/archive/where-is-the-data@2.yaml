apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: where-is-the-data
  title: "We scaled the database down for the night. Is the data of its last pod lost?"
  minutes: 4
  concepts: [StatefulSet, PersistentVolumeClaim]
opens: 65s
view: {diagram: cluster}
variants:
  app: [db, store, ledger, stock, mail]
  size: [{all: 4, less: 3}, {all: 3, less: 2}]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 55s, run: "kubectl scale statefulset {app} --replicas={size.less}"}
- {at: 60s, run: "kubectl delete pod {app}-1 --wait=false"}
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
    name: {app}
  spec:
    clusterIP: None
    selector: {app: {app}}
    ports:
    - port: 6379
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: {app}
  spec:
    serviceName: {app}
    replicas: {size.all}
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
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
steps:
- name: repair
  text: |
    Bring **{app}** back to {size.all} pods, with all their data.
  checks:
  - expect: {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: "{app}"}, status: {readyReplicas: "{size.all}"}}
    text: "{size.all} pods of {app} are ready"
    why: "{readyReplicas} are."
  - expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: "data-{app}-{size.less}"}, status: {phase: Bound}}
    keep: true
    text: "{app}-{size.less} has its old disk"
  hints:
  - {after: 60s, text: "Pods of a StatefulSet go, their claims stay: `kubectl get pvc`{run}"}
  - {after: 150s, text: "{app}-{size.less} takes its old disk when it comes back under its old name: `kubectl scale statefulset {app} --replicas={size.all}`"}
  failed:
    when: {expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: "data-{app}-{size.less}"}}, atLeast: 0, atMost: 0}
    text: "The claim was the way to the data of {app}-{size.less}. A new pod gets a new, empty disk."
  solution: ["kubectl scale statefulset {app} --replicas={size.all}"]
  wrong:
  - {run: "kubectl delete pvc data-{app}-{size.less} --wait=false", failed: true}
next: |
  `persistentVolumeClaimRetentionPolicy` can say that claims go with their pods. Without it they stay.
