apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: storage, title: Volumes and claims}
cluster: {nodes: 1, provider: none, addons: [storage]}
view: {diagram: storage, focus: persistentvolumeclaim/data}
opens: 12s
images:
- {name: db, tags: [v1], size: 5M, listens: [5432]}
files:
  db.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: db
    spec:
      containers:
      - name: db
        image: db:v1
        volumeMounts:
        - name: data
          mountPath: /data
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: data
manifests: |
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: data
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests:
        storage: 1Gi
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: db}
  spec:
    containers: [{name: db, image: "db:v1"}]
scene:
  group: Configuration and storage
  notes: |
    Files that a container writes outside a volume are lost when it restarts. A PersistentVolumeClaim
    requests storage by size and access mode, and is bound to a PersistentVolume, which exists
    independently of any Pod. In this cluster, the StorageClass's provisioner creates that volume when
    the first Pod uses the claim.

    The Pod names only the claim. A later Pod in the same namespace can name that claim and find the same
    files.

    A claim isn't removed while a Pod uses it. Once it's gone, the volume's reclaim policy decides.
    `Delete`, the default for dynamically provisioned volumes, deletes the data, and `Retain` keeps it.
  question: What happens to the file if you delete both the Pod and the claim?
  answer: It's deleted. This volume's reclaim policy is `Delete`, so the volume is deleted with its claim.
  choices:
  - {text: It stays on the volume, why: "A volume outlives its claim only if it's set to Retain, and this one isn't."}
  - {text: It's deleted, right: true, why: "By default, a volume that was created for a claim is deleted with that claim."}
  - {text: A backup is kept, why: "Kubernetes doesn't back up the files on a volume. You have to set that up yourself."}
  docs: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
  chapter:
    summary: A PersistentVolumeClaim gives a Pod storage that is still there after the Pod is gone.
    lesson: storage
    task:
      text: >-
        The volume holds the shop's orders. Delete the Pod and the claim, but keep that data.
      from: "1/6"
      hint: >-
        Turn on the volume's **Retain** switch before you delete anything. A claim isn't removed while a Pod uses it, so
        delete the Pod next.
      checks:
      - expect: {kind: PersistentVolume, spec: {persistentVolumeReclaimPolicy: Retain}, status: {phase: Released}}
      failed:
      - when: {history: {event: Deleted, kind: PersistentVolume}}
        text: >-
          The orders are gone. The volume's reclaim policy was `Delete`, so the volume and its disk were deleted with
          the claim, and there is no undo.
      hints:
      - when:
          all:
          - expect: {kind: PersistentVolumeClaim, metadata: {deletionTimestamp: {$not: null}}}
          - expect: {kind: Pod, metadata: {name: db, deletionTimestamp: null}}
          - expect: {kind: PersistentVolume, spec: {persistentVolumeReclaimPolicy: Delete}}
        text: >-
          The claim is Terminating, and only the Pod that uses it is holding that up. The reclaim policy is `Delete`, so
          change it before you delete the Pod.
      - when:
          all:
          - expect: {kind: PersistentVolumeClaim, metadata: {deletionTimestamp: {$not: null}}}
          - expect: {kind: Pod, metadata: {name: db, deletionTimestamp: null}}
        text: >-
          The claim stays Terminating for as long as the Pod uses it. The volume is set to `Retain`, so the Pod can go.
      - when:
          all:
          - {expect: {kind: Pod, metadata: {name: db, deletionTimestamp: null}}, atLeast: 0, atMost: 0}
          - expect: {kind: PersistentVolumeClaim, metadata: {deletionTimestamp: null}}
          - expect: {kind: PersistentVolume, spec: {persistentVolumeReclaimPolicy: Delete}}
        text: >-
          Deleting the Pod didn't harm the data. Deleting the claim would, because the volume's reclaim policy is
          `Delete`.
      success: >-
        The claim is gone, and the volume is `Released`, with the orders still on its disk. No other claim gets this
        volume until an administrator makes it available again.
      solution:
      - >-
        kubectl patch pv pvc-0f359d33-45a9-402a-bed5-1e0fbbe6482f
        -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
      - kubectl delete pod db
      - kubectl delete persistentvolumeclaim data
      wrong:
      - run:
        - kubectl delete pod db
        - kubectl delete persistentvolumeclaim data
        reply: The orders are gone
      - run: kubectl delete persistentvolumeclaim data
        reply: The claim is Terminating
      - run:
        - |-
          kubectl patch pv pvc-0f359d33-45a9-402a-bed5-1e0fbbe6482f -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
        - kubectl delete persistentvolumeclaim data
        reply: The claim stays Terminating
      - run: kubectl delete pod db
        reply: Deleting the Pod didn't harm
  steps:
  - name: Claim
    text: The Pod uses a claim, and the claim gets a volume for its files.
    stages:
    - text: The database must keep the shop's orders, but its files are lost with its [container](container/*).
      hide: [box 'now']
      view: {diagram: pod, focus: pod/db}
    - text: "A [PersistentVolumeClaim](persistentvolumeclaim/default/data) requests [storage]('storage: 1Gi') that outlives any Pod."
      manifest: {lines: "2-9"}
    - text: In this cluster, the [claim](persistentvolumeclaim/default/data) stays Pending until a Pod uses it.
      show: [all]
      checks:
      - expect: {kind: PersistentVolumeClaim, metadata: {name: data}, status: {phase: Pending}}
    - text: "The Pod's new manifest names that [claim](persistentvolumeclaim/default/data | 'claimName'), and mounts it at [/data]('mountPath')."
      manifest: {file: db.yaml, lines: "9-15"}
    - text: Once the Pod uses the [claim](persistentvolumeclaim/default/data 'Bound'), this cluster creates a [PersistentVolume](persistentvolume/*) for it.
      show: [all]
      timeline:
      - {at: 500ms, run: kubectl replace --force -f db.yaml}
      duration: 6s
      checks:
      - expect: {kind: PersistentVolumeClaim, metadata: {name: data}, status: {phase: Bound}}
    - text: A file that the [Pod](pod/default/db) writes to /data is stored on the volume's [disk](disk/featured).
      show: [all]
      point: "'orders'"
      timeline:
      - {at: 500ms, run: "kubectl exec db -- sh -c 'echo 42 > /data/orders'"}
      duration: 2s
      checks:
      - {script: kubectl exec db -- cat /data/orders, output: "42"}
  - name: Delete Pod
    text: The Pod is gone, but the claim and its volume stay.
    stages:
    - text: The Pod is gone, but the [claim](persistentvolumeclaim/default/data), the [volume](persistentvolume/*) and the [file](disk/featured) stay.
      show: [all]
      point: "'orders'"
      timeline:
      - {at: 500ms, run: kubectl delete pod db}
      duration: 4s
      checks:
      - script: test -z "$(kubectl get pods -o name)"
      - expect: {kind: PersistentVolume, spec: {claimRef: {name: data}}, status: {phase: Bound}}
  - name: New Pod
    text: A new Pod mounts the same claim and finds the file.
    stages:
    - text: A [new Pod](pod/default/db) names the [same claim](persistentvolumeclaim/default/data | 'claimName').
      manifest: {file: db.yaml, lines: "12-15"}
      timeline:
      - {at: 500ms, run: kubectl apply -f db.yaml}
      duration: 4s
      checks:
      - history: {event: Added, kind: Pod, name: db}
    - text: The [new Pod](pod/default/db) finds the [file](disk/featured) that the old one wrote.
      show: [persistentvolumeclaim/*, persistentvolume/*]
      output: true
      timeline:
      - {at: 500ms, run: kubectl exec db -- cat /data/orders}
      duration: 2s
      checks:
      - {script: kubectl exec db -- cat /data/orders, output: "42"}
    - prediction: ask
  - name: Data loss
    failure: true
    text: With the reclaim policy Delete, deleting the claim deletes the volume and its data.
    stages:
    - text: A [volume's](persistentvolume/*) [reclaim policy]('Reclaim Policy') says what happens to it once its claim is gone.
      output: true
      timeline:
      - {at: 500ms, run: kubectl describe pv}
      duration: 2s
      checks:
      - expect: {kind: PersistentVolume, spec: {persistentVolumeReclaimPolicy: Delete}}
    - text: With the policy Delete, deleting the [claim](persistentvolumeclaim/default/data) also deletes the [volume](persistentvolume/*) and its data.
      show: [all]
      point: "'lost'"
      timeline:
      - {at: 500ms, run: kubectl delete pod/db pvc/data}
      duration: 6s
      checks:
      - expect: {kind: StorageClass, metadata: {name: standard}, reclaimPolicy: Delete}
      - history: {event: Deleted, kind: PersistentVolume}
      - script: test -z "$(kubectl get pv,pvc -o name)"
    - prediction: answer
      text: The file is deleted with the [volume](persistentvolume/*). The reclaim policy Retain would have kept it.
      show: [all]
      point: "'lost'"
