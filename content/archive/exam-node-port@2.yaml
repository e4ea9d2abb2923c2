apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-node-port, title: Expose a Deployment on a node port, minutes: 4}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [orchard, meadow]
  app:
  - {name: kiosk, port: 30110}
  - {name: signage, port: 31420}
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
  metadata: {name: {app.name}, namespace: {ns}}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: {app.name}}
    template:
      metadata:
        labels: {app: {app.name}}
      spec:
        containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: ['-listen=:5678', -text=ok]
          ports:
          - {containerPort: 5678}
steps:
- name: task
  text: |
    Expose the Deployment `{app.name}` in the namespace `{ns}` outside the cluster, with a Service of the same name.

    The Service listens on port 80, and on port {app.port} of every node. Find out which port the container listens on.
  hideDiagnosis: true
  checks:
  - text: The Service has the type and ports
    expect:
      apiVersion: v1
      kind: Service
      metadata: {name: '{app.name}', namespace: '{ns}'}
      spec:
        type: NodePort
        ports:
          $exactly:
          - {port: 80, nodePort: '{app.port}', protocol: TCP}
        selector:
          $pods:
            $atLeast: 1
            $every:
              metadata:
                labels: {app: '{app.name}'}
  - text: The node port answers from outside the cluster
    request: {get: 'http://172.18.0.11:{app.port}/', from: outside}
  solution:
  - apply: |
      apiVersion: v1
      kind: Service
      metadata: {name: {app.name}, namespace: {ns}}
      spec:
        selector: {app: {app.name}}
        ports:
        - {port: 80, targetPort: 5678, nodePort: {app.port}}
        type: NodePort
  alternatives:
  - ['kubectl create service nodeport {app.name} -n {ns} --tcp=80:5678 --node-port={app.port}']
  wrong:
  - apply: |
      apiVersion: v1
      kind: Service
      metadata: {name: {app.name}, namespace: {ns}}
      spec:
        selector: {app: {app.name}}
        ports:
        - {port: 80, targetPort: 80, nodePort: {app.port}}
        type: NodePort
    rejected: true
next: |
  A NodePort Service has three ports: `nodePort` on the nodes, `port` on its cluster IP and `targetPort` on the Pods. If
  you don't set `nodePort`, the API server picks a free one.
