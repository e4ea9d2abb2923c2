apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: etcd
  title: "etcd: watches, conflicts and finalizers"
  minutes: 15
  concepts: [etcd, Watch, resourceVersion, Finalizer]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 5
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: menu
  data:
    soup: leek
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: orders
    finalizers: [example.com/backup]
  data:
    table-1: soup
view: {diagram: cluster}
glossary:
  etcd: The consistent key-value store that holds every API object.
  watch: A long-running API request that streams each change to a set of objects.
  resourceVersion: A metadata field that changes with every write to an object.
  optimistic concurrency: Writing without a lock, and rejecting the write if the object has changed since it was read.
  finalizer: An entry in an object's metadata that blocks its deletion until a controller has cleaned up.
files:
  menu.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: menu
    data:
      soup: tomato
steps:
- name: keys
  view: {diagram: inside-etcd, focus: configmap/menu}
  text: |
    # Where the cluster state lives

    Dozens of controllers and people change a cluster at once. They stay consistent because all cluster state is in one
    place: **etcd**, a key-value store with one key per object.

    List the keys of this namespace's ConfigMaps, then read the one named `menu` through the API:

    - `etcdctl get /registry/configmaps/default --prefix --keys-only`{run}
    - `kubectl get configmap menu -o yaml`{run}

    The important fields look like this:

    ```yaml
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: menu # (1)
      namespace: default
      resourceVersion: "123" # (2)
    data:
      soup: leek
    ```

    1. The resource, namespace and name form the key: `/registry/configmaps/default/menu`.
    2. The **resourceVersion** comes from etcd's revision counter. Every write to the object changes it.

    The diagram shows the ConfigMaps' keys as rows, and the revisions that wrote them as columns.

    Now read the value of the `orders` ConfigMap straight from etcd. The simulator shows JSON. A real cluster stores
    most kinds as Protobuf, and etcdctl needs a client certificate there.
  checks:
  - ran: etcdctl get /registry/configmaps/default/orders
    text: You read the orders key from etcd
    why: That key hasn't been read yet.
  hints:
  - {after: 60s, text: "`etcdctl get` with a complete key and no flags prints that key's value."}
  - when: {ran: etcdctl get orders}
    text: etcd knows only keys, not object names. Use the whole path from the list.
  solution: [etcdctl get /registry/configmaps/default/orders]
  alternatives:
  - [etcdctl get /registry/configmaps/default/orders --prefix]
  wrong:
  - {run: etcdctl get orders, hint: etcd knows only keys}
- name: watch
  text: |
    # Watch for changes

    Only the API server talks to etcd, and the other components don't poll for changes. Each one lists the objects it cares about,
    then opens a **watch** on the API server to receive every later change. Open one yourself and leave it running:

    - `kubectl get pods --watch`{run}

    Now cause some changes:

    - `kubectl create deployment web --image=nginx:1.27`{run}

    Each line that the watch prints is one write: a controller creates the Pod, the scheduler assigns it, and the
    kubelet reports its status.
  predict: {ask: "Which component learns from its watch that a Pod needs a node?", pick: part, answer: kube-scheduler}
  checks:
  - any:
    - ran: kubectl get po -w
    - ran: kubectl get po --watch
    - ran: kubectl get -w po
    - ran: kubectl get --watch po
    text: You opened a watch
    why: Open the watch first.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{image: "nginx:1.27"}]}}}
      status: {readyReplicas: 1}
    text: The web Pod is ready
  hints:
  - {after: 60s, text: "The watch prints nothing until a Pod changes. Leave it open and run the second command."}
  solution:
  - kubectl get pods --watch
  - kubectl create deployment web --image=nginx:1.27
- name: stale
  view: {diagram: inside-etcd, focus: configmap/menu}
  text: |
    # Cause a conflict

    You save a copy of `menu` to work on. Meanwhile a colleague changes the soup to tomato. Then you send your copy back.
    Play both roles, in this order:

    - `kubectl get configmap menu -o yaml > copy.yaml`{run}
    - `kubectl apply -f menu.yaml`{run}
    - `kubectl replace -f copy.yaml`{run}

    The API server answers with a Conflict (409). This is **optimistic concurrency**: reading an object takes no lock,
    but a write can be rejected.
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, data: {soup: tomato}}
    text: Your colleague's change is stored
    why: "The soup is still {data.soup}."
  - any:
    - ran: kubectl replace copy.yaml
    - ran: kubectl replace ./copy.yaml
    - ran: kubectl replace ~/copy.yaml
    - ran: kubectl replace -f=copy.yaml
    - ran: kubectl replace --filename=copy.yaml
    text: You sent the stale copy
    why: Send the copy after your colleague's change.
  - script: grep -q resourceVersion ~/copy.yaml
    text: copy.yaml has a copy of the ConfigMap
    why: Save the ConfigMap to copy.yaml first.
  hints:
  - {after: 90s, text: "The order matters: save the copy before the ConfigMap changes."}
  solution:
  - kubectl get configmap menu -o yaml > copy.yaml
  - kubectl apply -f menu.yaml
  - kubectl replace -f copy.yaml
  quiz:
    ask: How did the API server know that your copy was stale?
    options:
    - Its data differed from the stored data.
    - Its resourceVersion was no longer current.
    - Another user held a lock on the object.
    answer: 1
    explain:
    - Different data is the point of any update, so that can't be the test.
    - An update that carries a resourceVersion succeeds only if the stored object still has that version.
    - The API has no locks on objects.
- name: resolve
  view: {diagram: inside-etcd, focus: configmap/menu}
  text: |
    # Your turn: resolve the conflict

    The change you wanted to make was a new key, `bread`, with the value `rye`. Get it into the `menu` ConfigMap without
    undoing your colleague's change.
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, data: {bread: rye}}
    text: The menu has rye bread
    why: The bread key isn't set to rye yet.
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, data: {soup: tomato}}
    keep: true
    text: The soup is still tomato
    why: Your colleague's change was overwritten.
  hints:
  - {after: 60s, text: "What did the error message tell you to apply your changes to?"}
  - {after: 120s, text: "Start from the latest version and add the key under `data`: `kubectl edit configmap menu`{run}"}
  - when: {expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, data: {soup: leek}}}
    text: That's a lost update. Without a resourceVersion, the API server can't tell that your copy is stale.
  solution:
  - apply: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: menu
      data:
        soup: tomato
        bread: rye
  alternatives:
  - ["kubectl get configmap menu -o json | jq '.data.bread=\"rye\"' | kubectl replace -f -"]
  wrong:
  - apply: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: menu
      data:
        soup: leek
        bread: rye
    hint: That's a lost update
- name: delete
  view: {diagram: inside-etcd, focus: configmap/menu}
  text: |
    # A delete that doesn't finish

    The `orders` ConfigMap is no longer needed. Delete it, then check that it's gone:

    - `kubectl delete configmap orders --wait=false`{run}
    - `kubectl get configmaps`{run}

    kubectl reports "deleted", but the object is still there. Without `--wait=false`, the command would hang.
  checks:
  - history: {event: Modified, kind: ConfigMap, name: orders}
    text: orders is marked for deletion
    why: The ConfigMap hasn't been deleted yet.
  hints:
  - {after: 60s, text: "Run the delete command. The ConfigMap is expected to stay in the list."}
  solution: [kubectl delete configmap orders --wait=false]
- name: finalizer
  hideDiagnosis: true
  text: |
    # Diagnose: finish the deletion

    Your delete was only an update: the API server set `deletionTimestamp` on the object and left its key in etcd.

    Find out what the object is waiting for. The tool responsible was uninstalled last week, and your team has confirmed
    that the data isn't needed. Get the deletion to finish.
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: orders}}
    atLeast: 0
    atMost: 0
    text: The orders ConfigMap is gone
    why: The ConfigMap still exists.
  hints:
  - {after: 60s, text: "What does `orders` have in its metadata that `menu` doesn't?"}
  - {after: 120s, text: "Each entry under `finalizers` is cleanup that a controller has to confirm: `kubectl get configmap orders -o yaml`{run}"}
  - {after: 180s, text: "No controller will remove this entry. Remove `metadata.finalizers` yourself: `kubectl edit configmap orders`{run}"}
  - when: {ran: kubectl delete}
    text: Deleting it again changes nothing, even with --force. Read the object's metadata.
  solution:
  - apply: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: orders
      data:
        table-1: soup
  alternatives:
  - ["kubectl get configmap orders -o yaml | yq 'del(.metadata.finalizers)' | kubectl apply -f -"]
  - ["kubectl patch configmap orders --type=merge -p '{\"metadata\":{\"finalizers\":null}}'"]
  wrong:
  - {run: kubectl delete configmap orders --force --wait=false, hint: Deleting it again}
  quiz:
    ask: A namespace has been Terminating for an hour. What do you do first?
    options:
    - Find out which controller owns the remaining finalizers.
    - Remove the finalizers from every object in the namespace.
    - Delete the namespace again with --force --grace-period=0.
    answer: 0
    explain:
    - Fixing that controller lets the cleanup run, and the deletion then finishes by itself.
    - That skips the cleanup and can leave volumes or load balancers behind, so it's the last resort.
    - Forcing a deletion skips the grace period, not the finalizers.
next: |
  # Recap

  - **etcd** holds all cluster state, and only the API server talks to it. A backup of etcd contains your objects,
    including Secrets, but not the data in your volumes.
  - Components list objects once and then **watch** them.
  - The **resourceVersion** provides **optimistic concurrency**. On a conflict, read the object again and redo your change.
  - A **finalizer** keeps a deleted object, marked with a `deletionTimestamp`, until a controller has cleaned up.

  You restore etcd from a snapshot in the lesson on troubleshooting nodes and the control plane.

  In the Kubernetes documentation:

  - [Kubernetes API Concepts](https://kubernetes.io/docs/reference/using-api/api-concepts/)
  - [Finalizers](https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/)

  The next lesson shows how etcd itself survives failures.
