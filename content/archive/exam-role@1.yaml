apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-role, title: Grant a ServiceAccount limited access, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [atlas, delta]
  sa: [auditor, inventory]
  res: [configmaps, services]
cluster:
  nodes: 1
  provider: none
  addons: []
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
steps:
- name: task
  text: |
    In the namespace `{ns}`, create a ServiceAccount, a Role and a RoleBinding, all named `{sa}`.

    The ServiceAccount must be able to `get` and `list` Pods and `{res}` in that namespace. Grant nothing else.
  hideDiagnosis: true
  checks:
  - text: The RoleBinding binds the Role to the ServiceAccount
    expect:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: '{sa}', namespace: '{ns}'}
      roleRef: {kind: Role, name: '{sa}'}
      subjects:
      - {kind: ServiceAccount, name: '{sa}'}
  - text: The ServiceAccount exists
    expect:
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: '{sa}', namespace: '{ns}'}
  - text: '{sa} can get and list Pods and {res}'
    script: |
      kubectl auth can-i get pods -n {ns} --as=system:serviceaccount:{ns}:{sa} &&
      kubectl auth can-i list pods -n {ns} --as=system:serviceaccount:{ns}:{sa} &&
      kubectl auth can-i get {res} -n {ns} --as=system:serviceaccount:{ns}:{sa} &&
      kubectl auth can-i list {res} -n {ns} --as=system:serviceaccount:{ns}:{sa}
  - text: '{sa} has no broader access'
    script: |
      test "$(kubectl auth can-i delete pods -n {ns} --as=system:serviceaccount:{ns}:{sa})" = no &&
      test "$(kubectl auth can-i watch pods -n {ns} --as=system:serviceaccount:{ns}:{sa})" = no &&
      test "$(kubectl auth can-i get secrets -n {ns} --as=system:serviceaccount:{ns}:{sa})" = no &&
      test "$(kubectl auth can-i list pods -n default --as=system:serviceaccount:{ns}:{sa})" = no
    keep: true
  solution:
  - kubectl create serviceaccount {sa} -n {ns}
  - kubectl create role {sa} -n {ns} --verb=get,list --resource=pods,{res}
  - kubectl create rolebinding {sa} -n {ns} --role={sa} --serviceaccount={ns}:{sa}
next: |
  A Role lists verbs and resources, and a RoleBinding grants them to a subject in one namespace. Test the result with
  `kubectl auth can-i --as=system:serviceaccount:{ns}:{sa}`.
