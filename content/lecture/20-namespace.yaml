apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: namespace, title: Namespace}
cluster: {nodes: 1, provider: none, addons: [dns, storage]}
view: {diagram: namespace, focus: namespace/dev}
images:
- name: web
  tags: [v1]
  size: 5M
  listens: [80]
  routes: [{path: "*", calls: [{name: api, url: "http://api/"}], body: "Welcome to the shop: {{@api}}\n", onFailure: {status: 503, body: "{{@error}}"}}]
- name: api
  tags: [v1]
  size: 5M
  listens: [80]
  routes: [{path: "*", calls: [{name: db, url: "tcp://db:5432"}], body: 3 items, onFailure: {status: 503, body: "{{@error}}"}}]
- {name: db, tags: [v1], size: 5M, listens: [5432]}
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
          - name: web
            image: web:v1
  shop.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: settings
    data:
      greeting: hello
      API_URL: http://api
    ---
    apiVersion: v1
    kind: Secret
    metadata:
      name: db
    data:
      password: czNjcmV0
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector:
        app: web
      ports:
      - port: 80
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
          - name: web
            image: web:v1
            envFrom:
            - configMapRef:
                name: settings
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: api
    spec:
      selector:
        app: api
      ports:
      - port: 80
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: api
    spec:
      selector:
        matchLabels:
          app: api
      template:
        metadata:
          labels:
            app: api
        spec:
          containers:
          - name: api
            image: api:v1
            env:
            - name: DB_HOST
              value: db:5432
            envFrom:
            - secretRef:
                name: db
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: db
    spec:
      selector:
        app: db
      ports:
      - port: 5432
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: db
    spec:
      serviceName: db
      selector:
        matchLabels:
          app: db
      template:
        metadata:
          labels:
            app: db
        spec:
          containers:
          - name: db
            image: db:v1
            envFrom:
            - secretRef:
                name: db
            volumeMounts:
            - name: data
              mountPath: /data
      volumeClaimTemplates:
      - metadata:
          name: data
        spec:
          accessModes: [ReadWriteOnce]
          resources:
            requests:
              storage: 1Gi
  hosts.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: shop
      namespace: prod
    spec:
      ingressClassName: nginx
      rules:
      - host: shop.example
        http:
          paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: web
                port:
                  number: 80
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: shop
      namespace: dev
    spec:
      ingressClassName: nginx
      rules:
      - host: dev.shop.example
        http:
          paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: web
                port:
                  number: 80
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: dev}
  ---
  apiVersion: v1
  kind: Namespace
  metadata: {name: prod}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: prod}
  spec:
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers: [{name: web, image: "web:v1"}]
scene:
  group: Namespaces
  notes: |
    Namespaces divide a cluster between teams or environments. A name has to be unique only within its
    kind and namespace, so `dev` and `prod` can use the same manifests. Nodes and PersistentVolumes
    belong to no namespace.

    A namespace is also the scope of quotas and of RoleBindings. By default, it isn't a network boundary:
    Pods can connect to Pods in other namespaces unless a NetworkPolicy blocks them.

    The API server rejects a Pod that would exceed a ResourceQuota. Scaling the Deployment still
    succeeds, so look for the error in the events of its ReplicaSet.

    The last step removes the quota and runs the whole shop in both namespaces. Each has its own
    configuration, database and volume, and only the Ingresses differ, by their host. A short name such as
    `api` means the Service in the caller's namespace. The nodes and the Ingress controller are shared.
  question: The quota allows two Pods. What happens if you scale web to three?
  answer: The command succeeds, but the API server rejects the third Pod. The error is in the ReplicaSet's events.
  choices:
  - {text: No third Pod is created, right: true, why: "Scaling succeeds, but Kubernetes rejects the Pod that would exceed the quota."}
  - {text: kubectl scale fails, why: "The quota counts Pods, and this command only changes the Deployment."}
  - {text: The third Pod stays Pending, why: "A Pending Pod exists and waits to start. A Pod over the quota is never created."}
  docs: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/
  chapter:
    title: Namespaces
    summary: Namespaces let teams and environments share one cluster, each with its own names and its own quota.
    intro: >-
      You'd like to try changes on a copy of the shop before customers see them. A second cluster costs money, and
      renaming every object for the copy invites mistakes.
    outro: >-
      A namespace isn't a firewall. By default, a Pod in `dev` can still connect to the database in `prod`. The chapter
      on [network policies](../network-policy/) shows how to prevent that.
    lesson: namespace
    task:
      text: >-
        The quota is back, and `web` is one Pod short. Allow `dev` its third Pod, but no more than that.
      from: "4/1"
      hint: >-
        The Deployment already asks for three. Change the namespace's **Pod quota**.
      checks:
      - {expect: {kind: ResourceQuota, metadata: {name: team, namespace: dev}, status: {hard: {pods: "3"}}}, hold: 2s}
      - expect: {kind: Deployment, metadata: {name: web, namespace: dev, deletionTimestamp: null}, spec: {replicas: 3}}
      failed:
      - when: {expect: {kind: Namespace, metadata: {name: dev, deletionTimestamp: null}}, atLeast: 0, atMost: 0}
        text: >-
          Deleting a namespace deletes everything in it. The quota goes, and so do `web` and its Pods.
      - when: {expect: {kind: Deployment, metadata: {name: web, namespace: dev, deletionTimestamp: null}}, atLeast: 0, atMost: 0}
        text: >-
          You deleted the Deployment, so nothing asks for any Pods in `dev` now. It was the quota that stood in the way.
      hints:
      - when: {expect: {kind: ResourceQuota, metadata: {name: team, namespace: dev}, status: {hard: {pods: {$atLeast: 4}}}}}
        text: >-
          The quota now allows more than three Pods, which is more than `dev` should get.
      - when: {expect: {kind: ResourceQuota, metadata: {name: team, namespace: dev}, status: {hard: {pods: {$atMost: 1}}}}}
        text: >-
          A lower quota doesn't stop running Pods, but it rejects every new one. `web` needs a quota of three.
      - when:
          all:
          - expect: {kind: ResourceQuota, metadata: {name: team, namespace: dev}, status: {hard: {pods: "2"}}}
          - ran: kubectl delete pod
        text: >-
          Deleting a Pod only makes way for its own replacement. The quota still allows two Pods in all.
      success: >-
        The quota now allows three Pods, and you don't have to scale again. A ReplicaSet keeps trying to create a
        missing Pod, with longer and longer pauses, until an attempt gets through.
      solution:
      - >-
        kubectl patch resourcequota team -p '{"spec":{"hard":{"pods":"3"}}}' -n dev
      wrong:
      - run: |-
          kubectl patch resourcequota team -p '{"spec":{"hard":{"pods":"1"}}}' -n dev
        reply: A lower quota
      - run: kubectl delete pod web-7bbc4fcb5-krghk -n dev
        reply: Deleting a Pod
      - run: kubectl delete deployment web -n dev
        reply: You deleted the Deployment
      - run: kubectl delete namespace dev
        reply: Deleting a namespace
  steps:
  - name: Same name
    text: The namespaces dev and prod can each have a Deployment named web.
    stages:
    - text: You want a test copy of [web](deployment/prod/web), but its name is already taken in the namespace [prod](namespace/prod 'prod').
      passage: >-
        A **namespace** is a named group of objects, a bit like a directory. The live shop's
        [`web`](deployment/prod/web) Deployment, which keeps its Pods running, is in [`prod`](namespace/prod 'prod'),
        short for production. Within that namespace, no other Deployment can have the same name.
      view: {diagram: namespace, focus: namespace/prod}
    - text: "Each namespace is a separate scope for names, so [dev]('dev') can use the [same name]('name: web')."
      manifest: {file: web.yaml, lines: "1-4"}
    - text: Now there is one [web in dev](deployment/dev/web), and another [in prod](namespace/prod).
      passage: >-
        In another namespace, the name is free. Apply the manifest with `-n dev`, and there is one
        [`web` in `dev`](deployment/dev/web) and another [in `prod`](namespace/prod). Without `-n`, kubectl normally
        uses the namespace `default`, so check that flag whenever your Pods seem to have vanished.
      point: deployment/dev/web 'web'
      show: [all]
      timeline:
      - {at: 500ms, run: kubectl apply -f web.yaml -n dev}
      duration: 4s
      checks:
      - expect: {kind: Deployment, metadata: {name: web, namespace: dev}, status: {readyReplicas: 1}}
      - expect: {kind: Deployment, metadata: {name: web, namespace: prod}, status: {readyReplicas: 1}}
  - name: Scale
    text: Scaling web in dev doesn't change web in prod.
    stages:
    - text: Scaling [web in dev](deployment/dev/web) doesn't change [web in prod](namespace/prod).
      passage: >-
        The two Deployments are separate objects. Scale [the one in `dev`](deployment/dev/web) to two Pods, and
        [`prod`](namespace/prod) still has one. You could even delete `dev`, which deletes everything in it, and the
        live shop would keep running.
      show: [all]
      point: namespace/dev '2 Pods'
      timeline:
      - {at: 500ms, run: kubectl scale deployment web --replicas=2 -n dev}
      duration: 4s
      checks:
      - expect: {kind: Deployment, metadata: {name: web, namespace: dev}, status: {readyReplicas: 2}}
      - expect: {kind: Deployment, metadata: {name: web, namespace: prod, generation: 1}, status: {readyReplicas: 1}}
  - name: Quota
    text: A ResourceQuota limits dev to two Pods.
    stages:
    - text: Both namespaces share the nodes, so you limit dev to two Pods with a [ResourceQuota](resourcequota/dev/team).
      passage: >-
        Both namespaces still share the nodes, the cluster's computers, so a runaway experiment could crowd out the real
        shop. A [**ResourceQuota**](resourcequota/dev/team) caps what one namespace may use, such as CPU or memory. This
        one allows two Pods, and `dev` has both already.
      show: [namespace/dev, deployment/dev/web]
      point: resourcequota/dev/team '2 '
      timeline:
      - {at: 500ms, run: kubectl create quota team --hard=pods=2 -n dev}
      duration: 3s
      checks:
      - expect: {kind: ResourceQuota, metadata: {namespace: dev}, status: {hard: {pods: "2"}, used: {pods: "2"}}}
    - prediction: ask
  - name: Over quota
    failure: true
    text: A third Pod would exceed the quota, so the API server rejects it.
    stages:
    - text: The command succeeds, but [web](deployment/dev/web) still has only two Pods.
      show: [namespace/dev, resourcequota/dev/team]
      point: deployment/dev/web '1 '
      timeline:
      - {at: 500ms, run: kubectl scale deployment web --replicas=3 -n dev}
      duration: 4s
      checks:
      - expect: {kind: Deployment, metadata: {name: web, namespace: dev}, spec: {replicas: 3}, status: {replicas: 2}}
      - script: kubectl get events -n dev | grep -q 'FailedCreate.*exceeded quota'
    - prediction: answer
      text: A third Pod of [web](deployment/dev/web) would exceed the [quota](resourcequota/dev/team), so the API server rejects it.
      passage: >-
        Scaling to three succeeds, because it only changes a number in [`web`](deployment/dev/web). But every new
        object has to pass the **API server**, the component that checks and stores changes, and it rejects the Pod
        that would exceed the [quota](resourcequota/dev/team). To see that error, run `kubectl get events -n dev`.
      show: [all]
      point: "'exceeded quota' | 'rejected'"
  - name: Whole shop
    text: The same manifests run the shop in prod and in dev, behind one Ingress controller.
    view: {diagram: namespace, focus: namespace/prod}
    stages:
    - text: Finally, you remove the quota and describe the whole shop with [five kinds of object]('kind:').
      view: {diagram: namespace, focus: namespace/dev}
      manifest: {file: shop.yaml, lines: "2, 10, 17, 27, 91"}
      timeline:
      - {at: 500ms, run: kubectl delete quota team -n dev}
      duration: 2s
      checks:
      - script: test -z "$(kubectl get quota -n dev -o name)"
    - text: The same file gives each namespace its own [web](deployment/prod/web), [api](deployment/prod/api) and [db](statefulset/prod/db).
      passage: >-
        With the quota removed, one file installs the whole shop in both namespaces. [`web`](deployment/prod/web) calls
        [`api`](deployment/prod/api), which calls [`db`](statefulset/prod/db), each through a Service in its own
        namespace. The database runs in a StatefulSet, a relative of the Deployment that gives each Pod its own storage.
      show: [all]
      timeline:
      - {at: 500ms, run: "for n in dev prod; do kubectl apply -f shop.yaml -n $n; done"}
      skip: [{from: 4s, to: 20s}]
      duration: 21s
      checks:
      - expect: {kind: StatefulSet, metadata: {name: db, namespace: dev}, status: {readyReplicas: 1}}
      - expect: {kind: StatefulSet, metadata: {name: db, namespace: prod}, status: {readyReplicas: 1}}
    - text: You install one Ingress controller. Each [namespace]('namespace:') gets an Ingress with its own [host]('host:').
      manifest: {file: hosts.yaml, lines: "21, 24, 28"}
      timeline:
      - {at: 500ms, run: "kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml"}
      skip: [{from: 2s, to: 30s}]
      duration: 30s
      checks:
      - expect: {kind: Deployment, metadata: {namespace: ingress-nginx}, status: {readyReplicas: 1}}
    - text: "The [Ingress controller](pod/ingress-nginx/* | 'rules:') sends a request for dev.shop.example to the shop in [dev](namespace/dev | 'namespace: dev')."
      show: [all]
      manifest: {file: hosts.yaml, lines: "21, 24, 28"}
      timeline:
      - {at: 500ms, run: kubectl apply -f hosts.yaml}
      - {at: 4s, run: curl dev.shop.example}
      duration: 5s
      checks:
      - {script: curl -s dev.shop.example, output: "Welcome to the shop: 3 items"}
    - text: The whole shop also runs in [prod](namespace/prod 'prod'), at shop.example, behind the same [Ingress controller](pod/ingress-nginx/* | 'rules:').
      passage: >-
        Finally, you add one [Ingress controller](pod/ingress-nginx/* | 'rules:'), the proxy that lets customers in. It
        sends `shop.example` to [`prod`](namespace/prod 'prod'), and `dev.shop.example` to the copy. This picture holds
        the whole shop: Pods, the Services between them, their configuration and their storage.
      show: [all]
      manifest: {file: hosts.yaml, lines: "2, 5, 9"}
      timeline:
      - {at: 500ms, run: curl shop.example}
      duration: 2s
      checks:
      - {script: curl -s shop.example, output: "Welcome to the shop: 3 items"}
      - {script: curl -s dev.shop.example, output: "Welcome to the shop: 3 items"}
