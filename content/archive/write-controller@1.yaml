apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: write-controller
  title: Write a controller
  minutes: 20
  concepts: [Controller, Watch, Reconciliation, ServiceAccount, Owner reference]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 74
manifests: |
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata:
    name: banners.example.com
  spec:
    group: example.com
    scope: Namespaced
    names: {kind: Banner, plural: banners}
    versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [text]
              properties:
                text: {type: string}
files:
  controller.js: |
    const { request, watch } = require('./kubernetes.js');

    const BANNERS = '/apis/example.com/v1/namespaces/default/banners';
    const CONFIGMAPS = '/api/v1/namespaces/default/configmaps';

    // Makes the ConfigMap with this name match its Banner.
    async function reconcile(name) {
      const banner = await request('GET', `${BANNERS}/${name}`);
      if (!banner || banner.metadata.deletionTimestamp) return;

      const configMap = {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name },
        data: { text: banner.spec.text.toUpperCase() },
      };

      // Server-side apply creates the object, updates it, or changes nothing.
      await request('PATCH', `${CONFIGMAPS}/${name}?fieldManager=banners&force=true`, configMap);
      console.log(`reconciled ${name}`);
    }

    // Reconciles one name at a time, and retries after a failure.
    let queue = Promise.resolve();
    function enqueue(name) {
      queue = queue.then(() => reconcile(name)).catch((error) => {
        console.error(error.message);
        setTimeout(enqueue, 10000, name);
      });
    }

    process.on('SIGTERM', () => process.exit(0));

    watch(BANNERS, (banner) => enqueue(banner.metadata.name));
  kubernetes.js: |
    // A small client for the Kubernetes API, which uses the Pod's ServiceAccount.
    const fs = require('fs');
    const https = require('https');
    const readline = require('readline');
    const { json } = require('stream/consumers');

    const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';

    function send(method, path, body) {
      const options = {
        method,
        path,
        host: process.env.KUBERNETES_SERVICE_HOST,
        port: process.env.KUBERNETES_SERVICE_PORT,
        ca: fs.readFileSync(`${ACCOUNT}/ca.crt`),
        headers: {
          // The kubelet renews the token, so read it each time.
          Authorization: `Bearer ${fs.readFileSync(`${ACCOUNT}/token`)}`,
          'Content-Type': method === 'PATCH' ? 'application/apply-patch+yaml' : 'application/json',
        },
      };
      return new Promise((resolve, reject) => {
        https.request(options, resolve).on('error', reject).end(JSON.stringify(body));
      });
    }

    // Returns the API server's response, or null if a GET finds no object.
    async function request(method, path, body) {
      const response = await send(method, path, body);
      const result = await json(response);
      if (method === 'GET' && response.statusCode === 404) return null;
      if (response.statusCode >= 400) throw new Error(result.message);
      return result;
    }

    // Calls onChange with each existing object, then with each one that is added, modified or deleted.
    async function watch(path, onChange) {
      try {
        const response = await send('GET', `${path}?watch=true`);
        if (response.statusCode !== 200) throw new Error((await json(response)).message);

        for await (const line of readline.createInterface({ input: response })) {
          const { type, object } = JSON.parse(line);
          if (type !== 'ERROR') onChange(object);
        }
      } catch (error) {
        console.error(error.message);
      }

      // The API server ends every watch eventually.
      setTimeout(watch, 10000, path, onChange);
    }

    module.exports = { request, watch };
  controller.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: banners
    spec:
      strategy: {type: Recreate}
      selector:
        matchLabels: {app: banners}
      template:
        metadata:
          labels: {app: banners}
        spec:
          serviceAccountName: banners
          containers:
          - name: controller
            image: node:20-alpine
            command: [node, /app/controller.js]
            volumeMounts:
            - {name: code, mountPath: /app}
          volumes:
          - name: code
            configMap: {name: banners-code}
  rbac.yaml: |
    apiVersion: v1
    kind: ServiceAccount
    metadata:
      name: banners
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: banners
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: banners}
    subjects:
    - {kind: ServiceAccount, name: banners, namespace: default}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: banners
    rules:
    - apiGroups: [example.com]
      resources: [banners]
      verbs: [get, watch]
  sale.yaml: |
    apiVersion: example.com/v1
    kind: Banner
    metadata:
      name: sale
    spec:
      text: half price today
  kustomization.yaml: |
    resources: [rbac.yaml, controller.yaml]
    configMapGenerator:
    - name: banners-code
      files: [controller.js, kubernetes.js]
view: {diagram: namespace, focus: namespace/default}
glossary:
  controller: A program that watches API objects and changes the cluster to match their desired state.
  watch: A long-running request on which the API server sends one line of JSON for each change.
  reconcile: To read the desired state of one object and make the actual state match it.
  owner reference: An entry in an object's metadata that names the object that it depends on.
# Scripts run every two seconds, so those that run the learner's code start with a cheap precondition.
steps:
- name: deploy
  view: {diagram: namespace, focus: namespace/default}
  file: controller.js
  text: |
    # A controller is an API client

    This cluster has a custom kind, Banner. Each Banner should get a ConfigMap with its text in capitals:

    ```yaml
    apiVersion: example.com/v1
    kind: Banner
    metadata:
      name: sale
    spec:
      text: half price today
    ```

    The API server only stores Banners. Acting on them takes a **controller**, which is an ordinary program in a Pod.

    Read `controller.js` from the bottom. A **watch** reports each Banner that changes, and its name goes into a queue. The
    controller then **reconciles** that name: it reads the Banner and writes the ConfigMap. `kubernetes.js` sends the HTTPS requests.

    Create the Banner first, then start the controller:

    - `kubectl apply -f sale.yaml`{run}
    - `kubectl apply -k .`{run}
  checks:
  - expect: {apiVersion: example.com/v1, kind: Banner, metadata: {name: sale}}
    text: The sale Banner exists
    why: Apply sale.yaml.
  - expect: {kind: Deployment, metadata: {name: banners}, status: {readyReplicas: 1}}
    text: The controller is running
    why: The banners Deployment has no ready Pod.
  hints:
  - {after: 60s, text: "Click both commands, then check the Pod: `kubectl get pods`{run}"}
  solution: [kubectl apply -f sale.yaml, kubectl apply -k .]
- name: permissions
  view: {diagram: namespace, focus: namespace/default}
  file: rbac.yaml
  hideDiagnosis: true
  text: |
    # Your turn: find out why nothing happens

    The controller is running, but there's no ConfigMap named `sale`:

    - `kubectl get banners,configmaps`{run}

    A controller has no special access. It authenticates with its Pod's ServiceAccount token, and RBAC applies to every request.

    Find the error and fix it, without granting more than the code needs. The controller retries every ten seconds.
  checks:
  - script: |
      kubectl get configmap sale || exit 1
      echo '{"apiVersion":"example.com/v1","kind":"Banner","metadata":{"name":"check"},"spec":{"text":"new"}}' | kubectl apply -f - &&
      sleep 2 && test "$(kubectl get configmap check -o jsonpath='{.data.text}')" = NEW
    text: The controller creates a ConfigMap for each Banner
    why: A Banner has no ConfigMap.
  - script: |
      for request in 'delete configmaps' 'create secrets' 'create pods' 'patch configmaps -n kube-system'; do
        if kubectl auth can-i $request --as=system:serviceaccount:default:banners; then exit 1; fi
      done
    keep: true
    text: The controller has no broad permissions
    why: The ServiceAccount can delete ConfigMaps, or write to other kinds or namespaces.
  hints:
  - {after: 60s, text: "The controller logs the API server's response: `kubectl logs deployment/banners --tail=3`{run}"}
  - {after: 150s, text: "Add a rule for `configmaps` in the API group `\"\"`. Server-side apply needs `patch`, and `create` for a new object."}
  - when: {script: "kubectl auth can-i delete configmaps --as=system:serviceaccount:default:banners"}
    text: That grants too much. The controller never deletes a ConfigMap.
  solution:
  - |
    printf '%s\n' '- apiGroups: [""]' '  resources: [configmaps]' '  verbs: [create, patch]' >> rbac.yaml
  - kubectl apply -k .
  alternatives:
  - - kubectl create role writer --verb=create,patch --resource=configmaps
    - kubectl create rolebinding writer --role=writer --serviceaccount=default:banners
  wrong:
  - {run: "kubectl create rolebinding all --clusterrole=edit --serviceaccount=default:banners", hint: That grants too much}
  quiz:
    ask: The Banner was created before the controller started. How did the controller learn about it?
    options:
    - A new watch starts with every existing object.
    - The API server queued the event for this client.
    - kubectl sent the Banner to the controller's Pod.
    answer: 0
    explain:
    - That's the behavior without a resourceVersion. Most client libraries list the objects, then watch from that list's version.
    - The API server keeps nothing for a client that isn't connected.
    - kubectl and the controller each talk only to the API server.
- name: owner
  view: {diagram: namespace, focus: namespace/default}
  file: controller.js
  text: |
    # Your turn: clean up

    Deleting a Banner leaves its ConfigMap behind. Your code could delete it, but would miss deletions while it isn't running.

    Instead, give the ConfigMap an **owner reference**. Kubernetes deletes an object once its owners are gone. This is how the
    controller's own Pod refers to its ReplicaSet:

    - `kubectl get pods -l app=banners -o jsonpath='{.items[0].metadata.ownerReferences}'`{run}

    Change `reconcile` so that each Banner owns its ConfigMap, then deploy it:

    - `kubectl apply -k .`{run}
  predict: {ask: "Which component deletes an object whose owner is gone?", pick: component, answer: kube-controller-manager}
  checks:
  - script: |
      kubectl exec deployment/banners -- grep -q ownerReferences /app/controller.js || exit 1
      echo '{"apiVersion":"example.com/v1","kind":"Banner","metadata":{"name":"check"},"spec":{"text":"new"}}' | kubectl apply -f - &&
      sleep 2 && kubectl get configmap check -o jsonpath='{.metadata.ownerReferences[*].kind}' | grep -q Banner &&
      kubectl delete banner check && sleep 2 && ! kubectl get configmap check
    text: A ConfigMap is deleted along with the Banner that owns it
    why: A new Banner gets no ConfigMap, or doesn't own it.
  hints:
  - {after: 90s, text: "`metadata.ownerReferences` is a list. An entry needs the Banner's `apiVersion`, `kind`, `name` and `uid`."}
  - when: {script: "kubectl logs deployment/banners --tail=3 | grep -q ownerReferences"}
    text: "The API server rejects your owner reference: `kubectl logs deployment/banners --tail=3`{run}"
  solution:
  - |
    sed -i "s/metadata: { name },/metadata: {\n      name,\n      ownerReferences: [{ apiVersion: banner.apiVersion, kind: banner.kind, name, uid: banner.metadata.uid }],\n    },/" controller.js
  - kubectl apply -k .
  alternatives:
  - - |
      sed -i "s|{ name },|{ name, ownerReferences: [{ apiVersion: 'example.com/v1', kind: 'Banner', name, uid: banner.metadata.uid, controller: true }] },|" controller.js && kubectl apply -k .
  wrong:
  - run: |
      sed -i "s/{ name },/{ name, ownerReferences: [{ apiVersion: banner.apiVersion, kind: banner.kind, name }] },/" controller.js && kubectl apply -k .
    hint: The API server rejects
- name: drift
  view: {diagram: namespace, focus: namespace/default}
  file: controller.js
  text: |
    # Your turn: restore what others change

    A ReplicaSet replaces a deleted Pod. Does your controller replace a deleted ConfigMap?

    - `kubectl delete configmap sale`{run}
    - `kubectl get configmaps`{run}

    `reconcile` would restore it, but nothing calls it, because the Banner hasn't changed.

    Make the controller restore a Banner's ConfigMap as soon as it's edited or deleted, without polling. You don't need to change
    `reconcile`.
  checks:
  - script: |
      kubectl auth can-i watch configmaps --as=system:serviceaccount:default:banners || exit 1
      restored() { sleep 2; test "$(kubectl get configmap check -o jsonpath='{.data.text}')" = NEW; }
      echo '{"apiVersion":"example.com/v1","kind":"Banner","metadata":{"name":"check"},"spec":{"text":"new"}}' | kubectl apply -f - &&
      restored && kubectl delete configmap check && restored &&
      kubectl patch configmap check -p '{"data":{"text":"edited"}}' && restored
    text: A deleted or edited ConfigMap is restored
    why: The controller doesn't react when a ConfigMap changes.
  hints:
  - {after: 90s, text: "Add a second watch. A ConfigMap has the same name as its Banner."}
  - when: {script: "kubectl logs deployment/banners --tail=3 | grep -q 'cannot watch'"}
    text: The new watch is forbidden. Which verb does the Role lack?
  solution:
  - echo 'watch(CONFIGMAPS, (configMap) => enqueue(configMap.metadata.name));' >> controller.js
  - |
    printf '%s\n' '- apiGroups: [""]' '  resources: [configmaps]' '  verbs: [watch]' >> rbac.yaml
  - kubectl apply -k .
  alternatives:
  - - kubectl create role watcher --verb=watch --resource=configmaps
    - kubectl create rolebinding watcher --role=watcher --serviceaccount=default:banners
    - echo 'watch(CONFIGMAPS, ({ metadata }) => metadata.ownerReferences?.forEach((owner) => enqueue(owner.name)));' >> controller.js
    - kubectl apply -k .
  wrong:
  - run: echo 'watch(CONFIGMAPS, (configMap) => enqueue(configMap.metadata.name));' >> controller.js && kubectl apply -k .
    hint: The new watch is forbidden
  quiz:
    ask: The controller now watches the ConfigMaps that it writes. Why doesn't it loop forever?
    options:
    - A watch leaves out the client's own writes.
    - A write that changes nothing causes no event.
    - The queue accepts each name only one time.
    answer: 1
    explain:
    - A watch reports every change, so each real write causes one more reconciliation.
    - If `reconcile` wrote the current time into the ConfigMap, it would loop forever.
    - This queue accepts a name any number of times.
next: |
  # Recap

  - A **controller** is an API client in a Pod, with the permissions of its ServiceAccount.
  - A **watch** tells it which object to look at. It **reconciles** from the current state, so a repeated event does no harm.
  - Watch the objects that you create, too, and retry after errors.
  - With an **owner reference**, the garbage collector cleans up for you.

  These files also work on a real cluster that has the Banner CRD. Libraries such as controller-runtime add caches, backoff and
  leader election.

  In the Kubernetes documentation:

  - [Controllers](https://kubernetes.io/docs/concepts/architecture/controller/)
  - [Kubernetes API Concepts](https://kubernetes.io/docs/reference/using-api/api-concepts/)
  - [Owners and Dependents](https://kubernetes.io/docs/concepts/overview/working-with-objects/owners-dependents/)
