apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: moved-client
  title: "We moved the client to its own namespace, and now it fails with \"bad address\"."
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
symptom:
- script: (kubectl logs client -n {space}; kubectl logs client -n {space} --previous) 2>&1 | grep -q 'bad address'
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The Pod `client` in the namespace `{space}` calls `http://{app}/`, and you can't change that URL.
    Make it reach the Service `{app}` in the namespace `default`.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: client, namespace: "{space}"}, status: {containerStatuses: [{ready: true}]}}
    hold: 10s
    text: "The client reaches {app} and keeps running"
    why: The client isn't running. After a fix, its next restart can take a few minutes.
  - request: {get: "http://{app}/", from: "{space}/client"}
    text: http://{app}/ works in the namespace {space}
    why: The request fails.
  - expect: {apiVersion: v1, kind: Pod, metadata: {namespace: "{space}"}, spec: {containers: [{image: {$matches: nginx}}]}}
    atLeast: 0
    atMost: 0
    keep: true
    text: "{app} runs only in the namespace default"
    why: The client should reach the existing Pods, not a copy.
  hints:
  - {after: 60s, text: "In which namespace does DNS look up a short name such as `{app}`?"}
  - {after: 120s, text: "Read `kubectl logs client -n {space} --previous`{run}, then see where the Service is with `kubectl get services -A`{run}."}
  - {after: 180s, text: "Create a Service `{app}` of type ExternalName in `{space}`, with `externalName: {app}.default.svc.cluster.local`: `kubectl create service externalname --help`{run}"}
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: "{app}", namespace: "{space}"}, spec: {type: ClusterIP}}}
    text: "The name resolves now, but a selector matches Pods only in the Service's own namespace."
  solution: ["kubectl create service externalname {app} -n {space} --external-name={app}.default.svc.cluster.local"]
  alternatives:
  - - apply: |
        apiVersion: v1
        kind: Service
        metadata: {name: {app}, namespace: {space}}
        spec: {type: ExternalName, externalName: {app}.default.svc.cluster.local.}
  wrong:
  - {run: "kubectl create service clusterip {app} -n {space} --tcp=80", hint: The name resolves}
  - run: kubectl create deployment {app} -n {space} --image=nginx:1.27 && kubectl expose deployment {app} -n {space} --port=80
    rejected: true
next: |
  **Cause:** a short Service name resolves only in the client's own namespace. From `{space}`, the name is `{app}.default` or
  `{app}.default.svc.cluster.local`. If you can't change the client, an ExternalName Service provides a DNS alias.

  **How to find it:** "bad address" and "no such host" are DNS errors. Compare the namespaces of the client and the Service.

  Read more: [DNS for Services and Pods](https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/)
