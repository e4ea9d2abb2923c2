apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: probes, title: Probes}
cluster: {nodes: 1, provider: none, addons: [dns]}
view: {diagram: service, focus: service/web}
images:
- name: web
  tags: [v1]
  size: 5M
  listens: [80]
  onSigterm: ignore
  tools: [curl]
  routes:
  - {path: /overload, body: "{{host}} is overloaded\n"}
  - {path: /freeze, body: "{{host}} stops responding\n"}
  - {path: "*", body: ok}
  onRequest:
  - {path: /overload, routes: [{path: /ready, status: 503}]}
  - {path: /freeze, hangs: true}
- name: api
  tags: [v1]
  size: 5M
  listens: [80]
  onSigterm: ignore
  startsIn: 30s
  routes: [{path: "*", body: ok}]
files:
  api.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: api
      labels:
        app: api
    spec:
      containers:
      - name: api
        image: api:v1
        # This app needs 30 s to start.
        livenessProbe:
          httpGet:
            path: /healthz
            port: 80
          periodSeconds: 3
          failureThreshold: 3
      terminationGracePeriodSeconds: 1
  startup.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: api
      labels:
        app: api
    spec:
      containers:
      - name: api
        image: api:v1
        # This app needs 30 s to start.
        livenessProbe:
          httpGet:
            path: /healthz
            port: 80
          periodSeconds: 3
          failureThreshold: 3
        startupProbe:
          httpGet:
            path: /healthz
            port: 80
          periodSeconds: 5
          failureThreshold: 12
      terminationGracePeriodSeconds: 1
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-a
    labels:
      app: web
  spec:
    containers:
    - name: web
      image: web:v1
      readinessProbe:
        httpGet:
          path: /ready
          port: 80
        periodSeconds: 1
        failureThreshold: 2
      livenessProbe:
        httpGet:
          path: /healthz
          port: 80
        periodSeconds: 3
        failureThreshold: 3
    terminationGracePeriodSeconds: 1
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-b
    labels:
      app: web
  spec:
    containers:
    - name: web
      image: web:v1
      readinessProbe:
        httpGet:
          path: /ready
          port: 80
        periodSeconds: 1
        failureThreshold: 2
      livenessProbe:
        httpGet:
          path: /healthz
          port: 80
        periodSeconds: 3
        failureThreshold: 3
    terminationGracePeriodSeconds: 1
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec:
    selector: {app: web}
    ports: [{port: 80}]
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
    labels:
      app: client
  spec:
    containers:
    - name: client
      image: busybox:1.36
      command: [sh, -c, "while true; do wget -q -T 1 -O /dev/null http://web/; sleep 0.5; done"]
scene:
  group: Applications
  notes: |
    A process can be running and still be unable to serve. A probe is a check that the kubelet repeats, here
    with an HTTP request. This application has two test URLs that make it misbehave: `/overload` and `/freeze`.

    While the readiness probe fails, the Pod isn't ready, and Services send it no new connections. When the
    liveness probe fails `failureThreshold` times in a row, the kubelet kills the container and, by default,
    restarts it. Use liveness only for faults that a restart can fix. The defaults are three failures, ten
    seconds apart. This scene uses shorter times.

    The liveness probe doesn't wait for readiness, so it can kill an application that is still starting.
    A startup probe holds off both other probes until it has passed once. The probes of an existing Pod can't
    be changed, so the last step replaces the Pod.
  question: What happens to web-a if its readiness probe fails?
  answer: The Service stops sending requests to web-a. The container keeps running, and isn't restarted.
  choices:
  - {text: It gets no requests, right: true, why: "A Pod that isn't ready keeps running, but the Service doesn't route to it."}
  - {text: Its container restarts, why: "Other kinds of probe can cause a restart, but a readiness probe never does."}
  - {text: A new Pod replaces it, why: A failed probe doesn't delete or replace a Pod.}
  docs: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
  chapter:
    summary: Probes tell Kubernetes whether an application has started, can take requests, or needs a restart.
    intro: >-
      A crash is the easy kind of failure: the process exits, and Kubernetes restarts it. But a server can also be
      overloaded or frozen while its process runs on. The only way to find out is to ask it.
    outro: >-
      Use a liveness probe only for faults that a restart can fix. If it checks the database too, one database outage
      restarts all your web servers.
    lesson: probes
    task:
      text: |
        `web-a` is overloaded again, and won't recover by itself. Get the kubelet to give this Pod a new container.
        **Restart** doesn't work on this application, but you have its two test URLs:

        ```sh
        kubectl exec web-a -- curl -s localhost/overload
        ```

        ```sh
        kubectl exec web-a -- curl -s localhost/freeze
        ```
      from: "3/1"
      hint: >-
        Only one kind of probe leads to a restart. Which of the two faults makes that probe fail?
      checks:
      - expect: {kind: Pod, metadata: {name: web-a, deletionTimestamp: null}, status: {containerStatuses: [{ready: true, restartCount: {$atLeast: 1}}]}}
      failed:
      - when: {expect: {kind: Pod, metadata: {name: web-a, deletionTimestamp: null}}, atLeast: 0, atMost: 0}
        text: >-
          You deleted the Pod. It has no controller, so nothing replaces it, and `web-b` is left to serve every request.
          A probe would have replaced only the container.
      hints:
      - when:
          all:
          - ran: kubectl exec web-a -- curl -s localhost/freeze
          - expect: {kind: Pod, metadata: {name: web-a}, status: {containerStatuses: [{restartCount: 0}]}}
        text: >-
          The process is frozen. The kubelet waits for three failed liveness probes in a row before it kills the
          container.
      - when: {ran: kubectl exec web-a -- curl -s localhost/overload}
        text: >-
          An overload fails only the readiness probe, which keeps requests away from the Pod. However often that probe
          fails, the kubelet restarts nothing.
      success: >-
        The liveness probe failed three times, so the kubelet killed the container and started a new one. That one
        passes its readiness probe, so the Service sends requests to `web-a` again.
      solution:
      - kubectl exec web-a -- curl -s localhost/freeze
      wrong:
      - run: kubectl exec web-a -- curl -s localhost/overload
        reply: An overload fails only
      - run: kubectl delete pod web-a
        reply: You deleted the Pod
  steps:
  - name: Probe
    text: The kubelet checks each Pod with a readiness probe, and both get requests.
    stages:
    - text: The [Service](service/default/web) sends requests to [two Pods](pod/default/web-a | pod/default/web-b). But a running Pod may be unable to answer.
      passage: >-
        The shop's [Service](service/default/web), its stable address, spreads a client's requests over
        [two Pods](pod/default/web-a | pod/default/web-b). If one of them quietly stopped answering, about half of those
        requests would fail.
      show: [all]
      checks:
      - request: {get: "http://web/", times: 20, status: 200, distinctPods: 2}
    - text: With a [readiness probe]('readinessProbe'), the kubelet checks [this path]('/ready') of each Pod [every second]('periodSeconds').
      passage: >-
        A **probe** is a check that the kubelet, the agent on each node, repeats on a container. This
        [**readiness probe**]('readinessProbe') asks "are you ready?" by fetching [`/ready`]('/ready')
        [every second]('periodSeconds'). Two errors in a row, the `failureThreshold`, count as a no.
      show: [pod/default/web-*]
      manifest: {lines: 11-15}
    - text: The [kubelet's probe](part/kubelet/node-1#readiness) of [web-a](container/default/web-a/web) passes, so the Pod is ready.
      view: {diagram: inside-kubelet, focus: pod/web-a}
      show: [all]
      point: "'passed' | container/default/web-a/web 'Running'"
      checks:
      - expect: {kind: Pod, metadata: {name: web-a}, status: {containerStatuses: [{ready: true}]}}
    - text: Both Pods pass the probe and are [ready]('EndpointSlice'), so [both](pod/default/web-a | pod/default/web-b) get requests.
      show: [all]
      point: "'EndpointSlice'"
      duration: 3s
      checks:
      - request: {get: "http://web/", times: 20, status: 200, distinctPods: 2}
    - prediction: ask
      text: What happens to [web-a](pod/default/web-a) if its readiness probe fails?
      show: [all]
  - name: Readiness
    text: While its readiness probe fails, web-a keeps running but gets no requests.
    stages:
    - text: "[web-a](pod/default/web-a) is overloaded and fails the probe, so all requests go to [web-b](pod/default/web-b)."
      passage: >-
        You overload [`web-a`](pod/default/web-a) through a test URL, and its probe fails. The Pod is marked not ready
        in the EndpointSlice, the Service's list of Pods, so all new requests go to [`web-b`](pod/default/web-b).
        Nothing is restarted, and `web-a` would rejoin as soon as the probe passed.
      show: [all]
      point: pod/default/web-a 'ot ready'
      timeline:
      - {at: 500ms, run: kubectl exec web-a -- curl -s localhost/overload}
      duration: 15s
      skip: [{from: 4s, to: 14s}]
      checks:
      - expect: {kind: EndpointSlice, endpoints: [{targetRef: {name: web-a}, conditions: {ready: false}}, {targetRef: {name: web-b}, conditions: {ready: true}}]}
    - prediction: answer
      text: The [container](container/default/web-a/web) gets no requests while the [probe](part/kubelet/node-1#readiness) fails, but it isn't restarted.
      show: [all]
      view: {diagram: inside-kubelet, focus: pod/web-a}
      checks:
      - expect: {kind: Pod, metadata: {name: web-a}, status: {containerStatuses: [{started: true, ready: false, restartCount: 0}]}}
  - name: Liveness
    text: When the liveness probe fails three times, the kubelet restarts the container.
    view: {diagram: pod, focus: pod/web-a}
    stages:
    - text: A [liveness probe]('livenessProbe') detects a stuck process. Here, [three failures]('failureThreshold') in a row restart it.
      passage: >-
        Some faults never clear up by themselves. For those, a [**liveness probe**]('livenessProbe') asks "are you still
        working at all?" This one fetches `/healthz` every three seconds, and gives up on the container after
        [three failures]('failureThreshold') in a row.
      manifest: {lines: 17-22}
    - text: "The process in the [container](container/default/web-a/web) freezes, so the [liveness probe]('livenessProbe') fails too."
      point: "': liveness' | 'Failed probes'"
      show: [all]
      manifest: {lines: 17-22}
      timeline:
      - {at: 500ms, run: kubectl exec web-a -- curl -s localhost/freeze}
      duration: 7s
      pause: true
      checks:
      - expect: {kind: Event, involvedObject: {name: web-a}, message: {$matches: ^Liveness probe failed}}
      - expect: {kind: Pod, metadata: {name: web-a}, status: {containerStatuses: [{restartCount: 0}]}}
    - text: After the third failure, the kubelet [kills](box '137') the container and [restarts it]('1/1').
      passage: >-
        Another test URL freezes `web-a` completely. After the third failure, the kubelet
        [kills the container](box '137'), shown as `exit 137`, and starts a new one. The Pod is [ready again]('1/1'),
        with one restart on its record.
      show: [pod/default/web-a]
      output: true
      timeline:
      - {at: 6500ms, run: kubectl get pod web-a}
      duration: 7s
      checks:
      - expect: {kind: Pod, metadata: {name: web-a}, status: {containerStatuses: [{ready: true, restartCount: 1}]}}
  - name: Slow start
    failure: true
    text: The liveness probe kills api before it has finished starting.
    view: {diagram: pod, focus: pod/api}
    stages:
    - text: api needs [30 seconds]('needs 30 s') to start, but this probe gives up after [3 checks, 3 seconds apart]('periodSeconds' | 'failureThreshold').
      view: {diagram: pod, focus: pod/web-a}
      manifest: {file: api.yaml, lines: "11, 16-17"}
    - text: "The [liveness probe]('livenessProbe') fails on every attempt, so [api](container/default/api/api) is killed before it can serve."
      passage: >-
        The same probe can do harm. The shop's [`api`](container/default/api/api) needs 30 seconds to start, but its
        [liveness probe]('livenessProbe') runs out of patience after about nine. The kubelet kills a healthy application
        again and again, with a growing pause, the back-off, between attempts.
      show: [all]
      point: "': liveness' | 'Failed probes'"
      manifest: {file: api.yaml, lines: "11, 16-17"}
      timeline:
      - {at: 500ms, run: kubectl apply -f api.yaml}
      skip: [{from: 3s, to: 44s}]
      duration: 45s
      checks:
      - expect: {kind: Event, involvedObject: {name: api}, message: {$matches: failed liveness probe}}
      - expect: {kind: Pod, metadata: {name: api}, status: {containerStatuses: [{restartCount: {$atLeast: 2}}]}}
  - name: Startup
    text: A startup probe holds off the liveness probe until api has started.
    view: {diagram: pod, focus: pod/api}
    stages:
    - text: A [startup probe]('startupProbe') delays the liveness probe. This one allows [12 checks, 5 seconds apart]('periodSeconds' | 'failureThreshold').
      passage: >-
        The fix is a [**startup probe**]('startupProbe'), which holds off the other two probes until it has passed once.
        This one allows [12 checks, 5 seconds apart]('periodSeconds' | 'failureThreshold'), so the application gets a
        minute to start.
      manifest: {file: startup.yaml, from: api.yaml, lines: 11}
    - text: Now [api](container/default/api/api) has time to start, and it becomes ready without a restart.
      passage: >-
        You recreate the Pod with that probe. The first few checks fail, as expected, and then
        [`api`](container/default/api/api) becomes ready without a single restart. From here on, any liveness and
        readiness probes run as usual.
      show: [all]
      point: pod/default/api 'Ready'
      timeline:
      - {at: 500ms, run: kubectl replace --force -f startup.yaml}
      skip: [{from: 3s, to: 44s}]
      duration: 45s
      checks:
      - expect: {kind: Pod, metadata: {name: api}, status: {containerStatuses: [{ready: true, restartCount: 0}]}}
