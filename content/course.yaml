# The built-in lessons and incidents, in the order in which the Learn page lists them.
#
# A lesson is `NAME: ID`, for the file content/lessons/NAME.yaml. An incident, in content/incidents/, also has
# the track that it builds on and a level from 1 to 3. Keep the incidents sorted by both.
# Progress codes store the IDs, so never change or reuse one. Lessons and incidents are numbered
# separately: give a new one the lowest unused ID.
#
# A track's title and summary are in content/locales/*/web-learn.ftl. A track without lessons isn't shown.
tracks:
- track: fundamentals
  lessons:
    self-heal: 0
    first-manifest: 24
    pods: 10
    labels: 9
    deployment: 11
    service: 16
    configmap: 18
    namespace: 21
- track: workloads
  lessons:
    probes: 25
    resources: 26
    rollout-strategies: 27
    daemonset: 12
    statefulset: 13
    job: 14
    cronjob: 15
    autoscaling: 28
- track: networking
  lessons:
    dns: 29
    kube-proxy: 8
    ingress: 17
    gateway-api: 30
    network-policy: 31
- track: storage
  lessons:
    storage: 20
    secret: 19
    kustomize: 32
    helm: 41
    custom-resources: 33
    crd-validation: 39
- track: security
  lessons:
    rbac: 34
    pod-security: 35
    admission-policies: 40
- track: scheduling
  lessons:
    scheduler: 5
    affinity: 36
    kubelet: 7
    node-maintenance: 37
    resilience: 42
- track: architecture
  lessons:
    cluster: 1
    api-server: 2
    etcd: 3
    etcd-members: 22
    troubleshoot-nodes: 38
    controller-manager: 4
    cloud-controller-manager: 6
    digitalocean: 23
- track: build
  lessons:
    containerize: 43
    new-version: 44
incidents:
  does-not-start: {id: 23, track: fundamentals, level: 1}
  nobody-answers: {id: 11, track: fundamentals, level: 1}
  vanished: {id: 12, track: fundamentals, level: 1}
  old-greeting: {id: 7, track: fundamentals, level: 1}
  one-too-many: {id: 4, track: fundamentals, level: 1}
  half-rolled-out: {id: 10, track: fundamentals, level: 1}
  crashes-again: {id: 1, track: fundamentals, level: 2}
  fourth-pod: {id: 21, track: fundamentals, level: 2}
  created-but-empty: {id: 16, track: fundamentals, level: 2}
  never-the-same: {id: 25, track: fundamentals, level: 3}
  runs-without-visitors: {id: 20, track: workloads, level: 1}
  killed-again: {id: 13, track: workloads, level: 1}
  no-backup: {id: 19, track: workloads, level: 1}
  does-not-scale: {id: 18, track: workloads, level: 2}
  never-done: {id: 15, track: workloads, level: 2}
  jobs-pile-up: {id: 29, track: workloads, level: 2}
  quota-blocks-pods: {id: 34, track: workloads, level: 2}
  restart-storm: {id: 26, track: workloads, level: 3}
  replicas-reset: {id: 31, track: workloads, level: 3}
  connection-refused: {id: 6, track: networking, level: 1}
  moved-client: {id: 14, track: networking, level: 1}
  error-page: {id: 3, track: networking, level: 2}
  no-such-host: {id: 8, track: networking, level: 2}
  release-empties-service: {id: 30, track: networking, level: 2}
  policy-too-wide: {id: 33, track: networking, level: 3}
  where-is-the-data: {id: 22, track: storage, level: 1}
  uploads-waits: {id: 5, track: storage, level: 2}
  forbidden-in-prod: {id: 9, track: security, level: 1}
  expired-certificate: {id: 35, track: security, level: 2}
  webhook-outage: {id: 36, track: security, level: 3}
  training-waits: {id: 0, track: scheduling, level: 1}
  drain-stuck: {id: 27, track: scheduling, level: 2}
  preempted: {id: 28, track: scheduling, level: 3}
  one-zone: {id: 32, track: scheduling, level: 3}
  dark-node: {id: 17, track: architecture, level: 2}
  nothing-new-starts: {id: 2, track: architecture, level: 2}
  will-not-go: {id: 24, track: architecture, level: 2}
