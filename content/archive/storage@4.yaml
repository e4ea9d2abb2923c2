apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: storage
  title: "Persistent storage: PVs, PVCs and StorageClasses"
  minutes: 20
  concepts: [PersistentVolume, PersistentVolumeClaim, StorageClass, Access mode, Reclaim policy]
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
files:
  orders-pvc.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders
    spec:
      storageClassName: standard
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 10Gi
  uploads.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: uploads
    spec:
      replicas: 1
      strategy: {type: Recreate}
      selector:
        matchLabels: {app: uploads}
      template:
        metadata:
          labels: {app: uploads}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: uploads
            image: nginx:1.27
            volumeMounts:
            - {name: files, mountPath: /uploads}
          volumes:
          - name: files
            emptyDir: {}
  reports.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: reports
    spec:
      storageClassName: gp3
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: reports
    spec:
      replicas: 1
      strategy: {type: Recreate}
      selector:
        matchLabels: {app: reports}
      template:
        metadata:
          labels: {app: reports}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: reports
            image: nginx:1.27
            volumeMounts:
            - {name: data, mountPath: /reports}
          volumes:
          - name: data
            persistentVolumeClaim: {claimName: reports}
glossary:
  PersistentVolume: A cluster-scoped object that represents a piece of storage whose lifetime is independent of any Pod.
  PersistentVolumeClaim: A namespaced request for storage with a size, access modes and a StorageClass.
  StorageClass: An object that describes a type of storage and names the provisioner that creates it.
  dynamic provisioning: Creating a PersistentVolume automatically to satisfy a claim.
  access mode: How a volume can be mounted, such as read-write by one node or by many.
  reclaim policy: What happens to a PersistentVolume and its data after its claim is deleted.
view: {diagram: storage}
steps:
- name: claim
  text: |
    # Request storage

    Files that a container writes are lost when it restarts. Data that must outlive a Pod belongs on a
    **PersistentVolume** (PV). You request one with a **PersistentVolumeClaim** (PVC), like this existing one:

    ```yaml
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders
    spec:
      storageClassName: standard  # (1)
      accessModes: [ReadWriteOnce]  # (2)
      resources:
        requests:
          storage: 10Gi  # (3)
    ```

    1. The **StorageClass** names a provisioner, usually a Container Storage Interface (CSI) driver, that creates PVs on
       demand. That's **dynamic provisioning**. Omit the field to get the default class.
    2. The **access mode**. ReadWriteOnce allows read-write mounts on one node, ReadWriteMany on many nodes, and
       ReadWriteOncePod in one Pod.
    3. The minimum size.

    Both PVCs are Pending. Look at the class's VOLUMEBINDINGMODE:

    - `kubectl get pvc,storageclass`{run}

    With `WaitForFirstConsumer`, provisioning waits for a Pod, so that the volume is created where the Pod can run. With
    `Immediate`, the API's default, a PVC that stays Pending has a problem. Start the Pod that uses `orders`:

    - `kubectl scale deployment orders --replicas=1`{run}
    - `kubectl get pvc,pv`{run}
  predict: {ask: "Which PVC will still be Pending afterward?", pick: persistentvolumeclaim, answer: notes}
  checks:
  - expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: orders}, status: {phase: Bound}}
    text: The orders PVC is Bound
    why: "The PVC is {phase}."
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: orders}, status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}}
    text: The orders Pod is ready
    why: No orders Pod is ready yet.
  hints:
  - {after: 60s, text: "The events show what the PVC is waiting for: `kubectl describe pvc orders`{run}"}
  solution: [kubectl scale deployment orders --replicas=1]
- name: keep
  text: |
    # Replace the Pod, keep the data

    The Pod refers to the PVC in a volume, and its Redis container mounts that volume:

    ```
    spec:
      volumes:
      - name: data
        persistentVolumeClaim: {claimName: orders}
      containers:
      - name: redis
        volumeMounts:
        - {name: data, mountPath: /data}
    ```

    Store an order and delete the Pod. When its replacement is ready, read the order back:

    - `kubectl exec deploy/orders -- redis-cli set table-1 soup`{run}
    - `kubectl delete pod -l app=orders`{run}
    - `kubectl exec deploy/orders -- redis-cli get table-1`{run}
  checks:
  - history: {event: Deleted, kind: Pod, selector: app=orders}
    text: The orders Pod was deleted
    why: The original Pod is still running.
  - script: "kubectl exec deploy/orders -- redis-cli get table-1 | grep -q soup"
    text: Redis has the order
    why: No running Pod returns soup for table-1.
  hints:
  - {after: 60s, text: "Run the commands in order. If the last one fails, wait a few seconds for the new Pod."}
  solution:
  - kubectl exec deploy/orders -- redis-cli set table-1 soup
  - kubectl delete pod -l app=orders
  quiz:
    ask: Can two Pods mount the same ReadWriteOnce volume at the same time?
    options:
    - Yes, if they run on the same node.
    - No, it's limited to a single Pod.
    - Yes, if they're in the same Deployment.
    answer: 0
    explain:
    - ReadWriteOnce limits the volume to one node, not to one Pod.
    - That's what ReadWriteOncePod does.
    - A Deployment's Pods can run on different nodes, and access modes don't consider owners.
- name: write
  text: |
    # Your turn: make uploads persistent

    The Deployment in `uploads.yaml` stores files in an `emptyDir` volume. That survives container restarts, but it's
    deleted with the Pod.

    Create a 2Gi ReadWriteOnce PVC named `uploads`. Then run `nano uploads.yaml`{run}, make the Deployment use your PVC
    for `/uploads`, and apply it.
  checks:
  - expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: uploads}, status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 2Gi}}}
    text: The uploads PVC is bound to a 2Gi volume
    why: The PVC is missing, is still Pending, or has another size or access mode.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: uploads}
      spec:
        template:
          spec: {containers: [{volumeMounts: [{mountPath: /uploads, readOnly: false, $volume: {persistentVolumeClaim: {claimName: uploads, readOnly: false}}}]}]}
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
    text: A running uploads Pod mounts the PVC
    why: No running uploads Pod can write to the PVC at /uploads.
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: uploads}}, spec: {volumes: [{emptyDir: {}, name: files, persistentVolumeClaim: null}]}}}
    text: "The Pod still uses `emptyDir`. Replace that line with a reference to the PVC."
  - {after: 90s, text: "Which fields of `orders-pvc.yaml` would you change for the new PVC?"}
  - {after: 180s, text: "The volume needs `persistentVolumeClaim.claimName`, as in the previous step. The mount can stay as it is."}
  solution:
  - apply: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: uploads
      spec:
        storageClassName: standard
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 2Gi
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: uploads
      spec:
        replicas: 1
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: uploads}
        template:
          metadata:
            labels: {app: uploads}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: uploads
              image: nginx:1.27
              volumeMounts:
              - {name: files, mountPath: /uploads}
            volumes:
            - name: files
              persistentVolumeClaim: {claimName: uploads}
  alternatives:
  - - "sed 's/emptyDir: {}/persistentVolumeClaim: {claimName: uploads}/' uploads.yaml | kubectl apply -f -"
    - "sed 's/orders/uploads/; s/10Gi/2Gi/; /storageClassName/d' orders-pvc.yaml | kubectl apply -f -"
  wrong:
  - {run: kubectl apply -f uploads.yaml, hint: The Pod still uses}
  - run: kubectl patch deployment uploads --type=json -p '[{"op":"add","path":"/spec/template/spec/volumes/0/persistentVolumeClaim/readOnly","value":true}]'
    afterSolution: true
    rejected: true
- name: diagnose
  hideDiagnosis: true
  text: |
    # Diagnose a Pending Pod

    This manifest works on a colleague's cluster, but here its Pod never starts:

    - `kubectl apply -f reports.yaml`{run}
    - `kubectl get pods -l app=reports`{run}

    Find the cause, and get the Pod running with persistent storage.
  checks:
  - expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: reports}, status: {phase: Bound}}
    text: The reports PVC is Bound
    why: The PVC has no volume.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: reports}, status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}}
    text: The reports Pod is ready
    why: No reports Pod is ready yet.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: reports}
      spec:
        template:
          spec: {containers: [{volumeMounts: [{mountPath: /reports, $volume: {persistentVolumeClaim: {claimName: reports}}}]}]}
    text: The Pod mounts that PVC
    why: /reports isn't on the PVC.
  hints:
  - when: {expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: reports}, status: {phase: Pending}}}
    after: 60s
    text: "The Pod is waiting for its PVC. What is the PVC waiting for? `kubectl describe pvc reports`{run}"
  - {after: 150s, text: "Compare `storageClassName` with `kubectl get storageclass`{run}"}
  - {after: 210s, text: "You can't change a PVC's class. Delete the PVC, correct the file, and apply it again."}
  solution:
  - kubectl delete pvc reports --ignore-not-found
  - apply: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: reports
      spec:
        storageClassName: standard
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: reports
      spec:
        replicas: 1
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: reports}
        template:
          metadata:
            labels: {app: reports}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: reports
              image: nginx:1.27
              volumeMounts:
              - {name: data, mountPath: /reports}
            volumes:
            - name: data
              persistentVolumeClaim: {claimName: reports}
  alternatives:
  - - kubectl apply -f reports.yaml
    - apply: |
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: reports}
        spec:
          storageClassName: gp3
          accessModes: [ReadWriteOnce]
          capacity: {storage: 1Gi}
          hostPath: {path: /mnt/reports}
  wrong:
  - {run: "kubectl apply -f reports.yaml; kubectl rollout restart deployment reports", hint: The Pod is waiting}
- name: retain
  text: |
    # Protect the data from deletion

    A PV's **reclaim policy** decides what happens when its PVC is deleted. `Delete` removes the PV and its data. `Retain`
    keeps both. A dynamically provisioned PV inherits the policy from its StorageClass:

    - `kubectl get pv`{run}

    Find the PV that's bound to `orders`, and use `kubectl edit` to make it survive the deletion of its PVC.
  checks:
  - expect: {apiVersion: v1, kind: PersistentVolume, spec: {claimRef: {name: orders}, persistentVolumeReclaimPolicy: Retain}}
    text: The orders PV has the Retain policy
    why: The PV would be deleted along with its PVC.
  hints:
  - {after: 60s, text: "Which PV has `default/orders` in the CLAIM column? Pass its name to `kubectl edit pv`."}
  - {after: 120s, text: "The field is `spec.persistentVolumeReclaimPolicy`."}
  solution:
  - |-
    kubectl get pv $(kubectl get pvc orders -o jsonpath='{.spec.volumeName}') -o yaml | sed 's/Policy: Delete/Policy: Retain/' | kubectl replace -f -
  alternatives:
  - ["kubectl patch $(kubectl get pv -o name) -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'"]
  failed:
    when: {expect: {apiVersion: v1, kind: PersistentVolume, spec: {claimRef: {name: orders}}}, atLeast: 0, atMost: 0}
    text: The PV was deleted along with its PVC, and the orders are lost.
  wrong:
  - {run: "kubectl delete deployment,pvc orders", failed: true}
- name: delete
  text: |
    # Delete the PVC

    - `kubectl delete pvc orders --wait=false`{run}
    - `kubectl get pvc`{run}

    The PVC stays Terminating, because the `kubernetes.io/pvc-protection` finalizer keeps it while a Pod uses it. Stop the
    Pod, and watch the PV's status change to Released:

    - `kubectl scale deployment orders --replicas=0`{run}
    - `kubectl get pv`{run}
  checks:
  - expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: orders}}
    atLeast: 0
    atMost: 0
    text: The orders PVC is deleted
    why: The PVC still exists.
  - expect: {apiVersion: v1, kind: PersistentVolume, spec: {claimRef: {name: orders}}, status: {phase: Released}}
    text: Its PV is Released
    why: The PV isn't Released yet.
  hints:
  - when: {ran: kubectl delete pvc}
    after: 10s
    text: "A PVC isn't removed while a Pod uses it. Scale the Deployment to zero."
  - {after: 90s, text: "Delete the PVC first, then scale `orders` to zero replicas."}
  solution:
  - kubectl delete pvc orders --wait=false
  - kubectl scale deployment orders --replicas=0
  wrong:
  - {run: kubectl delete pvc orders --wait=false, hint: A PVC isn't removed}
  quiz:
    ask: If you created a new PVC named orders now, which volume would it get?
    options:
    - The Released PV, because the names match
    - A new, empty PV from the StorageClass
    - The Released PV, after its data is erased
    answer: 1
    explain:
    - The PV's claimRef also holds the old PVC's UID, which a new PVC doesn't have.
    - A Released PV can't be bound again until an administrator makes it available.
    - With Retain, Kubernetes never erases the data.
- name: recover
  text: |
    # Your turn: recover the orders

    A Released PV still points to its old PVC in `spec.claimRef`. Without that field, it becomes Available, and a PVC with a
    matching class, size and access mode can bind to it. A PVC can also request one specific PV with `spec.volumeName`.

    Bring `orders` back with its data. The PVC's manifest is in `orders-pvc.yaml`. You're done when this prints `soup`:

    - `kubectl exec deploy/orders -- redis-cli get table-1`{run}
  checks:
  - script: "kubectl exec deploy/orders -- redis-cli get table-1 | grep -q soup"
    text: Redis has the order again
    why: No running Pod returns soup for table-1.
  - expect:
      apiVersion: v1
      kind: PersistentVolume
      metadata: {$original: true}
      spec: {claimRef: {name: orders}}
      status: {phase: Bound}
    text: The original PV is bound again
    why: The orders PVC is missing or has another PV.
  hints:
  - when: {expect: {apiVersion: v1, kind: PersistentVolume, spec: {claimRef: {name: orders}}}, atLeast: 2}
    text: "Your PVC got a new, empty PV. Scale to zero, delete the PVC, and make the old PV Available first."
  - {after: 90s, text: "Is the PV Available yet? Remove the whole `claimRef` block with `kubectl edit pv` and the PV's name."}
  - {after: 180s, text: "Once the PV is Available, apply `orders-pvc.yaml` and scale the Deployment to one replica."}
  solution:
  - |-
    kubectl get pv $(kubectl get pv | awk '/Released/ {print $1}') -o json | jq 'del(.spec.claimRef)' | kubectl replace -f -
  - kubectl apply -f orders-pvc.yaml
  - kubectl scale deployment orders --replicas=1
  alternatives:
  - - |-
      kubectl patch pv $(kubectl get pv | awk '/Released/ {print $1}') -p '{"spec":{"claimRef":{"uid":null}}}'
    - kubectl apply -f orders-pvc.yaml
    - kubectl scale deployment orders --replicas=1
  wrong:
  - {run: "kubectl apply -f orders-pvc.yaml; kubectl scale deployment orders --replicas=1", hint: Your PVC got}
- name: cafe
  text: |
    # See it as a customer

    Orbit Café is a small website whose PostgreSQL database keeps its orders on a PVC. Deploy it:

    - `kubectl apply -f https://orrery.example/orbit-cafe.yaml`{run}

    Open the **Browser** tab, go to `http://cafe`, and leave **Auto-reload** on. When the menu appears, click **Order now** a
    few times. Then delete the database's Pod, and switch back to the **Browser** tab:

    - `kubectl delete pod cafe-db-0`{run}

    The site fails while the database is down, and comes back with the same number of orders.
  checks:
  - history: {event: Deleted, kind: Pod, name: cafe-db-0}
    text: The database Pod was deleted
    why: No cafe-db-0 Pod has been deleted yet.
  - script: "curl -s http://cafe-api/orders | jq -e '.orders > 0'"
    text: The café has at least one order
    why: The database is down or has no orders.
  hints:
  - when: {history: {event: Deleted, kind: PersistentVolumeClaim, name: data-cafe-db-0}}
    text: You deleted the database's PVC, and the orders went with it. Order again, and this time delete only the Pod.
  - {after: 90s, text: "The site needs all its Pods. Are they ready? `kubectl get pods,pvc`{run}"}
  - {after: 180s, text: "You can also order from the terminal: `curl http://cafe/order`{run}"}
  solution:
  - kubectl apply -f https://orrery.example/orbit-cafe.yaml
  - until curl -sf http://cafe/order > /dev/null; do sleep 2; done
  - kubectl delete pod cafe-db-0
  alternatives:
  - - kubectl apply -f https://orrery.example/orbit-cafe.yaml
    - until curl -sf http://cafe/order > /dev/null; do sleep 2; done
    - kubectl rollout restart statefulset cafe-db
  wrong:
  - run: |-
      kubectl apply -f https://orrery.example/orbit-cafe.yaml
      until curl -sf http://cafe/order > /dev/null; do sleep 2; done
      kubectl delete pvc data-cafe-db-0 --wait=false
      kubectl delete pod cafe-db-0
    hint: You deleted the database's PVC
next: |
  # Recap

  - A Pod mounts a **PersistentVolumeClaim**, which binds to one **PersistentVolume**. Both outlive the Pod.
  - A **StorageClass** enables **dynamic provisioning**. With `WaitForFirstConsumer`, a PVC is Pending until a Pod uses it.
  - The **access mode** ReadWriteOnce means one node, not one Pod.
  - The **reclaim policy** `Delete` destroys the data when the PVC is deleted. `Retain` keeps it, but isn't a backup.
  - When a Pod with a PVC is Pending, read the PVC's events.

  In the Kubernetes documentation:

  - [Persistent Volumes](https://kubernetes.io/docs/concepts/storage/persistent-volumes/)
  - [Storage Classes](https://kubernetes.io/docs/concepts/storage/storage-classes/)
  - [Volumes](https://kubernetes.io/docs/concepts/storage/volumes/)
