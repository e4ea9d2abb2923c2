apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: etcd
  title: etcd and watches
  minutes: 6
  concepts: [etcd, Watch, Finalizer]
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
steps:
- name: watch
  text: |
    # Listen to the changes

    **etcd** is the memory of the cluster. It keeps every object, and it gives each change a number.

    Whoever wants to know of changes opens a **watch**. From then on the API server tells them each one. Open a watch on
    the pods, and leave it open:

    - `kubectl get pods --watch`{run}

    Now make something happen:

    - `kubectl create deployment web --image=nginx:1.27`{run}

    Each new line is a write: the pod is made, gets a node, starts, runs.
  predict: {ask: "Which part learns from its watch that a pod needs a node? Select it.", pick: part, answer: kube-scheduler}
  checks:
  - ran: kubectl get pods -
    text: You opened a watch
    why: Open it first.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 1}}
    text: A pod of web runs
    why: There is no pod of web yet.
  hints:
  - {after: 60s, text: "First `kubectl get pods --watch`{run}, then `kubectl create deployment web --image=nginx:1.27`{run}"}
  solution:
  - kubectl get pods --watch
  - kubectl create deployment web --image=nginx:1.27
- name: stale
  text: |
    # Write with an old copy

    Two people may change the same object. The number of the last change protects them.

    Take a copy of the menu. Then change the menu, and send the old copy back:

    - `kubectl get configmap menu -o yaml > copy.yaml`{run}
    - `kubectl patch configmap menu -p '{"data":{"soup":"tomato"}}'`{run}
    - `kubectl replace -f copy.yaml`{run}
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, data: {soup: tomato}}
    text: The menu has tomato soup
    why: "The soup is {data.soup}."
  - ran: kubectl replace
    text: You sent the old copy
    why: Send it after the change.
  hints:
  - when: {expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, data: {soup: tomato}}}
    after: 20s
    text: "The menu has changed, so a copy from before is old now. Send it: `kubectl replace -f copy.yaml`{run}"
  - {after: 90s, text: "Run the three lines above, in this order."}
  solution:
  - kubectl get configmap menu -o yaml > copy.yaml
  - "kubectl patch configmap menu -p '{\"data\":{\"soup\":\"tomato\"}}'"
  - kubectl replace -f copy.yaml
  wrong:
  - {run: "kubectl patch configmap menu -p '{\"data\":{\"soup\":\"tomato\"}}'", hint: The menu has changed}
  quiz:
    ask: What happened to the old copy?
    options:
    - It was refused, since the menu had changed in the meantime.
    - It was stored, and the soup is leek again.
    - It was merged with the new menu.
    answer: 0
- name: delete
  text: |
    # Delete something that stays

    A delete is a write, too. It notes on the object that it shall go. But an object may carry a list of things to be
    done before, its **finalizers**. As long as something stands there, the object stays.

    - `kubectl delete configmap orders --wait=false`{run}
    - `kubectl get configmap orders -o yaml`{run}

    It says since when it is to be deleted, and what it waits for: a backup.
  checks:
  - history: {event: Modified, kind: ConfigMap, name: orders}
    text: The ConfigMap orders is marked for deletion
    why: Nobody has asked to delete it yet.
  hints:
  - {after: 60s, text: "`kubectl delete configmap orders --wait=false`{run}"}
  solution: [kubectl delete configmap orders --wait=false]
- name: finalizer
  text: |
    # Let it go

    Usually a program does that work, and then takes its line off the list. Here there is no such program. You decide
    that no backup is needed, and take the line off:

    - `kubectl patch configmap orders --type=merge -p '{"metadata":{"finalizers":null}}'`{run}

    On a real cluster, first find out who should have done the work. What it would have cleaned up stays behind
    otherwise.
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: orders}}
    atLeast: 0
    atMost: 0
    text: The ConfigMap orders is gone
    why: "It still waits for {finalizers[0]}."
  hints:
  - when: {ran: kubectl delete}
    text: Deleting it once more changes nothing, not even by force. It waits until its list of finalizers is empty.
  - {after: 60s, text: "`kubectl patch configmap orders --type=merge -p '{\"metadata\":{\"finalizers\":null}}'`{run}"}
  solution: ["kubectl patch configmap orders --type=merge -p '{\"metadata\":{\"finalizers\":null}}'"]
  wrong:
  - {run: kubectl delete configmap orders --force --wait=false, hint: Deleting it once more}
  quiz:
    ask: A namespace has said Terminating for an hour. What do you look at first?
    options:
    - You look for finalizers in it, and for the program that should act on them.
    - You start the API server again.
    - You delete it once more.
    answer: 0
next: "See the number of a change: `kubectl get configmap menu -o jsonpath='{.metadata.resourceVersion}'`{run}. Change the menu and look again. The next lesson, **Three members of etcd**, takes etcd itself apart."
