apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: forbidden-in-prod
  title: "I can delete Pods in dev, but in prod I get Forbidden. I thought I had the same role."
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
symptom:
- script: kubectl auth can-i delete pods -n dev --as={user}
- script: kubectl delete pod web -n prod --as={user} 2>&1 | grep -q Forbidden
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The user `{user}` should have the same permissions in the namespace `prod` as in `dev`. Grant those, and nothing more.
  checks:
  - all:
    - access: {user: "{user}", can: [{clusterRole: "{role}", namespace: dev}, {clusterRole: view}]}
      why: "{user} has lost some of the original permissions."
    - access: {user: "{user}", can: [{clusterRole: "{role}", namespace: prod}]}
      why: Some of the permissions from dev are missing in prod.
    - access:
        user: "{user}"
        can: [{clusterRole: "{role}", namespace: dev}, {clusterRole: "{role}", namespace: prod}, {clusterRole: view}]
        exactly: true
      why: "{user} has gained other permissions too. Look at the bindings in all namespaces, and at the ClusterRoleBindings."
    text: "{user} gains the permissions from dev in prod, and nothing else"
  - script: "! kubectl auth can-i delete pods -n test --as={user}"
    keep: true
    text: "{user} can't delete Pods in other namespaces"
    why: "{user} can delete Pods in the namespace test."
  - all:
    - expect:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {namespace: prod, $original: false}
        subjects: [{name: {$not: "{user}"}}]
      atLeast: 0
      atMost: 0
    - expect:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {$original: false}
        subjects: [{name: {$not: "{user}"}}]
      atLeast: 0
      atMost: 0
    keep: true
    text: No one else gains permissions
    why: A new binding has another subject. Remove that subject or the binding.
  hints:
  - {after: 60s, text: "A role lists permissions. What decides who has them, and in which namespace?"}
  - {after: 120s, text: "Test with `kubectl auth can-i delete pods -n prod --as={user}`{run}, and list the bindings with `kubectl get rolebindings -A -o wide`{run}."}
  - {after: 180s, text: "The RoleBinding for the ClusterRole `{role}` exists only in `dev`. Create one in `prod`: `kubectl create rolebinding --help`{run}"}
  - when: {expect: {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, roleRef: {name: "{role}"}}}
    text: A ClusterRoleBinding applies in every namespace, including `kube-system`. Delete it.
  solution: ["kubectl create rolebinding {user}-edits -n prod --clusterrole={role} --user={user}"]
  alternatives:
  - - apply: |
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: developers, namespace: prod}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {role}}
        subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: {user}}]
  wrong:
  - {run: "kubectl create rolebinding extra -n kube-system --clusterrole=edit --user={user}", afterSolution: true, rejected: true}
  - {run: "kubectl create clusterrolebinding {user}-edits --clusterrole={role} --user={user}", hint: A ClusterRoleBinding}
next: |
  **Cause:** `{user}` had the ClusterRole `{role}` through a RoleBinding in `dev`. A RoleBinding grants permissions only in its own
  namespace, even when it refers to a ClusterRole.

  **How to find it:** reproduce the error with `kubectl auth can-i --as`, then compare the RoleBindings of the two namespaces.

  Read more: [Using RBAC authorization](https://kubernetes.io/docs/reference/access-authn-authz/rbac/)
