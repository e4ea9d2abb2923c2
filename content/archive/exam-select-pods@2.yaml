apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-select-pods, title: Query Pods by label, minutes: 4}
opens: 20s
view: {diagram: cluster}
variants:
  env:
  - {name: staging, first: api-2, second: web-1}
  - {name: prod, first: api-1, second: web-2}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: orchard}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: api-1
    namespace: orchard
    labels: {env: prod, tier: api}
  spec:
    containers:
    - {name: app, image: 'nginx:1.27'}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: api-2
    namespace: orchard
    labels: {env: staging, tier: api}
  spec:
    containers:
    - {name: app, image: 'nginx:1.27'}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: api-3
    namespace: orchard
    labels: {env: staging, tier: cache}
  spec:
    containers:
    - {name: app, image: 'nginx:1.27'}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-1
    namespace: orchard
    labels: {env: staging, tier: web}
  spec:
    containers:
    - {name: app, image: 'nginx:1.27'}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-2
    namespace: orchard
    labels: {env: prod, tier: web}
  spec:
    containers:
    - {name: app, image: 'nginx:1.27'}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-3
    namespace: orchard
    labels: {env: prod, tier: cache}
  spec:
    containers:
    - {name: app, image: 'nginx:1.27'}
steps:
- name: task
  text: |
    Work with the Pods in the namespace `orchard`.

    - Write the names of the Pods that have `env={env.name}` and whose `tier` isn't `cache` to `~/pods.txt`. Write one name per line, in alphabetical order, with nothing else.
    - Add the annotation `owner=platform` to every Pod with `tier=cache`, and to no others.
  hideDiagnosis: true
  checks:
  - text: pods.txt lists the right Pods
    script: cat ~/pods.txt
    output: |
      {env.first}
      {env.second}
  - text: Both cache Pods have the annotation
    expect:
      apiVersion: v1
      kind: Pod
      metadata:
        namespace: orchard
        labels: {tier: cache}
        annotations: {owner: platform}
    atLeast: 2
  - text: The other four Pods don't have it
    expect:
      apiVersion: v1
      kind: Pod
      metadata:
        namespace: orchard
        annotations: {owner: null}
        labels:
          tier: {$anyOf: [api, web]}
    atLeast: 4
    keep: true
  solution:
  - kubectl get pods -n orchard -l 'env={env.name},tier!=cache' --no-headers -o custom-columns=NAME:.metadata.name > ~/pods.txt
  - kubectl annotate pods -n orchard -l tier=cache owner=platform
  wrong:
  - run: echo {env.first} {env.second} > ~/pods.txt
    afterSolution: true
    rejected: true
next: |
  A comma in a label selector means that all requirements must match. `-l` also works with commands that change objects,
  such as `annotate`, `label` and `delete`.
