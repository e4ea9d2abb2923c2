apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: kubelet, title: kubelet}
cluster: {nodes: 2, provider: none, addons: []}
view: {diagram: inside-kubelet, focus: node/node-1}
files:
  web.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      nodeSelector:
        kubernetes.io/hostname: node-1
      containers:
      - name: nginx
        image: nginx:1.27
        readinessProbe:
          httpGet:
            path: /
            port: 80
          periodSeconds: 2
      restartPolicy: Always
scene:
  group: Node components
  notes: |
    The kubelet is the agent on each node. It watches for Pods that are bound to its node, mounts
    their volumes, and has the container runtime pull the images and start the containers. Then it
    runs their probes and reports their status. The runtime, here containerd, is a separate process.
    The sandbox holds the Pod's network and IP address, so both outlast a container.

    When a container exits, the Pod's `restartPolicy` decides what happens. By default, the kubelet
    restarts the container in the same Pod. The scheduler and the controllers take no part in that. If
    the container keeps crashing, the kubelet waits longer each time, which you see as CrashLoopBackOff.

    The kubelet renews a Lease as its heartbeat, by default every 10 seconds. With the default timeouts,
    the node controller marks the node NotReady after 50 seconds without one. Services then stop routing
    to its Pods, and five minutes later the Pods are evicted.
  question: What happens to nginx if the kubelet stops?
  answer: The container runtime keeps nginx running, but nothing probes or restarts it. The node becomes NotReady.
  choices:
  - {text: It stops too, why: "The container runtime runs the containers, and it's a separate process."}
  - {text: It moves to another node, why: "A Pod never moves. A controller could replace it, but this Pod has none."}
  - {text: It keeps running, right: true, why: "The runtime keeps nginx running, but nothing would restart it after a crash."}
  docs: https://kubernetes.io/docs/concepts/architecture/#kubelet
  chapter:
    title: The kubelet
    summary: >-
      On each node, the kubelet turns Pods into running containers, restarts them and reports how they're doing.
    intro: >-
      Controllers create Pods, and the scheduler assigns them to nodes, but all of that only edits records in a
      database. At some point, a real process has to start on a real machine.
    lesson: kubelet
    task:
      text: >-
        The kubelet is running, and nginx has just started. Make the kubelet restart it twice, and compare how long
        the two restarts take.
      from: "2/3"
      hint: >-
        Press **Crash**, wait until nginx is running, and press it again.
      checks:
      - expect: {kind: Pod, metadata: {name: web}, status: {containerStatuses: [{restartCount: {$atLeast: 2}}]}}
      hints:
      - when: {component: {name: kubelet, node: node-1, is: stopped}}
        text: >-
          Stopping the kubelet doesn't stop its containers, and a stopped kubelet restarts nothing. Plug it in again.
      - when: {expect: {kind: Pod, metadata: {name: web}, status: {containerStatuses: [{restartCount: 1, state: {running: {$not: null}}}]}}}
        text: >-
          The kubelet has restarted nginx once. Crash it again, and count the seconds.
      - when: {expect: {kind: Pod, metadata: {name: web}, status: {containerStatuses: [{restartCount: 1}]}}}
        text: >-
          nginx has exited for the second time, and the kubelet hasn't started it again yet.
      success: >-
        The kubelet restarts a container at once after its first crash, but waits about 10 seconds after the second. By
        default, that delay doubles with each crash, up to five minutes, and is forgotten after ten minutes without one.
        A container that is waiting it out shows **CrashLoopBackOff**.
      solution:
      - {fail: {pod: default/web}}
      - {fail: {pod: default/web}}
      wrong:
      - run:
        - {fail: {component: kubelet, node: node-1}}
        reply: Stopping the kubelet
      - run:
        - {fail: {pod: default/web}}
        reply: The kubelet has restarted nginx once
  steps:
  - name: Watch
    text: Each node's kubelet watches for Pods that are assigned to that node.
    stages:
    - text: The API server only records [which Pods a node should run](part/kubelet/node-1#assigned). It starts no containers.
      show: [all]
      hide: [part/kubelet/node-1#sync, lease/*]
    - text: Each node's [kubelet](part/kubelet/node-1#sync) watches for [Pods assigned to its node](part/kubelet/node-1#assigned), and starts their containers.
      passage: >-
        That's the job of the [**kubelet**](part/kubelet/node-1#sync), an agent that runs on every node. It watches
        the API server, which holds the cluster's records, for
        [Pods assigned to its node](part/kubelet/node-1#assigned). So far, `node-1` has none.
      point: "'watch' | 'has no Pods'"
      checks:
      - component: {name: kubelet, node: node-1, is: running}
      - component: {name: kubelet, node: node-2, is: running}
  - name: Start
    text: The kubelet tells the runtime to pull the image and start the container.
    stages:
    - text: This Pod asks for [node-1]('hostname'), and for one container from the [nginx image]('image:').
      manifest: {file: web.yaml, lines: "7, 10"}
    - text: The kubelet sees the [new Pod](pod/default/web), and has the [container runtime](box 'containerd') download its image.
      passage: >-
        You create a [Pod](pod/default/web) for the web server nginx. The kubelet prepares its volumes,
        then calls the [**container runtime**](box 'containerd'), the program that runs containers, here containerd.
        The runtime sets up a **sandbox**, which holds the Pod's network and IP address, and pulls (downloads) the
        image.
      show: [part/kubelet/node-1#assigned, part/kubelet/node-1#sync]
      point: "part/kubelet/node-1#sync 'pull'"
      timeline:
      - {at: 500ms, run: kubectl apply -f web.yaml}
      duration: 1800ms
      pause: true
      checks:
      - expect: {kind: Event, reason: Pulling, source: {component: kubelet}, involvedObject: {name: web}}
      - expect: {kind: Pod, metadata: {name: web}, spec: {nodeName: node-1}, status: {phase: Pending}}
    - text: The [runtime](box 'containerd') starts [nginx](container/default/web/nginx), and the kubelet reports the Pod's [status](part/kubelet/node-1#status).
      passage: >-
        The [runtime](box 'containerd') starts [nginx](container/default/web/nginx), and the kubelet begins the Pod's
        readiness probe, a health check that requests a page every two seconds. It reports the Pod's
        [status](part/kubelet/node-1#status) to the API server. What you see in `kubectl get pods` is the latest of
        these reports.
      show: [part/kubelet/node-1#sync, pod/default/web]
      point: "part/kubelet/node-1#status 'Running'"
      duration: 4200ms
      checks:
      - expect: {kind: Event, reason: Pulled, source: {component: kubelet}, involvedObject: {name: web}}
      - expect: {kind: Pod, metadata: {name: web}, status: {podIP: 10.244.0.2, containerStatuses: [{ready: true}]}}
  - name: Crash
    text: The process in the container is killed, so the container exits.
    stages:
    - text: The nginx process is killed, so its [container](container/default/web/nginx) exits.
      passage: >-
        Now you kill the nginx process, as a crash would. A [container](container/default/web/nginx) lasts only as long
        as its main process, so it exits with an error. The sandbox is untouched, and so is the `token` volume, which
        holds the Pod's credentials for the API server.
      show: [part/kubelet/node-1#sync, pod/default/web]
      point: "container/default/web/nginx 'Error'"
      timeline:
      - {at: 1s, fail: {pod: default/web, container: nginx}}
      duration: 1050ms
      pause: true
      checks:
      - script: ssh node-1 sudo crictl ps -a | grep -q 'Exited.*nginx'
  - name: Restart
    text: The kubelet restarts the container in the same Pod, with the same IP.
    stages:
    - text: The [container](container/default/web/nginx) has exited, but its [Pod](part/kubelet/node-1#sandbox) remains, with the default [restart policy]('restartPolicy'), Always.
      show: [part/kubelet/node-1#sync, pod/default/web]
      manifest: {file: web.yaml, lines: "5, 16"}
      pause: true
      checks:
      - expect: {kind: Pod, metadata: {name: web}, spec: {restartPolicy: Always}, status: {podIP: 10.244.0.2}}
    - text: The [kubelet](part/kubelet/node-1#sync) restarts the [container](container/default/web/nginx) in the same Pod, with the same [IP address](part/kubelet/node-1#sandbox).
      passage: >-
        The Pod's `restartPolicy` is `Always`, the default, so the [kubelet](part/kubelet/node-1#sync) has a fresh
        [container](container/default/web/nginx) started in the same sandbox. The Pod keeps its name and
        [IP address](part/kubelet/node-1#sandbox), and counts one restart. Neither the scheduler nor a controller was
        involved.
      show: [pod/default/web]
      point: "container/default/web/nginx '1 restart'"
      duration: 4s
      checks:
      - expect:
          kind: Pod
          metadata: {name: web, $original: true}
          status: {podIP: 10.244.0.2, containerStatuses: [{ready: true, restartCount: 1}]}
    - prediction: ask
      text: What happens to [nginx](container/default/web/nginx) if the [kubelet](part/kubelet/node-1#sync) stops?
      show: [box 'containerd']
  - name: Stopped
    failure: true
    text: Without its kubelet, the node becomes NotReady, but nginx keeps running.
    stages:
    - text: The [kubelet](part/kubelet/node-1#sync) stops, and so does the [heartbeat](lease/*) that it sent every 10 seconds.
      passage: >-
        You log in to the node, and stop the [kubelet](part/kubelet/node-1#sync) itself. Until now, it sent a
        [**heartbeat**](lease/*) every 10 seconds, by updating a small object called a **Lease**. That's how the rest
        of the cluster knew that the node was alive.
      show: [box 'containerd', pod/default/web]
      timeline:
      - {at: 500ms, run: ssh node-1 sudo systemctl stop kubelet}
      duration: 3s
      checks:
      - component: {name: kubelet, node: node-1, is: stopped}
    - text: After 50 seconds without a [heartbeat](lease/*), the control plane marks the node NotReady.
      passage: >-
        After 50 seconds without a [heartbeat](lease/*), a controller marks the node **NotReady**, and its Pods as not
        ready. Services stop sending them new connections. From a distance, a stopped kubelet looks just like a dead
        machine.
      show: [part/kubelet/node-1#sync, pod/default/web]
      point: lease/* 'NotReady'
      skip: [{from: 500ms, to: 52s}]
      duration: 53s
      checks:
      - component: {name: kubelet, node: node-1, is: stopped}
      - script: kubectl get node node-1 | grep -q NotReady
      - script: ssh node-1 sudo crictl ps | grep -q 'Running.*nginx'
    - prediction: answer
      text: The [runtime](box 'containerd') keeps [nginx](container/default/web/nginx) running, but nothing would restart it after a crash.
      passage: >-
        Yet [nginx](container/default/web/nginx) is still running, because the [runtime](box 'containerd') is a separate
        process. That lets you quickly restart a kubelet without interrupting your applications. But while it's away,
        nothing probes the containers or restarts one that crashes.
      show: [part/kubelet/node-1#sync, lease/*]
      point: "container/default/web/nginx 'Running'"
