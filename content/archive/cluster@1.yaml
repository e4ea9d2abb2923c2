apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: cluster
  title: The parts of a cluster
  minutes: 9
  concepts: [Control plane, Node, Pod]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 3
manifests: |
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
    labels: {app: client}
  spec:
    terminationGracePeriodSeconds: 1
    containers:
    - name: client
      image: busybox:1.36
      command: [sh, -c, "while true; do wget -q -O /dev/null http://web/; sleep 1; done"]
view: {diagram: cluster}
steps:
- name: ask
  text: |
    # Ask for three pods

    A cluster is a group of machines that run your programs. Each machine is a **node**. What a node runs is a **pod**:
    a program in a container, sometimes with helpers.

    You do not choose a node. You say how many pods you want:

    - `kubectl create deployment web --image=nginx:1.27 --replicas=3`{run}

    The parts at the top are the **control plane**. They decide what runs where. The nodes below do the work.
  predict: {ask: "Which part hears of your wish first? Select it.", pick: part, answer: kube-apiserver}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      status: {readyReplicas: 3}
    text: Three pods of web run
    why: "{readyReplicas} of 3 are ready."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1}}}
    text: "You asked for one pod. Ask for three: `kubectl scale deployment web --replicas=3`{run}"
  - {after: 60s, text: "`kubectl create deployment web --image=nginx:1.27 --replicas=3`{run}"}
  solution: [kubectl create deployment web --image=nginx:1.27 --replicas=3]
  wrong:
  - {run: kubectl create deployment web --image=nginx:1.27, hint: You asked for one pod}
- name: scheduler
  text: |
    # Take the scheduler away

    The **scheduler** picks a node for each new pod. Unplug it, then ask for two more pods:

    - `Unplug kube-scheduler`{do}
    - `kubectl scale deployment web --replicas=5`{run}

    The new pods exist, but they have no node. They are **Pending**: they wait.
  checks:
  - part: {name: kube-scheduler, is: stopped}
    text: The scheduler is unplugged
    why: It still runs.
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: web}}
      status: {phase: Pending}
    atLeast: 2
    hold: 5s
    text: Two new pods wait for a node
    why: "{count} of 2 wait."
  - request: {get: "http://web/", from: app=client, times: 3}
    keep: true
    text: The old pods answer
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 5}}}
    text: The scheduler was still there and found a node for each pod. Unplug it, then ask for two pods more.
  - {after: 60s, text: "First `Unplug kube-scheduler`{do}, then `kubectl scale deployment web --replicas=5`{run}"}
  solution:
  - {fail: {component: kube-scheduler}}
  - kubectl scale deployment web --replicas=5
  wrong:
  - {run: kubectl scale deployment web --replicas=5, hint: The scheduler was still there}
  quiz:
    ask: What do the three old pods do without the scheduler?
    options:
    - They stop.
    - They go on and answer requests.
    - They move to another node.
    answer: 1
- name: scheduler-back
  text: |
    # Plug it in again

    - `Plug in kube-scheduler`{do}

    You do not have to ask for the pods again. The cluster keeps what you want. The scheduler reads it when it starts,
    and finds the pods that wait.
  checks:
  - part: {name: kube-scheduler, is: running}
    text: The scheduler runs
    why: It is still unplugged.
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: web}}
      status: {phase: Pending}
    atLeast: 0
    atMost: 0
    hold: 2s
    text: No pod waits any more
    why: "{count} still wait."
  hints:
  - {after: 45s, text: "`Plug in kube-scheduler`{do}"}
  solution: [{mend: {component: kube-scheduler}}]
- name: controllers
  text: |
    # Take the controller manager away

    The **controller manager** compares what runs with what you want. If a pod is missing, it makes a new one. Unplug
    it, then delete the pods of web:

    - `Unplug kube-controller-manager`{do}
    - `kubectl delete pod -l app=web --wait=false`{run}

    This time nobody replaces them.
  checks:
  - part: {name: kube-controller-manager, is: stopped}
    text: The controller manager is unplugged
    why: It still runs.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}}
    atLeast: 0
    atMost: 4
    hold: 10s
    text: Pods are missing, and nobody makes new ones
    why: "All {count} pods are there."
  hints:
  - when: {history: {event: Added, kind: Pod, selector: app=web}}
    text: The controller manager was still there and made new pods. Unplug it, then delete the pods.
  - {after: 60s, text: "First `Unplug kube-controller-manager`{do}, then `kubectl delete pod -l app=web --wait=false`{run}"}
  solution:
  - {fail: {component: kube-controller-manager}}
  - kubectl delete pod -l app=web --wait=false
  wrong:
  - {run: kubectl delete pod -l app=web --wait=false, hint: The controller manager was still there}
- name: controllers-back
  text: |
    # Let it catch up

    Your wish for five pods is still there. Only the part that acts on it is gone.

    - `Plug in kube-controller-manager`{do}
  checks:
  - part: {name: kube-controller-manager, is: running}
    text: The controller manager runs
    why: It is still unplugged.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, status: {phase: Running}}
    atLeast: 5
    hold: 2s
    text: Five pods of web run
    why: "{count} of 5 run."
  hints:
  - {after: 45s, text: "`Plug in kube-controller-manager`{do}"}
  solution: [{mend: {component: kube-controller-manager}}]
- name: api-server
  text: |
    # Take the API server away

    Everybody talks to the **API server**: you, the scheduler, the nodes. It keeps what it is told in a store called
    **etcd**.

    - `Unplug kube-apiserver`{do}
    - `kubectl get pods`{run}

    Nobody answers you. Now look at the client in the diagram.
  checks:
  - part: {name: kube-apiserver, is: stopped}
    text: The API server is unplugged
    why: It still runs.
  - request: {get: "http://web/", from: app=client, times: 3}
    keep: true
    text: The client still reaches web
  hints:
  - {after: 60s, text: "First `Unplug kube-apiserver`{do}, then `kubectl get pods`{run}"}
  solution:
  - {fail: {component: kube-apiserver}}
  - kubectl get pods
  quiz:
    ask: What can nobody do while the API server is away?
    options:
    - Nobody can reach the pods that run.
    - Nobody can change what the cluster shall run.
    - No node can keep its containers running.
    answer: 1
- name: api-server-back
  text: |
    # Give new orders

    - `Plug in kube-apiserver`{do}
    - `kubectl scale deployment web --replicas=2`{run}

    Nothing was lost: what etcd keeps is on a disk.
  checks:
  - part: {name: kube-apiserver, is: running}
    text: The API server runs
    why: It is still unplugged.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {replicas: 2}
      status: {replicas: 2, readyReplicas: 2}
    hold: 2s
    text: Two pods of web are left
    why: "{spec.replicas} are asked for, {status.replicas} are there."
  hints:
  - {after: 60s, text: "First `Plug in kube-apiserver`{do}, then `kubectl scale deployment web --replicas=2`{run}"}
  solution:
  - {mend: {component: kube-apiserver}}
  - kubectl scale deployment web --replicas=2
next: "Take a whole node away: `Switch off node-1`{do}. Its pods are made again elsewhere, but only after five minutes."
