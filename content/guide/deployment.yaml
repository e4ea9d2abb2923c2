apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: deployment, title: Deployments}
cluster: {nodes: 3, addons: []}
view: {diagram: labels, focus: deployment/shop}
images:
- name: shop
  tags: [v3, v4]
  size: 5M
  listens: [8080]
  startsIn: 1s
  onSigterm: 1s
  files: {/app/menu: "Coffee, $3\n", /app/server: ""}
  routes:
  - {path: /healthz, body: "ok\n"}
  - {path: "*", body: "One coffee, from {{host}}.\n"}
  perTag:
  - {tag: v4, routes: [{path: /, body: "One decaf, from {{host}}.\n"}]}
timeline:
- {at: 10s, run: &apply kubectl apply -f shop.yaml}
manifests: |
  apiVersion: v1
  kind: Service
  metadata: {name: shop}
  spec:
    clusterIP: 10.96.0.80
    selector: {app: shop}
    ports: [{port: 80, targetPort: 8080}]
  ---
  apiVersion: v1
  kind: Namespace
  metadata: {name: street}
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: customers, namespace: street}
  spec:
    containers:
    - name: customers
      image: busybox:1.36
      command: [sh, -c, 'sleep 4; while true; do wget -q -T 2 -O /dev/null http://10.96.0.80/ 2>/dev/null & sleep 0.5; done']
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 3
      selector:
        matchLabels: {app: shop}
      template:
        metadata:
          labels: {app: shop}
        spec:
          containers:
          - name: shop
            image: shop:v3
            readinessProbe:
              httpGet:
                path: /healthz
                port: 8080
              periodSeconds: 2
  pods.sh: |
    # Prints the names of the Pods that a selector matches, except those that are being deleted.
    kubectl get pods -l "$1" --no-headers -o custom-columns=NAME:.metadata.name,DELETED:.metadata.deletionTimestamp |
      awk '$2 == "<none>" { print $1 }'
scene:
  # A value that is empty makes the story leave out the action that uses it.
  values:
    pod: sh pods.sh app=shop
    stray: sh pods.sh '!app'
    strays: sh pods.sh '!app' | xargs
    podUnlessStray: '[ -z "$(sh pods.sh "!app")" ] && sh pods.sh app=shop'
    decaf: kubectl get deployment shop -o jsonpath='{..image}' | grep -q v4 && echo shop
    decafSet: kubectl get replicasets -o wide | awk '/shop:v4/ { print $1 }'
  docs: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
  chapter:
    title: Deployments
    summary: A Deployment counts its Pods by their labels, and releases a new version by trading one ReplicaSet for another.
    lesson: deployment
  steps:
  - name: Counting
    stages:
    - text: The [Deployment](deployment/default/shop) keeps three [Pods](pod/default/shop-*) running.
      passage: |
        A Pod on its own stays deleted, so your [Deployment](deployment/default/shop) is back, with [three Pods](pod/default/shop-*).

        This time you'll find out how it counts, and then you'll fool it. First, a warm-up.
      view: {diagram: shop, focus: service/shop}
      omit: [versions, capacity, control-plane]
      show: [all]
      handles: [delete pod/default/shop-*]
      checks:
      - &threeReady {expect: {kind: Deployment, metadata: {name: shop}, status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}}}
      goal:
        text: Delete a Pod.
        checks:
        - expect: {kind: Pod, metadata: {labels: {app: shop}, $original: false}, status: &ready {conditions: [{type: Ready, status: "True"}]}}
        - *threeReady
        success: >-
          It counted, came up short, and started another. But what did it count? A cluster can have thousands of Pods, and only
          some of them are coffee shops.
        solution: kubectl delete pod {pod}
    - text: The [selector](deployment/default/shop@spec.selector) matches every Pod with the [label](pod/*#label/app) app=shop.
      passage: >-
        Each Pod wears a [**label**](pod/*#label/app), a key and a value that you make up: `app=shop`. The Deployment has a
        [**selector**](deployment/default/shop@spec.selector), which is a search for that label. To count is to run the search.
      show: [all]
      handles: [removeLabel pod/*#label/app]
      checks: [*threeReady]
      goal:
        text: Get a fourth Pod running, while the wish still says three.
        buttons:
        - {text: Crash a container, run: &crash [{fail: {pod: "default/{pod}", exitCode: 1}}]}
        checks:
        - &hasStray {expect: {kind: Pod, metadata: &stray {namespace: default, labels: {app: null}, deletionTimestamp: null}}}
        - expect: {kind: Pod, metadata: {labels: {app: shop}, $original: false}, status: *ready}
        hints:
        - when:
            all:
            - expect: {kind: Pod, metadata: {namespace: default}, status: {containerStatuses: [{restartCount: {$atLeast: 1}}]}}
            - {expect: {kind: Pod, metadata: *stray}, atLeast: 0, atMost: 0}
          text: A crash doesn't change the count, because the Pod is still there and still wears its label. Try the × on a label.
        success: >-
          Fooled it. Without its label, the Pod dropped out of the search, so it got a replacement although it was still
          running. People do this on purpose, to set a misbehaving Pod aside and examine it in peace.
        solution: kubectl label pod {pod} app-
        wrong:
        - {run: *crash, reply: A crash doesn't}
    - text: A Pod that gets its [label](pod/*#label/app) back is counted again.
      show: [all]
      handles: [addLabel pod/*#label/app]
      checks:
      - *hasStray
      - &onlyThree {expect: {kind: Pod, metadata: {labels: {app: shop}}}, atLeast: 3, atMost: 3}
      goal:
        text: Now give the label back.
        checks:
        - ran: kubectl label pod
        - history: {event: Deleted, kind: Pod, selector: app=shop}
        - *onlyThree
        success: The search found more than three, so a Pod had to go. Too many is as wrong as too few.
        solution: ["kubectl label pod {podUnlessStray} app-", "kubectl label pod {stray} app=shop"]

  - name: The ReplicaSet
    view: &deploymentView {diagram: deployment, focus: deployment/shop}
    text: The Deployment gives its [template](deployment/default/shop@spec.template.spec.containers[0].image) to a [ReplicaSet](replicaset/*), which does the counting.
    passage: |
      Here's the manifest. Below the number and the selector comes the
      [**template**](deployment/default/shop@spec.template.spec.containers[0].image), from which every new Pod is made. It's a Pod's
      manifest without a name, and it includes the label that the selector looks for.

      I also have a confession. The Deployment doesn't count Pods itself. It hands the template and the number to a
      [**ReplicaSet**](replicaset/*), which has been doing all the work.
    listing: shop.yaml
    hide: &pauseSwitch [deployment/default/shop@spec.paused, "'Paused'"]
    show: [all]
    run: kubectl delete pod {strays}
    checks: [*threeReady, *onlyThree]
    goal:
      text: Cut out the middleman.
      buttons:
      - {text: Delete the ReplicaSet, run: kubectl delete replicaset -l app=shop}
      checks:
      - {expect: {kind: ReplicaSet, metadata: {$original: false}, status: {readyReplicas: 3}}, hold: 2s}
      - *threeReady
      - *onlyThree
      success: >-
        Its Pods went with it. Then the Deployment noticed that it was one ReplicaSet short and made another, which noticed that
        it was three Pods short. It's the same loop, one floor up.

  - name: A rollout
    view: *deploymentView
    hide: *pauseSwitch
    stages:
    - text: Each version of the template gets its own [ReplicaSet](replicaset/*).
      passage: >-
        Why have a middleman at all? A [ReplicaSet](replicaset/*) only counts, and never updates a Pod that it already has. To go from one
        version to the next without closing the shop, you need two counts at once. And here comes version 4.
      show: [all]
      checks: [*threeReady]
      goal:
        text: Release version 4.
        buttons:
        - {text: Change a Pod's image, run: &changePod "kubectl set image pod/{pod} shop=shop:v4"}
        - {text: Change the template, run: &release "sed -i 's/shop:v3/shop:v4/' shop.yaml && kubectl apply -f shop.yaml"}
        checks:
        - expect: {kind: ReplicaSet, spec: &v4Template {template: {spec: &v4 {containers: [{image: "shop:v4"}]}}}, status: {readyReplicas: 3}}
        - *threeReady
        - *onlyThree
        hints:
        - when: {expect: {kind: Deployment, spec: *v4Template}}
          text: Watch the two counts. Here, a working Pod is deleted only once a new one has passed its readiness probe.
        - when: {expect: {kind: Pod, spec: *v4}}
          text: That changed one Pod, for as long as it lives. The template still says version 3, and so would its replacement.
        success:
        - when: {ran: kubectl set image}
          text: >-
            That's all there is to a rollout. The Deployment made a second ReplicaSet for the new template, and turned one number up
            and the other down, a Pod at a time.
        - text: >-
            That's all there is to a rollout. The Deployment made a second ReplicaSet for the new template, and turned one number up
            and the other down, a Pod at a time. It cost you {failed|customer|customers}.
        solution: *release
        wrong:
        - {run: *changePod, reply: That changed one Pod}
    - text: The Deployment keeps a ReplicaSet for each [revision](replicaset/* 'Revision'), so it can go back.
      passage: >-
        Version 4 passes its probe with flying colors, and serves nothing but decaf. Probes don't taste the coffee. Luckily,
        each version of the template is a numbered [**revision**](replicaset/* 'Revision'), and the previous one's ReplicaSet is
        still there, with its number set to zero.
      show: [all]
      handles: [rollBack replicaset/*]
      fails: true
      goal:
        text: The customers are falling asleep. Get version 3 back.
        buttons:
        - {text: Delete the new ReplicaSet, run: &deleteNewSet "kubectl delete replicaset {decafSet}"}
        checks:
        - expect: {kind: Deployment, spec: &v3Template {template: {spec: {containers: [{image: "shop:v3"}]}}}}
        - expect: {kind: ReplicaSet, spec: *v3Template, status: {readyReplicas: 3}}
        - *threeReady
        - *onlyThree
        hints:
        - when: {all: [{ran: kubectl delete replicaset}, {expect: {kind: Deployment, spec: *v4Template}}]}
          text: The template still says version 4, so the Deployment just makes that ReplicaSet again. Use the arrow on the old one.
        success: >-
          A rollback is a rollout in the other direction. It copied the old template into the Deployment, and the old ReplicaSet
          filled up again. It was also a command, so it left your file at version 4, and you know how that ends.
        solution: kubectl rollout undo deployment {decaf}
        wrong:
        - {run: *deleteNewSet, reply: The template still says}

  - name: Addresses
    view: {diagram: pod, focus: deployment/shop}
    text: Each Pod has its own [IP address](pod/default/shop-*@status.podIP), which its replacement doesn't inherit.
    passage: |
      I've corrected the file and applied it, before your colleague could.

      A Deployment's answer to almost everything is a new Pod, and you've used more than a dozen in this
      chapter. Here's one of the survivors. It has its own [IP address](pod/default/shop-*@status.podIP), and its replacement will get a
      new one. So how have the customers been finding you? A Service has been covering for you all along.
    hide: [box 'now']
    show: [all]
    run: sed -i 's/shop:v4/shop:v3/' shop.yaml && kubectl apply -f shop.yaml
    checks:
    - expect: {kind: ReplicaSet, spec: *v3Template, status: {readyReplicas: 3}}
    - *threeReady
    - *onlyThree
