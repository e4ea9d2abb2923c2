apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: statefulset
  title: "StatefulSets: stable names and storage"
  minutes: 20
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
glossary:
  StatefulSet: A workload that gives each of its Pods a stable name, DNS record and storage.
  ordinal: The number at the end of a StatefulSet Pod's name, starting at 0 by default.
  PersistentVolumeClaim: A request for storage of a certain size and access mode.
  headless Service: A Service without a cluster IP, whose DNS records point directly to its Pods.
files:
  db.yaml: |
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
  queue.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: queue
    spec:
      clusterIP: None
      selector: {app: queue}
      ports:
      - port: 6379
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: queue
    spec:
      serviceName: queue
      replicas: 3
      selector:
        matchLabels: {app: queue}
      template:
        metadata:
          labels: {app: queue}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: redis
            image: redis:7
            readinessProbe:
              tcpSocket: {port: 6397}
              periodSeconds: 2
steps:
- name: identity
  text: |
    # Same name, same data

    A Deployment's Pods are interchangeable. Database replicas aren't, because each has its own data. A **StatefulSet**
    gives each Pod a stable identity: a name that ends in an **ordinal**, such as `db-1`, and its own storage.

    ```yaml
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: db
    spec:
      serviceName: db # (1)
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
            - {name: data, mountPath: /data} # (2)
      volumeClaimTemplates: # (3)
      - metadata:
          name: data
        spec:
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: 1Gi}}
    ```

    1. The Service that provides the Pods' DNS names.
    2. Redis saves its data in this directory.
    3. From `volumeClaimTemplates`, each Pod gets its own **PersistentVolumeClaim** (PVC), a request for storage.

    Store a value in `db-1` and delete the Pod. When the replacement is ready, read the value back:

    - `kubectl exec db-1 -- redis-cli set soup tomato`{run}
    - `kubectl delete pod db-1`{run}
    - `kubectl exec db-1 -- redis-cli get soup`{run}
  checks:
  - history: {event: Deleted, kind: Pod, name: db-1}
    text: The db-1 Pod was deleted
    why: The original Pod is still running.
  - expect: {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, status: {readyReplicas: 3}}
    hold: 2s
    keep: true
    text: Three db Pods are ready
    why: "Ready Pods: {readyReplicas} of 3."
  - script: kubectl exec db-1 -- redis-cli get soup
    output: tomato
    text: db-1 has the soup key
    why: The key isn't set, or db-1 isn't running yet.
  hints:
  - {after: 60s, text: "If the last command fails, the new container hasn't started yet. Try again in a few seconds."}
  solution:
  - kubectl exec db-1 -- redis-cli set soup tomato
  - kubectl delete pod db-1
  quiz:
    ask: Why does the new db-1 have the value?
    options:
    - It mounts the same PVC as the Pod before it.
    - Kubernetes copied the data over from db-0.
    - The old container's memory was restored.
    answer: 0
    explain:
    - Redis saved its data on shutdown, and every Pod named db-1 uses the PVC data-db-1.
    - A StatefulSet doesn't replicate data, so that's up to the application.
    - The replacement is a new Pod with a new process, and only the volume survives.
- name: dns
  text: |
    # Your turn: reach one replica by name

    An ordinary Service picks any Pod, but a database client often needs a specific one. `db` is a **headless Service**:
    it has `clusterIP: None`, and each ready Pod gets a DNS record that follows it when its IP address changes:

    ```
    POD.SERVICE.NAMESPACE.svc.cluster.local
    ```

    Within the namespace, the first two parts are enough.

    Run `redis-cli` in `db-0`, and use it to set the key `dessert` to `flan` on `db-2`. Its `-h` flag takes a hostname.
  checks:
  - script: kubectl exec db-2 -- redis-cli get dessert | grep -q flan
    text: db-2 has the dessert key
    why: On db-2, dessert isn't set to flan.
  - any:
    - ran: kubectl exec db-0 db-2.db
    - ran: kubectl exec pod/db-0 db-2.db
    text: You used the DNS name of db-2 in db-0
    why: No command has connected to that Pod by its DNS name.
  hints:
  - {after: 60s, text: "What's the Pod's name, and what's the Service's? `kubectl get pods,services`{run}"}
  - {after: 120s, text: "Start with `kubectl exec db-0 -- redis-cli -h`, then add the hostname and the `set` command."}
  - when: {ran: kubectl exec redis-cli -h}
    after: 30s
    text: A Pod's name alone doesn't resolve, and the Service's name alone can reach any replica. You need both.
  solution: [kubectl exec db-0 -- redis-cli -h db-2.db set dessert flan]
  alternatives:
  - [kubectl exec db-0 -- redis-cli -h db-2.db.default.svc.cluster.local set dessert flan]
  wrong:
  - {run: kubectl exec db-0 -- redis-cli -h db-2 set dessert flan, hint: A Pod's name alone}
- name: down
  text: |
    # Scale down

    Make your prediction, then remove one replica. Compare the number of Pods with the number of PVCs:

    - `kubectl scale statefulset db --replicas=2`{run}
    - `kubectl get pods,pvc`{run}

    A PVC is a separate object with its own lifetime. By default, scaling down keeps it.
  predict: {ask: "Which Pod will be deleted?", pick: pod}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec: {replicas: 2}
      status: {replicas: 2, readyReplicas: 2}
    text: Two db Pods remain
    why: "Current Pods: {status.replicas}."
  - expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-2}}
    keep: true
    text: All PVCs still exist
    why: A PVC was deleted, along with its data.
  hints:
  - {after: 60s, text: "A StatefulSet always scales down from the highest ordinal."}
  - when: {history: {event: Added, kind: Pod, name: db-2}}
    text: db-2 was recreated, because the StatefulSet still has three replicas. Scale it instead.
  solution: [kubectl scale statefulset db --replicas=2]
  wrong:
  - {run: kubectl delete pod db-2, hint: db-2 was recreated}
- name: up
  text: |
    # Scale up, in order

    With the default `podManagementPolicy`, `OrderedReady`, each Pod is created only when all Pods before it are running
    and ready. Scale to four and watch `db-3` wait for `db-2`:

    - `kubectl scale statefulset db --replicas=4`{run}
    - `kubectl get pods --watch`{run}

    When both are ready, ask each for the key that you stored:

    - `kubectl exec db-2 -- redis-cli get dessert`{run}
    - `kubectl exec db-3 -- redis-cli get dessert`{run}

    `db-2` has its old PVC back. `db-3` got a new, empty one.
  checks:
  - expect: {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 4}, status: {readyReplicas: 4}}
    hold: 2s
    text: Four db Pods are ready
    why: "Ready Pods: {readyReplicas} of 4."
  hints:
  - {after: 60s, text: "`db-3` takes a little longer, because its volume has to be provisioned first."}
  solution: [kubectl scale statefulset db --replicas=4]
- name: diagnose
  hideDiagnosis: true
  text: |
    # Diagnose: one Pod instead of three

    A colleague's StatefulSet has three replicas, but only one Pod ever appears:

    - `kubectl apply -f queue.yaml`{run}
    - `kubectl get statefulsets,pods`{run}

    Find the cause, fix it with `nano queue.yaml`{run}, and get all three Pods ready. Keep the readiness probe.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: queue}
      spec:
        replicas: 3
        template:
          spec:
            containers:
            - readinessProbe:
                $anyOf: [{tcpSocket: {port: 6379}}, {exec: {$command: {$matches: "redis-cli|6379"}}}]
      status: {readyReplicas: 3}
    hold: 2s
    text: Three queue Pods pass their readiness probe
    why: "The probe must connect to Redis. Ready Pods: {readyReplicas} of 3."
  - expect: {apiVersion: v1, kind: Service, metadata: {name: queue}, spec: {clusterIP: None}}
    text: The headless Service queue exists
  hints:
  - {after: 60s, text: "What is `queue-1` waiting for? `kubectl describe pod queue-0`{run}"}
  - {after: 120s, text: "Compare the probe's port with the port that Redis listens on."}
  - when: {expect: {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: queue}, spec: {template: {spec: {containers: [{readinessProbe: {tcpSocket: {port: 6379}}}]}}}, status: {replicas: 1}}, hold: 15s}
    text: The template is right now, but the controller waits for the old Pod to be ready before it updates it. Delete that Pod.
  solution:
  - apply: |
      apiVersion: v1
      kind: Service
      metadata:
        name: queue
      spec:
        clusterIP: None
        selector: {app: queue}
        ports:
        - port: 6379
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: queue
      spec:
        serviceName: queue
        replicas: 3
        selector:
          matchLabels: {app: queue}
        template:
          metadata:
            labels: {app: queue}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: redis
              image: redis:7
              readinessProbe:
                tcpSocket: {port: 6379}
                periodSeconds: 2
  - kubectl delete pod queue-0
  alternatives:
  - [kubectl apply -f queue.yaml, kubectl delete statefulset queue --cascade=foreground, "sed s/6397/6379/ queue.yaml | kubectl apply -f -"]
  wrong:
  - {run: "kubectl apply -f queue.yaml; sleep 10; sed s/6397/6379/ queue.yaml | kubectl apply -f -", hint: The template is right}
  - {run: "sed 's/tcpSocket.*/exec: {command: [ls]}/' queue.yaml | kubectl apply -f -", rejected: true}
  accepted:
  - {change: drop action 2, reason: Only a learner who applied the broken manifest first has a stuck Pod to delete.}
  quiz:
    ask: Which setting would have created all three Pods without waiting?
    options:
    - "updateStrategy: {type: OnDelete}"
    - "podManagementPolicy: Parallel"
    - "minReadySeconds: 0"
    answer: 1
    explain:
    - OnDelete controls when existing Pods are updated, not how they're created.
    - The Pods keep their stable names and storage, but scaling is no longer ordered.
    - Zero is already the default, and each Pod still has to be ready.
- name: keep
  view: {diagram: storage, focus: persistentvolumeclaim/data-db-1}
  text: |
    # Your turn: shut down without losing data

    The `db` database is being retired, but the auditors need its data. Remove the StatefulSet and its Pods, and keep the
    data of `db-0`, `db-1` and `db-2`.

    `db-3` never held anything, so release its storage.
  checks:
  - expect: {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}}
    atLeast: 0
    atMost: 0
    text: The db StatefulSet is gone
    why: The StatefulSet still exists.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: db}}}
    atLeast: 0
    atMost: 0
    text: The db Pods are gone
    why: "Remaining Pods: {count}."
  - expect: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-3}}
    atLeast: 0
    atMost: 0
    text: The storage of db-3 is released
    why: Its PVC still exists.
  - script: kubectl get pvc data-db-0 data-db-1 data-db-2
    keep: true
    text: The other three PVCs still exist
    why: A PVC with data was deleted. Click Reset step.
  hints:
  - {after: 60s, text: "Does deleting a StatefulSet delete its PVCs? `kubectl explain statefulset.spec.persistentVolumeClaimRetentionPolicy`{run}"}
  - {after: 120s, text: "PVCs are named TEMPLATE-POD. Delete the StatefulSet first, because a PVC in use stays Terminating."}
  solution: [kubectl delete statefulset db, kubectl delete pvc data-db-3]
  alternatives:
  - [kubectl scale statefulset db --replicas=0, kubectl delete pvc data-db-3, kubectl delete -f db.yaml]
  failed:
    when: {expect: {apiVersion: v1, kind: PersistentVolumeClaim}, atLeast: 0, atMost: 2}
    text: A PVC with data was deleted. With this StorageClass, that also deletes the volume, and it can't be undone.
  wrong:
  - {run: "kubectl delete statefulset,pvc --all", failed: true}
next: |
  # Recap

  - A **StatefulSet** names its Pods by **ordinal**. A replacement Pod has the same name and the same PVC.
  - A **headless Service** gives each Pod a stable DNS name: `POD.SERVICE`.
  - By default, Pods are created in order and removed in reverse. One unready Pod blocks the rest, and you may have to
    delete it after you fix the template.
  - By default, PVCs survive scaling down and deleting the StatefulSet.
  - Replication, failover and backups remain the job of the application or an operator.

  In the Kubernetes documentation:

  - [StatefulSets](https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/)
  - [StatefulSet Basics](https://kubernetes.io/docs/tutorials/stateful-application/basic-stateful-set/)

  Now bring the database back with `kubectl apply -f db.yaml`{run}, and check whether `db-1` still has its soup.
