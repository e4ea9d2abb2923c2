apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: kube-proxy, title: kube-proxy}
cluster: {nodes: 2, provider: none, addons: [dns]}
view: {diagram: inside-kube-proxy, focus: node/node-1}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        containers: [{name: web, image: "nginx:1.27"}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec:
    selector: {app: web}
    ports: [{port: 80}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: client}
  spec:
    nodeName: node-1
    containers:
    - name: client
      image: busybox:1.36
      command: [sh, -c, "while true; do wget -q -T 1 -O- http://web/ | grep title; sleep 0.2; done"]
scene:
  group: Node components
  notes: |
    A Service gives a group of Pods one IP address, and its EndpointSlice lists their own addresses.
    The Service's cluster IP is virtual: no process listens on it. On every node, kube-proxy watches
    Services and EndpointSlices and writes rules into the kernel: on Linux, iptables rules by default.

    By default, the kernel picks a ready endpoint at random for each new connection and rewrites the
    destination to that Pod's IP address. Despite its name, kube-proxy doesn't handle the packets. Some
    network plugins, such as Cilium, can replace it.

    The rewrite is called destination NAT (DNAT). The rules are tried in order, so the probabilities
    1/3, 1/2 and 1 give each of three Pods the same share.

    If kube-proxy stops, its rules stay. They work until a Service or its endpoints change. Even then,
    only connections that use this node's rules are affected: those from its Pods, and those that arrive
    at its node ports.
  question: If kube-proxy stops on the client's node, when do requests start to fail?
  answer: As soon as a web Pod is removed or replaced. The kernel keeps the old rules, which then point to Pods that are gone.
  choices:
  - {text: Immediately, why: Packets don't pass through kube-proxy. The kernel forwards them.}
  - {text: When Pods are replaced, right: true, why: "The rules outlast kube-proxy, so requests keep working until the Pods are replaced."}
  - {text: When the rules time out, why: The rules have no timeout. They stay until something changes them.}
  docs: https://kubernetes.io/docs/reference/networking/virtual-ips/
  chapter:
    title: kube-proxy
    summary: >-
      A Service's IP address works because kube-proxy writes forwarding rules into the kernel of every node.
    intro: >-
      A [Service](../service/) gives a changing group of Pods one stable IP address. You might expect a server at that
      address, passing requests along. But you could search every machine in the cluster and not find one.
    outro: >-
      This is the default setup. kube-proxy can also write its rules with nftables, the successor of iptables, and some
      network plugins replace kube-proxy altogether. A Service looks the same to its clients either way.
    lesson: kube-proxy
    task:
      text: >-
        The Service is correct, and its Pods are healthy. Get the client's requests through to them again, and watch
        the addresses in the rules.
      hint: >-
        Sending more requests won't change the rules. **Plug in** starts the component that writes them.
      checks:
      - request: {get: "http://web/", from: client, times: 3, status: 200}
      hints:
      - when:
          all:
          - component: {name: kube-proxy, node: node-1, is: stopped}
          - ran: kubectl exec client
        text: >-
          Another request meets the same stale rules, which send it to an address that no Pod has. Only kube-proxy
          rewrites them, and it's stopped.
      success: >-
        kube-proxy read the current EndpointSlice and replaced the stale rules. The client is calling the same address
        as ever, and reaches the new Pods.
      solution:
      - {fix: {component: kube-proxy, node: node-1}}
      wrong:
      - run: kubectl exec client -- wget -qO- -T 3 http://web/
        reply: Another request
  steps:
  - name: Rules
    text: kube-proxy's rules send each connection to one of the Service's Pods.
    stages:
    - text: A [Service](service/default/web) is one IP address for several [Pods](pod/default/web-*), but no process listens on that address.
      passage: >-
        The `client` Pod on `node-1` calls the `web` [Service](service/default/web) several times a second. No process
        listens on the Service's address, and the two [web Pods](pod/default/web-*) have quite different addresses, on another
        node. Still, every request gets an answer.
      hide: [part/kube-proxy/node-1#kernel, "'writes'"]
      show: [pod/default/client]
    - text: On every node, [kube-proxy](part/kube-proxy/node-1) watches the [EndpointSlice](endpointslice/*), which lists the Pods' IPs.
      passage: >-
        The explanation starts with [**kube-proxy**](part/kube-proxy/node-1), a component that runs on every node. It
        watches each Service and its [**EndpointSlice**](endpointslice/*), the object that lists the IP addresses of
        the Service's Pods and says which are ready.
      hide: [part/kube-proxy/node-1#kernel, "'writes'"]
      show: [service/default/web, pod/default/web-*]
    - text: kube-proxy writes rules into the Linux kernel. The [first rule](part/kube-proxy/node-1#match) matches the [Service's IP](service/default/web).
      passage: >-
        Network data travels in **packets**, and each passes through the **kernel**, the core of the node's operating
        system. kube-proxy gives the kernel rules for them, by default with the Linux firewall tool **iptables**. The
        [first rule](part/kube-proxy/node-1#match) catches packets addressed to the
        [Service's IP](service/default/web).
      decision: 2
      show: [part/kube-proxy/node-1, pod/default/client]
    - text: The kernel picks a [rule](part/kube-proxy/node-1#rule-*) at random, and that rule changes the destination to a [Pod's IP](pod/default/web-*).
      passage: >-
        For each new connection, the kernel picks one Pod's [rule](part/kube-proxy/node-1#rule-*) at random: the first
        with a chance of 1/2, and otherwise the second. That rule replaces the destination with the
        [Pod's IP](pod/default/web-*), which is called **DNAT**, for destination network address translation. Replies
        are translated back, so the client never notices.
      show: [part/kube-proxy/node-1, part/kube-proxy/node-1#kernel, pod/default/client]
      point: "'pick by' | '1/2'"
      duration: 3s
      checks:
      - component: {name: kube-proxy, node: node-1, is: running}
      - request: {get: "http://web/", from: client, times: 30, distinctPods: 2}
  - name: Scale
    text: A third Pod is ready, so kube-proxy adds a rule for it.
    stages:
    - text: A third Pod joins the [EndpointSlice](endpointslice/*), so [kube-proxy](part/kube-proxy/node-1) updates the rules.
      show: [part/kube-proxy/node-1#rule-*, pod/default/web-*]
      point: endpointslice/* '3 '
      timeline:
      - {at: 500ms, run: kubectl scale deployment web --replicas=3}
      duration: 4s
      checks:
      - request: {get: "http://web/", from: client, times: 30, distinctPods: 3}
    - text: Over 30 seconds, the [three rules](part/kube-proxy/node-1#rule-*) give each [Pod](pod/default/web-*) about a third of the requests.
      passage: >-
        You scale to three [Pods](pod/default/web-*), and kube-proxy writes
        [three rules](part/kube-proxy/node-1#rule-*), which the kernel tries in order. The first takes a third of the
        connections, the second takes half of the rest, and the last takes all that remain. Over half a minute,
        the counts beside the Pods come out about the same.
      show: [all]
      skip: [{from: 1s, to: 29s}]
      duration: 30s
      checks:
      - request: {get: "http://web/", from: client, times: 30, distinctPods: 3}
    - prediction: ask
      text: If [kube-proxy](part/kube-proxy/node-1) stops on the [client's](pod/default/client) node, when do requests start to fail?
      show: [part/kube-proxy/node-1#kernel, pod/default/web-*]
  - name: Stop
    text: kube-proxy stops, but its rules stay in the kernel and keep working.
    stages:
    - text: "[kube-proxy](part/kube-proxy/node-1) stops, so nothing updates this node's rules."
      show: [part/kube-proxy/node-1#kernel]
      point: "part/kube-proxy/node-1 'Stopped'"
      timeline:
      - {at: 500ms, fail: {component: kube-proxy, node: node-1}}
      duration: 2s
      checks:
      - component: {name: kube-proxy, node: node-1, is: stopped}
    - text: The [rules](part/kube-proxy/node-1#rule-*) stay in the kernel, so the client still gets its [page]('Welcome').
      passage: >-
        Now you stop kube-proxy on `node-1`. The client's log shows that it still gets its [page]('Welcome'). Despite
        its name, kube-proxy never handles the traffic, and the [rules](part/kube-proxy/node-1#rule-*) that it wrote
        are still in the kernel.
      show: [part/kube-proxy/node-1, part/kube-proxy/node-1#kernel, pod/default/*]
      output: true
      timeline:
      - {at: 500ms, run: kubectl logs client --tail=1}
      duration: 3s
      checks:
      - component: {name: kube-proxy, node: node-1, is: stopped}
      - request: {get: "http://web/", from: client, times: 30, distinctPods: 3}
      - script: kubectl logs client --tail=1 | grep -q Welcome
  - name: Stale
    failure: true
    text: The Pods are replaced, but stale rules still send requests to the old IPs.
    stages:
    - text: The Pods are replaced. The [EndpointSlice](endpointslice/*) has their new IPs, but [kube-proxy](part/kube-proxy/node-1) is stopped.
      passage: >-
        The trouble starts when `kubectl rollout restart` replaces all three Pods. The
        [EndpointSlice](endpointslice/*) lists their new IP addresses at once. But with
        [kube-proxy](part/kube-proxy/node-1) stopped, nothing on this node turns that list into rules.
      show: [part/kube-proxy/node-1#rule-*, part/kube-proxy/node-1#host-*]
      point: endpointslice/* '3 '
      timeline:
      - {at: 500ms, run: kubectl rollout restart deployment web}
      duration: 8s
      checks:
      - expect:
          kind: Pod
          metadata: {labels: {app: web}, $original: false}
          status: {conditions: [{type: Ready, status: "True"}]}
        atLeast: 3
      - script: |
          for attempt in 1 2 3 4 5; do
            kubectl exec client -- wget -q -T 1 -O /dev/null http://web/ && exit 1
          done
          exit 0
      # The Service works from node-2, whose rules are current.
      - script: kubectl exec deployment/web -- curl -sf http://web/
    - text: The [stale rules](part/kube-proxy/node-1#rule-*) still send requests to the [old IPs](part/kube-proxy/node-1#host-*), so every request fails.
      passage: >-
        The [stale rules](part/kube-proxy/node-1#rule-*) keep sending connections to the
        [old addresses](part/kube-proxy/node-1#host-*), where there are no Pods, so every request times out. Clients
        on `node-2` would be fine, since it has its own rules. When a Service fails from only one node, check that
        node's kube-proxy.
      show: [part/kube-proxy/node-1, part/kube-proxy/node-1#kernel, pod/default/client]
      point: part/kube-proxy/node-1#host-* 'Pod'
      timeline:
      - {at: 500ms, run: kubectl logs client --tail=1}
      duration: 2s
      checks:
      - script: kubectl logs client --tail=1 | grep -q wget
    - prediction: answer
      text: The [rules](part/kube-proxy/node-1#rule-*) outlast kube-proxy, so requests keep working until the [Pods are replaced](part/kube-proxy/node-1#host-*).
      show: [part/kube-proxy/node-1, part/kube-proxy/node-1#kernel, endpointslice/*, pod/default/client]
