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
  addons: [dns]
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
  - text: The RoleBinding binds the Role to the ServiceAccount only
    expect:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: '{sa}', namespace: '{ns}'}
      roleRef: {kind: Role, name: '{sa}'}
      subjects:
        $exactly:
        - $anyOf:
          - {kind: ServiceAccount, name: '{sa}', namespace: '{ns}'}
          - {kind: User, name: 'system:serviceaccount:{ns}:{sa}'}
  - text: The ServiceAccount exists
    expect:
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: '{sa}', namespace: '{ns}'}
  - text: The Role allows get and list on Pods and {res}
    access:
      role: '{ns}/{sa}'
      can:
      - {verbs: [get, list], resources: [pods, '{res}'], namespace: '{ns}'}
  - text: '{sa} has these permissions and no others'
    access:
      serviceAccount: '{ns}/{sa}'
      can:
      - {verbs: [get, list], resources: [pods, '{res}'], namespace: '{ns}'}
      exactly: true
  solution:
  - kubectl create serviceaccount {sa} -n {ns}
  - kubectl create role {sa} -n {ns} --verb=get,list --resource=pods,{res}
  - kubectl create rolebinding {sa} -n {ns} --role={sa} --serviceaccount={ns}:{sa}
  wrong:
  - run: |
      kubectl create serviceaccount {sa} -n {ns}
      kubectl create role {sa} -n {ns} --verb get,list --resource cm,po,svc
      kubectl create rolebinding {sa} -n {ns} --role={sa} --serviceaccount={ns}:{sa}
    rejected: true
  - run: kubectl create clusterrolebinding extra --clusterrole=view --group=system:serviceaccounts
    afterSolution: true
    rejected: true
next: |
  A Role lists verbs and resources, and a RoleBinding grants them to a subject in one namespace. Test the result with
  `kubectl auth can-i --as=system:serviceaccount:{ns}:{sa}`.
