apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: storage, title: Volumes and claims}
cluster: {nodes: 1, addons: [storage]}
view: {diagram: storage, focus: persistentvolumeclaim/orders}
images:
- name: orders
  tags: [v1]
  size: 2M
  listens: [8080]
  directories: [/data]
  files: {/app/server.js: "// Takes the orders for tomorrow.\n"}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: orders}
  spec:
    strategy: {type: Recreate}
    selector: {matchLabels: {app: orders}}
    template:
      metadata:
        labels: {app: orders}
        annotations: {orrery.dev/show-file: /data/latte}
      spec:
        containers: [{name: orders, image: "orders:v1"}]
files:
  empty-dir.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: orders
    spec:
      strategy: {type: Recreate}
      selector:
        matchLabels: {app: orders}
      template:
        metadata:
          labels: {app: orders}
        spec:
          containers:
          - name: orders
            image: orders:v1
            volumeMounts:
            - name: scratch
              mountPath: /data
          volumes:
          - name: scratch
            emptyDir: {}
  claim.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
  orders.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders
    spec:
      # For one node at a time.
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: orders
    spec:
      # In a rollout, stop the old Pod
      # first, so only one writes.
      strategy: {type: Recreate}
      selector:
        matchLabels: {app: orders}
      template:
        metadata:
          labels: {app: orders}
        spec:
          containers:
          - name: orders
            image: orders:v1
            # Where it appears.
            volumeMounts:
            - name: data
              mountPath: /data
          # Where it comes from.
          volumes:
          - name: data
            persistentVolumeClaim:
              claimName: orders
scene:
  values:
    volume: kubectl get pvc orders -o jsonpath='{.spec.volumeName}'
  docs: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
  chapter:
    title: Volumes and claims
    summary: Lose an order in three different ways, and learn what it takes to keep one.
    lesson: storage
  steps:
  - name: In the container
    text: The [orders Pod](pod/default/orders-*) keeps the order in a file.
    passage: >-
      Someone has ordered a latte for tomorrow, and [the orders Pod](pod/default/orders-*) has written that into a file. You know
      better than to delete the Pod. But programs also crash, all by themselves.
    view: {diagram: shop, focus: service/orders}
    omit: [customers, strip, deployment/*, versions, capacity, control-plane]
    show: [all]
    run: &order "kubectl exec deployment/orders -- sh -c 'echo One latte > /data/latte'"
    checks:
    - &hasOrder {script: kubectl exec deployment/orders -- test -s /data/latte}
    fails: true
    goal:
      text: Have an accident.
      buttons:
      - {text: Crash the program, run: &crash "kubectl exec deployment/orders -- sh -c 'kill 1'"}
      checks:
      - expect: &restarted {kind: Pod, metadata: {labels: {app: orders}, $original: true}, status: {containerStatuses: [{restartCount: {$atLeast: 1}, ready: true}]}}
        hold: 1s
      - &hasNoOrder {script: "kubectl exec deployment/orders -- test ! -e /data/latte"}
      success: >-
        It's the same Pod, and it was back in a blink, but the latte is gone. The file belonged to the container, and a crash gets you
        a new one.

  - name: In the Pod
    view: {diagram: pod, focus: deployment/orders}
    stages:
    - text: An [emptyDir](volume/*) belongs to the Pod, so it outlives a container.
      passage: >-
        A volume is a directory that a container uses but doesn't own. The simplest kind is an [**emptyDir**](volume/*), which
        starts out empty and belongs to the Pod. I've put one at `/data`, and taken the order again.
      show: [all]
      output: true
      fails: true
      run:
      - kubectl apply -f empty-dir.yaml
      - &rolledOut kubectl rollout status deployment orders
      - *order
      - &read kubectl exec deployment/orders -- cat /data/latte
      checks: [*hasOrder]
      goal:
        text: Same accident, second attempt.
        buttons:
        - {text: "Crash the program, and look", run: [*crash, sleep 2, *read]}
        checks:
        - {expect: *restarted, hold: 3s}
        - *hasOrder
        success: >-
          It looks as if nothing had happened, and that's the point. The program crashed, and its new container got the same
          directory, with the order in it.
    - text: A new Pod gets a new [emptyDir](volume/*).
      show: [all]
      output: true
      fails: true
      checks:
      - &ordersReady {expect: {kind: Deployment, metadata: {name: orders}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}}
      goal:
        text: Pods get replaced too, with every release. Try that.
        buttons:
        - {text: "Delete the Pod, and look", run: [&deletePod kubectl delete pods -l app=orders, *rolledOut, *read]}
        checks:
        - &newPodReady
          expect: {kind: Pod, metadata: {labels: {app: orders}, $original: false, deletionTimestamp: null}, status: &ready {conditions: [{type: Ready, status: "True"}]}}
          hold: 2s
        - *hasNoOrder
        success: >-
          The name was a warning: each Pod gets its own empty directory. That's fine for a cache, or anything else that you
          can make again. It's no place for an order.

  - name: A claim
    omit: &classes [storageclass/*]
    stages:
    - text: A [claim](persistentvolumeclaim/default/orders) asks for storage that belongs to no Pod.
      passage: |
        You need storage that belongs to no Pod at all. You don't have to know where the cluster keeps its disks. You write
        another wish, called a [**PersistentVolumeClaim**](persistentvolumeclaim/default/orders), or PVC: "a gigabyte, please". In the
        picture, `RWO` means that one node at a time can use it, and `standard` is the kind of disk.

        I've filed that claim. This cluster waits until a Pod wants to use it, so here is a manifest with both the claim and a Pod that does.
      listing: orders.yaml
      hide: ["'WaitForFirstConsumer'"]
      show: [all]
      run: kubectl apply -f claim.yaml
      checks:
      - expect: {kind: PersistentVolumeClaim, metadata: {name: orders}, status: {phase: Pending}}
      goal:
        text: Give the Pod the claim.
        buttons:
        - {text: Apply the manifest, run: &apply kubectl apply -f orders.yaml}
        checks:
        - {expect: {kind: Pod, spec: {volumes: [{persistentVolumeClaim: {claimName: orders}}]}, status: *ready}}
        success:
        - text: >-
            The cluster set aside some disk, and created a **PersistentVolume**, or PV, to stand for it. The claim is the request, and the
            PersistentVolume is what you got. `Bound` means that they belong to each other.
          checks:
          - expect: {kind: PersistentVolume, spec: {claimRef: {name: orders}}, status: {phase: Bound}}
    - text: The new [Pod](pod/default/orders-*) finds the [order](disk/featured) that the old one wrote.
      passage: I've taken [that order](disk/featured) for the third time. The customer is being very nice about it.
      show: [all]
      handles: [delete pod/default/orders-*]
      run: [*rolledOut, *order, sleep 1, *read]
      checks: [*hasOrder]
      goal:
        text: Delete the Pod.
        checks:
        - *newPodReady
        - *hasOrder
        success: The new Pod named the same claim, so it got the same disk, latte and all.
        solution: *deletePod

  - name: Deleting the claim
    omit: *classes
    stages:
    - text: Deleting the [claim](persistentvolumeclaim/default/orders) deletes its volume.
      passage: >-
        The shop is closing for a week's vacation, and idle Pods cost money. You've deleted a whole shop before, and got it all
        back from its manifest.
      show: [all]
      fails: true
      checks: [*ordersReady, *hasOrder]
      goal:
        text: Clear everything away.
        buttons:
        - {text: Delete only the claim, run: &deleteClaim kubectl delete pvc orders --wait=false}
        - {text: Delete everything in the manifest, run: &deleteAll kubectl delete -f orders.yaml}
        checks:
        - history: {event: Deleted, kind: PersistentVolume}
        hints:
        - when:
            all:
            - expect: {kind: PersistentVolumeClaim, metadata: {deletionTimestamp: {$not: null}}}
            - expect: {kind: Deployment, metadata: {name: orders}}
          text: >-
            Kubernetes won't pull a disk from under a running Pod, so the claim stays `Terminating` for as long as that Pod uses it.
            You can't call it off, though.
        success:
        - text: >-
            The claim was in that file. When it went, it took the PersistentVolume along, and the disk, and the latte. kubectl
            didn't ask whether you were sure, and there's no undo. A manifest can bring back your wish, but not your data.
          checks:
          - {expect: {kind: PersistentVolume}, atLeast: 0, atMost: 0}
        solution: *deleteAll
        wrong:
        - {run: *deleteClaim, reply: Kubernetes won't pull}
    - text: A [volume's](persistentvolume/*) reclaim policy says what happens when its claim is deleted.
      passage: |
        After the vacation, the same manifest gets you a brand-new disk. I've phoned the customer.

        What happens to [a PersistentVolume](persistentvolume/*) once its claim is gone is up to its **reclaim policy**. For one that
        was created on demand, the default is `Delete`. The alternative is `Retain`.
      show: [all]
      handles: [retain persistentvolume/*]
      run: [*apply, *rolledOut, *order]
      checks:
      - *hasOrder
      - expect: {kind: PersistentVolume, spec: {persistentVolumeReclaimPolicy: Delete}}
      goal:
        text: Turn on the volume's Retain switch.
        checks:
        - &retained {expect: {kind: PersistentVolume, spec: {persistentVolumeReclaimPolicy: Retain}}}
        solution: &retain >-
          kubectl patch pv {volume} -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    - text: A retained [volume](persistentvolume/*) outlives its claim.
      show: [all]
      fails: true
      run: *retain
      checks: [*retained]
      goal:
        text: Now go on vacation again.
        buttons:
        - {text: Delete everything in the manifest, run: *deleteAll}
        checks:
        - &released {expect: {kind: PersistentVolume, status: {phase: Released}}}
        success: >-
          The claim went, and the latte stayed. The volume is `Released`, which means that no new claim gets it until an
          administrator hands it over. That's a chore, but it beats phoning customers.

  - name: What lasts
    text: The [volume](persistentvolume/*) has outlived its Pod and its claim.
    passage: |
      So a file lasts as long as whatever owns it: the container, the Pod, or [a PersistentVolume](persistentvolume/*). None of
      them is a backup. In a cloud, the disk can usually follow its Pod to another node. In this cluster, it's only a directory on
      one node, and you know what happens to nodes.

      You can now run an application, reach it, configure it and keep its data. But so far, every image was somebody else's.
      How does a program of your own get in here?
    omit: *classes
    show: [all]
    checks: [*released]
