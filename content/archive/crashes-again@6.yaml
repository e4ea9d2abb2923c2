apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: crashes-again
  title: "The api container restarts again and again, and never stays ready."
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
symptom:
- script: test "$(kubectl get pod {app} -o jsonpath='{.status.containerStatuses[0].restartCount}')" -ge 2
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The container `api` runs in the Pod `{app}`. Find out what it's missing, and provide that. Don't delete the Pod.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}, status: {containerStatuses: [{name: api, ready: true}]}}
    hold: 15s
    text: The api container stays ready
    why: The container isn't ready.
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}", $original: true}}
    keep: true
    text: The Pod {app} hasn't been deleted
    why: The original Pod is gone. Reset the step to get it back.
  - script: kubectl exec -n default {app} -c log-shipper -- nslookup {needs.name}.default.svc.cluster.local
    text: The fix survives a restart of the container
    why: A new container would fail in the same way.
  hints:
  - {after: 60s, text: "CrashLoopBackOff only means that the kubelet is waiting to restart the container. What happened just before the last restart?"}
  - {after: 120s, text: "Read the events in `kubectl describe pod {app}`{run} and the previous container's logs: `kubectl logs {app} -c api --previous`{run}"}
  - {after: 180s, text: "The application looks up `{needs.name}` in DNS, and no Service has that name: `kubectl create service clusterip {needs.name} --tcp={needs.port}`"}
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: "{app}"}}, atLeast: 0, atMost: 0}
    text: The Pod is gone. No controller manages it, so it won't be recreated.
  solution: ["kubectl create service clusterip {needs.name} --tcp={needs.port}"]
  alternatives:
  - ["kubectl expose pod {app} --name={needs.name} --port={needs.port} --selector=app={needs.name}"]
  wrong:
  - {run: "kubectl delete pod {app} --wait=false", failed: true}
  - run: until kubectl exec {app} -c api -- sh -c 'while true; do touch /tmp/up; sleep 1; done > /dev/null 2>&1 &'; do sleep 1; done
    rejected: true
next: |
  **Cause:** the application couldn't resolve the Service `{needs.name}`, so its liveness probe failed and the kubelet restarted it. Here
  the DNS name is enough. A real application would also need Pods behind that Service.

  **How to find it:** the events say why a container was restarted, and `kubectl logs --previous` shows what it printed before that.

  Read more: [Debug running Pods](https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/)
