apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: pod, title: Pod}
cluster: {nodes: 1, provider: none, addons: []}
view: {diagram: pod, focus: pod/web}
images:
- {name: db, size: 5M, tags: [v1], listens: [5432]}
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: {name: db}
  spec:
    containers: [{name: db, image: "db:v1"}]
files:
  web.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      initContainers:
      - name: setup
        image: busybox:1.36
        command:
        - sh
        - -c
        - |
          sleep 3; cd /html
          echo Hello from the app > index.html
        volumeMounts:
        - name: html
          mountPath: /html
      - name: sidecar
        image: busybox:1.36
        restartPolicy: Always
        command: [sleep, infinity]
      containers:
      - name: app
        image: nginx:1.27
        volumeMounts:
        - name: html
          mountPath: /usr/share/nginx/html
      volumes:
      - name: html
        emptyDir: {}
  api.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: api
    spec:
      initContainers:
      - name: migrate
        image: busybox:1.36
        command: [sh, -c]
        args:
        - |
          sleep 3
          echo "Can't reach db" >&2
          exit 1
      containers:
      - name: app
        image: nginx:1.27
scene:
  group: Workloads
  notes: |
    A Pod is the smallest unit that you can deploy: one or more containers on the same node. Most Pods
    have a single container. Containers in the same Pod share an IP address, so they reach each other on
    `localhost`, and they can mount the same volumes. Here, the init container writes the page that the
    app serves.

    Regular init containers run first, one at a time, and each must succeed before the next one starts. A
    sidecar is an init container with `restartPolicy: Always`: it starts before the application and keeps
    running beside it. Typical sidecars ship logs or proxy traffic.

    By default, the kubelet retries a failed init container with a growing delay. The Pod stays
    Pending, and kubectl shows `Init:Error` or `Init:CrashLoopBackOff`.
  question: If an init container fails every time, when does the app start?
  answer: By default, the kubelet keeps retrying the init container. The app waits for it to succeed, so it never starts.
  choices:
  - {text: Never, right: true, why: The app only starts after the init container has succeeded.}
  - {text: As soon as it has exited, why: "Exiting isn't enough. An init container must succeed, with exit code 0."}
  - {text: After three attempts, why: "By default, the kubelet retries without a limit. It never skips an init container."}
  docs: https://kubernetes.io/docs/concepts/workloads/pods/
  chapter:
    title: Pods
    summary: A Pod runs one or more containers on the same node, where they share an IP address and can share files.
    lesson: pods
    task:
      text: >-
        Give the `web` Pod a new `app` container without interrupting its sidecar. Watch whether `setup` runs again.
      from: "2/2"
      hint: >-
        Deleting the Pod would stop all its containers. Use **Restart**, the circular arrow, on just one of them.
      checks:
      - expect:
          kind: Pod
          metadata: {name: web, $original: true}
          status:
            initContainerStatuses: [{name: sidecar, restartCount: 0}]
            containerStatuses: [{name: app, restartCount: {$atLeast: 1}, ready: true}]
      failed:
      - when: {expect: {kind: Pod, metadata: {name: web, deletionTimestamp: null}}, atLeast: 0, atMost: 0}
        text: >-
          Deleting the Pod stops all of its containers, including the sidecar, and discards its volume. This Pod has no
          controller, so nothing replaces it.
      success: >-
        Only `app` was replaced, and `setup` didn't run again. The IP address and the volume belong to the Pod, so the
        new container serves the same page at the same address.
      solution:
      - kubectl exec web -c app -- sh -c 'kill 1'
      wrong:
      - run: kubectl delete pod web
        reply: Deleting the Pod
  steps:
  - name: Init
    text: This Pod has three containers, and its init container runs first.
    stages:
    - text: Most Pods run one [container](container/default/db/db), as the shop's database does. Some applications need more.
      view: {diagram: pod, focus: pod/db}
      show: [all]
      checks:
      - expect: {kind: Pod, metadata: {name: db}, status: {containerStatuses: [{name: db, ready: true}]}}
    - text: "The web Pod has three containers: [one for setup]('name: setup'), a supporting [sidecar]('name: sidecar' | 'restartPolicy'), and the [app]('name: app')."
      manifest: {file: web.yaml, lines: "2, 5-7, 18, 20, 22-23"}
    - text: An [init container](container/default/web/setup) runs first, and the [other containers](container/default/web/sidecar | container/default/web/app) wait for it.
      hide: [volume/*]
      show: [box 'now']
      point: "container/default/web/setup 'Running' | 'Init:0/2'"
      timeline:
      - {at: 0s, run: kubectl apply -f web.yaml}
      duration: 3s
      pause: true
      checks:
      - expect:
          kind: Pod
          metadata: {name: web}
          status:
            initContainerStatuses:
            - {name: setup, state: {running: {$not: null}}}
            - {name: sidecar, state: {waiting: {$not: null}}}
            containerStatuses: [{name: app, state: {waiting: {$not: null}}}]
  - name: Start
    text: Once the init container succeeds, the sidecar starts, and then the app.
    stages:
    - text: The [init container](container/default/web/setup) writes the shop's page to a shared directory, a [volume](volume/*), and exits.
      show: [box 'now']
      point: "container/default/web/setup 'Completed'"
      duration: 2s
      checks:
      - expect: {kind: Pod, metadata: {name: web}, status: {initContainerStatuses: [{name: setup, state: {terminated: {reason: Completed}}}]}}
    - text: The [sidecar](container/default/web/sidecar) starts next, and keeps running beside the [app](container/default/web/app), which starts last.
      show: [all]
      duration: 5s
      # The time axis would grow until the order is too small to see.
      pause: true
      checks:
      - expect:
          kind: Pod
          metadata: {name: web}
          status:
            initContainerStatuses:
            - {name: setup, state: {terminated: {reason: Completed}}}
            - {name: sidecar, state: {running: {$not: null}}}
            containerStatuses: [{name: app, ready: true}]
      - script: kubectl get pod web -o jsonpath='{.status.initContainerStatuses[*]..startedAt} {.status.containerStatuses[*]..startedAt}' | tr ' ' '\n' | sort -c
  - name: Share
    text: The containers share one IP address, so localhost reaches the app.
    stages:
    - text: The [sidecar](container/default/web/sidecar) and the [app](container/default/web/app) share the Pod's one [IP address](pod/default/web@status.podIP).
      hide: [box 'now']
      point: "'10.244.'"
      checks:
      - script: test "$(kubectl exec web -c sidecar -- hostname -i)" = "$(kubectl get pod web -o jsonpath='{.status.podIP}')"
    - text: So the [sidecar](container/default/web/sidecar) can send a request to localhost, and the [app](container/default/web/app) returns its [page]('Hello').
      hide: [box 'now']
      show: [pod/default/web@status.podIP]
      output: true
      timeline:
      - {at: 500ms, run: kubectl exec web -c sidecar -- wget -qO- localhost}
      duration: 2s
      checks:
      - script: kubectl exec web -c sidecar -- wget -qO- localhost
        output: Hello from the app
      - script: test "$(kubectl exec web -c sidecar -- hostname -i)" = "$(kubectl exec web -c app -- hostname -i)"
    - prediction: ask
      text: If an [init container](container/default/web/setup) fails every time, when does the [app](container/default/web/app) start?
      hide: [box 'now']
  - name: Init fails
    failure: true
    text: In this Pod, the init container keeps failing, so the app never starts.
    view: {diagram: pod, focus: pod/api}
    stages:
    - text: "The api Pod has an [init container]('initContainers' | 'name: migrate') that always [exits with an error]('exit 1')."
      manifest: {file: api.yaml, lines: "6-7, 9-14"}
    - text: The [init container](container/default/api/migrate) fails, and so does its retry. The [app](container/default/api/app) has to wait.
      show: [all]
      timeline:
      - {at: 0s, run: kubectl apply -f api.yaml}
      duration: 8s
      pause: true
      checks:
      - script: kubectl get pod api | grep -q Init:Error
    - text: The kubelet keeps restarting the [init container](container/default/api/migrate), and waits longer after each failure.
      show: [all]
      point: "'Back-off 20' | 'Init:'"
      skip: [{from: 0s, to: 40s}]
      duration: 40s
      checks:
      - expect:
          kind: Pod
          metadata: {name: api}
          status:
            phase: Pending
            initContainerStatuses: [{name: migrate, restartCount: {$atLeast: 2}, lastState: {terminated: {exitCode: 1}}}]
            containerStatuses: [{name: app, restartCount: 0, state: {waiting: {reason: PodInitializing}}}]
    - prediction: answer
      text: The [app](container/default/api/app) never starts, because the [init container](container/default/api/migrate) never succeeds.
      show: [all]
