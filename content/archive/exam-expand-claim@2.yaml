apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-expand-claim, title: Expand a volume, minutes: 5}
opens: 45s
view: {diagram: cluster}
variants:
  app:
  - {name: metrics-db, size: 4Gi}
  - {name: events-db, size: 8Gi}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
timeline:
- {at: 40s, run: 'kubectl exec -n travel deploy/{app.name} -- sh -c ''echo 1042 > /data/records'''}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: travel}
  ---
  apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  metadata: {name: disk.csi.example.com}
  spec: {}
  ---
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: block}
  provisioner: disk.csi.example.com
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: {app.name}, namespace: travel}
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: block
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app.name}, namespace: travel}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: {app.name}}
    template:
      metadata:
        labels: {app: {app.name}}
      spec:
        volumes:
        - name: data
          persistentVolumeClaim: {claimName: {app.name}}
        containers:
        - name: app
          image: redis:7
          volumeMounts:
          - {name: data, mountPath: /data}
steps:
- name: task
  text: |
    The claim `{app.name}` in the namespace `travel` is almost full. Its storage driver supports expansion, but the API server
    rejects a larger size.

    Expand the claim to {app.size}. Don't delete the claim or its volume.
  hideDiagnosis: true
  checks:
  - text: The StorageClass allows expansion
    expect:
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: block}
      allowVolumeExpansion: true
  - text: The claim has a capacity of {app.size}
    expect:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: '{app.name}', namespace: travel}
      status:
        capacity: {storage: '{app.size}'}
  - text: The claim and its volume still exist, with their data
    all:
    - expect:
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: '{app.name}', namespace: travel, $original: true, deletionTimestamp: null}
    - expect:
        apiVersion: v1
        kind: PersistentVolume
        metadata: {$original: true, deletionTimestamp: null}
    - script: kubectl exec -n travel deploy/{app.name} -- cat /data/records
    keep: true
  solution:
  - apply: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: block}
      provisioner: disk.csi.example.com
      allowVolumeExpansion: true
  - apply: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: {app.name}, namespace: travel}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: {app.size}}
        storageClassName: block
  wrong:
  - run: kubectl delete pvc {app.name} -n travel --wait=false
    afterSolution: true
    rejected: true
next: |
  A claim can grow only if its StorageClass has `allowVolumeExpansion: true`. Raise the request on the claim, not the
  capacity of the PersistentVolume, and wait for `status.capacity` to follow.
