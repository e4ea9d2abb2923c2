apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: |
      {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"demo"},"name":"demo","namespace":"default"},"spec":{"containers":[{"image":"nginx:1.27","name":"app","ports":[{"containerPort":80}],"readinessProbe":{"exec":{"command":["true"]},"periodSeconds":1},"resources":{"limits":{"cpu":"200m","memory":"128Mi"},"requests":{"cpu":"100m","memory":"64Mi"}}}],"initContainers":[{"command":["sh","-c","echo setup; sleep 2"],"image":"busybox:1.36","name":"setup"},{"image":"envoy:1.30","name":"proxy","ports":[{"containerPort":15001}],"restartPolicy":"Always"},{"command":["sh","-c","echo migrate; sleep 1"],"image":"busybox:1.36","name":"migrate"}]}}
  creationTimestamp: "2026-11-22T14:13:05Z"
  generation: 1
  labels:
    app: demo
  name: demo
  namespace: default
  resourceVersion: "331"
  uid: 94f614d9-af80-46a2-88a8-93955e4ea6e8
spec:
  containers:
  - image: nginx:1.27
    imagePullPolicy: IfNotPresent
    name: app
    ports:
    - containerPort: 80
      protocol: TCP
    readinessProbe:
      exec:
        command:
        - "true"
      failureThreshold: 3
      periodSeconds: 1
      successThreshold: 1
      timeoutSeconds: 1
    resources:
      limits:
        cpu: 200m
        memory: 128Mi
      requests:
        cpu: 100m
        memory: 64Mi
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-2ctsl
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  initContainers:
  - command:
    - sh
    - -c
    - echo setup; sleep 2
    image: busybox:1.36
    imagePullPolicy: IfNotPresent
    name: setup
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-2ctsl
      readOnly: true
  - image: envoy:1.30
    imagePullPolicy: IfNotPresent
    name: proxy
    ports:
    - containerPort: 15001
      protocol: TCP
    resources: {}
    restartPolicy: Always
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-2ctsl
      readOnly: true
  - command:
    - sh
    - -c
    - echo migrate; sleep 1
    image: busybox:1.36
    imagePullPolicy: IfNotPresent
    name: migrate
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-2ctsl
      readOnly: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-2ctsl
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  allocatedResources:
    cpu: 100m
    memory: 64Mi
  conditions:
  - lastProbeTime: null
    lastTransitionTime: "2026-11-22T14:13:05Z"
    observedGeneration: 1
    status: "True"
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: "2026-11-22T14:13:11Z"
    observedGeneration: 1
    status: "True"
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: "2026-11-22T14:13:11Z"
    observedGeneration: 1
    status: "True"
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: "2026-11-22T14:13:11Z"
    observedGeneration: 1
    status: "True"
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: "2026-11-22T14:13:05Z"
    observedGeneration: 1
    status: "True"
    type: PodScheduled
  containerStatuses:
  - allocatedResources:
      cpu: 100m
      memory: 64Mi
    containerID: containerd://47f3642b2a3c442e337c6256287c94956e47bbb273603bf9c1ffd7744d090d18
    image: docker.io/library/nginx:1.27
    imageID: docker.io/library/nginx@sha256:6965a10c15290ad0b29ca7fd1866de1850408b3cb15fb11a3bbbbc2fddb158bd
    lastState: {}
    name: app
    ready: true
    resources:
      limits:
        cpu: 200m
        memory: 128Mi
      requests:
        cpu: 100m
        memory: 64Mi
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-11-22T14:13:11Z"
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-2ctsl
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 127.0.0.11
  hostIPs:
  - ip: 127.0.0.11
  initContainerStatuses:
  - containerID: containerd://63bf265b8fed1b921fc066c84238cb39f7c0bbe14a4605d16484e6d13635ddbe
    image: docker.io/library/busybox:1.36
    imageID: docker.io/library/busybox@sha256:d55432289a2f69dad7e00346d00e8d4df4d0053a44dffb3f8cf463f6e3fb4b04
    lastState: {}
    name: setup
    ready: true
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        containerID: containerd://63bf265b8fed1b921fc066c84238cb39f7c0bbe14a4605d16484e6d13635ddbe
        exitCode: 0
        finishedAt: "2026-11-22T14:13:08Z"
        reason: Completed
        startedAt: "2026-11-22T14:13:06Z"
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-2ctsl
      readOnly: true
      recursiveReadOnly: Disabled
  - containerID: containerd://069138191efc5e8959fa025390aa5567f6bccd359bd593a4a7acd1f586cc9865
    image: docker.io/library/envoy:1.30
    imageID: docker.io/library/envoy@sha256:c5cdbdae0a9458ed6e08dff3d0e1a0d5056238c4bd1da02f68c1e487e8b9e845
    lastState: {}
    name: proxy
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: "2026-11-22T14:13:09Z"
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-2ctsl
      readOnly: true
      recursiveReadOnly: Disabled
  - containerID: containerd://b0ca1da0a196b7c7542bd61267aab1a9841e7ed1e354ded92054b1359a25e009
    image: docker.io/library/busybox:1.36
    imageID: docker.io/library/busybox@sha256:d55432289a2f69dad7e00346d00e8d4df4d0053a44dffb3f8cf463f6e3fb4b04
    lastState: {}
    name: migrate
    ready: true
    resources: {}
    restartCount: 0
    started: false
    state:
      terminated:
        containerID: containerd://b0ca1da0a196b7c7542bd61267aab1a9841e7ed1e354ded92054b1359a25e009
        exitCode: 0
        finishedAt: "2026-11-22T14:13:10Z"
        reason: Completed
        startedAt: "2026-11-22T14:13:09Z"
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-2ctsl
      readOnly: true
      recursiveReadOnly: Disabled
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  qosClass: Burstable
  resources:
    limits:
      cpu: 200m
      memory: 128Mi
    requests:
      cpu: 100m
      memory: 64Mi
  startTime: "2026-11-22T14:13:05Z"
---
apiVersion: v1
data:
  a: "1"
immutable: true
kind: ConfigMap
metadata:
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: |
      {"apiVersion":"v1","data":{"a":"1"},"immutable":true,"kind":"ConfigMap","metadata":{"annotations":{},"name":"frozen","namespace":"default"}}
  creationTimestamp: "2026-11-22T14:19:31Z"
  labels:
    x: "y"
  name: frozen
  namespace: default
  resourceVersion: "310"
  uid: c278d0dc-3926-4c3e-a16f-aa8a9526172b
---
apiVersion: v1
data:
  pw: aHVudGVyMg==
immutable: true
kind: Secret
metadata:
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: |
      {"apiVersion":"v1","immutable":true,"kind":"Secret","metadata":{"annotations":{},"name":"frozen","namespace":"default"},"stringData":{"pw":"hunter2"}}
  creationTimestamp: "2026-11-22T14:19:31Z"
  name: frozen
  namespace: default
  resourceVersion: "306"
  uid: 976247b0-1008-41a9-8e2e-d332b2834f0b
type: Opaque
