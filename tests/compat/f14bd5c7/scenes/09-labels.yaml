apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: labels, title: Labels and selectors, minutes: 3}
cluster: {nodes: 2, provider: none, addons: [dns]}
view: {diagram: labels, focus: service/web}
manifests: |
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec:
    selector: {app: web}
    ports: [{port: 80}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: web-a, labels: {app: web}}
  spec:
    containers: [{name: web, image: "nginx:1.27"}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: web-b, labels: {app: web}}
  spec:
    containers: [{name: web, image: "nginx:1.27"}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: web-c, labels: {app: web}}
  spec:
    containers: [{name: web, image: "nginx:1.27"}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: db, labels: {app: db}}
  spec:
    containers: [{name: db, image: "redis:7"}]
  ---
  # In its own namespace, the client isn't drawn among the Pods.
  apiVersion: v1
  kind: Namespace
  metadata: {name: clients}
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: client, namespace: clients}
  spec:
    containers:
    - name: client
      image: busybox:1.36
      command: [sh, -c, "while true; do wget -q -T 1 -O /dev/null http://web.default/; sleep 0.5; done"]
scene:
  group: Concepts
  notes: |
    A label is a key-value pair on an object, and a selector is a query for labels.

    This Service names no Pods. Its selector asks for every Pod in its namespace with the label
    `app=web`, and the control plane keeps that list current in an EndpointSlice. A selector that matches
    nothing is valid, so the API server accepts a typo, and you notice it only when clients can't
    connect.

    A ReplicaSet finds its Pods with a selector too. A Pod that loses the label keeps running, and the
    ReplicaSet creates another. The Pods here have no ReplicaSet, so nothing replaces web-c.
  question: I'll remove the label from web-c. What happens to the Pod, and what happens to its traffic?
  answer: The Pod keeps running, but the Service no longer selects it, so it gets no new connections.
  docs: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
  steps:
  - name: Match
    text: The Service selects every Pod that has the label app=web.
    timeline:
    - {at: 1s, run: "kubectl get service web -o jsonpath='{.spec.selector}'"}
    duration: 3s
    checks:
    - script: kubectl get endpointslices -o jsonpath='{..targetRef.name}' | tr ' ' '\n' | sort | xargs
      output: web-a web-b web-c
    - request: {get: "http://web.default/", from: clients/client, times: 30, distinctPods: 3}
  - name: Unlabel
    text: Without its label, web-c keeps running but leaves the Service.
    timeline:
    - {at: 1s, run: kubectl label pod web-c app-}
    duration: 4s
    checks:
    - expect: {kind: Pod, metadata: {name: web-c, labels: {app: null}}, status: {phase: Running}}
    - script: kubectl get endpointslices -o jsonpath='{..targetRef.name}' | tr ' ' '\n' | sort | xargs
      output: web-a web-b
  - name: Relabel
    text: With the label back, web-c gets requests again.
    timeline:
    - {at: 1s, run: kubectl label pod web-c app=web}
    duration: 4s
    checks:
    - request: {get: "http://web.default/", from: clients/client, times: 30, distinctPods: 3}
  - name: Typo
    failure: true
    text: The selector app=wbe matches no Pod, so the Service has no endpoints.
    timeline:
    - {at: 1s, run: kubectl set selector service web app=wbe}
    duration: 4s
    checks:
    - script: test -z "$(kubectl get pods -l app=wbe -o name)"
    - script: kubectl exec -n clients client -- wget -q -T 1 -O- http://web.default/ 2>&1 | grep -c 'Connection refused'
    - script: test -z "$(kubectl get endpointslices -o jsonpath='{..targetRef.name}')"
