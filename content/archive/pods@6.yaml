apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: pods
  title: Pods and their containers
  minutes: 18
  concepts: [Pod, Init container, Sidecar, emptyDir]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 12
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: shop
    labels: {app: shop}
  spec:
    terminationGracePeriodSeconds: 2
    initContainers:
    - name: wait-for-db
      image: busybox:1.36
      command: [sh, -c, "until nslookup db.default.svc.cluster.local; do sleep 2; done"]
    - name: log-shipper
      image: busybox:1.36
      restartPolicy: Always
      command: [sh, -c, "trap exit TERM; while true; do cat /logs/* 2>/dev/null; sleep 2; done"]
      volumeMounts:
      - {name: logs, mountPath: /logs}
    containers:
    - name: web
      image: busybox:1.36
      command:
      - sh
      - -c
      - |
        nslookup mail.default.svc.cluster.local >/dev/null || { echo "cannot find the Service mail"; exit 1; }
        echo "the shop is open" > /logs/shop
        exec sleep 100000
      volumeMounts:
      - {name: logs, mountPath: /logs}
    volumes:
    - name: logs
      emptyDir: {}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: cart
  spec:
    selector:
      matchLabels: {app: cart}
    template:
      metadata:
        labels: {app: cart}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
files:
  shop.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: shop
    spec:
      terminationGracePeriodSeconds: 2
      initContainers:
      - name: render
        image: busybox:1.36
        command: [sh, -c, "mkdir -p /scratch; echo We are open > /scratch/index.html"]
      containers:
      - name: nginx
        image: nginx:1.27
  docs.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: docs
    spec:
      terminationGracePeriodSeconds: 2
      initContainers:
      - name: monitor
        image: busybox:1.36
        command:
        - sh
        - -c
        - |
          while true; do
            wget -qO /dev/null http://localhost/ && echo "nginx is up"
            sleep 5
          done
      containers:
      - name: nginx
        image: nginx:1.27
glossary:
  Pod: A group of one or more containers that run on one node and share an IP address and volumes.
  Init containers: Containers that run one at a time, each to completion, before the app containers start.
  App containers: The containers under spec.containers, which run your application.
  sidecar: An init container with restartPolicy Always, which keeps running beside the app containers.
  volume: A directory that a Pod provides and its containers can mount.
  emptyDir: A volume that starts empty and is deleted with its Pod.
  kubelet: The agent on each node that starts and restarts the containers of that node's Pods.
  CrashLoopBackOff: The status shown while the kubelet waits to restart a container that keeps exiting.
view: {diagram: pod, focus: pod/shop}
steps:
- name: init
  view: {diagram: inside-kubelet, focus: pod/shop}
  text: |
    # Init containers run first

    An application often needs setup before it starts, or a log shipper next to it. A **Pod** groups such containers on
    one node. This is an outline of the `shop` Pod's manifest, without its commands:

    ```yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: shop
    spec:
      initContainers: # (1)
      - name: wait-for-db
        image: busybox:1.36
      - name: log-shipper
        image: busybox:1.36
        restartPolicy: Always # (2)
        volumeMounts:
        - {name: logs, mountPath: /logs}
      containers: # (3)
      - name: web
        image: busybox:1.36
        volumeMounts:
        - {name: logs, mountPath: /logs}
      volumes: # (4)
      - name: logs
        emptyDir: {}
    ```

    1. **Init containers** run in order. Each must exit successfully before the next one starts.
    2. This field makes `log-shipper` an exception. You'll see why in step 3.
    3. **App containers** start after the init containers.
    4. A **volume** is a directory that containers can mount.

    The Pod is stuck at `Init:0/2`, because `wait-for-db` is waiting for a Service named `db`. A Service gives Pods a DNS
    name. Read the logs of `wait-for-db`, and then create the Service. `-c` chooses the container:

    - `kubectl get pod shop`{run}
    - `kubectl logs shop -c wait-for-db --tail=5`{run}
    - `kubectl create service clusterip db --tcp=5432`{run}

    The name is all that this lesson needs. No Pods are behind the Service, so **Details** will report that it has no endpoints.
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      status: {initContainerStatuses: [{name: wait-for-db, state: {terminated: {exitCode: 0}}}]}
    text: wait-for-db has completed
    why: The init container is still waiting for db.
  - expect: {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {type: ClusterIP, ports: [{port: 5432}]}}
    text: The ClusterIP Service db has port 5432
  hints:
  - {after: 60s, text: "NXDOMAIN in the logs means that the DNS name doesn't exist. The container exits shortly after you create the Service."}
  solution: [kubectl create service clusterip db --tcp=5432]
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: shop}}, atLeast: 0, atMost: 0}
    text: The shop Pod was deleted, and it has no controller to replace it.
  wrong:
  - {run: kubectl delete pod shop, failed: true}
- name: crash
  text: |
    # Diagnose a crash loop

    Now the app container, `web`, starts and exits right away. Watch the RESTARTS column:

    - `kubectl get pod shop`{run}

    The Pod's `restartPolicy` defaults to `Always`, so the **kubelet**, the agent on the node, restarts the container. By
    default, the delay between attempts doubles up to five minutes. Meanwhile the status is Error or
    **CrashLoopBackOff**. Both tell you that the container exited, but not why.

    Find out why and fix it, without deleting the Pod. If a container has already restarted, `kubectl logs` with `--previous`
    shows the output from before the restart.
  hideDiagnosis: true
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: shop, $original: true}
      status: {containerStatuses: [{name: web, ready: true}]}
    hold: 5s
    text: The web container keeps running
    why: The container is still exiting.
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: mail}}}
    text: The Service exists. The kubelet can wait up to five minutes before the next restart, so speed up the clock.
  - when: {history: {event: Deleted, kind: Service, name: db}}
    text: The db Service wasn't the problem. Read the logs of `web` to see which name it's looking for.
  - {after: 60s, text: "What did the application print before it exited? `kubectl logs shop -c web --previous`{run}"}
  - {after: 150s, text: "The application needs a Service named `mail`. Create it the way you created `db`, with any port."}
  solution: [kubectl create service clusterip mail --tcp=25]
  alternatives:
  - [kubectl expose pod shop --name=mail --port=587]
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: shop}}, atLeast: 0, atMost: 0}
    text: The shop Pod was deleted, and it has no controller to replace it.
  wrong:
  - {run: kubectl delete service db, hint: The db Service}
  - {run: kubectl delete pod shop, failed: true}
  quiz:
    ask: What did the kubelet do at each restart?
    options:
    - It started a new container in the same Pod.
    - It created a new Pod with a new IP address.
    - It ran all of the init containers again first.
    answer: 0
    explain:
    - The Pod keeps its name, node, IP address and volumes, and only its restart count goes up.
    - The kubelet restarts containers, but creating replacement Pods is a controller's job.
    - Init containers that have completed don't run again when an app container restarts.
- name: sidecar
  text: |
    # Sidecars keep running

    `log-shipper` is a **sidecar**: an init container with `restartPolicy: Always`. The kubelet starts it in order, but
    doesn't wait for it to exit, so it runs alongside the application.

    Containers in a Pod share a network namespace, so they have one IP address and reach each other on `localhost`. Each
    has its own file system, except for volumes that both mount. Here, `web` writes to an **emptyDir** volume and the sidecar reads it:

    - `kubectl logs shop -c log-shipper --tail=1`{run}

    Stop the sidecar's main process, and watch both containers in the diagram:

    - `kubectl exec shop -c log-shipper -- kill 1`{run}

    You can ignore the two Services under **Details**. They have no endpoints, but `shop` only looks up their names.
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      status: {initContainerStatuses: [{name: log-shipper, restartCount: 0}]}
    atLeast: 0
    atMost: 0
    hold: 2s
    text: The sidecar has restarted
    why: Its restart count is still 0.
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      status: {containerStatuses: [{name: web, ready: true}]}
    keep: true
    text: The web container is running
    why: The web container isn't ready.
  hints:
  - {after: 60s, text: "`kubectl exec` runs everything after `--` inside the container. A container stops when its process 1 exits."}
  solution: [kubectl exec shop -c log-shipper -- kill 1]
  quiz:
    ask: What happened to the web container when the sidecar exited?
    options:
    - It kept running without interruption.
    - It was restarted along with the sidecar.
    - It was paused until the sidecar was back.
    answer: 0
    explain:
    - By default, the kubelet restarts each container separately.
    - Only the container that exited is restarted, as the restart counts show.
    - The start order matters only while the Pod is initializing.
- name: delete
  text: |
    # Pods don't replace themselves

    The kubelet restarts containers, but it never recreates a deleted Pod. That takes a controller.

    There are two Pods in this namespace. Check which one has an owner, and make your prediction:

    - `kubectl describe pods | grep -E '^(Name|Controlled By):'`{run}

    Then delete both:

    - `kubectl delete pods --all`{run}
    - `kubectl get pods`{run}
  view: {diagram: namespace, focus: namespace/default}
  predict: {ask: "Which Pod won't be replaced?", pick: pod, answer: shop}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: shop}}
    atLeast: 0
    atMost: 0
    hold: 3s
    text: The unmanaged Pod is gone
    why: That Pod still exists.
  - history: {event: Added, kind: Pod, selector: app=cart}
    text: The managed Pod was replaced
    why: No replacement has been created yet.
  hints:
  - {after: 60s, text: "A Pod with no Controlled By line is unmanaged. That's why you normally run applications with a Deployment."}
  solution: [kubectl delete pods --all]
- name: write
  text: |
    # Your turn: share a volume

    Build a new `shop` Pod from the starter file: `nano shop.yaml`{run}

    Its init container writes a page to `/scratch/index.html`, and nginx serves whatever is in `/usr/share/nginx/html`. But the
    two containers don't share any files yet. Change the manifest so that nginx serves that page, and apply it.

    To test the Pod:

    - `kubectl exec shop -c nginx -- curl -s http://localhost/`{run}

    You can't add volumes to an existing Pod. For another attempt, use `kubectl replace --force -f shop.yaml`, which deletes
    and recreates it.
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      status: {phase: Running, initContainerStatuses: [{state: {terminated: {exitCode: 0}}}]}
    text: The shop Pod has initialized and is running
    why: No such Pod is running yet.
  - script: kubectl exec shop -c nginx -- curl -s http://localhost/ | grep -q "We are open"
    text: nginx serves the init container's page
    why: The response doesn't contain "We are open".
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      spec: {initContainers: [{volumeMounts: [{$volume: {projected: null}}]}]}
    text: The init container writes to a volume
    why: The init container doesn't mount a volume.
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: shop}, spec: {containers: [{name: nginx}]}, status: {phase: Running}}}
    after: 20s
    text: Do you still get the nginx welcome page? Both containers must mount the same volume, each at the path that it uses.
  - {after: 90s, text: "How did the first `shop` Pod share its logs? Look at `volumes` and `volumeMounts` in step 1."}
  - {after: 180s, text: "Declare one `emptyDir` under `spec.volumes`. Mount it at `/scratch` in `render` and at `/usr/share/nginx/html` in `nginx`."}
  solution:
  - kubectl delete pod shop --ignore-not-found
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: shop
      spec:
        terminationGracePeriodSeconds: 2
        initContainers:
        - name: render
          image: busybox:1.36
          command: [sh, -c, "mkdir -p /scratch; echo We are open > /scratch/index.html"]
          volumeMounts:
          - name: pages
            mountPath: /scratch
        containers:
        - name: nginx
          image: nginx:1.27
          volumeMounts:
          - name: pages
            mountPath: /usr/share/nginx/html
        volumes:
        - name: pages
          emptyDir: {}
  alternatives:
  - - kubectl apply -f shop.yaml
    - |
      cat > shop.yaml <<'END'
      apiVersion: v1
      kind: Pod
      metadata:
        name: shop
      spec:
        terminationGracePeriodSeconds: 2
        initContainers:
        - name: render
          image: busybox:1.36
          command: [sh, -c, "mkdir -p /scratch; echo We are open > /scratch/index.html"]
          volumeMounts: [{name: html, mountPath: /scratch}]
        containers:
        - name: nginx
          image: nginx:1.27
          volumeMounts: [{name: html, mountPath: /usr/share/nginx/html, readOnly: true}]
        volumes: [{name: html, emptyDir: {medium: Memory}}]
      END
    - kubectl replace --force -f shop.yaml
  wrong:
  - {run: kubectl apply -f shop.yaml, hint: Do you still get}
  quiz:
    ask: When is the data in an emptyDir volume lost?
    options:
    - When the container that wrote it exits
    - When any container in the Pod restarts
    - When the Pod is removed from its node
    answer: 2
    explain:
    - The init container has exited, and nginx still serves its page.
    - The volume belongs to the Pod, so it survives container restarts.
    - An emptyDir lasts as long as its Pod, so use a PersistentVolume for data that must outlive it.
- name: diagnose
  text: |
    # A Pod that never starts

    A colleague's `docs` Pod should run nginx, plus a `monitor` container that checks nginx every five seconds. Nothing
    crashes, but the Pod never becomes ready:

    - `kubectl apply -f docs.yaml`{run}
    - `kubectl get pod docs`{run}

    Find the cause, fix `docs.yaml`, and recreate the Pod. Both containers must keep running.
  hideDiagnosis: true
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: docs}, status: {conditions: [{type: Ready, status: "True"}]}}
    hold: 7s
    text: The docs Pod is ready
    why: The Pod doesn't exist or isn't ready.
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: docs}
      status:
        $anyOf:
        - {initContainerStatuses: [{name: monitor, state: {running: {$not: null}}}]}
        - {containerStatuses: {$atLeast: 2, $allOf: [[{name: monitor, ready: true}]]}}
    text: Both containers are running
    why: Fewer than two containers are running.
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: docs}, spec: {initContainers: null}}}
    text: The Pod has no init container now. Make sure that `monitor` still runs, because the team needs it.
  - {after: 60s, text: "What is the Pod waiting for at `Init:0/1`? Will that ever happen? `kubectl logs docs -c monitor --tail=3`{run}"}
  - {after: 150s, text: "`monitor` never exits, so nginx never starts. Which field let `log-shipper` keep running in step 3?"}
  - {after: 240s, text: "Add `restartPolicy: Always` to the `monitor` container. Then run `kubectl replace --force -f docs.yaml`."}
  solution:
  - kubectl delete pod docs --ignore-not-found
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: docs
      spec:
        terminationGracePeriodSeconds: 2
        initContainers:
        - name: monitor
          image: busybox:1.36
          restartPolicy: Always
          command:
          - sh
          - -c
          - |
            while true; do
              wget -qO /dev/null http://localhost/ && echo "nginx is up"
              sleep 5
            done
        containers:
        - name: nginx
          image: nginx:1.27
  alternatives:
  - ["sed '/^  containers:/d; s/initContainers:/containers:/' docs.yaml | kubectl apply -f -"]
  wrong:
  - {run: "kubectl run docs --image=nginx:1.27", hint: The Pod has no init container}
next: |
  # Recap

  - The containers in a **Pod** share a node, an IP address and the volumes that they mount.
  - **Init containers** run to completion, in order. A **sidecar** has `restartPolicy: Always` and keeps running.
  - The **kubelet** restarts containers. Only a controller replaces Pods.

  When a Pod isn't ready, start with its STATUS:

  1. `Init:0/1`: read the init container's logs with `kubectl logs POD -c CONTAINER`.
  2. `CrashLoopBackOff`: read the previous container's logs with `--previous`.
  3. Anything else: read the Events in `kubectl describe pod POD`. By default, they appear only if you describe a single object.

  In the Kubernetes documentation:

  - [Pods](https://kubernetes.io/docs/concepts/workloads/pods/)
  - [Init Containers](https://kubernetes.io/docs/concepts/workloads/pods/init-containers/)
  - [Sidecar Containers](https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/)
  - [Debug Pods](https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/)
