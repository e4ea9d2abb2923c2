apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: kubelet
  title: The kubelet
  minutes: 9
  concepts: [kubelet, Container, Probe]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 9
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: web
    labels: {app: web}
  spec:
    terminationGracePeriodSeconds: 2
    nodeSelector: {kubernetes.io/hostname: node-2}
    containers:
    - name: nginx
      image: nginx:1.27
      readinessProbe:
        exec: {command: [test, "!", -e, /tmp/busy]}
        periodSeconds: 2
        failureThreshold: 1
      livenessProbe:
        exec: {command: [test, "!", -e, /tmp/stuck]}
        periodSeconds: 5
        failureThreshold: 2
  ---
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
    nodeSelector: {kubernetes.io/hostname: node-1}
    containers:
    - name: client
      image: busybox:1.36
      command: [sh, -c, "while true; do wget -q -O /dev/null http://web/; sleep 1; done"]
view: {diagram: cluster}
steps:
- name: restart
  text: |
    # End the program

    On each node works a **kubelet**. It reads which pods belong to its node and starts their containers. A container is
    a program with the files that it needs.

    End the program in the pod web:

    - `kubectl exec web -- kill 1`{run}

    A kubelet sees it and starts the container again. It is the same pod, with the same name, on the same node.
  predict: {ask: "Whose kubelet will do that? Select one.", pick: part, answer: node-2}
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      status: {containerStatuses: [{name: nginx, restartCount: 0}]}
    atLeast: 0
    atMost: 0
    hold: 1s
    text: The container was started again
    why: It still runs for the first time.
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web}, status: {containerStatuses: [{name: nginx, ready: true}]}}
    keep: true
    text: The pod is ready
    why: It is not ready yet.
  hints:
  - {after: 60s, text: "`kubectl exec web -- kill 1`{run}"}
  solution: [kubectl exec web -- kill 1]
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: web}}, atLeast: 0, atMost: 0}
    text: The pod itself is gone. A kubelet starts containers again, but it makes no pods.
  wrong:
  - {run: kubectl delete pod web, failed: true}
- name: busy
  text: |
    # Let it say: not now

    The kubelet asks each container two questions, again and again. They are called **probes**.

    The readiness probe asks: **can you take requests now?** Here it looks whether a file is there. Make that file:

    - `kubectl exec web -- touch /tmp/busy`{run}

    The pod goes on running. It only gets no requests from its Service.
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      status: {phase: Running, containerStatuses: [{name: nginx, ready: false}]}
    hold: 10s
    text: The pod runs, but is not ready
    why: It is ready.
  hints:
  - {after: 60s, text: "`kubectl exec web -- touch /tmp/busy`{run}"}
  solution: [kubectl exec web -- touch /tmp/busy]
- name: ready
  text: |
    # Let it take requests again

    Nobody restarted the container: it is busy, not broken. Take the file away:

    - `kubectl exec web -- rm /tmp/busy`{run}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web}, status: {containerStatuses: [{name: nginx, ready: true}]}}
    hold: 2s
    text: The pod is ready
    why: The file /tmp/busy is still there.
  - request: {get: "http://web/", from: app=client}
    text: The client reaches it
    why: The client reaches nobody.
  hints:
  - {after: 60s, text: "`kubectl exec web -- rm /tmp/busy`{run}"}
  solution: [kubectl exec web -- rm /tmp/busy]
- name: stuck
  text: |
    # Let it hang

    The liveness probe asks: **do you still work at all?** If the answer is no several times, the kubelet ends the
    container and starts a new one.

    - `kubectl exec web -- touch /tmp/stuck`{run}

    Wait some seconds. Then look for the file:

    - `kubectl exec web -- ls /tmp`{run}

    A new container begins with the files of its image. What the old one wrote is lost.
  checks:
  - script: test "$(kubectl get pod web -o jsonpath='{.status.containerStatuses[0].restartCount}')" -gt 1
    text: The kubelet started a new container
    why: The old one still says that it works.
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web}, status: {containerStatuses: [{name: nginx, ready: true}]}}
    hold: 5s
    keep: true
    text: The pod is ready
    why: It is not ready yet. After several restarts the kubelet waits before the next.
  hints:
  - {after: 60s, text: "`kubectl exec web -- touch /tmp/stuck`{run}"}
  solution: [kubectl exec web -- touch /tmp/stuck]
  quiz:
    ask: A shop is slow while it loads its goods. Which probe shall say no?
    options:
    - The readiness probe shall, so that it gets no requests for a while.
    - The liveness probe shall, so that it is started again.
    - Both shall, to be safe.
    answer: 0
- name: silent
  text: |
    # Silence a kubelet

    The kubelet also reports every few seconds that its node is well. Take it away and wait:

    - `Unplug kubelet of node-2`{do}
    - `kubectl get nodes --watch`{run}

    After 50 seconds without a word the node counts as **NotReady**. Its containers go on. Only after five minutes more
    are its pods given up.
  checks:
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-2}, status: {conditions: [{type: Ready, status: Unknown}]}}
    text: node-2 is not ready
    why: The cluster has heard from it a moment ago.
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web, deletionTimestamp: null}}
    keep: true
    text: The pod web is still there
    why: It has been given up.
  hints:
  - when: {part: {name: kubelet, node: node-2, is: stopped}}
    text: The kubelet is silent. Now wait, or let time pass faster.
  - {after: 60s, text: "`Unplug kubelet of node-2`{do}"}
  solution: [{fail: {component: kubelet, node: node-2}}]
- name: back
  text: |
    # Let it speak again

    - `Plug in kubelet of node-2`{do}

    It finds its containers as it left them, and starts none of them anew.
  checks:
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-2}, status: {conditions: [{type: Ready, status: "True"}]}}
    hold: 2s
    text: node-2 is ready
    why: It is still silent.
  hints:
  - {after: 45s, text: "`Plug in kubelet of node-2`{do}"}
  solution: [{mend: {component: kubelet, node: node-2}}]
next: "Open the diagram **Pod**. It draws each start of a container, and what the probes say."
