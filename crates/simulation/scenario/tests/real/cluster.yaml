apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: "2026-03-01T08:00:00Z"
    labels:
      kubernetes.io/hostname: ip-10-0-1-7
      topology.kubernetes.io/zone: eu-central-1a
    name: ip-10-0-1-7
    uid: 6f0b1c56-7a0e-4a0a-8f55-111111111111
  spec:
    providerID: aws:///eu-central-1a/i-0abc
  status:
    capacity: {cpu: "4", memory: 16073676Ki, pods: "58"}
- apiVersion: v1
  kind: Node
  metadata:
    labels:
      topology.kubernetes.io/zone: eu-central-1b
    name: ip-10-0-2-9
    uid: 6f0b1c56-7a0e-4a0a-8f55-222222222222
  status:
    capacity: {cpu: "4", memory: 16073676Ki, pods: "58"}
- apiVersion: v1
  data:
    password: aHVudGVyMg==
  kind: Secret
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Secret","metadata":{"name":"db","namespace":"shop"},"stringData":{"password":"hunter2"}}
    creationTimestamp: "2026-03-01T08:05:00Z"
    name: db
    namespace: shop
    resourceVersion: "1201"
    uid: 6f0b1c56-7a0e-4a0a-8f55-333333333333
  type: Opaque
- apiVersion: v1
  data:
    greeting: hello
  kind: ConfigMap
  metadata:
    name: settings
    namespace: shop
    uid: 6f0b1c56-7a0e-4a0a-8f55-444444444444
- apiVersion: v1
  data:
    ca.crt: "-----BEGIN CERTIFICATE-----"
  kind: ConfigMap
  metadata:
    name: kube-root-ca.crt
    namespace: shop
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "4"
    creationTimestamp: "2026-03-01T08:06:00Z"
    generation: 7
    labels: {app: web}
    name: web
    namespace: shop
    resourceVersion: "99120"
    uid: 6f0b1c56-7a0e-4a0a-8f55-555555555555
  spec:
    progressDeadlineSeconds: 600
    replicas: 2
    revisionHistoryLimit: 10
    selector:
      matchLabels: {app: web}
    strategy:
      rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
      type: RollingUpdate
    template:
      metadata:
        creationTimestamp: null
        labels: {app: web}
      spec:
        containers:
        - env:
          - {name: API_TOKEN, value: s3cr3t}
          - name: DB_PASSWORD
            valueFrom:
              secretKeyRef: {key: password, name: db}
          image: nginx:1.27
          imagePullPolicy: IfNotPresent
          name: web
          ports:
          - {containerPort: 80, protocol: TCP}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 2
    observedGeneration: 7
    readyReplicas: 2
    replicas: 2
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: web-7d876db474
    namespace: shop
    ownerReferences:
    - {apiVersion: apps/v1, controller: true, kind: Deployment, name: web, uid: 6f0b1c56-7a0e-4a0a-8f55-555555555555}
  spec:
    replicas: 2
- apiVersion: v1
  kind: Service
  metadata:
    name: web
    namespace: shop
    uid: 6f0b1c56-7a0e-4a0a-8f55-666666666666
  spec:
    clusterIP: 10.96.11.12
    clusterIPs: [10.96.11.12]
    internalTrafficPolicy: Cluster
    ipFamilies: [IPv4]
    ipFamilyPolicy: SingleStack
    ports:
    - {nodePort: 31234, port: 80, protocol: TCP, targetPort: 80}
    selector: {app: web}
    sessionAffinity: None
    type: NodePort
  status:
    loadBalancer: {}
- apiVersion: v1
  kind: Service
  metadata:
    name: broken
    namespace: shop
  spec:
    ports:
    - {port: 800000}
    selector: {app: web}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: "yes"
    finalizers: [kubernetes.io/pvc-protection]
    name: data
    namespace: shop
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    storageClassName: gp3
    volumeMode: Filesystem
    volumeName: pvc-0d6f
  status:
    phase: Bound
- apiVersion: cert-manager.io/v1
  kind: Certificate
  metadata:
    name: web
    namespace: shop
  spec:
    secretName: web-tls
kind: List
metadata:
  resourceVersion: ""
