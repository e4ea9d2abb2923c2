apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: described-image}
cluster: {nodes: 1, provider: none, addons: [dns]}
seed: 1
opens: 30s
images:
- name: example/lighthouse
  tags: [v1, v2]
  user: 1000
  listens: [8080]
  logs: ["lighthouse {{tag}} is listening on port {{port}}"]
  files: {/etc/lighthouse/color: white}
  routes:
  - {path: /, body: "{{$SIGNAL|steady}} {{/etc/lighthouse/color}}"}
  - {path: "*", status: 404}
  perTag:
  - {tag: v2, output: "fatal: no lamp\n", exitCode: 3}
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: {name: north}
  spec:
    containers: [{name: lamp, image: "example/lighthouse:v1", env: [{name: SIGNAL, value: flashing}]}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: south}
  spec:
    restartPolicy: Never
    containers: [{name: lamp, image: "example/lighthouse:v2"}]
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: buoy
    annotations:
      orrery.dev/images: '{bell: {listens: [9000], routes: [{path: /, body: ding}]}}'
  spec:
    containers: [{name: bell, image: "example/buoy:1"}]
