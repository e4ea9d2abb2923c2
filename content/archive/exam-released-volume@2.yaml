apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-released-volume, title: Recover a retained volume, minutes: 8}
opens: 30s
view: {diagram: cluster}
variants:
  ns: [media, travel]
  app: [contracts, receipts]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
timeline:
- {at: 18s, run: 'kubectl delete pvc {app} -n {ns}'}
- at: 24s
  apply: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: {app}, namespace: {ns}}
    spec:
      replicas: 1
      selector:
        matchLabels: {app: {app}}
      template:
        metadata:
          labels: {app: {app}}
        spec:
          volumes:
          - name: data
            persistentVolumeClaim: {claimName: {app}}
          containers:
          - name: app
            image: nginx:1.27
            volumeMounts:
            - {name: data, mountPath: /data}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: v1
  kind: PersistentVolume
  metadata: {name: disk-a}
  spec:
    capacity: {storage: 1Gi}
    accessModes: [ReadWriteOnce]
    hostPath: {path: /srv/disk-a}
    storageClassName: manual
  ---
  apiVersion: v1
  kind: PersistentVolume
  metadata: {name: disk-b}
  spec:
    capacity: {storage: 1Gi}
    accessModes: [ReadWriteOnce]
    hostPath: {path: /srv/disk-b}
    storageClassName: manual
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: {app}, namespace: {ns}}
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: manual
    volumeName: disk-b
steps:
- name: task
  text: |
    The claim `{app}` in the namespace `{ns}` was deleted by mistake. Its PersistentVolume was retained, and the Deployment
    `{app}` can't start.

    Recreate the claim and bind it to the volume that it used before, so that the Deployment runs again.
  hideDiagnosis: true
  checks:
  - text: The claim is bound to its previous volume
    expect:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: '{app}', namespace: '{ns}'}
      spec: {volumeName: disk-b}
      status: {phase: Bound}
  - text: The Deployment is ready and uses the claim
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - volumeMounts:
              - mountPath: /data
                $volume:
                  persistentVolumeClaim: {claimName: '{app}'}
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
  - text: The volume still has its path and the Retain policy
    expect:
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: disk-b}
      spec:
        persistentVolumeReclaimPolicy: Retain
        hostPath: {path: /srv/disk-b}
    keep: true
  solution:
  - kubectl get pv
  - kubectl patch pv disk-b --type=merge -p '{"spec":{"claimRef":null}}'
  - apply: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: {app}, namespace: {ns}}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
        storageClassName: manual
        volumeName: disk-b
  wrong:
  - run: |
      kubectl get pv
      kubectl patch pv disk-b --type=merge -p '{"spec":{"claimRef":null}}'
      kubectl apply -f - <<'EOF'
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: {app}, namespace: {ns}}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
        storageClassName: manual
        volumeName: disk-a
      EOF
    rejected: true
next: |
  A Released volume still refers to the deleted claim in `spec.claimRef`, and can't be bound until you remove that field.
  `volumeName` in the new claim selects that volume instead of the empty one.
