apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: storage
  title: Volumes and claims
  minutes: 7
  concepts: [PersistentVolume, PersistentVolumeClaim, StorageClass]
cluster: {nodes: 2, provider: none, addons: [dns, storage]}
seed: 21
manifests: |
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: orders
  spec:
    accessModes: [ReadWriteOnce]
    resources: {requests: {storage: 10Gi}}
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: notes
  spec:
    accessModes: [ReadWriteOnce]
    resources: {requests: {storage: 1Gi}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: orders
  spec:
    replicas: 0
    strategy: {type: Recreate}
    selector:
      matchLabels: {app: orders}
    template:
      metadata:
        labels: {app: orders}
      spec:
        terminationGracePeriodSeconds: 5
        volumes:
        - name: data
          persistentVolumeClaim: {claimName: orders}
        containers:
        - name: redis
          image: redis:7
          volumeMounts:
          - {name: data, mountPath: /data}
view: {diagram: storage}
steps:
- name: claim
  text: |
    # A claim that waits

    What a container writes is lost when it ends. To keep data, a pod needs a disk, a **PersistentVolume**. It asks for
    one with a **claim**: so much room, for so many nodes.

    Two claims are here, orders and notes. Both are **Pending**:

    - `kubectl describe pvc orders`{run}

    That is no error. A disk is made where it is needed, so the cluster waits for a pod that uses the claim. Start the
    pod of orders:

    - `kubectl scale deployment orders --replicas=1`{run}
  predict: {ask: "Which claim will still wait then? Select it.", pick: persistentvolumeclaim, answer: notes}
  checks:
  - expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: orders}, status: {phase: Bound}}
    text: The claim orders has a disk
    why: "It is {phase}."
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: orders}, status: {readyReplicas: 1}}
    text: Its pod runs
    why: No pod of orders runs.
  hints:
  - {after: 60s, text: "`kubectl scale deployment orders --replicas=1`{run}"}
  solution: [kubectl scale deployment orders --replicas=1]
- name: keep
  text: |
    # Lose the pod, keep the data

    Write something, delete the pod, and ask the new one:

    - `kubectl exec deploy/orders -- redis-cli set table-1 soup`{run}
    - `kubectl delete pod -l app=orders`{run}
    - `kubectl exec deploy/orders -- redis-cli get table-1`{run}
  checks:
  - history: {event: Deleted, kind: Pod, selector: app=orders}
    text: The pod of orders was deleted
    why: It was not deleted yet.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: orders}, status: {readyReplicas: 1}}
    hold: 2s
    keep: true
    text: A pod of orders runs
    why: None is ready.
  hints:
  - {after: 60s, text: "`kubectl delete pod -l app=orders`{run}"}
  solution:
  - kubectl exec deploy/orders -- redis-cli set table-1 soup
  - kubectl delete pod -l app=orders
- name: retain
  text: |
    # And if the claim goes?

    Each volume has a rule for the day when its claim is deleted. It stands in the column RECLAIM POLICY:

    - `kubectl get pv`{run}

    `Delete` means that the disk goes with the claim. You want to keep the orders. So choose `Retain`:

    - `kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`{run}
  checks:
  - expect: {apiVersion: v1, kind: PersistentVolume, spec: {persistentVolumeReclaimPolicy: Retain}}
    text: The volume stays when its claim goes
    why: It would be deleted with its claim.
  hints:
  - {after: 60s, text: "`kubectl patch $(kubectl get pv -o name) -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'`{run}"}
  solution: ["kubectl patch $(kubectl get pv -o name) -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'"]
  failed:
    when: {expect: {apiVersion: v1, kind: PersistentVolume}, atLeast: 0, atMost: 0}
    text: The volume is gone for good, and the orders with it.
  wrong:
  - {run: "kubectl delete deployment,pvc orders", failed: true}
- name: delete
  text: |
    # Delete the claim

    - `kubectl delete pvc orders --wait=false`{run}
    - `kubectl get pvc`{run}

    It is to be deleted, and still there: a pod uses it. Let the pod go:

    - `kubectl scale deployment orders --replicas=0`{run}
    - `kubectl get pv`{run}
  checks:
  - expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: orders}}
    atLeast: 0
    atMost: 0
    text: The claim is gone
    why: It is still there.
  - expect: {apiVersion: v1, kind: PersistentVolume, status: {phase: Released}}
    text: The volume is still there, without a claim
    why: "The volume is {phase}."
  hints:
  - when: {ran: kubectl delete pvc}
    after: 10s
    text: "A claim stays as long as a pod uses it: `kubectl scale deployment orders --replicas=0`{run}"
  - {after: 90s, text: "First `kubectl delete pvc orders --wait=false`{run}, then `kubectl scale deployment orders --replicas=0`{run}"}
  solution:
  - kubectl delete pvc orders --wait=false
  - kubectl scale deployment orders --replicas=0
  wrong:
  - {run: kubectl delete pvc orders --wait=false, hint: A claim stays}
  quiz:
    ask: You make a claim called orders again. Does it get this volume?
    options:
    - It does, since the name is the same.
    - It does not. Somebody has to look through the old data and free the volume first.
    - It does, after a day.
    answer: 1
next: "Free the volume: `kubectl patch $(kubectl get pv -o name) --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/claimRef\"}]'`{run}"
