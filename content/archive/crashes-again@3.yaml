apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: crashes-again
  title: "The api crashes again and again. I have restarted it twice."
  minutes: 5
  concepts: [Pod, logs]
opens: 66s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  needs: [{name: db, port: 5432}, {name: cache, port: 6379}, {name: queue, port: 5672}]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: settings
  data:
    level: info
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: {app}
    labels: {app: {app}}
  spec:
    terminationGracePeriodSeconds: 1
    initContainers:
    - name: migrate
      image: busybox:1.36
      command: [sh, -c, "sleep 5"]
    - name: log-shipper
      image: busybox:1.36
      restartPolicy: Always
      command: [sh, -c, "sleep 100000"]
      volumeMounts:
      - {name: logs, mountPath: /logs}
    containers:
    - name: api
      image: busybox:1.36
      command:
      - sh
      - -c
      - |
        touch /tmp/up
        sleep 3
        nslookup {needs.name}.default.svc.cluster.local || rm /tmp/up
        sleep 100000
      livenessProbe: &up
        exec: {command: [cat, /tmp/up]}
        initialDelaySeconds: 1
        periodSeconds: 2
      readinessProbe: *up
      volumeMounts:
      - {name: logs, mountPath: /logs}
      - {name: settings, mountPath: /settings}
    volumes:
    - name: logs
      emptyDir: {}
    - name: settings
      configMap: {name: settings}
steps:
- name: repair
  text: |
    The pod is called **{app}**, its container **api**. Find out what it lacks, and give it that.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, status: {containerStatuses: [{name: api, ready: true}]}}
    hold: 15s
    text: api runs and stays up
    why: It does not run.
  hints:
  - {after: 60s, text: "CrashLoopBackOff is what Kubernetes does about it, not the cause. The cause is in the last words of the container: `kubectl logs {app} -c api --previous`{run}"}
  - {after: 150s, text: "It looks for the name {needs.name}, and no Service is called so: `kubectl create service clusterip {needs.name} --tcp={needs.port}`"}
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}}, atLeast: 0, atMost: 0}
    text: The pod is gone. It had no owner, so nobody makes it anew.
  solution: ["kubectl create service clusterip {needs.name} --tcp={needs.port}"]
  wrong:
  - {run: "kubectl delete pod {app} --wait=false", failed: true}
next: |
  An empty log belongs to the container that has just started; `--previous` shows the one that crashed.
