apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: no-such-host
  title: "We restricted the client to one Service, and now it fails with \"bad address\"."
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
symptom:
- script: (kubectl logs client; kubectl logs client --previous) 2>&1 | grep -q 'bad address'
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The Pod `client` calls `http://{app}/`. Keep the NetworkPolicy `{policy}`, and allow only what the client needs.
  checks:
  - request: {get: "http://{app}/", from: client, times: 2}
    text: "The client reaches http://{app}/"
    why: "{good} of {times} requests succeeded."
  - expect: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: "{policy}"}, spec: {policyTypes: [Egress]}}
    keep: true
    text: "The NetworkPolicy {policy} still restricts egress"
    why: The policy is missing or no longer covers egress.
  - connections:
      from: {namespace: default, labels: {app: client}}
      optional: [{namespace: default, labels: {app: "{app}"}}, {ports: [53/UDP, 53]}]
      exactly: true
    keep: true
    text: The client is allowed only what it needs
    why: The policies allow more than that.
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: client, labels: {app: client}}}
    keep: true
    text: The policy still applies to the client
  - request: {get: "http://{app}.default.svc/", from: client}
    text: The cause is fixed, not just bypassed
    why: The client would still fail with another URL for the same Service.
  hints:
  - {after: 60s, text: "Before the client can connect to `{app}`, it needs an IP address. Where does it get one?"}
  - {after: 120s, text: "Read `kubectl logs client --previous`{run}, then see what's allowed in `kubectl describe networkpolicy {policy}`{run}."}
  - {after: 180s, text: "The policy blocks DNS. Add an `egress` rule for port 53, both UDP and TCP: `kubectl edit networkpolicy {policy}`{run}"}
  - when: {expect: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: "{policy}"}}, atLeast: 0, atMost: 0}
    text: "Without the policy, the client can connect to anything. Recreate it, or start over."
  solution:
  - "kubectl patch networkpolicy {policy} --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/egress/-\",\"value\":{\"ports\":[{\"port\":53,\"protocol\":\"UDP\"},{\"port\":53,\"protocol\":\"TCP\"}]}}]'"
  alternatives:
  - - apply: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: allow-dns}
        spec:
          podSelector:
            matchLabels: {app: client}
          policyTypes: [Egress]
          egress:
          - to:
            - namespaceSelector:
                matchLabels: {kubernetes.io/metadata.name: kube-system}
            ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
  wrong:
  - {run: "kubectl delete networkpolicy {policy}", hint: Without the policy}
  - {run: kubectl label pod client app-, rejected: true}
  - run: kubectl patch networkpolicy {policy} -p '{"spec":{"egress":[{"to":[{"namespaceSelector":{}}]}]}}'
    rejected: true
  - run: |-
      IP=$(kubectl get service {app} -o jsonpath='{.spec.clusterIP}')
      kubectl get pod client -o json | jq --arg ip $IP '.spec.hostAliases = [{ip: $ip, hostnames: ["{app}"]}]' > client.json
      kubectl replace --force -f client.json
    rejected: true
next: |
  **Cause:** the policy allowed egress to the `{app}` Pods but not to DNS. Once an egress policy selects a Pod, that Pod can open only the
  connections that some policy allows. Policies are additive, and Pods that no policy selects are unaffected.

  **How to find it:** if names stop resolving after a policy change, check that egress to port 53 is allowed.

  Read more: [Network policies](https://kubernetes.io/docs/concepts/services-networking/network-policies/)
