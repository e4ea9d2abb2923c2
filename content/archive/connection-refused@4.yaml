apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: connection-refused
  title: "The site says \"connection refused\", but nginx is running in every Pod."
  minutes: 4
  concepts: [Service, ports]
opens: 30s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  spot:
  - {image: "nginx:1.27", listens: 80, leads: 8080}
  - {image: "nginxinc/nginx-unprivileged:1.27", listens: 8080, leads: 80}
  - {image: "nginx:1.27", listens: 80, leads: 3000}
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 3
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: {spot.image}
          ports:
          - containerPort: {spot.listens}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    selector: {app: {app}}
    ports:
    - port: 80
      targetPort: {spot.leads}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: client
  spec:
    replicas: 1
    selector:
      matchLabels: {app: client}
    template:
      metadata:
        labels: {app: client}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: busybox
          image: busybox:1.36
          command: [sh, -c, "while true; do wget -q -O /dev/null http://{app}/; sleep 1; done"]
symptom:
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: 3}}
- script: kubectl exec deploy/client -- wget -q -T 2 -O /dev/null http://{app}/ 2>&1 | grep -qi 'connection refused'
steps:
- name: repair
  hideDiagnosis: true
  text: |
    Clients call the site at `http://{app}/`. Find out why their connections are refused, and fix it.
  checks:
  - request: {get: "http://{app}/", times: 3}
    text: The site responds
    why: "{good} of {times} requests succeeded."
  - request: {get: "http://{app}/", times: 3}
    afterReplacingPods: true
    text: The fix survives replacing the Pods
    why: The request fails now, or would fail with new Pods. A change to a running Pod is lost with that Pod.
  hints:
  - {after: 60s, text: "The Service has endpoints. Which port does it forward to, and which port does nginx listen on?"}
  - {after: 120s, text: "Compare `kubectl describe service {app}`{run} with the container's port in `kubectl describe deployment {app}`{run}."}
  - {after: 180s, text: "The Service's `targetPort` is {spot.leads}, but nginx listens on {spot.listens}: `kubectl edit service {app}`{run}"}
  - when: {history: {event: Added, kind: Pod, selector: "app={app}"}}
    text: New Pods from the same image listen on the same port as the old ones.
  solution: ["kubectl patch service {app} -p '{\"spec\":{\"ports\":[{\"port\":80,\"targetPort\":{spot.listens}}]}}'"]
  alternatives:
  - - kubectl delete service {app}
    - kubectl expose deployment {app} --port=80 --target-port={spot.listens}
  wrong:
  - {run: "kubectl rollout restart deployment {app}", hint: New Pods from}
  - run: kubectl run spare --image=nginx:1.27 && kubectl delete service {app} && kubectl expose pod spare --name={app} --port=80
    rejected: true
next: |
  **Cause:** the Service forwarded to `targetPort` {spot.leads}, but nginx listens on {spot.listens}. Clients connect to `port`, and
  `targetPort` must match the application. Changing `containerPort` doesn't change where a process listens.

  **How to find it:** if a Service has endpoints and connections are still refused, compare the endpoints' port with the application's.

  Read more: [Debug Services](https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/)
