apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: labels, title: Labels and selectors}
cluster: {nodes: 2, provider: none, addons: [dns]}
view: {diagram: labels, focus: service/web}
manifests: |
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec:
    selector:
      app: web
    ports: [{port: 80}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: web-a, labels: {app: web}}
  spec:
    containers: [{name: web, image: "nginx:1.27"}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: web-b, labels: {app: web}}
  spec:
    containers: [{name: web, image: "nginx:1.27"}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: web-c, labels: {app: web}}
  spec:
    containers: [{name: web, image: "nginx:1.27"}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: db, labels: {app: db}}
  spec:
    containers: [{name: db, image: "redis:7"}]
  ---
  # In its own namespace, the client isn't drawn among the Pods.
  apiVersion: v1
  kind: Namespace
  metadata: {name: clients}
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: client, namespace: clients}
  spec:
    containers:
    - name: client
      image: busybox:1.36
      command: [sh, -c, "while true; do wget -q -T 1 -O /dev/null http://web.default/; sleep 0.5; done"]
scene:
  group: Concepts
  notes: |
    A label is a key-value pair on an object, and a selector is a query for labels. A Service, which
    has its own scene later, gives a group of Pods one address. Those Pods are its endpoints.

    This Service names no Pods. Its selector asks for every Pod in its namespace with the label
    `app=web`, and the control plane keeps that list current in an EndpointSlice. A selector that matches
    nothing is valid, so the API server accepts a typo, and you notice it only when clients can't
    connect.

    A ReplicaSet finds its Pods with a selector too. A Pod that loses the label keeps running, and the
    ReplicaSet creates another. The Pods here have no ReplicaSet, so nothing replaces web-c.
  question: What happens to web-c if you remove its label?
  answer: The Pod keeps running, but the Service no longer selects it, so it gets no new connections.
  choices:
  - {text: It's deleted, why: A Service only selects Pods. It never creates or deletes one.}
  - {text: It gets no requests, right: true, why: "web-c keeps running, but the Service only sends requests to Pods that match."}
  - {text: It still gets requests, why: The selector is evaluated again whenever a Pod's labels change.}
  docs: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
  chapter:
    summary: Kubernetes finds a group of Pods by their labels, so no list of names has to be kept up to date.
    intro: >-
      How do you refer to "all the web servers" when they keep changing? Pods, the running copies of your applications,
      are added on busy days and replaced with every release. A list of their names would be out of date by tomorrow.
    outro: >-
      Selectors turn up all over Kubernetes, and you can use them yourself: `kubectl get pods -l app=web` lists only the
      web servers. A Pod can have many labels, so you can also group the same Pods by team or by version.
    lesson: labels
    task:
      text: >-
        The selector is correct again. Send every request to `web-a`, without deleting any Pod.
      from: "3/1"
      hint: >-
        The × on a label removes it. Which Pods should stop matching the selector?
      checks:
      - expect: {kind: EndpointSlice, metadata: {labels: {kubernetes.io/service-name: web}}, endpoints: {$exactly: [{targetRef: {name: web-a}}]}}
      - {expect: {kind: Pod, metadata: {namespace: default, deletionTimestamp: null}}, atLeast: 4}
      failed:
      - when: {expect: {kind: Pod, metadata: {deletionTimestamp: null}}, atLeast: 0, atMost: 3}
        text: >-
          You deleted a Pod, and nothing replaces these. A Pod doesn't have to stop to leave a Service. It only has to
          stop matching the selector.
      hints:
      - when: {expect: {kind: Service, metadata: {name: web}, spec: {selector: {$not: {$exactly: {app: web}}}}}}
        text: >-
          You changed the selector. It can't name a Pod, so it picks out `web-a` only if that Pod alone has the labels
          that it asks for.
      - when: {expect: {kind: Pod, metadata: {name: web-a, labels: {$not: {app: web}}}}}
        text: >-
          `web-a` doesn't have the label `app=web`, so it gets no requests at all. It's the one Pod that needs that
          label.
      - when: {expect: {kind: Pod, metadata: {name: db, labels: {app: web}}}}
        text: >-
          `db` has the label `app=web` now, so the Service sends web requests to the database too.
      - when: {expect: {kind: Pod, metadata: {labels: {app: web}}}, atLeast: 2, atMost: 2}
        text: >-
          Two Pods still match the selector, so they share the requests.
      - when: {expect: {kind: Pod, metadata: {name: db, labels: {$not: {app: db}}}}}
        text: >-
          The selector didn't match `app=db`, so removing that label made no difference to the Service.
      success: >-
        Only `web-a` matches the selector now, so it's the only endpoint. The other Pods are still running, and a label
        would bring them back.
      solution:
      - kubectl label pod web-b app-
      - kubectl label pod web-c app-
      wrong:
      - run: kubectl delete pod web-b
        reply: You deleted a Pod
      - run: kubectl set selector service web app=web-a
        reply: You changed the selector
      - run: kubectl label pod web-a app-
        reply: "`web-a` doesn't have"
      - run: kubectl label pod web-b app-
        reply: Two Pods still match
      - run: kubectl label pod db app-
        reply: The selector didn't match
  steps:
  - name: Match
    text: The Service selects every Pod that has the label app=web.
    stages:
    - text: The shop has four Pods. Requests for its pages must reach only the [three web Pods](pod/default/web-a | pod/default/web-b | pod/default/web-c).
      show: [pod/default/*]
      hide: [service/default/web, client/all, box 'Endpoints', "'match'"]
    - text: Labels are key-value pairs that tell the Pods apart, here [app=web](pod/default/web-*#label/app) and [app=db](pod/default/db#label/app).
      passage: >-
        Instead, you mark each Pod with a **label**, a key-value pair of your choice. The shop's three web servers have
        [`app=web`](pod/default/web-*#label/app), and its database has [`app=db`](pod/default/db#label/app). These words
        mean nothing to Kubernetes. They are there to be searched for.
      hide: [service/default/web, client/all, box 'Endpoints', "'match'"]
      show: [pod/default/*]
      checks:
      - script: kubectl get pods -o jsonpath='{..labels.app}'
        output: db web web web
    - text: "A [Service](service/default/web) is one address for a group of Pods. It finds them with a [selector]('selector:' | 'app: web')."
      passage: >-
        Such a search is called a [**selector**]('selector:' | 'app: web'). This one belongs to a
        [**Service**](service/default/web), an object that gives a group of Pods one network address. The Service's
        manifest, the file that describes it, names no Pods. It asks for whichever ones have `app=web`, written `app:
        web` in YAML.
      manifest: {lines: "2, 4-6"}
      hide: [client/all, box 'Endpoints', "'match'"]
    - text: The [selector](service/default/web@spec.selector) matches [three Pods](pod/default/web-a | pod/default/web-b | pod/default/web-c). These are the Service's endpoints, and get requests.
      passage: >-
        The [selector](service/default/web@spec.selector) matches
        [three Pods](pod/default/web-a | pod/default/web-b | pod/default/web-c), which become the Service's
        **endpoints**. Clients send their requests to the Service, and each request ends up at one of the three. The
        database has a different label, so it gets none.
      show: [all]
      point: "'3 Pods'"
      duration: 3s
      checks:
      - script: kubectl get endpointslices -o jsonpath='{..targetRef.name}' | tr ' ' '\n' | sort | xargs
        output: web-a web-b web-c
      - request: {get: "http://web.default/", from: clients/client, times: 30, distinctPods: 3}
    - prediction: ask
      text: What happens to [web-c](pod/default/web-c) if you remove its [label](pod/default/web-c#label/app)?
      show: [all]
  - name: Unlabel
    text: Without its label, web-c keeps running but leaves the Service.
    stages:
    - text: Without its label, [web-c](pod/default/web-c) no longer matches the [selector](service/default/web@spec.selector), so it leaves the Service.
      passage: >-
        In `kubectl label`, the minus sign in `app-` removes the label. [`web-c`](pod/default/web-c) no longer matches
        the [selector](service/default/web@spec.selector), and drops off the list of endpoints. It's still running,
        which makes this a handy way to examine a misbehaving Pod while customers use the others.
      show: [service/default/web, pod/default/web-*, client/all, box 'Endpoints']
      point: "'No longer selected' | '2 Pods match'"
      timeline:
      - {at: 500ms, run: kubectl label pod web-c app-}
      duration: 4s
      checks:
      - expect: {kind: Pod, metadata: {name: web-c, labels: {app: null}}, status: {phase: Running}}
      - script: kubectl get endpointslices -o jsonpath='{..targetRef.name}' | tr ' ' '\n' | sort | xargs
        output: web-a web-b
    - prediction: answer
      text: "[web-c](pod/default/web-c) keeps running, but the Service only sends requests to [Pods that match](pod/default/web-a | pod/default/web-b)."
      show: [all]
  - name: Relabel
    text: With the label back, web-c gets requests again.
    stages:
    - text: With its [label](pod/default/web-c#label/app) back, [web-c](pod/default/web-c) gets requests again. You didn't have to edit the Service.
      passage: >-
        Put the [label](pod/default/web-c#label/app) back, and [`web-c`](pod/default/web-c) gets requests again. You
        didn't touch the Service either time. A brand-new Pod with that label would join in just the same way.
      show: [all]
      point: "'3 Pods'"
      timeline:
      - {at: 500ms, run: kubectl label pod web-c app=web}
      duration: 4s
      checks:
      - request: {get: "http://web.default/", from: clients/client, times: 30, distinctPods: 3}
  - name: Typo
    failure: true
    text: The selector app=wbe matches no Pod, so the Service has no endpoints.
    stages:
    - text: The selector [app=wbe](service/default/web@spec.selector) has a typo. It's accepted, but it matches none of the [labels](pod/default/web-*#label/app).
      passage: >-
        This flexibility has a price. Mistype the selector as [`app=wbe`](service/default/web@spec.selector), and it
        matches none of the [labels](pod/default/web-*#label/app). Kubernetes accepts it anyway, because for all it
        knows, you are about to create such Pods.
      show: [all]
      point: service/default/web 'app=wbe'
      timeline:
      - {at: 500ms, run: kubectl set selector service web app=wbe}
      duration: 4s
      checks:
      - script: test -z "$(kubectl get pods -l app=wbe -o name)"
      - script: kubectl exec -n clients client -- wget -q -T 1 -O- http://web.default/ 2>&1 | grep -c 'Connection refused'
      - script: test -z "$(kubectl get endpointslices -o jsonpath='{..targetRef.name}')"
    - text: Every Pod is healthy, but the [Service](service/default/web) has no endpoints, so connections are refused.
      passage: >-
        Now every Pod is healthy, and the shop is down. The [Service](service/default/web) has no endpoints, and a
        client's log shows `Connection refused`. When a Service doesn't answer, start by comparing
        its selector with the Pods' labels.
      show: [box 'Endpoints', pod/default/web-*]
      timeline:
      - {at: 500ms, run: kubectl logs client -n clients --tail=1}
      duration: 2s
      checks:
      - script: kubectl logs client -n clients --tail=1 | grep -q 'Connection refused'
      - {expect: {kind: Pod, metadata: {namespace: default}, status: {containerStatuses: [{ready: true}]}}, atLeast: 4}
