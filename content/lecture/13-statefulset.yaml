apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: statefulset, title: StatefulSet}
cluster: {nodes: 1, provider: none, addons: [storage]}
view: {diagram: statefulset, focus: statefulset/db}
images:
- {name: db, size: 5M, tags: [v1], listens: [5432], onSigterm: 2s}
manifests: |
  apiVersion: v1
  kind: Service
  metadata: {name: db}
  spec:
    clusterIP: None
    selector: {app: db}
    ports: [{port: 5432}]
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    replicas: 1
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        containers:
        - name: db
          image: db:v1
          volumeMounts: [{name: data, mountPath: /data}]
          readinessProbe:
            exec: {command: [test, "!", -e, /tmp/unready]}
            initialDelaySeconds: 2
            periodSeconds: 1
            failureThreshold: 1
    volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
scene:
  group: Workloads
  notes: |
    A Deployment's Pods are interchangeable, but the members of a database aren't. A StatefulSet gives
    each Pod a stable name and, from `volumeClaimTemplates`, its own PersistentVolumeClaim. A headless
    Service adds a DNS name for each, such as `db-1.db`.

    A replacement is a new Pod, usually with a new IP address, but it has the same name and mounts the
    same claim. By default, scaling down removes the Pod with the highest ordinal first and keeps its
    claim.

    By default, a Pod is created only when all Pods before it are running and ready. Here, the readiness
    probe fails while `/tmp/unready` exists, so an unready db-0 blocks db-2.
    `podManagementPolicy: Parallel` turns that order off.

    A StatefulSet doesn't copy data between its Pods. Replication is the database's job.
  question: If you scale down to two Pods, what happens to the data of db-2?
  answer: It stays. By default, the claim isn't deleted, and db-2 mounts it again when you scale up.
  choices:
  - {text: It stays in its volume, right: true, why: "By default, the volume stays, and db-2 mounts it again when you scale up."}
  - {text: It's deleted with the Pod, why: "A claim is a separate object, and by default it outlasts its Pod."}
  - {text: It moves to the other Pods, why: A StatefulSet never copies data between Pods. That's the database's job.}
  docs: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
  chapter:
    title: StatefulSets
    summary: >-
      A StatefulSet gives each Pod a name and a volume that its replacement inherits, as a database needs.
    intro: >-
      A Deployment treats its Pods as interchangeable. They get random names, and any of them can stand in for
      another. That suits a web server, but each server of a database has its own data, and the others need to know
      which one it is.
    outro: >-
      A StatefulSet supplies names, volumes and a starting sequence. Copying data between the Pods is still the
      database's job, and backups are still yours.
    lesson: statefulset
    task:
      text: >-
        You're back at the start, with one Pod and one volume. End up with just one Pod, but two volumes.
      from: "1/2"
      hint: >-
        Each new replica gets a volume. Raise **Replicas**, wait for the new Pod, and remember what scaling down
        leaves behind.
      checks:
      - expect: {kind: StatefulSet, metadata: {name: db}, spec: {replicas: 1}, status: {replicas: 1}}
      - {expect: {kind: PersistentVolumeClaim, status: {phase: Bound}}, atLeast: 2, atMost: 2}
      failed:
      - when: {expect: {kind: PersistentVolumeClaim, status: {phase: Bound}}, atLeast: 3}
        text: >-
          A third Pod got a third volume. Scaling down keeps every claim, so it can't bring you back to two.
      hints:
      - when: {expect: {kind: StatefulSet, spec: {replicas: 0}}}
        text: >-
          With no replicas, the database is down. Its storage stays, but you need one Pod too.
      - when:
          all:
          - expect: {kind: StatefulSet, spec: {replicas: {$atLeast: 2}}}
          - {expect: {kind: PersistentVolumeClaim, status: {phase: Bound}}, atLeast: 2}
        text: >-
          There are two volumes now, but the StatefulSet asks for more than one Pod.
      - when:
          all:
          - expect: {kind: StatefulSet, spec: {replicas: 1}}
          - ran: kubectl delete pod
        text: >-
          A deleted Pod's replacement has the same name, and reuses the same claim. Only a new replica gets a new
          volume.
      success: >-
        The StatefulSet removed the extra Pod, and kept its claim and its volume. Scale up again, and a new `db-1`
        gets that same volume back.
      solution:
      - kubectl scale statefulset/db --replicas=2
      - kubectl scale statefulset/db --replicas=1
      wrong:
      - run: kubectl delete pod db-0
        reply: A deleted Pod's replacement
      - run: kubectl scale statefulset/db --replicas=0
        reply: With no replicas
      - run: kubectl scale statefulset/db --replicas=2
        reply: There are two volumes
      - run:
        - kubectl scale statefulset/db --replicas=2
        - kubectl scale statefulset/db --replicas=3
        reply: A third Pod
  steps:
  - name: Scale up
    text: The Pods start in order, each with a stable name and its own volume.
    stages:
    - text: A [database Pod](pod/default/db-0) keeps its data in a [volume](persistentvolumeclaim/default/data-db-0 | persistentvolume/*). Each replica needs a volume of its own.
      passage: >-
        This [database Pod](pod/default/db-0) keeps its files in a PersistentVolume, storage that outlives the Pod. It
        asks for that [volume](persistentvolumeclaim/default/data-db-0 | persistentvolume/*) through a
        PersistentVolumeClaim (PVC), or claim for short. A Deployment would give every replica the same claim, and two
        database servers can't safely write to the same files.
      hide: [statefulset/default/db]
    - text: A [StatefulSet]('kind:') numbers its Pods, and requests a volume for each with a [claim]('volumeClaimTemplates').
      passage: >-
        A [**StatefulSet**]('kind:') also runs copies of a Pod, but it numbers them from zero: `db-0`, `db-1` and so
        on. Its manifest includes a [template for claims]('volumeClaimTemplates'). From that, each Pod gets a claim of
        its own, such as `data-db-0`.
      manifest: {lines: "10, 28-30"}
    - text: The Pods start in order. [db-1](pod/default/db-1) is next, and gets [its own claim](persistentvolumeclaim/default/data-db-1).
      passage: >-
        You ask for three replicas. [db-1](pod/default/db-1) starts with
        [its own claim](persistentvolumeclaim/default/data-db-1), while `db-2` has to wait. By default, a StatefulSet
        creates a Pod only when all the earlier ones are ready, so a new database server always has running ones to
        join.
      show: [all]
      timeline:
      - {at: 500ms, run: kubectl scale statefulset db --replicas=3}
      duration: 3s
      pause: true
      checks:
      - script: kubectl get pods -o jsonpath='{.items[*].metadata.name}'
        output: db-0 db-1
    - text: Only when [db-1](pod/default/db-1) is ready does the StatefulSet create [db-2](pod/default/db-2) and [its claim](persistentvolumeclaim/default/data-db-2).
      show: [all]
      point: statefulset/default/db '3 '
      duration: 7s
      checks:
      - script: kubectl get pods --sort-by=.metadata.creationTimestamp -o jsonpath='{range .items[*]}{.metadata.name}:{..claimName} {end}'
        output: db-0:data-db-0 db-1:data-db-1 db-2:data-db-2
      - script: kubectl get pods -o jsonpath='{range .items[*]}{.metadata.creationTimestamp} {.status.conditions[?(@.type=="Ready")].lastTransitionTime} {end}' | xargs -n 1 | sort -c
      - {expect: {kind: PersistentVolumeClaim, status: {phase: Bound}}, atLeast: 3}
      - expect: {kind: StatefulSet, metadata: {name: db}, status: {readyReplicas: 3}}
  - name: Delete
    text: db-1 comes back with the same name and the same volume.
    stages:
    - text: "[db-1](pod/default/db-1) saves an order in its [volume](persistentvolumeclaim/default/data-db-1 | persistentvolume/pvc-e885*)."
      passage: >-
        Soon all three are ready. With `kubectl exec`, which runs a command inside a Pod, you have
        [db-1](pod/default/db-1) save an order for two coffees in its
        [volume](persistentvolumeclaim/default/data-db-1 | persistentvolume/pvc-e885*). The other two volumes don't
        get that file.
      timeline:
      - {at: 500ms, run: "kubectl exec db-1 -- sh -c 'echo 2 coffees > /data/orders'"}
      duration: 2s
      checks:
      - {script: kubectl exec db-1 -- cat /data/orders, output: 2 coffees}
    - text: Delete db-1, and its [replacement](pod/default/db-1) gets the same name and the same [volume](persistentvolumeclaim/default/data-db-1 | persistentvolume/pvc-e885*).
      passage: >-
        Then you delete `db-1`. Its [replacement](pod/default/db-1) is a new Pod, but the StatefulSet gives it the
        same name. That name leads to the same claim, and so to the same
        [volume](persistentvolumeclaim/default/data-db-1 | persistentvolume/pvc-e885*).
      show: [all]
      timeline:
      - {at: 1s, run: kubectl delete pod db-1}
      duration: 7s
      # The diagram shows the old and the new db-1 side by side for only a few seconds.
      pause: true
      checks:
      - history: {event: Deleted, kind: Pod, name: db-1}
      - expect: {kind: Pod, metadata: {name: db-1}, spec: {volumes: [{persistentVolumeClaim: {claimName: data-db-1}}]}, status: {conditions: [{type: Ready, status: "True"}]}}
      - expect: {kind: PersistentVolumeClaim, metadata: {name: data-db-1, $original: true}, status: {phase: Bound}}
    - text: The new [db-1](pod/default/db-1) finds the [order]('2 coffees') in its [volume](persistentvolumeclaim/default/data-db-1 | persistentvolume/pvc-e885*).
      passage: >-
        The new [db-1](pod/default/db-1) reads the file, and the [order]('2 coffees') is still there. To the database,
        losing a Pod looks much like a reboot: it comes back with the same hostname and the same data.
      output: true
      timeline:
      - {at: 500ms, run: kubectl exec db-1 -- cat /data/orders}
      duration: 1s
      checks:
      - {script: kubectl exec db-1 -- cat /data/orders, output: 2 coffees}
    - prediction: ask
      text: If you scale down to two Pods, what happens to the [data](persistentvolumeclaim/default/data-db-2 | persistentvolume/pvc-4fff*) of [db-2](pod/default/db-2)?
      show: [all]
  - name: Scale down
    text: Scaling down removes db-2 but, by default, keeps its volume.
    stages:
    - text: Scaling down removes the Pod with the highest number, db-2, but not its [claim](persistentvolumeclaim/default/data-db-2).
      passage: >-
        Scaling down removes the Pod with the highest number, `db-2`. By default, its
        [claim](persistentvolumeclaim/default/data-db-2) is retained, along with the volume and the data. In a cloud,
        you keep paying for that storage until you delete the claim yourself.
      show: [statefulset/default/db, pod/default/db-2, persistentvolume/pvc-4fff*]
      point: persistentvolumeclaim/default/data-db-2 'PVC' | 'retained'
      timeline:
      - {at: 500ms, run: kubectl scale statefulset db --replicas=2}
      duration: 5s
      checks:
      - script: kubectl get pods -o jsonpath='{.items[*].metadata.name}'
        output: db-0 db-1
      - expect: {kind: PersistentVolumeClaim, metadata: {name: data-db-2}, status: {phase: Bound}}
    - prediction: answer
      text: By default, the [volume](persistentvolumeclaim/default/data-db-2 | persistentvolume/pvc-4fff*) stays, and db-2 mounts it again when you scale up.
      show: [all]
  - name: Unready
    failure: true
    text: While db-0 isn't ready, the StatefulSet doesn't create db-2.
    stages:
    - text: You make the readiness probe of [db-0](pod/default/db-0) fail, so the Pod is no longer ready.
      point: pod/default/db-0 'ot ready'
      timeline:
      - {at: 500ms, run: kubectl exec db-0 -- touch /tmp/unready}
      duration: 3s
      checks:
      - expect: {kind: Pod, metadata: {name: db-0}, status: {conditions: [{type: Ready, status: "False"}]}}
    - text: You ask for [three replicas](statefulset/default/db@spec.replicas), but db-2 isn't created until [db-0](pod/default/db-0) is ready.
      passage: >-
        Starting in order has a cost. You create the file `/tmp/unready` in [db-0](pod/default/db-0), and this example's
        readiness probe fails while that file exists. When you ask for
        [three replicas](statefulset/default/db@spec.replicas) again, `db-2` isn't created, because it waits for `db-0`.
      show: [all]
      point: "'db-2 ' | 'After db-0'"
      timeline:
      - {at: 500ms, run: kubectl scale statefulset db --replicas=3}
      duration: 3s
      checks:
      - expect: {kind: Pod, metadata: {name: db-0}, status: {conditions: [{type: Ready, status: "False"}]}}
      - expect: {kind: StatefulSet, metadata: {name: db}, spec: {replicas: 3}}
      - script: kubectl get pods -o jsonpath='{.items[*].metadata.name}'
        output: db-0 db-1
