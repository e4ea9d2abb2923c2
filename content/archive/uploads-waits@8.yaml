apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: uploads-waits
  title: "The Pod of our upload service is stuck in Pending. The other applications started fine."
  minutes: 5
  concepts: [PersistentVolumeClaim, StorageClass]
opens: 60s
view: {diagram: cluster}
variants:
  app: [uploads, photos, scans, files, videos]
  class: [shared, common, network]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 30s, run: "kubectl delete deployment/wiki pvc/wiki --wait=false"}
manifests: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: standard
    annotations:
      storageclass.kubernetes.io/is-default-class: "true"
  provisioner: rancher.io/local-path
  reclaimPolicy: Retain
  volumeBindingMode: WaitForFirstConsumer
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: accounts
  spec:
    accessModes: [ReadWriteOnce]
    resources: {requests: {storage: 10Gi}}
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: billing
  spec:
    accessModes: [ReadWriteOnce]
    resources: {requests: {storage: 20Gi}}
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: cache
  spec:
    accessModes: [ReadWriteOnce]
    resources: {requests: {storage: 5Gi}}
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: {app}
  spec:
    accessModes: [ReadWriteMany]
    storageClassName: {class}
    resources: {requests: {storage: 5Gi}}
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: wiki
  spec:
    accessModes: [ReadWriteOnce]
    resources: {requests: {storage: 10Gi}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: accounts
  spec:
    replicas: 1
    selector:
      matchLabels: {app: accounts}
    template:
      metadata:
        labels: {app: accounts}
      spec:
        terminationGracePeriodSeconds: 2
        volumes:
        - name: data
          persistentVolumeClaim: {claimName: accounts}
        containers:
        - name: redis
          image: redis:7
          volumeMounts:
          - {name: data, mountPath: /data}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: billing
  spec:
    replicas: 1
    selector:
      matchLabels: {app: billing}
    template:
      metadata:
        labels: {app: billing}
      spec:
        terminationGracePeriodSeconds: 2
        volumes:
        - name: data
          persistentVolumeClaim: {claimName: billing}
        containers:
        - name: redis
          image: redis:7
          volumeMounts:
          - {name: data, mountPath: /data}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        volumes:
        - name: data
          persistentVolumeClaim: {claimName: {app}}
        containers:
        - name: redis
          image: redis:7
          volumeMounts:
          - {name: data, mountPath: /data}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: wiki
  spec:
    replicas: 1
    selector:
      matchLabels: {app: wiki}
    template:
      metadata:
        labels: {app: wiki}
      spec:
        terminationGracePeriodSeconds: 2
        volumes:
        - name: data
          persistentVolumeClaim: {claimName: wiki}
        containers:
        - name: redis
          image: redis:7
          volumeMounts:
          - {name: data, mountPath: /data}
symptom:
- expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: "{app}"}}, status: {phase: Pending}}
- {expect: {apiVersion: apps/v1, kind: Deployment, status: {readyReplicas: 1}}, atLeast: 2}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The Deployment is `{app}`. Find out what its Pod is waiting for, and provide that.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: 1}}
    text: "The {app} Pod is ready"
    why: The Deployment has no ready Pod.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "{app}"}
      spec:
        template: {spec: {containers: [{volumeMounts: [{mountPath: /data, $volume: {persistentVolumeClaim: {$not: null}}}]}]}}
    keep: true
    text: The Pod's data would survive its replacement
    why: /data isn't on persistent storage.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "{app}"}
      spec:
        template: {spec: {volumes: {$not: [{persistentVolumeClaim: {claimName: {$anyOf: [accounts, billing, cache]}}}]}}}
    keep: true
    text: "{app} doesn't use another application's storage"
    why: The Pod uses storage that is meant for another application.
  hints:
  - {after: 60s, text: "What does this Pod need besides CPU and memory before it can be scheduled?"}
  - {after: 120s, text: "Two PersistentVolumeClaims are Pending in `kubectl get pvc`{run}, but only one has a problem. Compare the events in `kubectl describe pvc {app}`{run} and `kubectl describe pvc cache`{run}."}
  - {after: 180s, text: "The PVC has `storageClassName: {class}`, and that StorageClass doesn't exist. This cluster's provisioner can't provide ReadWriteMany, so create a matching PersistentVolume on the NFS server `nfs.example`. Or recreate the PVC with ReadWriteOnce and the default class."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {replicas: 0}}}
    text: With zero replicas, there's no Pending Pod, but the application is still down. Scale back to 1.
  solution:
  - apply: |
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: {app}}
      spec:
        storageClassName: {class}
        capacity: {storage: 5Gi}
        accessModes: [ReadWriteMany]
        nfs: {server: nfs.example, path: /exports/{app}}
  accepted:
  - {change: change PersistentVolume/* metadata.name, reason: A PersistentVolume can have any name.}
  alternatives:
  - - run: kubectl delete pvc {app}
    - apply: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: {app}}
        spec:
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: 5Gi}}
  wrong:
  - {run: "kubectl scale deployment {app} --replicas=0", hint: With zero replicas}
  - run: kubectl patch deployment {app} --type=merge -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","emptyDir":{}}]}}}}'
    rejected: true
  - run: kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"cache"}}]}}}}'
    rejected: true
next: |
  **Cause:** the PVC named the StorageClass `{class}`, which didn't exist. Such a PVC stays Pending until you create that class, or a
  matching PersistentVolume with the same `storageClassName`. ReadWriteMany needs shared storage such as NFS, so a class with
  the local-path provisioner wouldn't help: the PVC would get the event ProvisioningFailed.

  **How to find it:** read the PVC's events. `WaitForFirstConsumer`, as on `cache`, is normal for a PVC that no Pod uses yet.

  Read more: [Persistent volumes](https://kubernetes.io/docs/concepts/storage/persistent-volumes/)
