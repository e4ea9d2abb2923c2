apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: described-image}
cluster: {nodes: 1, provider: none, addons: [dns]}
seed: 1
opens: 30s
images:
- name: example/radio
  listens: [8080]
  routes:
  - path: /
    calls: [{name: buoy, url: "udp://buoy:8081", query: hostname}]
    body: "heard {{@buoy}}"
    onFailure: {status: 503, body: "{{@error}}"}
- name: registry.k8s.io/kube-state-metrics/kube-state-metrics
  knownInputs: [--tide, "--wind-*"]
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: {name: radio}
  spec:
    containers: [{name: radio, image: "example/radio:1"}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: buoy, labels: {app: buoy}}
  spec:
    containers: [{name: buoy, image: "registry.k8s.io/e2e-test-images/agnhost:2.53", args: [netexec]}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: buoy}
  spec:
    selector: {app: buoy}
    ports: [{port: 8081, protocol: UDP}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: gauge}
  spec:
    containers:
    - name: gauge
      image: registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.13.0
      args: [--tide=high, --wind-speed=4, --fog=thick]
