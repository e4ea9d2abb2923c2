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
  addons: [dns]
seed: 1
steps:
- name: task
  text: |
    Members of the group `{group}` must be able to `get` and `list` nodes and PersistentVolumes.

    Create an RBAC role and binding of the right kinds, both named `infra-reader`. Grant nothing else.
  hideDiagnosis: true
  checks:
  - text: The binding grants the role to the group only
    expect:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: infra-reader}
      roleRef: {name: infra-reader}
      subjects: {$exactly: [{kind: Group, name: '{group}'}]}
  - text: The role allows reading nodes and PersistentVolumes
    access:
      role: infra-reader
      can:
      - {verbs: [get, list], resources: [nodes, persistentvolumes]}
  - text: The group has these permissions and no others
    access:
      group: '{group}'
      can:
      - {verbs: [get, list], resources: [nodes, persistentvolumes]}
      exactly: true
  solution:
  - kubectl create clusterrole infra-reader --verb=get,list --resource=nodes,persistentvolumes
  - kubectl create clusterrolebinding infra-reader --clusterrole=infra-reader --group={group}
  wrong:
  - run: |
      kubectl create clusterrole infra-reader --verb=get,list,watch --resource=nodes,persistentvolumes
      kubectl create clusterrolebinding infra-reader --clusterrole=infra-reader --group={group}
    rejected: true
  - run: |
      kubectl create clusterrole infra-reader --verb=get,list --resource=nodes,persistentvolumes
      kubectl create clusterrolebinding infra-reader --clusterrole=infra-reader --group={group} --user=kim
    rejected: true
next: |
  Nodes and PersistentVolumes aren't namespaced, so access to them takes a ClusterRole and a ClusterRoleBinding. A
  RoleBinding to the same ClusterRole wouldn't grant it.
