apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: fares, title: Publish the fares}
cluster: {nodes: 1, provider: none, addons: []}
seed: 1
handles: true
files:
  fares.txt: |
    Adults pay 3
steps:
- name: store
  text: Store `fares.txt` in a ConfigMap named `fares`.
  view: {diagram: inside-apiserver}
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: fares}}
  solution: [kubectl create configmap fares --from-file=fares.txt]
- name: serve
  text: Run a Pod named `board`.
  view: {diagram: inside-scheduler}
  handles: false
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: board}, status: {phase: Running}}
  solution: [kubectl run board --image=nginx:1.27]
