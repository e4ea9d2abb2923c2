apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: moved-client
  title: "We moved the client to the namespace shop. Since then it cannot find web."
  minutes: 5
  concepts: [DNS, Namespace]
opens: 70s
view: {diagram: cluster}
steps:
- name: repair
  text: |
    It asks for `http://web/`, and that cannot be changed. Let the name lead to the Service **web** in default.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: client, namespace: shop}, status: {containerStatuses: [{ready: true}]}}
    hold: 10s
    text: The client finds web and stays up
    why: It does not run.
  hints:
  - {after: 60s, text: "What did it say last? `kubectl logs client -n shop --previous`{run}. A short name is looked for in the asking pod's own namespace."}
  - {after: 150s, text: "A Service of type ExternalName is another name for something: `kubectl create service externalname --help`{run}. The full name of the other one is web.default.svc.cluster.local."}
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {type: ClusterIP}}}
    text: The name leads somewhere now, but a Service finds pods of its own namespace only, and there are none of web.
  solution: [kubectl create service externalname web -n shop --external-name=web.default.svc.cluster.local]
  wrong:
  - {run: "kubectl create service clusterip web -n shop --tcp=80", hint: The name leads}
next: |
  `web.default` works from everywhere in the cluster, `web` only from its own namespace.
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- at: 20s
  run: |-
    kubectl run client -n shop --image=busybox:1.36 --command -- sh -c 'while wget -q -O /dev/null http://web/; do sleep 1; done; exit 1'
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: shop
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
