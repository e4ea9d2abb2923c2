# A ServiceAccount that may read the Pods of one namespace.
apiVersion: v1
kind: Namespace
metadata: {name: orrery-examples}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: monitor, namespace: orrery-examples}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: pod-reader, namespace: orrery-examples}
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: monitor, namespace: orrery-examples}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: pod-reader}
subjects:
- {kind: ServiceAccount, name: monitor, namespace: orrery-examples}
