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
  addons: [dns]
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
    access:
      role: retail/deployment-reader
      can:
      - {verbs: [get, list], resources: [deployments.apps], namespace: retail}
  - text: The RoleBinding names only the right ServiceAccount
    expect:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: deployment-reader, namespace: retail}
      roleRef: {name: deployment-reader, kind: Role}
      subjects:
        $exactly:
        - $anyOf:
          - {kind: ServiceAccount, name: '{sa}', namespace: retail}
          - {kind: User, name: 'system:serviceaccount:retail:{sa}'}
  - text: '{sa} can get and list Deployments, and nothing else'
    access:
      serviceAccount: retail/{sa}
      can:
      - {verbs: [get, list], resources: [deployments.apps], namespace: retail}
      exactly: true
  - text: The ServiceAccount still exists
    expect:
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: '{sa}', namespace: retail}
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
  alternatives:
  - - kubectl patch role deployment-reader -n retail --type=json -p '[{"op":"add","path":"/rules/0/apiGroups/-","value":"apps"}]'
    - kubectl patch rolebinding deployment-reader -n retail --type=json -p '[{"op":"add","path":"/subjects/0/namespace","value":"retail"}]'
  wrong:
  - run: kubectl patch role deployment-reader -n retail --type=json -p '[{"op":"add","path":"/rules/0/verbs/-","value":"watch"}]'
    afterSolution: true
    rejected: true
  accepted:
  - change: drop RoleBinding/* subjects[0].namespace
    reason: The subject's namespace defaults to that of the RoleBinding.
next: |
  Deployments are in the API group `apps`, not in the core group. A ServiceAccount subject includes its namespace, and the
  API server accepts a binding to one that does not exist.
