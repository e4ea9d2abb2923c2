apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: training-waits
  title: "Our training has been waiting since this morning. It never starts."
  minutes: 4
  concepts: [scheduler, taints, Pod]
opens: 30s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    The pod is called **train**. Find out why no node takes it, and let it run.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: train}, status: {phase: Running}}
    text: train runs
    why: "It is {phase}."
  hints:
  - {after: 60s, text: "Each node has its own reason to refuse: `kubectl describe pod train`{run}"}
  - {after: 150s, text: "It wants a node with the label gpu. Only node-3 has it, and a taint keeps off everybody who does not tolerate that: `kubectl describe node node-3`{run}"}
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: train}}, atLeast: 0, atMost: 0}
    text: "A pod without an owner does not come back. Make it anew, with a toleration for the taint, or go back to the start."
  solution: [kubectl taint node node-3 gpu-]
  wrong:
  - {run: kubectl delete pod train --wait=false --grace-period=1, hint: A pod without}
next: |
  A taint keeps pods away, it never attracts them. What attracts is the pod's own wish: its node selector or affinity.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 5s, run: "kubectl taint node node-3 gpu=true:NoSchedule"}
- {at: 8s, run: "kubectl label node node-3 gpu=true"}
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: train
  spec:
    nodeSelector: {gpu: "true"}
    containers:
    - name: train
      image: busybox:1.36
      command: [sh, -c, "sleep 100000"]
