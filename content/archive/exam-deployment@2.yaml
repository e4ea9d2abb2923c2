apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-deployment, title: Create and expose a Deployment, minutes: 4}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [retail, billing]
  app:
  - {name: menu, count: 3}
  - {name: tickets, count: 2}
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
    In the namespace `{ns}`, create the Deployment `{app.name}` with {app.count} replicas of `nginx:1.27`.

    Expose it inside the cluster with a Service of the same name, which listens on port 8080 and forwards to port 80 of the
    Pods.
  hideDiagnosis: true
  checks:
  - text: '{app.count} replicas of nginx:1.27 are ready'
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - {image: 'nginx:1.27'}
      status: {replicas: '{app.count}', updatedReplicas: '{app.count}', readyReplicas: '{app.count}'}
  - text: The ClusterIP Service forwards port 8080 to port 80 of the Pods
    expect:
      apiVersion: v1
      kind: Service
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        type: ClusterIP
        ports: {$exactly: [{port: 8080, targetPort: 80, protocol: TCP}]}
        clusterIP: {$not: None}
        selector: {$pods: {$atLeast: '{app.count}'}}
  - text: The Service answers on port 8080
    request: {get: 'http://{app.name}.{ns}:8080/'}
  solution:
  - kubectl create deployment {app.name} -n {ns} --image=nginx:1.27 --replicas={app.count}
  - kubectl expose deployment {app.name} -n {ns} --port=8080 --target-port=80
  alternatives:
  - - apply: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: {app.name}, namespace: {ns}}
        spec:
          replicas: {app.count}
          selector:
            matchLabels: {run: {app.name}}
          template:
            metadata:
              labels: {run: {app.name}}
            spec:
              containers:
              - name: app
                image: nginx:1.27
                ports:
                - {name: http, containerPort: 80}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: {app.name}, namespace: {ns}}
        spec:
          selector: {run: {app.name}}
          ports:
          - {port: 8080, targetPort: http}
  wrong:
  - run: |
      kubectl create deployment {app.name} -n {ns} --image=nginx:1.27 --replicas={app.count}
      kubectl expose deployment {app.name} -n {ns} --type=NodePort --port=8080 --target-port=80
    rejected: true
next: |
  `kubectl expose` copies the Deployment's selector into a new Service. Clients connect to `port`, and the Pods listen on
  `targetPort`.
