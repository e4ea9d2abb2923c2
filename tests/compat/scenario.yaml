apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: kept, title: Kept, minutes: 3, concepts: [Deployment, Node]}
cluster:
  nodes: 2
  provider: aws
  autoscale: {min: 1, max: 5}
  groups: [{name: memory, type: r5.xlarge, max: 3, labels: {for: memory}}]
  addons: [dns]
  pods: 30
  zones: [a, b]
  scheduler: {podMaxBackoffSeconds: 5}
  controlPlaneReplicas: 2
seed: 7
images:
- {name: shop/api:v2, listens: [8080], startsIn: 2s, memory: 120Mi, errorRate: 0.3}
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: a}
timeline:
- {at: 5s, run: kubectl scale deployment web --replicas=2}
- {at: 10s, fail: {node: node-2}}
- {at: 20s, mend: {node: node-2}}
- {at: 25s, fail: {component: kube-scheduler}}
- {at: 30s, fail: {machine: node-1, how: terminate}}
- {at: 35s, fail: {cloud: api}}
view: {diagram: deployment, focus: deployment/web}
checks:
- expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
  hold: 2s
- history: {event: Deleted, kind: Pod, selector: app=web, atLeast: 1}
- request: {get: "http://web/", times: 10, status: 200, distinctPods: 2}
