apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: network-policy, title: NetworkPolicy}
cluster: {nodes: 1, provider: none, addons: [dns]}
view: {diagram: reach, focus: namespace/default}
images:
- {name: web, tags: [v1], size: 5M, listens: [80], base: alpine}
- {name: api, tags: [v1], size: 5M, listens: [80], base: alpine}
- {name: db, tags: [v1], size: 5M, listens: [5432]}
files:
  deny-all.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: deny-all
    spec:
      podSelector: {}
      policyTypes:
      - Ingress
  db-in.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: db-in
    spec:
      podSelector:
        matchLabels:
          app: db
      ingress:
      - from:
        - podSelector:
            matchLabels:
              app: api
      policyTypes:
      - Ingress
  api-out.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: api-out
    spec:
      podSelector:
        matchLabels:
          app: api
      egress:
      - to:
        - podSelector:
            matchLabels:
              app: db
      policyTypes:
      - Egress
  with-dns.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: api-out
    spec:
      podSelector:
        matchLabels:
          app: api
      egress:
      - to:
        - podSelector:
            matchLabels:
              app: db
      - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
      policyTypes:
      - Egress
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: web
    labels:
      app: web
  spec:
    containers:
    - name: web
      image: web:v1
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: api
    labels:
      app: api
  spec:
    containers:
    - name: api
      image: api:v1
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: db
    labels:
      app: db
  spec:
    containers:
    - name: db
      image: db:v1
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: db}
  spec:
    selector: {app: db}
    ports: [{port: 5432}]
scene:
  group: Security
  notes: |
    By default, every Pod can connect to every other Pod. Once a NetworkPolicy selects a Pod for ingress
    (incoming) or egress (outgoing), that direction allows only what some policy lists. Policies add up,
    and have no order. Replies are always allowed, and so are connections from the Pod's own node, such as
    the kubelet's probes. The cluster's network plugin has to support policies, or they have no effect.
    A complete shop would also allow customers to reach web, and web to reach api.

    Read the diagram from a row to a column. `nc -z` tests whether a connection can be opened.

    A connection needs both the sender's egress and the receiver's ingress to allow it. A DNS lookup is egress
    too, so remember port 53, for UDP and TCP. The last step allows that port to any address. In production,
    limit the rule to the cluster's DNS Pods.
  question: If a policy lets api connect only to the db Pod, can api still reach db by name?
  answer: No. The policy also blocks api's DNS lookups, so api can't find the IP address of db.
  choices:
  - {text: "Yes, db is allowed", why: "The connection is allowed, but api first has to ask DNS for the IP address."}
  - {text: "No, replies are blocked", why: Replies on an allowed connection need no rule of their own.}
  - {text: "No, the lookup fails", right: true, why: "A DNS lookup is outgoing traffic too, and no rule allows it."}
  docs: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  chapter:
    title: Network policies
    summary: >-
      Every Pod can connect to every other Pod, until a NetworkPolicy lists which connections are allowed.
    intro: >-
      The shop has three Pods: `web` serves the pages, `api` takes the orders, and `db` stores them. Suppose that
      someone breaks into `web`. What else can they reach from there?
    outro: >-
      Policies are enforced by the cluster's **network plugin**, the software that connects the Pods. Some plugins
      silently ignore them, so always test that a denied connection really fails.
    lesson: network-policy
    task:
      text: >-
        The shop is retiring `api`, and `web` will store the orders itself. Make `db` accept connections from `web`,
        and no longer from `api`.
      from: "3/3"
      hint: >-
        Connections to `db` are in its column. Use the handle in the `web` row, and then the one in the `api` row.
      checks:
      - connections:
          to: {namespace: default, labels: {app: db}}
          allowed: [{namespace: default, labels: {app: web}, ports: [5432]}]
          denied: [{namespace: default, labels: {app: api}}]
      failed:
      - when: {expect: {kind: NetworkPolicy, metadata: {name: deny-all, deletionTimestamp: null}}, atLeast: 0, atMost: 0}
        text: >-
          You deleted `deny-all`, the only policy that selected `web` and `api`. Both now accept connections from
          anywhere.
      - when: {expect: {kind: NetworkPolicy, metadata: {name: db-in, deletionTimestamp: null}}, atLeast: 0, atMost: 0}
        text: >-
          You deleted `db-in`, the policy in which to list the clients of `db`. A rule in `deny-all` is no substitute,
          because it applies to every Pod.
      hints:
      - when: {expect: {kind: NetworkPolicy, metadata: {name: deny-all}, spec: {ingress: {$atLeast: 1}}}}
        text: >-
          You added a rule to `deny-all`. That policy selects every Pod in the namespace, so the rule opens all of them
          to that client. Remove it, and use the column of `db`.
      - when: {connections: {to: {namespace: default, labels: {app: db}}, allowed: [{namespace: default, labels: {app: web}}, {namespace: default, labels: {app: api}}]}}
        text: >-
          `web` can connect to `db` now, but so can `api`. Allowing one client doesn't deny another that is still
          listed.
      - when: {connections: {to: {namespace: default, labels: {app: db}}, denied: [{namespace: default, labels: {app: web}}, {namespace: default, labels: {app: api}}]}}
        text: >-
          `api` is locked out, but so is `web`, because no rule for `db` lists it.
      success:
      - when: {expect: {kind: NetworkPolicy, metadata: {name: deny-all}, spec: {ingress: {$atLeast: 1}}}}
        text: >-
          `db` accepts `web` and not `api`, but you also added a rule to `deny-all`. That policy selects every Pod in
          the namespace, so you've allowed more than the task asked for.
      - text: >-
          The rules for `db` now list `web` instead of `api`. You needed no rule against `api`, because a selected Pod
          accepts only what is listed.
      solution:
      - |-
        kubectl patch networkpolicy db-in --type=json -p '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"podSelector":{"matchLabels":{"app":"web"}}}}]'
      - kubectl patch networkpolicy db-in --type=json -p '[{"op":"remove","path":"/spec/ingress/0/from/0"}]'
      wrong:
      - run: |-
          kubectl patch networkpolicy db-in --type=json -p '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"podSelector":{"matchLabels":{"app":"web"}}}}]'
        reply: "`web` can connect"
      - run: |-
          kubectl patch networkpolicy db-in --type=json -p '[{"op":"remove","path":"/spec/ingress/0"}]'
        reply: "`api` is locked out"
      - run: |-
          kubectl patch networkpolicy deny-all --type=json -p '[{"op":"add","path":"/spec/ingress","value":[{"from":[{"podSelector":{"matchLabels":{"app":"web"}}}]}]}]'
        reply: You added a rule
      - run:
        - |-
          kubectl patch networkpolicy deny-all --type=json -p '[{"op":"add","path":"/spec/ingress","value":[{"from":[{"podSelector":{"matchLabels":{"app":"web"}}}]}]}]'
        - |-
          kubectl patch networkpolicy db-in --type=json -p '[{"op":"remove","path":"/spec/ingress/0"}]'
        reply: "`db` accepts `web`"
  steps:
  - name: Open
    text: By default, every Pod can connect to every other Pod.
    stages:
    - text: Each [row](way/*/web>*) shows where a [Pod](pod/default/web) may connect. By default, everything is allowed.
      passage: >-
        Each [row](way/*/web>*) of this table shows where one [Pod](pod/default/web) may connect, and an arrow means
        allowed. The columns include DNS, the cluster's name server, and "external", everything outside the cluster.
        By default, a Pod may connect to all of them.
      show: [all]
      checks:
      - connections: {to: {namespace: default}, allowed: [{}]}
    - text: Only api needs the database, but [web can connect to db](way/*/web>*/db) too.
      passage: >-
        Only `api` needs the database, but [web can connect to it](way/*/web>*/db) too. To prove that, you run `nc`, a
        tool that tests connections, inside the `web` Pod. The database's port, 5432, is open.
      show: [pod/default/web, "'db'"]
      timeline:
      - {at: 500ms, run: kubectl exec web -- nc -zv -w 2 db 5432}
      duration: 2s
      checks:
      - script: kubectl exec web -- nc -z -w 2 db 5432
  - name: Deny all
    text: A policy that selects all Pods and has no rules denies their incoming connections.
    stages:
    - text: This NetworkPolicy selects [all Pods]('podSelector') in the namespace, and allows no [incoming traffic]('- Ingress').
      passage: >-
        A **NetworkPolicy** is a firewall rule for Pods: it selects some by their labels, and lists the connections that
        they may have. The empty selector here means [all Pods]('podSelector') in the namespace.
        [**Ingress**]('- Ingress') means incoming connections, not the Ingress object. This policy lists no connections,
        so it lets none in.
      manifest: {file: deny-all.yaml, lines: 2-8}
    - text: Now [web can't reach db](way/*/web>*/db), but [neither can api](way/*/api>*/db).
      passage: >-
        Once any ingress policy selects a Pod, that Pod accepts only what a policy lists, and connections from its own
        node. So [web can't reach db](way/*/web>*/db) anymore, but [neither can api](way/*/api>*/db). Denying everything
        is the usual first step, after which you allow what the application needs.
      point: "networkpolicy/* 'ingress:' | namespace/default '12'"
      show: [all]
      timeline:
      - {at: 500ms, run: kubectl apply -f deny-all.yaml}
      duration: 3s
      checks:
      - script: "! kubectl exec web -- nc -z -w 2 db 5432"
      - script: "! kubectl exec api -- nc -z -w 2 db 5432"
  - name: Allow one
    text: A second policy allows connections from api to db.
    stages:
    - text: "Policies add up. This one lets [db]('app: db') accept connections [from api]('from:' | 'app: api')."
      manifest: {file: db-in.yaml, lines: 6-13}
    - text: "[api reaches db](way/*/api>*/db) again, and [web still can't](way/*/web>*/db)."
      passage: >-
        You add a second policy, `db-in`, which selects `db` and allows connections from Pods labeled `app=api`. Now
        [api gets through](way/*/api>*/db), and [web still doesn't](way/*/web>*/db). Policies have no order and never
        overrule each other: what they allow adds up.
      show: [all]
      timeline:
      - {at: 500ms, run: kubectl apply -f db-in.yaml}
      - {at: 2500ms, run: kubectl exec api -- nc -zv -w 2 db 5432}
      output: true
      duration: 4s
      checks:
      - script: "! kubectl exec web -- nc -z -w 2 db 5432"
      - script: kubectl exec api -- nc -z -w 2 db 5432
    - prediction: ask
      text: If a policy lets api connect [only to the db Pod](way/*/api>*/db), can api still reach db by name?
      show: [all]
  - name: Egress
    failure: true
    text: An egress rule that allows only db also blocks DNS.
    stages:
    - text: "[Egress]('egress:') is outgoing traffic. This policy lets [api]('app: api') connect only [to db]('app: db')."
      passage: >-
        Outgoing connections are called [**egress**]('egress:'), and limiting them makes it harder to send stolen data
        away. This policy lets [api]('app: api') connect [to db]('app: db') and nothing else. A connection must be
        allowed at both ends, as the sender's egress and the receiver's ingress.
      manifest: {file: api-out.yaml, lines: 6-13}
    - text: That also blocks [api's DNS lookups](way/*/api>*/kube-dns), so it [can't find the address]('bad address') of db.
      passage: >-
        You apply it, and the test fails with [bad address]('bad address'). Before `api` can connect, it has to ask DNS
        for the IP address of the `db` Service. That [lookup](way/*/api>*/kube-dns) is egress too, and the policy
        doesn't list it.
      show: [pod/default/api, way/*/api>*, "'DNS'", "'db'", box 'api-out']
      output: true
      timeline:
      - {at: 500ms, run: kubectl apply -f api-out.yaml}
      - {at: 2500ms, run: kubectl exec api -- nc -zv db 5432}
      skip: [{from: 3s, to: 45s}]
      duration: 45s
      checks:
      - connections: {from: {namespace: default, labels: {app: api}}, denied: [{namespace: kube-system, ports: [53/UDP]}]}
    - prediction: answer
      text: The [connection to db](way/*/api>*/db) is allowed, but the [DNS lookup](way/*/api>*/kube-dns) that comes first isn't.
      show: [pod/default/api, "'DNS'", "'db'", box 'api-out']
      checks:
      - script: kubectl exec api -- nc -z -w 2 $(kubectl get service db -o jsonpath={.spec.clusterIP}) 5432
  - name: Allow DNS
    text: With a rule for port 53, api finds db again.
    stages:
    - text: "Add an egress rule for DNS, which uses [port 53]('port: 53')."
      manifest: {file: with-dns.yaml, from: api-out.yaml, lines: 9}
    - text: Now api can [look up the name](way/*/api>*/kube-dns) and [connect to db](way/*/api>*/db).
      passage: >-
        The fix is one more egress rule, for port 53, which DNS uses. Now `api` can
        [look up the name](way/*/api>*/kube-dns) and [connect to db](way/*/api>*/db). Almost every Pod with limited
        egress needs such a rule.
      show: [pod/default/api, "'DNS'", "'db'", box 'api-out']
      output: true
      timeline:
      - {at: 500ms, run: kubectl apply -f with-dns.yaml}
      - {at: 2500ms, run: kubectl exec api -- nc -zv db 5432}
      duration: 4s
      checks:
      - script: kubectl exec api -- nc -z -w 2 db 5432
