apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: namespace
  title: "Putting it all together: a DEV environment"
  minutes: 9
  concepts: [Namespace, ResourceQuota, Ingress]
cluster: {nodes: 3, provider: none, addons: [dns, ingress]}
seed: 17
outside:
- {name: shop.example, address: 172.18.0.11}
- {name: dev.shop.example, address: 172.18.0.11}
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
    namespace: shop
  spec:
    replicas: 3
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
    namespace: shop
  spec:
    selector: {app: web}
    ports:
    - port: 80
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: web
    namespace: shop
  spec:
    ingressClassName: nginx
    rules:
    - host: shop.example
      http:
        paths:
        - path: /
          pathType: Prefix
          backend: {service: {name: web, port: {number: 80}}}
view: {diagram: namespace, focus: namespace/shop}
steps:
- name: create
  text: |
    # A room of its own

    The shop runs in the namespace shop. You want to try new versions without touching it. A **namespace** is a room in
    the same cluster: names in it do not collide with those in other rooms.

    - `kubectl create namespace shop-dev`{run}

    What you try must not take the place of the real shop. A **quota** says how much a namespace may have:

    - `kubectl create quota room --hard=pods=4 -n shop-dev`{run}
  predict: {ask: "Leave out -n shop-dev. In which namespace is the quota then? Select it.", pick: namespace, answer: default}
  checks:
  - expect: {apiVersion: v1, kind: ResourceQuota, metadata: {namespace: shop-dev}, spec: {hard: {pods: "4"}}}
    text: shop-dev may have four pods
    why: There is no such quota in shop-dev.
  hints:
  - when: {expect: {apiVersion: v1, kind: ResourceQuota, metadata: {namespace: default}}}
    text: "This quota is in the namespace default. Make it again, with `-n shop-dev`."
  - {after: 60s, text: "First `kubectl create namespace shop-dev`{run}, then `kubectl create quota room --hard=pods=4 -n shop-dev`{run}"}
  solution:
  - kubectl create namespace shop-dev
  - kubectl create quota room --hard=pods=4 -n shop-dev
  wrong:
  - {run: kubectl create quota room --hard=pods=4, hint: This quota}
- name: app
  text: |
    # The same names again

    Build the shop there, with a newer image. The Deployment and the Service may be called web again:

    - `kubectl create deployment web --image=nginx:1.28 --replicas=2 -n shop-dev`{run}
    - `kubectl expose deployment web --port=80 -n shop-dev`{run}

    If something seems to have vanished, it is often in another room. This line looks into all of them:

    - `kubectl get deployments -A`{run}
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop-dev}, status: {readyReplicas: 2}}
    text: Two pods of web run in shop-dev
    why: "{readyReplicas} of 2 are ready."
  - expect: {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop-dev}}
    text: A Service leads to them
    why: There is no Service web in shop-dev.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: default}}}
    text: "This Deployment is in the namespace default. Make it again, with `-n shop-dev`."
  - {after: 60s, text: "Run the first two lines above."}
  solution:
  - kubectl create deployment web --image=nginx:1.28 --replicas=2 -n shop-dev
  - kubectl expose deployment web --port=80 -n shop-dev
  wrong:
  - {run: kubectl create deployment web --image=nginx:1.28 --replicas=2, hint: This Deployment}
- name: entrance
  text: |
    # Share the entrance

    One ingress controller serves the whole cluster. It reads the rules of every namespace. Add one for a second
    address:

    - `kubectl create ingress web --class=nginx --rule="dev.shop.example/*=web:80" -n shop-dev`{run}
    - `curl http://dev.shop.example/`{run}
  checks:
  - request: {get: "http://dev.shop.example/", from: outside, times: 2}
    text: dev.shop.example answers
    why: Nobody serves it yet.
  - request: {get: "http://shop.example/", from: outside, times: 2}
    keep: true
    text: shop.example answers
  hints:
  - {after: 60s, text: "`kubectl create ingress web --class=nginx --rule=\"dev.shop.example/*=web:80\" -n shop-dev`{run}"}
  solution: ["kubectl create ingress web --class=nginx --rule=\"dev.shop.example/*=web:80\" -n shop-dev"]
  quiz:
    ask: The Ingress in shop-dev names the Service web. Which one does it reach?
    options:
    - It reaches the one in shop-dev. An Ingress leads to Services of its own namespace.
    - It reaches the older one.
    - It reaches both in turn.
    answer: 0
- name: full
  text: |
    # Reach the limit

    - `kubectl scale deployment web --replicas=6 -n shop-dev`{run}

    The command succeeds, but two pods are missing. The reason stands at the one who makes the pods, and that is the
    ReplicaSet:

    - `kubectl describe replicaset -n shop-dev`{run}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop-dev}
      spec: {replicas: 6}
      status: {readyReplicas: 4, conditions: [{type: ReplicaFailure, status: "True"}]}
    hold: 2s
    text: Four of six pods run, the others are refused
    why: "{spec.replicas} are asked for, {readyReplicas} are ready."
  hints:
  - {after: 60s, text: "`kubectl scale deployment web --replicas=6 -n shop-dev`{run}"}
  solution: [kubectl scale deployment web --replicas=6 -n shop-dev]
- name: room
  text: |
    # Make room, or ask for less

    Choose one. Raise the quota:

    - `kubectl patch quota room -n shop-dev -p '{"spec":{"hard":{"pods":"8"}}}'`{run}

    Or be content with four pods:

    - `kubectl scale deployment web --replicas=4 -n shop-dev`{run}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop-dev}
      status: {conditions: [{type: ReplicaFailure, status: "True"}]}
    atLeast: 0
    atMost: 0
    hold: 2s
    text: No pod of web is refused any more
    why: Pods are still refused.
  hints:
  - when: {expect: {apiVersion: v1, kind: ResourceQuota, metadata: {namespace: shop-dev}, spec: {hard: {pods: "8"}}}}
    text: The ReplicaSet tries again after a pause, which has grown longer. Let time pass faster.
  - {after: 60s, text: One of the two lines is enough.}
  solution: ["kubectl patch quota room -n shop-dev -p '{\"spec\":{\"hard\":{\"pods\":\"8\"}}}'"]
- name: clear
  text: |
    # Clear it away

    The trial is over. Delete the room, and everything in it goes:

    - `kubectl delete namespace shop-dev`{run}
    - `curl http://shop.example/`{run}
  checks:
  - expect: {apiVersion: v1, kind: Namespace, metadata: {name: shop-dev}}
    atLeast: 0
    atMost: 0
    text: shop-dev is gone
    why: It is still there.
  - request: {get: "http://shop.example/", from: outside, times: 2}
    keep: true
    text: shop.example answers
  hints:
  - {after: 60s, text: "`kubectl delete namespace shop-dev`{run}"}
  solution: [kubectl delete namespace shop-dev]
  quiz:
    ask: Which of these is still there?
    options:
    - The Service web of the trial is still there.
    - The ingress controller is still there.
    - The quota is still there.
    answer: 1
next: "Rooms have no locks: pods of one namespace reach those of another until a NetworkPolicy says no. Open the diagram **Who reaches whom**."
