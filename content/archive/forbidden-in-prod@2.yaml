apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: forbidden-in-prod
  title: "In dev I can delete things. In prod I cannot, though I have the same role."
  minutes: 5
  concepts: [RBAC]
opens: 25s
view: {diagram: cluster}
variants:
  user: [ann, ben, eva, tom, zoe]
  role: [edit, admin]
cluster: {nodes: 1, provider: none, addons: []}
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: dev
  ---
  apiVersion: v1
  kind: Namespace
  metadata:
    name: prod
  ---
  apiVersion: v1
  kind: Namespace
  metadata:
    name: test
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    name: {user}-edits
    namespace: dev
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {role}}
  subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: {user}}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    name: {user}-looks
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
  subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: {user}}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    name: ci-deploys
    namespace: prod
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
  subjects:
  - {kind: ServiceAccount, name: ci-bot, namespace: prod}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    name: olga-rules
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
  subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: olga}
steps:
- name: repair
  text: |
    This comes from **{user}**, who is to have the same rights in **prod** as in **dev**, and no more than that.
  checks:
  - expect:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {namespace: prod}
      roleRef: {kind: ClusterRole, name: "{role}"}
      subjects: [{kind: User, name: "{user}"}]
    text: "{user} has the role {role} in prod"
    why: Not yet.
  - expect: {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, roleRef: {name: "{role}"}}
    atLeast: 0
    atMost: 0
    keep: true
    text: Nobody has that role everywhere
  hints:
  - {after: 60s, text: "`kubectl auth can-i delete pods -n prod --as={user}`{run} asks on behalf of {user}, `kubectl get rolebindings -A -o wide`{run} shows who got what, and where."}
  - {after: 150s, text: "A RoleBinding counts in its own namespace, whatever role it names. Make one in prod: `kubectl create rolebinding --help`{run}"}
  - when: {expect: {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, roleRef: {name: "{role}"}}}
    text: A ClusterRoleBinding counts in all namespaces, also in those of the cluster itself. Take it away again.
  solution: ["kubectl create rolebinding {user}-edits -n prod --clusterrole={role} --user={user}"]
  wrong:
  - {run: "kubectl create clusterrolebinding {user}-edits --clusterrole={role} --user={user}", hint: A ClusterRoleBinding}
next: |
  A ClusterRole is a list of rights that can be used in many places. Where it counts is said by the binding.
