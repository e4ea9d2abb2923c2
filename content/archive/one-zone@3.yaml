apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: one-zone
  title: "We run three replicas to be safe. One zone failed, and the whole site is down."
  minutes: 7
  concepts: [scheduler, Node, Deployment]
opens: 2m
view: {diagram: cluster}
variants:
  app: [web, shop, blog]
  lost:
  - {node: node-1, zone: zone-a, other: node-3}
  - {node: node-3, zone: zone-c, other: node-1}
  pin:
  - "topology.kubernetes.io/zone: {lost.zone}"
  - "kubernetes.io/hostname: {lost.node}"
cluster: {nodes: 3, zones: [zone-a, zone-b, zone-c], provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 35s, fail: {node: "{lost.node}"}}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 3
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        nodeSelector:
          {pin}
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
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: client
  spec:
    replicas: 1
    selector:
      matchLabels: {app: client}
    template:
      metadata:
        labels: {app: client}
      spec:
        terminationGracePeriodSeconds: 2
        nodeSelector:
          kubernetes.io/hostname: node-2
        containers:
        - name: client
          image: busybox:1.36
          command: [sh, -c, "sleep 100000"]
symptom:
- expect: {apiVersion: v1, kind: Node, metadata: {labels: {topology.kubernetes.io/zone: "{lost.zone}"}}, status: {conditions: [{type: Ready, status: Unknown}]}}
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {unavailableReplicas: 3}}
- script: kubectl exec deploy/client -- wget -q -T 2 -O /dev/null http://{app}/ 2>&1 | grep -qi refused
steps:
- name: repair
  hideDiagnosis: true
  text: |
    `{lost.zone}` will be down for hours. Bring `http://{app}/` back without it, in a way that survives the loss of another zone.
    You can test from the `client` Pod: `kubectl exec deploy/client -- wget -T 2 -O - http://{app}/`{run}
  checks:
  - request: {get: "http://{app}/", from: app=client, times: 4}
    text: The site responds
    why: "{good} of {times} requests succeeded."
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: "{app}"}}, spec: {nodeName: node-2}, status: {containerStatuses: [{ready: true}]}}
    hold: 5s
    text: A {app} Pod is ready in zone-b
    why: There is none.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: "{app}"}}, spec: {nodeName: "{lost.other}"}, status: {containerStatuses: [{ready: true}]}}
    hold: 5s
    text: A {app} Pod is ready in the other healthy zone
    why: There is none.
  - all:
    - expect:
        apiVersion: v1
        kind: Pod
        metadata: {labels: {app: "{app}"}, ownerReferences: [{kind: ReplicaSet}], deletionTimestamp: null}
        spec: {nodeName: node-2}
    - expect:
        apiVersion: v1
        kind: Pod
        metadata: {labels: {app: "{app}"}, ownerReferences: [{kind: ReplicaSet}], deletionTimestamp: null}
        spec: {nodeName: "{lost.other}"}
    text: A Deployment manages the Pods in both zones
    why: Each zone needs a Pod that is replaced when it's lost.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "{app}"}
      spec:
        template:
          spec:
            nodeSelector: {$anyOf: [{topology.kubernetes.io/zone: "{lost.zone}"}, {kubernetes.io/hostname: "{lost.node}"}]}
    atLeast: 0
    atMost: 0
    text: The cause is fixed, not just bypassed
    why: Whatever put every replica in one zone is still there.
  hints:
  - {after: 60s, text: "Two zones are healthy. Why isn't there a `{app}` Pod in either of them?"}
  - {after: 120s, text: "Compare `kubectl get pods -o wide`{run} with `kubectl get nodes -L topology.kubernetes.io/zone`{run}, then read the Pod template in `kubectl get deployment {app} -o yaml`{run}."}
  - {after: 180s, text: "The `nodeSelector` requires `{pin}`. Remove it, and add `topologySpreadConstraints` with the `topologyKey` `topology.kubernetes.io/zone` and `nodeTaintsPolicy: Honor`, so that the failed zone doesn't count: `kubectl edit deployment {app}`{run}"}
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: "{app}"}}, status: {conditions: [{type: PodScheduled, status: "False"}]}}}
    text: A new Pod is Pending because the scheduler can't find a node for it. `kubectl get events`{run} gives the reason.
  solution:
  - |-
    kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"nodeSelector":null,"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"DoNotSchedule","nodeTaintsPolicy":"Honor","labelSelector":{"matchLabels":{"app":"{app}"}}}]}}}}'
  alternatives:
  - - kubectl patch deployment {app} -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
  wrong:
  - {run: "kubectl scale deployment {app} --replicas=6", hint: A new Pod is Pending}
  - run: |-
      kubectl label nodes node-2 {lost.other} topology.kubernetes.io/zone={lost.zone} kubernetes.io/hostname={lost.node} --overwrite
      kubectl delete pods -l app={app} --wait=false
    rejected: true
next: |
  **Cause:** a `nodeSelector` put every replica in `{lost.zone}`, and kept replacements out of the other zones. By default the scheduler only prefers
  to spread replicas. A topology spread constraint can require it, and `nodeTaintsPolicy: Honor` makes it ignore zones whose nodes are unreachable.

  **How to find it:** `kubectl get pods -o wide` shows the same node for every replica. You can check that before an outage.

  Read more: [Pod topology spread constraints](https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/)
