apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: secret
  title: "Secrets: passwords, tokens and keys"
  minutes: 20
  concepts: [Secret, Environment variable, Volume, RBAC, Image pull Secret]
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
files:
  cart.yaml: |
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
  db-login.yaml: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: db-login
    type: Opaque
    stringData:
      username: cart
      password: s3cret
  billing.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: billing
    spec:
      replicas: 1
      selector:
        matchLabels: {app: billing}
      template:
        metadata:
          labels: {app: billing}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: billing
            image: registry.example.com/private/billing:1.4
glossary:
  Secret: An object that holds a small amount of sensitive data, such as a password, token or key.
  base64: A reversible encoding of bytes as text. It needs no key and provides no protection.
  RBAC: Role-based access control, which decides who may do what through the Kubernetes API.
  encryption at rest: An API server feature that encrypts objects before writing them to etcd.
  image pull Secret: A Secret with registry credentials that the kubelet uses to pull a Pod's images.
view: {diagram: secret, focus: secret/db-login}
steps:
- name: key
  hideDiagnosis: true
  text: |
    # Pass a password to a container

    A password in an image or a Pod spec is visible to everyone who can read either one. A **Secret** stores sensitive
    values separately, so you can restrict access to them. This one is already applied:

    ```yaml
    apiVersion: v1
    kind: Secret
    metadata:
      name: db-login
    type: Opaque  # (1)
    stringData:  # (2)
      username: cart
      password: s3cret
    ```

    1. `Opaque`, the default type, holds arbitrary keys. Other types, such as `kubernetes.io/tls`, require specific ones.
    2. `stringData` accepts plain text. The API server stores the values under `data`.

    The `cart` Deployment loads both values into environment variables with `secretKeyRef`, but its Pod is stuck in
    CreateContainerConfigError:

    - `kubectl get pods`{run}

    Find the cause. Then fix the Deployment with `nano cart.yaml`{run} and apply it.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cart}, status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}}
    hold: 2s
    text: The cart Pod is ready
    why: Its container hasn't started.
  - expect:
      apiVersion: v1
      kind: Pod
      spec: {containers: [{env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db-login, key: password}}}]}]}
      status: {phase: Running}
    text: DB_PASSWORD comes from the Secret
    why: No running Pod loads it from db-login.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cart}
      spec:
        template: {spec: {containers: [{env: [{name: DB_USERNAME, valueFrom: {secretKeyRef: {name: db-login, key: username}}}]}]}}
    keep: true
    text: DB_USERNAME still comes from the Secret
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, spec: {containers: [{env: [{value: s3cret}]}]}}}
    text: "That puts the password in the Pod spec as plain text. Use `secretKeyRef` instead."
  - {after: 60s, text: "What do the Pod's events report? `kubectl describe pod -l app=cart --show-events`{run}"}
  - {after: 120s, text: "Compare each `secretKeyRef.key` with the keys in `kubectl describe secret db-login`{run}"}
  solution:
  - apply: |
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
                  secretKeyRef: {name: db-login, key: password}
  alternatives:
  - [kubectl set env deployment/cart --from=secret/db-login --prefix=DB_]
  wrong:
  - {run: kubectl set env deployment/cart DB_PASSWORD=s3cret, hint: That puts the password}
- name: read
  text: |
    # What protects a Secret

    The values under `data` look encrypted, but they're only encoded as **base64**, which anyone can decode. The
    annotation that `kubectl apply` adds even repeats `stringData` in plain text:

    - `kubectl get secret db-login -o yaml`{run}
    - `kubectl get secret db-login -o jsonpath='{.data.password}' | base64 -d`{run}

    In the API, **RBAC** protects it. Create a RoleBinding that gives Ann the built-in read-only role, which excludes Secrets:

    - `kubectl create rolebinding ann --clusterrole=view --user=ann`{run}
    - `kubectl auth can-i get pods --as=ann`{run}
    - `kubectl auth can-i get secrets --as=ann`{run}

    RBAC doesn't protect the cluster's storage or its backups. By default, Secrets are stored unencrypted, unless an
    administrator enables **encryption at rest**. See for yourself (the simulator shows JSON instead of Protobuf):

    - `etcdctl get /registry/secrets/default/db-login`{run}
  predict: {ask: "Which component stores the password permanently?", pick: part, answer: etcd}
  checks:
  - expect:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      roleRef: {kind: ClusterRole, name: view}
      subjects: {$exactly: [{kind: User, name: ann}]}
    text: Ann has the view role in this namespace
    why: No RoleBinding grants it yet.
  hints:
  - {after: 90s, text: "Run the `kubectl create rolebinding` command, then compare the two `can-i` answers."}
  solution: [kubectl create rolebinding ann --clusterrole=view --user=ann]
  accepted:
  - {change: change action 1 ann, reason: The RoleBinding's name has no effect.}
  quiz:
    ask: Bob can create Pods in this namespace, but can't get Secrets. Can he obtain the password?
    options:
    - No, the API server rejects Pods that use the Secret.
    - Yes, he can run a Pod that mounts the Secret and prints it.
    - No, the value stays encrypted inside his containers.
    answer: 1
    explain:
    - The API server doesn't check whether a Pod's creator can read the Secrets that it refers to.
    - Permission to create Pods gives access to every Secret in the namespace.
    - Containers receive the decoded, plain value.
- name: mount
  text: |
    # Your turn: create and mount a Secret

    Environment variables tend to leak into logs and crash reports, so files are often safer. In a `secret` volume, each
    key becomes a file. A Pod declares the volume, and a container mounts it:

    ```
    spec:
      containers:
      - name: app
        volumeMounts:
        - {name: VOLUME, mountPath: DIRECTORY, readOnly: true}
      volumes:
      - name: VOLUME
        secret: {secretName: SECRET}
    ```

    Create a Secret named `payment-api` with the key `token` and the value `tok-123`. Then change `cart` so that its
    container can read the value from the file `/etc/payment/token`.

    To test it: `kubectl exec deploy/cart -- cat /etc/payment/token`{run}
  checks:
  - expect: {apiVersion: v1, kind: Secret, metadata: {name: payment-api}, data: {token: dG9rLTEyMw==}}
    text: The payment-api Secret holds the token
    why: The Secret is missing, or its key or value is different.
  - script: kubectl exec deploy/cart -- sh -c 'printf "["; cat /etc/payment/token; echo "]"'
    output: "[tok-123]"
    text: cart can read /etc/payment/token
    why: The file is missing or has different contents.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cart}
      spec:
        template:
          spec:
            containers:
            - volumeMounts:
              - {$volume: {$anyOf: [{secret: {secretName: payment-api}}, {projected: {sources: [{secret: {name: payment-api}}]}}]}}
    text: The file comes from the Secret
    why: The Pod template doesn't mount payment-api.
  hints:
  - when: {expect: {apiVersion: v1, kind: Secret, metadata: {name: payment-api}, data: {token: dG9rLTEyMwo=}}}
    text: "Your value ends in a newline, which `echo` adds. Use `echo -n`, `--from-literal` or `stringData`."
  - {after: 90s, text: "Could you adapt `db-login.yaml`? Or see `kubectl create secret generic --help`{run}"}
  - {after: 180s, text: "In `cart.yaml`, `mountPath` is the directory `/etc/payment`. The key supplies the file name."}
  solution:
  - kubectl create secret generic payment-api --from-literal=token=tok-123
  - apply: |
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
                  secretKeyRef: {name: db-login, key: password}
              volumeMounts:
              - {name: payment, mountPath: /etc/payment, readOnly: true}
            volumes:
            - name: payment
              secret: {secretName: payment-api}
  alternatives:
  - - apply: |
        apiVersion: v1
        kind: Secret
        metadata: {name: payment-api}
        data: {token: dG9rLTEyMw==}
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
                    secretKeyRef: {name: db-login, key: password}
                volumeMounts:
                - {name: payment, mountPath: /etc/payment}
              volumes:
              - name: payment
                projected: {sources: [{secret: {name: payment-api}}]}
  wrong:
  - {run: "echo tok-123 > token; kubectl create secret generic payment-api --from-file=token", hint: Your value ends}
  accepted:
  - {change: "*.readOnly", reason: A secret volume is always read-only.}
- name: renew
  text: |
    # Rotate the password

    Change the password to `n3w` with `nano db-login.yaml`{run}, and apply the file. Then see what the container has:

    - `kubectl exec deploy/cart -- printenv DB_PASSWORD`{run}

    The value is still the old one, because environment variables are set when a container starts. Get the new password
    into `cart`, ideally without downtime.
  checks:
  - expect: {apiVersion: v1, kind: Secret, metadata: {name: db-login}, data: {password: bjN3}}
    text: The password in the Secret is n3w
    why: The Secret has a different value.
  - script: kubectl exec deploy/cart -- sh -c 'test "$DB_PASSWORD" = n3w'
    text: cart uses the new password
    why: The running container still has the old value.
  - all:
    - expect: {apiVersion: v1, kind: Secret, metadata: {name: db-login}, stringData: {username: cart}}
    - expect:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: cart}
        spec: {template: {spec: {containers: [{env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db-login}}}]}]}}}
    keep: true
    text: The username is unchanged, and cart still reads the Secret
  hints:
  - when: {expect: {apiVersion: v1, kind: Secret, metadata: {name: db-login}, data: {password: bjN3}}}
    text: The Secret is updated, but that doesn't restart any Pods. How can you replace them?
  - {after: 120s, text: "Look at the subcommands in `kubectl rollout --help`{run}"}
  solution:
  - apply: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: db-login
      type: Opaque
      stringData:
        username: cart
        password: n3w
  - kubectl rollout restart deployment/cart
  alternatives:
  - ["sed -i s/s3cret/n3w/ db-login.yaml; kubectl apply -f db-login.yaml", kubectl delete pod -l app=cart]
  wrong:
  - {run: "sed -i s/s3cret/n3w/ db-login.yaml; kubectl apply -f db-login.yaml", hint: The Secret is updated}
  quiz:
    ask: You change the token in payment-api. What happens to the mounted file?
    options:
    - It keeps the old value until the Pod is replaced.
    - The kubelet updates its contents after a short delay.
    - The kubelet restarts the container to update it.
    answer: 1
    explain:
    - That's true of environment variables and subPath mounts, but not of a normal volume mount.
    - The file changes within a minute or so, and the application has to read it again.
    - Changing a Secret never restarts a container.
- name: pull
  text: |
    # Your turn: pull a private image

    The `billing` image is in a private registry. Deploy it, wait a few seconds, and read the events:

    - `kubectl apply -f billing.yaml`{run}
    - `kubectl describe pod -l app=billing`{run}

    The kubelet needs an **image pull Secret**, of type `kubernetes.io/dockerconfigjson`. `kubectl create secret docker-registry`
    creates one, and a Pod refers to it like this:

    ```
    spec:
      imagePullSecrets:
      - name: SECRET
    ```

    Get `billing` running. The registry is `registry.example.com`, the user is `shop`, and the password is `pull-me`.
    (The simulated registry checks that you have credentials for the registry, but not the password.)
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: billing}, status: {readyReplicas: 1, updatedReplicas: 1, replicas: 1}}
    text: The billing Pod is ready
    why: The kubelet hasn't pulled the image.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: billing}}, spec: {imagePullSecrets: [{}]}}
    text: The Pod refers to an image pull Secret
    why: No billing Pod has imagePullSecrets.
  - script: |
      kubectl get secrets -o json | jq -e '[.items[].data[".dockerconfigjson"] // empty | @base64d | fromjson | .auths[]]
        | any(.auth == ("shop:pull-me" | @base64) or (.username == "shop" and .password == "pull-me"))'
    text: The Secret has the given user and password
    why: No image pull Secret has those credentials.
  hints:
  - when: {expect: {apiVersion: v1, kind: Secret, type: kubernetes.io/dockerconfigjson}}
    text: "The Secret exists. The kubelet only uses it if the Pod lists it: `kubectl explain pod.spec.imagePullSecrets`{run}"
  - {after: 90s, text: "Which flags do you need? `kubectl create secret docker-registry --help`{run}"}
  solution:
  - kubectl create secret docker-registry registry --docker-server=registry.example.com --docker-username=shop --docker-password=pull-me
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: billing
      spec:
        replicas: 1
        selector:
          matchLabels: {app: billing}
        template:
          metadata:
            labels: {app: billing}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: billing
              image: registry.example.com/private/billing:1.4
            imagePullSecrets:
            - name: registry
  alternatives:
  - - kubectl create secret docker-registry registry --docker-server=registry.example.com --docker-username=shop --docker-password=pull-me
    - "kubectl patch serviceaccount default -p '{\"imagePullSecrets\":[{\"name\":\"registry\"}]}'"
    - kubectl apply -f billing.yaml
  wrong:
  - {run: "kubectl create secret docker-registry registry --docker-server=registry.example.com --docker-username=shop --docker-password=pull-me; kubectl apply -f billing.yaml", hint: The Secret exists}
next: |
  # Recap

  - A **Secret** holds sensitive values for Pods in the same namespace. **base64** is an encoding, not encryption, so keep
    Secret manifests out of Git.
  - `secretKeyRef` sets an environment variable once, when the container starts. A `secret` volume provides files that the kubelet updates.
  - A missing key in `secretKeyRef` causes CreateContainerConfigError. Missing registry credentials cause ImagePullBackOff.
  - Protect Secrets with **RBAC** and **encryption at rest**, and limit who can create Pods.

  In the Kubernetes documentation:

  - [Secrets](https://kubernetes.io/docs/concepts/configuration/secret/)
  - [Good practices for Kubernetes Secrets](https://kubernetes.io/docs/concepts/security/secrets-good-practices/)
  - [Pull an Image from a Private Registry](https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/)
