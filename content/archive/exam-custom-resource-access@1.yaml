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
  addons: []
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
    - Create the Role `{crd.plural}-reader` there, which allows `get` and `list` on this resource.
  hideDiagnosis: true
  checks:
  - text: crd.txt names the CRD
    script: test "$(cat ~/crd.txt | xargs)" = "{crd.plural}.ops.example.com"
  - text: The {crd.kind} main exists
    script: |
      kubectl get {crd.plural}.ops.example.com main -n support -o json |
      jq -e '.spec.target == "media" and .spec.days == 30'
  - text: The Role allows reading the resource
    expect:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: '{crd.plural}-reader', namespace: support}
      rules:
      - apiGroups: [ops.example.com]
        resources: ['{crd.plural}']
        verbs: [get, list]
  solution:
  - kubectl get crds; kubectl explain {crd.plural}.spec
  - echo {crd.plural}.ops.example.com > ~/crd.txt
  - apply: |
      apiVersion: ops.example.com/v1
      kind: {crd.kind}
      metadata: {name: main, namespace: support}
      spec: {target: media, days: 30}
  - kubectl create role {crd.plural}-reader -n support --verb=get,list --resource={crd.plural}.ops.example.com
next: |
  `kubectl explain` reads the schema of a custom resource just as it does for built-in kinds. RBAC rules refer to the
  resource by its API group and plural name.
