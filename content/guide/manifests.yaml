apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: manifests, title: Manifests}
cluster: {nodes: 1, addons: []}
view: {diagram: shop, focus: service/shop}
images:
- name: shop
  tags: [v1, v2, v3]
  size: 40M
  listens: [8080]
  files: {/app/menu: "Coffee, $3\n", /app/server: ""}
  routes: [{path: "*", body: "One coffee, from {{host}}.\n"}]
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
      command: [sh, -c, 'while true; do wget -q -T 2 -O /dev/null http://10.96.0.80/ 2>/dev/null & sleep 0.5; done']
files:
  shop.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: shop
      labels:
        app: shop
    spec:
      containers:
      - name: shop
        image: shop:v1
scene:
  values:
    address: kubectl get pod shop -o jsonpath='{.status.podIP}'
  docs: https://kubernetes.io/docs/concepts/overview/working-with-objects/
  chapter:
    title: Manifests
    summary: You describe what you want in a file and apply it. A change lasts only if it's in the file.
    lesson: first-manifest
  steps:
  - name: Apply
    omit: &plain [capacity, control-plane]
    stages:
    - text: The [customers](customers) need a Pod, and a file describes one.
      passage: |
        The shop's Pod is gone again, and [the customers](customers) are rattling the door.

        This time, no one has to remember a command. I've kept the Pod's manifest in a file, `shop.yaml`, and `kubectl apply`
        hands a file to Kubernetes.
      show: [all]
      goal:
        text: Open the shop.
        buttons:
        - {text: Apply the file, run: &apply kubectl apply -f shop.yaml}
        checks:
        - &runsV1
          expect: {kind: Pod, metadata: {name: shop}, spec: {containers: [{image: "shop:v1"}]}, status: {containerStatuses: [{image: {$matches: "shop:v1$"}, ready: true}]}}
          hold: 2s
        success:
        - text: That's the whole procedure, and it's the same whether the file describes one Pod or a hundred things.
          checks:
          - &shopAnswers {request: {get: "http://10.96.0.80/", from: street/customers, times: 3}}
    - text: A manifest says what kind of object it describes, and gives it a [name](pod/default/shop).
      passage: |
        Here's the file. It's YAML, in which indentation shows what belongs to what. Most manifests have these four fields:

        - `apiVersion` says which version of the format the file is written in.
        - `kind` says what you're describing, such as a Pod or a Service.
        - `metadata` has [its name](pod/default/shop), and here a label by which the Service finds it.
        - `spec` is your wish for this object, its desired state.
      listing: shop.yaml
      show: [all]
      goal:
        text: Get a second Pod out of this file.
        buttons:
        - {text: Apply it again, run: *apply}
        - text: Apply it under another name
          run: &applyRenamed "sed 's/^  name: shop/  name: spare/' shop.yaml | kubectl apply -f -"
        checks:
        - {expect: {kind: Pod, metadata: {name: spare}, status: {containerStatuses: [{ready: true}]}}, hold: 1s}
        hints:
        - when: {all: [{ran: kubectl apply -f shop.yaml}, {expect: {kind: Pod, metadata: {name: spare}}, atLeast: 0, atMost: 0}]}
          text: >-
            kubectl says `unchanged`. The file doesn't mean "start a Pod". It means "there is a Pod called `shop`", and there is.
        success: >-
          A new name makes a new Pod. Apply looks for an object of that kind and name, creates it if it's missing, and
          otherwise updates it to match the file.
        solution: *applyRenamed
        wrong:
        - {run: *apply, reply: kubectl says}

  - name: Spec and status
    text: You write the [spec](pod/default/shop@spec.containers[shop].image), and Kubernetes writes the [status](pod/default/shop@status.podIP).
    passage: >-
      I've cleared the spare away and taken the lid off the first Pod. You chose its image, so that's in the
      [**spec**](pod/default/shop@spec.containers[shop].image). But the Pod also has an [IP address](pod/default/shop@status.podIP),
      and you don't remember choosing that.
    view: {diagram: pod, focus: pod/shop}
    hide: [box 'now']
    show: [all]
    fails: true
    output: false
    run: kubectl delete pod spare
    checks:
    - {expect: {kind: Pod, metadata: {namespace: default}}, atLeast: 1, atMost: 1}
    goal:
      text: Find out where the address is written down.
      buttons:
      - {text: Search the file, run: &searchFile grep podIP shop.yaml}
      - {text: Ask the cluster, run: &askCluster "kubectl get pod shop -o yaml | grep podIP:"}
      checks:
      - {ran: kubectl get pod shop, succeeded: true}
      hints:
      - when: {ran: grep podIP shop.yaml}
        text: It's not in there, and it never will be. Kubernetes doesn't write to your file.
      success: >-
        There it is: {address}. The cluster's copy of your manifest has a fifth field, the
        [**status**](pod/default/shop@status.podIP), where Kubernetes reports what is really going on. A successful apply only
        means that your spec was stored. The status tells you whether it came true.
      solution: *askCluster
      wrong:
      - {run: *searchFile, reply: It's not in there}

  - name: A shortcut
    omit: *plain
    stages:
    - text: A command changes the [Pod](pod/default/shop), but not the file.
      passage: >-
        The file still says version 1, and you want version 3. You could open an editor. But it's nearly lunchtime, and you know
        a command that changes [the Pod](pod/default/shop) in one line.
      show: [all]
      goal:
        text: Take the shortcut.
        buttons:
        - {text: Set the image by command, run: &setImage "kubectl set image pod/shop shop=shop:v3"}
        checks:
        - &runsV3
          expect: {kind: Pod, metadata: {name: shop}, spec: {containers: [{image: "shop:v3"}]}, status: {containerStatuses: [{image: {$matches: "shop:v3$"}, ready: true}]}}
          hold: 2s
        success:
        - text: >-
            That started version 3. The switch cost {failed|customer|customers}, and we'll come back to that. Enjoy your lunch.
          checks: [*shopAnswers]
    - text: Apply makes the [Pod](pod/default/shop) match the file.
      passage: >-
        While you're out, a colleague wants to make sure that the shop is in order. They've heard that applying a file twice
        is harmless.
      show: [all]
      goal:
        text: Be the colleague.
        buttons:
        - {text: Apply the file, run: *apply}
        checks: [*runsV1]
        success: >-
          And version 1 was back, without a word of warning. Apply did its job, which is to set every field that the file has.
          Your shortcut was just a difference to repair.
    - text: A change lasts if it's in the file, and the file has been applied.
      show: [all]
      goal:
        text: Release version 3 so that it survives your colleague.
        buttons:
        - {text: Set the image by command, run: *setImage}
        - {text: Edit the file, run: &edit "sed -i 's/shop:v1/shop:v3/' shop.yaml && grep image shop.yaml"}
        - {text: Apply the file, run: *apply}
        checks:
        - &appliedV3 {expect: {kind: Pod, metadata: {name: shop, annotations: {kubectl.kubernetes.io/last-applied-configuration: {$matches: "shop:v3"}}}}}
        - *runsV3
        hints:
        - when: *appliedV3
          text: The file and the spec agree. Now for the status.
        - when: {all: [{ran: sed -i}, {expect: {kind: Pod, metadata: {name: shop}, spec: {containers: [{image: "shop:v3"}]}}}]}
          text: Your command and the file happen to agree now. Apply the file anyway, so that you know it works.
        - when: {ran: sed -i}
          text: "The file now says `image: shop:v3`, and the cluster hasn't noticed. It never reads your files by itself."
        - when: {expect: {kind: Pod, metadata: {name: shop}, spec: {containers: [{image: "shop:v3"}]}}}
          text: That will hold until the next apply, because the file still says version 1.
        - when: {ran: kubectl apply}
          text: You get what the file says, and it still says version 1.
        success:
        - text: >-
            Edit, and then apply. Your colleague can now apply all afternoon. Teams keep these files in Git, where each change
            has an author, can be reviewed first, and can be looked up a year later.
          checks:
          - {script: "grep -c 'image: shop:v3' shop.yaml", output: "1"}
          - *shopAnswers
        solution: [*edit, *apply]
        wrong:
        - {run: *setImage, reply: That will hold}
        - {run: *edit, reply: The file now says}
        - {run: *apply, reply: You get what}
        - {run: [*setImage, *edit], reply: Your command and}

  - name: One Pod
    omit: *plain
    stages:
    - text: A file doesn't watch over its [Pod](pod/default/shop).
      passage: Everything about [this Pod](pod/default/shop) is now safely written down. Surely that makes it safe to delete.
      show: [all]
      handles: [delete pod/default/shop]
      goal:
        text: Delete the Pod.
        checks:
        - {expect: {kind: Pod, metadata: {name: shop}}, atLeast: 0, atMost: 0, hold: 4s}
        success: >-
          The file stayed in perfect health, and the shop stayed closed. A file does nothing until someone applies it, and at 3 a.m.
          that someone is asleep.
        solution: kubectl delete pod shop --ignore-not-found
    - text: The shop runs in a single [Pod](pod/default/shop).
      passage: |
        I've applied it for you, and this time [the shop](pod/default/shop) came back as version 3. That much you've won.

        But a manifest for a single Pod has two holes in it. Nothing replaces the Pod when it's gone. And every release turns
        customers away, because the old container has to stop before the new one starts. You need several Pods, and
        something that keeps counting them.
      show: [all]
      run: *apply
      checks:
      - expect: {kind: Pod, metadata: {name: shop}, status: {containerStatuses: [{image: {$matches: "shop:v3$"}, ready: true}]}}
      - *shopAnswers
