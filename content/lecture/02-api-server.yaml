apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: api-server, title: API server}
cluster: {nodes: 2, provider: none, addons: []}
view: {diagram: inside-apiserver}
timeline:
- {at: 15s, run: "while true; do curl -s -o /dev/null http://node-1:30080; sleep 0.5; done"}
manifests: |
  apiVersion: v1
  kind: LimitRange
  metadata:
    name: defaults
  spec:
    limits:
    - type: Container
      defaultRequest:
        cpu: 100m
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec:
    type: NodePort
    selector: {app: web}
    ports: [{port: 80, nodePort: 30080}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: web, labels: {app: web}}
  spec:
    nodeName: node-1
    containers: [{name: web, image: "nginx:1.27"}]
files:
  db.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: db
    spec:
      containers:
      - name: db
        image: redis:7
scene:
  group: Control plane
  notes: |
    The API server serves the Kubernetes API over HTTPS. Its clients include kubectl, the controllers,
    the scheduler and every kubelet. Normally, it's the only component that talks to etcd.

    A write passes through stages. Authentication identifies the user, and authorization checks their
    permissions. Admission can change or reject the object: in this cluster, a LimitRange adds a CPU
    request. Once a valid object is stored, the API server notifies the clients that watch it. The API
    server doesn't start anything itself. The first stage that rejects a request ends it. With `--as=bob`,
    an administrator acts as the user bob, who has no permissions for Pods.

    Your users' requests don't pass through the API server. Without it, containers keep running and
    Services keep working, unless the application itself needs the Kubernetes API. But you can't deploy
    or scale, and lost Pods aren't replaced.
  question: What stops working if the API server stops?
  answer: The website stays up, because its requests don't go through the API server. kubectl can't connect.
  choices:
  - {text: "kubectl, not the website", right: true, why: "kubectl needs the API server, but the website's requests don't pass through it."}
  - {text: Both kubectl and the website, why: "Clients reach the Pod through its node, and running containers keep running."}
  - {text: Neither of them, why: kubectl doesn't talk to etcd or the nodes. It needs the API server.}
  docs: https://kubernetes.io/docs/concepts/security/controlling-access/
  chapter:
    title: The API server
    summary: >-
      Every change to a cluster goes through the API server, which checks it, stores it and tells the other
      components.
    intro: >-
      You, your colleagues and the cluster's own components all read and change the same objects. If each wrote
      straight to the database, nothing would stop a stranger, or a manifest that makes no sense.
    lesson: api-server
    task:
      text: >-
        The API server is running again. Get a new Pod past every stage, and look for the one that changes it on the
        way.
      from: "2/2"
      hint: >-
        The handle with the play symbol, **Create a Pod**, sends the request as the administrator. A user without a role
        only gets as far as authorization.
      checks:
      - expect: {kind: Pod, metadata: {namespace: default, name: {$not: web}}, spec: {containers: [{resources: {requests: {cpu: 100m}}}]}}
      hints:
      - when: {component: {name: kube-apiserver, is: stopped}}
        text: >-
          The API server is stopped, so no request reaches even the first stage. Plug it in again.
      - when: {ran: kubectl run --as}
        text: >-
          With `--as`, the request counts as another user's, and authorization rejects a user without a role before
          admission sees the Pod. Create the Pod as yourself.
      success: >-
        Your command didn't mention CPU. Mutating admission added the LimitRange's CPU request, and etcd stored that
        edited version.
      solution:
      - kubectl run demo --image=nginx:1.27
      wrong:
      - run: kubectl run demo --image=nginx:1.27 --as=bob
        reply: With `--as`
      - run:
        - {fail: {component: kube-apiserver}}
        reply: The API server is stopped
  steps:
  - name: Overview
    text: kubectl and the cluster's components all work through the API server.
    view: {diagram: cluster}
    hide: [lane/waiting, "box 'Cordon'"]
    stages:
    - text: "[You](client/kubectl) and these [components](part/kube-controller-manager | part/kube-scheduler | part/kubelet/*) all need to read and change the state that [etcd](part/etcd) stores."
    - text: Every read and change goes through the [API server](part/kube-apiserver), the only client of [etcd](part/etcd).
      passage: >-
        So only one component talks to [etcd](part/etcd), the cluster's database. The
        [**API server**](part/kube-apiserver), `kube-apiserver`, is a web server where every object has a URL. kubectl
        turns your commands into HTTP requests to it, and the other components use the same API.
      show: [client/kubectl, part/*]
      point: part/kube-apiserver 'etcd' | part/kube-apiserver 'kube-apiserver'
      checks:
      - component: {name: kube-apiserver, is: running}
      - script: kubectl get pod web
  - name: Request
    text: The API server checks each write in stages, then stores it in etcd.
    stages:
    - text: You change a [Pod](pod/default/web). [Authentication](part/kube-apiserver#authentication) identifies you, and [authorization](part/kube-apiserver#authorization) checks permissions.
      passage: >-
        Inside, a request passes through several stages. Yours edits, or patches, the labels of a
        [Pod](pod/default/web). [**Authentication**](part/kube-apiserver#authentication) establishes who you are:
        kubectl's certificate, a signed proof of identity, says `kubernetes-admin`.
        [**Authorization**](part/kube-apiserver#authorization) decides whether you may do this, and RBAC lets your
        group, `kubeadm:cluster-admins`, do everything.
      show: ["part/kube-apiserver#sender"]
      decision: 2
      timeline:
      - {at: 500ms, run: kubectl label pod web tier=front}
      duration: 2s
      checks:
      - expect: {kind: Pod, metadata: {name: web, labels: {tier: front}}}
    - text: The change passes the other checks too, so the API server [stores](part/kube-apiserver#storage) it in [etcd](part/etcd).
      passage: >-
        Next, two **admission** stages apply the cluster's own policies, and **validation** checks that every field
        makes sense. All three pass, so the API server [stores](part/kube-apiserver#storage) the Pod in
        [etcd](part/etcd) and answers 200 OK. It also notifies the **watchers**, components that keep a connection open
        to hear about changes.
      show: ["part/kube-apiserver#*ion", "part/kube-apiserver#sender", "part/kube-apiserver#request", pod/default/web]
      point: "'200 OK'"
      checks:
      - script: etcdctl get /registry/pods/default/web | grep -q front
      - script: kubectl label pod web owner=-bob 2>&1 | grep -q -i invalid
    - text: The user [bob](part/kube-apiserver#sender) isn't allowed to delete Pods, so [authorization](part/kube-apiserver#authorization) rejects the request.
      passage: >-
        Any stage can end a request. With `--as=bob`, you try to delete the Pod as [bob](part/kube-apiserver#sender),
        a user who has been given no role. [Authorization](part/kube-apiserver#authorization) answers 403 Forbidden,
        so the later stages never run, and nothing changes in etcd.
      show: ["part/kube-apiserver#authentication", "part/kube-apiserver#request", pod/default/web]
      point: "part/kube-apiserver#request '403'"
      fails: true
      timeline:
      - {at: 500ms, run: kubectl delete pod web --as=bob}
      duration: 2s
      checks:
      - script: kubectl label pod web owner=bob --as=bob 2>&1 | grep -q Forbidden
      - expect: {kind: Pod, metadata: {name: web, deletionTimestamp: null}}
  - name: Admission
    text: "Admission can change an object: this Pod gets a default CPU request."
    stages:
    - text: This file, a manifest, describes a Pod. Its [container]('image:') doesn't request any CPU.
      view: {diagram: cluster}
      hide: [lane/waiting, "box 'Cordon'"]
      manifest: {file: db.yaml, lines: "1-8"}
      checks:
      - script: "! grep cpu db.yaml"
    - text: This cluster already has a [LimitRange]('LimitRange'), an object that sets a [default CPU request]('defaultRequest' | 'cpu:').
      passage: >-
        Admission comes in two kinds: validating admission can only reject an object, while **mutating** admission can
        edit it. For example, this namespace has a [**LimitRange**]('LimitRange'), a policy about CPU and memory.
        Containers that don't reserve any CPU get a [default request]('defaultRequest' | 'cpu:') of `100m`, a tenth of
        a CPU.
      view: {diagram: cluster}
      hide: [lane/waiting, "box 'Cordon'"]
      manifest: {lines: "2-9"}
      checks:
      - expect: {kind: LimitRange, spec: {limits: [{defaultRequest: {cpu: 100m}}]}}
    - text: "[Admission](part/kube-apiserver#mutating-admission) can change an object. Here, it adds that default to the [Pod](pod/default/db)."
      passage: >-
        You apply a manifest for a [db Pod](pod/default/db) that doesn't mention CPU.
        [Mutating admission](part/kube-apiserver#mutating-admission) adds the `100m`, along with other defaults, such as
        the Pod's ServiceAccount. That's one reason why an object that you read back is longer than the file that you
        wrote.
      show: ["part/kube-apiserver#auth*", "part/kube-apiserver#request", part/etcd]
      point: "'cpu 100m'"
      timeline:
      - {at: 500ms, run: kubectl apply -f db.yaml}
      duration: 4s
      checks:
      - expect: {kind: Pod, metadata: {name: db}, spec: {containers: [{resources: {requests: {cpu: 100m}}}]}}
    - prediction: ask
      text: "[Clients](client/visitors) are using the [website](pod/default/web). What stops working if the [API server](part/kube-apiserver) stops?"
      view: {diagram: cluster}
      show: [all]
      hide: [lane/waiting, "box 'Cordon'"]
  - name: Stop
    text: The API server stops, but the web Pod keeps serving requests.
    view: {diagram: cluster}
    hide: [lane/waiting, "box 'Cordon'"]
    stages:
    - text: You unplug the [API server](part/kube-apiserver), which stops its process. The [Pods](pod/default/*) keep running.
      timeline:
      - {at: 500ms, fail: {component: kube-apiserver}}
      duration: 2s
      checks:
      - component: {name: kube-apiserver, is: stopped}
    - text: The [web Pod](pod/default/web) still answers its [clients](client/visitors), because they connect to its node.
      passage: >-
        Now you unplug the API server, which stops its process. The [web Pod](pod/default/web) still answers `curl`
        and its other [clients](client/visitors) with 200 OK. Their requests go straight to its node, which already
        has all that it needs to serve them.
      show: [part/kube-apiserver, service/default/web, "'200 OK'"]
      output: true
      timeline:
      - {at: 500ms, run: "curl -sI http://node-1:30080"}
      duration: 3s
      checks:
      - script: curl -sI http://node-1:30080 | grep -q '200 OK'
  - name: No kubectl
    failure: true
    text: Without the API server, kubectl can't read or change anything.
    view: {diagram: cluster}
    hide: [lane/waiting, "box 'Cordon'"]
    stages:
    - text: Without the [API server](part/kube-apiserver), [kubectl](client/kubectl) can't read or change anything.
      passage: >-
        But [kubectl](client/kubectl) can't even list the Pods, because its connection is refused. The other
        components are cut off too, so nothing scales, and a lost Pod isn't replaced. For that reason, production
        clusters run several copies of the [API server](part/kube-apiserver).
      output: true
      timeline:
      - {at: 500ms, run: kubectl get pods}
      duration: 2s
      checks:
      - script: kubectl get pods 2>&1 | grep -q refused
      - script: kubectl delete pod web 2>&1 | grep -q refused
    - prediction: answer
      text: "[kubectl](client/kubectl) needs the [API server](part/kube-apiserver), but the [website's requests](client/visitors | pod/default/web) don't pass through it."
      show: [service/default/web]
