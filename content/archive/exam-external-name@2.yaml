apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-external-name, title: Give Services stable DNS names, minutes: 5}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [media, travel]
  app: [geo, tax]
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
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: {app}, namespace: {ns}}
  spec:
    selector: {app: {app}}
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
    Applications in the namespace `default` expect to reach `http://{app}/`, but that Service runs in the namespace `{ns}`.

    - In `default`, create a Service named `{app}` that is only a DNS alias for the Service in `{ns}`.
    - In `{ns}`, create the Service `{app}-pods` on port 80. Its DNS name resolves to the IP addresses of the `{app}` Pods themselves.
  hideDiagnosis: true
  checks:
  - text: The alias is an ExternalName Service for the Service in {ns}
    expect:
      apiVersion: v1
      kind: Service
      metadata: {name: '{app}', namespace: default}
      spec: {type: ExternalName, externalName: '{app}.{ns}.svc.cluster.local'}
  - text: The short name works from the namespace default
    request: {get: 'http://{app}/'}
  - text: '{app}-pods is headless and selects the Pods'
    expect:
      apiVersion: v1
      kind: Service
      metadata: {name: '{app}-pods', namespace: '{ns}'}
      spec:
        clusterIP: None
        selector:
          $pods: {$atLeast: 2, $every: {metadata: {labels: {app: '{app}'}}}}
        ports: {$exactly: [{port: 80, protocol: TCP}]}
  solution:
  - kubectl create service externalname {app} -n default --external-name={app}.{ns}.svc.cluster.local
  - kubectl expose deployment {app} -n {ns} --name={app}-pods --port=80 --cluster-ip=None
  alternatives:
  - - kubectl create service externalname {app} -n default --external-name={app}.{ns}.svc.cluster.local.
    - kubectl expose deployment {app} -n {ns} --name={app}-pods --port=80 --cluster-ip=None
  wrong:
  - run: |
      kubectl create service externalname {app} -n default --external-name={app}-pods.{ns}.svc.cluster.local
      kubectl expose deployment {app} -n {ns} --name={app}-pods --port=80 --cluster-ip=None
    rejected: true
next: |
  For an ExternalName Service, cluster DNS returns a CNAME record, so the target must be a fully qualified name. For a
  headless Service, it returns the IP addresses of the ready Pods.
