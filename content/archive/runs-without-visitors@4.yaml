apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: runs-without-visitors
  title: "The new Pod is Running, but it never becomes ready."
  minutes: 5
  concepts: [Pod, probes]
opens: 30s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  map: [{name: switches, key: open}, {name: flags, key: live}, {name: signs, key: go}]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: {app}
  spec:
    containers:
    - name: nginx
      image: nginx:1.27
      livenessProbe:
        tcpSocket: {port: 80}
        periodSeconds: 5
      readinessProbe:
        exec: {command: [cat, /etc/{map.name}/{map.key}]}
        periodSeconds: 5
      volumeMounts:
      - {name: {map.name}, mountPath: /etc/{map.name}}
    volumes:
    - name: {map.name}
      configMap: {name: {map.name}, optional: true}
symptom:
- expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, status: {phase: Running, conditions: [{type: Ready, status: "False"}]}}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    Find out why the Pod `{app}` isn't ready, and fix it without deleting the Pod.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, status: {containerStatuses: [{ready: true}]}}
    hold: 2s
    text: "{app} is ready"
    why: The Pod is running but not ready.
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}", $original: true}}
    keep: true
    text: The Pod {app} hasn't been deleted
    why: The original Pod is gone. Reset the step to get it back.
  hints:
  - {after: 60s, text: "This container has two probes. Which one decides whether it's ready, and what does that probe test?"}
  - {after: 120s, text: "Read Readiness, Volumes and the events in `kubectl describe pod {app}`{run}."}
  - {after: 180s, text: "The `readinessProbe` reads `/etc/{map.name}/{map.key}`, which comes from a missing ConfigMap. Create the ConfigMap `{map.name}` with the key `{map.key}`. The file appears in about a minute."}
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}}, atLeast: 0, atMost: 0}
    text: The Pod is gone. No controller manages it, so it won't be recreated.
  solution: ["kubectl create configmap {map.name} --from-literal={map.key}=yes"]
  alternatives:
  - ["echo yes > {map.key}", "kubectl create configmap {map.name} --from-file={map.key}"]
  wrong:
  - {run: "kubectl delete pod {app} --wait=false --grace-period=1", failed: true}
  - {run: "kubectl delete pod {app} --now; kubectl run {app} --image=nginx:1.27", rejected: true}
next: |
  **Cause:** the readiness probe read a file from the ConfigMap `{map.name}`, which didn't exist. The volume is `optional`, so the container
  started anyway. A failed readiness probe keeps Service traffic away from a Pod, but doesn't restart the container.

  **How to find it:** for a Running Pod with 0/1 under READY, read the "Readiness probe failed" event.

  Read more: [Liveness, readiness and startup probes](https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/)
