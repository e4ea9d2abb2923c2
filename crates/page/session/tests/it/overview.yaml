# A shop with a database and a backup, in two namespaces behind one Ingress controller.
apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: shop}
cluster: {nodes: 2, provider: none, addons: [dns, ingress, storage]}
view: {diagram: application}
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - name: web
            image: nginx:1.27
            envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: db-login}}]
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      serviceName: db
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers:
          - {name: db, image: "redis:7", envFrom: [{secretRef: {name: db-login}}]}
      volumeClaimTemplates:
      - metadata: {name: data}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    ---
    {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {DB_URL: "redis://db:6379"}}
    ---
    {apiVersion: v1, kind: Secret, metadata: {name: db-login}, stringData: {USER: shop}}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 6379}]}}
timeline:
- at: 1s
  run: >-
    for n in prod dev; do kubectl create namespace $n; kubectl apply -n $n -f shop.yaml;
    kubectl create ingress shop -n $n --rule="$n.example/*=web:80"; done;
    kubectl scale deployment web -n prod --replicas=3;
    kubectl create cronjob backup -n prod --image=redis:7 --schedule='0 3 * * *' -- redis-cli -u redis://db:6379 save
