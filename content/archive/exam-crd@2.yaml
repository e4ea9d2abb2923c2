apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-crd, title: Define a custom resource, minutes: 8}
opens: 20s
view: {diagram: cluster}
variants:
  crd:
  - {kind: Snapshot, plural: snapshots, short: snap}
  - {kind: Retention, plural: retentions, short: ret}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: harbor}
steps:
- name: task
  text: |
    Create a CustomResourceDefinition for the namespaced kind `{crd.kind}` in the API group `ops.example.com`, version `v1`.

    - Its plural is `{crd.plural}`, and its short name is `{crd.short}`.
    - Its `spec` has the string `target` and the integer `days`.

    Then create the {crd.kind} `weekly` in the namespace `harbor`, with the target `orders` and 7 days.
  hideDiagnosis: true
  checks:
  - text: The CRD has the names and scope
    expect:
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: '{crd.plural}.ops.example.com'}
      spec:
        scope: Namespaced
        names:
          kind: '{crd.kind}'
          shortNames: ['{crd.short}']
  - text: The schema has both fields
    expect:
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: '{crd.plural}.ops.example.com'}
      spec:
        versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  properties:
                    target: {type: string}
                    days: {type: integer}
  - text: The {crd.kind} weekly has the target and the days
    expect:
      apiVersion: ops.example.com/v1
      kind: '{crd.kind}'
      metadata: {name: weekly, namespace: harbor}
      spec: {target: orders, days: 7}
  solution:
  - apply: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: {crd.plural}.ops.example.com}
      spec:
        group: ops.example.com
        scope: Namespaced
        names:
          kind: {crd.kind}
          plural: {crd.plural}
          shortNames: [{crd.short}]
        versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  properties:
                    target: {type: string}
                    days: {type: integer}
  - apply: |
      apiVersion: ops.example.com/v1
      kind: {crd.kind}
      metadata: {name: weekly, namespace: harbor}
      spec: {target: orders, days: 7}
  wrong:
  - run: kubectl patch {crd.plural} weekly -n harbor --type=json -p '[{"op":"add","path":"/spec/days","value":30}]'
    afterSolution: true
    rejected: true
next: |
  A CRD's name must be its plural followed by its group. The API server validates custom resources against the schema, and
  doesn't store fields that the schema omits.
