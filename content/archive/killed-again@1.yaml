apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: killed-again
  title: "The training is killed every few seconds, and the node has six gigabytes free."
  minutes: 6
  concepts: [limits, Pod]
opens: 40s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    The pod is called **train**. Let it run to its end.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: train}, status: {containerStatuses: [{ready: true}]}}
    hold: 20s
    text: train runs and is not killed
    why: It does not run.
  hints:
  - {after: 60s, text: "Who killed it, and why? `kubectl describe pod train`{run}"}
  - {after: 150s, text: "It may take 128Mi and wants twice as much. A limit counts for the container, however much the node has left. `kubectl patch pod train --subresource=resize` changes it in place."}
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: train}}, atLeast: 0, atMost: 0}
    text: The pod is gone, and nobody makes it anew.
  solution:
  - "kubectl patch pod train --subresource=resize -p '{\"spec\":{\"containers\":[{\"name\":\"train\",\"resources\":{\"limits\":{\"memory\":\"512Mi\"}}}]}}'"
  wrong:
  - {run: kubectl delete pod train --wait=false, failed: true}
next: |
  Requests reserve room on a node; limits end those who take more. OOMKilled says nothing about the node.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: train
  spec:
    terminationGracePeriodSeconds: 2
    containers:
    - name: train
      image: polinux/stress
      resources:
        requests: {cpu: 100m, memory: 64Mi}
        limits: {memory: 128Mi}
      command: [stress]
      args: [--vm, "1", --vm-bytes, 250M, --vm-hang, "1"]
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web
  spec:
    terminationGracePeriodSeconds: 2
    containers:
    - name: nginx
      image: nginx:1.27
      resources:
        requests: {cpu: 100m, memory: 64Mi}
