apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: service-types, title: Service types and DNS}
cluster: {nodes: 2, provider: digitalocean, addons: [dns]}
view: {diagram: request-path}
images:
- {name: web, tags: [v1], size: 5M, listens: [80], routes: [{path: "*", body: "Welcome to the shop\n"}]}
- {name: client, tags: [v1], size: 5M, listens: [80], tools: [curl]}
files:
  service.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
      namespace: default
    spec:
      type: ClusterIP
      clusterIP: 10.96.0.80
      selector:
        app: web
      ports:
      - port: 80
  node-port.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
      namespace: default
    spec:
      type: NodePort
      clusterIP: 10.96.0.80
      selector:
        app: web
      ports:
      - port: 80
        nodePort: 30080
  load-balancer.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
      namespace: default
    spec:
      type: LoadBalancer
      clusterIP: 10.96.0.80
      selector:
        app: web
      ports:
      - port: 80
        nodePort: 30080
manifests: |
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    type: ClusterIP
    clusterIP: 10.96.0.80
    selector:
      app: web
    ports:
    - port: 80
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-a
    labels:
      app: web
  spec:
    containers:
    - name: web
      image: web:v1
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
    labels:
      app: client
  spec:
    containers:
    - name: client
      image: client:v1
  ---
  apiVersion: v1
  kind: Namespace
  metadata: {name: test}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
    namespace: test
    labels:
      app: client
  spec:
    containers:
    - name: client
      image: client:v1
scene:
  group: Traffic
  notes: |
    These three Service types build on each other. ClusterIP, the default, gives a Service an IP address that works
    inside the cluster. NodePort also opens one port on every node, by default between 30000 and 32767.
    LoadBalancer also asks the cloud provider for a load balancer, which usually costs money. These manifests
    set `clusterIP` and `nodePort`, but you normally let Kubernetes choose them. Your own computer can't
    reach a cluster IP. If you try it here, the simulator sends the request from a Pod instead. A node port
    works only for clients that can reach the node, as this terminal can.

    The cluster's DNS server, CoreDNS, gives each Service a name such as `web.default.svc.cluster.local`.
    A Pod completes a short name with its own namespace, so in `test`, `web` means `web.test.svc.cluster.local`.
    Add the Service's namespace, as in `web.default`. Namespaces alone don't block any traffic.
  question: web is in the default namespace. What if a Pod in the test namespace calls web?
  answer: The DNS lookup fails, because a short name is looked up in the caller's namespace. `web.default` works.
  choices:
  - {text: It reaches the shop, why: "A short name doesn't find Services in other namespaces, not even in default."}
  - {text: The name isn't found, right: true, why: A short name is looked up in the caller's own namespace.}
  - {text: The connection is blocked, why: "Namespaces separate names, but they don't block traffic."}
  docs: https://kubernetes.io/docs/concepts/services-networking/service/#publishing-services-service-types
  chapter:
    summary: A Service's type decides who can reach it, and DNS lets Pods find it by name.
    intro: >-
      By default, only clients inside the cluster can reach a Service. Paying customers are on the internet. To let them
      in, it helps to follow a request along its way.
    outro: >-
      The three types build on each other. This Service is now a LoadBalancer, but it still has its node port, and Pods
      still use its cluster IP.
    lesson: dns
    task:
      text: >-
        The client in `test` can't find an address for `web`. Change its URL so that the request reaches the shop by
        name.
      from: "4/1"
      hint: >-
        Use the pencil handle beside the URL, and add a dot and the Service's namespace to the name.
      checks:
      - any:
        - {ran: "curl http://web.default", succeeded: true}
        - {ran: "curl web.default", succeeded: true}
      hints:
      - when:
          any:
          - ran: "curl http://web.default"
          - ran: "curl web.default"
        text: >-
          `web.default` is the right start, but no such request has succeeded yet. The Service takes plain HTTP on port
          80, and its full name is `web.default.svc.cluster.local`.
      - when:
          any:
          - ran: "curl http://10."
          - ran: "curl 10."
          - ran: "curl http://172."
          - ran: "curl 172."
          - ran: "curl http://198."
          - ran: "curl 198."
        text: >-
          An IP address needs no DNS lookup, but it can change when the Service is created again, or in another cluster.
          Find the name that works from `test`.
      - when:
          any:
          - ran: "curl http://web.test"
          - ran: "curl web.test"
        text: >-
          `web.test` means a Service named `web` in the client's own namespace, and there is none. Which namespace is
          the shop in?
      - when: {ran: kubectl exec client}
        text: >-
          None of your requests has reached the shop by name yet. From another namespace, the name has to say where the
          Service is.
      success: >-
        The request reached `web-a` from another namespace. The name `web.default` works from any Pod in this cluster,
        and unlike an IP address, it would be the same in the next cluster too.
      solution:
      - kubectl exec client -n test -- curl http://web.default
      wrong:
      - run: kubectl exec client -n test -- curl http://10.96.0.80
        reply: An IP address
      - run: kubectl exec client -n test -- curl http://web.test
        reply: "`web.test` means"
      - run: kubectl exec client -n test -- curl http://localhost
        reply: None of your requests
      - run: kubectl exec client -n test -- curl http://web.default.svc.local
        reply: "`web.default` is the right start"
  steps:
  - name: ClusterIP
    text: A ClusterIP Service has a name and an IP address that work only inside the cluster.
    stages:
    - text: The shop has a [Service](service/default/web) of the default type, [ClusterIP]('type:'). Who can reach it?
      passage: >-
        A [Service](service/default/web) is one stable address for a group of Pods, and its **type** decides who can
        reach it. The default is [**ClusterIP**]('type:'), whose address works only inside the cluster. That's just what
        you want for a database.
      view: {diagram: application}
      show: [pod/default/web-a]
      manifest: {file: service.yaml, lines: "2, 6-8"}
    - text: Inside the cluster, [DNS](hop/0) turns the name web into the [cluster IP](hop/1), which routes to the [Pod](pod/default/web-a).
      passage: >-
        When a Pod calls `web`, it first asks the cluster's [**DNS**](hop/0) server, which turns names into IP
        addresses. It then connects to the Service's [cluster IP](hop/1), and its own node, the computer that it runs
        on, redirects the connection to [`web-a`](pod/default/web-a). The status 200 means success.
      show: [pod/*]
      point: hop/0 '10.96.0.80'
      timeline:
      - {at: 500ms, run: kubectl exec client -- curl -sS web}
      duration: 4s
      checks:
      - {script: kubectl exec client -- curl -sS web, output: Welcome to the shop}
    - text: The [cluster IP](hop/1) works only inside the cluster, and there is [no external IP]('<none>').
      output: true
      timeline:
      - {at: 500ms, run: kubectl get service web}
      duration: 2s
      show: [pod/default/client, pod/default/web-a]
      checks:
      - expect: {kind: Service, metadata: {name: web}, spec: {type: ClusterIP, ports: [{nodePort: null}]}}
  - name: NodePort
    text: A NodePort Service also opens a port on every node.
    stages:
    - text: "The type [NodePort]('type: NodePort') also opens [one port]('nodePort:') on every node."
      manifest: {file: node-port.yaml, from: service.yaml, lines: 12}
      timeline:
      - {at: 500ms, run: kubectl apply -f node-port.yaml}
      duration: 2s
      checks:
      - expect: {kind: Service, metadata: {name: web}, spec: {type: NodePort}}
    - text: A [client outside](client/visitors) can now reach the Pod through [that port](hop/0) on any running node.
      passage: >-
        Change the type to **NodePort**, and every node also opens [a port](hop/0) for the Service, here 30080. Now
        [your terminal](client/visitors) can reach the shop from outside. It calls `node-1`, which forwards the request
        to the Pod on `node-2`.
      show: [node/*, pod/default/web-a]
      point: hop/0 '30080'
      timeline:
      - {at: 500ms, run: "curl 172.18.0.11:30080"}
      duration: 4s
      checks:
      - {script: "curl -s 172.18.0.11:30080", output: Welcome to the shop}
      - {script: "curl -s 172.18.0.12:30080", output: Welcome to the shop}
  - name: LoadBalancer
    text: A LoadBalancer Service also gets an external address in front of the nodes.
    stages:
    - text: "The type [LoadBalancer]('type: LoadBalancer') also asks the cloud provider for an external address."
      manifest: {file: load-balancer.yaml, from: node-port.yaml, lines: "2, 6"}
      timeline:
      - {at: 500ms, run: kubectl apply -f load-balancer.yaml}
      skip: [{from: 2s, to: 3m}]
      duration: 3m
      checks:
      - expect: {kind: Service, metadata: {name: web}, status: {loadBalancer: {ingress: [{ip: 198.18.0.1}]}}}
    - text: This [load balancer](hop/0) picks a healthy [node](hop/1), which forwards the request to the [Pod](pod/default/web-a).
      passage: >-
        Customers won't type a port number, and that node might fail. The type **LoadBalancer** also asks your cloud
        provider for a [**load balancer**](hop/0), which has a public address and usually costs money. This one passes
        each connection to a healthy [node](hop/1), and so to the [Pod](pod/default/web-a).
      show: [client/*]
      point: hop/0 '198.18.0.1'
      timeline:
      - {at: 500ms, run: curl 198.18.0.1}
      duration: 4s
      checks:
      - {script: curl -s 198.18.0.1, output: Welcome to the shop}
    - prediction: ask
      text: "[web](service/default/web) is in the default namespace. What if a [Pod in the test namespace](pod/test/client | namespace/test) calls web?"
      passage: >-
        Back inside the cluster, there is more to know about names. Pods and Services are grouped into **namespaces**,
        often one for each team. The [Service](service/default/web) is in the one called `default`, and a
        [second client](pod/test/client | namespace/test) is in `test`.
      view: {diagram: application}
      show: [namespace/*, pod/default/*]
  - name: Short name
    failure: true
    text: From another namespace, the short name web doesn't resolve.
    stages:
    - text: This [client](pod/test/client) is in the test namespace, where [DNS](hop/0) finds no Service named web.
      passage: >-
        A Service's full DNS name includes its namespace. The [client](pod/test/client) completes the short name `web`
        with its own namespace, and asks [DNS](hop/0) for `web.test.svc.cluster.local`. That name doesn't exist, and the
        other endings that it tries fail too, so the client never even tries to connect.
      show: [hop/*]
      point: hop/0 'web.test'
      timeline:
      - {at: 500ms, run: kubectl exec -n test client -- curl -sS web}
      duration: 4s
      checks:
      - script: kubectl exec -n test client -- curl -sS web 2>&1 | grep -q 'Could not resolve'
    - prediction: answer
      text: A short name is [looked up](hop/0) in the caller's own namespace, but web is in [default]('namespace:').
      manifest: {file: load-balancer.yaml, lines: 4-5}
      show: [pod/*]
  - name: Longer name
    text: The name web.default works from every namespace.
    stages:
    - text: Add the namespace, as in web.default, and [DNS](hop/0) finds the [Service](service/default/web).
      passage: >-
        Call `web.default` instead, and [DNS](hop/0) finds the [Service](service/default/web). Nothing was blocking the
        traffic. Use the short name within a namespace, and add the namespace when you call across.
      show: [hop/*, pod/*]
      point: hop/0 'web.default'
      timeline:
      - {at: 500ms, run: kubectl exec -n test client -- curl -sS web.default}
      duration: 4s
      checks:
      - {script: kubectl exec -n test client -- curl -sS web.default, output: Welcome to the shop}
