apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: uploads-waits
  title: "The upload service has been starting for an hour."
  minutes: 5
  concepts: [PersistentVolumeClaim, StorageClass]
opens: 60s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    Its Deployment and its claim are called **uploads**. Find out what it waits for, and provide that.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: uploads}, status: {readyReplicas: 1}}
    text: uploads is ready
    why: It still waits for its disk.
  hints:
  - {after: 60s, text: "Two claims are Pending, and only one of them is in trouble: `kubectl get pvc`{run}, `kubectl describe pvc uploads`{run}"}
  - {after: 150s, text: "uploads asks for the class shared, which does not exist. cache is fine: its class waits until a pod needs the disk. Make a StorageClass shared with the provisioner rancher.io/local-path: `kubectl get storageclass standard -o yaml`{run} is a good start."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: uploads}, spec: {replicas: 0}}}
    text: Nobody asks for the service now.
  solution:
  - apply: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: shared}
      provisioner: rancher.io/local-path
  wrong:
  - {run: kubectl scale deployment uploads --replicas=0, hint: Nobody asks}
next: |
  A claim that waits for its first pod is no error. One whose class does not exist waits for ever.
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
    name: uploads
  spec:
    accessModes: [ReadWriteMany]
    storageClassName: shared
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
    name: uploads
  spec:
    replicas: 1
    selector:
      matchLabels: {app: uploads}
    template:
      metadata:
        labels: {app: uploads}
      spec:
        terminationGracePeriodSeconds: 2
        volumes:
        - name: data
          persistentVolumeClaim: {claimName: uploads}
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
