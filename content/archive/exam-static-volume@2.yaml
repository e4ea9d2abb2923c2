apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-static-volume, title: Bind a claim to a new PersistentVolume, minutes: 7}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [media, travel]
  vol:
  - {name: scans, size: 2Gi}
  - {name: exports, size: 5Gi}
cluster:
  nodes: 1
  provider: none
  addons: [dns, storage]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
steps:
- name: task
  text: |
    Provision storage by hand.

    - The PersistentVolume `{vol.name}` has {vol.size}, the access mode ReadWriteOnce, the StorageClass name `manual` and the host path `/srv/{vol.name}`.
    - The PersistentVolumeClaim `{vol.name}` in the namespace `{ns}` is bound to it.
    - The Pod `{vol.name}` in that namespace runs `nginx:1.27` and mounts the claim at `/data`.
  hideDiagnosis: true
  checks:
  - text: The PersistentVolume is as specified
    expect:
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: '{vol.name}'}
      spec:
        capacity: {storage: '{vol.size}'}
        accessModes: {$exactly: [ReadWriteOnce]}
        hostPath: {path: '/srv/{vol.name}'}
        storageClassName: manual
  - text: The claim is bound to it
    expect:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: '{vol.name}', namespace: '{ns}'}
      spec: {volumeName: '{vol.name}'}
      status: {phase: Bound}
  - text: The Pod runs nginx:1.27, is ready and mounts the claim
    expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: '{vol.name}', namespace: '{ns}'}
      spec:
        containers:
        - volumeMounts:
          - mountPath: /data
            $volume:
              persistentVolumeClaim: {claimName: '{vol.name}'}
          image: nginx:1.27
      status:
        conditions:
        - {type: Ready, status: 'True'}
  solution:
  - apply: |
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: {vol.name}}
      spec:
        capacity: {storage: {vol.size}}
        accessModes: [ReadWriteOnce]
        hostPath: {path: /srv/{vol.name}}
        storageClassName: manual
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: {vol.name}, namespace: {ns}}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: {vol.size}}
        storageClassName: manual
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: {vol.name}
        namespace: {ns}
        labels: {app: {vol.name}}
      spec:
        volumes:
        - name: data
          persistentVolumeClaim: {claimName: {vol.name}}
        containers:
        - name: app
          image: nginx:1.27
          volumeMounts:
          - {name: data, mountPath: /data}
  wrong:
  - apply: |
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: {vol.name}}
      spec:
        capacity: {storage: {vol.size}}
        accessModes: [ReadWriteOnce]
        hostPath: {path: /srv/{vol.name}}
        storageClassName: manual
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: {vol.name}, namespace: {ns}}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: {vol.size}}
        storageClassName: manual
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: {vol.name}
        namespace: {ns}
        labels: {app: {vol.name}}
      spec:
        volumes:
        - name: data
          emptyDir: {}
        - name: unused
          persistentVolumeClaim: {claimName: {vol.name}}
        containers:
        - name: app
          image: nginx:1.27
          volumeMounts:
          - {name: data, mountPath: /data}
    rejected: true
  accepted:
  - change: change PersistentVolumeClaim/* spec.resources.requests.storage
    reason: A smaller claim binds to the volume too.
next: |
  A claim binds to a volume with the same StorageClass name, the requested access modes and enough capacity. Without
  `storageClassName`, this claim would get the default class and a dynamically provisioned volume.
