apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: gateway-api
  title: "Gateway API: the successor to Ingress"
  minutes: 20
  concepts: [GatewayClass, Gateway, HTTPRoute, Listener, Traffic splitting]
cluster: {nodes: 1, provider: none, addons: [dns, gateway]}
seed: 45
opens: 30s
outside:
- {name: shop.example, address: 172.18.0.11}
- {name: preview.example, address: 172.18.0.11}
- {name: blog.example, address: 172.18.0.11}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: blog
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 1
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: web
          image: hashicorp/http-echo:1.0
          args: ["-text=shop v1", "-listen=:8080"]
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
      targetPort: 8080
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web-v2
  spec:
    replicas: 1
    selector:
      matchLabels: {app: web-v2}
    template:
      metadata:
        labels: {app: web-v2}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: web-v2
          image: hashicorp/http-echo:1.0
          args: ["-text=shop v2", "-listen=:8080"]
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web-v2
  spec:
    selector: {app: web-v2}
    ports:
    - port: 80
      targetPort: 8080
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: cart
  spec:
    replicas: 1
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
          args: ["-text=your cart is empty", "-listen=:8080"]
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: cart
  spec:
    selector: {app: cart}
    ports:
    - port: 8080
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
  ---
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
          backend: {service: {name: web, port: {number: 80}}}
        - path: /cart
          pathType: Prefix
          backend: {service: {name: cart, port: {number: 8080}}}
files:
  gateway.yaml: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata:
      name: front
    spec:
      gatewayClassName: nginx
      listeners:
      - name: http
        protocol: HTTP
        port: 80
  preview.yaml: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: preview
    spec:
      parentRefs:
      - name: front
      hostnames: [preview.example]
      rules:
      - matches:
        - path: {type: PathPrefix, value: /}
        backendRefs:
        - {name: web-v2, port: 80}
  blog-route.yaml: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: blog
      namespace: blog
    spec:
      parentRefs:
      - {name: front, namespace: default}
      hostnames: [blog.example]
      rules:
      - backendRefs:
        - {name: blog, port: 80}
glossary:
  GatewayClass: A cluster-scoped object that names the controller that implements Gateways of that class.
  Gateway: An entry point for traffic, with an address and one or more listeners.
  listener: A port and protocol on a Gateway, with optional hostname, TLS and route restrictions.
  HTTPRoute: An object that attaches to a Gateway and routes HTTP requests to backends.
view: {diagram: ingress, focus: gateway/front}
steps:
- name: gateway
  text: |
    # Create a Gateway

    Ingress covers hostnames, paths and TLS. Anything else needs controller-specific annotations, and ingress-nginx, a widely
    used controller, was retired in March 2026. The Gateway API is the successor, with one kind for each role:

    - A **GatewayClass**, from the infrastructure provider, names a controller.
    - A **Gateway**, from the cluster operator, defines where traffic enters.
    - An **HTTPRoute**, from an application team, defines where it goes.

    These are custom resources that you install along with a controller. This cluster has both.

    ```yaml
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata:
      name: front
    spec:
      gatewayClassName: nginx  # (1)
      listeners:  # (2)
      - name: http
        protocol: HTTP
        port: 80
    ```

    1. The GatewayClass, which plays the role of an IngressClass.
    2. Each **listener** accepts one protocol on one port. Its `allowedRoutes.namespaces.from` field says which namespaces
       can attach routes: `Same` by default, `All`, or those that match a `Selector`.

    Apply it, and wait for an ADDRESS and for PROGRAMMED to be True:

    - `kubectl apply -f gateway.yaml`{run}
    - `kubectl get gatewayclasses,gateways`{run}
  checks:
  - script: |-
      kubectl get gateway front -o json | jq -e 'any(.status.conditions[]; .type == "Programmed" and .status == "True")'
    text: The front Gateway is programmed
    why: The Gateway doesn't exist or isn't ready yet.
  hints:
  - {after: 90s, text: "Apply `gateway.yaml`, then read its conditions: `kubectl describe gateway front`{run}"}
  solution: [kubectl apply -f gateway.yaml]
- name: route
  text: |
    # Attach an HTTPRoute

    A Gateway routes nothing until a route attaches to it:

    ```yaml
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: preview
    spec:
      parentRefs:  # (1)
      - name: front
      hostnames: [preview.example]  # (2)
      rules:
      - matches:  # (3)
        - path: {type: PathPrefix, value: /}
        backendRefs:  # (4)
        - {name: web-v2, port: 80}
    ```

    1. The Gateway to attach to.
    2. The `Host` headers that this route handles.
    3. A rule can match on the path, headers, method and query parameters.
    4. The Services that receive the matching requests.

    Apply it and send a request:

    - `kubectl apply -f preview.yaml`{run}
    - `curl http://preview.example/cart`{run}
    - `kubectl describe httproute preview`{run}

    Note the two conditions in the status. `Accepted` means that the route is attached, and `ResolvedRefs` that its backends exist.
  predict: {ask: "Which Service will respond to preview.example/cart?", pick: service, answer: web-v2}
  checks:
  - script: "curl -s http://preview.example/ | grep -q 'shop v2'"
    text: preview.example serves version 2
    why: No route sends that hostname to web-v2.
  hints:
  - {after: 90s, text: "Apply `preview.yaml`. Until a route matches, the Gateway returns 404."}
  solution: [kubectl apply -f preview.yaml]
- name: migrate
  text: |
    # Your turn: migrate an Ingress

    An Ingress still serves `shop.example`:

    - `kubectl get ingress shop -o yaml`{run}

    Write an HTTPRoute named `shop` that routes the same requests to the same backends. Check its conditions, then delete
    the Ingress and test both paths:

    - `curl http://shop.example/ http://shop.example/cart/items`{run}

    In the simulator, Gateways share the Ingress controller's address. A real Gateway usually gets its own, so you'd test
    it there, switch DNS, and only then delete the Ingress.
  checks:
  - script: |-
      kubectl get httproute shop -o json | jq -e '[.status.parents[].conditions[].status] | length > 1 and all(. == "True")'
    text: The shop HTTPRoute is accepted and its backends exist
    why: The route is missing, or one of its conditions is False.
  - expect: {apiVersion: networking.k8s.io/v1, kind: Ingress}
    atLeast: 0
    atMost: 0
    text: The Ingress is deleted
    why: The Ingress still exists.
  - script: "curl -s http://shop.example/ | grep -q 'shop v1' && curl -s http://shop.example/cart/items | grep -q 'your cart'"
    keep: true
    text: / reaches web, and /cart/items reaches cart
    why: At least one path fails or reaches the wrong Service.
  - expect:
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec: {hostnames: {$exactly: [shop.example]}}
    text: The route matches only shop.example
  hints:
  - when:
      script: |-
        kubectl get httproutes -o json | jq -e 'any(.items[].spec.rules[].backendRefs[]; .name == "cart" and .port == 80)'
    text: "Does the `cart` Service have port 80? Compare your backend with the one in the Ingress."
  - {after: 90s, text: "How many rules do you need? Start from `preview.yaml`, and write one rule for each Ingress path."}
  - {after: 180s, text: "`host` becomes `hostnames`, `pathType: Prefix` becomes `type: PathPrefix`, and `backend` becomes `backendRefs`."}
  solution:
  - apply: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        name: shop
      spec:
        parentRefs:
        - name: front
        hostnames: [shop.example]
        rules:
        - matches:
          - path: {type: PathPrefix, value: /}
          backendRefs:
          - {name: web, port: 80}
        - matches:
          - path: {type: PathPrefix, value: /cart}
          backendRefs:
          - {name: cart, port: 8080}
  - kubectl delete ingress shop
  alternatives:
  - - "sed 's/preview/shop/; s/web-v2/web/' preview.yaml | kubectl apply -f -"
    - "sed 's/name: preview/name: cart/; s/preview/shop/; s|value: /|value: /cart|; s/web-v2, port: 80/cart, port: 8080/' preview.yaml | kubectl apply -f -"
    - kubectl delete ingress shop
  wrong:
  - {run: "sed 's/preview/shop/; s|value: /|value: /cart|; s/web-v2/cart/' preview.yaml | kubectl apply -f -", hint: Does the `cart` Service}
  accepted:
  - {change: "drop * spec.rules[0].matches*", reason: A rule without matches applies to every path.}
- name: split
  text: |
    # Your turn: split traffic

    A rule can have several `backendRefs`, each with a `weight`. A backend's share is its weight divided by the sum of the weights.

    Send 20% of the shop's requests for `/` to `web-v2`, and 80% to `web`. The cart must keep working. Count the responses:

    - `for i in $(seq 20); do curl -s http://shop.example/; done | sort | uniq -c`{run}
  checks:
  - script: |-
      kubectl get httproutes -o json | jq -e '[.items[].spec.rules[] | select((.backendRefs // []) | length == 2) | .backendRefs | map({key: .name, value: .weight}) | from_entries | select(.web > 0 and .web == 4 * (.["web-v2"] // 0))] | length > 0'
    text: One rule splits 80/20 between web and web-v2
    why: No rule has both backends with weights in that ratio.
  - script: "curl -s http://shop.example/ | grep -q 'shop v' && curl -s http://shop.example/cart | grep -q 'your cart'"
    keep: true
    text: The shop and the cart respond
    why: At least one path fails or reaches the wrong Service.
  - expect: {apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: shop}, spec: {hostnames: [shop.example]}}
    keep: true
    text: The route still matches shop.example
  - expect:
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec: {rules: [{backendRefs: [{name: web, port: 80}, {name: web-v2, port: 80}]}]}
    text: The shop route has both backends, on port 80
  hints:
  - when:
      script: |-
        kubectl get httproutes -o json | jq -e 'any(.items[].spec.rules[]; ([.backendRefs[].weight] | sort) == [1, 20])'
    text: "Weights aren't percentages. `web` has the default weight of 1, so `web-v2` gets 20 of every 21 requests."
  - {after: 90s, text: "Do you need a second rule, or a second backend in the same rule?"}
  - {after: 180s, text: "In the rule for `/`, list both Services under `backendRefs`, and give each a `weight`."}
  solution:
  - apply: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        name: shop
      spec:
        parentRefs:
        - name: front
        hostnames: [shop.example]
        rules:
        - matches:
          - path: {type: PathPrefix, value: /}
          backendRefs:
          - {name: web, port: 80, weight: 80}
          - {name: web-v2, port: 80, weight: 20}
        - matches:
          - path: {type: PathPrefix, value: /cart}
          backendRefs:
          - {name: cart, port: 8080}
  alternatives:
  - - |-
      kubectl patch httproute shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/backendRefs","value":[{"name":"web-v2","port":80},{"name":"web","port":80,"weight":4}]}]'
  wrong:
  - run: |-
      kubectl patch httproute shop --type=json -p '[{"op":"add","path":"/spec/rules/0/backendRefs/-","value":{"name":"web-v2","port":80,"weight":20}}]'
    hint: Weights aren't
  accepted:
  - {change: "drop * spec.rules[0].matches*", reason: A rule without matches applies to every path.}
  quiz:
    ask: You scale web-v2 from one Pod to ten. What happens to its share of the requests?
    options: [It stays at 20%., It grows with the number of Pods., It drops to 2%.]
    answer: 0
    explain:
    - Weights apply to Services, however many Pods each one has.
    - That happens when two Deployments share one Service.
    - Each of its Pods gets about 2%, but together they still get 20%.
- name: diagnose
  hideDiagnosis: true
  text: |
    # Diagnose a route that doesn't attach

    The blog team wants to share your Gateway from their own namespace. Their route is valid, but the site returns 404:

    - `kubectl apply -f blog-route.yaml`{run}
    - `curl -i http://blog.example/`{run}

    Find the cause and fix it. The route must stay in the `blog` namespace, and the shop must keep working.
  checks:
  - script: "curl -s http://blog.example/ | grep -q 'welcome to the blog'"
    text: blog.example serves the blog
    why: The request doesn't reach the blog Pod.
  - script: "curl -s http://shop.example/ | grep -q 'shop v'"
    keep: true
    text: The shop still responds
    why: The shop's route is no longer attached.
  - expect:
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {namespace: blog}
      status: {parents: [{conditions: [{type: Accepted, status: "True"}]}]}
    text: The route in the blog namespace is accepted
    why: No route in that namespace is accepted.
  hints:
  - when: {script: "kubectl get httproute blog -n blog -o yaml | grep -q NotAllowedByListeners"}
    after: 60s
    text: "Is the route accepted? `kubectl describe httproute blog -n blog`{run}"
  - {after: 150s, text: "By default, a listener only allows routes from its own namespace: `kubectl get gateway front -o yaml`{run}"}
  - {after: 240s, text: "On the listener in `gateway.yaml`, set `allowedRoutes.namespaces.from` to `All`, or to `Selector` with a `selector`."}
  solution:
  - kubectl apply -f blog-route.yaml
  - apply: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata:
        name: front
      spec:
        gatewayClassName: nginx
        listeners:
        - name: http
          protocol: HTTP
          port: 80
          allowedRoutes:
            namespaces: {from: All}
  alternatives:
  - - kubectl apply -f blog-route.yaml
    - apply: |
        apiVersion: gateway.networking.k8s.io/v1
        kind: Gateway
        metadata:
          name: front
        spec:
          gatewayClassName: nginx
          listeners:
          - name: http
            protocol: HTTP
            port: 80
            allowedRoutes:
              namespaces:
                from: Selector
                selector:
                  matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [default, blog]}]
  wrong:
  - {run: kubectl apply -f blog-route.yaml, hint: Is the route accepted}
- name: https
  text: |
    # Your turn: add an HTTPS listener

    With Ingress, TLS is configured next to the routing rules. Here, it belongs to the Gateway. Create a self-signed certificate:

    - `openssl req -x509 -nodes -newkey rsa:2048 -keyout tls.key -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example`{run}

    Store the certificate and its key in a Secret with `kubectl create secret tls`.
    Then add a second listener to `front`, for HTTPS on port 443. A listener names its Secret like this:

    ```
    tls:
      certificateRefs:
      - name: SECRET
    ```

    You don't need to change the routes. To test it: `curl --cacert tls.crt https://shop.example/`{run}
  checks:
  - script: "r=$(curl -skv https://shop.example/ 2>&1); echo \"$r\" | grep -q 'subject: CN=shop.example' && echo \"$r\" | grep -q 'shop v'"
    text: The shop responds over HTTPS with your certificate
    why: The HTTPS request fails or gets another certificate.
  - script: curl -s http://shop.example/ | grep -q 'shop v'
    keep: true
    text: The HTTP listener still serves the shop
    why: Keep the first listener.
  hints:
  - when: {expect: {apiVersion: v1, kind: Secret, type: Opaque}}
    text: "Your Secret has the type `Opaque`. A listener expects `kubernetes.io/tls`."
  - {after: 90s, text: "How do you create the Secret? `kubectl create secret tls --help`{run}"}
  - {after: 180s, text: "The new listener needs a unique `name`, `protocol: HTTPS`, `port: 443` and the `tls` block."}
  solution:
  - openssl req -x509 -nodes -newkey rsa:2048 -keyout tls.key -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example
  - kubectl create secret tls shop-tls --cert=tls.crt --key=tls.key
  - apply: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata:
        name: front
      spec:
        gatewayClassName: nginx
        listeners:
        - name: http
          protocol: HTTP
          port: 80
          allowedRoutes:
            namespaces: {from: All}
        - name: https
          protocol: HTTPS
          port: 443
          tls:
            certificateRefs:
            - name: shop-tls
  alternatives:
  - - openssl req -x509 -nodes -newkey rsa:2048 -keyout tls.key -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example
    - kubectl create secret tls cert --cert=tls.crt --key=tls.key
    - apply: |
        apiVersion: gateway.networking.k8s.io/v1
        kind: Gateway
        metadata:
          name: front
        spec:
          gatewayClassName: nginx
          listeners:
          - name: http
            protocol: HTTP
            port: 80
          - {name: shop, hostname: shop.example, protocol: HTTPS, port: 443, tls: {mode: Terminate, certificateRefs: [{name: cert}]}}
  wrong:
  - {run: "kubectl create secret generic shop-tls --from-literal=cert=tls.crt", hint: Your Secret has}
  accepted:
  - {change: "* action 1 -n*", reason: "The task is the listener, and any key will do."}
  - {change: "change action 1 rsa:2048", reason: "The task is the listener, and any key will do."}
  quiz:
    ask: What happens to plain HTTP requests for the shop now?
    options:
    - They're redirected to HTTPS automatically.
    - They're still served over HTTP, as before.
    - They're rejected by the HTTP listener.
    answer: 1
    explain:
    - That's an ingress-nginx default, and one that's easy to lose in a migration.
    - To redirect them, attach a route with a RequestRedirect filter to the HTTP listener.
    - The route has no sectionName, so it's attached to both listeners.
next: |
  # Recap

  - A **GatewayClass** names a controller, a **Gateway** has listeners and certificates, and an **HTTPRoute** has routing rules.
  - A route picks its Gateway in `parentRefs`, and the **listener** must permit that in `allowedRoutes`.
  - Weights, header matches, redirects and rewrites are fields instead of annotations.
  - When a route doesn't work, read its `Accepted` and `ResolvedRefs` conditions.
  - When you migrate, review every annotation and controller default. The `ingress2gateway` tool can draft the manifests.

  In the documentation:

  - [Gateway API](https://kubernetes.io/docs/concepts/services-networking/gateway/)
  - [The Gateway API project](https://gateway-api.sigs.k8s.io/)
