apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: moved-client
  title: "We moved the client to a namespace of its own. Since then it finds nobody."
  minutes: 5
  concepts: [DNS, Namespace]
opens: 70s
view: {diagram: cluster}
variants:
  app: [web, site, blog, wiki, news]
  space: [shop, sales, lab]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- at: 20s
  run: |-
    kubectl run client -n {space} --image=busybox:1.36 --command -- sh -c 'while wget -q -O /dev/null http://{app}/; do sleep 1; done; exit 1'
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: {space}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    selector: {app: {app}}
    ports:
    - port: 80
steps:
- name: repair
  text: |
    The client lives in **{space}** and asks for `http://{app}/`, which cannot be changed. Let the name lead to the Service
    **{app}** in default.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: client, namespace: "{space}"}, status: {containerStatuses: [{ready: true}]}}
    hold: 10s
    text: "The client finds {app} and stays up"
    why: It does not run.
  hints:
  - {after: 60s, text: "What did it say last? `kubectl logs client -n {space} --previous`{run}. A short name is looked for in the asking pod's own namespace."}
  - {after: 150s, text: "A Service of type ExternalName is another name for something: `kubectl create service externalname --help`{run}. The full name of the other one is {app}.default.svc.cluster.local."}
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: "{app}", namespace: "{space}"}, spec: {type: ClusterIP}}}
    text: "The name leads somewhere now, but a Service finds pods of its own namespace only, and there are none of {app}."
  solution: ["kubectl create service externalname {app} -n {space} --external-name={app}.default.svc.cluster.local"]
  wrong:
  - {run: "kubectl create service clusterip {app} -n {space} --tcp=80", hint: The name leads}
next: |
  `{app}.default` works from everywhere in the cluster, `{app}` only from its own namespace.
