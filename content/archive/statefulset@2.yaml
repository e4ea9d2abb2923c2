apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: statefulset
  title: StatefulSets
  minutes: 6
  concepts: [StatefulSet, PersistentVolumeClaim, Headless Service]
cluster: {nodes: 3, provider: none, addons: [dns, storage]}
seed: 15
manifests: |
  apiVersion: v1
  kind: Service
  metadata:
    name: db
  spec:
    clusterIP: None
    selector: {app: db}
    ports:
    - port: 6379
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: db
  spec:
    serviceName: db
    replicas: 3
    selector:
      matchLabels: {app: db}
    template:
      metadata:
        labels: {app: db}
      spec:
        terminationGracePeriodSeconds: 5
        containers:
        - name: redis
          image: redis:7
          readinessProbe:
            tcpSocket: {port: 6379}
            periodSeconds: 2
          volumeMounts:
          - {name: data, mountPath: /data}
    volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
view: {diagram: statefulset, focus: statefulset/db}
steps:
- name: identity
  text: |
    # The same name, the same disk

    The pods of a Deployment are all alike. Databases are not: each keeps data of its own. A **StatefulSet** numbers its
    pods, and each number has its own disk.

    Write something into db-1, delete the pod, and ask the new one:

    - `kubectl exec db-1 -- redis-cli set soup tomato`{run}
    - `kubectl delete pod db-1`{run}
    - `kubectl exec db-1 -- redis-cli get soup`{run}
  checks:
  - history: {event: Deleted, kind: Pod, name: db-1}
    text: The pod db-1 was deleted
    why: It was not deleted yet.
  - expect: {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, status: {readyReplicas: 3}}
    hold: 2s
    keep: true
    text: Three pods are ready
    why: "{readyReplicas} of 3 are ready."
  hints:
  - {after: 60s, text: "`kubectl delete pod db-1`{run}"}
  solution:
  - kubectl exec db-1 -- redis-cli set soup tomato
  - kubectl delete pod db-1
  quiz:
    ask: What came back?
    options:
    - A new pod came, with the old name and the old disk.
    - The old pod came, with everything in its memory.
    - A new pod came, with an empty disk.
    answer: 0
- name: down
  text: |
    # Ask for fewer

    - `kubectl scale statefulset db --replicas=2`{run}

    And the disk? A pod's right to a disk is called a **claim**. Look whether it is still there:

    - `kubectl get pvc`{run}
  predict: {ask: "Which pod will go? Select it.", pick: pod}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {replicas: 2}
      status: {replicas: 2, readyReplicas: 2}
    text: Two pods are left
    why: "{status.replicas} are there."
  - expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-2}}
    keep: true
    text: The disk of db-2 is still there
    why: Its claim is gone, and the data with it.
  hints:
  - {after: 60s, text: "`kubectl scale statefulset db --replicas=2`{run}"}
  - when: {history: {event: Added, kind: Pod, name: db-2}}
    text: db-2 has come back, since three pods are still asked for. Change that number in the StatefulSet.
  solution: [kubectl scale statefulset db --replicas=2]
  wrong:
  - {run: kubectl delete pod db-2, hint: db-2 has come back}
- name: up
  text: |
    # Ask for more again

    - `kubectl scale statefulset db --replicas=3`{run}

    db-2 finds its old disk, with everything that is on it.
  checks:
  - expect: {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 3}, status: {readyReplicas: 3}}
    hold: 2s
    text: Three pods are ready
    why: "{readyReplicas} of 3 are ready."
  hints:
  - {after: 60s, text: "`kubectl scale statefulset db --replicas=3`{run}"}
  solution: [kubectl scale statefulset db --replicas=3]
  quiz:
    ask: db-0 cannot start, and you ask for one more pod. What happens?
    options:
    - It starts at once, since it does not need db-0.
    - It waits. By default each pod starts when those before it are ready.
    - It takes the name of db-0.
    answer: 1
- name: keep
  text: |
    # Delete the StatefulSet

    - `kubectl delete statefulset db`{run}
    - `kubectl get pods,pvc`{run}

    The pods go. The claims stay, so that nobody loses data by a slip. To delete the data you delete the claims.
  checks:
  - expect: {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}}
    atLeast: 0
    atMost: 0
    text: The StatefulSet is gone
    why: It is still there.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: db}}}
    atLeast: 0
    atMost: 0
    text: Its pods are gone
    why: "{count} are still there."
  - expect: {apiVersion: v1, kind: PersistentVolumeClaim, status: {phase: Bound}}
    atLeast: 3
    keep: true
    text: All three disks are still there
    why: "{count} of 3 claims are left."
  hints:
  - {after: 60s, text: "`kubectl delete statefulset db`{run}"}
  solution: [kubectl delete statefulset db]
  failed:
    when: {expect: {apiVersion: v1, kind: PersistentVolumeClaim}, atLeast: 0, atMost: 2}
    text: A claim was deleted, and its disk with it. That cannot be undone.
  wrong:
  - {run: "kubectl delete statefulset,pvc --all", failed: true}
next: "Each pod also has a name in the network. Start over, and let one ask another: `kubectl exec db-0 -- redis-cli -h db-1.db ping`"
