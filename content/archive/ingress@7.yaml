apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: ingress
  title: "Ingress: route HTTP and HTTPS traffic"
  minutes: 20
  concepts: [Ingress, Ingress controller, IngressClass, TLS]
cluster: {nodes: 3, provider: none, addons: [dns, ingress]}
seed: 17
outside:
- {name: shop.example, address: 172.18.0.11}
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
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: cart
  spec:
    replicas: 0
    selector:
      matchLabels: {app: cart}
    template:
      metadata:
        labels: {app: cart}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: cart
          image: hashicorp/http-echo:1.0
          args: ["-text=your cart is empty", "-listen=:80"]
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: cart
  spec:
    selector: {app: cart}
    ports:
    - port: 80
  ---
  apiVersion: v1
  kind: Secret
  metadata:
    name: shop-tls
  type: kubernetes.io/tls
  stringData:
    tls.key: |  # A public demo key. Never use it for a real site.
      -----BEGIN PRIVATE KEY-----
      MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgD/tVgNIvhJb8dvMf
      GdGljFrG6LXK3OGedrBJm9uMramhRANCAAR1kciyRIkZ07fn6rs02+8tUi6dTZrI
      m5gt2BMyKpOG9Vrhd3e2jqfvI86VoI+vD74q3xewznxVnKQhLTyPSsXs
      -----END PRIVATE KEY-----
    tls.crt: |
      -----BEGIN CERTIFICATE-----
      MIIBMTCB2aADAgECAgEBMAoGCCqGSM49BAMCMBIxEDAOBgNVBAMMB1Nob3AgQ0Ew
      HhcNMjUxMjE1MDAwMDAwWhcNMzYwMTAxMDAwMDAwWjAXMRUwEwYDVQQDDAxzaG9w
      LmV4YW1wbGUwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAR1kciyRIkZ07fn6rs0
      2+8tUi6dTZrIm5gt2BMyKpOG9Vrhd3e2jqfvI86VoI+vD74q3xewznxVnKQhLTyP
      SsXsoxswGTAXBgNVHREEEDAOggxzaG9wLmV4YW1wbGUwCgYIKoZIzj0EAwIDRwAw
      RAIgAO6bbzHM+hItVBD5eaMHpvKJYB4I3eFgd4s80MrroxYCIHPvDlm1uCPZQ/x/
      05YVqydOWBYjJMwExGzcNFi+dytz
      -----END CERTIFICATE-----
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: shop
  spec:
    ingressClassName: traefik
    rules:
    - host: shop.example
      http:
        paths:
        - path: /
          pathType: Prefix
          backend: {service: {name: web, port: {number: 80}}}
files:
  shop.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: shop
    spec:
      ingressClassName: traefik
      rules:
      - host: shop.example
        http:
          paths:
          - path: /
            pathType: Prefix
            backend:
              service: {name: web, port: {number: 80}}
  blog-app.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: blog
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: blog
      namespace: blog
    spec:
      replicas: 1
      selector:
        matchLabels: {app: blog}
      template:
        metadata:
          labels: {app: blog}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: blog
            image: hashicorp/http-echo:1.0
            args: ["-text=welcome to the blog", "-listen=:8080"]
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: blog
      namespace: blog
    spec:
      selector: {app: blog}
      ports:
      - port: 80
        targetPort: 8080
  blog-ingress.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: blog
    spec:
      ingressClassName: nginx
      rules:
      - host: blog.example
        http:
          paths:
          - path: /
            pathType: Prefix
            backend:
              service: {name: blog, port: {number: 80}}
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
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: cafe
    spec:
      selector: {app: cafe}
      ports:
      - {port: 80, targetPort: 8080}
glossary:
  Ingress: An object with rules that route external HTTP and HTTPS requests to Services by hostname and path.
  Ingress controller: A reverse proxy that watches Ingress objects and routes requests according to their rules.
  IngressClass: A cluster-scoped object that names the controller responsible for the Ingresses that refer to it.
  backend: The Service and port that a rule sends requests to.
  TLS: The protocol that encrypts HTTPS connections and lets the client verify the server's certificate.
view: {diagram: ingress, focus: ingress/shop}
steps:
- name: class
  text: |
    # An Ingress needs a controller

    One load balancer per Service gets expensive, and a Service can't see URLs. An **Ingress** lets many Services share one
    address by routing at layer 7, on the hostname and path of each HTTP request.

    An Ingress is only configuration. An **Ingress controller**, a reverse proxy that you install separately, handles the
    requests. This is `shop.yaml`, which is already applied:

    ```yaml
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: shop
    spec:
      ingressClassName: traefik  # (1)
      rules:
      - host: shop.example  # (2)
        http:
          paths:
          - path: /  # (3)
            pathType: Prefix
            backend:  # (4)
              service: {name: web, port: {number: 80}}
    ```

    1. The name of an **IngressClass**, which in turn names a controller.
    2. The rule applies to requests with this `Host` header.
    3. With `Prefix`, this path and every path below it match.
    4. The **backend** is a Service and one of its ports.

    The shop returns 404. Compare the Ingress's CLASS with the classes that exist:

    - `curl -i http://shop.example/`{run}
    - `kubectl get ingresses,ingressclasses`{run}

    Correct the file with `nano shop.yaml`{run}, then run `kubectl apply -f shop.yaml`{run} and repeat the request.
  checks:
  - request: {get: "http://ingress-nginx-controller.ingress-nginx/", host: shop.example, times: 2}
    text: shop.example responds with 200
    why: No controller is serving this Ingress yet.
  - expect:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec:
        ingressClassName: {$not: traefik}
        rules: [{host: shop.example, http: {paths: [{pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]
    text: The shop Ingress has a working class and its original rule
    why: Change only the class.
  hints:
  - when: {expect: {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: shop}, spec: {ingressClassName: ingress-nginx}}}
    text: "`ingress-nginx` is the controller. `ingressClassName` takes the NAME of its IngressClass."
  - {after: 60s, text: "Is there an IngressClass named `traefik`?"}
  - {after: 120s, text: "Set `spec.ingressClassName` to `nginx`, and apply the file."}
  solution:
  - apply: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: shop
      spec:
        ingressClassName: nginx
        rules:
        - host: shop.example
          http:
            paths:
            - path: /
              pathType: Prefix
              backend:
                service: {name: web, port: {number: 80}}
  alternatives:
  - [kubectl delete ingress shop, "sed /ingressClassName/d shop.yaml | kubectl apply -f -"]
  wrong:
  - {run: "sed s/traefik/ingress-nginx/ shop.yaml | kubectl apply -f -", hint: "`ingress-nginx` is"}
- name: path
  text: |
    # Your turn: route a path

    The shopping cart has its own Service, `cart`, on port 80. For now, every path goes to `web`, which has no such page:

    - `curl -i http://shop.example/cart`{run}

    Change the Ingress so that `/cart` and everything below it go to `cart`. All other paths must still go to `web`.

    When several paths match a request, the longest one wins, regardless of their order. Once your rule works, the 404
    turns into a 503. You'll fix that next.
  predict: {ask: "With the new rule, which Service gets a request for /cartoon?", pick: service, answer: web}
  checks:
  - script: "for p in cart cart/help; do curl -s http://shop.example/$p | grep -qE '503|your cart' || exit 1; done"
    text: /cart and /cart/help are routed to cart
    why: At least one of them still goes to web.
  - expect:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      spec: {rules: [{host: shop.example, http: {paths: [{backend: {service: {name: cart, port: {number: 80}}}}]}}]}
    text: The cart Service is a backend
    why: No rule for shop.example routes to port 80 of cart.
  - request: {get: "http://ingress-nginx-controller.ingress-nginx/", host: shop.example}
    keep: true
    text: The home page still responds
  hints:
  - when: {expect: {apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {rules: [{http: {paths: [{path: /cart, pathType: Exact}]}}]}}}
    text: "An `Exact` path matches only `/cart` itself. Which `pathType` also matches `/cart/help`?"
  - {after: 90s, text: "Which list in `shop.yaml` needs a second entry: `rules` or `paths`?"}
  - {after: 180s, text: "Copy the entry under `paths`, then change its `path` and the Service name."}
  solution:
  - apply: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: shop
      spec:
        ingressClassName: nginx
        rules:
        - host: shop.example
          http:
            paths:
            - path: /
              pathType: Prefix
              backend:
                service: {name: web, port: {number: 80}}
            - path: /cart
              pathType: Prefix
              backend:
                service: {name: cart, port: {number: 80}}
  alternatives:
  - ["kubectl create ingress cart --class=nginx --rule='shop.example/cart*=cart:80'"]
  wrong:
  - {run: "kubectl create ingress cart --class=nginx --rule='shop.example/cart=cart:80'", hint: An `Exact` path}
  quiz:
    ask: Which request matches the Prefix path /cart?
    options: [GET /cartoon, GET /cart/42, GET /shop/cart]
    answer: 1
    explain:
    - Prefix compares whole path segments, and cartoon is a different segment from cart.
    - The first segment is cart, and anything may follow it.
    - A prefix has to match from the start of the path.
- name: pods
  hideDiagnosis: true
  text: |
    # Diagnose a 503

    The rule matches, but the cart returns a 503:

    - `curl -i http://shop.example/cart`{run}

    Follow the request from the Ingress to the Service to the Pods. Find the cause and fix it.
  checks:
  - request: {get: "http://ingress-nginx-controller.ingress-nginx/cart", host: shop.example, times: 2}
    text: /cart responds with 200
    why: "{good} of {times} requests succeeded."
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {run: cart}}}}
    text: "Your Pod has the label `run=cart`, but the Service selects `app=cart`. Which workload should create those Pods?"
  - {after: 60s, text: "Does the backend have endpoints? `kubectl describe ingress shop`{run}"}
  - {after: 120s, text: "Look at the number of replicas: `kubectl get deployments`{run}"}
  solution: [kubectl scale deployment cart --replicas=1]
  alternatives:
  - [kubectl scale deployment cart --replicas=3]
  wrong:
  - {run: "kubectl run cart --image=nginx:1.27", hint: Your Pod has}
  quiz:
    ask: What does a 503 from this Ingress controller usually mean?
    options:
    - A rule matched, but its backend Service has no ready Pods.
    - No rule matched the hostname and path of the request.
    - The Ingress controller's own Pod has stopped running.
    answer: 0
    explain:
    - The controller has a route but no endpoint to send the request to.
    - A request that matches no rule gets a 404.
    - A stopped controller sends no HTTP response at all, so the connection fails.
- name: https
  view: {diagram: request-path, focus: ingress/shop}
  text: |
    # Your turn: serve HTTPS

    Plain HTTP can be read in transit. To serve HTTPS, the controller needs a **TLS** certificate for the hostname, stored
    in a Secret of type `kubernetes.io/tls` in the Ingress's namespace. You refer to it like this:

    ```
    spec:
      tls:
      - hosts: [HOSTNAME]
        secretName: SECRET
    ```

    A suitable Secret already exists. Find it, and make the Ingress use it for `shop.example`.

    Compare the certificate's subject before and after. `-k` skips verification, because curl doesn't trust this private CA:

    - `curl -skv https://shop.example/ 2>&1 | grep subject`{run}
    - `curl -i http://shop.example/`{run}

    Afterward, HTTP requests get a 308 redirect to HTTPS. That's a default of ingress-nginx, not a feature of Ingress.
    The diagram shows your last request: TLS ends at the controller, which connects to the Pod with plain HTTP.
  checks:
  - script: "curl -skv https://shop.example/ 2>&1 | grep -q 'subject: CN=shop.example'"
    text: HTTPS uses the certificate for shop.example
    why: The controller still presents its default certificate.
  - script: curl -skf https://shop.example/ && curl -skf https://shop.example/cart
    keep: true
    text: The home page and the cart still respond
    why: Keep the rules of the Ingress.
  - expect:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      spec: {tls: [{hosts: [shop.example]}], rules: [{host: shop.example}]}
    text: The TLS entry and the rule both name shop.example
    why: One of them lacks the hostname.
  hints:
  - when: {expect: {apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {tls: [{secretName: shop}]}}}
    text: "There is no Secret named `shop`, so the controller falls back to its default certificate."
  - {after: 60s, text: "Which Secret has the right type? `kubectl get secrets`{run}"}
  - {after: 150s, text: "Add `tls` next to `rules`, with the host `shop.example` and `secretName: shop-tls`."}
  solution:
  - apply: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: shop
      spec:
        ingressClassName: nginx
        tls:
        - hosts: [shop.example]
          secretName: shop-tls
        rules:
        - host: shop.example
          http:
            paths:
            - path: /
              pathType: Prefix
              backend:
                service: {name: web, port: {number: 80}}
            - path: /cart
              pathType: Prefix
              backend:
                service: {name: cart, port: {number: 80}}
  alternatives:
  - [kubectl delete ingress shop, "kubectl create ingress shop --class=nginx --rule='shop.example/*=web:80,tls=shop-tls' --rule='shop.example/cart*=cart:80'"]
  wrong:
  - {run: "kubectl patch ingress shop -p '{\"spec\":{\"tls\":[{\"hosts\":[\"shop.example\"],\"secretName\":\"shop\"}]}}'", hint: There is no Secret}
  quiz:
    ask: Which traffic is encrypted now?
    options:
    - From the client to the Ingress controller
    - From the client all the way to the web Pods
    - From the Ingress controller to the web Pods
    answer: 0
    explain:
    - The controller terminates TLS, which is how it can read the path.
    - The Pods don't have the certificate, and they receive plain HTTP.
    - That hop is plain HTTP unless you configure the controller and the application for TLS.
- name: host
  hideDiagnosis: true
  text: |
    # Diagnose a second site

    Another team wants to serve `blog.example` from the same address. Apply their files. The name isn't in DNS yet, so
    set the `Host` header yourself:

    - `kubectl apply -f blog-app.yaml -f blog-ingress.yaml`{run}
    - `curl -i -H 'Host: blog.example' http://172.18.0.11/`{run}

    You get another 503, but this time the Pod is ready and its Service has an endpoint. Make the blog respond without
    changing `blog-app.yaml`.
  checks:
  - script: "curl -s -H 'Host: blog.example' http://172.18.0.11/ | grep -q 'welcome to the blog'"
    text: blog.example serves the blog
    why: The request doesn't reach the blog Pod.
  - any:
    - expect:
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {namespace: blog}
        spec: {rules: [{host: blog.example}]}
    - expect: {apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {rules: [{host: blog.example}]}}
    text: The rule applies only to blog.example
    why: No Ingress has a rule for that host.
  hints:
  - when:
      all:
      - expect: {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {namespace: default}, spec: {rules: [{host: blog.example}]}}
      - any:
        - ran: kubectl apply -n blog -f blog-ingress.yaml
        - script: "grep -q 'namespace: *blog' blog-ingress.yaml"
    text: "Two Ingresses can't have the same host and path, even in different namespaces. Delete the one in `default`, then apply the one for `blog`."
  - {after: 90s, text: "What does the Backends column show? `kubectl describe ingress blog`{run}"}
  - {after: 150s, text: "Compare the namespaces: `kubectl get ingresses,services -A`{run}"}
  - {after: 240s, text: "An Ingress can only refer to Services in its own namespace. Delete it first, because the controller rejects a second Ingress for the same host and path. Then set `metadata.namespace`, and apply it again."}
  solution:
  - kubectl apply -f blog-app.yaml
  - kubectl delete ingress blog --ignore-not-found
  - apply: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: blog
        namespace: blog
      spec:
        ingressClassName: nginx
        rules:
        - host: blog.example
          http:
            paths:
            - path: /
              pathType: Prefix
              backend:
                service: {name: blog, port: {number: 80}}
  alternatives:
  - [kubectl apply -f blog-app.yaml, kubectl apply -n blog -f blog-ingress.yaml]
  wrong:
  - {run: "kubectl apply -f blog-app.yaml -f blog-ingress.yaml; sleep 5; kubectl apply -n blog -f blog-ingress.yaml", hint: Two Ingresses}
  - {run: "kubectl apply -f blog-app.yaml -f blog-ingress.yaml; sleep 5; yq -i '.metadata.namespace = \"blog\"' blog-ingress.yaml; kubectl apply -f blog-ingress.yaml", hint: Two Ingresses}
  accepted:
  - {change: change Ingress/blog metadata.name, reason: The text doesn't name the Ingress.}
- name: cafe
  view: {diagram: request-path, focus: ingress/cafe}
  text: |
    # Your turn: publish a website

    Orbit Café is a small website. `cafe.yaml` has its Deployment and a Service named `cafe`:

    - `kubectl apply -f cafe.yaml`{run}

    Publish it at `cafe.example` with a new Ingress. Then open the **Browser** tab and go to `http://cafe.example`. In this
    cluster, the browser resolves every Ingress host to the controller. On a real one, you'd add a DNS record.

    Click **Locations** on the page, to check that paths below `/` work too. The diagram shows each request's path.
  checks:
  - script: "curl -s -H 'Host: cafe.example' http://172.18.0.11/ | grep -q 'Order now'"
    text: cafe.example serves the menu
    why: The request doesn't reach a cafe Pod.
  - script: "curl -s -H 'Host: cafe.example' http://172.18.0.11/locations | grep -q 'Find us'"
    text: cafe.example/locations serves its page
    why: The request doesn't reach a cafe Pod.
  - expect: {apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {rules: [{host: cafe.example}]}}
    text: The rule applies only to cafe.example
    why: No Ingress has a rule for that host.
  hints:
  - when: {expect: {apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {rules: [{host: cafe.example, http: {paths: [{path: /, pathType: Exact}]}}]}}}
    text: "Only `/` itself matches, so the style sheet and the other pages get a 404. Which `pathType` covers them?"
  - {after: 90s, text: "Which Ingress manifest can you copy? Start a new file with `nano cafe-ingress.yaml`{run}"}
  - {after: 180s, text: "Start from `blog-ingress.yaml`, without a namespace. Change the name, the `host` and the backend Service."}
  solution:
  - kubectl apply -f cafe.yaml
  - apply: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: cafe
      spec:
        ingressClassName: nginx
        rules:
        - host: cafe.example
          http:
            paths:
            - path: /
              pathType: Prefix
              backend:
                service: {name: cafe, port: {number: 80}}
  alternatives:
  - [kubectl apply -f cafe.yaml, "kubectl create ingress cafe --class=nginx --rule='cafe.example/*=cafe:80'"]
  wrong:
  - {run: "kubectl apply -f cafe.yaml && kubectl create ingress cafe --class=nginx --rule='cafe.example/=cafe:80'", hint: Only `/` itself}
  accepted:
  - {change: change Ingress/cafe metadata.name, reason: The text doesn't name the Ingress.}
next: |
  # Recap

  - An **Ingress** routes HTTP requests to Services in its own namespace, by hostname and path.
  - `ingressClassName` names an **IngressClass**. Without a matching **Ingress controller**, nothing happens.
  - The controller terminates **TLS** with a certificate from a Secret.
  - For a 404 from the controller, check the class, host and path. For a 503, check the **backend** and its endpoints.

  Every site depends on the controller. To see that, stop it and request the shop again:
  `kubectl scale deployment ingress-nginx-controller -n ingress-nginx --replicas=0`{run}

  The ingress-nginx project was retired in March 2026 and gets no more security fixes, so choose another controller for
  your own clusters. The Ingress API is stable but frozen. New features go into the Gateway API, the subject of the next lesson.

  In the Kubernetes documentation:

  - [Ingress](https://kubernetes.io/docs/concepts/services-networking/ingress/)
  - [Ingress Controllers](https://kubernetes.io/docs/concepts/services-networking/ingress-controllers/)
