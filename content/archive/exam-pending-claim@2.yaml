apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-pending-claim, title: Fix a claim that stays Pending, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [maple, cedar]
  fault:
  - {size: 10Gi, mode: ReadWriteOnce, class: manual}
  - {size: 5Gi, mode: ReadWriteMany, class: manual}
  - {size: 5Gi, mode: ReadWriteOnce, class: fast}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: v1
  kind: PersistentVolume
  metadata: {name: shelf}
  spec:
    capacity: {storage: 5Gi}
    accessModes: [ReadWriteOnce]
    hostPath: {path: /srv/shelf}
    storageClassName: manual
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: uploads, namespace: {ns}}
  spec:
    accessModes: [{fault.mode}]
    resources:
      requests: {storage: {fault.size}}
    storageClassName: {fault.class}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: uploads, namespace: {ns}}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: uploads}
    template:
      metadata:
        labels: {app: uploads}
      spec:
        volumes:
        - name: data
          persistentVolumeClaim: {claimName: uploads}
        containers:
        - name: app
          image: nginx:1.27
          volumeMounts:
          - {name: data, mountPath: /data}
steps:
- name: task
  text: |
    The claim `uploads` in the namespace `{ns}` should bind to the PersistentVolume `shelf`, but it stays Pending.

    Fix the claim, keeping its name, so that the Deployment `uploads` starts. Don't change the PersistentVolume.
  hideDiagnosis: true
  checks:
  - text: The claim is bound to shelf
    expect:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: uploads, namespace: '{ns}'}
      spec:
        volumeName: shelf
        accessModes: [ReadWriteOnce]
      status: {phase: Bound}
  - text: The Deployment is ready and uses the claim
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: uploads, namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - volumeMounts:
              - mountPath: /data
                $volume:
                  persistentVolumeClaim: {claimName: uploads}
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
  - text: The PersistentVolume is unchanged
    expect:
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: shelf, $original: true}
      spec:
        capacity: {storage: 5Gi}
        accessModes: {$exactly: [ReadWriteOnce]}
        hostPath: {path: /srv/shelf}
        storageClassName: manual
        persistentVolumeReclaimPolicy: Retain
    keep: true
  solution:
  - kubectl get pv,pvc -n {ns} -o yaml
  - kubectl delete pvc uploads -n {ns}
  - apply: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: uploads, namespace: {ns}}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 5Gi}
        storageClassName: manual
  wrong:
  - run: kubectl patch pv shelf --type=json -p '[{"op":"add","path":"/spec/accessModes/-","value":"ReadWriteMany"}]'
    afterSolution: true
    rejected: true
next: |
  A volume must match the claim's StorageClass name and access modes, and have at least the requested capacity. You can't
  change these fields on an unbound claim, so delete it and create it again.
