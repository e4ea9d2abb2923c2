apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-custom-resource-access, title: Explore a custom resource and grant access to it, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  crd:
  - {kind: Archive, plural: archives}
  - {kind: Mirror, plural: mirrors}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: support}
  ---
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: {crd.plural}.ops.example.com}
  spec:
    group: ops.example.com
    scope: Namespaced
    names: {kind: {crd.kind}, plural: {crd.plural}}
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
steps:
- name: task
  text: |
    An add-on installed the kind `{crd.kind}` in this cluster.

    - Write the full name of its CustomResourceDefinition to `~/crd.txt`.
    - In the namespace `support`, create the {crd.kind} `main`, with the target `media` and 30 days. Look up the field names in its schema.
    - Create the Role `{crd.plural}-reader` there, which allows only `get` and `list` on this resource.
  hideDiagnosis: true
  checks:
  - text: crd.txt names the CRD
    script: cat ~/crd.txt
    output:
      $anyOf: ['{crd.plural}.ops.example.com', 'customresourcedefinition.apiextensions.k8s.io/{crd.plural}.ops.example.com']
  - text: The {crd.kind} main has the target and the days
    expect:
      apiVersion: ops.example.com/v1
      kind: '{crd.kind}'
      metadata: {name: main, namespace: support}
      spec: {target: media, days: 30}
  - text: The Role allows only reading the resource
    access:
      role: support/{crd.plural}-reader
      can:
      - verbs: [get, list]
        resources: ['{crd.plural}.ops.example.com']
        namespace: support
      exactly: true
  solution:
  - kubectl get crds; kubectl explain {crd.plural}.spec
  - echo {crd.plural}.ops.example.com > ~/crd.txt
  - apply: |
      apiVersion: ops.example.com/v1
      kind: {crd.kind}
      metadata: {name: main, namespace: support}
      spec: {target: media, days: 30}
  - kubectl create role {crd.plural}-reader -n support --verb=get,list --resource={crd.plural}.ops.example.com
  wrong:
  - run: kubectl patch role {crd.plural}-reader -n support --type=json -p '[{"op":"add","path":"/rules/0/verbs/-","value":"delete"}]'
    afterSolution: true
    rejected: true
next: |
  `kubectl explain` reads the schema of a custom resource just as it does for built-in kinds. RBAC rules refer to the
  resource by its API group and plural name.
