apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-probes, title: Add readiness and liveness probes, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [atlas, delta]
  app: [portal, gallery]
  period: [5, 15]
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
  metadata: {name: {app}, namespace: {ns}}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
steps:
- name: task
  text: |
    Add two probes to the container of the Deployment `{app}` in the namespace `{ns}`, and let the rollout finish.

    - A readiness probe sends an HTTP GET request for `/` to port 80 every {period} seconds.
    - A liveness probe opens a TCP connection to port 80, after an initial delay of 20 seconds.
  hideDiagnosis: true
  checks:
  - text: The readiness probe is configured
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - readinessProbe:
                httpGet: {path: /, port: 80, scheme: HTTP}
                periodSeconds: '{period}'
  - text: The liveness probe is configured
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - livenessProbe:
                tcpSocket: {port: 80}
                initialDelaySeconds: 20
  - text: Two Pods with both probes are ready
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - image: nginx:1.27
              readinessProbe: {$not: null}
              livenessProbe: {$not: null}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app}, namespace: {ns}}
      spec:
        replicas: 2
        selector:
          matchLabels: {app: {app}}
        template:
          metadata:
            labels: {app: {app}}
          spec:
            containers:
            - name: app
              image: nginx:1.27
              readinessProbe:
                httpGet: {path: /, port: 80}
                periodSeconds: {period}
              livenessProbe:
                tcpSocket: {port: 80}
                initialDelaySeconds: 20
  alternatives:
  - - apply: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: {app}, namespace: {ns}}
        spec:
          replicas: 2
          selector:
            matchLabels: {app: {app}}
          template:
            metadata:
              labels: {app: {app}}
            spec:
              containers:
              - name: app
                image: nginx:1.27
                ports:
                - {name: http, containerPort: 80}
                readinessProbe:
                  httpGet: {path: /, port: http}
                  periodSeconds: {period}
                livenessProbe:
                  tcpSocket: {port: http}
                  initialDelaySeconds: 20
  wrong:
  - run: kubectl patch deployment {app} -n {ns} --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/livenessProbe/initialDelaySeconds","value":2}]'
    afterSolution: true
    rejected: true
next: |
  A failing readiness probe stops Services from routing to the Pod. A failing liveness probe makes the kubelet restart the
  container.
