apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: write-webhook
  title: Write an admission webhook
  minutes: 20
  concepts: [Admission webhook, AdmissionReview, caBundle, JSON Patch, failurePolicy]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 75
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: shop
files:
  webhook.js: |
    const fs = require('fs');
    const https = require('https');
    const { json } = require('stream/consumers');

    // Whether an image has a digest, or a tag other than "latest".
    const isPinned = (image) => /:[\w.-]+$/.test(image) && !image.endsWith(':latest');

    function validate(pod) {
      return { allowed: true, warnings: ['images are not checked yet'] };
    }

    function mutate(pod) {
      const patch = [];
      return { allowed: true, patchType: 'JSONPatch', patch: Buffer.from(JSON.stringify(patch)).toString('base64') };
    }

    const tls = { key: fs.readFileSync('/tls/tls.key'), cert: fs.readFileSync('/tls/tls.crt') };
    const server = https.createServer(tls, async (req, res) => {
      try {
        const { apiVersion, kind, request } = await json(req);
        const decide = req.url.startsWith('/mutate') ? mutate : validate;
        const response = { uid: request.uid, ...decide(request.object) };
        console.log(`${decide.name} ${request.namespace}/${request.name}: allowed=${response.allowed}`);

        res.setHeader('Content-Type', 'application/json');
        res.end(JSON.stringify({ apiVersion, kind, response }));
      } catch (error) {
        console.error(error);
        res.writeHead(500).end(error.message);
      }
    });

    server.listen(8443);
    process.on('SIGTERM', () => server.close());
  webhook.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: webhook
    spec:
      selector:
        matchLabels: {app: webhook}
      template:
        metadata:
          labels: {app: webhook}
        spec:
          containers:
          - name: webhook
            image: node:20-alpine
            command: [node, /app/webhook.js]
            readinessProbe:
              tcpSocket: {port: 8443}
              periodSeconds: 3
            volumeMounts:
            - {name: code, mountPath: /app}
            - {name: tls, mountPath: /tls}
          volumes:
          - name: code
            configMap: {name: webhook-code}
          - name: tls
            secret: {secretName: webhook-tls}
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: webhook
    spec:
      selector: {app: webhook}
      ports: [{port: 443, targetPort: 8443}]
  validating.yaml: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata:
      name: pinned-images
    webhooks:
    - name: images.example.com
      rules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE]}
      namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: shop}
      clientConfig:
        service: {namespace: default, name: webhook, path: /validate}
        caBundle: CA_BUNDLE
      admissionReviewVersions: [v1]
      sideEffects: None
  mutating.yaml: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: MutatingWebhookConfiguration
    metadata:
      name: team-label
    webhooks:
    - name: team.example.com
      rules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}
      namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: shop}
      clientConfig:
        service: {namespace: default, name: webhook, path: /mutate}
        caBundle: CA_BUNDLE
      admissionReviewVersions: [v1]
      sideEffects: None
  kustomization.yaml: |
    resources: [webhook.yaml]
    configMapGenerator:
    - name: webhook-code
      files: [webhook.js]
view: {diagram: cluster}
glossary:
  admission webhook: An HTTPS server that can reject or change an object before it's stored.
  AdmissionReview: The JSON document that carries an API request to a webhook, and the decision back.
  JSON Patch: A list of operations, such as add and remove, on paths in a JSON document.
# Scripts run every two seconds, so those that run the learner's code start with a cheap precondition.
steps:
- name: serve
  view: {diagram: cluster}
  file: webhook.js
  text: |
    # A webhook is an HTTPS server

    An **admission webhook** lets your code decide about an object before it's stored. It receives an **AdmissionReview** with the
    object in `request.object`, and returns one with a `response` that has the same `uid`. Find both in `webhook.js`.

    Webhooks must use TLS, with a certificate for the name `SERVICE.NAMESPACE.svc`. Create a self-signed one, and start the server:

    - `openssl req -x509 -nodes -newkey rsa:2048 -keyout tls.key -out tls.crt -subj /CN=webhook -addext subjectAltName=DNS:webhook.default.svc`{run}
    - `kubectl create secret tls webhook-tls --cert=tls.crt --key=tls.key`{run}
    - `kubectl apply -k .`{run}
  predict: {ask: "Which component will call your webhook?", pick: component, answer: kube-apiserver}
  checks:
  - expect: {kind: Deployment, metadata: {name: webhook}, status: {readyReplicas: 1}}
    text: The webhook server is ready
    why: The webhook Deployment has no ready Pod.
  - script: |
      kubectl get secret webhook-tls -o jsonpath='{.data.tls\.crt}' | base64 -d | openssl x509 -noout -text |
        grep -qE 'DNS:(webhook|[*])[.]default[.]svc(,|$)'
    text: Its certificate is for webhook.default.svc
    why: The Secret webhook-tls has no certificate with that subjectAltName.
  hints:
  - {after: 60s, text: "The Pod can't start without its Secret: `kubectl describe pod -l app=webhook`{run}"}
  - {after: 120s, text: "To replace the certificate, run `kubectl delete secret/webhook-tls deployment/webhook`{run} and repeat the three commands."}
  solution:
  - openssl req -x509 -nodes -newkey rsa:2048 -keyout tls.key -out tls.crt -subj /CN=webhook -addext subjectAltName=DNS:webhook.default.svc
  - kubectl create secret tls webhook-tls --cert=tls.crt --key=tls.key
  - kubectl apply -k .
  accepted:
  - {change: drop action 1 -nodes, reason: The simulated openssl never encrypts a key.}
  - {change: drop action 1 -newkey, reason: The text asks for no particular type of key.}
  - {change: "change action 1 rsa:2048", reason: The text asks for no particular key size.}
  - {change: change action 1 /CN=webhook, reason: The API server ignores the common name and reads subjectAltName.}
- name: register
  view: {diagram: inside-apiserver}
  file: validating.yaml
  text: |
    # Register it

    A ValidatingWebhookConfiguration tells the API server when and where to call:

    ```yaml
    rules:  # (1)
    - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE]}
    namespaceSelector:  # (2)
      matchLabels: {kubernetes.io/metadata.name: shop}
    clientConfig:
      service: {namespace: default, name: webhook, path: /validate}
      caBundle: CA_BUNDLE  # (3)
    ```

    1. The requests to review.
    2. Only Pods in the `shop` namespace.
    3. The certificate to trust, in Base64.

    Fill in the certificate and apply the file. Then test it with a server-side dry run, which calls webhooks but stores nothing.
    The warning comes from your code:

    - `sed "s|CA_BUNDLE|$(base64 -w0 tls.crt)|" validating.yaml | kubectl apply -f -`{run}
    - `kubectl run test -n shop --image=nginx --dry-run=server`{run}
  checks:
  - script: kubectl run check -n shop --image=nginx:1.27 --dry-run=server && kubectl logs deployment/webhook | grep -q 'validate shop/check'
    text: The API server calls your webhook
    why: A new Pod in shop doesn't reach the webhook.
  hints:
  - {after: 60s, text: "An x509 error means that `tls.crt` isn't the certificate in the Secret, or is for another name."}
  solution:
  - sed "s|CA_BUNDLE|$(base64 -w0 tls.crt)|" validating.yaml | kubectl apply -f -
- name: validate
  view: {diagram: inside-apiserver}
  file: webhook.js
  text: |
    # Your turn: reject unpinned images

    To reject a request, return this. kubectl shows the message to the user:

    ```js
    { allowed: false, status: { message: 'the reason' } }
    ```

    Change `validate` so that it rejects a Pod if any container or init container has an image that fails `isPinned`. Name that
    image in the message. Then deploy and test it:

    - `kubectl apply -k . && kubectl rollout status deployment/webhook`{run}
    - `kubectl run test -n shop --image=nginx --dry-run=server`{run}
  checks:
  - script: |
      kubectl exec deployment/webhook -- grep -q initContainers /app/webhook.js || exit 1
      rejects() {
        echo '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"check"},"spec":{'"$1"'}}' |
          kubectl create -n shop --dry-run=server -f - 2>&1 | grep -q 'denied the request.*busybox'
      }
      rejects '"containers":[{"name":"a","image":"busybox"}]' &&
      rejects '"containers":[{"name":"a","image":"nginx:1.27"},{"name":"b","image":"busybox:latest"}]' &&
      rejects '"containers":[{"name":"a","image":"nginx:1.27"}],"initContainers":[{"name":"b","image":"busybox"}]'
    text: An unpinned image in any container is rejected by name
    why: A Pod with an unpinned container or init container was admitted, or the message doesn't name the image.
  - script: |
      test "$(kubectl get deployment webhook -o jsonpath='{.metadata.generation}')" -eq 1 ||
        kubectl run check -n shop --image=nginx:1.27 --dry-run=server
    keep: true
    text: A Pod with a pinned image is admitted
    why: Creating a Pod with nginx:1.27 fails.
  hints:
  - {after: 90s, text: "Search `pod.spec.containers` and `pod.spec.initContainers` with `find`."}
  - when: {script: "kubectl exec deployment/webhook -- grep -q initContainers /app/webhook.js || exit 1; kubectl run check -n shop --image=nginx:1.27 --dry-run=server; kubectl logs deployment/webhook | grep -q TypeError"}
    text: "Your code throws an error. `initContainers` is undefined in a Pod that has none: `kubectl logs deployment/webhook`{run}"
  solution:
  - |
    sed -i 's/^  return { allowed: true, warnings.*/  const containers = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])];\n  const unpinned = containers.find(({ image }) => !isPinned(image));\n  if (unpinned) return { allowed: false, status: { message: `${unpinned.image} needs a version tag` } };\n  return { allowed: true };/' webhook.js
  - kubectl apply -k .
  alternatives:
  - - |
      sed -i 's/^function validate.*/&\n  for (const { image } of pod.spec.containers.concat(pod.spec.initContainers ?? [])) if (!isPinned(image)) return { allowed: false, status: { code: 403, message: image } };/' webhook.js && kubectl apply -k .
  wrong:
  - run: |
      sed -i 's/^function validate.*/&\n  for (const { image } of [...pod.spec.containers, ...pod.spec.initContainers]) if (!isPinned(image)) return { allowed: false, status: { message: image } };/' webhook.js && kubectl apply -k .
    hint: Your code throws
- name: mutate
  view: {diagram: inside-apiserver}
  file: webhook.js
  text: |
    # Your turn: add a label

    A mutating webhook runs before validation, and changes the object by returning a **JSON Patch**. This operation sets a
    field, and replaces any value that it had:

    ```js
    { op: 'add', path: '/metadata/annotations', value: { reviewed: 'yes' } }
    ```

    Change `mutate` so that every new Pod in `shop` gets the label `team=shop` and keeps its other labels. A Pod may have no labels
    at all. Deploy the code, register `mutating.yaml` like the first configuration, and test it:

    - `kubectl run test -n shop --image=nginx:1.27 --dry-run=server -o jsonpath='{.metadata.labels}'`{run}
  checks:
  - script: |
      kubectl get mutatingwebhookconfigurations -o name | grep -q . || exit 1
      labels() {
        echo '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"check"'"$1"'},"spec":{"containers":[{"name":"a","image":"nginx:1.27"}]}}' \
          | kubectl create -n shop --dry-run=server -f - -o jsonpath='{.metadata.labels.team}/{.metadata.labels.app}'
      }
      test "$(labels ',"labels":{"app":"web"}')" = shop/web && test "$(labels '')" = shop/
    text: New Pods get team=shop and keep their labels
    why: A Pod with labels or a Pod without any doesn't end up with the right ones.
  hints:
  - {after: 120s, text: "Adding `/metadata/labels/team` fails if the Pod has no `labels`. You can set all of `/metadata/labels` instead."}
  - when: {script: "kubectl get mutatingwebhookconfigurations -o name | grep -q . && kubectl run check -n shop --image=nginx:1.27 --dry-run=server -o jsonpath='{.metadata.labels.team}/{.metadata.labels.run}' | grep -qx shop/"}
    text: Your patch replaces the Pod's labels, so Services would no longer select it. Include `pod.metadata.labels` in the value.
  solution:
  - |
    sed -i "s|patch = \[\]|patch = [{ op: 'add', path: '/metadata/labels', value: { ...pod.metadata.labels, team: 'shop' } }]|" webhook.js
  - kubectl apply -k .
  - sed "s|CA_BUNDLE|$(base64 -w0 tls.crt)|" mutating.yaml | kubectl apply -f -
  alternatives:
  - - |
      sed -i "s|patch = \[\]|patch = [{ op: 'add', path: '/metadata/labels', value: pod.metadata.labels ?? {} }, { op: 'add', path: '/metadata/labels/team', value: 'shop' }]|" webhook.js
    - sed -i "s|CA_BUNDLE|$(base64 -w0 tls.crt)|" mutating.yaml && kubectl apply -f mutating.yaml && kubectl apply -k .
  wrong:
  - run: |
      sed -i "s|patch = \[\]|patch = [{ op: 'add', path: '/metadata/labels', value: { team: 'shop' } }]|" webhook.js && kubectl apply -k . && sed "s|CA_BUNDLE|$(base64 -w0 tls.crt)|" mutating.yaml | kubectl apply -f -
    hint: Your patch replaces
- name: outage
  view: {diagram: inside-apiserver}
  file: ""
  text: |
    # Break it on purpose

    Every new Pod in `shop` now depends on your server. `failurePolicy` decides what happens when a call fails: `Fail`, the
    default, rejects the request, and `Ignore` admits it unchecked.

    Stop the server, and read the error for a valid Pod:

    - `kubectl scale deployment webhook --replicas=0`{run}
    - `kubectl run test -n shop --image=nginx:1.27 --dry-run=server`{run}
  checks:
  - expect: {kind: Deployment, metadata: {name: webhook}, spec: {replicas: 0}}
    text: The webhook server is stopped
    why: The Deployment still has replicas.
  - script: |
      test -z "$(kubectl get pods -l app=webhook -o name)" || exit 1
      kubectl run check -n shop --image=nginx:1.27 --dry-run=server 2>&1 | grep -q 'failed calling webhook'
    text: No Pod can be created in shop
    why: The API server still admits Pods.
  hints:
  - {after: 60s, text: "Wait until the Pod has terminated: `kubectl get pods`{run}"}
  solution: [kubectl scale deployment webhook --replicas=0]
  quiz:
    ask: Without the `namespaceSelector`, what would happen if you scaled the webhook back up?
    options:
    - Its Pod would start, because webhooks skip their own Pods.
    - Its Pod would start, because controllers bypass admission.
    - Its Pod would be rejected, because the webhook is down.
    answer: 2
    explain:
    - The API server makes no exception for the Pods behind a webhook.
    - The ReplicaSet controller's requests go through admission like yours.
    - You would have to change or delete the configurations first. Always exclude a webhook's own namespace.
next: |
  # Recap

  - An **admission webhook** receives an **AdmissionReview** over HTTPS, and responds with the same `uid` and `allowed`.
  - Its certificate must be valid for `SERVICE.NAMESPACE.svc`, and trusted through `caBundle`.
  - Mutating webhooks return a **JSON Patch**. Validating webhooks run afterward, and see the result.
  - By default, a webhook that is down blocks the requests that it matches. Run several replicas, and exclude its own namespace.

  If a rule fits in a CEL expression, prefer an admission policy, which needs no server.

  In the Kubernetes documentation:

  - [Dynamic Admission Control](https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/)
  - [Admission Webhook Good Practices](https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/)
