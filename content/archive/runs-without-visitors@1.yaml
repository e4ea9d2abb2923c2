apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: runs-without-visitors
  title: "The new pod has been running for an hour, and nobody visits it."
  minutes: 5
  concepts: [Pod, probes]
opens: 30s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    The pod is called **web**. Find out why it is not ready, and what would make it so.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web}, status: {containerStatuses: [{ready: true}]}}
    hold: 2s
    text: web is ready
    why: It runs, but is not ready.
  hints:
  - {after: 60s, text: "Two questions are asked of it again and again. Which one does it answer with no? `kubectl describe pod web`{run}"}
  - {after: 150s, text: "The readiness probe looks for the file /etc/switches/open. It comes from the ConfigMap switches, which does not exist: make it, with a key open. The pod sees it within a minute or so."}
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: web}}, atLeast: 0, atMost: 0}
    text: The pod is gone. It had no owner, so nobody makes it anew.
  solution: [kubectl create configmap switches --from-literal=open=yes]
  wrong:
  - {run: kubectl delete pod web --wait=false --grace-period=1, failed: true}
next: |
  A failed liveness probe starts the container anew. A failed readiness probe only keeps requests away.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: web
  spec:
    containers:
    - name: nginx
      image: nginx:1.27
      livenessProbe:
        tcpSocket: {port: 80}
        periodSeconds: 5
      readinessProbe:
        exec: {command: [cat, /etc/switches/open]}
        periodSeconds: 5
      volumeMounts:
      - {name: switches, mountPath: /etc/switches}
    volumes:
    - name: switches
      configMap: {name: switches, optional: true}
