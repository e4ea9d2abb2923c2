apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-top, title: Find the Pod that uses the most memory, minutes: 4}
opens: 60s
view: {diagram: cluster}
variants:
  use:
  - {a: 90M, b: 300M, c: 150M, top: encoder}
  - {a: 120M, b: 60M, c: 280M, top: resizer}
cluster:
  nodes: 1
  provider: none
  addons: [dns, metrics]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: orchard}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: decoder
    namespace: orchard
    labels: {tier: worker}
  spec:
    containers:
    - name: app
      image: polinux/stress
      command: [stress]
      args: [--vm, '1', --vm-bytes, {use.a}, --vm-hang, '0']
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: encoder
    namespace: orchard
    labels: {tier: worker}
  spec:
    containers:
    - name: app
      image: polinux/stress
      command: [stress]
      args: [--vm, '1', --vm-bytes, {use.b}, --vm-hang, '0']
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: resizer
    namespace: orchard
    labels: {tier: worker}
  spec:
    containers:
    - name: app
      image: polinux/stress
      command: [stress]
      args: [--vm, '1', --vm-bytes, {use.c}, --vm-hang, '0']
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: warehouse
    namespace: orchard
    labels: {tier: data}
  spec:
    containers:
    - name: app
      image: polinux/stress
      command: [stress]
      args: [--vm, '1', --vm-bytes, 500M, --vm-hang, '0']
steps:
- name: task
  text: |
    Among the Pods with the label `tier=worker` in the namespace `orchard`, find the one that uses the most memory.

    - Write its name to `~/heaviest.txt`.
    - Add the label `review=memory` to that Pod only.
  hideDiagnosis: true
  checks:
  - text: heaviest.txt names the Pod
    script: cat ~/heaviest.txt
    output: '{use.top}'
  - text: That Pod has the label
    expect:
      apiVersion: v1
      kind: Pod
      metadata:
        name: '{use.top}'
        namespace: orchard
        labels: {review: memory}
  - text: No other Pod has the label
    expect:
      apiVersion: v1
      kind: Pod
      metadata:
        namespace: orchard
        name: {$not: '{use.top}'}
        labels: {review: memory}
    atLeast: 0
    atMost: 0
    keep: true
  - text: All four Pods still exist
    expect:
      apiVersion: v1
      kind: Pod
      metadata: {namespace: orchard, $original: true}
    atLeast: 4
    keep: true
  solution:
  - kubectl top pods -n orchard -l tier=worker --sort-by=memory
  - echo {use.top} > ~/heaviest.txt
  - kubectl label pod {use.top} -n orchard review=memory
  wrong:
  - run: kubectl label pod warehouse -n orchard review=memory
    afterSolution: true
    rejected: true
next: |
  `kubectl top` shows current usage from metrics-server, not requests or limits. It accepts a label selector and sorts
  with `--sort-by=memory` or `--sort-by=cpu`.
