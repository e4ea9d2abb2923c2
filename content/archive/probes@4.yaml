apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: probes
  title: "Probes: readiness, liveness and startup"
  minutes: 20
  concepts: [Readiness probe, Liveness probe, Startup probe]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 32
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-1
    labels: {app: web}
  spec:
    terminationGracePeriodSeconds: 2
    containers:
    - name: nginx
      image: nginx:1.27
      command:
      - sh
      - -c
      - |
        echo ok > /usr/share/nginx/html/ready
        echo ok > /usr/share/nginx/html/healthz
        exec nginx -g 'daemon off;'
      readinessProbe:
        httpGet: {path: /ready, port: 80}
        periodSeconds: 2
        failureThreshold: 3
      livenessProbe:
        httpGet: {path: /healthz, port: 80}
        periodSeconds: 5
        failureThreshold: 3
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-2
    labels: {app: web}
  spec:
    terminationGracePeriodSeconds: 2
    containers:
    - name: nginx
      image: nginx:1.27
      command:
      - sh
      - -c
      - |
        echo ok > /usr/share/nginx/html/ready
        echo ok > /usr/share/nginx/html/healthz
        exec nginx -g 'daemon off;'
      readinessProbe:
        httpGet: {path: /ready, port: 80}
        periodSeconds: 2
        failureThreshold: 3
      livenessProbe:
        httpGet: {path: /healthz, port: 80}
        periodSeconds: 5
        failureThreshold: 3
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
files:
  cache.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cache
    spec:
      selector:
        matchLabels:
          app: cache
      template:
        metadata:
          labels:
            app: cache
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: redis
            image: redis:7.4
            ports:
            - containerPort: 6379
  search.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: search
    spec:
      selector:
        matchLabels:
          app: search
      template:
        metadata:
          labels:
            app: search
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: search
            image: nginx:1.27
            command:
            - sh
            - -c
            - |
              echo "Loading the search index"
              sleep 40
              echo "Index loaded"
              exec nginx -g 'daemon off;'
            readinessProbe:
              httpGet: {path: /, port: 80}
              periodSeconds: 5
            livenessProbe:
              httpGet: {path: /, port: 80}
              periodSeconds: 5
              failureThreshold: 3
  api.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: api
    spec:
      selector:
        matchLabels:
          app: api
      template:
        metadata:
          labels:
            app: api
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: api
            image: nginx:1.27
            command:
            - sh
            - -c
            - |
              echo ok > /usr/share/nginx/html/ready
              echo "Serving readiness at /ready"
              exec nginx -g 'daemon off;'
            readinessProbe:
              httpGet: {path: /readyz, port: 80}
              periodSeconds: 5
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: api
    spec:
      selector:
        app: api
      ports:
      - port: 80
glossary:
  probe: A health check that the kubelet runs periodically against a container.
  readiness probe: A probe that decides whether a Pod receives traffic from Services.
  liveness probe: A probe that makes the kubelet restart a container when it keeps failing.
  startup probe: A probe that holds back the other probes until the application has started.
view: {diagram: service, focus: service/web}
steps:
- name: readiness
  text: |
    # Fail a readiness probe

    A running process isn't always a working one. It may be warming up, overloaded or deadlocked. Kubernetes can't tell
    unless you define a **probe**, and there are none by default. The Pods `web-1` and `web-2` each have two:

    ```yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: web-1
      labels: {app: web}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: nginx
        image: nginx:1.27
        command: # (1)
        - sh
        - -c
        - |
          echo ok > /usr/share/nginx/html/ready
          echo ok > /usr/share/nginx/html/healthz
          exec nginx -g 'daemon off;'
        readinessProbe: # (2)
          httpGet: {path: /ready, port: 80}
          periodSeconds: 2 # (3)
          failureThreshold: 3
        livenessProbe: # (4)
          httpGet: {path: /healthz, port: 80}
          periodSeconds: 5
          failureThreshold: 3
    ```

    1. Two files stand in for the application's health endpoints, so that you can break them.
    2. The **readiness probe** checks whether the container can handle traffic now. HTTP statuses from 200 to 399 are a success.
    3. It runs every 2 seconds, and takes effect after 3 failures in a row. The defaults are 10 and 3.
    4. The **liveness probe** checks whether the container needs a restart.

    Make `/ready` return 404 in `web-1`. Wait about six seconds, and then compare the READY and RESTARTS columns:

    - `kubectl exec web-1 -- rm /usr/share/nginx/html/ready`{run}
    - `kubectl get pods`{run}
  predict: {ask: "Which component sends the probe requests?", pick: part, answer: kubelet}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web-1}, status: {phase: Running, conditions: [{type: Ready, status: "False"}]}}
    hold: 2s
    text: web-1 is running but not ready
    why: web-1 is still ready.
  - request: {get: "http://web/", times: 8}
    keep: true
    text: The Service responds to every request
  hints:
  - {after: 60s, text: "Failed probes are recorded as Unhealthy events: `kubectl events --for pod/web-1`{run}"}
  solution: [kubectl exec web-1 -- rm /usr/share/nginx/html/ready]
  quiz:
    ask: What happens if this readiness probe keeps failing for an hour?
    options:
    - The kubelet restarts the container.
    - The Pod is evicted from its node.
    - The Pod runs but gets no Service traffic.
    answer: 2
    explain:
    - Only a failed liveness or startup probe restarts a container.
    - Probes never evict or delete Pods.
    - The Pod stays marked not ready in the EndpointSlice, so the Service doesn't route to it.
- name: liveness
  view: {diagram: inside-kubelet, focus: pod/web-2}
  text: |
    # Fail a liveness probe

    Readiness is reversible. Restore the file, and watch `web-1` receive traffic again without a restart:

    - `kubectl exec web-1 -- touch /usr/share/nginx/html/ready`{run}

    Now simulate a deadlock in `web-2` by breaking `/healthz`. After three failures, five seconds apart, the kubelet stops
    the container and starts a new one:

    - `kubectl exec web-2 -- rm /usr/share/nginx/html/healthz`{run}
    - `kubectl events --for pod/web-2`{run}

    Watch the liveness results in the diagram, and list the events again until you see Killing. The restart helps here,
    because the new container recreates its files.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web-2}, status: {containerStatuses: [{restartCount: 0}]}}
    atLeast: 0
    atMost: 0
    text: The container in web-2 has restarted
    why: Its restart count is still 0.
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, status: {conditions: [{type: Ready, status: "True"}]}}
    atLeast: 2
    hold: 2s
    text: Both Pods are ready again
    why: "{count} of 2 are ready."
  hints:
  - {after: 60s, text: "You need both changes: restore `ready` in `web-1`, and remove `healthz` in `web-2`. The restart takes up to 15 seconds."}
  solution:
  - kubectl exec web-1 -- touch /usr/share/nginx/html/ready
  - kubectl exec web-2 -- rm /usr/share/nginx/html/healthz
  quiz:
    ask: Your liveness endpoint also checks the database, and the database goes down. What happens?
    options:
    - Every replica is restarted again and again.
    - The kubelet restarts the database's container.
    - The replicas wait for it without any restarts.
    answer: 0
    explain:
    - Restarts can't fix the database, so a liveness probe should check only the process itself.
    - A probe affects only the container that it's defined on.
    - That's what a failing readiness probe would do.
- name: write
  text: |
    # Your turn: write two probes

    Not every application speaks HTTP. Instead of `httpGet`, a probe can use:

    - `exec`, which runs a command in the container and succeeds on exit code 0
    - `tcpSocket`, which succeeds if a port accepts a connection
    - `grpc`, which calls the standard gRPC health service

    Open the Redis Deployment with `nano cache.yaml`{run}. Add these probes and apply it:

    - a readiness probe that runs `redis-cli ping` every 5 seconds
    - a liveness probe that connects to the Redis port every 10 seconds, and restarts the container after 6 failures in a row
  checks:
  - script: "kubectl get deployment cache -o json | jq -e '.spec.template.spec.containers[0].readinessProbe | .periodSeconds == 5 and (.exec.command | join(\" \") | test(\"redis-cli.*ping\"; \"i\"))'"
    text: The readiness probe runs redis-cli ping every 5 seconds
    why: The cache Deployment has no such probe.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache}
      spec: {template: {spec: {containers: [{livenessProbe: {tcpSocket: {port: 6379}, periodSeconds: 10, failureThreshold: 6}}]}}}
    text: The liveness probe connects every 10 seconds and allows 6 failures
    why: The cache Deployment has no such probe.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cache}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}
    hold: 2s
    text: The cache Pod is ready
    why: The latest Pod isn't ready.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cache}, spec: {template: {spec: {containers: [{readinessProbe: {exec: {command: [redis-cli ping]}}}]}}}}}
    text: An exec probe doesn't use a shell. Make the command and its argument separate list items.
  - {after: 90s, text: "Which fields does a probe have? `kubectl explain pod.spec.containers.livenessProbe`{run}"}
  - {after: 200s, text: "Both probes go next to `image`. Use `exec.command` for one and `tcpSocket.port` for the other, with `periodSeconds` and `failureThreshold` for the timing."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cache
      spec:
        selector:
          matchLabels:
            app: cache
        template:
          metadata:
            labels:
              app: cache
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: redis
              image: redis:7.4
              ports:
              - containerPort: 6379
              readinessProbe:
                exec:
                  command: [redis-cli, ping]
                periodSeconds: 5
              livenessProbe:
                tcpSocket:
                  port: 6379
                periodSeconds: 10
                failureThreshold: 6
  alternatives:
  - - apply: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: cache
        spec:
          selector:
            matchLabels:
              app: cache
          template:
            metadata:
              labels:
                app: cache
            spec:
              terminationGracePeriodSeconds: 2
              containers:
              - name: redis
                image: redis:7.4
                ports:
                - containerPort: 6379
                  name: redis
                readinessProbe: {exec: {command: [sh, -c, redis-cli ping]}, periodSeconds: 5}
                livenessProbe: {tcpSocket: {port: redis}, failureThreshold: 6}
  wrong:
  - run: "(cat cache.yaml; echo '        readinessProbe: {exec: {command: [redis-cli ping]}, periodSeconds: 5}') | kubectl apply -f -"
    hint: An exec probe
- name: slow
  text: |
    # A crash loop without a crash

    The `search` application works on your colleague's laptop, but never becomes ready in the cluster. Deploy it and watch it
    for about a minute, and then press Ctrl+C:

    - `kubectl apply -f search.yaml`{run}
    - `kubectl get pods -l app=search --watch`{run}

    The restarts add up, and the kubelet waits longer before each one. Use the logs and the events to work out what stops
    the container:

    - `kubectl logs deploy/search --previous`{run}
    - `kubectl describe pod -l app=search`{run}
  hideDiagnosis: true
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: search}}, status: {containerStatuses: [{lastState: {terminated: {exitCode: 137}}}]}}
    text: The search container was killed and restarted
    why: No search container has been restarted yet.
  hints:
  - {after: 90s, text: "The logs show no error, so did the application exit by itself? Look for a Killing event and read its message."}
  solution: [kubectl apply -f search.yaml]
  quiz:
    ask: Why does the container keep restarting?
    options:
    - It runs out of memory while it loads the index.
    - Its liveness probe fails while it's still loading.
    - Its readiness probe fails while it's still loading.
    answer: 1
    explain:
    - Exit code 137 only means SIGKILL, and the reason would be OOMKilled if memory were the cause.
    - Loading takes 40 seconds, but three failed probes take at most 15, so it never gets to finish.
    - That probe fails too, but a readiness probe never restarts a container.
- name: startup
  view: {diagram: inside-kubelet}
  text: |
    # Your turn: protect a slow starter

    You could relax the liveness probe, but then a real deadlock would go unnoticed for longer.

    A **startup probe** is the better tool. Until it succeeds once, the kubelet doesn't run the other two probes. If it reaches
    its own `failureThreshold` first, the container is restarted.

    `search` usually needs 40 seconds to start, and up to two minutes on a busy node. Edit it with `nano search.yaml`{run} so
    that it has at least two minutes to start. Leave the liveness probe as it is.
  checks:
  - script: "kubectl get deployment search -o json | jq -e '.spec.template.spec.containers[0].startupProbe | . != null and (.initialDelaySeconds // 0) + .periodSeconds * .failureThreshold >= 120'"
    text: The container has at least two minutes to start
    why: No startup probe allows 120 seconds.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: search}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}
    hold: 5s
    text: The search Pod is ready
    why: The Pod isn't ready. Loading takes 40 seconds.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search}
      spec:
        template:
          spec:
            containers:
            - {livenessProbe: {periodSeconds: 5, failureThreshold: 3, initialDelaySeconds: null, httpGet: {path: /, port: 80}}}
    keep: true
    text: The liveness probe is unchanged
    why: The liveness probe was changed or removed.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search}
      spec: {template: {spec: {containers: [{$command: {$matches: sleep 40}}]}}}
    keep: true
    text: search still loads its index
    why: Don't change the command.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: search}, spec: {template: {spec: {containers: [{startupProbe: {periodSeconds: 10, failureThreshold: 3}}]}}}}}
    text: With the default timing, your startup probe allows only about 30 seconds.
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: search}, spec: {template: {spec: {containers: [{livenessProbe: null}]}}}}}
    text: Removing the liveness probe stops the restarts, but nothing would detect a deadlock. Put it back.
  - {after: 90s, text: "A startup probe has the same fields as the others. Which two fields together decide how long it keeps trying?"}
  - {after: 180s, text: "Copy the liveness probe, rename the copy `startupProbe`, and make `periodSeconds` × `failureThreshold` at least 120."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: search
      spec:
        selector:
          matchLabels:
            app: search
        template:
          metadata:
            labels:
              app: search
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: search
              image: nginx:1.27
              command:
              - sh
              - -c
              - |
                echo "Loading the search index"
                sleep 40
                echo "Index loaded"
                exec nginx -g 'daemon off;'
              startupProbe:
                httpGet: {path: /, port: 80}
                periodSeconds: 5
                failureThreshold: 24
              readinessProbe:
                httpGet: {path: /, port: 80}
                periodSeconds: 5
              livenessProbe:
                httpGet: {path: /, port: 80}
                periodSeconds: 5
                failureThreshold: 3
  alternatives:
  - ["(cat search.yaml; echo '        startupProbe: {tcpSocket: {port: 80}, failureThreshold: 30}') | kubectl apply -f -"]
  wrong:
  - {run: "(cat search.yaml; echo '        startupProbe: {tcpSocket: {port: 80}}') | kubectl apply -f -", hint: With the default timing}
  - {run: "sed '/livenessProbe/,$d' search.yaml | kubectl apply -f -", hint: Removing the liveness probe}
  quiz:
    ask: The startup probe allows two minutes, and the application starts in 40 seconds. When does the liveness probe begin?
    options:
    - After the full two minutes have passed
    - After about 40 seconds
    - As soon as the container starts
    answer: 1
    explain:
    - Two minutes is only the upper limit, unlike a fixed initialDelaySeconds.
    - The other probes take over as soon as the startup probe succeeds.
    - The kubelet holds back the liveness probe until the startup probe has succeeded.
- name: diagnose
  text: |
    # Running, but no traffic

    The `api` Pod runs and never restarts, but its Service refuses connections:

    - `kubectl apply -f api.yaml`{run}
    - `kubectl exec web-1 -- curl -sS http://api/`{run}

    Find the cause and fix it, without removing any probes.
  hideDiagnosis: true
  checks:
  - request: {get: "http://api/", times: 3}
    text: The api Service responds
    why: "{good} of {times} requests succeeded."
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api}
      spec:
        template:
          spec:
            containers:
            - readinessProbe:
                $anyOf: [{httpGet: {port: 80}}, {tcpSocket: {port: 80}}, {exec: {$command: {$matches: "curl|wget|nc |/ready"}}}]
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
    hold: 2s
    text: The api Pod passes its probe
    why: The Pod isn't ready, or its probe is missing or doesn't test the application.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: api}, spec: {template: {spec: {containers: [{readinessProbe: null}]}}}}}
    text: Without a readiness probe, the Pod gets traffic whether it works or not. Put the probe back and correct it.
  - {after: 60s, text: "Is the Pod ready? If not, what do its events say? `kubectl describe pod -l app=api --show-events`{run}"}
  - {after: 120s, text: "A 404 means that the port is right. Which path does the application serve? `kubectl logs deploy/api | head`{run}"}
  - {after: 200s, text: "Correct `readinessProbe.httpGet.path` with `nano api.yaml`{run}"}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: api
      spec:
        selector:
          matchLabels:
            app: api
        template:
          metadata:
            labels:
              app: api
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: api
              image: nginx:1.27
              command:
              - sh
              - -c
              - |
                echo ok > /usr/share/nginx/html/ready
                echo "Serving readiness at /ready"
                exec nginx -g 'daemon off;'
              readinessProbe:
                httpGet: {path: /ready, port: 80}
                periodSeconds: 5
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: api
      spec:
        selector:
          app: api
        ports:
        - port: 80
  alternatives:
  - ["sed 's,html/ready,html/readyz,' api.yaml | kubectl apply -f -"]
  wrong:
  - {run: "sed '/readinessProbe/d; /httpGet/d; /periodSeconds/d' api.yaml | kubectl apply -f -", hint: Without a readiness probe}
  - {run: "sed 's/httpGet.*/exec: {command: [ls]}/' api.yaml | kubectl apply -f -", rejected: true}
next: |
  # Recap

  - A failing **readiness probe** stops Service traffic to the Pod, and never restarts it.
  - A failing **liveness probe** restarts the container. Use it only for failures that a restart can fix.
  - A **startup probe** holds back the other two until the application has started.
  - A probe takes effect after about `periodSeconds` × `failureThreshold`. Each attempt times out after `timeoutSeconds`, one second by default.

  When a probe fails, read the Unhealthy event:

  1. "connection refused": the port is wrong, or the application isn't listening yet.
  2. "statuscode: 404": the path is wrong.
  3. "context deadline exceeded": the response took longer than `timeoutSeconds`.

  In the Kubernetes documentation:

  - [Configure Liveness, Readiness and Startup Probes](https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/)
  - [Pod Lifecycle](https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/)
