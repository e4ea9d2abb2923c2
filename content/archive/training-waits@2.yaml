apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: training-waits
  title: "Our training has been waiting since this morning. It never starts."
  minutes: 4
  concepts: [scheduler, taints, Pod]
opens: 30s
view: {diagram: cluster}
variants:
  app: [train, learn, model, tune, fit]
  key: [gpu, ssd, tpu]
  node: [node-3, node-1, node-2]
  spot:
  - first: kubectl taint node {node} {key}=true:NoSchedule
    then: kubectl label node {node} {key}=true
    cause: "Only {node} has it, and a taint keeps off everybody who does not tolerate that: `kubectl describe node {node}`{run}"
    repair: kubectl taint node {node} {key}-
  - first: kubectl get nodes
    then: kubectl label node {node} {key}=yes
    cause: "The label of {node} says yes, and the pod looks for true: `kubectl get nodes -L {key}`{run}"
    repair: kubectl label node {node} {key}=true --overwrite
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 5s, run: "{spot.first}"}
- {at: 8s, run: "{spot.then}"}
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: {app}
  spec:
    nodeSelector: {{key}: "true"}
    containers:
    - name: {app}
      image: busybox:1.36
      command: [sh, -c, "sleep 100000"]
steps:
- name: repair
  text: |
    The pod is called **{app}**. Find out why no node takes it, and let it run.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, status: {phase: Running}}
    text: "{app} runs"
    why: "It is {phase}."
  hints:
  - {after: 60s, text: "Each node has its own reason to refuse: `kubectl describe pod {app}`{run}"}
  - {after: 150s, text: "It wants a node with the label {key}=true. {spot.cause}"}
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}}, atLeast: 0, atMost: 0}
    text: "A pod without an owner does not come back. Make it anew so that a node takes it, or go back to the start."
  solution: ["{spot.repair}"]
  wrong:
  - {run: "kubectl delete pod {app} --wait=false --grace-period=1", hint: A pod without}
next: |
  A taint keeps pods away, it never attracts them. What attracts is the pod's own wish: its node selector or affinity.
