apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: killed-again
  title: "The training is killed every few seconds, and the node has six gigabytes free."
  minutes: 6
  concepts: [limits, Pod]
opens: 40s
view: {diagram: cluster}
variants:
  app: [train, learn, model, tune, fit]
  memory:
  - {limit: 128Mi, wants: 250M, enough: 512Mi}
  - {limit: 256Mi, wants: 700M, enough: 1Gi}
  - {limit: 512Mi, wants: 1200M, enough: 1500Mi}
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: {app}
  spec:
    terminationGracePeriodSeconds: 2
    containers:
    - name: {app}
      image: polinux/stress
      resources:
        requests: {cpu: 100m, memory: 64Mi}
        limits: {memory: {memory.limit}}
      command: [stress]
      args: [--vm, "1", --vm-bytes, {memory.wants}, --vm-hang, "1"]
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
steps:
- name: repair
  text: |
    The pod is called **{app}**. Give it what it needs, without starting it anew.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, status: {containerStatuses: [{ready: true}]}}
    hold: 20s
    text: "{app} runs and is not killed"
    why: It does not run.
  hints:
  - {after: 60s, text: "Who killed it, and why? `kubectl describe pod {app}`{run}"}
  - {after: 150s, text: "It may take {memory.limit} and wants {memory.wants}. A limit counts for the container, however much the node has left. `kubectl patch pod {app} --subresource=resize` changes it in place."}
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}}, atLeast: 0, atMost: 0}
    text: The pod is gone, and nobody makes it anew.
  solution:
  - "kubectl patch pod {app} --subresource=resize -p '{\"spec\":{\"containers\":[{\"name\":\"{app}\",\"resources\":{\"limits\":{\"memory\":\"{memory.enough}\"}}}]}}'"
  wrong:
  - {run: "kubectl delete pod {app} --wait=false", failed: true}
next: |
  Requests reserve room on a node; limits end those who take more. OOMKilled says nothing about the node.
