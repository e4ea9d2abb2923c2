apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: service, title: Service}
cluster: {nodes: 2, provider: none, addons: [dns]}
view: {diagram: service, focus: service/web}
images:
- name: web
  tags: [v1]
  size: 5M
  listens: [8080]
  routes: [{path: "*", body: "Hello from {{ip}}\n"}]
files:
  service.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      clusterIP: 10.96.0.80
      selector:
        app: web
      ports:
      - port: 80
        targetPort: 8080
  wrong-port.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      clusterIP: 10.96.0.80
      selector:
        app: web
      ports:
      - port: 80
        targetPort: 9090
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 2
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
        - name: web
          image: web:v1
          ports: [{containerPort: 8080}]
          readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 1}
          lifecycle: {preStop: {sleep: {seconds: 1}}}
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: client, labels: {app: client}}
  spec:
    containers:
    - name: client
      image: busybox:1.36
      command: [sh, -c, "while true; do wget -q -T 1 -O /dev/null http://web/; sleep 0.5; done"]
scene:
  group: Networking
  notes: |
    Each Pod has its own IP address, and a replacement usually gets another one. By default, a Service
    gives its Pods one DNS name and one cluster IP. Both stay the same while Pods come and go, so clients
    don't have to change anything. This manifest sets `clusterIP`, but you normally let Kubernetes choose it.

    The Service's EndpointSlice lists the Pods that its selector matches. In this cluster,
    kube-proxy's iptables rules send each new connection to one of the ready Pods, at random.

    Clients connect to `port`, and the Service forwards to `targetPort`. Kubernetes doesn't check that
    anything listens there, and the readiness probe has its own port, 8080 here. That's why the Pods stay
    ready while every connection to the Service is refused.
  question: The Pods listen on port 8080. What happens if you set `targetPort` to 9090?
  answer: Every connection is refused, but the Pods stay ready, because their readiness probe still checks port 8080.
  choices:
  - {text: The Pods switch to 9090, why: "The application chooses its port, and a Service can't change it."}
  - {text: The change is rejected, why: Kubernetes doesn't check that anything listens on the targetPort.}
  - {text: Connections fail, right: true, why: "The Pods stay ready, but they refuse connections to port 9090."}
  docs: https://kubernetes.io/docs/concepts/services-networking/service/
  chapter:
    title: Services
    summary: A Service gives clients one name and one IP address that stay the same while Pods come and go.
    lesson: service
    task:
      text: >-
        The Service has two Pods. Get both replaced by new ones, without an outage and without changing the Service.
      from: "1/6"
      hint: >-
        Delete one Pod with its trash can handle, wait until the replacement is ready, and then delete the other.
      checks:
      - {expect: {kind: Pod, metadata: {labels: {app: web}, $original: false, deletionTimestamp: null}, status: {containerStatuses: [{ready: true}]}}, atLeast: 2}
      - expect: {kind: Service, metadata: {name: web}, spec: {clusterIP: 10.96.0.80, selector: {$exactly: {app: web}}, ports: [{targetPort: 8080}]}}
      failed:
      - when: {expect: {kind: Service, metadata: {name: web, deletionTimestamp: null}}, atLeast: 0, atMost: 0}
        text: >-
          You deleted the Service, and with it the name and the address that the client uses. Its Pods still run, but
          the client can't find them.
      - when: {history: {event: Modified, kind: Service, name: web}}
        text: >-
          You changed the Service, which decides where the client's requests go. It needs no change when Pods are
          replaced, because its selector matches the new ones too.
      - when: {expect: {kind: Pod, metadata: {labels: {app: web}, deletionTimestamp: null}, status: {containerStatuses: [{ready: true}]}}, atLeast: 0, atMost: 0}
        text: >-
          That was an outage. You took the second Pod away before the first replacement was ready, so the Service had no
          ready Pod.
      hints:
      - when: {expect: {kind: Pod, metadata: {labels: {app: web}, $original: true, deletionTimestamp: null}}, atMost: 1}
        text: >-
          One of the original Pods is still in the Service. Take it away once the other one's replacement is ready.
      success:
      - when: {expect: {kind: Pod, metadata: {labels: {app: null}, deletionTimestamp: null}}}
        text: >-
          Two new Pods serve the client, at the same cluster IP. But removing a label doesn't stop a Pod: what you
          unlabeled is still running, with no ReplicaSet to look after it.
      - text: >-
          Neither of the original Pods serves the client now. The EndpointSlice picked up the new addresses, and the
          cluster IP never changed.
      solution:
      - kubectl delete pod web-688ff59dbf-mx778
      - kubectl delete pod web-688ff59dbf-9d5pc
      wrong:
      - run: kubectl delete service web
        reply: You deleted the Service
      - run: kubectl set selector service web app=new
        reply: You changed the Service
      - run: kubectl delete pod web-688ff59dbf-mx778
        reply: One of the original Pods
      - run:
        - kubectl label pod web-688ff59dbf-mx778 app-
        - kubectl label pod web-688ff59dbf-9d5pc app-
        reply: Two new Pods serve
  steps:
  - name: Connect
    text: Pod IP addresses come and go, but a Service gives clients one stable address.
    stages:
    - text: Each of the shop's web Pods has its own [IP address](pod/default/web-*@status.podIP).
      view: {diagram: pod, focus: deployment/web}
      hide: [box 'now']
      show: [pod/default/web-*]
    - text: A client in another Pod connects to [that address](pod/default/web-*@status.podIP), and gets a [response]('Hello').
      view: {diagram: pod, focus: deployment/web}
      hide: [box 'now']
      output: true
      timeline:
      - {at: 500ms, run: "kubectl exec client -- wget -qO- -T1 10.244.1.4:8080"}
      duration: 2s
      checks:
      - {script: "kubectl exec client -- wget -qO- -T1 10.244.1.4:8080", output: Hello from 10.244.1.4}
    - text: But Pods get replaced, and a replacement usually has [another IP address](pod/default/web-*@status.podIP).
      view: {diagram: pod, focus: deployment/web}
      hide: [box 'now']
      output: true
      timeline:
      - {at: 500ms, run: kubectl delete pod -l app=web}
      duration: 6s
      checks:
      - history: {event: Deleted, kind: Pod, selector: app=web, atLeast: 2}
    - text: The client doesn't know the [new address](pod/default/web-*@status.podIP), so its request [fails]('wget').
      view: {diagram: pod, focus: deployment/web}
      hide: [box 'now']
      output: true
      fails: true
      timeline:
      - {at: 500ms, run: "kubectl exec client -- wget -qO- -T1 10.244.1.4:8080"}
      duration: 3s
      checks:
      - script: "! kubectl exec client -- wget -qO- -T1 10.244.1.4:8080"
    - text: "A Service has one [name]('name: web') and one [IP address]('clusterIP') for all the Pods with a [label]('app: web')."
      view: {diagram: pod, focus: deployment/web}
      hide: [box 'now']
      manifest: {file: service.yaml, lines: "2-8"}
    - text: The client now connects to the [Service](service/default/web), which spreads connections over the [Pods](pod/default/web-*).
      show: [all]
      point: "'10.96.0.80'"
      timeline:
      - {at: 0s, run: kubectl apply -f service.yaml}
      - {at: 5s, run: "kubectl exec client -- wget -qO- http://web"}
      duration: 6s
      checks:
      - request: {get: "http://web/", from: app=client, times: 30, distinctPods: 2}
  - name: Replace
    text: Both Pods are replaced, but the Service keeps its IP address.
    stages:
    - text: Before you replace the Pods again, note [their addresses]('10.244.') and [the Service's]('10.96.0.80').
      show: [all]
    - text: Both Pods are replaced and have [new addresses]('10.244.'), but the [Service](service/default/web) keeps its own.
      show: [all]
      point: "'10.96.0.80'"
      timeline:
      - {at: 500ms, run: kubectl rollout restart deployment/web}
      duration: 9s
      checks:
      - history: {event: Deleted, kind: Pod, selector: app=web, atLeast: 2}
      - expect: {kind: Service, metadata: {name: web, $original: true}, spec: {clusterIP: 10.96.0.80}}
      - request: {get: "http://10.96.0.80/", from: app=client, times: 30, distinctPods: 2}
  - name: Scale
    text: Once a third Pod is ready, it gets requests too.
    stages:
    - text: A third Pod joins the [EndpointSlice]('EndpointSlice'), the [Service's](service/default/web) list of Pods, and gets requests too.
      show: [all]
      point: "'EndpointSlice'"
      timeline:
      - {at: 500ms, run: kubectl scale deployment web --replicas=3}
      duration: 6s
      checks:
      - request: {get: "http://web/", from: app=client, times: 30, distinctPods: 3}
    - prediction: ask
  - name: Wrong port
    failure: true
    text: Nothing listens on targetPort 9090, so every connection is refused.
    stages:
    - text: "Clients connect to the Service's [port]('- port: 80'), and it forwards to the Pods' [targetPort]('targetPort:')."
      show: [pod/default/web-*]
      manifest: {file: wrong-port.yaml, from: service.yaml, lines: "9-11"}
    - text: Nothing in the [Pods](pod/default/web-*) listens on [port 9090](service/default/web '9090'), so every connection is refused.
      show: [all]
      point: "'refused' | 'Refused' | service/default/web '9090'"
      timeline:
      - {at: 500ms, run: kubectl apply -f wrong-port.yaml}
      - {at: 4s, run: "kubectl exec client -- wget -qO- http://web"}
      duration: 5s
      checks:
      - expect: {kind: Service, metadata: {name: web}, spec: {ports: [{targetPort: 9090}]}}
      - expect: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}
      - script: for try in $(seq 10); do kubectl exec client -- wget -qO- http://web 2>&1; done | grep -c 'Connection refused'
        output: "10"
    - prediction: answer
      text: The Pods [stay ready]('EndpointSlice'), but they [refuse connections](pod/default/web-*) to port 9090.
      show: [all]
