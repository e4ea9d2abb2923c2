apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-least-privilege, title: Take away excess permissions, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [maple, cedar]
  user: [priya, mateo]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: platform-ops}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
  subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: noor}
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: {user}}
steps:
- name: task
  text: |
    The user `{user}` has full access to the cluster. Reduce it to the built-in ClusterRole `edit`, in the namespace `{ns}`
    only.

    The user `noor` must keep full access.
  hideDiagnosis: true
  checks:
  - text: '{user} has no cluster-wide binding'
    expect:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      subjects:
      - {kind: User, name: '{user}'}
    atLeast: 0
    atMost: 0
  - text: '{user} has the edit role in {ns}'
    expect:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {namespace: '{ns}'}
      roleRef: {kind: ClusterRole, name: edit}
      subjects: {$exactly: [{kind: User, name: '{user}'}]}
  - text: '{user} has no other permissions'
    access:
      user: '{user}'
      can:
      - {clusterRole: edit, namespace: '{ns}'}
      exactly: true
  - text: noor still has full access
    access:
      user: noor
      can:
      - {verbs: ['*'], resources: ['*']}
    keep: true
  - text: No other user has full access
    expect:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      roleRef: {name: cluster-admin}
      subjects:
      - kind: User
        name: {$not: {$anyOf: [noor, '{user}']}}
    atLeast: 0
    atMost: 0
    keep: true
  solution:
  - kubectl get clusterrolebindings -o wide | grep {user}
  - kubectl create clusterrolebinding platform-ops --clusterrole=cluster-admin --user=noor --dry-run=client -o yaml | kubectl apply -f -
  - kubectl create rolebinding {user}-edit -n {ns} --clusterrole=edit --user={user}
  wrong:
  - run: kubectl create rolebinding extra -n default --clusterrole=view --user={user}
    afterSolution: true
    rejected: true
next: |
  RBAC has no deny rules, so you take access away by removing the subject from the binding that grants it. A RoleBinding
  can refer to a ClusterRole, and then grants it in one namespace only.
