apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: service, title: Services}
cluster: {nodes: 1, addons: [dns]}
view: {diagram: service, focus: service/shop}
opens: 25s
images:
- name: shop
  tags: [v3]
  size: 5M
  base: busybox
  listens: [8080]
  onSigterm: 1s
  files: {/app/menu: "Coffee, $3\n", /app/server: ""}
  routes:
  - {path: /healthz, body: "ok\n"}
  - {path: /jam, body: "Clunk.\n"}
  - {path: "*", body: "{{/app/menu}}"}
  onRequest:
  - {path: /jam, routes: [{path: /healthz, status: 503}, {path: /, status: 503, body: "The machine is jammed.\n"}]}
timeline:
- at: 15s
  run: kubectl set env deployment/customers -n street SHOP=$(kubectl get pods -o jsonpath='{.items[0].status.podIP}'):8080
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: shop}
  spec:
    selector: {matchLabels: {app: shop}}
    template:
      metadata: {labels: {app: shop}}
      spec:
        containers:
        - name: shop
          image: shop:v3
          ports: [{containerPort: 8080}]
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 1}
  ---
  apiVersion: v1
  kind: Namespace
  metadata: {name: street}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: customers, namespace: street}
  spec:
    selector: {matchLabels: {app: customers}}
    template:
      metadata: {labels: {app: customers}}
      spec:
        terminationGracePeriodSeconds: 0
        dnsConfig: {searches: [default.svc.cluster.local]}
        containers:
        - name: customers
          image: busybox:1.36
          command: [sh, -c, 'while true; do [ -z "$SHOP" ] || wget -q -T 2 -O /dev/null "http://$SHOP/" 2>/dev/null & sleep 0.5; done']
files:
  service.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: shop
    spec:
      selector:
        app: shop
      ports:
      - port: 80
        targetPort: 8080
  pods.sh: |
    # Prints the name and the IP address of each Pod of the shop, except those that are being deleted.
    kubectl get pods -l app=shop --no-headers \
      -o custom-columns=NAME:.metadata.name,IP:.status.podIP,DELETED:.metadata.deletionTimestamp |
      awk '$3 == "<none>" { print $1, $2 }'
scene:
  # A value that is empty makes the story leave out the action that uses it.
  values:
    pod: sh pods.sh | awk '{ print $1 }'
    podAddress: sh pods.sh | awk '$2 != "<none>" { print $2 }'
    jammed: kubectl get pods --no-headers | awk '$2 == "0/1" { printf "%s ", $1 }'
    announced: kubectl get deployment customers -n street -o jsonpath='{..env[0].value}' | grep -q :8080 && echo customers
    wrongPorts: kubectl get service shop -o jsonpath='{..port} {..targetPort}' | grep -qvx '80 8080' && echo service.yaml
    clusterIp: kubectl get service shop -o jsonpath='{.spec.clusterIP}'
  docs: https://kubernetes.io/docs/concepts/services-networking/service/
  chapter:
    title: Services
    summary: A Service gives Pods one name and one IP address, and sends each connection to a Pod that is ready.
    lesson: service
  steps:
  - name: A Pod's address
    view: {diagram: shop, focus: service/shop}
    omit: [versions, capacity, control-plane]
    stages:
    - text: The [customers](customers) know the IP address of one [Pod](pod/default/shop-*).
      passage: |
        You've been taking your Service for granted, so I've taken it away.

        [Your customers](customers) now go straight to the IP address of [this Pod](pod/default/shop-*). It works nicely, and a
        Deployment has your back.
      show: [all]
      handles: [delete pod/default/shop-*]
      checks:
      - expect: {kind: Pod, metadata: {namespace: street}, spec: {containers: [{env: [{value: {$matches: ":8080$"}}]}]}, status: &ready {conditions: [{type: Ready, status: "True"}]}}
      goal:
        text: Delete the Pod.
        checks:
        - {expect: {kind: Pod, metadata: &live {labels: {app: shop}, deletionTimestamp: null}, status: *ready}}
        - {expect: {kind: Pod, metadata: {labels: {app: shop}, $original: true}}, atLeast: 0, atMost: 0, hold: 3s}
        success: >-
          The Deployment did its part, but a new Pod gets a new IP address. The customers went on lining up at the old one, where
          there was nothing at all.
        solution: &deletePod kubectl delete pod {pod}
    - text: The [customers](customers) need an address that outlives any Pod.
      passage: >-
        This manifest is the cure, and it names no Pod and no IP address. Like a Deployment, a Service finds its Pods with a
        selector. Customers connect to its `port`, and it passes them on to the `targetPort` of a Pod.
      listing: service.yaml
      show: [all]
      checks:
      - {expect: {kind: Pod, metadata: *live, status: *ready}}
      goal:
        text: Get the customers back, for good.
        buttons:
        - {text: Announce the new address, run: &announce "kubectl set env deployment/customers -n street SHOP={podAddress}:8080"}
        - text: Apply the Service
          run: &addService [kubectl apply -f service.yaml, kubectl set env deployment/customers -n street SHOP=shop]
        checks:
        - {expect: {kind: Pod, metadata: {namespace: street}, spec: &byName {containers: [{env: [{value: shop}]}]}, status: *ready}, hold: 3s}
        - expect: {kind: Deployment, metadata: {namespace: street}, spec: {template: {spec: *byName}}}
        hints:
        - when:
            all:
            - ran: kubectl set env
            - expect: {kind: Deployment, metadata: {namespace: street}, spec: {template: {spec: {$not: *byName}}}}
          text: That works until this Pod is replaced too. You'd be printing new flyers after every release.
        success:
        - text: >-
            I gave the customers one last address: `http://shop`. The cluster has its own DNS server, which knows each Service by
            its name.
          checks:
          - &shopAnswers {script: "kubectl exec deployment/customers -n street -- wget -qO- -T 2 http://shop/", output: "Coffee, $3"}
        solution: *addService
        wrong:
        - {run: *announce, reply: That works until}

  - name: Endpoints
    stages:
    - text: The [cluster IP](service/default/shop@spec.clusterIP) stays the same while the [endpoints](pod/default/shop-*) change.
      passage: |
        Here's the Service up close, with a second Pod. The name `shop` stands for its
        [**cluster IP**](service/default/shop@spec.clusterIP), an address that belongs to no Pod and no node. Both work only inside
        the cluster, where your customers happen to live.

        Each connection is passed on to one of the [**endpoints**](pod/default/shop-*), the Pods that the selector matches. Kubernetes
        keeps their addresses in a list, the EndpointSlice.
      show: [all]
      handles: [delete pod/default/shop-*]
      run: ["kubectl set env deployment/{announced} -n street SHOP=shop", kubectl scale deployment shop --replicas=2]
      checks:
      - &twoReady {expect: {kind: Pod, metadata: *live, status: *ready}, atLeast: 2}
      - &onlyTwo {expect: {kind: Pod, metadata: {labels: {app: shop}}}, atLeast: 2, atMost: 2}
      goal:
        text: Delete a Pod again, and watch the list.
        checks:
        - expect: {kind: Pod, metadata: {labels: {app: shop}, $original: false}, status: *ready}
        - *twoReady
        - *onlyTwo
        success: >-
          The list changed, the cluster IP stayed at {clusterIp}, and no one had to be told anything. This time, it cost you
          {failed|customer|customers}.
        solution: *deletePod
    - text: Only an [endpoint](pod/default/shop-*) that is ready gets new connections.
      passage: >-
        A Pod can also be present and useless. [These two](pod/default/shop-*) have readiness probes, and coffee machines that jam
        if you look at them the wrong way.
      show: [all]
      checks: [*twoReady, *onlyTwo]
      goal:
        text: Put one Pod out of order.
        buttons:
        - {text: Jam a machine, run: "kubectl exec {pod} -- wget -qO- localhost:8080/jam"}
        checks:
        - {expect: {kind: EndpointSlice, metadata: {labels: {kubernetes.io/service-name: shop}}, endpoints: [{conditions: {ready: false}}]}, hold: 2s}
        success:
        - text: >-
            After three failed probes, that endpoint was marked as not ready, and everyone went to the other one. Nothing was
            restarted or replaced. A readiness probe only keeps customers away, until it passes again.
          checks: [*shopAnswers, *onlyTwo]

  - name: Two outages
    stages:
    - text: A Service's [selector](service/default/shop@spec.selector) has to match the labels of its Pods.
      passage: >-
        I've replaced the jammed Pod. I also did a little tidying, and now the shop is down. Both Pods are healthy, and Kubernetes
        accepted my change without complaint. When a Service doesn't answer, always ask first whether it has any endpoints.
      show: [all]
      handles: [selector service/default/shop]
      fails: true
      output: false
      run: ["kubectl delete pod {jammed}", kubectl set selector service shop app=shops]
      checks:
      - *twoReady
      - expect: {kind: Service, metadata: {name: shop}, spec: {selector: {app: shops}}}
      goal:
        text: Find my mistake, and fix it.
        buttons:
        - {text: Replace the Pods, run: &replacePods kubectl delete pods -l app=shop}
        checks:
        - {expect: {kind: Service, metadata: {name: shop}, spec: {selector: &rightSelector {$exactly: {app: shop}}}}, hold: 2s}
        - &hasEndpoint {expect: {kind: EndpointSlice, metadata: {labels: {kubernetes.io/service-name: shop}}, endpoints: [{conditions: {ready: true}}]}}
        - *twoReady
        hints:
        - when: {expect: {kind: Service, metadata: {name: shop}, spec: {selector: {$not: {$anyOf: [*rightSelector, {$exactly: {app: shops}}]}}}}}
          text: That's the right field. It should ask for exactly the label that the Pods wear, `app=shop`.
        - when: {all: [{ran: kubectl delete pods}, {expect: {kind: Service, metadata: {name: shop}, spec: {selector: {app: shops}}}}]}
          text: New Pods wear the same label as the old ones. Compare it with the Service's selector, letter by letter.
        - when: {expect: {kind: Service, metadata: {name: shop}, spec: {selector: {app: shops}}}}
          after: 25s
          text: This one has none. Compare the selector with the Pods' label, and use its pencil.
        success:
        - text: >-
            It was one letter. A selector that matches nothing isn't an error, because for all Kubernetes knows, you're about to
            create those Pods.
          checks: [*shopAnswers]
        solution: &fixSelector kubectl set selector service shop app=shop
        wrong:
        - {run: *replacePods, reply: New Pods wear}
        - {run: kubectl set selector service shop app=coffee, reply: That's the right field}
    - text: A Service passes connections from its [port](service/default/shop@spec.ports[0].port) on to a Pod's [targetPort](service/default/shop@spec.ports[0].targetPort).
      passage: |
        I've tidied once more, and the shop is down again. This time the Service has ready endpoints, so the second question
        is about ports.

        Customers connect to the Service's [**port**](service/default/shop@spec.ports[0].port), and it passes them on to the
        [**targetPort**](service/default/shop@spec.ports[0].targetPort) on a Pod. The shop's program listens on 8080. Your customers
        use 80, as `http://` does by default.
      show: [all]
      fails: true
      output: false
      run:
      - *fixSelector
      - "sed -i 's/targetPort: .*/targetPort: 80/' service.yaml && kubectl apply -f service.yaml"
      checks: [*twoReady, *hasEndpoint]
      goal:
        text: Choose the port → targetPort that works.
        buttons:
        - text: 8080 → 80
          run: &swapped "sed -i 's/ port: .*/ port: 8080/; s/Port: .*/Port: 80/' service.yaml && kubectl apply -f service.yaml"
        - text: 8080 → 8080
          run: &both "sed -i 's/ port: .*/ port: 8080/; s/Port: .*/Port: 8080/' service.yaml && kubectl apply -f service.yaml"
        - text: 80 → 8080
          run: &fixPorts "sed -i 's/ port: .*/ port: 80/; s/Port: .*/Port: 8080/' service.yaml && kubectl apply -f service.yaml"
        checks:
        - {expect: {kind: Service, metadata: {name: shop}, spec: {ports: [{port: 80, targetPort: 8080}]}}, hold: 2s}
        hints:
        - when: {expect: {kind: Service, metadata: {name: shop}, spec: {ports: [{port: 8080, targetPort: 80}]}}}
          text: Those are the right numbers, the wrong way around. The customers' side comes first.
        - when: {expect: {kind: Service, metadata: {name: shop}, spec: {ports: [{port: 8080, targetPort: 8080}]}}}
          text: The Service could reach the Pods now, but the customers still connect to port 80, which it no longer has.
        success:
        - text: >-
            That opened the shop. The Pods were ready all along, because their probes go straight to port 8080, and never through the Service.
            So remember the two questions: are there endpoints, and is the port right?
          checks: [*shopAnswers]
        solution: *fixPorts
        wrong:
        - {run: *swapped, reply: Those are the right}
        - {run: *both, reply: The Service could}

  - name: The menu
    view: {diagram: pod, focus: deployment/shop}
    text: The shop's menu is part of its [image](pod/default/shop-*@spec.containers[shop].image).
    passage: |
      Your shop now survives crashes and releases, and customers can always find it. I promise to stop tidying.

      But beans have gone up, and coffee has to cost $4 from tomorrow. The price is on the menu, and the menu is baked into
      [the image](pod/default/shop-*@spec.containers[shop].image). Do you really have to build a new version of the shop to change
      one digit?
    hide: [box 'now']
    show: [all]
    run: "sed -i 's/ port: .*/ port: 80/; s/Port: .*/Port: 8080/' {wrongPorts} && kubectl apply -f service.yaml"
    checks: [*shopAnswers]
