apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: secret
  title: Secrets
  minutes: 6
  concepts: [Secret, Environment variable, Role]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 20
manifests: |
  apiVersion: v1
  kind: Secret
  metadata:
    name: db-login
  stringData:
    username: cart
    password: s3cret
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: cart
  spec:
    selector:
      matchLabels: {app: cart}
    template:
      metadata:
        labels: {app: cart}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
          env:
          - name: DB_USERNAME
            valueFrom:
              secretKeyRef: {name: db-login, key: username}
          - name: DB_PASSWORD
            valueFrom:
              secretKeyRef: {name: db-login, key: pasword}
view: {diagram: secret, focus: secret/db-login}
steps:
- name: key
  text: |
    # One letter is missing

    A **Secret** is like a ConfigMap, for values that not everybody may read: passwords, keys, certificates.

    The pod of cart cannot start. Compare the names in the Secret with those that the pod asks for:

    - `kubectl describe secret db-login`{run}
    - `kubectl describe deployment cart`{run}

    Correct the Deployment. This line asks for the key that is there:

    - `kubectl patch deployment cart -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","env":[{"name":"DB_PASSWORD","valueFrom":{"secretKeyRef":{"key":"password"}}}]}]}}}}'`{run}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cart}
      status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}
    hold: 2s
    text: Cart runs
    why: Its pod cannot start.
  hints:
  - {after: 60s, text: "The pod asks for `pasword`, the Secret has `password`."}
  - {after: 120s, text: "`kubectl patch deployment cart -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"nginx\",\"env\":[{\"name\":\"DB_PASSWORD\",\"valueFrom\":{\"secretKeyRef\":{\"key\":\"password\"}}}]}]}}}}'`{run}"}
  solution:
  - "kubectl patch deployment cart -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"nginx\",\"env\":[{\"name\":\"DB_PASSWORD\",\"valueFrom\":{\"secretKeyRef\":{\"key\":\"password\"}}}]}]}}}}'"
- name: read
  text: |
    # Read the password

    - `kubectl get secret db-login -o jsonpath='{.data.password}'`{run}

    This looks encrypted. It is only written in another way, called **base64**, and everybody can undo that:

    - `kubectl get secret db-login -o jsonpath='{.data.password}' | base64 -d`{run}

    What protects it are the rights of those who ask. Give Ann the usual right to read in this namespace, and see what
    she may:

    - `kubectl create rolebinding ann --clusterrole=view --user=ann`{run}
    - `kubectl auth can-i get pods --as=ann`{run}
    - `kubectl auth can-i get secrets --as=ann`{run}
  predict: {ask: "Where does the cluster keep the password? Select the part.", pick: part, answer: etcd}
  checks:
  - expect:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      roleRef: {kind: ClusterRole, name: view}
      subjects: [{kind: User, name: ann}]
    text: Ann may read in this namespace
    why: She has no rights here yet.
  hints:
  - {after: 90s, text: "`kubectl create rolebinding ann --clusterrole=view --user=ann`{run}"}
  solution: [kubectl create rolebinding ann --clusterrole=view --user=ann]
  quiz:
    ask: Who can read the password now?
    options:
    - Ann can, since she may read everything here.
    - Whoever may read Secrets here can, and whoever may start pods here.
    - Nobody can, since it is encrypted.
    answer: 1
- name: renew
  text: |
    # Change the password

    - `kubectl patch secret db-login -p '{"stringData":{"password":"n3w"}}'`{run}
    - `kubectl exec deploy/cart -- printenv DB_PASSWORD`{run}

    The pod still has the old one: variables are set when a container starts. Do what is needed.
  checks:
  - expect: {apiVersion: v1, kind: Secret, metadata: {name: db-login}, data: {password: bjN3}}
    text: The password is n3w
    why: The Secret has the old one.
  - history: {event: Deleted, kind: Pod, selector: app=cart}
    text: The pod with the old password is gone
    why: It still runs.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cart}
      status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}
    hold: 2s
    keep: true
    text: Cart runs
    why: Its new pod is not ready yet.
  hints:
  - when: {expect: {apiVersion: v1, kind: Secret, metadata: {name: db-login}, data: {password: bjN3}}}
    text: The Secret is new. Now cart needs a new pod.
  - {after: 90s, text: "`kubectl rollout restart deployment/cart`{run}"}
  solution:
  - "kubectl patch secret db-login -p '{\"stringData\":{\"password\":\"n3w\"}}'"
  - kubectl rollout restart deployment/cart
next: "Open the diagram **Rights**. It draws who may do what, and where."
