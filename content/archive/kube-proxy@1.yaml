apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: kube-proxy
  title: kube-proxy and its rules
  minutes: 7
  concepts: [kube-proxy, Service, Endpoint]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 10
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-a
    labels: {app: web}
  spec:
    terminationGracePeriodSeconds: 2
    nodeSelector: {kubernetes.io/hostname: node-2}
    containers:
    - name: nginx
      image: nginx:1.27
      ports:
      - containerPort: 80
      readinessProbe:
        exec: {command: [test, "!", -e, /tmp/busy]}
        periodSeconds: 2
        failureThreshold: 1
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-b
    labels: {app: web}
  spec:
    terminationGracePeriodSeconds: 2
    nodeSelector: {kubernetes.io/hostname: node-2}
    containers:
    - name: nginx
      image: nginx:1.27
      ports:
      - containerPort: 80
      readinessProbe:
        exec: {command: [test, "!", -e, /tmp/busy]}
        periodSeconds: 2
        failureThreshold: 1
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-c
    labels: {app: wep}
  spec:
    terminationGracePeriodSeconds: 2
    nodeSelector: {kubernetes.io/hostname: node-2}
    containers:
    - name: nginx
      image: nginx:1.27
      ports:
      - containerPort: 80
      readinessProbe:
        exec: {command: [test, "!", -e, /tmp/busy]}
        periodSeconds: 2
        failureThreshold: 1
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
      command: [sh, -c, "while true; do wget -q -T 1 -O /dev/null http://web/; sleep 1; done"]
view: {diagram: service, focus: service/web}
steps:
- name: label
  text: |
    # One address, several pods

    A **Service** gives pods one common address. No machine has this address. It exists only in packet rules, which
    **kube-proxy** writes on every node. They say: whoever wants this address is led to one of these pods, by chance.

    Three pods shall stand behind web. One gets no requests:

    - `kubectl get service web -o wide`{run}
    - `kubectl get pods --show-labels`{run}

    The Service picks pods by a label. Correct the one that is misspelt:

    - `kubectl label pod web-c app=web --overwrite`{run}
  predict: {ask: "Which pod gets no requests now? Select it.", pick: pod, answer: web-c}
  checks:
  - request: {get: "http://web/", from: app=client, times: 24, distinctPods: 3}
    text: Three pods answer
    why: "{pods} pods answer."
  hints:
  - when: {expect: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: wep}}}}
    text: "Now the Service looks for the misspelt label. Let it look for the right one again: `kubectl set selector service web app=web`{run}"
  - {after: 60s, text: "`kubectl label pod web-c app=web --overwrite`{run}"}
  solution: [kubectl label pod web-c app=web --overwrite]
  wrong:
  - {run: kubectl set selector service web app=wep, hint: Now the Service}
- name: busy
  text: |
    # Take one out

    The rules name only pods that are **ready**. Let web-b say that it is busy:

    - `kubectl exec web-b -- touch /tmp/busy`{run}

    Its line is taken off every node. The client loses no request.
  checks:
  - expect:
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata: {labels: {kubernetes.io/service-name: web}}
      endpoints: [{targetRef: {name: web-b}, conditions: {ready: false}}]
    hold: 3s
    text: web-b is left out
    why: It still gets requests.
  - request: {get: "http://web/", from: app=client, times: 8}
    keep: true
    text: Every request is answered
  hints:
  - {after: 60s, text: "`kubectl exec web-b -- touch /tmp/busy`{run}"}
  solution: [kubectl exec web-b -- touch /tmp/busy]
  quiz:
    ask: Does a request pass through kube-proxy on its way?
    options:
    - It does, on the node of the client.
    - It does not. The node itself follows the rules that kube-proxy wrote.
    - It does, on the node of the pod.
    answer: 1
- name: stale
  text: |
    # Rules that nobody renews

    The client is on node-1. Take the kube-proxy of that node away, then delete a pod that gets requests:

    - `Unplug kube-proxy of node-1`{do}
    - `kubectl delete pod web-a`{run}

    The old rules stay and still work for web-c. But they also lead to a pod that is gone. Watch the requests of the
    client.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: web-a}}
    atLeast: 0
    atMost: 0
    hold: 5s
    text: The pod web-a is gone
    why: It is still there.
  - script: |
      kubectl exec client -- sh -c '
        for i in 1 2 3 4 5 6 7 8; do wget -q -T 1 -O /dev/null http://web/ || exit 0; done
        exit 1'
    text: Requests of the client are lost
    why: All are answered.
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: web-a}}, atLeast: 0, atMost: 0}
    after: 20s
    text: "If no request is lost, kube-proxy was still there and has renewed the rules. Choose **Start over**, and unplug it first."
  - {after: 60s, text: "First `Unplug kube-proxy of node-1`{do}, then `kubectl delete pod web-a`{run}"}
  solution:
  - {fail: {component: kube-proxy, node: node-1}}
  - kubectl delete pod web-a
  wrong:
  - {run: kubectl delete pod web-a, hint: If no request is lost}
- name: renew
  text: |
    # Renew them

    - `Plug in kube-proxy of node-1`{do}

    It reads which pods are ready now, and writes all rules anew.
  checks:
  - request: {get: "http://web/", from: app=client, times: 16}
    text: Every request of the client is answered
    why: Some requests still go to the pod that is gone.
  hints:
  - {after: 45s, text: "`Plug in kube-proxy of node-1`{do}"}
  solution: [{mend: {component: kube-proxy, node: node-1}}]
  quiz:
    ask: A Service has an address, but nobody answers there. What do you look at first?
    options:
    - You look whether pods with its label are there and ready.
    - You look for its address on one of the machines.
    - You look whether it runs.
    answer: 0
next: "Let each client keep its pod: `kubectl patch service web -p '{\"spec\":{\"sessionAffinity\":\"ClientIP\"}}'`{run}"
