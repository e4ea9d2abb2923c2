apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: fourth-pod
  title: "I asked for four pods in shop-dev. Three run, and the Deployment does not say why."
  minutes: 5
  concepts: [ResourceQuota, ReplicaSet]
opens: 40s
view: {diagram: cluster}
variants:
  app: [web, shop, blog, wiki, news]
  room:
  - {pods: 4, cpu: 4, memory: 8G, full: "It may have four pods, and db is one of them", more: '{"pods":"10"}'}
  - {pods: 10, cpu: 2500m, memory: 8G, full: "Its pods may request 2.5 cores in all, and do", more: '{"requests.cpu":"8"}'}
  - {pods: 10, cpu: 4, memory: 3500M, full: "Its pods may request 3500M of memory in all, and do", more: '{"requests.memory":"8G"}'}
cluster: {nodes: 3, provider: none, addons: [dns, storage]}
seed: 1
timeline:
- {at: 25s, run: "kubectl scale deployment {app} -n shop-dev --replicas=4"}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: shop-dev
  ---
  apiVersion: v1
  kind: Namespace
  metadata:
    name: shop-prod
  ---
  apiVersion: v1
  kind: ResourceQuota
  metadata:
    name: room
    namespace: shop-dev
  spec:
    hard: {pods: "{room.pods}", requests.cpu: "{room.cpu}", requests.memory: {room.memory}}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: settings
    namespace: shop-dev
  data: {currency: EUR}
  ---
  apiVersion: v1
  kind: Secret
  metadata:
    name: db-login
    namespace: shop-dev
  stringData: {password: not-a-real-one}
  ---
  apiVersion: batch/v1
  kind: CronJob
  metadata:
    name: report
    namespace: shop-dev
  spec:
    schedule: "0 3 * * *"
    jobTemplate:
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: report
              image: busybox:1.36
              command: [sh, -c, "echo done"]
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: db
    namespace: shop-dev
  spec:
    serviceName: db
    selector:
      matchLabels: {app: db}
    template:
      metadata:
        labels: {app: db}
      spec:
        containers:
        - name: redis
          image: redis:7
          resources:
            requests: {cpu: "1", memory: 2G}
          volumeMounts:
          - {name: data, mountPath: /data}
    volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 8G}}
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: shop
    namespace: shop-dev
  spec:
    defaultBackend: {service: {name: {app}, port: {number: 80}}}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
    namespace: shop-dev
  spec:
    selector: {app: {app}}
    ports:
    - port: 80
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: db
    namespace: shop-dev
  spec:
    selector: {app: db}
    ports:
    - port: 6379
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
    namespace: shop-dev
  spec:
    replicas: 1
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
          resources:
            requests: {cpu: 500m, memory: 500M}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
    namespace: shop-prod
  spec:
    selector: {app: {app}}
    ports:
    - port: 80
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
    namespace: shop-prod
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
          image: nginx:1.27
steps:
- name: repair
  text: |
    The Deployment is called **{app}**. Let its fourth pod in. **db** belongs to somebody else: leave it alone.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}", namespace: shop-dev}, status: {readyReplicas: 4}}
    text: "Four pods of {app} are ready"
    why: "{readyReplicas} are."
  - expect: {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: shop-dev}, status: {readyReplicas: 1}}
    keep: true
    text: db runs
  hints:
  - {after: 60s, text: "A Deployment asks, its ReplicaSet makes the pods, and that was refused: `kubectl describe replicaset -n shop-dev`{run}"}
  - {after: 150s, text: "The namespace is full. {room.full}: `kubectl describe quota -n shop-dev`{run}. Make more room in the quota, with `kubectl edit quota room -n shop-dev` or `kubectl patch`."}
  - when: {expect: {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: shop-dev}, spec: {replicas: 0}}}
    text: There is room now, at the cost of somebody's database.
  solution: ["kubectl patch resourcequota room -n shop-dev -p '{\"spec\":{\"hard\":{room.more}}}'"]
  wrong:
  - {run: kubectl scale statefulset db -n shop-dev --replicas=0, hint: There is room now}
next: |
  An error is told where it happened. Follow the owners down: Deployment, ReplicaSet, pod.
