apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: namespace
  title: "Namespaces: build a dev environment"
  minutes: 20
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
files:
  dev.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: shop-dev
    ---
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: dev-quota
      namespace: shop-dev
    spec:
      hard:
        pods: "4"
  ingress.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: web
      namespace: shop-dev
    spec:
      ingressClassName: nginx
      rules:
      - host: dev.shop.example
        http:
          paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: web
                port: {number: 80}
  cart.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cart
      namespace: shop-dev
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: cart
      template:
        metadata:
          labels:
            app: cart
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: nginx
            image: nginx:1.28
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: cart
    spec:
      selector:
        app: cart
      ports:
      - port: 80
glossary:
  namespace: A scope for object names, quotas and permissions within one cluster.
  cluster-scoped: Belonging to the whole cluster rather than to a namespace.
  ResourceQuota: An object that caps the total resources or number of objects in a namespace.
  Ingress: An object with rules that route external HTTP requests to Services.
  Ingress controller: The reverse proxy that implements the rules of Ingress objects.
  NetworkPolicy: An object that restricts which connections the selected Pods can accept or open.
view: {diagram: namespace, focus: namespace/shop}
steps:
- name: create
  text: |
    # Create a namespace

    The production shop runs in this cluster, and you need a dev environment that won't interfere with it. A **namespace**
    is a scope for names: objects in different namespaces can have the same name. This is `dev.yaml`:

    ```yaml
    apiVersion: v1
    kind: Namespace
    metadata:
      name: shop-dev # (1)
    ---
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: dev-quota
      namespace: shop-dev # (2)
    spec:
      hard:
        pods: "4" # (3)
    ```

    1. A Namespace is itself **cluster-scoped**, like a Node. It isn't inside any namespace.
    2. Most other resources are namespaced. Without this field, kubectl uses the `-n` flag, or else your current namespace.
    3. This **ResourceQuota** allows at most four Pods. Quotas can also cap CPU, memory and storage.

    Check your current namespace, where an empty column means `default`. Then apply the file:

    - `kubectl config get-contexts`{run}
    - `kubectl apply -f dev.yaml`{run}
    - `kubectl describe namespace shop-dev`{run}
  predict: {ask: "If the quota's manifest had no namespace field, which namespace would it be created in?", pick: namespace, answer: default}
  checks:
  - expect: {apiVersion: v1, kind: ResourceQuota, metadata: {namespace: shop-dev}, spec: {hard: {pods: "4"}}}
    text: shop-dev has a quota of four Pods
    why: There is no such quota in shop-dev.
  hints:
  - when: {expect: {apiVersion: v1, kind: ResourceQuota, metadata: {namespace: default}}}
    text: Your quota is in the `default` namespace. Delete it, and create it in `shop-dev`.
  - {after: 90s, text: "kubectl applies the objects in a file in order, so the Namespace exists by the time the quota needs it."}
  solution: [kubectl apply -f dev.yaml]
  wrong:
  - {run: kubectl create quota dev-quota --hard=pods=4, hint: Your quota is in}
- name: app
  text: |
    # Your turn: deploy the dev shop

    kubectl shows one namespace at a time. Use `-n` to choose it, or `-A` to see them all:

    - `kubectl get deployments,services -n shop`{run}
    - `kubectl get deployments -A`{run}

    In `shop-dev`, create the following, with manifests or with kubectl commands:

    - a Deployment named `web` with two replicas of `nginx:1.28`
    - a Service named `web` that routes port 80 to those Pods

    Production uses the same names, and must not change.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop-dev}
      spec: {template: {spec: {containers: [{image: "nginx:1.28"}]}}, replicas: 2}
      status: {readyReplicas: 2}
    text: Two web Pods run nginx:1.28 in shop-dev
    why: "{readyReplicas} of 2 are ready."
  - script: kubectl exec -n shop deploy/web -- curl -fsS -m 2 http://web.shop-dev/
    text: The web Service in shop-dev responds
    why: A request to port 80 of that Service fails.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop}, spec: {replicas: 3, template: {spec: {containers: [{image: "nginx:1.27"}]}}}}
    keep: true
    text: Production is unchanged
    why: The web Deployment in shop should have three replicas of nginx:1.27.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: default}}}
    text: Your Deployment is in the `default` namespace. Objects can't be moved, so delete it and create it in `shop-dev`.
  - {after: 90s, text: "How will each object get its namespace? Set `metadata.namespace`, or add `-n shop-dev` to every command."}
  - {after: 180s, text: "The quickest way is `kubectl create deployment`, followed by `kubectl expose deployment`. Both have examples under `--help`."}
  solution:
  - kubectl create deployment web --image=nginx:1.28 --replicas=2 -n shop-dev
  - kubectl expose deployment web --port=80 -n shop-dev
  alternatives:
  - - apply: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
          namespace: shop-dev
        spec:
          replicas: 2
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
            spec:
              terminationGracePeriodSeconds: 2
              containers:
              - name: nginx
                image: nginx:1.28
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: web
          namespace: shop-dev
        spec:
          selector:
            app: web
          ports:
          - port: 80
  wrong:
  - {run: kubectl create deployment web --image=nginx:1.28 --replicas=2, hint: Your Deployment is in}
- name: entrance
  text: |
    # Share the Ingress controller

    An **Ingress** routes HTTP requests from outside the cluster to a Service. This cluster has one **Ingress controller**,
    which reads the Ingresses in every namespace. `ingress.yaml` gives the dev shop its own hostname:

    ```yaml
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: web
      namespace: shop-dev
    spec:
      ingressClassName: nginx
      rules:
      - host: dev.shop.example # (1)
        http:
          paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: web # (2)
                port: {number: 80}
    ```

    1. Hostnames aren't scoped by namespace, so this one must differ from production's `shop.example`.
    2. The Service that receives the requests.

    Apply it, wait a few seconds, and send a request:

    - `kubectl apply -f ingress.yaml`{run}
    - `curl http://dev.shop.example/`{run}
  checks:
  - request: {get: "http://dev.shop.example/", from: outside, times: 2}
    text: dev.shop.example responds
    why: No Ingress routes that hostname to a ready Pod yet.
  - request: {get: "http://shop.example/", from: outside, times: 2}
    keep: true
    text: shop.example responds
  hints:
  - {after: 60s, text: "A 404 means that the controller has no rule for the hostname. Check the HOSTS column: `kubectl get ingress -A`{run}"}
  solution: [kubectl apply -f ingress.yaml]
  quiz:
    ask: Two Services are named web. Which one does the new Ingress route to?
    options:
    - The one in shop-dev, next to the Ingress
    - The one in shop, which was created first
    - Both, because the controller is cluster-wide
    answer: 0
    explain:
    - An Ingress can only refer to Services in its own namespace.
    - Age doesn't matter, because the name is looked up in just one namespace.
    - The controller is shared, but it resolves each backend within its Ingress's namespace.
- name: reach
  text: |
    # Test the isolation

    Cluster DNS resolves a short Service name in the Pod's own namespace. To reach another namespace, add its name.

    From a dev Pod, call both Services. The `Server` header shows the nginx version, which is 1.28 in dev and 1.27 in production:

    - `kubectl exec -n shop-dev deploy/web -- curl -sI http://web/`{run}
    - `kubectl exec -n shop-dev deploy/web -- curl -sI http://web.shop/`{run}
  checks:
  - ran: kubectl exec http://web.shop
    succeeded: true
    text: You've called production from a dev Pod
    why: Send a request to http://web.shop/ with kubectl exec.
  hints:
  - {after: 60s, text: "`web.shop` is short for `web.shop.svc.cluster.local`: the Service `web` in the namespace `shop`."}
  solution: ["kubectl exec -n shop-dev deploy/web -- curl -sI http://web.shop/"]
  accepted:
  - {change: drop action 1 -sI, reason: The flags only shorten the output.}
  quiz:
    ask: The dev Pod reached production. What would block that connection?
    options:
    - A ResourceQuota in shop-dev
    - A NetworkPolicy in shop
    - Running dev on other nodes
    answer: 1
    explain:
    - A quota limits what you can create, not where Pods can connect.
    - Namespaces don't isolate network traffic by default, so you need a policy and a network plugin that enforces it.
    - By default, Pods can reach each other across all nodes.
- name: full
  text: |
    # Exceed the quota

    Scale the dev shop up for a load test:

    - `kubectl scale deployment web --replicas=6 -n shop-dev`{run}
    - `kubectl get deployments,pods -n shop-dev`{run}

    The command succeeds, but two Pods are missing, and they aren't even Pending. The ReplicaSet is what creates Pods, so
    that's where the error is reported. Read its Events:

    - `kubectl describe replicaset -n shop-dev`{run}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop-dev}
      spec: {replicas: 6}
      status: {readyReplicas: 4, conditions: [{type: ReplicaFailure, status: "True"}]}
    hold: 2s
    text: Four of six Pods run, and the rest are rejected
    why: "Desired: {spec.replicas}. Ready: {readyReplicas}."
  hints:
  - {after: 60s, text: "After you scale, look for FailedCreate and \"exceeded quota\" at the end of the ReplicaSet's description."}
  solution: [kubectl scale deployment web --replicas=6 -n shop-dev]
  quiz:
    ask: Why are the two missing Pods not listed as Pending?
    options:
    - The API server rejected them.
    - The scheduler found no node for them.
    - The kubelet evicted them after they started.
    answer: 0
    explain:
    - Quotas are enforced at admission, before an object is stored.
    - A Pod that can't be scheduled exists, and would be listed as Pending.
    - A quota never evicts Pods, even if you lower it below the current usage.
- name: raise
  text: |
    # Your turn: raise the quota

    The platform team has approved eight Pods for `shop-dev`, and no more. Make that change, and get all six replicas running.
  checks:
  - expect: {apiVersion: v1, kind: ResourceQuota, metadata: {namespace: shop-dev}, spec: {hard: {pods: "8"}}}
    text: shop-dev has a quota of eight Pods
    why: No quota in shop-dev allows exactly eight Pods.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop-dev}, status: {readyReplicas: 6}}
    text: Six web Pods are ready
    why: "{readyReplicas} of 6 are ready."
  hints:
  - when: {expect: {apiVersion: v1, kind: ResourceQuota, metadata: {namespace: shop-dev}}, atLeast: 2}
    text: The namespace has two quotas now. A new Pod must fit within all of them, so the lower one still applies.
  - when: {expect: {apiVersion: v1, kind: ResourceQuota, metadata: {name: dev-quota, namespace: shop-dev}, spec: {hard: {pods: "8"}}}}
    text: The quota is right. The ReplicaSet controller waits longer after each failed attempt, so speed up the clock.
  - {after: 60s, text: "Which object sets the limit? Compare Used and Hard: `kubectl describe quota -n shop-dev`{run}"}
  - {after: 150s, text: "Change `spec.hard.pods` with `nano dev.yaml`{run}, and apply the file."}
  solution:
  - apply: |
      apiVersion: v1
      kind: Namespace
      metadata:
        name: shop-dev
      ---
      apiVersion: v1
      kind: ResourceQuota
      metadata:
        name: dev-quota
        namespace: shop-dev
      spec:
        hard:
          pods: "8"
  alternatives:
  - [kubectl delete quota dev-quota -n shop-dev, kubectl create quota bigger --hard=pods=8 -n shop-dev]
  wrong:
  - {run: kubectl create quota bigger --hard=pods=8 -n shop-dev, hint: The namespace has two quotas}
  accepted:
  - {change: change Namespace/shop-dev metadata.name, reason: "The namespace already exists, so its manifest doesn't matter."}
- name: diagnose
  text: |
    # Created, but not found

    A colleague adds a shopping cart to the dev environment. kubectl reports that both objects were created, but the `web`
    Pods can't reach the cart:

    - `kubectl apply -f cart.yaml`{run}
    - `kubectl exec -n shop-dev deploy/web -- curl -sS http://cart/`{run}

    Find the cause and fix it. Remove anything that was created by mistake.
  hideDiagnosis: true
  checks:
  - script: kubectl exec -n shop-dev deploy/web -- curl -fsS -m 2 http://cart/
    text: The web Pods can reach the cart
    why: A request to http://cart/ fails.
  - expect: {apiVersion: v1, kind: Service, metadata: {name: cart, namespace: default}}
    atLeast: 0
    atMost: 0
    keep: true
    text: No stray objects are left
    why: An object from cart.yaml is in the wrong place.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cart, namespace: shop-dev}, status: {readyReplicas: 1}}
    text: The cart Deployment is ready
    why: No cart Pod is ready.
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: cart, namespace: shop-dev}}}
    text: "The Service is in `shop-dev` now. Applying it there doesn't remove an earlier copy, so check for one: `kubectl get services -A`{run}"
  - {after: 60s, text: "The name doesn't resolve. Does the Service exist where you expect it? `kubectl get services -A`{run}"}
  - {after: 150s, text: "Each object in a file needs its own `metadata.namespace`. Add it to the Service, and delete the copy in `default`."}
  solution:
  - kubectl delete service cart -n default --ignore-not-found
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cart
        namespace: shop-dev
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: cart
        template:
          metadata:
            labels:
              app: cart
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: nginx
              image: nginx:1.28
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: cart
        namespace: shop-dev
      spec:
        selector:
          app: cart
        ports:
        - port: 80
  alternatives:
  - [kubectl apply -f cart.yaml, kubectl delete service cart, kubectl apply -f cart.yaml -n shop-dev]
  wrong:
  - {run: "kubectl apply -f cart.yaml && kubectl apply -f cart.yaml -n shop-dev", hint: The Service is in}
- name: clear
  text: |
    # Delete the environment

    The test is over. Deleting a namespace deletes everything in it, without asking for confirmation, so check the name first:

    - `kubectl delete namespace shop-dev`{run}
    - `curl http://shop.example/`{run}

    The namespace stays in the Terminating phase until all of its objects are gone.
  checks:
  - expect: {apiVersion: v1, kind: Namespace, metadata: {name: shop-dev}}
    atLeast: 0
    atMost: 0
    text: shop-dev is gone
    why: The namespace still exists.
  - request: {get: "http://shop.example/", from: outside, times: 2}
    keep: true
    text: shop.example responds
  hints:
  - {after: 60s, text: "Deletion waits for the Pods to terminate. To see what's left: `kubectl get all -n shop-dev`{run}"}
  solution: [kubectl delete namespace shop-dev]
  quiz:
    ask: Which of these still exists?
    options:
    - The Ingress for dev.shop.example
    - The IngressClass named nginx
    - The ResourceQuota named dev-quota
    answer: 1
    explain:
    - An Ingress is namespaced, so it was deleted with shop-dev.
    - An IngressClass is cluster-scoped, so it doesn't belong to any namespace.
    - A ResourceQuota is an object in the namespace that it limits, and is deleted with it.
next: |
  # Recap

  - A **namespace** scopes names, quotas and permissions. Choose one with `metadata.namespace` or `-n`, and search them all with `-A`.
  - Some resources are **cluster-scoped**. List them: `kubectl api-resources --namespaced=false`{run}
  - A **ResourceQuota** rejects new objects. If a Deployment's Pods are missing, read the ReplicaSet's events.
  - Namespaces don't isolate the network. A Pod can reach `SERVICE.NAMESPACE` unless a **NetworkPolicy** denies it.

  In the Kubernetes documentation:

  - [Namespaces](https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/)
  - [Resource Quotas](https://kubernetes.io/docs/concepts/policy/resource-quotas/)
  - [Multi-tenancy](https://kubernetes.io/docs/concepts/security/multi-tenancy/)
