apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-fix-readiness, title: Fix Pods that never become ready, minutes: 4}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [atlas, delta]
  probe:
  - {path: /healthz, port: 80}
  - {path: /, port: 8080}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: frontdesk, namespace: {ns}}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: frontdesk}
    template:
      metadata:
        labels: {app: frontdesk}
      spec:
        containers:
        - name: app
          image: nginx:1.27
          readinessProbe:
            httpGet: {path: {probe.path}, port: {probe.port}}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: frontdesk, namespace: {ns}}
  spec:
    selector: {app: frontdesk}
    ports:
    - {port: 80}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
    namespace: default
    labels: {app: client}
  spec:
    containers:
    - name: app
      image: busybox:1.36
      command: [sleep, '86400']
steps:
- name: task
  text: |
    The Pods of the Deployment `frontdesk` in the namespace `{ns}` are running, but its Service doesn't answer.

    Fix the cause. The Pods must keep an HTTP readiness probe, and the Service must route only to ready Pods.
  hideDiagnosis: true
  checks:
  - text: frontdesk has 2 ready, up-to-date replicas
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: frontdesk, namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - {image: 'nginx:1.27'}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
    afterReplacingPods: {namespace: '{ns}'}
  - text: The Service answers
    request: {get: 'http://frontdesk.{ns}/', times: 2}
  - text: The Pods keep an HTTP readiness probe
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: frontdesk, namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - readinessProbe:
                httpGet: {scheme: HTTP}
    keep: true
  - text: The Service routes only to ready Pods
    expect:
      apiVersion: v1
      kind: Service
      metadata: {name: frontdesk, namespace: '{ns}'}
      spec: {publishNotReadyAddresses: true}
    atLeast: 0
    atMost: 0
    keep: true
  solution:
  - kubectl get events -n {ns} --field-selector reason=Unhealthy
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: frontdesk, namespace: {ns}}
      spec:
        replicas: 2
        selector:
          matchLabels: {app: frontdesk}
        template:
          metadata:
            labels: {app: frontdesk}
          spec:
            containers:
            - name: app
              image: nginx:1.27
              readinessProbe:
                httpGet: {path: /, port: 80}
  wrong:
  - run: kubectl patch deployment frontdesk -n {ns} --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/readinessProbe","value":{"tcpSocket":{"port":80}}}]'
    rejected: true
next: |
  The Unhealthy events show what the probe requested and why it failed. This nginx serves `/` on port 80, and a Service
  doesn't route to Pods whose readiness probe fails.
