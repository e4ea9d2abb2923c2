# Cluster components and monitoring. The format is documented in docs/reference/image-format.md.

- name: coredns
  aliases: [coredns/coredns]
  knownInputs: ["*"]
  size: 20M
  shell: false
  entrypoint: [/coredns]
  listens: [53, 53/udp, 8080, 8181, 9153]
  configFormat: coredns
  logs:
  - CoreDNS-1.14.2
  routes:
  - {path: /health, body: OK}
  - {path: /ready, body: OK}
  defaultResponse: ok

- name: metrics-server
  aliases: [metrics-server/metrics-server]
  knownInputs: [--cert-dir, --kubelet-insecure-tls, --kubelet-preferred-address-types, --kubelet-use-node-status-port, --metric-resolution]
  size: 20M
  shell: false
  entrypoint: [/metrics-server]
  listens: [{port: 10250, from: [--secure-port]}, 4443]
  startsIn: 1200ms
  startupCpu: 600ms
  logs:
  - Serving securely on [::]:{{port}}
  defaultResponse: ok

- name: ingress-nginx/controller
  knownInputs: ["*"]
  size: 300M
  memory: 90Mi
  entrypoint: [/nginx-ingress-controller]
  listens: [80, 443, 8443, 10254]
  startsIn: 1500ms
  startupCpu: 750ms
  onSigterm: {after: 3s}
  logs:
  - NGINX Ingress controller
  - "orrery: this log has no access log, and no warnings about an ignored Ingress, or a missing Service or TLS Secret."
  routes:
  - {path: /healthz, body: ok}
  defaultResponse: ok
  programs:
  - names: [wait-shutdown]
    script: kill -TERM 1

- name: ingress-nginx/kube-webhook-certgen
  aliases: [kube-webhook-certgen]
  size: 20M
  shell: false
  entrypoint: [/kube-webhook-certgen]
  createsSecrets: {"{{--secret-name}}": [ca, cert, key]}
  runsFor: 900ms
  output: |
    {"level":"info","msg":"{{args}}","time":"{{now}}"}

- name: kube-state-metrics
  aliases: [kube-state-metrics/kube-state-metrics]
  size: 18M
  shell: false
  entrypoint: [/kube-state-metrics]
  listens: [{port: 8080, from: [--port]}, {port: 8081, from: [--telemetry-port]}]
  routes:
  - {path: /healthz, body: OK}
  - {path: /livez, body: OK}
  - {path: /readyz, body: OK}
  - path: /metrics
    body: |
      # HELP kube_pod_info [STABLE] Information about pod.
      # TYPE kube_pod_info gauge
  defaultResponse: ok

- name: kube-apiserver
  knownInputs: ["*"]
  size: 30M
  shell: false
  cmd: [kube-apiserver]
  listens: [6443]
  defaultResponse: ok

- name: kube-controller-manager
  knownInputs: ["*"]
  size: 30M
  shell: false
  cmd: [kube-controller-manager]
  listens: [10257]
  defaultResponse: ok

- name: kube-scheduler
  knownInputs: ["*"]
  size: 30M
  shell: false
  cmd: [kube-scheduler]
  listens: [10259]
  defaultResponse: ok

- name: kube-proxy
  knownInputs: ["*"]
  size: 32M
  cmd: [kube-proxy]
  listens: [10249, 10256]
  defaultResponse: ok

- name: prom/prometheus
  aliases: [prometheus/prometheus]
  size: 120M
  entrypoint: [prometheus]
  memory: 60Mi
  user: 65534
  listens: [{port: 9090, from: [--web.listen-address]}]
  startsIn: 900ms
  startupCpu: 450ms
  dataDir:
    path: "{{--storage.tsdb.path|/prometheus}}"
    notWritable: level=ERROR msg="Error opening query log file" file={{dir}}/queries.active err="{{why}}"
    locked: 'level=ERROR msg="Fatal error" err="opening storage failed: lock DB directory: resource temporarily unavailable"'
    entries: [chunks_head/, lock, queries.active, wal/]
  logs:
  - level=INFO msg="Server is ready to receive web requests."
  routes:
  - {path: /-/healthy, body: "Prometheus Server is Healthy.\n"}
  - {path: /-/ready, body: "Prometheus Server is Ready.\n"}
  defaultResponse: ok

- name: prom/node-exporter
  aliases: [prometheus/node-exporter]
  size: 12M
  entrypoint: [node_exporter]
  user: 65534
  listens: [{port: 9100, from: [--web.listen-address]}]
  defaultResponse: ok

- name: grafana/grafana
  size: 190M
  cmd: [grafana]
  memory: 90Mi
  user: 472
  listens: [{port: 3000, from: [$GF_SERVER_HTTP_PORT]}]
  startsIn: 3s
  startupCpu: 1500ms
  dataDir:
    path: "{{$GF_PATHS_DATA|/var/lib/grafana}}"
    notWritable: GF_PATHS_DATA='{{dir}}' is not writable.
    entries: [grafana.db, plugins/]
  routes:
  - {path: /api/health, body: '{"database":"ok","version":"{{version|12.3}}.0"}'}
  - path: /login
    body: |
      <!DOCTYPE html>
      <title>Grafana</title>
  defaultResponse: ok
  tools: [bash]

- name: fluentd
  aliases: [fluentd-elasticsearch, fluent/fluentd, fluentd_elasticsearch/fluentd, fluent/fluentd-kubernetes-daemonset]
  size: 80M
  newestVersion: "1.99"
  cmd: [fluentd]
  memory: 60Mi
  listens: [24224]
  startsIn: 1s
  startupCpu: 500ms
  logs:
  - "[info]: #0 fluentd worker is now running worker=0"

- name: fluent/fluent-bit
  size: 40M
  cmd: [fluent-bit]
  listens: [2020]
  defaultResponse: ok
