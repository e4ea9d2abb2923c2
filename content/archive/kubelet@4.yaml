apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: kubelet
  title: "The kubelet: restarts, probes and static Pods"
  minutes: 20
  concepts: [kubelet, Container runtime, Probe, Lease, Static Pod]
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
glossary:
  kubelet: The agent on each node that runs the Pods assigned to that node and reports their status.
  container runtime: The software that pulls images and runs containers, such as containerd or CRI-O.
  readiness probe: A check that decides whether a Pod receives traffic from its Services.
  liveness probe: A check whose repeated failure makes the kubelet restart the container.
  Lease: A small API object that the kubelet renews as its node's heartbeat.
  static Pod: A Pod that the kubelet runs from a file on its node, without needing the API server.
files:
  api.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: api
    spec:
      selector:
        matchLabels: {app: api}
      template:
        metadata:
          labels: {app: api}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: nginx
            image: nginx:1.27
            ports:
            - {name: http, containerPort: 80}
            livenessProbe:
              httpGet: {path: /, port: 8080}
              periodSeconds: 3
  status.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: status
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
steps:
- name: restart
  text: |
    # Restart a container

    The control plane only writes objects. On each node, the **kubelet** turns the Pods assigned to it into containers:
    isolated processes started from an image.

    The kubelet calls the **container runtime** through CRI, the Container Runtime Interface. The runtime has a CNI plugin
    set up the Pod's network, pulls the image, and starts the process. CSI drivers mount any persistent volumes.

    Terminate the main process of the `web` Pod, then read the RESTARTS column:

    - `kubectl exec web -- sh -c 'kill 1'`{run}
    - `kubectl get pod web -o wide`{run}

    The default `restartPolicy` is `Always`, so the kubelet starts a new container. The Pod keeps its name, IP address
    and node.
  predict: {ask: "Which node's kubelet will restart the container?", pick: part, answer: node-2}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web}, status: {containerStatuses: [{name: nginx, restartCount: 0}]}}
    atLeast: 0
    atMost: 0
    hold: 1s
    text: The container was restarted
    why: Its restart count is still 0.
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web}, status: {containerStatuses: [{name: nginx, ready: true}]}}
    keep: true
    text: The web Pod is ready
    why: The Pod isn't ready yet.
  hints:
  - {after: 60s, text: "Process 1 is the container's main process. When it exits, the container ends."}
  solution: ["kubectl exec web -- sh -c 'kill 1'"]
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: web}}, atLeast: 0, atMost: 0}
    text: The Pod itself was deleted. The kubelet restarts containers, but replacing a Pod takes a controller.
  wrong:
  - {run: kubectl delete pod web, failed: true}
- name: busy
  view: {diagram: inside-kubelet, focus: pod/web}
  text: |
    # Fail a readiness probe

    A process can be running and still not work. To detect that, the kubelet runs probes, but only those that the
    manifest defines. This is the `web` Pod:

    ```yaml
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
        readinessProbe: # (1)
          exec: {command: [test, "!", -e, /tmp/busy]}
          periodSeconds: 2
          failureThreshold: 1
        livenessProbe: # (2)
          exec: {command: [test, "!", -e, /tmp/stuck]}
          periodSeconds: 5
          failureThreshold: 2
    ```

    1. The **readiness probe** decides whether the Pod gets traffic. This one fails while `/tmp/busy` exists.
    2. The **liveness probe** decides whether to restart the container. This one fails while `/tmp/stuck` exists.

    A third type, the **startup probe**, holds off the other two until a slow application has started.

    The diagram shows each probe's latest results. Make the readiness probe fail, then compare READY, STATUS and RESTARTS:

    - `kubectl exec web -- touch /tmp/busy`{run}
    - `kubectl get pod web`{run}
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      status: {phase: Running, containerStatuses: [{name: nginx, ready: false}]}
    hold: 10s
    text: The Pod is running but not ready
    why: The Pod is still ready.
  hints:
  - {after: 60s, text: "Once the file exists, the Pod gets Unhealthy events: `kubectl events --for pod/web`{run}"}
  solution: [kubectl exec web -- touch /tmp/busy]
- name: stuck
  view: {diagram: inside-kubelet, focus: pod/web}
  text: |
    # Fail a liveness probe

    A failing readiness probe never causes a restart, so the Pod would stay like this. Now fail the liveness probe, too:

    - `kubectl exec web -- touch /tmp/stuck`{run}

    After two failures, about ten seconds, the kubelet kills the container. Read the events. When the Pod is ready again,
    look for your two files:

    - `kubectl events --for pod/web`{run}
    - `kubectl exec web -- ls /tmp`{run}

    Both are gone, because a new container starts with a fresh copy of its image's files.
  checks:
  - script: test "$(kubectl get pod web -o jsonpath='{.status.containerStatuses[0].restartCount}')" -gt 1
    text: The kubelet restarted the container again
    why: The liveness probe hasn't caused a restart yet.
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web}, status: {containerStatuses: [{name: nginx, ready: true}]}}
    hold: 5s
    text: The web Pod is ready
    why: The Pod isn't ready yet. The kubelet backs off between repeated restarts.
  hints:
  - {after: 60s, text: "After you create the file, wait for two probe periods and the restart backoff."}
  solution: [kubectl exec web -- touch /tmp/stuck]
  quiz:
    ask: An application can't serve requests for a minute while it reloads its catalog. Which probe should fail?
    options:
    - The readiness probe, to pause its traffic
    - The liveness probe, to get a fresh container
    - The startup probe, to give it more time
    answer: 0
    explain:
    - The Pod gets no new requests until it's ready again, and it keeps its progress.
    - A restart would throw away the work and start the load again.
    - A startup probe stops running after its first success.
- name: diagnose
  hideDiagnosis: true
  text: |
    # Diagnose: a healthy container keeps restarting

    This application runs fine on a laptop. In the cluster, it restarts every few seconds and ends up in CrashLoopBackOff:

    - `kubectl apply -f api.yaml`{run}
    - `kubectl get pods -l app=api --watch`{run}

    Find out what stops the container, and fix the Deployment. The kubelet must still restart the container if it
    really hangs.
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: api}}
      spec: {containers: [{livenessProbe: {successThreshold: 1}}]}
      status: {containerStatuses: [{ready: true, restartCount: 0}]}
    hold: 40s
    text: A health-checked api Pod runs for 40 seconds without a restart
    why: No api Pod has passed its health checks for that long.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api}
      spec:
        template:
          spec:
            containers:
            - livenessProbe:
                $anyOf: [{httpGet: {port: 80}}, {tcpSocket: {port: 80}}, {exec: {$command: {$matches: "curl|wget|nc "}}}]
    text: The Deployment's probe tests the application
    why: The probe is missing, or doesn't connect to the application.
  hints:
  - {after: 60s, text: "Does the process crash, or is it killed? Read the events: `kubectl events | grep api-`{run}"}
  - {after: 150s, text: "Compare the port in `livenessProbe.httpGet` with the port that nginx listens on."}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: api}, spec: {template: {spec: {containers: [{livenessProbe: null}]}}}}}
    text: Without a liveness probe, the kubelet can't detect a hang. Correct the probe instead of removing it.
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: api
      spec:
        selector:
          matchLabels: {app: api}
        template:
          metadata:
            labels: {app: api}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: nginx
              image: nginx:1.27
              ports:
              - {name: http, containerPort: 80}
              livenessProbe:
                httpGet: {path: /, port: http}
                periodSeconds: 3
  alternatives:
  - ["sed 's/httpGet.*/tcpSocket: {port: 80}/' api.yaml | kubectl apply -f -"]
  wrong:
  - {run: "sed -e /livenessProbe/d -e /httpGet/d -e /periodSeconds/d api.yaml | kubectl apply -f -", hint: Without a liveness probe}
- name: silent
  view: {diagram: inside-kubelet, focus: pod/web}
  text: |
    # Stop a kubelet

    Every ten seconds, the kubelet renews a **Lease** in the `kube-node-lease` namespace as its node's heartbeat. Stop the
    kubelet's process on the node that runs `web`:

    - `Unplug kubelet on node-2`{do}
    - `kubectl get nodes --watch`{run}

    After 50 seconds without a heartbeat, the node is NotReady. Its containers keep running, but the control plane can't
    know that. It marks the node's Pods not ready, which takes them out of their Services. Once the node is NotReady, try:

    - `kubectl exec client -- wget -qO- -T 2 http://web/`{run}

    By default, the Pods are evicted five minutes later. Move on before then.
  checks:
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-2}, status: {conditions: [{type: Ready, status: Unknown}]}}
    text: node-2 is NotReady
    why: Its last heartbeat is still recent.
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web, deletionTimestamp: null}}
    keep: true
    text: The web Pod hasn't been evicted
    why: The Pod was evicted. Click Reset step.
  hints:
  - when: {part: {name: kubelet, node: node-2, is: stopped}}
    text: "While you wait, note that `renewTime` no longer changes: `kubectl get lease node-2 -n kube-node-lease -o yaml`{run}"
  - {after: 60s, text: "The 50 seconds start with the kubelet's last heartbeat, so stop it first."}
  solution: [{fail: {component: kubelet, node: node-2}}]
  quiz:
    ask: nginx is still running on node-2. Why does the client's request fail?
    options:
    - Service traffic has to pass through the kubelet.
    - The control plane has paused the node's containers.
    - The web Service no longer has any ready endpoints.
    answer: 2
    explain:
    - The kubelet isn't in the path of traffic, which is why requests succeeded until the node was NotReady.
    - Without the kubelet, the control plane can't do anything to a node's containers.
    - The only web Pod was marked not ready, so kube-proxy rejects the connection.
- name: back
  view: {diagram: inside-kubelet, focus: pod/web}
  text: |
    # Start the kubelet again

    - `Plug in kubelet on node-2`{do}
    - `kubectl get pods -o wide`{run}

    The restart counts haven't changed. The kubelet asks the container runtime what's running and takes over from there.
    On a real node, you'd run `systemctl start kubelet` and read its logs with `journalctl -u kubelet`.
  checks:
  - expect: {apiVersion: v1, kind: Node, metadata: {name: node-2}, status: {conditions: [{type: Ready, status: "True"}]}}
    hold: 2s
    text: node-2 is Ready
    why: The kubelet hasn't reported yet.
  hints:
  - {after: 45s, text: "The node is Ready as soon as its kubelet reports its status again."}
  solution: [{mend: {component: kubelet, node: node-2}}]
- name: static
  view: {diagram: inside-kubelet}
  text: |
    # Run a static Pod

    The kubelet has a second source of Pods: a directory on its node, usually `/etc/kubernetes/manifests`. Each manifest
    there becomes a **static Pod**, with no scheduler or controller involved. That's how kubeadm starts the API server.

    `kubectl debug node` starts a Pod with the node's filesystem at `/host`. Use it to copy a manifest to node-1:

    - `cat status.yaml`{run}
    - `kubectl debug node/node-1 -it --image=busybox:1.36 -- sh -c "echo '$(cat status.yaml)' > /host/etc/kubernetes/manifests/status.yaml"`{run}
    - `kubectl get pods`{run}

    `status-node-1` is a **mirror Pod**: a read-only copy that the kubelet creates so that you can see the static Pod.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: status-node-1}, status: {phase: Running}}
    text: A static Pod runs on node-1
    why: There is no running Pod named status-node-1.
  hints:
  - {after: 60s, text: "Don't apply this manifest. The file has to be in the kubelet's directory on the node."}
  solution:
  - |-
    kubectl debug node/node-1 -it --image=busybox:1.36 -- sh -c "echo '$(cat status.yaml)' > /host/etc/kubernetes/manifests/status.yaml"
  accepted:
  - {change: change action 1 --image=*, reason: Any image with a shell can write the file.}
- name: remove
  text: |
    # Your turn: remove the static Pod

    Get rid of `status-node-1` so that it doesn't come back. Leave the kubelet running.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: status-node-1}}
    atLeast: 0
    atMost: 0
    hold: 15s
    text: The static Pod is gone and stays gone
    why: The Pod still exists.
  - part: {name: kubelet, node: node-1, is: running}
    keep: true
    text: The kubelet on node-1 is running
    why: The kubelet is stopped.
  hints:
  - {after: 60s, text: "Where does the kubelet get this Pod's desired state from?"}
  - {after: 120s, text: "Use `kubectl debug` as in the last step, with a command that removes the file under `/host`."}
  - when: {history: {event: Added, kind: Pod, name: status-node-1}}
    text: You deleted only the mirror Pod. The container kept running, and the kubelet recreated the mirror.
  solution: [kubectl debug node/node-1 -it --image=busybox:1.36 -- rm /host/etc/kubernetes/manifests/status.yaml]
  alternatives:
  - [kubectl debug node/node-1 -it --image=busybox:1.36 -- mv /host/etc/kubernetes/manifests/status.yaml /host/tmp/]
  wrong:
  - {run: kubectl delete pod status-node-1, hint: You deleted only the mirror}
next: |
  # Recap

  - The **kubelet** runs its node's Pods through the **container runtime**, and restarts containers according to
    `restartPolicy`.
  - A failing **readiness probe** stops traffic. A failing **liveness probe** restarts the container. There are no probes
    by default.
  - Without heartbeats, a node is NotReady after 50 seconds and its Pods stop getting traffic. They're evicted five
    minutes later.
  - A **static Pod** is defined by a file on the node. To change or remove it, change or remove the file.

  To practice installing or upgrading a kubelet, or joining a node with kubeadm, you need a real cluster.

  In the Kubernetes documentation:

  - [Pod Lifecycle](https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/)
  - [Nodes](https://kubernetes.io/docs/concepts/architecture/nodes/)
  - [Create static Pods](https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/)
