apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: service
  title: "Services: a stable address for Pods"
  minutes: 20
  concepts: [Service, ClusterIP, EndpointSlice, DNS, NodePort, LoadBalancer]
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
files:
  cafe.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cafe
    spec:
      replicas: 3
      selector:
        matchLabels: {app: cafe}
      template:
        metadata:
          labels: {app: cafe}
        spec:
          containers:
          - name: web
            image: orbit-cafe/web:1.0
            ports:
            - containerPort: 8080
            readinessProbe:
              httpGet: {path: /healthz, port: 8080}
              periodSeconds: 2
glossary:
  Service: An object that gives the Pods matching its selector one stable DNS name and IP address.
  cluster IP: A Service's virtual IP address, reachable only inside the cluster.
  endpoints: The IP addresses and ports of the Pods behind a Service.
  EndpointSlice: An object that lists a Service's endpoints and whether each one is ready.
  kube-proxy: The component on each node that programs the rules for routing Service traffic to Pods.
  DNS: The Domain Name System, which resolves names to IP addresses.
  NodePort: A Service type that also accepts connections on one port of every node.
  LoadBalancer: A Service type that also gets an external address from a load balancer.
view: {diagram: service, focus: service/stock/api}
steps:
- name: why
  text: |
    # Why Pods need a Service

    Every Pod has its own IP address, but a replacement Pod gets a new one, so clients can't rely on it.

    A **Service** solves this. It gives a group of Pods one DNS name and one virtual IP address, the **cluster IP**.
    Kubernetes lists the Pods behind a Service, its **endpoints**, in an **EndpointSlice** and keeps that list up to date.

    The `stock` namespace has a working Service named `api`. Note its CLUSTER-IP and its ENDPOINTS:

    - `kubectl get services,endpointslices -n stock`{run}

    Now delete the Pod. When its Deployment has replaced it, compare the two addresses:

    - `kubectl delete pod -l app=api -n stock`{run}
    - `kubectl get services,endpointslices -n stock`{run}
  checks:
  - history: {event: Deleted, kind: Pod, namespace: stock}
    text: The api Pod was deleted
    why: The original Pod is still running.
  - request: {get: "http://api.stock/", times: 3}
    keep: true
    text: The api Service responds
    why: The replacement Pod isn't ready yet.
  hints:
  - {after: 60s, text: "Click the commands in order. In the output, compare the CLUSTER-IP and ENDPOINTS columns."}
  solution: [kubectl delete pod -l app=api -n stock]
  quiz:
    ask: What changed when the Pod was replaced?
    options:
    - The cluster IP changed; the endpoint did not.
    - The endpoint changed; the cluster IP did not.
    - The cluster IP and the endpoint have both changed.
    answer: 1
    explain:
    - A Service keeps its cluster IP for as long as it exists.
    - The new Pod has a new IP address, and the EndpointSlice was updated to list it.
    - The cluster IP belongs to the Service, so replacing Pods doesn't affect it.
- name: manifest
  text: |
    # Read the manifest

    This is the manifest of `api`, with two of its defaults written out:

    ```yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: api
      namespace: stock
    spec:
      type: ClusterIP # (1)
      selector: # (2)
        app: api
      ports:
      - port: 80 # (3)
        targetPort: 80 # (4)
    ```

    1. `ClusterIP`, the default type, makes the Service reachable only inside the cluster.
    2. The `selector` matches Pods in the same namespace by their labels. It doesn't refer to a Deployment.
    3. `port` is the port that clients connect to.
    4. `targetPort` is the port that the container listens on. It defaults to the value of `port`.

    On each node, **kube-proxy** turns the endpoints into rules, iptables rules by default, that send each new connection to one ready Pod.
    Add two replicas and watch them become endpoints, with no change to the Service:

    - `kubectl scale deployment api -n stock --replicas=3`{run}
    - `kubectl describe service api -n stock`{run}
  checks:
  - request: {get: "http://api.stock/", times: 24, distinctPods: 3}
    text: Three Pods receive traffic
    why: "Pods receiving traffic: {pods} of 3."
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: api, namespace: stock}, spec: {replicas: 3}}
    text: api has three desired replicas
  hints:
  - {after: 60s, text: "A Pod receives traffic only when it's ready. Wait a few seconds, then describe the Service again."}
  solution: [kubectl scale deployment api -n stock --replicas=3]
- name: write
  text: |
    # Your turn: write a Service

    The `web` Deployment in the `default` namespace runs two nginx Pods. Start a file with `nano storefront.yaml`{run},
    write a manifest for a new Service, and click **Apply**. The Service must:

    - be named `storefront`
    - be reachable only inside the cluster
    - accept connections on port 8000 and forward them to the `web` Pods

    You need two facts that aren't given here: the Pods' label and the port that nginx listens on. Look them up with kubectl.

    To test your Service, send a request from the `client` Pod:

    - `kubectl exec deploy/client -- wget -qO- -T 2 http://storefront:8000/`{run}
  checks:
  - expect: {apiVersion: v1, kind: Service, metadata: {name: storefront, namespace: default}, spec: {type: ClusterIP}}
    text: A ClusterIP Service named storefront exists
    why: There is no such Service in the default namespace.
  - request: {get: "http://storefront:8000/", times: 16, distinctPods: 2}
    text: Both web Pods respond on port 8000
    why: "{good} of {times} requests succeeded."
  hints:
  - {after: 90s, text: "The Deployment's Pod template has both facts: `kubectl describe deployment web`{run}"}
  - {after: 180s, text: "Start from the manifest in step 2. Remove the namespace, then change the name, the selector and `port`."}
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: storefront}, spec: {ports: [{targetPort: 8000}]}}}
    text: Your Service forwards to port 8000 on the Pods. Is that the port nginx listens on?
  solution:
  - apply: |
      apiVersion: v1
      kind: Service
      metadata:
        name: storefront
      spec:
        selector:
          app: web
        ports:
        - port: 8000
          targetPort: 80
  alternatives:
  - [kubectl expose deployment web --name=storefront --port=8000 --target-port=80]
  wrong:
  - {run: kubectl expose deployment web --name=storefront --port=8000, hint: Your Service forwards}
- name: break
  text: |
    # Break it on purpose

    In your manifest, change the selector to `app: website` and apply it again. No Pod has that label.

    Read the Endpoints line and the error, so that you'll recognize this failure at work:

    - `kubectl describe service storefront`{run}
    - `kubectl exec deploy/client -- wget -qO- -T 2 http://storefront:8000/`{run}
  checks:
  - expect: {apiVersion: v1, kind: Service, metadata: {name: storefront}, spec: {selector: {app: website}}}
    text: The storefront selector matches no Pods
    why: The selector isn't app=website yet.
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: storefront, labels: {app: website}}}}
    text: That label is on the Service itself. The selector is under `spec`.
  - {after: 60s, text: "Change the value under `spec.selector` in **Files**, then click **Apply**."}
  solution: [kubectl set selector service storefront app=website]
  alternatives:
  - - apply: |
        apiVersion: v1
        kind: Service
        metadata: {name: storefront}
        spec:
          selector: {app: website}
          ports: [{port: 8000, targetPort: 80}]
  wrong:
  - {run: kubectl label service storefront app=website --overwrite, hint: That label is on}
  quiz:
    ask: What happens when a Service's selector matches no Pods?
    options:
    - The API server rejects the manifest as invalid.
    - The Service keeps its previous endpoints.
    - The Service is stored but has no endpoints.
    answer: 2
    explain:
    - Matching Pods might be created later, so the selector is valid.
    - Endpoints always follow the current selector, so the old ones are removed.
    - The name still resolves, but kube-proxy's rules reject connections to a Service without endpoints.
- name: diagnose
  text: |
    # Same symptom, different cause

    First, restore the `storefront` selector.

    A colleague's Service, `web`, also refuses connections, even though both Pods are running and ready:

    - `kubectl exec deploy/client -- wget -qO- -T 2 http://web:8080/`{run}

    Find the cause and fix the Service. Clients must still connect on port 8080, and you may not change the Deployment.
    You can open any live object in the editor with `kubectl edit KIND NAME`.
  hideDiagnosis: true
  checks:
  - request: {get: "http://storefront:8000/", times: 3}
    text: storefront responds again
    why: Its selector still matches no Pods.
  - request: {get: "http://web:8080/", times: 3}
    text: web responds on port 8080
    why: "{good} of {times} requests succeeded."
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{image: "nginx:1.27"}]}}}
    keep: true
    text: The web Deployment keeps its image
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}}
    text: You changed the port that clients connect to. They still need port 8080, so change where the Service forwards to.
  - {after: 60s, text: "Does `web` have endpoints? If it does, the selector is not the problem."}
  - {after: 120s, text: "Compare the Endpoints lines, including the ports: `kubectl describe service web storefront`{run}"}
  - {after: 200s, text: "`web` was created without a `targetPort`, so it defaulted to 8080. nginx listens on port 80."}
  solution:
  - kubectl set selector service storefront app=web
  - apply: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector:
          app: web
        ports:
        - port: 8080
          targetPort: 80
  alternatives:
  - - kubectl set selector service storefront app=web
    - kubectl delete service web
    - kubectl expose deployment web --port=8080 --target-port=80
  wrong:
  - {run: "kubectl delete service web && kubectl expose deployment web --port=80", hint: You changed the port}
  quiz:
    ask: A Service has endpoints, but connections are refused. What do you check first?
    options:
    - That targetPort is the port the app listens on
    - That the selector matches the labels on the Pods
    - That the Service has the same name as the Deployment
    answer: 0
    explain:
    - The connection reaches a Pod, which refuses it if nothing listens on the target port.
    - The Service has endpoints, so its selector already matches Pods.
    - A Service finds Pods by label, so the Deployment's name doesn't matter.
- name: dns
  text: |
    # Reach a Service in another namespace

    The cluster's **DNS** server gives every Service a name in this form:

    ```
    SERVICE.NAMESPACE.svc.cluster.local
    ```

    A Pod in the same namespace can use just the Service name. A Pod in any other namespace must add the Service's
    namespace, and can leave off `svc.cluster.local`.

    The `client` Pod has never become ready, because it can't reach the `api` Service. Read its logs to find out why,
    then fix the `client` Deployment.
  hideDiagnosis: true
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: client}
      status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}
    hold: 2s
    text: The client Pod is ready
    why: The client still can't reach api.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: client}
      spec: {template: {spec: {containers: [{readinessProbe: {exec: {$command: {$matches: /tmp/found}}}}]}}}
    keep: true
    text: The client keeps its readiness probe
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: client}, spec: {template: {spec: {containers: [{env: [{name: API, value: "http://stock.api/"}]}]}}}}}
    text: Check the order. The Service's name comes first, and then its namespace.
  - {after: 60s, text: "Which name fails to resolve? `kubectl logs deploy/client --tail=3`{run}"}
  - {after: 120s, text: "The URL comes from the `API` environment variable in the Pod template. Which namespace is `api` in?"}
  - {after: 200s, text: "Run `kubectl edit deployment client`{run} and add the namespace to the hostname in `API`."}
  solution: ["kubectl set env deployment/client API=http://api.stock/"]
  alternatives:
  - ["kubectl set env deployment/client API=http://api.stock.svc.cluster.local/"]
  wrong:
  - {run: "kubectl set env deployment/client API=http://stock.api/", hint: Check the order}
  - {run: "kubectl get deployment client -o yaml | sed 's,- /tmp/found$,- /etc/hosts,' | kubectl replace -f -", rejected: true}
- name: node-port
  view: {diagram: inside-kube-proxy, focus: service/storefront}
  text: |
    # Expose it on every node

    A Service of type **NodePort** keeps its cluster IP and also accepts connections on one port of every node, even
    nodes that run none of its Pods. You can set that port in the `nodePort` field, next to `port`. Otherwise Kubernetes
    picks one, by default from 30000 to 32767.

    Change your manifest so that `storefront` is reachable on node port 30080. Then find a node's IP address and test
    the Service from outside the cluster with `curl`.
  checks:
  - request: {get: "http://172.18.0.11:30080/", from: outside, times: 3}
    text: node-1 responds on port 30080
    why: No Service is using that node port yet.
  - expect:
      apiVersion: v1
      kind: Service
      metadata: {name: storefront}
      spec: {ports: [{nodePort: 30080, targetPort: 80}], selector: {app: web}}
    text: The node port belongs to storefront
  - request: {get: "http://storefront:8000/"}
    hold: 3s
    keep: true
    text: storefront still responds on port 8000
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: storefront}, spec: {type: NodePort}}}
    after: 10s
    text: "The type is right. The PORT(S) column shows which node port you got: `kubectl get service storefront`{run}"
  - {after: 90s, text: "You need two fields: `spec.type` and `spec.ports[0].nodePort`. For node addresses: `kubectl get nodes -o wide`{run}"}
  solution:
  - apply: |
      apiVersion: v1
      kind: Service
      metadata:
        name: storefront
      spec:
        type: NodePort
        selector:
          app: web
        ports:
        - port: 8000
          targetPort: 80
          nodePort: 30080
  alternatives:
  - ["kubectl patch service storefront -p '{\"spec\":{\"type\":\"NodePort\",\"ports\":[{\"port\":8000,\"nodePort\":30080}]}}'"]
  wrong:
  - {run: "kubectl patch service storefront -p '{\"spec\":{\"type\":\"NodePort\"}}'", hint: The type is right}
- name: balancer
  text: |
    # Put a load balancer in front

    Node addresses change as nodes are replaced. For a stable external address, use a Service of type **LoadBalancer**.
    The cloud provider provisions a load balancer that, by default, forwards traffic to the Service's node port.

    Change the type in your manifest and apply it. Then watch EXTERNAL-IP go from `<pending>` to an IP address:

    - `kubectl get service storefront --watch`{run}

    This takes a minute or two, so speed up the clock if you like. On a cluster with no load balancer integration, the
    address stays `<pending>`. Press Ctrl+C to stop watching.
  predict: {ask: "Which component asks the cloud provider for the load balancer?", pick: part, answer: cloud-controller-manager}
  checks:
  - expect:
      apiVersion: v1
      kind: Service
      metadata: {name: storefront}
      spec: {type: LoadBalancer}
      status: {loadBalancer: {ingress: [{}]}}
    text: storefront has an external IP address
    why: No external IP address has been assigned yet.
  - request: {get: "http://storefront:8000/"}
    keep: true
    text: storefront still responds on port 8000
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: storefront}, spec: {type: LoadBalancer}}}
    text: "Your manifest is right. The provider is still provisioning: `kubectl events --for service/storefront`{run}"
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer}}}
    text: You changed the `web` Service. The one that needs an external address is `storefront`.
  - {after: 60s, text: "Only `spec.type` has to change."}
  solution:
  - apply: |
      apiVersion: v1
      kind: Service
      metadata:
        name: storefront
      spec:
        type: LoadBalancer
        selector:
          app: web
        ports:
        - port: 8000
          targetPort: 80
          nodePort: 30080
  alternatives:
  - ["kubectl patch service storefront -p '{\"spec\":{\"type\":\"LoadBalancer\"}}'"]
  wrong:
  - {run: "kubectl patch service web -p '{\"spec\":{\"type\":\"LoadBalancer\"}}'", hint: You changed the}
  quiz:
    ask: Which ports does an external request pass through, in order?
    options:
    - Load balancer 30080, node 8000, Pod 80
    - Load balancer 8000, node 30080, Pod 80
    - Load balancer 30080, node 30080, Pod 8000
    answer: 1
    explain:
    - The node port, 30080, is opened on the nodes, not on the load balancer.
    - The load balancer listens on port and forwards to nodePort, and the node forwards to targetPort.
    - Clients connect to the Service's port, 8000, and nginx listens on the targetPort, 80.
- name: cafe
  view: {diagram: request-path, focus: service/cafe}
  text: |
    # See it as a visitor

    Orbit Café is a small website. `cafe.yaml` has its Deployment, but no Service:

    - `kubectl apply -f cafe.yaml`{run}

    Give it a Service named `cafe` that accepts connections on port 80. Then open the **Browser** tab, go to `http://cafe`,
    and leave **Auto-reload** on. The status line names the Pod that answered each request.

    Keep watching while you replace every Pod. The names change, but the address doesn't:

    - `kubectl rollout restart deployment cafe`{run}
  checks:
  - request: {get: "http://cafe/", times: 24, distinctPods: 3}
    text: Three cafe Pods respond at http://cafe
    why: "{good} of {times} requests succeeded."
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: cafe}, spec: {ports: [{targetPort: 80}]}}}
    text: Your Service forwards to port 80 on the Pods. Which port does the container listen on?
  - {after: 90s, text: "The Pods' label and port are in the manifest: `cat cafe.yaml`{run}"}
  - {after: 180s, text: "Write a Service like `storefront`, with the selector `app: cafe`, `port: 80` and `targetPort: 8080`."}
  solution:
  - kubectl apply -f cafe.yaml
  - kubectl expose deployment cafe --port=80 --target-port=8080
  alternatives:
  - [kubectl apply -f cafe.yaml, "kubectl create service clusterip cafe --tcp=80:8080"]
  wrong:
  - {run: "kubectl apply -f cafe.yaml && kubectl expose deployment cafe --port=80", hint: Your Service forwards}
next: |
  # Recap

  - A **Service** gives a changing set of Pods a stable DNS name and **cluster IP**.
  - Its **selector** matches Pods by label. Their addresses are listed in **EndpointSlices**, and **kube-proxy** routes
    connections to the ready ones.
  - Clients connect to `port`, containers listen on `targetPort`, and nodes accept external traffic on `nodePort`.
  - **ClusterIP** is internal. **NodePort** adds a port on every node. **LoadBalancer** adds an external address.

  When a Service doesn't respond, check in this order:

  1. Does the name resolve? If not, check the namespace.
  2. Are there endpoints? If not, check the selector and the Pods' readiness.
  3. Is `targetPort` the port that the application listens on?

  In the Kubernetes documentation:

  - [Service](https://kubernetes.io/docs/concepts/services-networking/service/)
  - [DNS for Services and Pods](https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/)
  - [Debug Services](https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/)
