apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: kube-proxy
  title: "kube-proxy: how a Service routes traffic"
  minutes: 16
  concepts: [kube-proxy, Service, EndpointSlice, iptables]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 10
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-a
    labels: {app: web}
  spec:
    terminationGracePeriodSeconds: 2
    nodeSelector: {kubernetes.io/hostname: node-2}
    containers:
    - name: nginx
      image: nginx:1.27
      ports:
      - containerPort: 80
      readinessProbe:
        exec: {command: [test, "!", -e, /tmp/busy]}
        periodSeconds: 2
        failureThreshold: 1
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-b
    labels: {app: web}
  spec:
    terminationGracePeriodSeconds: 2
    nodeSelector: {kubernetes.io/hostname: node-2}
    containers:
    - name: nginx
      image: nginx:1.27
      ports:
      - containerPort: 80
      readinessProbe:
        exec: {command: [test, "!", -e, /tmp/busy]}
        periodSeconds: 2
        failureThreshold: 1
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-c
    labels: {app: wep}
  spec:
    terminationGracePeriodSeconds: 2
    nodeSelector: {kubernetes.io/hostname: node-2}
    containers:
    - name: nginx
      image: nginx:1.27
      ports:
      - containerPort: 80
      readinessProbe:
        exec: {command: [test, "!", -e, /tmp/busy]}
        periodSeconds: 2
        failureThreshold: 1
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
    labels: {app: client}
  spec:
    terminationGracePeriodSeconds: 1
    nodeSelector: {kubernetes.io/hostname: node-1}
    containers:
    - name: client
      image: busybox:1.36
      command: [sh, -c, "while true; do wget -q -T 1 -O /dev/null http://web/; sleep 1; done"]
view: {diagram: service, focus: service/web}
glossary:
  cluster IP: The virtual IP address of a Service, reachable only inside the cluster.
  kube-proxy: The node component that programs the kernel to route Service traffic to Pods.
  EndpointSlice: An object that lists the addresses and readiness of the Pods behind a Service.
  session affinity: A Service setting that sends all connections from one client IP address to the same Pod.
files:
  web-service.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector:
        app: web
      ports:
      - port: 80
        targetPort: 80
steps:
- name: rules
  view: {diagram: inside-kube-proxy, focus: service/web}
  text: |
    # A Service is a set of rules

    No process listens on a Service's **cluster IP**. It's a virtual IP address that works only because **kube-proxy**
    writes rules into the kernel of every node. Those rules come from the Service:

    ```yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector: # (1)
        app: web
      ports:
      - port: 80 # (2)
        targetPort: 80 # (3)
    ```

    1. A controller lists the matching Pods as endpoints in an **EndpointSlice**. kube-proxy watches that list.
    2. One iptables rule matches the cluster IP and this port.
    3. For each ready endpoint, a DNAT rule rewrites the destination to the Pod's IP address and this port.

    Compare the endpoints with the rules on node-1:

    - `kubectl get services,endpointslices`{run}
    - `kubectl debug node/node-1 -it --profile=sysadmin --image=nicolaka/netshoot -- sh -c 'iptables-save | grep default/web'`{run}

    Find `--probability`: that's all the load balancing there is. The diagram follows one of the client's connections
    through these rules. From there, the CNI plugin's network carries the packet to the Pod.
  checks:
  - ran: kubectl debug node
    text: You read a node's iptables rules
    why: The rules haven't been listed yet.
  - expect: {apiVersion: v1, kind: Pod, spec: {containers: [{image: {$matches: "nicolaka/netshoot(:|$)"}}]}}
    text: A netshoot Pod was started
    why: Use the image nicolaka/netshoot, which has iptables-save.
  hints:
  - {after: 60s, text: "The second command starts a privileged Pod on the node. Look for the lines with `KUBE-SVC` and `DNAT`."}
  solution: ["kubectl debug node/node-1 -it --profile=sysadmin --image=nicolaka/netshoot -- sh -c 'iptables-save | grep default/web'"]
  accepted:
  - {change: change action 1 node/node-1, reason: Every node has the same rules.}
  - {change: drop action 1 -c=*, reason: The learner may type the command in the shell of the debug Pod.}
  quiz:
    ask: Where is the Pod for a new connection chosen?
    options:
    - In the kube-proxy process on the client's node
    - In the kernel of the node that runs the client
    - In the DNS server, when the name is resolved
    answer: 1
    explain:
    - Despite its name, kube-proxy only writes the rules, and traffic doesn't pass through it.
    - The kernel picks an endpoint for the first packet, and connection tracking keeps the rest on that Pod.
    - DNS returns the cluster IP, which is the same for every connection.
- name: label
  hideDiagnosis: true
  text: |
    # Diagnose: three Pods, two endpoints

    `web-a`, `web-b` and `web-c` are all running and ready, but the rules named only two addresses.

    Work out which Pod is missing and why. Then get all three to receive traffic, without changing the Service.
  predict: {ask: "Which web Pod receives no requests?", pick: pod, answer: web-c}
  checks:
  - request: {get: "http://web/", from: app=client, times: 24, distinctPods: 3}
    text: Three Pods receive traffic
    why: "Pods receiving traffic: {pods} of 3."
  - expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {$exactly: {app: web}}}}
    keep: true
    text: The Service is unchanged
  hints:
  - {after: 60s, text: "kube-proxy only follows the EndpointSlice. What decides whether a Pod is listed there?"}
  - {after: 120s, text: "Compare the selector with the labels, letter by letter: `kubectl get pods --show-labels`{run}"}
  - {after: 180s, text: "To change an existing label, `kubectl label` needs `--overwrite`."}
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: wep}}}}
    text: "Now the selector matches only the misspelled label. Restore it: `kubectl apply -f web-service.yaml`{run}"
  solution: [kubectl label pod web-c app=web --overwrite]
  alternatives:
  - [kubectl label pod web-c app-, kubectl label pod web-c app=web]
  wrong:
  - {run: kubectl set selector service web app=wep, hint: Now the selector}
- name: busy
  view: {diagram: inside-kube-proxy, focus: service/web}
  text: |
    # Readiness changes the rules

    These Pods have a readiness probe that fails while the file `/tmp/busy` exists. Create it in `web-b`, wait two
    seconds, and find `ready: false` in the EndpointSlice:

    - `kubectl exec web-b -- touch /tmp/busy`{run}
    - `kubectl get endpointslices -l kubernetes.io/service-name=web -o yaml`{run}

    Three components cooperate. The kubelet reports the Pod as not ready, the EndpointSlice controller updates the
    endpoint, and kube-proxy on every node removes its rule, as the diagram shows. The client loses no requests.
  checks:
  - expect:
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata: {labels: {kubernetes.io/service-name: web}}
      endpoints: [{targetRef: {name: web-b}, conditions: {ready: false}}]
    hold: 3s
    text: The web-b endpoint is not ready
    why: web-b still receives traffic.
  - request: {get: "http://web/", from: app=client, times: 8}
    keep: true
    text: Every request succeeds
  hints:
  - {after: 60s, text: "The endpoint stays in the list. Look at the `conditions` of the entry for `web-b`."}
  solution: [kubectl exec web-b -- touch /tmp/busy]
- name: stale
  view: {diagram: inside-kube-proxy, focus: service/web}
  text: |
    # Let the rules go stale

    The client runs on node-1. Stop the kube-proxy process there, and note in the diagram that requests still succeed:

    - `Unplug kube-proxy on node-1`{do}

    Now delete one of the two ready Pods, and send a few requests yourself:

    - `kubectl delete pod web-a`{run}
    - `kubectl exec client -- sh -c 'for i in 1 2 3 4 5 6; do wget -q -T 1 -O /dev/null http://web/ && echo ok; done'`{run}

    Each request has a 50% chance of timing out, even though the EndpointSlice is correct. The diagram marks the stale rule.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web-a}}
    atLeast: 0
    atMost: 0
    hold: 5s
    text: The web-a Pod is gone
    why: The Pod still exists.
  - script: |
      kubectl exec client -- sh -c '
        for i in 1 2 3 4 5 6 7 8; do wget -q -T 1 -O /dev/null http://web/ || exit 0; done
        exit 1'
    text: Some of the client's requests fail
    why: Every request still succeeds.
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: web-a}}, atLeast: 0, atMost: 0}
    after: 20s
    text: If no request fails, kube-proxy was still running and updated the rules. Click **Reset step**, and stop it first.
  - {after: 60s, text: "The order matters: stop kube-proxy before you delete the Pod."}
  solution:
  - {fail: {component: kube-proxy, node: node-1}}
  - kubectl delete pod web-a
  wrong:
  - {run: kubectl delete pod web-a, hint: If no request fails}
  quiz:
    ask: What would a client on node-2 see right now?
    options:
    - The same share of failed requests
    - Failures for all of its requests
    - No failed requests at all
    answer: 2
    explain:
    - Rules aren't shared, and only node-1 still has one for the deleted Pod.
    - The kube-proxy on node-1 plays no role in connections that start on node-2.
    - Each node has its own rules, so failures from just one node point to that node's kube-proxy.
- name: renew
  view: {diagram: inside-kube-proxy, focus: service/web}
  text: |
    # Your turn: restore the Service

    Two things are wrong now. Fix both, so that every request from the client succeeds and both remaining `web` Pods
    receive traffic. This button fixes one of them:

    - `Plug in kube-proxy on node-1`{do}
  checks:
  - request: {get: "http://web/", from: app=client, times: 16, distinctPods: 2}
    text: Every request succeeds, on two Pods
    why: "{good} of {times} requests succeeded. Pods receiving traffic: {pods} of 2."
  hints:
  - {after: 60s, text: "Are the rules on node-1 being updated? Are both Pods ready? `kubectl get pods`{run}"}
  - {after: 120s, text: "Start kube-proxy on node-1, and remove the file that fails the readiness probe of `web-b`."}
  - when: {ran: kubectl exec rm}
    after: 20s
    text: A ready Pod gets traffic from node-1 only after the kube-proxy there has written its rule.
  solution:
  - {mend: {component: kube-proxy, node: node-1}}
  - kubectl exec web-b -- rm /tmp/busy
  alternatives:
  - [kubectl exec web-b -- mv /tmp/busy /tmp/idle, {mend: {component: kube-proxy, node: node-1}}]
  wrong:
  - {run: kubectl exec web-b -- rm /tmp/busy, hint: A ready Pod}
- name: affinity
  view: {diagram: inside-kube-proxy, focus: service/web}
  text: |
    # Your turn: keep each client on one Pod

    Suppose `web` keeps login sessions in memory, so a client must keep reaching the same Pod. kube-proxy supports this
    as **session affinity**.

    Configure the Service so that each client IP address sticks to one Pod until it has been idle for ten minutes. Look up
    the fields with `kubectl explain service.spec`{run}, and edit with `nano web-service.yaml`{run}. Then watch how the
    rules in the diagram change.
  checks:
  - expect:
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 600}}}
    text: web has session affinity for ten minutes
    why: The Service doesn't have session affinity with that timeout.
  - request: {get: "http://web/", from: app=client, times: 4}
    keep: true
    text: Every request succeeds
  - expect:
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {$exactly: {app: web}}, ports: [{port: 80, targetPort: 80}]}
    keep: true
    text: The Service keeps its selector and port
  hints:
  - {after: 90s, text: "Two fields of the Service's spec start with `session`. What does each one take?"}
  - {after: 180s, text: "Set `sessionAffinity` to `ClientIP`, and set `sessionAffinityConfig.clientIP.timeoutSeconds`."}
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {sessionAffinityConfig: {clientIP: {timeoutSeconds: 10800}}}}}
    text: "Affinity is on, with the default timeout of three hours. Look at `sessionAffinityConfig`."
  solution:
  - apply: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        sessionAffinity: ClientIP
        sessionAffinityConfig:
          clientIP:
            timeoutSeconds: 600
        selector:
          app: web
        ports:
        - port: 80
          targetPort: 80
  alternatives:
  - ["kubectl patch service web -p '{\"spec\":{\"sessionAffinity\":\"ClientIP\",\"sessionAffinityConfig\":{\"clientIP\":{\"timeoutSeconds\":600}}}}'"]
  wrong:
  - {run: "kubectl patch service web -p '{\"spec\":{\"sessionAffinity\":\"ClientIP\"}}'", hint: Affinity is on}
next: |
  # Recap

  - A **cluster IP** is a virtual IP address. **kube-proxy** turns each Service and its **EndpointSlice** into rules on
    every node.
  - The kernel picks a ready endpoint at random for each connection, not for each HTTP request. A long-lived connection
    stays on one Pod.
  - If kube-proxy stops, its rules keep working but go stale.

  When some requests to a Service fail, check in this order:

  1. Are the right Pods in the EndpointSlice? If not, check the selector and the labels.
  2. Are the endpoints ready? If not, check the readiness probe.
  3. Do only clients on one node fail? Check kube-proxy on that node.

  This cluster uses iptables mode. Real clusters may use nftables mode, or a CNI plugin such as Cilium that replaces
  kube-proxy.

  In the Kubernetes documentation:

  - [Virtual IPs and Service Proxies](https://kubernetes.io/docs/reference/networking/virtual-ips/)
  - [EndpointSlices](https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/)
