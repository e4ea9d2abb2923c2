apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: rbac, title: RBAC}
cluster: {nodes: 1, provider: none, addons: []}
view: {diagram: rights}
images:
- {name: web, tags: [v1], size: 5M, listens: [80]}
files:
  role.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: pod-reader
      namespace: dev
    rules:
    - apiGroups: [""]
      resources: [pods]
      verbs: [get, list, watch]
  binding.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: ann-reads
      namespace: dev
    subjects:
    - kind: User
      name: ann
      apiGroup: rbac.authorization.k8s.io
    roleRef:
      kind: Role
      name: pod-reader
      apiGroup: rbac.authorization.k8s.io
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: dev}
  ---
  apiVersion: v1
  kind: Namespace
  metadata: {name: prod}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web
    namespace: dev
    labels:
      app: web
  spec:
    containers:
    - name: web
      image: web:v1
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web
    namespace: prod
    labels:
      app: web
  spec:
    containers:
    - name: web
      image: web:v1
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: olga-admin}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: olga}]
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: pod-reader, namespace: prod}
  rules: [{apiGroups: [""], resources: [pods], verbs: [get, list, watch]}]
scene:
  group: Security
  notes: |
    With role-based access control (RBAC), the API server rejects a request unless a rule allows it. There
    are no deny rules. `--as ann` lets an administrator send a request as that user.

    A Role lists verbs and resources in one namespace. It has no effect until a RoleBinding grants it to a
    user, a group or a ServiceAccount, which is the identity of a Pod.

    A RoleBinding applies only in its own namespace, even if it names a ClusterRole. A ClusterRoleBinding, like
    olga's, applies everywhere. To let ann read Pods in prod, bind her to the Role that prod already has.
    The status 403 Forbidden means that a permission is missing, and 401 that authentication failed.
  question: ann can list the Pods in dev. What does she get if she lists those in prod?
  answer: The API server responds with 403 Forbidden, because her RoleBinding applies only in dev.
  choices:
  - {text: An error, right: true, why: A RoleBinding grants permissions only in its own namespace.}
  - {text: The Pods in prod, why: "Her Role covers only the Pods in dev, and no other rule allows the request."}
  - {text: An empty list, why: RBAC allows or rejects a whole request. It doesn't filter the results.}
  docs: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
  chapter:
    title: Permissions with RBAC
    summary: >-
      Roles list what may be done in a cluster, and bindings say who may do it and where.
    intro: >-
      So far, you've been the cluster's administrator, free to read or delete anything. On a team, that would put
      production one typo away from everyone. **Role-based access control** (RBAC) gives each person only the
      permissions that they need.
    outro: >-
      RBAC has no rules that deny. A user's permissions are the sum of their bindings, so the only way to forbid
      something is not to grant it.
    lesson: rbac
    task:
      text: |
        This week, ann is on call. Let her read the Pods in `prod`, but not delete them. That namespace already has a
        `pod-reader` Role of its own. Use the figure's handles, or this command, which a colleague suggests:

        ```sh
        kubectl create rolebinding ann-on-call --clusterrole=edit --user=ann -n prod
        ```
      hint: >-
        A Role does nothing for her without a binding. Use the handle where her row meets the `prod` column.
      checks:
      - access:
          user: ann
          can: [{verbs: [get, list], resources: [pods], namespace: prod}]
          cannot: [{verbs: [delete], resources: [pods], namespace: prod}]
      - access: {user: ann, can: [{verbs: [get, list], resources: [pods], namespace: dev}]}
      failed:
      - when: {expect: {kind: ClusterRoleBinding, metadata: {name: olga-admin, deletionTimestamp: null}}, atLeast: 0, atMost: 0}
        text: >-
          You deleted olga's binding, so the administrator has lost all her permissions. ann gained none, because each
          binding only adds to what its own subjects may do.
      - when: {expect: {kind: RoleBinding, metadata: {name: ann-reads, namespace: dev, deletionTimestamp: null}}, atLeast: 0, atMost: 0}
        text: >-
          You deleted ann's binding in `dev`, which she still needs. A binding doesn't have to move: she can have one in
          each namespace.
      hints:
      - when: {access: {user: ann, can: [{verbs: [delete], resources: [pods], namespace: prod}]}}
        text: >-
          The built-in ClusterRole `edit` lets ann read the Pods in `prod`, but also delete them. No other binding can
          take that away, so delete this one, or reset the task.
      success: >-
        A second RoleBinding, in `prod`, grants ann that namespace's Role. When her week is over, you can delete that
        binding, and she keeps her access to `dev`.
      solution:
      - kubectl create rolebinding ann-reads --role=pod-reader --user=ann -n prod
      wrong:
      - run: kubectl create rolebinding ann-on-call --clusterrole=edit --user=ann -n prod
        reply: The built-in ClusterRole
  steps:
  - name: No access
    text: Without a binding, ann can't list Pods.
    hide: [rbac/table]
    stages:
    - text: The administrator [olga](clusterrolebinding/*) may do everything. A new developer, ann, needs less access.
      passage: >-
        This table shows who may do what in each namespace, such as `dev` or `prod`. The administrator
        [olga](clusterrolebinding/*) may do everything in all of them, including deleting things. A new developer, ann,
        isn't listed yet. She only needs to look at the Pods in `dev`.
      show: [all]
      checks:
      - script: kubectl auth can-i '*' '*' -A --as olga
    - text: No rule allows ann to list Pods yet, so her request is [forbidden]('Forbidden').
      passage: >-
        Every kubectl command sends requests to the **API server**, the program that guards the cluster's objects. With
        `--as ann`, an administrator can send one in her name, and `-n dev` picks the namespace. The request is
        [forbidden]('Forbidden'), because no rule allows it yet.
      output: true
      fails: true
      timeline:
      - {at: 500ms, run: kubectl get pods -n dev --as ann}
      duration: 2s
      checks:
      - access: {user: ann, cannot: [{verbs: [list], resources: [pods]}]}
  - name: Role
    text: A Role lists permissions, but doesn't grant them to anyone.
    hide: [rbac/table]
    stages:
    - text: A Role lists permissions. This one allows [reading]('verbs:') [Pods]('resources:') in the [dev namespace]('namespace:').
      passage: >-
        A **Role** is a list of permissions. Each rule pairs [**verbs**]('verbs:'), the actions, with
        [**resources**]('resources:'), the kinds of object. This Role, `pod-reader`, allows getting one Pod, listing
        them all and watching them for changes, but not `create` or `delete`.
      manifest: {file: role.yaml, lines: 2-9}
      timeline:
      - {at: 500ms, run: kubectl apply -f role.yaml}
      duration: 2s
      checks:
      - access: {role: dev/pod-reader, can: [{verbs: [get, list, watch], resources: [pods], namespace: dev}], exactly: true}
    - text: The Role doesn't name any user, so ann's request is [still forbidden]('Forbidden').
      passage: >-
        The Role now exists in `dev`, yet ann's request is [still forbidden]('Forbidden'). A Role says what may be done,
        but not who may do it. Keeping the two apart lets a whole team share one Role.
      output: true
      fails: true
      timeline:
      - {at: 500ms, run: kubectl get pods -n dev --as ann}
      duration: 2s
      checks:
      - access: {user: ann, cannot: [{verbs: [list], resources: [pods]}]}
  - name: Bind
    text: A RoleBinding grants the Role to ann, so she can list the Pods in dev.
    # The diagram's own example request would give the answer away.
    hide: [rbac/table, clusterrolebinding/*, clusterrole/*@rules, box 'prod', box 'default', box 'cluster', "'\"pod-reader\"'"]
    stages:
    - text: "A [RoleBinding]('kind: RoleBinding') grants the [Role]('name: pod-reader') to a user, here [ann]('kind: User' | 'name: ann')."
      passage: >-
        A [**RoleBinding**]('kind: RoleBinding') makes the connection. It grants one [Role]('name: pod-reader') to a
        list of **subjects**, here just [ann]('kind: User' | 'name: ann'). A subject can also be a group of users, or
        a **ServiceAccount**, the identity that a program in a Pod uses.
      manifest: {file: binding.yaml, lines: "2-3, 5-8, 10, 12"}
    - text: With this [binding](rolebinding/*), ann may [read the Pods in dev](role/*@rules).
      show: [role/*@rules, "'dev'"]
      timeline:
      - {at: 500ms, run: kubectl apply -f binding.yaml}
      duration: 3s
      checks:
      - access: {user: ann, can: [{verbs: [get, list, watch], resources: [pods], namespace: dev}], exactly: true}
    - text: The same request now succeeds, and [ann](rolebinding/*) sees the [web Pod]('Running').
      passage: >-
        You apply the binding, and the same command now shows [ann](rolebinding/*) the [web Pod]('Running'). She
        doesn't have to sign in again, because the API server checks permissions on every request.
      show: [role/*@rules, "'dev'"]
      output: true
      timeline:
      - {at: 500ms, run: kubectl get pods -n dev --as ann}
      duration: 2s
      checks:
      - {script: kubectl get pods -n dev --as ann -o name, output: pod/web}
    - prediction: ask
      text: "[ann](rolebinding/*) can list the Pods in dev. What does she get if she lists those in prod?"
      show: [role/*@rules, "'dev'"]
  - name: Forbidden
    failure: true
    text: In prod, ann gets 403 Forbidden, because her binding applies only in dev.
    stages:
    - text: In prod, the API server rejects [ann's](rolebinding/*) request with [403 Forbidden](rbac/table).
      passage: >-
        In `prod`, [ann](rolebinding/*) gets [403 Forbidden](rbac/table), the HTTP status for a missing permission.
        Her Role and her RoleBinding are both in `dev`, and count only there. That's how teams can share a cluster
        without touching each other's work.
      show: [rolebinding/*, role/*@rules, box 'prod', "'dev'"]
      point: "'403'"
      timeline:
      - {at: 500ms, run: kubectl get pods -n prod --as ann}
      duration: 2s
      checks:
      - script: kubectl get pods -n prod --as ann 2>&1 | grep -q Forbidden
    - prediction: answer
      text: A [RoleBinding](rolebinding/* | role/*@rules) applies in one namespace. A [ClusterRoleBinding](clusterrolebinding/* | clusterrole/*@rules) applies in all of them.
      passage: >-
        So why does olga's access reach everywhere? She has a **ClusterRole**, a role that belongs to no namespace,
        through a [**ClusterRoleBinding**](clusterrolebinding/* | clusterrole/*@rules). Unlike a
        [RoleBinding](rolebinding/* | role/*@rules), that applies in every namespace, and to cluster-wide objects such
        as nodes.
      show: [all]
