apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: killed-again
  title: "Our training container keeps getting killed, even though its node has plenty of free memory."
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
symptom:
- expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, status: {containerStatuses: [{lastState: {terminated: {reason: OOMKilled}}}]}}
- {expect: {apiVersion: v1, kind: Node, status: {conditions: [{type: MemoryPressure, status: "False"}]}}, atLeast: 3}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    Find out why the container in the Pod `{app}` is killed, and give it what it needs without deleting the Pod.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, status: {containerStatuses: [{ready: true}]}}
    hold: 20s
    text: "{app} keeps running"
    why: Its container isn't running.
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}", $original: true}}
    keep: true
    text: The Pod {app} hasn't been deleted
    why: The original Pod is gone. Reset the step to get it back.
  hints:
  - {after: 60s, text: "Apart from the node's capacity, what restricts how much memory a container can use?"}
  - {after: 120s, text: "Compare Last State, Limits and Args in `kubectl describe pod {app}`{run}."}
  - {after: 180s, text: "The process allocates {memory.wants}, but `resources.limits.memory` is {memory.limit}. Resize the Pod in place: `kubectl patch pod {app} --subresource=resize -p '{\"spec\":{\"containers\":[{\"name\":\"{app}\",\"resources\":{\"limits\":{\"memory\":\"SIZE\"}}}]}}'`"}
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}}, atLeast: 0, atMost: 0}
    text: The Pod is gone. No controller manages it, so it won't be recreated.
  solution:
  - "kubectl patch pod {app} --subresource=resize -p '{\"spec\":{\"containers\":[{\"name\":\"{app}\",\"resources\":{\"limits\":{\"memory\":\"{memory.enough}\"}}}]}}'"
  alternatives:
  - - |-
      kubectl patch pod {app} --subresource=resize --type=json -p '[{"op": "replace", "path": "/spec/containers/0/resources/limits/memory", "value": "2Gi"}]'
  wrong:
  - {run: "kubectl delete pod {app} --wait=false", failed: true}
next: |
  **Cause:** the container needed more than its memory limit of {memory.limit}, so the kernel killed it. The limit applies however much
  memory the node has free. A CPU limit is different: it throttles a container and doesn't kill it.

  **How to find it:** Last State in `kubectl describe pod` shows OOMKilled and exit code 137. A container can also be OOMKilled when the
  node runs out of memory, so check both.

  Read more: [Resource management for Pods and containers](https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/)
