apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: graceful-shutdown
  title: Health checks and graceful shutdown in code
  minutes: 20
  concepts: [Readiness probe, Liveness probe, SIGTERM, Grace period, preStop hook]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 73
manifests: |
  apiVersion: v1
  kind: Service
  metadata:
    name: fares
  spec:
    selector: {app: fares}
    ports: [{port: 80, targetPort: 8080}]
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
  spec:
    containers:
    - name: client
      image: curlimages/curl
      command: [sleep, infinity]
files:
  server.js: |
    const http = require('http');

    // Loading the fares takes 20 seconds.
    let fares = null;
    setTimeout(() => {
      fares = { single: 3, day: 8 };
      console.log('fares loaded');
    }, 20000);

    const server = http.createServer((req, res) => {
      const reply = (status, text) => res.writeHead(status).end(`${text}\n`);

      switch (req.url) {
        case '/':
          return fares ? reply(200, JSON.stringify(fares)) : reply(500, 'no fares yet');
        case '/report':
          return setTimeout(() => reply(200, 'report complete'), 3000);
        case '/readyz':
          return reply(200, 'ready');
        default:
          return reply(404, 'not found');
      }
    });

    server.listen(process.env.PORT, () => console.log('listening'));
  fares.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: fares
    spec:
      selector:
        matchLabels: {app: fares}
      template:
        metadata:
          labels: {app: fares}
        spec:
          containers:
          - name: fares
            image: node:20-alpine
            command: [node, /app/server.js]
            env:
            - {name: PORT, value: "8080"}
            readinessProbe:
              httpGet: {path: /readyz, port: 8080}
              periodSeconds: 3
            volumeMounts:
            - {name: code, mountPath: /app}
          volumes:
          - name: code
            configMap: {name: fares-code}
  kustomization.yaml: |
    resources: [fares.yaml]
    configMapGenerator:
    - name: fares-code
      files: [server.js]
view: {diagram: service, focus: service/fares}
glossary:
  readiness probe: A periodic check that decides whether Services send traffic to a Pod.
  liveness probe: A periodic check that makes the kubelet restart a container when it keeps failing.
  SIGTERM: The signal that asks a process to finish its work and exit.
  grace period: The time that a terminating Pod gets before its processes are killed, 30 seconds by default.
  preStop hook: An action that the kubelet completes before it sends a container SIGTERM.
# Scripts run every two seconds, so those that run the learner's code start with a cheap precondition.
steps:
- name: deploy
  view: {diagram: service, focus: service/fares}
  file: server.js
  text: |
    # Ready, but not working

    Kubernetes knows only what your application tells it. `server.js` needs 20 seconds to load its data, and its Deployment has
    this **readiness probe**:

    ```yaml
    readinessProbe:
      httpGet: {path: /readyz, port: 8080}
      periodSeconds: 3
    volumeMounts:
    - {name: code, mountPath: /app}
    ```

    To save you an image build after each edit, Kustomize puts the code in a ConfigMap. Applying changed code starts a rollout.

    Deploy the application, and send a request as soon as the Pod is ready:

    - `kubectl apply -k .`{run}
    - `kubectl rollout status deployment/fares && sleep 2 && kubectl exec client -- curl -si fares`{run}
  checks:
  - request: {get: "http://fares/", times: 2}
    text: The fares Service returns fares
    why: The application isn't deployed, or is still loading.
  hints:
  - {after: 60s, text: "The log shows when the data has loaded: `kubectl logs deployment/fares`{run}"}
  solution: [kubectl apply -k .]
  quiz:
    ask: For its first 20 seconds, the Pod answered clients with status 500. Why did it get traffic?
    options:
    - Its `/readyz` handler returned 200 all along.
    - Probes start only after the first 30 seconds.
    - A Service with one Pod ignores readiness.
    answer: 0
    explain:
    - The kubelet sees only the probe's response, never those that clients get.
    - By default, probes start as soon as the container runs.
    - A Service with no ready Pod refuses connections.
- name: readiness
  view: {diagram: service, focus: service/fares}
  file: server.js
  text: |
    # Your turn: report readiness

    An HTTP probe succeeds on a status from 200 to 399. The kubelet ignores the body.

    Change `server.js` so that the Pod becomes ready only when the fares have loaded. Keep listening from the start.
    Then apply it, and watch the old Pod serve until the new one can:

    - `kubectl apply -k .`{run}
  checks:
  - request: {get: "http://fares/", times: 4}
    keep: true
    text: The Service returns fares
    why: A Pod that has no fares is receiving traffic.
  # A second process shows how the deployed code behaves right after it starts.
  - script: |
      test "$(kubectl get deployment fares -o jsonpath='{.metadata.generation}')" -gt 1 || exit 1
      kubectl rollout status deployment/fares --timeout=1s &&
      kubectl exec deployment/fares -- sh -c 'PORT=9000 node /app/server.js & sleep 2; wget -qO- 127.0.0.1:9000/readyz; kill -9 $!' 2>&1 |
        grep -q 'HTTP/1.1 [45]'
    text: /readyz fails while the fares are loading
    why: The rollout isn't complete, or a new process reports that it's ready at once.
  hints:
  - {after: 90s, text: "Which variable shows that loading is done? The usual status for \"not now\" is 503."}
  - when: {expect: {kind: Deployment, metadata: {name: fares}, status: {unavailableReplicas: 1}}}
    text: "The new Pod isn't ready yet. If that lasts more than 30 seconds, check that `/readyz` returns 200 after loading, and look for errors: `kubectl logs -l app=fares`{run}"
  solution:
  - |
    sed -i "s/reply(200, 'ready')/fares ? reply(200, 'ready') : reply(503, 'loading')/" server.js
  - kubectl apply -k .
  alternatives:
  - - |
      sed -i "s/reply(200, 'ready')/reply(fares === null ? 500 : 204, '')/" server.js && kubectl apply -k .
  wrong:
  - run: sed -i "s/reply(200, 'ready')/reply(503, 'loading')/" server.js && kubectl apply -k .
    hint: The new Pod isn't ready yet
- name: liveness
  view: {diagram: service, focus: service/fares}
  file: server.js
  text: |
    # Your turn: report liveness

    Node.js runs your code on one thread, so an endless loop blocks every request. A **liveness probe** lets the kubelet notice
    that and restart the container.

    Its handler should fail only if a restart would help. Loading data or waiting for a database is no reason to restart.

    Add a `/livez` route that succeeds whenever the process can answer. In `fares.yaml`, add a `livenessProbe` that requests it.
    Then apply both.
  checks:
  - expect:
      kind: Deployment
      metadata: {name: fares}
      spec: {template: {spec: {containers: [{livenessProbe: {httpGet: {path: /livez, port: 8080}}}]}}}
    text: A liveness probe requests /livez on port 8080
    why: The Deployment has no such probe.
  - script: |
      kubectl exec deployment/fares -- grep -q livez /app/server.js || exit 1
      kubectl rollout status deployment/fares --timeout=1s &&
      kubectl exec deployment/fares -- sh -c 'PORT=9000 node /app/server.js & sleep 2; wget -qO- 127.0.0.1:9000/livez && kill -9 $!'
    text: /livez succeeds even while the fares are loading
    why: The rollout isn't complete, or /livez fails in a new process.
  hints:
  - {after: 90s, text: "The handler needs no condition. `livenessProbe` has the same fields as `readinessProbe`."}
  - when: {expect: {kind: Deployment, metadata: {name: fares}, spec: {template: {spec: {containers: [{livenessProbe: {httpGet: {path: /readyz}}}]}}}}}
    text: Your liveness probe requests `/readyz`, so the kubelet may restart the container before it has finished loading.
  solution:
  - |
    sed -i "s|^    default:|    case '/livez':\n      return reply(200, 'alive');\n&|" server.js
  - |
    sed -i 's|^        volumeMounts:|        livenessProbe:\n          httpGet: {path: /livez, port: 8080}\n&|' fares.yaml
  - kubectl apply -k .
  alternatives:
  - - |
      sed -i "s|^  switch|  if (req.url === '/livez') return res.end();\n&|" server.js
    - |
      sed -i 's|^        env:|        livenessProbe: {httpGet: {path: /livez, port: 8080}, periodSeconds: 5}\n&|' fares.yaml && kubectl apply -k .
  wrong:
  - run: |
      sed -i 's|^        env:|        livenessProbe: {httpGet: {path: /readyz, port: 8080}}\n&|' fares.yaml && kubectl apply -k .
    hint: Your liveness probe requests
- name: sigterm
  view: {diagram: service, focus: service/fares}
  file: server.js
  text: |
    # Your turn: shut down gracefully

    In each rollout so far, the old Pod stayed Terminating for 30 seconds. To stop a container, Kubernetes sends its main
    process **SIGTERM**, waits for the **grace period**, and then sends SIGKILL, which drops every open request.

    That process has PID 1, and Linux doesn't let SIGTERM stop PID 1. Your code has to handle the signal:

    ```js
    process.on('SIGTERM', () => {
      // ...
    });
    ```

    `server.close(callback)` stops accepting connections, and calls back when the open requests have finished.
    `process.exit(0)` exits immediately.

    Make the server finish its open requests on SIGTERM and then exit, and apply it. After the rollout, test it by deleting the
    Pod during a slow request:

    - `kubectl exec client -- curl -sS fares/report & sleep 1; kubectl delete pod -l app=fares`{run}
  predict: {ask: "Which component tells the container runtime to stop a container?", pick: component, answer: kubelet}
  checks:
  - script: |
      kubectl exec deployment/fares -- grep -q SIGTERM /app/server.js || exit 1
      kubectl rollout status deployment/fares --timeout=1s || exit 1
      pod=$(kubectl get pods -l app=fares --sort-by=.metadata.creationTimestamp -o name | tail -n 1)
      kubectl exec client -- curl -s fares/report > /tmp/report &
      sleep 1
      kubectl delete "$pod" --timeout=8s && grep -q complete /tmp/report
    text: A deleted Pod finishes its open request, then exits
    why: The rollout isn't complete, the request was dropped, or the process kept running.
  hints:
  - {after: 90s, text: "Close the server in the signal handler, and exit in the callback of `close`."}
  - when: {script: "grep -q SIGTERM server.js && ! grep -q 'close' server.js"}
    text: Your handler doesn't close the server. Exiting at once would drop the open requests.
  solution:
  - echo "process.on('SIGTERM', () => server.close(() => process.exit(0)));" >> server.js
  - kubectl apply -k .
  alternatives:
  - - echo "process.once('SIGTERM', () => server.close());" >> server.js && kubectl apply -k .
  wrong:
  - run: echo "process.on('SIGTERM', () => process.exit(0));" >> server.js && kubectl apply -k .
    hint: Your handler doesn't close
- name: pre-stop
  view: {diagram: service, focus: service/fares}
  file: fares.yaml
  text: |
    # Your turn: wait for the traffic to stop

    Two things start at the same time when a Pod is deleted: the kubelet stops the container, and each node's kube-proxy stops
    routing to it. If your server closes first, the last clients get "connection refused".

    A **preStop hook** delays SIGTERM. Look up its fields:

    - `kubectl explain pod.spec.containers.lifecycle.preStop`{run}

    Add a hook so that a deleted `fares` Pod accepts new connections for five more seconds, and apply the change.
  checks:
  - script: |
      kubectl get deployment fares -o jsonpath='{..lifecycle}' | grep -q preStop || exit 1
      kubectl rollout status deployment/fares --timeout=1s || exit 1
      ip=$(kubectl get pods -l app=fares --sort-by=.metadata.creationTimestamp -o jsonpath='{.items[-1].status.podIP}')
      kubectl delete pod -l app=fares --wait=false && sleep 4
      kubectl exec client -- curl -sf -m 1 "$ip:8080" && sleep 3 && ! kubectl exec client -- curl -s -m 1 "$ip:8080"
    text: A deleted Pod accepts connections for five seconds
    why: There's no hook, the rollout isn't complete, or the server closes too early or too late.
  hints:
  - {after: 90s, text: "Set `lifecycle.preStop.sleep.seconds` on the container."}
  - when: {script: "grep -q terminationGracePeriodSeconds fares.yaml && ! grep -q preStop fares.yaml"}
    text: The grace period delays only SIGKILL. SIGTERM still arrives immediately.
  solution:
  - |
    sed -i 's|^        volumeMounts:|        lifecycle:\n          preStop:\n            sleep: {seconds: 5}\n&|' fares.yaml
  - kubectl apply -k .
  alternatives:
  - - |
      sed -i 's|^        env:|        lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}\n&|' fares.yaml && kubectl apply -k .
  wrong:
  - run: |
      sed -i 's|^      containers:|      terminationGracePeriodSeconds: 35\n&|' fares.yaml && kubectl apply -k .
    hint: The grace period delays
  quiz:
    ask: The grace period is 30 seconds and the hook takes 5. How long does the process have after SIGTERM?
    options: [About 25 seconds, About 30 seconds, About 35 seconds]
    answer: 0
    explain:
    - The grace period has to cover both the hook and your slowest request.
    - The grace period starts before the hook runs, not at SIGTERM.
    - The hook's time is part of the grace period.
next: |
  # Recap

  - The handler of a **readiness probe** says whether this process can serve requests now.
  - The handler of a **liveness probe** fails only if a restart would help. Don't check dependencies in it.
  - On **SIGTERM**, stop accepting connections, finish the open requests and exit.
  - A short **preStop hook** gives the nodes time to stop routing to the Pod. It counts toward the **grace period**.

  If a Pod always takes its whole grace period to terminate, the process has no handler, or a shell in front of it gets the signal.
  In a Dockerfile, write `CMD ["node", "server.js"]`, because `CMD node server.js` starts a shell.

  In the Kubernetes documentation:

  - [Pod Lifecycle](https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/)
  - [Container Lifecycle Hooks](https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/)
