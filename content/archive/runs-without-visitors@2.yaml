apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: runs-without-visitors
  title: "The new pod has been running for an hour, and nobody visits it."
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
steps:
- name: repair
  text: |
    The pod is called **{app}**. Find out why it is not ready, and what would make it so.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, status: {containerStatuses: [{ready: true}]}}
    hold: 2s
    text: "{app} is ready"
    why: It runs, but is not ready.
  hints:
  - {after: 60s, text: "Two questions are asked of it again and again. Which one does it answer with no? `kubectl describe pod {app}`{run}"}
  - {after: 150s, text: "The readiness probe looks for the file /etc/{map.name}/{map.key}. It comes from the ConfigMap {map.name}, which does not exist: make it, with a key {map.key}. The pod sees it within a minute or so."}
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}}, atLeast: 0, atMost: 0}
    text: The pod is gone. It had no owner, so nobody makes it anew.
  solution: ["kubectl create configmap {map.name} --from-literal={map.key}=yes"]
  wrong:
  - {run: "kubectl delete pod {app} --wait=false --grace-period=1", failed: true}
next: |
  A failed liveness probe starts the container anew. A failed readiness probe only keeps requests away.
