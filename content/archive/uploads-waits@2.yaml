apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: uploads-waits
  title: "The upload service has been starting for an hour."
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
steps:
- name: repair
  text: |
    Its Deployment and its claim are called **{app}**. Find out what it waits for, and provide that.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: 1}}
    text: "{app} is ready"
    why: It still waits for its disk.
  hints:
  - {after: 60s, text: "Two claims are Pending, and only one of them is in trouble: `kubectl get pvc`{run}, `kubectl describe pvc {app}`{run}"}
  - {after: 150s, text: "{app} asks for the class {class}, which does not exist. cache is fine: its class waits until a pod needs the disk. Make a StorageClass {class} with the provisioner rancher.io/local-path: `kubectl get storageclass standard -o yaml`{run} is a good start."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, spec: {replicas: 0}}}
    text: Nobody asks for the service now.
  solution:
  - apply: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: {class}}
      provisioner: rancher.io/local-path
  wrong:
  - {run: "kubectl scale deployment {app} --replicas=0", hint: Nobody asks}
next: |
  A claim that waits for its first pod is no error. One whose class does not exist waits for ever.
