apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: ingress
  title: Ingress with HTTP and HTTPS
  minutes: 7
  concepts: [Ingress, Ingress controller, TLS]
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
    tls.key: the model looks at the certificate alone
    tls.crt: |
      -----BEGIN CERTIFICATE-----
      MIIBcjCCARmgAwIBAgIBATAKBggqhkjOPQQDAjASMRAwDgYDVQQDDAdTaG9wIENB
      MB4XDTI1MTIxNTAwMDAwMFoXDTM2MDEwMTAwMDAwMFowFzEVMBMGA1UEAwwMc2hv
      cC5leGFtcGxlMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEyeOWOECDoEBoys5H
      kWj3g4rYIx2cY3XplEfDMJdjMeeXSIrEY/Nvja8wGAYbl/CH/kCkraFvZLcq2t8t
      LmlYN6NbMFkwFwYDVR0RBBAwDoIMc2hvcC5leGFtcGxlMB0GA1UdDgQWBBRQsEWg
      6WcUXz7lmut7TgcAUmYnPTAfBgNVHSMEGDAWgBTDrVow8RzEmS5dL4GLjKHOAlN6
      yzAKBggqhkjOPQQDAgNHADBEAiA+nvH6yNOmiRr+G+YLiUz5q60qhIg5j8Yfa5F9
      CJBClQIgaEhVPS5qd6C9msRpa03LyUCGH+uppWThGQt7ACZaE6s=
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
view: {diagram: ingress, focus: ingress/shop}
steps:
- name: class
  text: |
    # Rules need somebody who follows them

    An **Ingress** is a list of rules: which address leads to which Service. It does nothing by itself. A program has to
    read it and take the requests, an **ingress controller**.

    The Ingress shop asks for a controller called traefik. See which there is, and ask for that:

    - `kubectl get ingressclasses`{run}
    - `kubectl patch ingress shop -p '{"spec":{"ingressClassName":"nginx"}}'`{run}
    - `curl http://shop.example/`{run}
  checks:
  - request: {get: "http://ingress-nginx-controller.ingress-nginx/", host: shop.example, times: 2}
    text: shop.example answers
    why: Nobody serves it yet.
  hints:
  - {after: 60s, text: "`kubectl patch ingress shop -p '{\"spec\":{\"ingressClassName\":\"nginx\"}}'`{run}"}
  solution: ["kubectl patch ingress shop -p '{\"spec\":{\"ingressClassName\":\"nginx\"}}'"]
- name: path
  text: |
    # One address, two Services

    The cart of the shop is a Service of its own. It shall be found at `/cart`. So far that path leads to web, which has
    no such page:

    - `curl -i http://shop.example/cart`{run}

    Add a rule. `Prefix` means this path and all below it:

    - `kubectl patch ingress shop --type=json -p '[{"op":"add","path":"/spec/rules/0/http/paths/-","value":{"path":"/cart","pathType":"Prefix","backend":{"service":{"name":"cart","port":{"number":80}}}}}]'`{run}

    Ask again. The first line of the answer has changed.
  checks:
  - request: {get: "http://ingress-nginx-controller.ingress-nginx/cart", host: shop.example, status: 503}
    text: /cart leads to the Service cart
    why: It still leads to web.
  - request: {get: "http://ingress-nginx-controller.ingress-nginx/", host: shop.example}
    keep: true
    text: The first page comes from web
  hints:
  - {after: 90s, text: "Run the long line above. You can also write the rule by hand: `kubectl edit ingress shop`{run}"}
  solution:
  - "kubectl patch ingress shop --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/rules/0/http/paths/-\",\"value\":{\"path\":\"/cart\",\"pathType\":\"Prefix\",\"backend\":{\"service\":{\"name\":\"cart\",\"port\":{\"number\":80}}}}}]'"
  quiz:
    ask: First you got 404, now 503. What does 503 tell you here?
    options:
    - A rule is found, but no pod stands behind its Service.
    - There is no rule for this path.
    - The ingress controller has stopped.
    answer: 0
- name: pods
  text: |
    # Give the cart a pod

    Look what the Service lacks, and put it right:

    - `kubectl get deployments`{run}
  predict: {ask: "Somebody asks for shop.example/cart/help. Which Service will answer? Select it.", pick: service, answer: cart}
  checks:
  - request: {get: "http://ingress-nginx-controller.ingress-nginx/cart", host: shop.example, times: 2}
    text: The cart answers
    why: It has no pod that is ready.
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {run: cart}}}}
    text: "This pod says `run=cart`, and the Service looks for `app=cart`. The Deployment cart makes pods with that label."
  - {after: 45s, text: Nobody has asked for pods of cart.}
  - {after: 90s, text: "`kubectl scale deployment cart --replicas=1`{run}"}
  solution: [kubectl scale deployment cart --replicas=1]
  wrong:
  - {run: "kubectl run cart --image=nginx:1.27", hint: This pod says}
- name: https
  text: |
    # Close the envelope

    With HTTP everybody on the way can read along. HTTPS prevents that. For it the controller needs a **certificate**,
    which says that it speaks for shop.example. One lies in a Secret. Tell the Ingress to use it:

    - `kubectl get secrets`{run}
    - `kubectl patch ingress shop -p '{"spec":{"tls":[{"hosts":["shop.example"],"secretName":"shop-tls"}]}}'`{run}

    Then ask as before:

    - `curl -i http://shop.example/`{run}
  checks:
  - expect:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {tls: [{hosts: [shop.example], secretName: shop-tls}]}
    text: The Ingress uses the certificate
    why: It names none for shop.example.
  - request: {get: "http://ingress-nginx-controller.ingress-nginx/", host: shop.example, status: 308}
    text: Whoever asks with HTTP is sent to HTTPS
    why: HTTP is answered as before.
  hints:
  - {after: 60s, text: "`kubectl patch ingress shop -p '{\"spec\":{\"tls\":[{\"hosts\":[\"shop.example\"],\"secretName\":\"shop-tls\"}]}}'`{run}"}
  solution: ["kubectl patch ingress shop -p '{\"spec\":{\"tls\":[{\"hosts\":[\"shop.example\"],\"secretName\":\"shop-tls\"}]}}'"]
  quiz:
    ask: How far does the encryption reach?
    options:
    - It reaches from the visitor to the ingress controller.
    - It reaches from the visitor into the pod.
    - It covers only passwords.
    answer: 0
next: |
  Take the controller away, and ask for the shop: `kubectl scale deployment ingress-nginx-controller -n ingress-nginx --replicas=0`{run}

  ingress-nginx has had no new versions since March 2026, not even to close security holes. Choose another controller for
  a cluster of your own. New features come to the **Gateway API**, not to Ingress.
