apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-fix-forbidden, title: Fix a Forbidden error, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  sa: [release-bot, status-page]
cluster:
  nodes: 1
  provider: none
  addons: []
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: retail}
  ---
  apiVersion: v1
  kind: ServiceAccount
  metadata: {name: {sa}, namespace: retail}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: deployment-reader, namespace: retail}
  rules:
  - apiGroups: ['']
    resources: [deployments]
    verbs: [get, list]
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: deployment-reader, namespace: retail}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: deployment-reader}
  subjects:
  - {kind: ServiceAccount, name: {sa}, namespace: default}
steps:
- name: task
  text: |
    The ServiceAccount `{sa}` in the namespace `retail` gets a Forbidden error when it lists Deployments there.

    Fix the existing Role and RoleBinding, both named `deployment-reader`, so that it can `get` and `list` Deployments.
    Grant nothing else.
  hideDiagnosis: true
  checks:
  - text: The Role covers Deployments
    expect:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: deployment-reader, namespace: retail}
      rules:
      - apiGroups: [apps]
        resources: [deployments]
        verbs: [get, list]
  - text: The RoleBinding names the right ServiceAccount
    expect:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: deployment-reader, namespace: retail}
      roleRef: {name: deployment-reader}
      subjects:
      - {kind: ServiceAccount, name: '{sa}', namespace: retail}
  - text: '{sa} has no broader access'
    script: |
      test "$(kubectl auth can-i delete deployments -n retail --as=system:serviceaccount:retail:{sa})" = no &&
      test "$(kubectl auth can-i list pods -n retail --as=system:serviceaccount:retail:{sa})" = no
    keep: true
  solution:
  - apply: |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: deployment-reader, namespace: retail}
      rules:
      - apiGroups: [apps]
        resources: [deployments]
        verbs: [get, list]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: deployment-reader, namespace: retail}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: deployment-reader}
      subjects:
      - {kind: ServiceAccount, name: {sa}, namespace: retail}
next: |
  Deployments are in the API group `apps`, not in the core group. A ServiceAccount subject includes its namespace, and the
  API server accepts a binding to one that does not exist.
