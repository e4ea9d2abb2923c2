apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: configmap, title: ConfigMaps}
cluster: {nodes: 2, addons: []}
view: {diagram: configmap, focus: configmap/prices}
images:
- name: shop
  tags: [v3]
  size: 5M
  listens: [8080]
  env: {PRICE: $3}
  files: {/menu/coffee: "$3\n"}
  routes:
  - {path: "*", body: "The menu says {{/menu/coffee}}, and you pay {{$PRICE}}.\n"}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: shop}
  spec:
    replicas: 2
    selector: {matchLabels: {app: shop}}
    template:
      metadata:
        labels: {app: shop}
        annotations: {orrery.dev/show-file: /menu/coffee}
      spec:
        containers:
        - name: shop
          image: shop:v3
          # The Shop diagram shows a file only once its container has written to it.
          lifecycle: {postStart: {exec: {command: [sed, -i, s/3/3/, /menu/coffee]}}}
files:
  prices.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: prices
    data:
      coffee: $3
  new-prices.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: prices
    data:
      coffee: $4
  shop.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: prices
    data:
      coffee: $3
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 1
      selector:
        matchLabels: {app: shop}
      template:
        metadata:
          labels: {app: shop}
        spec:
          containers:
          - name: shop
            image: shop:v3
            # The register: a variable.
            env:
            - name: PRICE
              valueFrom:
                configMapKeyRef:
                  name: prices
                  key: coffee
            # The menu: a file per key.
            volumeMounts:
            - name: menu
              mountPath: /menu
          volumes:
          - name: menu
            configMap: {name: prices}
scene:
  docs: https://kubernetes.io/docs/concepts/configuration/configmap/
  chapter:
    title: ConfigMaps
    summary: Change a price without building a new image, and find out when your Pods notice.
    lesson: configmap
  steps:
  - name: Baked in
    text: Each [Pod](pod/default/shop-*) has its own copy of the price.
    passage: >-
      Beans have gone up, so coffee has to cost $4. The price is a file in the shop's image, and
      [both Pods](pod/default/shop-*) have a copy. It's one digit. How hard can it be?
    view: {diagram: shop, focus: service/shop}
    omit: [customers, strip, deployment/*, versions, capacity, control-plane]
    show: [all]
    checks:
    - expect: {kind: Deployment, metadata: {name: shop}, status: {replicas: 2, readyReplicas: 2}}
    goal:
      text: Raise the price.
      buttons:
      - {text: Edit the file, run: "kubectl exec deployment/shop -- sed -i s/3/4/ /menu/coffee"}
      checks:
      - {ran: kubectl exec, succeeded: true, hold: 1s}
      success:
      - text: >-
          That changed one container, until its next restart. What a coffee costs now depends on which Pod you get. You could
          build a new image for every new price, but that's a lot of ceremony for one digit.
        checks:
        - script: for pod in $(kubectl get pods -o name); do kubectl exec $pod -- cat /menu/coffee; done | sort | xargs
          output: $3 $4

  - name: A ConfigMap
    text: A [ConfigMap](configmap/default/prices) keeps settings outside the image.
    passage: |
      Settings belong outside the image. A [**ConfigMap**](configmap/default/prices) is an object that holds them, as keys with
      values. I've made you one with the key `coffee`, and I'm sending one of the Pods home so that we can watch the other.

      A ConfigMap does nothing until a Pod asks for it. There are several ways to ask, and the two common ones are
      an environment variable and a file. This manifest uses both: the cash register reads a variable, and the menu is a file.
    listing: shop.yaml
    # These labels would give the surprise away.
    hide: ["'Updates within'", "'Keeps its value'", &sync "'Kept in sync'", &start "'Set at start'"]
    show: [all]
    run: [kubectl scale deployment shop --replicas=1, kubectl apply -f prices.yaml]
    checks:
    - &onePod {expect: {kind: Pod, metadata: {labels: {app: shop}}}, atLeast: 1, atMost: 1}
    - &oneReady {expect: {kind: Deployment, metadata: {name: shop}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}}
    goal:
      text: Hand the price to the shop.
      buttons:
      - {text: Apply the manifest, run: kubectl apply -f shop.yaml}
      checks:
      - expect: {kind: Pod, spec: {volumes: [{configMap: {name: prices}}]}, status: &ready {conditions: [{type: Ready, status: "True"}]}}
      - *onePod
      success:
      - text: >-
          The **kubelet**, the program that runs a node's containers, delivered the value twice: in `PRICE` and in `/menu/coffee`.
          It's the same image as before, and the shop still has no idea that Kubernetes exists.
        checks:
        - &registerSays3 {script: kubectl exec deployment/shop -- printenv PRICE, output: $3}
        - {script: kubectl exec deployment/shop -- cat /menu/coffee, output: $3}

  - name: A new price
    stages:
    - text: The kubelet updates the [file](use/*/menu*), but not the [variable](use/*/PRICE).
      passage: >-
        Now the price lives in one place. Change it there, and
        keep an eye on [the menu's file](use/*/menu*) and [the register's `PRICE`](use/*/PRICE).
      hide: [*sync, *start]
      show: [all]
      goal:
        text: Raise the price, properly this time.
        buttons:
        - {text: Change the ConfigMap, run: &raise kubectl apply -f new-prices.yaml}
        checks:
        - &raised {expect: {kind: ConfigMap, metadata: {name: prices}, data: {coffee: $4}}}
        - &menuSays4 {script: kubectl exec deployment/shop -- cat /menu/coffee, output: $4}
        hints:
        - when: *raised
          speed: 10
          text: >-
            The ConfigMap says $4, and the container hasn't heard. The kubelet refreshes such files on its rounds, which can
            take a minute or two. I'm running the clock ahead.
        success:
        - text: >-
            The file changed under the running shop, with no restart. The variable didn't. So your menu says $4 and your
            register charges $3, which customers are taking very well.
          checks:
          - *registerSays3
          - expect: {kind: Pod, metadata: {$original: true}, status: {containerStatuses: [{restartCount: 0}]}}
    - text: Only a new container gets the new [variable](use/*/PRICE).
      hide: &deletedPods ["'Also used by'"]
      show: [all]
      goal:
        text: Get the register to charge $4.
        buttons:
        - {text: Wait another minute, run: &wait sleep 60}
        - {text: Apply the ConfigMap again, run: *raise}
        - {text: Replace the Pod, run: &restart kubectl rollout restart deployment shop}
        checks:
        - expect: {kind: Pod, metadata: {labels: {app: shop}, $original: false}, status: *ready}
        - {all: [*oneReady, *onePod], hold: 1s}
        hints:
        - when: {ran: kubectl rollout restart}
          text: A new Pod is on its way.
        - when: {all: [{ran: sleep}, {ran: kubectl apply}]}
          text: Neither patience nor repetition will help. The ConfigMap is right. It's the running process that is out of date.
        - when: {ran: sleep, hold: 60s}
          text: A minute later, it was still $3. You could wait until the beans go up again.
        - when: {ran: sleep}
          speed: 20
          text: It worked for the file, after all. I'm running the clock ahead.
        - when: {ran: kubectl apply}
          text: kubectl says `unchanged`. The ConfigMap was already right, and changing it restarts nothing anyway.
        success:
        - text: >-
            A process gets its environment once, when it starts, so only a new container could get the new price. Many programs
            read their files only once, too. That's why a changed ConfigMap is so often followed by `kubectl rollout restart`.
          checks:
          - &registerSays4 {script: kubectl exec deployment/shop -- printenv PRICE, output: $4}
          - *menuSays4
        solution: *restart
        wrong:
        - {run: *wait, reply: A minute later}
        - {run: *raise, reply: kubectl says}
        - {run: [*raise, *wait], reply: Neither patience}

  - name: No ConfigMap
    hide: *deletedPods
    stages:
    - text: The running container doesn't miss its [ConfigMap](configmap/default/prices).
      passage: >-
        The container has its own copies of the price now, so [the ConfigMap](configmap/default/prices) looks a lot like
        clutter.
      show: [all]
      checks: [*oneReady, *onePod]
      goal:
        text: Tidy up.
        buttons:
        - {text: Delete the ConfigMap, run: kubectl delete configmap prices --ignore-not-found}
        checks:
        - {history: {event: Deleted, kind: ConfigMap, name: prices}, hold: 1s}
        success:
        - text: The figure is alarmed, but the shop carried on, with its file and its variable. You seem to have gotten away with it.
          checks: [*oneReady, *registerSays4, *menuSays4]
    - text: A new [Pod](pod/default/shop-*) can't start without its ConfigMap.
      show: [all]
      handles: [delete pod/default/shop-*]
      goal:
        text: Some night, weeks from now, the Pod will be replaced. Why wait? Delete it.
        checks:
        - expect: {kind: Pod, metadata: {labels: {app: shop}, $original: false}, status: {containerStatuses: [{state: {waiting: {reason: ContainerCreating}}}]}}
          hold: 4s
        success: >-
          The replacement got stuck in `ContainerCreating`, because the kubelet had nothing to fill `/menu` with. Mistakes in
          settings like to wait for the next start, when everyone has forgotten them.
        solution: &deletePods kubectl delete pods -l app=shop
    - text: The kubelet keeps trying, and starts the container once the [ConfigMap](configmap/default/prices) is back.
      show: [all]
      goal:
        text: Open the shop again.
        buttons:
        - {text: Delete the Pod again, run: *deletePods}
        - {text: Bring the ConfigMap back, run: *raise}
        checks:
        - expect: {kind: Pod, metadata: {labels: {app: shop}, deletionTimestamp: null}, status: *ready}
        hints:
        - when: *raised
          speed: 10
          text: The kubelet tries again by itself, with longer and longer pauses. I'm running the clock ahead.
        - when: {ran: kubectl delete pods}
          text: The next Pod comes from the same template, and asks for the same missing ConfigMap.
        success: The kubelet found the ConfigMap, and started the container. It's good that you kept the file.
        solution: *raise
        wrong:
        - {run: *deletePods, reply: The next Pod}

  - name: Going in
    hide: *deletedPods
    text: The [ConfigMap](configmap/default/prices) has the settings, and the image has the program.
    passage: |
      So the image has the program, [the ConfigMap](configmap/default/prices) has the settings, and one image can serve every
      branch of your coffee empire. For passwords, use a [Secret](../secret/), which reaches a Pod in the same ways but can be
      guarded separately.

      All of that is data going into the shop, and a container can't write to those files. What about the things that the shop
      writes down itself, such as tomorrow's orders?
    show: [all]
    checks:
    - *oneReady
    - script: "! kubectl exec deployment/shop -- sh -c 'echo free > /menu/coffee'"
