apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: new-version
  title: "Ship a new version"
  minutes: 20
  concepts: [Tag, Digest, imagePullPolicy, Rollback, Image pull Secret]
cluster: {nodes: 1, provider: none, addons: [dns]}
seed: 62
opens: 30s
images:
- {name: registry.example.com/internal/fares, private: true, tags: []}
files:
  fares/server.js: |
    const http = require('http');

    const FARE = 2;

    const server = http.createServer((req, res) => {
      res.end(`A ticket costs ${FARE} euros\n`);
    });
    server.listen(8080, () => console.log(`started with fare ${FARE}`));
    process.on('SIGTERM', () => server.close());
  fares/Dockerfile: |
    FROM node:22-alpine
    WORKDIR /app
    COPY server.js .
    USER 1000
    CMD ["node", "server.js"]
  fares.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: fares
    spec:
      replicas: 2
      selector:
        matchLabels: {app: fares}
      template:
        metadata:
          labels: {app: fares}
        spec:
          containers:
          - name: fares
            image: registry.example.com/fares:1
            readinessProbe:
              tcpSocket: {port: 8080}
              periodSeconds: 5
manifests: |
  apiVersion: v1
  kind: Service
  metadata:
    name: fares
  spec:
    type: NodePort
    selector: {app: fares}
    ports:
    - {port: 80, targetPort: 8080, nodePort: 30080}
timeline:
- {at: 1s, run: "docker build --push -t registry.example.com/fares:1 ~/fares && kubectl apply -f ~/fares.yaml"}
glossary:
  tag: A name for an image in a repository. A push can move it to another image.
  digest: A hash of an image's contents, which always stands for the same image.
  image pull Secret: A Secret with the credentials that the kubelet uses for a registry.
view: {diagram: deployment, focus: deployment/fares}
steps:
- name: reuse
  file: fares/server.js
  hideDiagnosis: true
  text: |
    # Push the same tag again

    The `fares` Deployment runs `registry.example.com/fares:1`. The part after the colon is the image's **tag**.

    - `curl node-1:30080`{run}

    The fare goes up to 3 euros. Try what looks like the shortest way: change the code, push it under the same tag, and
    replace the Pods.

    - `sed -i 's/FARE = 2/FARE = 3/' ~/fares/server.js`{run}
    - `docker build --push -t registry.example.com/fares:1 ~/fares`{run}
    - `kubectl rollout restart deployment fares`{run}

    When the new Pods are ready, ask again:

    - `curl node-1:30080`{run}
  predict: {ask: "Which component decides whether an image is pulled again?", pick: component, answer: kubelet}
  checks:
  - script: docker run --pull=always registry.example.com/fares:1 grep -q 'FARE *= *3' server.js
    text: The tag 1 has the new code
    why: The registry still has the old build.
  - history: {event: Deleted, kind: Pod, selector: app=fares, atLeast: 2}
    text: Both Pods were replaced
    why: An original Pod is still running.
  hints:
  - {after: 60s, text: "Click the commands in order. A push alone replaces no Pods."}
  solution:
  - sed -i 's/FARE = 2/FARE = 3/' ~/fares/server.js
  - docker build --push -t registry.example.com/fares:1 ~/fares
  - kubectl rollout restart deployment fares
- name: digests
  file: ""
  hideDiagnosis: true
  text: |
    # Find out what is running

    The new Pods still charge 2 euros. A tag can move, but a **digest**, the hash of an image's contents, always
    stands for the same image. Compare the digest that you pushed with the one that the Pods run:

    - `docker images --digests`{run}
    - `kubectl describe pods -l app=fares | grep -E 'Image ID|Pulled'`{run}

    A container's `imagePullPolicy` decides when the kubelet asks the registry:

    - `IfNotPresent`: only if the node has no image with that name. This is the default.
    - `Always`: at every start. This is the default for the tag `latest`, or with no tag.
    - `Never`: the image must be on the node already.
  checks:
  - ran: docker image --digests
    succeeded: true
    text: You listed your images with their digests
  - ran: kubectl describe
    succeeded: true
    text: You looked at the Pods' image
  hints:
  - {after: 60s, text: "Click both commands, and compare the first characters after `sha256:`."}
  solution: ["docker images --digests", "kubectl describe pods -l app=fares | grep -E 'Image ID|Pulled'"]
  accepted:
  - {change: drop action 2 -l=app=fares, reason: The namespace has no other Pods.}
  - {change: "change action 2 Image ID|Pulled", reason: The Image ID line is enough to compare the digests.}
  quiz:
    ask: A new node joins and gets a third `fares` Pod. What do clients see?
    options:
    - Always 2 euros, because the Deployment is unchanged
    - Either 2 or 3 euros, depending on the Pod
    - Always 3 euros, because all nodes pull again
    answer: 1
    explain:
    - The Deployment stores only the tag. The new node pulls what it stands for now.
    - The new node pulls the new build, and node-1 keeps the old one.
    - Each kubelet decides alone, and node-1 already has an image with that name.
- name: release
  file: fares.yaml
  text: |
    # Your turn: release it properly

    Give every build a tag of its own. A new tag changes the Pod template, so the Deployment starts a rolling update,
    and its previous revision still names the previous code.

    Release the fare of 3 euros as `registry.example.com/fares:2`. The Deployment's manifest is `fares.yaml`.

    - `curl node-1:30080`{run}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: fares}
      spec: {template: {spec: {containers: [{image: "registry.example.com/fares:2"}]}}}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
    text: Both Pods run the tag 2
    why: The rollout of that tag isn't complete.
  - script: kubectl logs deployment/fares | grep -q 'fare 3'
    text: The fare is 3 euros
    why: The Pods run code with another fare.
  hints:
  - {after: 90s, text: "There are three steps: build or tag the image, push it, and change `image` in the Deployment."}
  - when: {expect: {apiVersion: v1, kind: Pod, status: {containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]}}}
    text: The new Pod can't pull its image. Did you push that tag? The kubelet tries again after a delay.
  solution:
  - docker build -t registry.example.com/fares:2 ~/fares
  - docker push registry.example.com/fares:2
  - sed -i s/fares:1/fares:2/ ~/fares.yaml
  - kubectl apply -f ~/fares.yaml
  alternatives:
  - - docker tag registry.example.com/fares:1 registry.example.com/fares:2
    - docker push registry.example.com/fares:2
    - kubectl set image deployment/fares fares=registry.example.com/fares:2
  wrong:
  - run: docker build -t registry.example.com/fares:2 ~/fares && kubectl set image deployment/fares fares=registry.example.com/fares:2
    hint: The new Pod can't pull
- name: break
  file: fares/server.js
  text: |
    # Ship a bug

    A build doesn't run your application, so it succeeds with broken code too. Add a typo, and release it:

    - `sed -i s/createServer/createSever/ ~/fares/server.js`{run}
    - `docker build --push -t registry.example.com/fares:3 ~/fares`{run}
    - `kubectl set image deployment/fares fares=registry.example.com/fares:3`{run}

    When the new Pod has crashed, read its error, and see what clients get:

    - `kubectl logs -l app=fares --prefix --tail=20`{run}
    - `curl node-1:30080`{run}
  checks:
  - expect: {apiVersion: v1, kind: Pod, status: {containerStatuses: [{lastState: {terminated: {exitCode: 1}}}]}}
    text: The new Pod has crashed
    why: No container has been restarted yet.
  hints:
  - {after: 60s, text: "Click the first three commands in order, then watch the new Pod in the diagram."}
  solution:
  - sed -i s/createServer/createSever/ ~/fares/server.js
  - docker build --push -t registry.example.com/fares:3 ~/fares
  - kubectl set image deployment/fares fares=registry.example.com/fares:3
  accepted:
  - {change: change action 1 s/createServer/*, reason: "The text asks for a typo, and any typo there crashes the server."}
  quiz:
    ask: Why do clients still get a response?
    options:
    - The Deployment has rolled back by itself.
    - The kubelet falls back to the previous tag.
    - The old Pods stay until a new one is ready.
    answer: 2
    explain:
    - A Deployment never rolls back by itself. The rollout only stalls.
    - The kubelet keeps restarting the image that the Pod names.
    - The new Pod never passes its readiness probe, so the rolling update removes no old one.
- name: roll-back
  file: ""
  text: |
    # Your turn: go back

    The rollout is stuck. Return the Deployment to the last version that worked, without building anything.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: fares}
      spec: {template: {spec: {containers: [{image: "registry.example.com/fares:2"}]}}}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
    text: Only the last working version runs
    why: The Deployment still has Pods of another version.
  hints:
  - {after: 60s, text: "Each revision keeps its tag: `kubectl get replicasets -o wide`{run}. Look at the subcommands of `kubectl rollout`."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, spec: {template: {spec: {containers: [{image: "registry.example.com/fares:1"}]}}}}}
    text: That is too far back. On this node, the tag 1 still has the old fare.
  solution: [kubectl rollout undo deployment fares]
  alternatives:
  - ["kubectl set image deployment/fares fares=registry.example.com/fares:2"]
  wrong:
  - {run: kubectl rollout undo deployment fares --to-revision=1, hint: That is too far back}
- name: private
  file: fares.yaml
  text: |
    # Move to a private repository

    Most companies' images need credentials. Log in, and push the working version to a private repository:

    ```sh run
    docker login registry.example.com -u kim -p example
    docker tag registry.example.com/fares:2 registry.example.com/internal/fares:2
    docker push registry.example.com/internal/fares:2
    ```

    Your login stays on your machine. The kubelet needs an **image pull Secret** with the same credentials, which
    `kubectl create secret docker-registry` creates. A Pod lists it next to `containers`:

    ```
    imagePullSecrets:
    - name: registry
    ```

    Make both Pods run `registry.example.com/internal/fares:2`. Try it without the Secret first, to see the error.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: fares}
      spec: {template: {spec: {containers: [{image: "registry.example.com/internal/fares:2"}]}}}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
    text: Both Pods run the private image
    why: The rollout of that image isn't complete.
  - script: |
      credentials() { jq -r '.auths | to_entries[] | select(.key | contains("registry.example.com")).value | .auth // (.username + ":" + .password | @base64)'; }
      login=$(cat ~/.docker/config.json 2>/dev/null | credentials)
      kubectl get secrets -o json | jq -r '.items[].data[".dockerconfigjson"] // empty | @base64d' | credentials |
        grep -qxF "${login:-$(printf kim:example | base64)}"
    text: An image pull Secret has the credentials of your login
    why: No Secret has that user and password for registry.example.com.
  hints:
  - {after: 120s, text: "The Secret needs `--docker-server`, `--docker-username` and `--docker-password`, with the values of your login."}
  - when: {expect: {apiVersion: v1, kind: Pod, status: {containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]}}}
    text: "The pull fails: `kubectl events --types=Warning`{run}. With 401 Unauthorized, the Pod has no Secret for this registry."
  solution:
  - docker login registry.example.com -u kim -p example
  - docker tag registry.example.com/fares:2 registry.example.com/internal/fares:2
  - docker push registry.example.com/internal/fares:2
  - kubectl create secret docker-registry registry --docker-server=registry.example.com --docker-username=kim --docker-password=example
  - "sed -i -e 's|com/fares:.*|com/internal/fares:2|' -e 's|^      containers:|      imagePullSecrets:\\n      - name: registry\\n&|' ~/fares.yaml"
  - kubectl apply -f ~/fares.yaml
  alternatives:
  - - podman login registry.example.com -u kim -p example
    - podman push registry.example.com/fares:2 registry.example.com/internal/fares:2
    - kubectl create secret docker-registry login --from-file=.dockerconfigjson=$HOME/.docker/config.json
    - "kubectl patch serviceaccount default -p '{\"imagePullSecrets\": [{\"name\": \"login\"}]}'"
    - kubectl set image deployment/fares fares=registry.example.com/internal/fares:2
    - podman logout registry.example.com
  wrong:
  - {run: "kubectl set image deployment/fares fares=registry.example.com/internal/fares:2", hint: The pull fails}
next: |
  # Recap

  - A **tag** can move, and a **digest** can't. Give every build its own tag, or deploy `NAME@sha256:…`.
  - With `IfNotPresent`, a node keeps the image that it pulled first.
  - A rollback restores the Pod template. That restores the code only if the old tag hasn't moved.
  - Nodes need an **image pull Secret** for a private repository.

  When your change doesn't show, check in this order:

  1. Did you build and push it? `docker images --digests` shows a digest only after a push.
  2. Does the Pod template name the new tag, and has the rollout finished?
  3. Is the Pod's Image ID the digest that you pushed?

  In the Kubernetes documentation:

  - [Images](https://kubernetes.io/docs/concepts/containers/images/)
  - [Pull an Image from a Private Registry](https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/)
