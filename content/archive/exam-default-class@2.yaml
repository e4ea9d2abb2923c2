apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-default-class, title: Change the default StorageClass, minutes: 5}
opens: 20s
view: {diagram: cluster}
variants:
  class: [durable, local-keep, archive]
cluster:
  nodes: 1
  provider: none
  addons: [dns, storage]
seed: 1
steps:
- name: task
  text: |
    Create the StorageClass `{class}` with the provisioner `rancher.io/local-path`.

    - Its volumes are provisioned only when a Pod needs them, and are kept when their claim is deleted.
    - It is the only default StorageClass. Don't delete the existing class.
  hideDiagnosis: true
  checks:
  - text: The class has the provisioner, binding mode and reclaim policy
    expect:
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: '{class}'}
      provisioner: rancher.io/local-path
      volumeBindingMode: WaitForFirstConsumer
      reclaimPolicy: Retain
  - text: '{class} is a default class'
    expect:
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: '{class}'
        annotations: {storageclass.kubernetes.io/is-default-class: 'true'}
  - text: No other class is a default class
    expect:
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: {$not: '{class}'}
        annotations: {storageclass.kubernetes.io/is-default-class: 'true'}
    atLeast: 0
    atMost: 0
  - text: standard still exists
    expect:
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: standard}
    keep: true
  solution:
  - apply: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata:
        name: {class}
        annotations: {storageclass.kubernetes.io/is-default-class: 'true'}
      provisioner: rancher.io/local-path
      volumeBindingMode: WaitForFirstConsumer
      reclaimPolicy: Retain
  - kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class=false --overwrite
  wrong:
  - run: kubectl delete storageclass standard
    afterSolution: true
    rejected: true
next: |
  An annotation marks the default StorageClass, which claims get when they don't name one. Marking a new default doesn't
  unmark the old one.
