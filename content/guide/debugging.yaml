apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: debugging, title: Debugging}
cluster: {nodes: 1, addons: []}
view: {diagram: shop, focus: service/shop}
images:
- name: shop
  tags: [v3]
  size: 5M
  listens: [8080]
  startsIn: 0s
  requiredEnv: {anyOf: [PRICE], error: "fatal: PRICE is not set"}
  logs: ["Listening on port 8080"]
  accessLog: "{{method}} {{path}} {{status}}"
  routes:
  - {path: /healthz, body: "ok\n"}
  - {path: /, body: "One coffee, coming up.\n"}
  - {path: /decaf, status: 500, body: "One what?\n"}
  - {path: "*", status: 404}
  onRequest:
  - {path: /decaf, log: "panic: what is decaf?", exitCode: 2}
# The shop has five mistakes, which shop.yaml corrects. Recreate leaves only one Pod to look at.
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: prices}
  data: {coffee: $4}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: shop}
  spec:
    clusterIP: 10.96.0.80
    selector: {app: shop}
    ports: [{port: 80, targetPort: 80}]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: shop}
  spec:
    strategy: {type: Recreate}
    selector: {matchLabels: {app: shop}}
    template:
      metadata: {labels: {app: shop}}
      spec:
        containers:
        - name: shop
          image: shop:v3
          resources: {requests: {cpu: 400}}
          env: [{name: PRIZE, valueFrom: {configMapKeyRef: {name: prices, key: toffee}}}]
          readinessProbe: {httpGet: {path: /health, port: 8080}, periodSeconds: 2}
  ---
  apiVersion: v1
  kind: Namespace
  metadata: {name: street}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: customers, namespace: street}
  spec:
    selector: {matchLabels: {app: customers}}
    template:
      metadata: {labels: {app: customers}}
      spec:
        containers:
        - name: customers
          image: busybox:1.36
          command: [sh, -c, 'while true; do wget -q -T 2 -O /dev/null http://10.96.0.80/ 2>/dev/null & sleep 1; done']
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      selector:
        matchLabels: {app: shop}
      template:
        metadata:
          labels: {app: shop}
        spec:
          containers:
          - name: shop
            image: shop:v3
            resources:
              requests:
                cpu: 400m # Not 400.
            env:
            - name: PRICE # Not PRIZE.
              valueFrom:
                configMapKeyRef:
                  name: prices
                  key: coffee # Not toffee.
            readinessProbe:
              httpGet:
                # Not /health.
                path: /healthz
                port: 8080
              periodSeconds: 2
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: shop
    spec:
      selector: {app: shop}
      ports:
      - port: 80
        targetPort: 8080 # Not 80.
scene:
  values:
    pod: kubectl get pods -l app=shop -o jsonpath='{.items[0].metadata.name}'
  docs: https://kubernetes.io/docs/tasks/debug/debug-application/
  chapter:
    title: Debugging
    summary: The shop is down for five reasons at once. Find each of them with get, describe, events, logs and exec.
    lesson: debugging
    outro: |
      ## The chart {#chart}

      Start with `kubectl get pods`, and take the first entry that fits. Each command begins with `kubectl`.

      1. `Pending`: is there a node for it?
         - Run `describe pod NAME`, and read the events.
         - Suspect a request that no node has room for, or a claim that has no volume.
      2. `ImagePullBackOff` or `ErrImagePull`: can the node get the image?
         - Run `events --for pod/NAME`.
         - Suspect a typo in the name or the tag, an image that was never pushed, or a registry that wants a login.
      3. `CreateContainerConfigError`, or stuck in `ContainerCreating`: is everything there that it needs?
         - Run `describe pod NAME`, and read the events.
         - Suspect a missing ConfigMap, Secret or key, or a volume that can't be mounted.
      4. `CrashLoopBackOff`, or a growing number of restarts: why does the program stop?
         - Run `logs NAME --previous`. If that explains nothing, read `Last State` in `describe pod NAME`.
         - Suspect a missing setting, a bug, a wrong command, or too little memory (`OOMKilled`).
      5. `Running`, but `0/1` ready: why does the probe fail?
         - Run `describe pod NAME`, and read the events.
         - Suspect the probe's path or port, or a program that is still starting.
      6. Ready, but no answer: is it the program, or the way there?
         - Run `exec NAME -- wget -qO- localhost:PORT`, or `curl` if the image has that. If it gets no good answer, read `logs NAME`.
         - If it works, run `describe service NAME`. Without endpoints, suspect the selector. With them, suspect `targetPort`, or a
           program that listens only on `127.0.0.1`.
  # A sentence names the Pod, and the lines of a long output that the card keeps. On a phone, each text reserves two rows.
  steps:
  - name: Pending
    omit: &plain [deployment/*, versions, capacity, control-plane]
    # The diagram would give the cause away.
    hide: ["'Insufficient cpu'"]
    stages:
    - text: The shop is down.
      passage: >-
        I have a confession. I lost the shop's manifest, so I typed it again from memory. Kubernetes accepted it without a
        murmur, and we haven't sold a coffee since.
      show: [all]
      output: true
      checks:
      - &unscheduled {expect: {kind: Pod, metadata: {labels: {app: shop}}, status: {conditions: [{type: PodScheduled, reason: Unschedulable}]}}}
      goal:
        text: Where do you start?
        buttons:
        - {text: kubectl delete pods, run: &delete kubectl delete pods -l app=shop}
        - {text: kubectl get pods, run: &get kubectl get pods}
        checks:
        - {ran: kubectl get pods, succeeded: true, hold: 1s}
        hints:
        - when: {ran: kubectl delete pods}
          text: >-
            Off and on again gets you a new Pod from the same template, with the same problem. It can also destroy the evidence.
            Look first.
        success: >-
          Always start there. `get` doesn't say why, but its `STATUS` column says how far a Pod has come. This one is `Pending`,
          which is not far.
        solution: *get
        wrong:
        - {run: *delete, reply: Off and on}
    - text: "The [Pod's events](pod/default/shop-* | 'Events:' | 'Warning' | 'FailedScheduling' | 'default-scheduler') say why it has no node."
      show: [all]
      output: true
      fails: true
      checks: [*unscheduled]
      goal:
        text: Find out why it's Pending.
        buttons:
        - &logsButton {text: kubectl logs, run: &logs "kubectl logs {pod}"}
        - &execButton {text: kubectl exec, run: &exec "kubectl exec {pod} -- wget -qO- localhost:8080"}
        - &describeButton {text: kubectl describe pod, run: &describe "kubectl describe pod {pod}"}
        checks:
        - {ran: kubectl describe pod, succeeded: true, hold: 1s}
        hints:
        - when: {all: [&ranLogs {ran: kubectl logs}, &ranExec {ran: kubectl exec}]}
          text: Both `logs` and `exec` need a container, and there isn't one yet. Ask Kubernetes about the Pod instead.
        - when: *ranLogs
          text: There is no log. `logs` shows what your program has printed, and it hasn't even started.
        - when: *ranExec
          text: There's nowhere to go. `exec` runs a command in a container, and this Pod doesn't even have a node.
        success:
        - text: >-
            `describe` prints a long report, and the best part is at the end. The **events** are notes that Kubernetes leaves about
            what it tried. This one says `Insufficient cpu`. I meant to request `400m`, or 0.4 cores, and asked for 400 cores.
          checks:
          - script: kubectl describe pod -l app=shop | grep -q 'FailedScheduling.*Insufficient cpu'
        solution: *describe
        wrong:
        - {run: *logs, reply: There is no log}
        - {run: *exec, reply: There's nowhere}
        - {run: [*logs, *exec], reply: Both}

  - name: No container
    text: "The [Pod's events](pod/default/shop-* | 'find key' | 'toffee' | 'in ConfigMap') say why it has no container."
    passage: >-
      I've added the `m`, and the new Pod has a node. The shop is still closed, but its status is now `CreateContainerConfigError`,
      and in this trade a different error counts as progress.
    omit: *plain
    show: [all]
    output: true
    fails: true
    run:
    - kubectl set resources deployment shop --requests=cpu=400m
    - sleep 3
    - *get
    checks:
    - expect: {kind: Pod, metadata: {labels: {app: shop}}, status: {containerStatuses: [{state: {waiting: {reason: CreateContainerConfigError}}}]}}
    - &onePod {expect: {kind: Pod, metadata: {labels: {app: shop}}}, atLeast: 1, atMost: 1}
    goal:
      text: Find out what's behind this error.
      buttons:
      - *logsButton
      - &eventsButton {text: kubectl events, run: &events "kubectl events --for pod/{pod} --no-headers"}
      checks:
      - {ran: kubectl events, succeeded: true, hold: 1s}
      hints:
      - when: *ranLogs
        text: A node, but still no container, and so no log. Until your program has started, only Kubernetes has anything to tell.
      success:
      - text: >-
          `events` gives you those notes without the report. I had asked for the price of `toffee`, and the ConfigMap has no such key.
          We don't sell toffee.
        checks:
        - script: kubectl events | grep -q 'find key toffee'
      solution: *events
      wrong:
      - {run: *logs, reply: "A node, but"}

  - name: CrashLoopBackOff
    text: "The [Pod's log](pod/default/shop-* | 'PRICE is not set' | 'Exit Code') says why its program exits."
    passage: >-
      With the right key, the container starts. Then it stops, and the kubelet starts it again, and it stops. A Pod in
      that loop shows `Error` or `CrashLoopBackOff`.
    omit: *plain
    show: [all]
    output: true
    fails: true
    run:
    - >-
      kubectl patch deployment shop -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"shop","env":[{"name":"PRIZE","valueFrom":{"configMapKeyRef":{"key":"coffee"}}}]}]}}}}'
    - sleep 8
    - *get
    checks:
    - expect: {kind: Pod, metadata: {labels: {app: shop}}, status: {containerStatuses: [{restartCount: {$atLeast: 1}}]}}
    - *onePod
    goal:
      text: Find out why it stops.
      buttons: [*describeButton, *execButton, *logsButton]
      checks:
      - {ran: kubectl logs, succeeded: true, hold: 1s}
      hints:
      - when: {all: [&described {ran: kubectl describe pod}, *ranExec]}
        text: Kubernetes knows only that the program exited, and it's never there long enough for `exec`. But did it leave a note?
      - when: *described
        text: Exit code 1. Kubernetes knows that the program gave up, but not why. Only the program knows that.
      - when: *ranExec
        text: You can't get in. `exec` needs a running container, and this one is over in a moment.
      success:
      - text: >-
          Once a program has run, read its **log**, which is whatever it printed. This one wants a variable called `PRICE`.
          I had offered it a `PRIZE`.
        checks:
        - script: kubectl logs deployment/shop | grep -q 'PRICE is not set'
      solution: *logs
      wrong:
      - {run: *describe, reply: Exit code 1}
      - {run: *exec, reply: You can't get in}
      - {run: [*describe, *exec], reply: Kubernetes knows only}

  - name: Not ready
    text: "The [Pod's events](pod/default/shop-* | 'Unhealthy' | 'Readiness probe' | 'HTTP probe' | 'statuscode') say why it isn't ready."
    passage: >-
      Now it's `Running`, which sounds like the end of the matter. But `READY` says `0/1`, and a Pod that isn't ready gets no
      customers.
    omit: *plain
    show: [all]
    output: true
    run:
    - >-
      kubectl patch deployment shop --type=json -p
      '[{"op":"replace","path":"/spec/template/spec/containers/0/env/0/name","value":"PRICE"}]'
    - sleep 6
    - *get
    checks:
    - expect: {kind: Event, reason: Unhealthy, message: {$matches: "404"}}
    - *onePod
    goal:
      text: Find out why it isn't ready.
      buttons: [*logsButton, *eventsButton, *describeButton]
      checks:
      - {any: [*described, {ran: kubectl events}], hold: 1s}
      hints:
      - when: *ranLogs
        text: The shop thinks that it's doing fine. It's the kubelet that disagrees, and where does Kubernetes leave its notes?
      success:
      - text: >-
          The readiness probe got a 404: no such page. I had it ask for `/health`, and the shop answers at `/healthz`. Even a healthy
          Pod fails if you ask the wrong question.
        checks:
        - script: kubectl describe pod -l app=shop | grep -q 'Unhealthy.*Readiness probe.*HTTP probe.*statuscode. 404'
      solution: *describe
      wrong:
      - {run: *logs, reply: The shop thinks}

  - name: No answer
    omit: *plain
    stages:
    - text: "The [Pod](pod/default/shop-* | 'One coffee' | 'ContainersReady') is ready, and every customer is turned away."
      passage: >-
        `Running`, and `1/1` ready. Kubernetes is completely satisfied, and every customer is still turned away. Either the shop
        doesn't answer, or they aren't getting to it.
      show: [all]
      output: true
      run:
      - >-
        kubectl patch deployment shop -p
        '{"spec":{"template":{"spec":{"containers":[{"name":"shop","readinessProbe":{"httpGet":{"path":"/healthz"}}}]}}}}'
      - kubectl rollout status deployment shop
      - *get
      checks:
      - &shopReady {expect: {kind: Deployment, metadata: {name: shop}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}}
      - *onePod
      goal:
        text: Find out which.
        buttons: [*describeButton, *logsButton, *execButton]
        checks:
        - {ran: kubectl exec, succeeded: true, hold: 1s}
        hints:
        - when: {all: [*described, *ranLogs]}
          text: Neither Kubernetes nor the shop has a complaint. You'll have to go in and order a coffee yourself.
        - when: *described
          text: There's nothing wrong with this Pod, as far as Kubernetes can tell. It has never tried the coffee.
        - when: *ranLogs
          text: The shop is listening on port 8080, and has no complaints. That's worth remembering, but it doesn't settle the question.
        success: >-
          `exec` runs a command inside the container. This one ordered a coffee from `localhost:8080`, and got it. So the shop works,
          and the trouble is on the way there.
        solution: *exec
        wrong:
        - {run: *describe, reply: There's nothing wrong}
        - {run: *logs, reply: The shop is listening}
        - {run: [*describe, *logs], reply: Neither Kubernetes}
    - text: "The shop works, so the trouble is [on the way to it](service/default/shop | 'TargetPort' | 'Endpoints')."
      show: [all]
      output: true
      goal:
        text: Find the last mistake.
        buttons:
        - {text: kubectl events, run: &serviceEvents kubectl events --for service/shop}
        - {text: kubectl describe service, run: &describeService kubectl describe service shop}
        checks:
        - {ran: kubectl describe service, succeeded: true, hold: 1s}
        hints:
        - when: {ran: kubectl events}
          text: The Service has no events. Kubernetes reports what it failed to do, and here it's doing exactly what I asked.
        success:
        - text: >-
            `Endpoints` has the Pod's address, so the selector is right. But `TargetPort` is 80, and the shop listens on 8080. Every
            customer was sent to a port where nothing listens.
          checks:
          - script: kubectl describe service shop | grep -q '^Endpoints.*:80$'
        solution: *describeService
        wrong:
        - {run: *serviceEvents, reply: The Service has no events}

  - name: Open
    text: The corrected manifest opens the shop.
    passage: >-
      Five mistakes, and you met them in the order in which a Pod comes to life: node, settings, program, probe, Service. Each one
      hid the next. Here is the manifest that I should have typed.
    listing: shop.yaml
    omit: *plain
    show: [all]
    goal:
      text: Open the shop.
      buttons:
      - {text: Apply the manifest, run: kubectl apply -f shop.yaml}
      checks:
      - {expect: {kind: Service, metadata: {name: shop}, spec: {ports: [{targetPort: 8080}]}}, hold: 3s}
      - *shopReady
      success:
      - text: Coffee, at last. And this time I'm keeping the file.
        checks:
        - request: {get: "http://10.96.0.80/", from: node-1, times: 3}

  - name: A restart
    text: "The [previous container's log](pod/default/shop-* | 'Listening' | 'decaf') says why it stopped."
    passage: >-
      One more, and this one isn't my fault. A customer asked for something unusual, and the shop blinked. It's ready again, and
      all that `get` has to say is a 1 under `RESTARTS`.
    omit: *plain
    show: [all]
    output: true
    fails: true
    run:
    - kubectl exec -n street deployment/customers -- wget -qO- 10.96.0.80/decaf
    - sleep 6
    - *get
    checks:
    - expect: {kind: Pod, metadata: {labels: {app: shop}}, status: {containerStatuses: [{restartCount: 1, ready: true}]}}
    goal:
      text: Find its last words.
      buttons:
      - *logsButton
      - {text: kubectl logs --previous, run: &previous "kubectl logs {pod} --previous"}
      checks:
      - {ran: kubectl logs --previous, succeeded: true, hold: 1s}
      hints:
      - when: *ranLogs
        text: That's the log of the new container, which is young and has seen nothing. You want the one before it.
      success:
      - text: >-
          Decaf, of course. The kubelet keeps the log of the container before the current one. Had you deleted the Pod to fix it, the
          log would have gone too.
        checks:
        - script: kubectl logs deployment/shop --previous | grep -q decaf
      solution: *previous
      wrong:
      - {run: *logs, reply: That's the log of the new}

  - name: The routine
    text: The shop is open.
    passage: |
      That's the whole routine. `get` tells you how far a Pod has come. Until its program runs, ask Kubernetes, with `describe` or
      `events`. After that, ask the program, with `logs`. If neither has a complaint, go in with `exec`.

      It's also the end of the guide's core. You can put an application on Kubernetes, and find out why it's down. The other chapters
      are there for when you need them, and this chart is for 3 a.m.
    omit: *plain
    show: [all]
    checks: [*shopReady]
