apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: labels
  title: Labels and selectors
  minutes: 6
  concepts: [Label, Selector, ReplicaSet, Service]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 11
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 3
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web, tier: front}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: blog
  spec:
    replicas: 2
    selector:
      matchLabels: {app: blog}
    template:
      metadata:
        labels: {app: blog, tier: front}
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
view: {diagram: labels, focus: deployment/web}
steps:
- name: relabel
  text: |
    # Take a label away

    A **label** is a pair of words on an object, such as `app=web`. A **selector** asks for labels. It picks every
    object that has them, whatever its name is.

    The Deployment web wants three pods with `app=web`. Give one of them another label:

    - `kubectl label $(kubectl get pod -l app=web -o name | head -n 1) app=debug --overwrite`{run}

    The pod is not deleted. It only no longer counts, so a new one is made.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: debug}}, status: {phase: Running}}
    text: A pod has the label app=debug
    why: No pod has it.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, status: {phase: Running}}
    atLeast: 3
    hold: 2s
    keep: true
    text: Three pods have the label app=web
    why: "{count} of 3 have it."
  hints:
  - when: {history: {event: Deleted, kind: Pod, selector: app=web}}
    text: A pod was deleted. Only its label shall change.
  - {after: 60s, text: "`kubectl get pods -l app=web`{run} shows the names. Then `kubectl label pod NAME app=debug --overwrite`"}
  solution: ["kubectl label $(kubectl get pod -l app=web -o name | head -n 1) app=debug --overwrite"]
  wrong:
  - {run: "kubectl delete pod -l app=web --wait=false", hint: A pod was deleted}
  quiz:
    ask: A pod of web behaves strangely. You want to look into it, and visitors shall not meet it. What do you do?
    options:
    - You change its label. It runs on and gets no requests.
    - You give it another name.
    - You delete it and look into the new one.
    answer: 0
- name: back
  text: |
    # Give it back

    Now the other way. The pod gets its old label again:

    - `kubectl label pod -l app=debug app=web --overwrite`{run}

    For a moment four pods fit the selector, and three are wanted. So one has to go. It is one from a node that has two
    of them.
  predict: {ask: "Which pod will go? Select it.", pick: pod}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: debug}}}
    atLeast: 0
    atMost: 0
    text: No pod has the label app=debug
    why: "{count} still has it."
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}}
    atLeast: 3
    atMost: 3
    hold: 3s
    keep: true
    text: Three pods have the label app=web
    why: "{count} have it."
  hints:
  - {after: 60s, text: "`kubectl label pod -l app=debug app=web --overwrite`{run}"}
  solution: [kubectl label pod -l app=debug app=web --overwrite]
- name: service
  text: |
    # One selector for two workloads

    A Service has a selector of its own. It does not ask which Deployment a pod belongs to.

    The pods of web and of blog share a label: `tier=front`. Let the Service select that:

    - `kubectl set selector service web tier=front`{run}
    - `kubectl get endpointslices -l kubernetes.io/service-name=web`{run}

    Now five pods stand behind one address.
  checks:
  - expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {tier: front, app: null}}}
    text: The Service selects tier=front alone
    why: It selects something else.
  - request: {get: "http://web/", times: 20, distinctPods: 4}
    text: Pods of both answer
    why: "{pods} pods answer."
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {tier: front, app: web}}}}
    text: "A pod must have all labels of a selector. Leave `app=web` out."
  - {after: 60s, text: "`kubectl set selector service web tier=front`{run}"}
  solution: [kubectl set selector service web tier=front]
  wrong:
  - {run: "kubectl set selector service web app=web,tier=front", hint: A pod must have all labels}
- name: many
  text: |
    # Act on many at once

    Commands take selectors, too. Note on all pods of the front who looks after them:

    - `kubectl label pods -l tier=front team=shop`{run}
    - `kubectl get pods -L tier,team`{run}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {tier: front, team: shop}}}
    atLeast: 5
    text: Five pods have the label team=shop
    why: "{count} of 5 have it."
  hints:
  - {after: 60s, text: "`kubectl label pods -l tier=front team=shop`{run}"}
  solution: [kubectl label pods -l tier=front team=shop]
  quiz:
    ask: One of these pods is deleted and replaced. Does the new one have team=shop?
    options:
    - It does, since it takes the place of the old one.
    - It does not. New pods get the labels that their Deployment names.
    - It does, since the Service adds it.
    answer: 1
next: "Look at the labels that nodes have: `kubectl get nodes --show-labels`{run}"
