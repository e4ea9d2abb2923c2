apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: pods
  title: Pods and their containers
  minutes: 8
  concepts: [Pod, Init container, Sidecar]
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
view: {diagram: pod, focus: pod/shop}
steps:
- name: init
  text: |
    # The first container comes first

    A pod may have several containers. **Init containers** run before the others, in their order. Each has to finish
    before the next starts.

    The first one here, `wait-for-db`, waits for a Service called db. So nothing else has started:

    - `kubectl logs shop -c wait-for-db --tail=3`{run}

    Give it what it waits for:

    - `kubectl create service clusterip db --tcp=5432`{run}
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      status: {initContainerStatuses: [{name: wait-for-db, state: {terminated: {exitCode: 0}}}]}
    text: The init container is done
    why: It still waits.
  hints:
  - {after: 60s, text: "`kubectl create service clusterip db --tcp=5432`{run}"}
  solution: [kubectl create service clusterip db --tcp=5432]
  failed:
    when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: shop}}, atLeast: 0, atMost: 0}
    text: The pod is gone, and nobody makes it again.
  wrong:
  - {run: kubectl delete pod shop, failed: true}
- name: crash
  text: |
    # Find out why it ends

    Now the application, `web`, starts and ends at once. The kubelet starts it again, and waits longer each time. This
    is called **CrashLoopBackOff**. It says what the kubelet does. It does not say why the program ends.

    That stands in the log of the run before:

    - `kubectl logs shop -c web --previous`{run}

    Read it, and make what is missing.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: shop}, status: {containerStatuses: [{name: web, ready: true}]}}
    hold: 5s
    text: The application runs
    why: It has ended again.
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: mail}}}
    text: The Service is there. The kubelet waits before it starts the container again, five minutes at most. Let time pass faster.
  - {after: 60s, text: "The log names a Service that does not exist. Make it as you made db."}
  - {after: 120s, text: "`kubectl create service clusterip mail --tcp=25`{run}"}
  solution: [kubectl create service clusterip mail --tcp=25]
  quiz:
    ask: Where do you look first when a pod says CrashLoopBackOff?
    options:
    - You look at the log of the run before.
    - You look for a node with more room.
    - You look at the Service of the pod.
    answer: 0
- name: sidecar
  text: |
    # A helper beside it

    The container `log-shipper` is a **sidecar**: an init container that does not have to finish. It starts before the
    application and runs for as long.

    Both have one address, and here they share a folder. The application wrote into it, the sidecar reads it:

    - `kubectl logs shop -c log-shipper --tail=1`{run}

    End the sidecar alone:

    - `kubectl exec shop -c log-shipper -- kill 1`{run}
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      status: {initContainerStatuses: [{name: log-shipper, restartCount: 0}]}
    atLeast: 0
    atMost: 0
    hold: 2s
    text: The sidecar was started again
    why: It still runs for the first time.
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: shop}
      status: {containerStatuses: [{name: web, ready: true}]}
    keep: true
    text: The application runs
    why: It is not ready.
  hints:
  - {after: 60s, text: "`kubectl exec shop -c log-shipper -- kill 1`{run}"}
  solution: [kubectl exec shop -c log-shipper -- kill 1]
  quiz:
    ask: What happened to the application meanwhile?
    options:
    - It went on.
    - It was started again together with the sidecar.
    - It waited for the sidecar.
    answer: 0
- name: delete
  text: |
    # Nobody guards a single pod

    The kubelet starts containers again. It does not bring back a pod that was deleted. For that somebody has to want
    the pod, such as a Deployment.

    Two pods are here: shop, which you know, and one of the Deployment cart. Delete both:

    - `kubectl delete pods --all`{run}
    - `kubectl get pods`{run}
  predict: {ask: "Both are deleted. Which one stays away? Select it.", pick: pod, answer: shop}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: shop}}
    atLeast: 0
    atMost: 0
    hold: 3s
    text: The pod shop is gone
    why: It is still there.
  - history: {event: Added, kind: Pod, selector: app=cart}
    text: The pod of cart was replaced
    why: The old pod of cart still runs.
  hints:
  - {after: 60s, text: "`kubectl delete pods --all`{run}"}
  solution: [kubectl delete pods --all]
next: "Start a container for a moment, and look around in it: `kubectl run look -it --rm --image=busybox:1.36 -- sh`{run}"
