apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: fourth-pod
  title: "I scaled to four replicas in shop-dev. Three Pods are running, and the fourth never appears."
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
symptom:
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}", namespace: shop-dev}, spec: {replicas: 4}, status: {replicas: 3, readyReplicas: 3}}
steps:
- name: repair
  hideDiagnosis: true
  text: |
    Get the fourth Pod of the Deployment `{app}` running. You administer the namespace `shop-dev`, but `db` belongs to another team, so leave it alone.
    The namespace must keep a limit on its Pods, CPU and memory.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "{app}", namespace: shop-dev}
      spec: {replicas: 4}
      status: {readyReplicas: 4}
    text: Four {app} Pods are ready
    why: "Ready: {readyReplicas} of 4."
  - expect:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db, namespace: shop-dev}
      spec: {template: {spec: {containers: [{resources: {requests: {cpu: "1", memory: 2G}}}]}}}
      status: {readyReplicas: 1}
    keep: true
    text: db is unchanged and running
    why: The db Pod isn't ready.
  - all:
    - expect: {apiVersion: v1, kind: ResourceQuota, metadata: {namespace: shop-dev}, spec: {hard: {pods: {$not: null}}}}
    - expect: {apiVersion: v1, kind: ResourceQuota, metadata: {namespace: shop-dev}, spec: {hard: {requests.cpu: {$not: null}}}}
    - expect:
        apiVersion: v1
        kind: ResourceQuota
        metadata: {namespace: shop-dev}
        spec: {hard: {requests.memory: {$not: null}}}
    keep: true
    text: shop-dev still limits its Pods, CPU and memory
    why: One of the three limits is gone.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}", namespace: shop-dev}, status: {readyReplicas: 4}}
    afterReplacingPods: {namespace: shop-dev, selector: "app={app}"}
    text: The fix survives replacing the Pods
    why: "{app} wouldn't get back to four Pods."
  hints:
  - {after: 60s, text: "The fourth Pod isn't Pending: it was never created. What can limit the Pods in one namespace?"}
  - {after: 120s, text: "Read the events in `kubectl describe replicaset -n shop-dev --show-events`{run}, then compare Used and Hard in `kubectl describe quota -n shop-dev`{run}."}
  - {after: 180s, text: "One value in the ResourceQuota's `spec.hard` is used up. Raise it: `kubectl edit quota room -n shop-dev`{run}. The next retry can take a few minutes."}
  - when: {expect: {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: shop-dev}, spec: {replicas: 0}}}
    text: That frees some quota, but it stops the other team's database. Scale `db` back to 1.
  solution: ["kubectl patch resourcequota room -n shop-dev -p '{\"spec\":{\"hard\":{room.more}}}'"]
  alternatives:
  - - kubectl delete quota room -n shop-dev
    - kubectl create quota larger -n shop-dev --hard=pods=10,requests.cpu=8,requests.memory=8G
  wrong:
  - {run: kubectl scale statefulset db -n shop-dev --replicas=0, hint: That frees some quota}
  - run: |-
      kubectl delete quota room -n shop-dev
      kubectl rollout restart deployment {app} -n shop-dev
      sleep 30
      kubectl create quota room -n shop-dev --hard=pods={room.pods},requests.cpu={room.cpu},requests.memory={room.memory}
    rejected: true
next: |
  **Cause:** a fourth `{app}` Pod would have exceeded the namespace's ResourceQuota, so the API server rejected it. Scaling succeeded
  because the quota is checked when each Pod is created.

  **How to find it:** go from the Deployment to its ReplicaSet. The `FailedCreate` event says "exceeded quota" and names the resource.

  Read more: [Resource quotas](https://kubernetes.io/docs/concepts/policy/resource-quotas/)
