apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-cluster-role, title: Grant access to cluster-scoped resources, minutes: 5}
opens: 20s
view: {diagram: cluster}
variants:
  group: [capacity-team, on-call]
cluster:
  nodes: 1
  provider: none
  addons: []
seed: 1
steps:
- name: task
  text: |
    Members of the group `{group}` must be able to `get` and `list` nodes and PersistentVolumes.

    Create an RBAC role and binding of the right kinds, both named `infra-reader`. Grant nothing else.
  hideDiagnosis: true
  checks:
  - text: The binding grants the role to the group
    expect:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: infra-reader}
      roleRef: {name: infra-reader}
      subjects:
      - {kind: Group, name: '{group}'}
  - text: The group can read nodes and PersistentVolumes
    script: |
      kubectl auth can-i list nodes --as=kim --as-group={group} &&
      kubectl auth can-i get nodes --as=kim --as-group={group} &&
      kubectl auth can-i list persistentvolumes --as=kim --as-group={group} &&
      kubectl auth can-i get persistentvolumes --as=kim --as-group={group}
  - text: The group has no broader access
    script: |
      test "$(kubectl auth can-i delete nodes --as=kim --as-group={group})" = no &&
      test "$(kubectl auth can-i list pods -A --as=kim --as-group={group})" = no
    keep: true
  solution:
  - kubectl create clusterrole infra-reader --verb=get,list --resource=nodes,persistentvolumes
  - kubectl create clusterrolebinding infra-reader --clusterrole=infra-reader --group={group}
next: |
  Nodes and PersistentVolumes aren't namespaced, so access to them takes a ClusterRole and a ClusterRoleBinding. A
  RoleBinding to the same ClusterRole wouldn't grant it.
