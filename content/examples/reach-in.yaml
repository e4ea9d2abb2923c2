# after: 60s
# says: NetworkPolicy db-in blocks traffic that the application needs.
# symptom: networkpolicy/db-in spec.ingress
# cause: db allows ingress only from api, but jobs connects to it too
# act: networkpolicy/default/db-in spec.ingress
# repair: kubectl patch networkpolicy db-in --type=json -p '[{"op":"add","path":"/spec/ingress/-","value":{"from":[{"podSelector":{"matchLabels":{"app":"jobs"}}}],"ports":[{"port":80}]}}]'
# then: … connections are denied by db-in.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: reach-in
  title: Can every Pod reach the database?
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
view: {diagram: reach, focus: namespace/default}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: api
  spec:
    replicas: 2
    selector:
      matchLabels: {app: api}
    template:
      metadata:
        labels: {app: api}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: api
          image: busybox:1.36
          command: [sh, -c, "while true; do wget -q -T 2 -O /dev/null http://db/; sleep 1; done"]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: db
  spec:
    replicas: 2
    selector:
      matchLabels: {app: db}
    template:
      metadata:
        labels: {app: db}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: db
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: db
  spec:
    selector: {app: db}
    ports:
    - port: 80
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: jobs
  spec:
    replicas: 2
    selector:
      matchLabels: {app: jobs}
    template:
      metadata:
        labels: {app: jobs}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: jobs
          image: busybox:1.36
          command: [sh, -c, "while true; do wget -q -T 2 -O /dev/null http://db/; sleep 1; done"]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: web
          image: nginx:1.27
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    name: db-in
  spec:
    podSelector:
      matchLabels: {app: db}
    ingress:
    - from:
      - podSelector:
          matchLabels: {app: api}
