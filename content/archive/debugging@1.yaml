apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: debugging
  title: "Debug an application"
  minutes: 20
  concepts: [kubectl describe, Events, kubectl logs, kubectl exec, CrashLoopBackOff]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 1
opens: 45s
view: {diagram: cluster}
handles: false
images:
- name: bakery/web
  tags: ["1.4"]
  size: 5M
  base: busybox
  listens: [8080]
  logs: ["web 1.4 listening on port 8080"]
  routes:
  - path: /
    calls: [{name: stock, url: "http://stock/"}]
    body: "Today at the bakery: {{@stock}}"
    onFailure: {status: 503, body: "Sorry, try again later.\n"}
- name: bakery/mailer
  tags: ["2.0"]
  size: 5M
  listens: [8080]
  logs: ["mailer 2.0 is waiting for mail"]
- name: bakery/orders
  tags: ["3.1"]
  size: 5M
  listens: [8080]
  requiredEnv: {anyOf: [CURRENCY], error: "fatal: the environment variable CURRENCY is not set"}
  logs: ["orders 3.1 listening on port 8080"]
- name: bakery/search
  tags: ["1.0"]
  size: 5M
  listens: [8080]
  logs: ["search 1.0 listening on port 8080", "health checks are served at /healthz"]
  routes:
  - {path: /healthz, body: "ok\n"}
  - {path: /, body: "No results.\n"}
  - {path: "*", status: 404}
- name: bakery/stock
  tags: ["1.2"]
  size: 5M
  base: busybox
  listens: [{port: 8080, from: [$PORT]}]
  logs: ["stock 1.2 started"]
  routes:
  - {path: /, body: "12 loaves\n"}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: web
          image: bakery/web:1.4
          resources:
            requests: {cpu: "100"}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - {port: 80, targetPort: 8080}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: mailer-settings
  data:
    sender: orders@bakery.example
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: mailer
  spec:
    selector:
      matchLabels: {app: mailer}
    template:
      metadata:
        labels: {app: mailer}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: mailer
          image: bakery/mailer:v2.0
          env:
          - name: SENDER
            valueFrom:
              configMapKeyRef: {name: mailer-settings, key: sender}
          - name: SERVER
            valueFrom:
              configMapKeyRef: {name: mailer-settings, key: server}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: orders
  spec:
    selector:
      matchLabels: {app: orders}
    template:
      metadata:
        labels: {app: orders}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: orders
          image: bakery/orders:3.1
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: search
  spec:
    selector:
      matchLabels: {app: search}
    template:
      metadata:
        labels: {app: search}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: search
          image: bakery/search:1.0
          readinessProbe:
            httpGet: {path: /ready, port: 8080}
            periodSeconds: 5
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: stock
  spec:
    selector:
      matchLabels: {app: stock}
    template:
      metadata:
        labels: {app: stock}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: stock
          image: bakery/stock:1.2
          env:
          - {name: PORT, value: "9090"}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: stock
  spec:
    selector: {app: stock}
    ports:
    - {port: 80, targetPort: 8080}
steps:
- name: look
  hideDiagnosis: true
  text: |
    # Look before you touch

    A colleague deployed a bakery's online shop last night, and almost none of it works. It has five Deployments: `web`,
    `mailer`, `orders`, `search` and `stock`.

    Every Pod passes through the same stages, and the first one that fails hides the others:

    1. The scheduler assigns it to a node. Until then, its STATUS is `Pending`.
    2. The kubelet pulls the image, or reports `ErrImagePull` and `ImagePullBackOff`.
    3. The kubelet creates the container with its configuration, or reports `CreateContainerConfigError`.
    4. The application runs. If it keeps exiting, the STATUS alternates between `Error` and `CrashLoopBackOff`.
    5. The readiness probe succeeds, and READY changes from `0/1` to `1/1`.

    So always start with `kubectl get`, which shows how far a Pod has come. List the Pods, and find each one's stage:

    - `kubectl get pods`{run}
  checks:
  - ran: kubectl get pods
    succeeded: true
    text: You have listed the Pods
    why: Run kubectl get pods.
  hints:
  - {after: 60s, text: "Click the command, and compare the STATUS, READY and RESTARTS columns with the five stages."}
  solution: [kubectl get pods]
  quiz:
    ask: A Pod is `Pending`. What does `kubectl logs` show for it?
    options:
    - The scheduler's reason for not assigning it
    - Nothing, because no container has started
    - The output of the Deployment's previous Pod
    answer: 1
    explain:
    - The scheduler's reason is an event. Logs come only from containers.
    - A log is what a container has printed. Until one starts, only Kubernetes has something to report.
    - Each Pod has its own logs, and they are deleted with it.
- name: describe
  hideDiagnosis: true
  text: |
    # Pending: describe the Pod

    `kubectl describe` prints an object's settings and its status. Its last section lists the **events**, in which the
    scheduler and the kubelet report what they tried:

    - `kubectl describe pod -l app=web`{run}

    Read the FailedScheduling event, and then look for the matching setting higher up. The `web` container needs a tenth of a
    CPU core.

    Fix the `web` Deployment. You can open any live object in the Editor with `kubectl edit`, as in
    `kubectl edit deployment web`{run}.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{resources: {requests: {cpu: 100m}}}]}}}}
    text: web requests a tenth of a core
    why: Its Pod template requests another amount.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}
    hold: 2s
    text: The web Pod is ready
    why: The latest web Pod isn't ready.
  hints:
  - when: {ran: kubectl delete pod}
    text: A replacement Pod comes from the same template, so deleting a Pod fixes nothing. The change belongs in the Deployment.
  - {after: 60s, text: "What do the nodes have too little of? Compare that with the Requests section."}
  - {after: 150s, text: "`cpu: 100` means 100 cores. A tenth of a core is 100 millicores, which is written `100m`."}
  solution: ["kubectl patch deployment web -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"web\",\"resources\":{\"requests\":{\"cpu\":\"100m\"}}}]}}}}'"]
  alternatives:
  - [kubectl set resources deployment web --requests=cpu=0.1]
  wrong:
  - {run: kubectl delete pod -l app=web, hint: A replacement Pod}
  - {run: kubectl set resources deployment web --requests=cpu=1, rejected: true}
- name: events
  hideDiagnosis: true
  text: |
    # No container yet: read the events

    The `mailer` Pod has a node, but no container. `kubectl events` lists the events without the rest of the report, with the
    newest last. Warnings are the ones that matter:

    - `kubectl events --types=Warning | grep mailer`{run}

    Get the `mailer` Pod running. The release notes say that the image's tag is `2.0`, and that the mail server is
    `smtp.bakery.example`.

    There are two faults, and the first hides the second. Change objects with `kubectl edit`. After each fix, run `kubectl get pods`{run} and read the events again.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: mailer}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}
    hold: 2s
    text: The mailer Pod is ready
    why: The latest mailer Pod isn't ready.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: mailer}, spec: {template: {spec: {containers: [{image: "bakery/mailer:2.0"}]}}}}
    text: It runs version 2.0 of the mailer
    why: The Pod template names another image.
  - script: kubectl exec deploy/mailer -- printenv SENDER SERVER
    output: "orders@bakery.example\nsmtp.bakery.example"
    text: It has both of its settings
    why: No mailer container has the right sender and mail server.
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: mailer}}, status: {containerStatuses: [{state: {waiting: {reason: CreateContainerConfigError}}}]}}}
    text: The new Pod has its image, and a new error is progress. Its latest event names the object and the key that are missing.
  - {after: 90s, text: "Which image does the event say that the registry doesn't have? Compare its tag with the release notes."}
  - {after: 200s, text: "Remove the `v` from the tag in the Deployment. Then add the key `server` with `kubectl edit configmap mailer-settings`{run}."}
  solution:
  - kubectl set image deployment/mailer mailer=bakery/mailer:2.0
  - "kubectl patch configmap mailer-settings -p '{\"data\":{\"server\":\"smtp.bakery.example\"}}'"
  alternatives:
  - - kubectl set env deployment/mailer SERVER=smtp.bakery.example
    - kubectl set image deployment/mailer mailer=bakery/mailer:2.0
  wrong:
  - {run: "kubectl set image deployment/mailer mailer=bakery/mailer:2.0", hint: The new Pod has its image}
  - {run: "kubectl set image deployment/mailer mailer=bakery/mailer:2.0; kubectl set env deployment/mailer SERVER-", rejected: true}
- name: logs
  hideDiagnosis: true
  text: |
    # CrashLoopBackOff: read the logs

    The `orders` container starts and exits, again and again. **CrashLoopBackOff** only means that the kubelet is waiting before
    the next restart. Kubernetes knows the exit code, but only the application knows the reason.

    `kubectl logs` shows what a container has printed. After a restart, the new container may not have failed yet, so add
    `--previous` to read the log of the one before it.

    Read the previous `orders` container's log, and give the application what it needs. The bakery's prices are in `EUR`.
  checks:
  - ran: kubectl logs --previous
    text: You have asked for the previous container's log
    why: Run kubectl logs with the Pod's name and --previous.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: orders}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}
    hold: 5s
    text: The orders Pod stays ready
    why: The latest orders Pod isn't ready.
  - script: kubectl exec deploy/orders -- printenv CURRENCY
    output: EUR
    text: It has the setting that it asked for
    why: No orders container has that setting with the right value.
  hints:
  - when: {ran: kubectl rollout restart}
    text: The kubelet has already tried restarting. A new Pod fails in the same way, and the old Pod's logs are deleted with it.
  - {after: 60s, text: "You can name the Deployment instead of its Pod: `kubectl logs deploy/orders --previous`{run}"}
  - {after: 150s, text: "Add the variable that the log names under the container's `env`, or use `kubectl set env`."}
  solution:
  - kubectl logs deploy/orders --previous
  - kubectl set env deployment/orders CURRENCY=EUR
  alternatives:
  - - kubectl logs -l app=orders -p
    - kubectl create configmap orders --from-literal=CURRENCY=EUR
    - kubectl set env deployment/orders --from=configmap/orders
  wrong:
  - {run: kubectl rollout restart deployment orders, hint: The kubelet has already}
  - {run: kubectl set env deployment/orders CURRENCY=USD, rejected: true}
  quiz:
    ask: A Pod is ready, but its RESTARTS column says 1. Where do you find out why it restarted?
    options:
    - In the output of `kubectl logs --previous`
    - In the output of `kubectl logs --follow`
    - In the logs of a new Pod, after deleting it
    answer: 0
    explain:
    - The kubelet keeps the log of the container before the current one.
    - That follows the current container, which started after the failure.
    - Deleting the Pod deletes its logs, so read them first.
- name: ready
  hideDiagnosis: true
  text: |
    # Your turn: running, but not ready

    The `search` Pod is `Running` and has never restarted, but READY says `0/1`. A Service would send it no traffic.

    This time, choose the commands yourself. Kubernetes knows what is failing, and the application knows what would work. Make
    the Pod ready, and keep a readiness probe that tests its health. `kubectl edit` is the quickest way to change one.
  predict: {ask: "Which component decides that this Pod isn't ready?", pick: part, answer: kubelet}
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: search}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}
    hold: 2s
    text: The search Pod is ready
    why: The latest search Pod isn't ready.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: search}, spec: {template: {spec: {containers: [{image: "bakery/search:1.0", readinessProbe: {httpGet: {port: 8080}}}]}}}}
    keep: true
    text: The application still has an HTTP readiness probe
    why: The Pod template has lost its probe or its image.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: search}, spec: {template: {spec: {containers: [{readinessProbe: null}]}}}}}
    text: Without a probe, a Pod counts as ready even when it can't serve. That hides the symptom, so bring the probe back with `kubectl rollout undo deployment search`.
  - {after: 60s, text: "Which request does the kubelet send, and which status does it get? Look at the Pod's events."}
  - {after: 120s, text: "A 404 means that the application answers, but not at that path. Does it say where? `kubectl logs deploy/search`{run}"}
  - {after: 200s, text: "Change `readinessProbe.httpGet.path` with `kubectl edit deployment search`{run}."}
  solution: ["kubectl patch deployment search -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"search\",\"readinessProbe\":{\"httpGet\":{\"path\":\"/healthz\"}}}]}}}}'"]
  alternatives:
  - ["kubectl get deployment search -o yaml | sed 's#path: /ready#path: /healthz#' | kubectl replace -f -"]
  wrong:
  - {run: "kubectl patch deployment search --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/containers/0/readinessProbe\"}]'", hint: Without a probe}
- name: exec
  hideDiagnosis: true
  text: |
    # Your turn: ready, but no answer

    Every Pod is ready now, and Kubernetes has nothing left to report. Yet the shop's page is an error. `kubectl exec` runs a
    command inside a container, so you can send requests from where the application stands:

    - `kubectl exec deploy/web -- wget -qO- -T 2 http://localhost:8080/`{run}

    To build that page, `web` calls `http://stock/`. Follow the request one hop at a time. Can `web` reach `stock`? Does `stock`
    answer from inside its own container, and on which port? `netstat -ltn` lists the ports that a container listens on.

    Find the broken hop, and fix it with `kubectl edit`.
  checks:
  - request: {get: "http://web/", times: 4}
    text: The shop's page responds
    why: "{good} of {times} requests succeeded."
  - script: kubectl exec deploy/web -- wget -qO- -T 2 http://stock/
    output: 12 loaves
    text: web gets the stock from the stock application
    why: The request to http://stock/ doesn't return the stock.
  hints:
  - when: {any: [{ran: kubectl rollout restart}, {ran: kubectl delete pod}]}
    text: New Pods have the same settings as the old ones. Find the hop that fails before you change anything.
  - {after: 90s, text: "Try the first hop, and then see where the Service sends it: `kubectl exec deploy/web -- wget -qO- -T 2 http://stock/`{run} `kubectl describe service stock`{run}"}
  - {after: 160s, text: "The Service has an endpoint, so its selector is right. Is anything listening on that port? `kubectl exec deploy/stock -- netstat -ltn`{run}"}
  - {after: 240s, text: "`stock` listens on 9090, and the Service's `targetPort` is 8080. Change one of them, as with `kubectl edit service stock`{run}."}
  solution: ["kubectl patch service stock -p '{\"spec\":{\"ports\":[{\"port\":80,\"targetPort\":9090}]}}'"]
  alternatives:
  - [kubectl set env deployment/stock PORT=8080]
  wrong:
  - {run: kubectl rollout restart deployment stock, hint: New Pods have}
  - {run: kubectl set selector service stock app=search, rejected: true}
  quiz:
    ask: Why was the `stock` Pod ready, although no request reached the application?
    options:
    - Its Service had marked it as a ready endpoint.
    - It has no probe, so running counted as ready.
    - The kubelet had tested the port in `targetPort`.
    answer: 1
    explain:
    - It's the other way around. A Service follows the Pod's readiness, and never tests it.
    - Even a probe tests only the Pod. Nothing in Kubernetes tests the way through a Service.
    - The kubelet tests only what a probe names, and doesn't look at `targetPort`.
next: |
  # Recap

  - `kubectl get pods` says how far a Pod has come, and so which command to use next.
  - Until the application runs, ask Kubernetes. The **events** are in `kubectl describe` and `kubectl events`.
  - Once it has run, ask the application with `kubectl logs`. After a restart, add `--previous`.
  - If neither reports a problem, follow a request hop by hop with `kubectl exec`.
  - One fault can hide another, so look again after each fix. Deleting a Pod fixes none of them, and deletes its logs.

  Keep [the debugging chart](guide/debugging/#chart), which leads from each symptom to its command and its likely causes. It prints on one page.

  In the Kubernetes documentation:

  - [Debug Pods](https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/)
  - [Debug Running Pods](https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/)
  - [Debug Services](https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/)
