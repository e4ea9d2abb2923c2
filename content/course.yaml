# The built-in lessons and incidents, in the order in which the Learn page lists them.
#
# Each entry is `NAME: ID`, for the file content/lessons/NAME.yaml or content/incidents/NAME.yaml.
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
incidents:
  training-waits: 0
  crashes-again: 1
  nothing-new-starts: 2
  error-page: 3
  one-too-many: 4
  uploads-waits: 5
  connection-refused: 6
  old-greeting: 7
  no-such-host: 8
  forbidden-in-prod: 9
  half-rolled-out: 10
  nobody-answers: 11
  vanished: 12
  killed-again: 13
  moved-client: 14
  never-done: 15
  created-but-empty: 16
  dark-node: 17
  does-not-scale: 18
  no-backup: 19
  runs-without-visitors: 20
  fourth-pod: 21
  where-is-the-data: 22
  does-not-start: 23
  will-not-go: 24
  never-the-same: 25
  restart-storm: 26
  drain-stuck: 27
  preempted: 28
  jobs-pile-up: 29
  release-empties-service: 30
  replicas-reset: 31
  one-zone: 32
  policy-too-wide: 33
  quota-blocks-pods: 34
  expired-certificate: 35
  webhook-outage: 36
