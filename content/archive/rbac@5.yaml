apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: rbac
  title: RBAC and ServiceAccounts
  minutes: 20
  concepts: [RBAC, Role, RoleBinding, ClusterRole, ClusterRoleBinding, ServiceAccount]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 41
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
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    namespace: dev
  spec:
    replicas: 1
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: web
          image: nginx:1.27
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    namespace: prod
  spec:
    replicas: 1
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: web
          image: nginx:1.27
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: monitor
    namespace: dev
  spec:
    replicas: 1
    selector:
      matchLabels: {app: monitor}
    template:
      metadata:
        labels: {app: monitor}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: monitor
          image: bitnami/kubectl
          command: [sh, -c, "while true; do kubectl get pods; sleep 15; done"]
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: bob-view, namespace: prod}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
  subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: bob}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: migration}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
  subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: User, name: bob}
files:
  pod-reader.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: pod-reader
      namespace: dev
    rules:
    - apiGroups: [""]
      resources: [pods, pods/log]
      verbs: [get, list, watch]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: ann-pod-reader
      namespace: dev
    subjects:
    - kind: User
      name: ann
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: Role
      name: pod-reader
  ci.yaml: |
    apiVersion: v1
    kind: ServiceAccount
    metadata:
      name: ci
      namespace: dev
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: release
      namespace: prod
    rules:
    - apiGroups: [apps]
      resources: [deployment]
      verbs: [get, patch]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: ci-release
      namespace: prod
    subjects:
    - kind: ServiceAccount
      name: ci
      namespace: prod
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: Role
      name: release
glossary:
  RBAC: Role-based access control, which authorizes API requests by the roles that are bound to the caller.
  Role: A set of permissions within one namespace.
  RoleBinding: An object that grants a Role or ClusterRole to subjects within one namespace.
  ClusterRole: A set of permissions that belongs to no namespace and can cover cluster-scoped resources.
  ClusterRoleBinding: An object that grants a ClusterRole in every namespace and at cluster scope.
  ServiceAccount: A namespaced identity that Pods and other automation use to call the API server.
view: {diagram: rights}
steps:
- name: role
  text: |
    # Grant a permission

    So far you've been a cluster administrator. Your teammates and applications shouldn't be. After authentication has
    identified the caller, **RBAC** authorizes the request, and denies anything that no rule allows.

    Impersonate Ann, a new developer, with `--as`. The error names the user, verb, resource, API group and namespace:

    - `kubectl get pods -n dev --as=ann`{run}

    A **Role** lists permissions, and a **RoleBinding** grants them:

    ```yaml
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: pod-reader
      namespace: dev
    rules:
    - apiGroups: [""]  # (1)
      resources: [pods, pods/log]  # (2)
      verbs: [get, list, watch]  # (3)
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: ann-pod-reader
      namespace: dev
    subjects:  # (4)
    - kind: User
      name: ann
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: Role
      name: pod-reader
    ```

    1. The empty string is the core API group, with Pods, Services and Secrets.
    2. Resource names are lowercase and plural. Logs are a subresource.
    3. `get` reads one object, and `list` reads a collection.
    4. Users, groups or ServiceAccounts. There is no User object: names come from certificates or an identity provider.

    Apply it, and test Ann's access:

    - `kubectl apply -f pod-reader.yaml`{run}
    - `kubectl get pods -n dev --as=ann`{run}
    - `kubectl get pods -n prod --as=ann`{run}
    - `kubectl auth can-i --list -n dev --as=ann`{run}
  predict: {ask: "In which namespace will Ann be able to list Pods?", pick: namespace, answer: dev}
  checks:
  - script: kubectl auth can-i list pods -n dev --as=ann
    text: Ann can list Pods in dev
    why: No binding grants that yet.
  - access: {user: ann, cannot: [{verbs: [list], resources: [pods], namespace: prod}]}
    keep: true
    text: Ann can't list Pods in prod
  - access: {group: "system:authenticated", cannot: [{verbs: [list], resources: [pods], namespace: dev}]}
    keep: true
    text: Other users can't list Pods in dev
    why: A binding grants that to every authenticated user.
  hints:
  - {after: 90s, text: "Apply `pod-reader.yaml`. It contains both the Role and the RoleBinding."}
  solution: [kubectl apply -f pod-reader.yaml]
  wrong:
  - {run: "kubectl create rolebinding everyone -n dev --clusterrole=view --group=system:authenticated", rejected: true}
- name: write
  view: {diagram: inside-apiserver}
  text: |
    # Your turn: least privilege

    Ann needs to roll out new versions in `dev`. Allow her to `get`, `list` and `patch` Deployments there. She must not be
    able to delete them, or to change anything in `prod`.

    To test it: `kubectl rollout restart deployment web -n dev --as=ann`{run}

    Once the request is allowed, the diagram's Authorization stage names the binding that allowed it.
  checks:
  - script: "for v in get list patch; do kubectl auth can-i $v deployments.apps -n dev --as=ann || exit 1; done"
    text: Ann can get, list and patch Deployments in dev
    why: At least one of these verbs is denied.
  - script: "! kubectl auth can-i delete deployments.apps -n dev --as=ann && ! kubectl auth can-i patch deployments.apps -n prod --as=ann"
    keep: true
    text: She can't delete them, or patch those in prod
    why: Ann has more permissions than she needs.
  - access:
      user: ann
      can:
      - {verbs: [get, list, watch], resources: [pods, pods/log], namespace: dev}
      - {verbs: [get, list, patch], resources: [deployments.apps], namespace: dev}
      exactly: true
    text: Ann gains exactly those permissions
  - all:
    - expect:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {namespace: dev, $original: false}
        subjects: [{name: {$not: ann}}]
      atLeast: 0
      atMost: 0
    - expect:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {$original: false}
        subjects: [{name: {$not: ann}}]
      atLeast: 0
      atMost: 0
    keep: true
    text: No one else gains permissions
    why: A new binding has another subject. Remove that subject or the binding.
  hints:
  - when: {expect: {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {namespace: dev}, rules: [{apiGroups: [""], resources: [deployments]}]}}
    text: "Deployments aren't in the core API group, so that rule matches nothing."
  - {after: 90s, text: "Which API group are Deployments in? `kubectl api-resources | grep deployments`{run}"}
  - {after: 180s, text: "Write a Role with `apiGroups: [apps]`, and a RoleBinding for it. Both belong in `dev`."}
  solution:
  - apply: |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: deployer
        namespace: dev
      rules:
      - apiGroups: [apps]
        resources: [deployments]
        verbs: [get, list, patch]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: ann-deployer
        namespace: dev
      subjects:
      - kind: User
        name: ann
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: deployer
  alternatives:
  - - kubectl create clusterrole deployer --verb=get,list,patch --resource=deployments
    - kubectl create rolebinding ann-deployer -n dev --clusterrole=deployer --user=ann
  wrong:
  - {run: "sed 's|pods/log|deployments|; s/watch/watch, patch/' pod-reader.yaml | kubectl apply -f -", hint: Deployments aren't}
- name: cluster-role
  text: |
    # Your turn: cluster-scoped resources

    A **ClusterRole** has `rules` like a Role, but belongs to no namespace, so you can reuse it. Kubernetes includes `view`,
    `edit`, `admin` and `cluster-admin`. The binding decides where the permissions apply:

    - A RoleBinding grants them in its own namespace only.
    - A **ClusterRoleBinding** grants them in all namespaces, and for cluster-scoped resources such as nodes.

    Give Ann two more permissions:

    1. The built-in `view` role, in `prod` only.
    2. Permission to list nodes: `kubectl get nodes --as=ann`{run}
  checks:
  - access:
      user: ann
      can: [{clusterRole: view, namespace: prod}]
      cannot: [{verbs: [list], resources: [services], namespace: kube-system}]
    text: Ann can view prod, but not kube-system
    why: She either can't view prod or can view every namespace.
  - script: kubectl get nodes --as=ann
    text: Ann can list nodes
    why: The request is forbidden.
  - access:
      user: ann
      cannot:
      - {verbs: [create, update, patch, delete], resources: ["*"], namespace: prod}
      - {verbs: ["*"], resources: [secrets]}
      - {verbs: ["*"], resources: [pods, configmaps, serviceaccounts, deployments.apps], namespace: kube-system}
    keep: true
    text: Ann can't change prod or nodes, or read more than that
  - all:
    - expect:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {namespace: prod, $original: false}
        subjects: [{name: {$not: ann}}]
      atLeast: 0
      atMost: 0
    - expect:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {$original: false}
        subjects: [{name: {$not: ann}}]
      atLeast: 0
      atMost: 0
    keep: true
    text: No one else gains permissions
    why: A new binding has another subject. Remove that subject or the binding.
  hints:
  - when: {expect: {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, roleRef: {name: view}, subjects: [{name: ann}]}}
    text: "A ClusterRoleBinding grants `view` in every namespace. Delete it, and use the other kind of binding."
  - {after: 90s, text: "Can a binding in one namespace grant access to nodes? See `kubectl create clusterrole --help`{run}"}
  - {after: 180s, text: "You need three objects: a RoleBinding in `prod` to `view`, a ClusterRole for nodes, and a ClusterRoleBinding to that."}
  solution:
  - kubectl create rolebinding ann-view -n prod --clusterrole=view --user=ann
  - kubectl create clusterrole node-reader --verb=list --resource=nodes
  - kubectl create clusterrolebinding ann-node-reader --clusterrole=node-reader --user=ann
  alternatives:
  - - kubectl set subject rolebinding bob-view -n prod --user=ann
    - kubectl create clusterrole nodes --verb=get,list,watch --resource=nodes
    - kubectl create clusterrolebinding nodes --clusterrole=nodes --user=ann
  wrong:
  - {run: kubectl create clusterrolebinding ann-view --clusterrole=view --user=ann, hint: A ClusterRoleBinding grants}
  quiz:
    ask: A RoleBinding in dev refers to the ClusterRole edit. Where can its subjects edit objects?
    options: [In every namespace, In the dev namespace, "Nowhere, as it needs a Role"]
    answer: 1
    explain:
    - That would take a ClusterRoleBinding.
    - The binding sets the scope, even when the role is a ClusterRole.
    - A RoleBinding can refer to a ClusterRole, which is the usual way to reuse one.
- name: service-account
  view: {diagram: inside-apiserver}
  text: |
    # Your turn: give a Pod an identity

    Every Pod runs as a **ServiceAccount**, named in `spec.serviceAccountName`. By default, the kubelet mounts a short-lived
    token for it, which clients in the Pod send to the API server. `kubectl create serviceaccount` adds an account. In a
    binding's `subjects`, you refer to it with `kind: ServiceAccount`, a `name` and a `namespace`.

    The `monitor` Pod lists Pods every 15 seconds. Look at its token directory, and at the user name in its errors:

    - `kubectl exec -n dev deploy/monitor -- ls /var/run/secrets/kubernetes.io/serviceaccount`{run}
    - `kubectl logs -n dev deploy/monitor --tail=3`{run}

    Run the Deployment as a new ServiceAccount named `monitor` that can list Pods in `dev`. Other Pods must not gain any permissions.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {namespace: dev, labels: {app: monitor}}, spec: {serviceAccountName: monitor}, status: {phase: Running}}
    text: The monitor Pod runs as the monitor ServiceAccount
    why: No running Pod uses that ServiceAccount.
  - script: "kubectl auth can-i list pods -n dev --as=system:serviceaccount:dev:monitor"
    text: That ServiceAccount can list Pods in dev
    why: No binding grants that yet.
  - script: "! kubectl auth can-i list pods -n dev --as=system:serviceaccount:dev:default"
    keep: true
    text: The default ServiceAccount can't
    why: Every Pod that uses the default ServiceAccount can now list Pods.
  - all:
    - expect:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {namespace: dev, $original: false}
        subjects: [{name: {$not: monitor}}]
      atLeast: 0
      atMost: 0
    - expect:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {$original: false}
        subjects: [{name: {$not: monitor}}]
      atLeast: 0
      atMost: 0
    keep: true
    text: No one else gains permissions
    why: A new binding has another subject. Remove that subject or the binding.
  - access:
      serviceAccount: dev/monitor
      cannot:
      - {verbs: [create, update, patch, delete], resources: ["*"]}
      - {verbs: ["*"], resources: [secrets]}
      - {verbs: ["*"], resources: ["*"], namespace: prod}
    keep: true
    text: monitor can't change anything, or read Secrets or prod
  hints:
  - when: {expect: {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {namespace: dev}, subjects: [{kind: ServiceAccount, name: default}]}}
    text: "The `web` Pod also runs as `default`, so it got the same permissions. Delete that binding."
  - {after: 90s, text: "Is there a Role that you can reuse? `kubectl get roles -n dev`{run}"}
  - {after: 180s, text: "Create the ServiceAccount, bind `pod-reader` to it, and set `serviceAccountName` in the Pod template."}
  solution:
  - kubectl create serviceaccount monitor -n dev
  - kubectl create rolebinding monitor -n dev --role=pod-reader --serviceaccount=dev:monitor
  - kubectl set serviceaccount deployment monitor monitor -n dev
  alternatives:
  - - kubectl create serviceaccount monitor -n dev
    - kubectl set subject rolebinding ann-pod-reader -n dev --serviceaccount=dev:monitor
    - kubectl set serviceaccount deployment monitor monitor -n dev
  wrong:
  - {run: "kubectl create rolebinding monitor -n dev --role=pod-reader --serviceaccount=dev:default", hint: The `web` Pod also}
  accepted:
  - {change: change action 2 monitor, reason: The text doesn't name the RoleBinding.}
- name: diagnose
  view: {diagram: rights, focus: serviceaccount/dev/ci}
  hideDiagnosis: true
  text: |
    # Diagnose a Forbidden error

    A pipeline runs as the `ci` ServiceAccount in `dev`, and should be able to patch Deployments in `prod`. The API server
    accepts its manifest without complaint, yet the release fails:

    - `kubectl apply -f ci.yaml`{run}
    - `kubectl rollout restart deployment web -n prod --as=system:serviceaccount:dev:ci`{run}

    `ci.yaml` has two mistakes. Fix both without granting any additional verbs.
  checks:
  - access: {serviceAccount: dev/ci, can: [{verbs: [get, patch], resources: [deployments.apps], namespace: prod}], exactly: true}
    text: The pipeline can get and patch Deployments in prod, and nothing else
    why: The pipeline has more than that, or less.
  - all:
    - expect:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {namespace: prod, $original: false}
        subjects: [{name: {$not: ci}}]
      atLeast: 0
      atMost: 0
    - expect:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {$original: false}
        subjects: [{name: {$not: ci}}]
      atLeast: 0
      atMost: 0
    keep: true
    text: No one else gains permissions
    why: A new binding has another subject. Remove that subject or the binding.
  hints:
  - when: {expect: {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: ci-release, namespace: prod}, subjects: [{name: ci, namespace: dev}]}}
    text: "The subject is right now. Does the Role spell the resource the way the error does?"
  - {after: 90s, text: "Does each name in the error match the manifest? Check the user and the resource."}
  - {after: 180s, text: "Look at `subjects[0].namespace` and `rules[0].resources`."}
  solution:
  - apply: |
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: ci
        namespace: dev
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: release
        namespace: prod
      rules:
      - apiGroups: [apps]
        resources: [deployments]
        verbs: [get, patch]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: ci-release
        namespace: prod
      subjects:
      - kind: ServiceAccount
        name: ci
        namespace: dev
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: release
  alternatives:
  - - kubectl create role patcher -n prod --verb=get,patch --resource=deployments
    - kubectl create rolebinding patcher -n prod --role=patcher --serviceaccount=dev:ci
  wrong:
  - {run: "kubectl apply -f ci.yaml; kubectl set subject rolebinding ci-release -n prod --serviceaccount=dev:ci", hint: The subject is right}
  accepted:
  - {change: "* ServiceAccount/ci*", reason: "The task is about the Role and the RoleBinding, which work without the object."}
- name: audit
  view: {diagram: rights, focus: rolebinding/prod/bob-view}
  hideDiagnosis: true
  text: |
    # Revoke a permission

    Bob should only have the `view` role in `prod`, which excludes Secrets. An audit shows otherwise:

    - `kubectl auth can-i get secrets -n prod --as=bob`{run}

    Find out where that permission comes from, and revoke it. Bob must keep his read-only access.
  checks:
  - access: {user: bob, can: [{clusterRole: view, namespace: prod}], exactly: true}
    text: Bob has only the view role in prod
    why: Bob has more than that, or less.
  - script: kubectl auth can-i list pods -n prod --as=bob
    keep: true
    text: Bob can still list Pods in prod
    why: He has lost his read-only access.
  hints:
  - when: {expect: {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: bob-view, namespace: prod}}, atLeast: 0, atMost: 0}
    text: "That binding only granted `view`, and Bob needs it. Recreate it, and look outside the namespace."
  - {after: 60s, text: "Which two kinds of binding can apply in a namespace?"}
  - {after: 120s, text: "List the subjects of both: `kubectl get rolebindings,clusterrolebindings -A -o wide | grep bob`{run}"}
  solution: [kubectl delete clusterrolebinding migration]
  alternatives:
  - ["kubectl patch clusterrolebinding migration -p '{\"subjects\":[]}'"]
  wrong:
  - {run: kubectl delete rolebinding bob-view -n prod, hint: That binding only}
  - run: kubectl delete clusterrolebinding migration; kubectl create clusterrolebinding migration --clusterrole=view --user=bob
    rejected: true
  quiz:
    ask: Could you have fixed this by binding Bob to an additional, stricter Role?
    options:
    - Yes, a Role takes precedence over a ClusterRole.
    - Yes, the most recently created binding wins.
    - No, the permissions from all of his bindings add up.
    answer: 2
    explain:
    - RBAC has no precedence, so one matching rule is enough to allow a request.
    - The order and age of bindings don't matter.
    - RBAC has no deny rules, so you have to remove the grant.
next: |
  # Recap

  - A **Role** or **ClusterRole** allows verbs on resources in API groups. Permissions only add up.
  - A **RoleBinding** grants a role in one namespace. A **ClusterRoleBinding** grants it everywhere.
  - Give each application that calls the API its own **ServiceAccount**. For the others, set `automountServiceAccountToken: false`.
  - The API server doesn't check the resource or subject names in RBAC objects. Test them with `kubectl auth can-i --as`.

  In the Kubernetes documentation:

  - [Using RBAC Authorization](https://kubernetes.io/docs/reference/access-authn-authz/rbac/)
  - [Service Accounts](https://kubernetes.io/docs/concepts/security/service-accounts/)
  - [Role Based Access Control Good Practices](https://kubernetes.io/docs/concepts/security/rbac-good-practices/)
