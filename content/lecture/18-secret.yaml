apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: secret, title: Secret}
cluster: {nodes: 1, provider: none, addons: []}
view: {diagram: secret, focus: secret/db}
images:
- {name: web, tags: [v1], size: 5M, listens: [80]}
files:
  secret.yaml: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: db
    data:
      password: czNjcmV0
  new-password.yaml: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: db
    data:
      password: bjN3LXBhc3M=
  renamed-key.yaml: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: db
    data:
      pw: bjN3LXBhc3M=
manifests: |
  apiVersion: v1
  kind: Secret
  metadata: {name: db}
  data: {password: czNjcmV0}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        volumes: [{name: db, secret: {secretName: db}}]
        containers:
        - name: web
          image: web:v1
          env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
          volumeMounts: [{name: db, mountPath: /secrets, readOnly: true}]
scene:
  group: Configuration and storage
  notes: |
    A Secret works like a ConfigMap, but it's meant for passwords, tokens and keys. As a separate
    kind, it can have stricter permissions, and a node gets it only if one of its Pods needs it.
    The container gets the plain value. The dots are only this diagram's way of hiding it.

    The API returns the values in base64, which isn't encryption. By default, they're stored unencrypted
    in etcd, so turn on encryption at rest and limit access with RBAC. Anyone who can create a Pod in the
    namespace can read its Secrets through that Pod.

    When you change the Secret, the kubelet updates the mounted file after a delay, but the environment
    variable keeps the old password until the container restarts. If a variable refers to a missing key
    and isn't `optional`, the container can't start: CreateContainerConfigError.
  question: The API returns `czNjcmV0`. What do you need to get the password from that?
  answer: Only `base64 -d`. There's no key, so anyone who is allowed to read the Secret can read the password.
  choices:
  - {text: The cluster's private key, why: "The value isn't encrypted, so there's no key."}
  - {text: It can't be reversed, why: "It has to be reversible, because the container needs the original password."}
  - {text: Only a standard command, right: true, why: Anyone who is allowed to read the Secret can decode the password with base64.}
  docs: https://kubernetes.io/docs/concepts/configuration/secret/
  chapter:
    title: Secrets
    summary: A Secret delivers a password to the Pods that need it, and keeps it apart from ordinary configuration.
    intro: >-
      Sooner or later, the shop needs the password for its database. Build it into the image, and everyone who can
      download the application has it. Put it in a ConfigMap with the ordinary configuration, and everyone who may look
      up the shop's greeting has it too.
    outro: >-
      Permissions protect a Secret, but anyone who may create Pods in its namespace can read it. By default, the cluster
      also stores Secrets unencrypted, so its administrator should turn on **encryption at rest**, which encrypts them
      on disk.
    lesson: secret
    task:
      text: >-
        The key has its old name again, and holds the new password. Find where the container still has the leaked one,
        and get rid of it without replacing the Pod.
      from: "3/2"
      hint: >-
        The file is up to date, but the variable was set when the container started. Use the circular arrow on the
        container. **Restart the Pods** would replace the whole Pod.
      checks:
      - expect: {kind: Secret, metadata: {name: db}, stringData: {password: n3w-pass}}
      - expect: {kind: Pod, metadata: {$original: true}, status: {containerStatuses: [{restartCount: {$atLeast: 1}, ready: true}]}}
      - {script: "kubectl exec deploy/web -- sh -c 'printenv PASSWORD; cat /secrets/password' | xargs", output: n3w-pass n3w-pass}
      failed:
      - when: {history: {event: Added, kind: Pod, selector: app=web}}
        text: >-
          You replaced the whole Pod. That gets rid of the old password too, but the task was to keep the Pod. A new
          container in it is enough.
      hints:
      - when: {script: "kubectl get secret db -o jsonpath='{.data.password}' | base64 -d | grep -qvx n3w-pass"}
        text: >-
          The Secret already had the right password, and now it has another. Set it back to `n3w-pass`.
      - when: {history: {event: Modified, kind: Secret, name: db}}
        text: >-
          The Secret holds `n3w-pass` again. The file follows an edit after about a minute, but the variable keeps the
          value that its container started with.
      success: >-
        The new container has the new password in both places. To change a password for real, update the database and
        the Secret, and then restart everything that read the old one.
      solution:
      - kubectl exec web-7fc464ccb8-pcxtx -c web -- sh -c 'kill 1'
      wrong:
      - run: kubectl delete pod web-7fc464ccb8-pcxtx
        reply: You replaced the whole Pod
      - run: |-
          kubectl patch secret db -p '{"stringData":{"password":"change-me"}}'
        reply: The Secret already had
      - run:
        - |-
          kubectl patch secret db -p '{"stringData":{"password":"change-me"}}'
        - kubectl exec web-7fc464ccb8-pcxtx -c web -- sh -c 'kill 1'
        - |-
          kubectl patch secret db -p '{"stringData":{"password":"n3w-pass"}}'
        reply: The Secret holds
  steps:
  - name: Mount
    text: A Secret gives the Pod a password, as a file and as an environment variable.
    # This caption would give the answer away.
    hide: ["'Base64'"]
    stages:
    - text: The [web Pod](pod/default/web-*) needs a database password, which doesn't belong in a ConfigMap.
      hide: [secret/*, use/*, box 'kubelet']
    - text: A [Secret](secret/default/db) holds the password, and the container reads it from a [file](use/*/secrets* | 's3cret').
      passage: >-
        A [**Secret**](secret/default/db) holds keys and values like a ConfigMap, but as a separate kind of object, it
        can have stricter permissions. The kubelet, the node's agent, delivers this one as a
        [file](use/*/secrets* | 's3cret'). The dots are only the figure's way of hiding it: the container reads plain
        `s3cret`.
      hide: [use/*/PASSWORD, "'Set at start'", "'Base64'"]
      output: true
      timeline:
      - {at: 500ms, run: kubectl exec deploy/web -- cat /secrets/password}
      duration: 2s
      checks:
      - {script: kubectl exec deploy/web -- cat /secrets/password, output: s3cret}
    - text: The container can also get the [password](key/password) as an [environment variable](use/*/PASSWORD | 's3cret').
      passage: >-
        The [password](key/password) can also arrive as an [environment variable](use/*/PASSWORD | 's3cret'), which many
        applications expect. A file is usually the safer choice, because variables are passed on to child processes and
        tend to end up in crash reports.
      output: true
      timeline:
      - {at: 500ms, run: kubectl exec deploy/web -- printenv PASSWORD}
      duration: 2s
      checks:
      - {script: kubectl exec deploy/web -- printenv PASSWORD, output: s3cret}
    - prediction: ask
      passage: >-
        From outside the container, the password looks different. The Secret's manifest, the file that describes it,
        says `czNjcmV0`. You get the same value if you ask the cluster's **API**, the interface that kubectl talks to.
      show: [secret/default/db]
      manifest: {file: secret.yaml, lines: "2-6"}
  - name: Decode
    text: "base64 isn't encryption: anyone can decode czNjcmV0 to s3cret."
    stages:
    - text: When you read the [Secret](secret/default/db) from the API, its [value]('czNjcmV0') looks encrypted.
      hide: ["'Base64'"]
      output: true
      timeline:
      - {at: 500ms, run: "kubectl get secret db -o jsonpath='{.data}'"}
      duration: 2s
      checks:
      - {script: "kubectl get secret db -o jsonpath='{.data.password}'", output: czNjcmV0}
    - text: But it's only encoded in base64, so one command reveals the [password]('s3cret').
      passage: >-
        The value is only encoded in **base64**, a way to write any bytes as printable text. That isn't encryption,
        and `base64 -d` reveals the [password]('s3cret'). So keep a Secret's manifest out of Git, just as you would
        the password itself.
      show: [secret/default/db]
      output: true
      timeline:
      - {at: 500ms, run: echo czNjcmV0 | base64 -d}
      duration: 2s
      checks:
      - {script: echo czNjcmV0 | base64 -d, output: s3cret}
    - prediction: answer
      text: Anyone who is allowed to read the [Secret](secret/default/db) can decode the [password]('s3cret').
      output: true
  - name: Change
    text: The file gets the new password, but the environment variable keeps the old one.
    stages:
    - text: You change the [password](key/password). The [new value]('bjN3') is n3w-pass, in base64.
      manifest: {file: new-password.yaml, from: secret.yaml, lines: "2, 5-6"}
      timeline:
      - {at: 500ms, run: kubectl apply -f new-password.yaml}
      duration: 2s
      checks:
      - expect: {kind: Secret, metadata: {name: db}, stringData: {password: n3w-pass}}
    - text: About a minute later, the [file](use/*/secrets* | 'n3w-pass') has the new password. The [variable](use/*/PASSWORD | 's3cret') keeps the old one.
      passage: >-
        Suppose the password has leaked, and you change the Secret to `n3w-pass`. About a minute later, the kubelet has
        updated the [file](use/*/secrets* | 'n3w-pass'). The [variable](use/*/PASSWORD | 's3cret') keeps the old
        password until the container restarts, so an application that reads it there could be locked out of its
        database.
      show: [all]
      output: true
      timeline:
      - {at: 56s, run: "kubectl exec deploy/web -- sh -c 'printenv PASSWORD; cat /secrets/password'"}
      skip: [{from: 500ms, to: 55s}]
      duration: 57s
      checks:
      - {script: kubectl exec deploy/web -- cat /secrets/password, output: n3w-pass}
      - {script: kubectl exec deploy/web -- printenv PASSWORD, output: s3cret}
  - name: Wrong key
    failure: true
    text: The Secret lacks the key that the variable needs, so a new container can't start.
    stages:
    - text: "You rename the key to [pw]('pw:'), but the [variable](use/*/PASSWORD) still refers to the old name."
      passage: >-
        Key names matter too. While tidying up, you rename `password` to [`pw`]('pw:'), but the
        [variable](use/*/PASSWORD) still refers to the old name. Kubernetes accepts the change, and the container keeps
        running.
      manifest: {file: renamed-key.yaml, from: new-password.yaml, lines: "2, 5-6"}
      timeline:
      - {at: 500ms, run: kubectl apply -f renamed-key.yaml}
      duration: 2s
      checks:
      - expect: {kind: Secret, metadata: {name: db}, data: {pw: bjN3LXBhc3M=}}
      - script: test -z "$(kubectl get secret db -o jsonpath='{.data.password}')"
    - text: The [Secret](key/pw) lacks the key that the [variable](use/*/PASSWORD) needs, so the next Pod can't start.
      passage: >-
        Then the Pod is replaced. The kubelet looks in the [Secret](key/pw) for the key that the
        [variable](use/*/PASSWORD) needs, doesn't find it, and won't start the container. The status
        `CreateContainerConfigError` often means just this: a missing key, Secret or ConfigMap.
      point: use/*/PASSWORD 'key'
      timeline:
      - {at: 500ms, run: kubectl delete pod -l app=web}
      duration: 6s
      checks:
      - script: kubectl get pods --no-headers | awk '{print $3}'
        output: CreateContainerConfigError
      - script: kubectl describe pod -l app=web | grep -q "couldn't find key password"
