apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: ingress, title: Ingress}
cluster: {nodes: 2, provider: none, addons: [ingress]}
view: {diagram: ingress, focus: ingress/shop}
opens: 30s
images:
- {name: web, tags: [v1], size: 5M, listens: [80], routes: [{path: "*", body: "Hello from web\n"}]}
- {name: api, tags: [v1], size: 5M, listens: [80], routes: [{path: "*", body: "Hello from api\n"}]}
- {name: blog, tags: [v1], size: 5M, listens: [80], routes: [{path: "*", body: "Hello from blog\n"}]}
files:
  ca.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBRTCB7KADAgECAgEBMAoGCCqGSM49BAMCMBcxFTATBgNVBAMMDHNob3AuZXhh
    bXBsZTAeFw0yNTEyMTUwMDAwMDBaFw0yNjA0MDExMjAwMDBaMBcxFTATBgNVBAMM
    DHNob3AuZXhhbXBsZTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABHWRyLJEiRnT
    t+fquzTb7y1SLp1NmsibmC3YEzIqk4b1WuF3d7aOp+8jzpWgj68PvirfF7DOfFWc
    pCEtPI9KxeyjKTAnMCUGA1UdEQQeMByCDHNob3AuZXhhbXBsZYIMYmxvZy5leGFt
    cGxlMAoGCCqGSM49BAMCA0gAMEUCIQCb42Gh29uRH2LHmk89ad8SVSJN2IeuSYAC
    QsFHaEr2hQIgLSYrNsgSZnE7KKsYlQBsriKJC1Qc14jZw2Qaj650kWQ=
    -----END CERTIFICATE-----
  two-hosts.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: shop
    spec:
      ingressClassName: nginx
      tls:
      - hosts: [shop.example, blog.example]
        secretName: shop-tls
      rules:
      - host: shop.example
        http:
          paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: web
                port:
                  number: 80
          - path: /api
            pathType: Prefix
            backend:
              service:
                name: api
                port:
                  number: 80
      - host: blog.example
        http:
          paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: blog
                port:
                  number: 80
manifests: |
  apiVersion: v1
  kind: Secret
  metadata: {name: shop-tls}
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
      MIIBRTCB7KADAgECAgEBMAoGCCqGSM49BAMCMBcxFTATBgNVBAMMDHNob3AuZXhh
      bXBsZTAeFw0yNTEyMTUwMDAwMDBaFw0yNjA0MDExMjAwMDBaMBcxFTATBgNVBAMM
      DHNob3AuZXhhbXBsZTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABHWRyLJEiRnT
      t+fquzTb7y1SLp1NmsibmC3YEzIqk4b1WuF3d7aOp+8jzpWgj68PvirfF7DOfFWc
      pCEtPI9KxeyjKTAnMCUGA1UdEQQeMByCDHNob3AuZXhhbXBsZYIMYmxvZy5leGFt
      cGxlMAoGCCqGSM49BAMCA0gAMEUCIQCb42Gh29uRH2LHmk89ad8SVSJN2IeuSYAC
      QsFHaEr2hQIgLSYrNsgSZnE7KKsYlQBsriKJC1Qc14jZw2Qaj650kWQ=
      -----END CERTIFICATE-----
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: shop}
  spec:
    ingressClassName: nginx
    tls: [{hosts: [shop.example], secretName: shop-tls}]
    rules:
    - host: shop.example
      http:
        paths:
        - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
        - {path: /api, pathType: Prefix, backend: {service: {name: api, port: {number: 80}}}}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec:
    selector: {app: web}
    ports: [{port: 80}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: api}
  spec:
    selector: {app: api}
    ports: [{port: 80}]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers: [{name: web, image: "web:v1"}]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: api}
  spec:
    selector: {matchLabels: {app: api}}
    template:
      metadata: {labels: {app: api}}
      spec:
        containers: [{name: api, image: "api:v1"}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: blog}
  spec:
    selector: {app: blog}
    ports: [{port: 80}]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: blog}
  spec:
    selector: {matchLabels: {app: blog}}
    template:
      metadata: {labels: {app: blog}}
      spec:
        containers: [{name: blog, image: "blog:v1"}]
scene:
  group: Networking
  notes: |
    By default, a Service can only be reached from inside the cluster.
    An Ingress is a list of rules that map HTTP and HTTPS requests from outside the cluster to Services,
    by host and path. An Ingress controller does the routing, and without one the rules have no effect.
    This controller gets its certificate from the TLS Secret, and connects to the Pods with plain HTTP.

    If several paths match, the longest wins, so `/api` goes to `api` although `/` matches too. If a
    rule's Service has no ready endpoints, this controller responds with 503 itself.

    The Ingress API is stable but frozen, and the Kubernetes project recommends the Gateway API instead.
    The controller here is modeled on ingress-nginx, which was retired in March 2026, so choose another
    one for a real cluster.
  question: If you scale api to zero Pods, what happens to a request for `/api`?
  answer: This controller responds with 503. The longest matching path still wins, even if its Service has no endpoints.
  choices:
  - {text: It goes to web instead, why: "The rule for / matches too, but the controller only uses the longest match."}
  - {text: It gets an error, right: true, why: "The longest matching path still wins, even if its Service has no Pods."}
  - {text: It waits for a new Pod, why: "This controller doesn't queue requests, and a request doesn't start a Pod."}
  docs: https://kubernetes.io/docs/concepts/services-networking/ingress/
  chapter:
    summary: An Ingress lets many Services share one public address, and routes each web request by its host and path.
    intro: >-
      The shop has grown into two applications: `web` serves the pages, and `api` serves the data. Customers should find
      both at `shop.example`, over an encrypted connection.
    outro: >-
      Ingress is widely used, but it gets no new features. Its successor, the **Gateway API**, has the same division of
      labor: you write rules, and a controller carries them out.
    lesson: ingress
    task:
      text: |
        Requests for `shop.example/api` fail with 503. Get the `api` application to answer them again, and leave the
        other sites working. You have the figure's handles, and these commands:

        ```sh
        kubectl rollout restart deployment api
        ```

        ```sh
        kubectl scale deployment api --replicas=1
        ```

        ```sh
        kubectl scale deployment web --replicas=2
        ```
      from: "3/2"
      hint: >-
        Follow the rule for `/api` to its Service. Is the rule wrong, or is something missing behind it?
      checks:
      - expect: {kind: Ingress, spec: {rules: [{host: shop.example, http: {paths: [{path: /api, backend: {service: {name: api}}}]}}]}}
      - expect: {kind: Ingress, spec: {rules: [{host: shop.example, http: {paths: [{path: /, backend: {service: {name: web}}}]}}]}}
      - expect: {kind: Ingress, spec: {rules: [{host: blog.example, http: {paths: [{path: /, backend: {service: {name: blog}}}]}}]}}
      - expect: {kind: Deployment, metadata: {name: api}, status: {readyReplicas: {$atLeast: 1}}}
      - request: {get: "https://shop.example/api", from: outside, status: 200}
      failed:
      - when: {expect: {kind: Ingress, metadata: {name: shop, deletionTimestamp: null}}, atLeast: 0, atMost: 0}
        text: >-
          You deleted the Ingress, which held the rules for both hosts. Now the controller has no route to the shop or
          the blog.
      hints:
      - when: {expect: {kind: Ingress, spec: {rules: [{host: shop.example, http: {paths: [{path: /api, backend: {service: {name: {$anyOf: [web, blog]}}}}]}}]}}}
        text: >-
          A rule now sends `/api` to another application, which doesn't have the shop's API. A 200 from there only hides
          the outage. Point the rule at `api` again.
      - when: {expect: {kind: Ingress, spec: {rules: [{host: shop.example, http: {paths: [{path: /api, backend: {service: {name: {$not: api}}}}]}}]}}}
        text: >-
          The rule for `/api` now names a Service that has none of the shop's Pods. It was right before, so point it at
          `api` again.
      - when: {expect: {kind: Ingress, spec: {rules: {$not: [{host: shop.example, http: {paths: [{path: /api}]}}]}}}}
        text: >-
          No rule has the path `/api` now, but that's what clients ask for. Changing the path doesn't give `api` a Pod,
          so change it back.
      - when:
          any:
          - expect: {kind: Ingress, spec: {rules: {$not: [{host: shop.example, http: {paths: [{path: /, backend: {service: {name: web}}}]}}]}}}
          - expect: {kind: Ingress, spec: {rules: {$not: [{host: blog.example, http: {paths: [{path: /, backend: {service: {name: blog}}}]}}]}}}
        text: >-
          You changed a rule that was working. The path `/` belongs to `web` on `shop.example`, and to `blog` on
          `blog.example`.
      - when:
          all:
          - expect: {kind: Deployment, metadata: {name: api}, spec: {replicas: 0}}
          - ran: kubectl rollout restart
        text: >-
          A restart replaces a Deployment's Pods, but `api` asks for none, so its Service still has no endpoints.
      - when:
          all:
          - expect: {kind: Deployment, metadata: {name: api}, spec: {replicas: 0}}
          - any:
            - ran: kubectl scale deployment web
            - ran: kubectl delete pod
        text: >-
          The Pods of `web` and `blog` aren't the problem. Requests for `/api` go only to the `api` Service, which has
          no endpoints.
      success: >-
        An `api` Pod is ready, so its Service has an endpoint, and the request gets a 200. The rule was right all along,
        and the controller noticed the new Pod by itself.
      solution:
      - kubectl scale deployment api --replicas=1
      wrong:
      - run:
        - |-
          kubectl patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/1/backend/service/name","value":"blog"}]'
        - kubectl scale deployment api --replicas=1
        reply: A rule now sends
      - run: |-
          kubectl patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/1/backend/service/name","value":"api-v2"}]'
        reply: The rule for `/api` now names
      - run: |-
          kubectl patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/1/path","value":"/old"}]'
        reply: No rule has the path
      - run:
        - |-
          kubectl patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"api"}]'
        - kubectl scale deployment api --replicas=1
        reply: You changed a rule
      - run: kubectl rollout restart deployment api
        reply: A restart replaces
      - run: kubectl scale deployment web --replicas=2
        reply: The Pods of `web`
      - run: kubectl delete ingress shop
        reply: You deleted the Ingress
  steps:
  - name: Paths
    text: The Ingress controller terminates TLS, and routes /api to api and other paths to web.
    stages:
    - text: This [client](client/*) is outside the cluster, so it can't connect directly to these [Services](service/*).
      passage: >-
        Each application has a [Service](service/*), a stable address for its Pods, but the [client](client/*) is
        outside the cluster and can't reach those. You could rent a load balancer for each Service. Then you would have
        two public addresses and two bills.
      show: [all]
      hide: [pod/ingress-nginx/*, ingress/*@spec.tls, "'HTTP'", ingress/*, secret/*]
    - text: This cluster's [Ingress controller](pod/ingress-nginx/*) is a proxy in a Pod. It accepts requests from [outside](client/*).
      passage: >-
        The usual answer is to expose just one program to the [outside](client/*). An
        [**Ingress controller**](pod/ingress-nginx/*) is a **proxy**: it accepts a web request, reads it and passes it
        on. Kubernetes doesn't come with one, so you install it, and this one runs in an ordinary Pod.
      hide: [ingress/*, secret/*]
    - text: An [Ingress](ingress/default/shop) is a list of rules that tell the [controller](pod/ingress-nginx/*) which Service gets which path.
      passage: >-
        An [**Ingress**](ingress/default/shop) is the list of rules that the [controller](pod/ingress-nginx/*)
        follows. Each rule sends the requests for a **host**, such as `shop.example`, and a **path**, such as `/api`,
        to a Service. The figure adds the HTTP status that a request would get: 200 for success, or 404 for not found.
      show: [service/*]
      hide: [secret/*]
    - text: The [controller](pod/ingress-nginx/*) decrypts [HTTPS]('HTTPS'). Its certificate and key are stored in a [Secret](secret/*).
      passage: >-
        To read a request, the [controller](pod/ingress-nginx/*) has to decrypt it. [HTTPS]('HTTPS') is HTTP encrypted
        with **TLS**, which needs a certificate to prove the site's identity, and a private key. Both are kept in a
        [Secret](secret/*), an object for confidential data.
      show: [client/*]
    - text: A request for [/api](ingress/*/api Prefix) goes on to a Pod of the [api Service](service/default/api*), as plain HTTP.
      passage: >-
        A request for [`/api`](ingress/*/api Prefix) now travels through the controller to a Pod of the
        [`api` Service](service/default/api*), where it arrives as plain HTTP. The application needs no certificate of
        its own. The `--cacert` flag only tells curl to trust this demo's certificate.
      show: [client/*, pod/ingress-nginx/*, pod/default/api-*]
      timeline:
      - {at: 500ms, run: "curl --cacert ca.crt https://shop.example/api"}
      duration: 3s
      checks:
      - {script: "curl -s --cacert ca.crt https://shop.example/api", output: Hello from api}
    - text: Any other path, such as /cart, matches [the rule for /](ingress/*#shop.example/ Prefix) and goes to [web](service/default/web*).
      passage: >-
        There's no rule for `/cart`, but each of these rules also covers everything below its path, like a directory.
        [The rule for `/`](ingress/*#shop.example/ Prefix) therefore catches it, and [`web`](service/default/web*)
        answers.
      show: [client/*, pod/ingress-nginx/*, pod/default/web-*]
      timeline:
      - {at: 500ms, run: "curl --cacert ca.crt https://shop.example/cart"}
      duration: 3s
      checks:
      - {script: "curl -s --cacert ca.crt https://shop.example/cart", output: Hello from web}
      - {script: "curl -s --cacert ca.crt https://shop.example/", output: Hello from web}
  - name: Hosts
    text: A second host shares the IP address, but goes to its own Service.
    stages:
    - text: "You add a rule that sends a [second host]('host: blog') to the [blog Service]('name: blog')."
      show: [ingress/default/shop]
      manifest: {file: two-hosts.yaml, lines: "28-35"}
    - text: The [same controller](pod/ingress-nginx/*) now serves blog.example with [another Service](service/default/blog*).
      passage: >-
        Adding a whole new site takes one more rule. The [same controller](pod/ingress-nginx/*), at the same IP address,
        now sends `blog.example` to the [`blog` Service](service/default/blog*). It can tell
        the sites apart because every request names its host.
      show: [client/*, "ingress/*#blog.example*", pod/default/blog-*]
      output: true
      timeline:
      - {at: 500ms, run: kubectl apply -f two-hosts.yaml}
      - {at: 4s, run: "curl --cacert ca.crt https://blog.example/"}
      duration: 6s
      checks:
      - script: |
          address=$(kubectl get ingress shop -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
          for host in shop blog; do curl -s --resolve "$host.example:443:$address" --cacert ca.crt "https://$host.example/"; done
        output: |
          Hello from web
          Hello from blog
    - prediction: ask
  - name: No Pods
    failure: true
    text: The api Service has no endpoints, so only /api fails, with 503.
    stages:
    - text: The [api Service](service/default/api*) has no Pods left, but [its rule](ingress/*/api Prefix) is still there.
      show: [all]
      timeline:
      - {at: 500ms, run: kubectl scale deployment api --replicas=0}
      duration: 5s
      checks:
      - script: test -z "$(kubectl get endpointslices -l kubernetes.io/service-name=api -o jsonpath='{..targetRef.name}')"
    - text: The [controller](pod/ingress-nginx/*) responds to /api with [error 503](ingress/*/api Prefix). The other rules still work.
      passage: >-
        With `api` scaled to zero, its Service has no endpoints, no Pods to send to. The
        [controller](pod/ingress-nginx/*) picks the longest matching path, `/api`, even so, and answers with
        [503](ingress/*/api Prefix), Service Unavailable. The other rules keep working. When you see a 503, look at
        the Pods behind that rule.
      show: [all]
      point: "'503'"
      timeline:
      - {at: 500ms, run: "curl -f --cacert ca.crt https://shop.example/api"}
      duration: 3s
      checks:
      - {script: "curl -s -o /dev/null -w '%{http_code}' --cacert ca.crt https://shop.example/api", output: "503"}
      - {script: "curl -s --cacert ca.crt https://shop.example/", output: Hello from web}
      - {script: "curl -s --cacert ca.crt https://blog.example/", output: Hello from blog}
    - prediction: answer
      text: The [longest matching path](ingress/*/api Prefix) still wins, even if [its Service](service/default/api*) has no Pods.
      show: [all]
      point: "'503'"
