apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: service
  title: "Services: ports, names and ways from outside"
  minutes: 8
  concepts: [Service, DNS, NodePort, LoadBalancer]
cluster: {nodes: 2, provider: digitalocean, addons: [dns]}
seed: 18
manifests: |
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
          ports:
          - containerPort: 80
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 8080
  ---
  apiVersion: v1
  kind: Namespace
  metadata:
    name: stock
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: api
    namespace: stock
  spec:
    selector:
      matchLabels: {app: api}
    template:
      metadata:
        labels: {app: api}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: api
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: api
    namespace: stock
  spec:
    selector: {app: api}
    ports:
    - port: 80
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: client
  spec:
    selector:
      matchLabels: {app: client}
    template:
      metadata:
        labels: {app: client}
      spec:
        terminationGracePeriodSeconds: 1
        containers:
        - name: client
          image: busybox:1.36
          command: [sh, -c, "while true; do wget -q -O /dev/null $API && touch /tmp/found || rm -f /tmp/found; sleep 2; done"]
          env:
          - {name: API, value: "http://api/"}
          readinessProbe:
            exec: {command: [cat, /tmp/found]}
            periodSeconds: 2
view: {diagram: service, focus: service/web}
steps:
- name: target
  text: |
    # Two doors

    A **Service** has a `port`: the door at which others knock. And it has a `targetPort`: the door of the pods, to
    which it leads. If the second is left out, it is the same as the first.

    The door of web is 8080, but nginx listens at 80. So nobody answers. Say where the door of the pods is:

    - `kubectl patch service web -p '{"spec":{"ports":[{"port":8080,"targetPort":80}]}}'`{run}
    - `curl http://web:8080/`{run}
  checks:
  - request: {get: "http://web:8080/", times: 3}
    text: Web answers at port 8080
    why: Nobody answers there yet.
  hints:
  - {after: 90s, text: "`kubectl patch service web -p '{\"spec\":{\"ports\":[{\"port\":8080,\"targetPort\":80}]}}'`{run}"}
  solution: ["kubectl patch service web -p '{\"spec\":{\"ports\":[{\"port\":8080,\"targetPort\":80}]}}'"]
  quiz:
    ask: The Deployment also names a containerPort. What would change without it?
    options:
    - The container would not listen.
    - Nothing would change. It tells people which port the program uses.
    - The Service would not find the pods.
    answer: 1
- name: name
  text: |
    # A name has a home

    Each Service has a name in the network. Pods of the same **namespace** use the short one, such as `web`. A namespace
    is a room for names. From another one, the room belongs to the name.

    The client asks for `http://api/`. But that Service is in the namespace stock:

    - `kubectl get services -A`{run}

    So the client does not find it, and is not ready. Give it the longer name:

    - `kubectl set env deployment/client API=http://api.stock/`{run}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: client}
      status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}
    hold: 2s
    text: The client reaches api
    why: It does not find api.
  hints:
  - {after: 60s, text: "`kubectl set env deployment/client API=http://api.stock/`{run}"}
  solution: ["kubectl set env deployment/client API=http://api.stock/"]
- name: node-port
  text: |
    # A door on every node

    So far only pods reach web. A Service of type **NodePort** opens a third door: the same port on every node.

    - `kubectl patch service web -p '{"spec":{"type":"NodePort","ports":[{"port":8080,"nodePort":30080}]}}'`{run}
    - `curl http://172.18.0.11:30080/`{run}

    172.18.0.11 is the address of node-1. This door works on every node, also on one that has no pod of web.
  checks:
  - request: {get: "http://172.18.0.11:30080/", from: outside, times: 3}
    text: Web answers at port 30080 of node-1
    why: Nobody answers there yet.
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: NodePort}}}
    text: "The type is right. Without a `nodePort` of yours the cluster picks one from 30000 on: `kubectl get service web`{run}. Set it to 30080."
  - {after: 60s, text: "`kubectl patch service web -p '{\"spec\":{\"type\":\"NodePort\",\"ports\":[{\"port\":8080,\"nodePort\":30080}]}}'`{run}"}
  solution: ["kubectl patch service web -p '{\"spec\":{\"type\":\"NodePort\",\"ports\":[{\"port\":8080,\"nodePort\":30080}]}}'"]
  wrong:
  - {run: "kubectl patch service web -p '{\"spec\":{\"type\":\"NodePort\"}}'", hint: The type is right}
- name: balancer
  text: |
    # One address for the world

    Nodes come and go, and nobody wants to type 30080. With the type **LoadBalancer** the cloud provider puts a machine
    in front of the nodes. Its address stays:

    - `kubectl patch service web -p '{"spec":{"type":"LoadBalancer"}}'`{run}
    - `kubectl get service web`{run}

    It takes a minute or two. Let time pass faster if you like.
  predict: {ask: "Which part will ask the provider for it? Select it.", pick: part, answer: cloud-controller-manager}
  checks:
  - expect:
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {type: LoadBalancer}
      status: {loadBalancer: {ingress: [{}]}}
    text: Web has an address outside
    why: There is no address yet.
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer}}}
    text: The provider is at work. Nothing is missing.
  - {after: 60s, text: "`kubectl patch service web -p '{\"spec\":{\"type\":\"LoadBalancer\"}}'`{run}"}
  solution: ["kubectl patch service web -p '{\"spec\":{\"type\":\"LoadBalancer\"}}'"]
  quiz:
    ask: A visitor knocks at the load balancer. Which doors follow?
    options:
    - First comes the nodePort of a node, then the targetPort of a pod.
    - First comes the containerPort, then the nodePort.
    - First comes the targetPort, then the port of the Service.
    answer: 0
next: "See who stands behind it: `kubectl get endpointslices -l kubernetes.io/service-name=web`{run}"
