apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: no-such-host
  title: "We allowed the client to talk to one Service. Now it says bad address."
  minutes: 6
  concepts: [NetworkPolicy, DNS]
opens: 60s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  policy: [client-out, way-out, only-one]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    selector: {app: {app}}
    ports:
    - port: 80
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: {policy}
  spec:
    podSelector:
      matchLabels: {app: client}
    policyTypes: [Egress]
    egress:
    - to:
      - podSelector:
          matchLabels: {app: {app}}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
    labels: {app: client}
  spec:
    containers:
    - name: client
      image: busybox:1.36
      command: [sh, -c, "while wget -q -T 5 -O /dev/null http://{app}/; do sleep 1; done; exit 1"]
steps:
- name: repair
  text: |
    The client asks for `http://{app}/`. The policy is called **{policy}**. Keep it, and make it allow what the client needs.
  checks:
  - request: {get: "http://{app}/", from: client, times: 2}
    text: "client reaches http://{app}/"
    why: "{good} of {times} requests were answered."
  - expect: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: "{policy}"}}
    keep: true
    text: "The policy {policy} is there"
  hints:
  - {after: 60s, text: "Before the client talks to {app}, it talks to somebody else: who tells it the address? `kubectl logs client --previous`{run}"}
  - {after: 150s, text: "Whoever names one way out closes all others, also that to the cluster's DNS. Add a rule that allows port 53, UDP and TCP: `kubectl edit networkpolicy {policy}`{run}"}
  - when: {expect: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: "{policy}"}}, atLeast: 0, atMost: 0}
    text: "Now the client may talk to everybody. That is not what the policy was for."
  solution:
  - "kubectl patch networkpolicy {policy} --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/egress/-\",\"value\":{\"ports\":[{\"port\":53,\"protocol\":\"UDP\"},{\"port\":53,\"protocol\":\"TCP\"}]}}]'"
  wrong:
  - {run: "kubectl delete networkpolicy {policy}", hint: Now the client may}
next: |
  Without a policy everything is allowed. The first policy for a direction forbids all that it does not name.
