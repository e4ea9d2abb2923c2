apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: story, title: Keep the shop open}
cluster: {nodes: 4, cpu: 1, addons: [storage]}
view: {diagram: shop, focus: service/shop}
images:
- name: shop
  tags: [v1, v2]
  size: 5M
  listens: [8080]
  startsIn: 1ms
  onSigterm: 1s
  routes:
  - {path: /healthz, body: "ok\n"}
  - {path: "*", body: "One coffee, from {{host}}.\n", requestCpu: 140ms}
  perTag:
  - {tag: v2, routes: [{path: "*", status: 500, body: "There is no coffee.\n"}]}
- name: orders
  tags: [v1]
  size: 2M
  base: busybox
  directories: [/data]
  script: touch /data/orders; sleep infinity
timeline:
- {at: 9s, run: "kubectl taint node node-4 customers=only:NoSchedule"}
- {at: 15s, run: kubectl scale deployment customers -n street --replicas=1}
opens: 60s
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: {name: shop-1, labels: {app: shop}}
  spec:
    nodeName: node-1
    # The reader may leave the node unplugged for longer than the five minutes after which its Pods are evicted.
    tolerations: [{operator: Exists, effect: NoExecute}]
    containers:
    - {name: shop, image: "shop:v1", ports: [{containerPort: 8080, hostPort: 80}]}
  ---
  apiVersion: v1
  kind: Namespace
  metadata: {name: street}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: customers, namespace: street}
  spec:
    replicas: 0
    selector: {matchLabels: {app: customers}}
    template:
      metadata: {labels: {app: customers}}
      spec:
        nodeName: node-4
        terminationGracePeriodSeconds: 0
        containers:
        - name: customers
          image: busybox:1.36
          env: [{name: SHOP, value: 172.18.0.11}]
          command: [sh, -c, 'while true; do wget -q -T 2 -O /dev/null "http://$SHOP/" 2>/dev/null & sleep 0.5; done']
files:
  service.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: shop
    spec:
      clusterIP: 10.96.0.80
      selector: {app: shop}
      ports: [{port: 80, targetPort: 8080}]
  deployment.yaml: |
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
            image: shop:v1
            resources:
              requests: {cpu: 400m}
              limits: {cpu: 400m}
  shop.yaml: |
    # One address for all copies.
    apiVersion: v1
    kind: Service
    metadata:
      name: shop
    spec:
      clusterIP: 10.96.0.80
      selector: {app: shop}
      ports: [{port: 80, targetPort: 8080}]
    ---
    # Your wish.
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 3 # "Three."
      selector:
        matchLabels: {app: shop}
      template: # What a copy looks like.
        metadata:
          labels: {app: shop}
        spec:
          containers:
          - name: shop
            image: shop:v1 # The version.
            # Are you all right?
            readinessProbe:
              httpGet:
                path: /healthz
                port: 8080
              periodSeconds: 2
              timeoutSeconds: 15
            # 400m is 40% of a node.
            resources:
              requests: {cpu: 400m}
              limits: {cpu: 400m}
  orders.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: orders
    spec:
      strategy: {type: Recreate}
      selector:
        matchLabels: {app: orders}
      template:
        metadata:
          labels: {app: orders}
          annotations: {orrery.dev/show-file: /data/orders}
        spec:
          terminationGracePeriodSeconds: 1
          containers:
          - name: orders
            image: orders:v1
  orders-with-volume.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: orders
    spec:
      strategy: {type: Recreate}
      selector:
        matchLabels: {app: orders}
      template:
        metadata:
          labels: {app: orders}
          annotations: {orrery.dev/show-file: /data/orders}
        spec:
          terminationGracePeriodSeconds: 1
          containers:
          - name: orders
            image: orders:v1
            volumeMounts: [{name: data, mountPath: /data}]
          volumes:
          - {name: data, persistentVolumeClaim: {claimName: orders}}
  copies.sh: |
    # Prints the name and the node of each copy of the shop, except those on the node that is given.
    kubectl get pods -l app=shop --no-headers \
      -o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName,DELETED:.metadata.deletionTimestamp |
      awk -v except="$1" '$2 != except && $3 == "<none>" { print $1, $2 }'
  next-name.sh: |
    # Prints the first name that no copy of the shop has.
    taken=$(kubectl get pods -o name)
    number=1
    while echo "$taken" | grep -qx "pod/shop-$number"; do number=$((number + 1)); done
    echo "shop-$number"
scene:
  # A value that is empty makes the story leave out the action that uses it.
  values:
    name: sh next-name.sh
    secondAddress: kubectl get pods --field-selector spec.nodeName=node-2 -o jsonpath='{.items[0].status.podIP}'
    emptyNode: copies=$(sh copies.sh); for node in node-1 node-2 node-3; do echo "$copies" | grep -q $node || echo $node; done
    doubles: sh copies.sh | awk 'seen[$2]++ { printf "%s ", $1 }'
    surplus: sh copies.sh | awk 'NR > 3 { printf "%s ", $1 }'
    surplusWithout2: sh copies.sh node-2 | awk 'NR > 3 { printf "%s ", $1 }'
    surplusWithout3: sh copies.sh node-3 | awk 'NR > 3 { printf "%s ", $1 }'
    missing: '[ $(sh copies.sh | wc -l) -lt 3 ] && sh next-name.sh'
    missingWithout2: '[ $(sh copies.sh node-2 | wc -l) -lt 3 ] && sh next-name.sh'
    missingWithout3: '[ $(sh copies.sh node-3 | wc -l) -lt 3 ] && sh next-name.sh'
    pod: sh copies.sh | awk '{ print $1 }'
    busyNode: sh copies.sh | awk '$2 ~ /node/ { print $2 }'
    notThree: kubectl get deployment shop -o jsonpath='{.spec.replicas}' | grep -qvx 3 && echo shop
    broken: kubectl get deployment shop -o yaml | grep -q '^ *- image. shop.v2' && echo shop
  chapter:
    summary: How Kubernetes works, in 15 minutes of breaking things.
  steps:
  - name: One computer
    text: The shop runs on [one computer](node/node-1), and every dot is a customer.
    passage: |
      This is your shop. It runs on [one computer](node/node-1), and every dot is a customer who wants coffee.

      Business is good. Let's ruin it.
    omit: [node/node-2, node/node-3, node/node-4, names, versions, capacity, control-plane]
    show: [all]
    handles: [power node/node-1]
    checks:
    - &firstCopyAnswers {request: {get: "http://172.18.0.11/", from: node-4}}
    goal:
      text: Unplug the computer.
      checks:
      - {component: {name: kubelet, node: node-1, is: stopped}, hold: 3s}
      hints:
      - when:
          all:
          - component: {name: kubelet, node: node-1, is: running}
          - expect: {kind: Pod, metadata: {name: shop-1}, status: {containerStatuses: [{restartCount: {$atLeast: 1}}]}}
        text: You plugged it back in, and the shop reopened. That was kind. Now leave it unplugged.
      success: >-
        That took no skill at all, and you had lost {failed|customer|customers} by the time I looked.
        Real computers do this without your help, preferably at night.
      solution: [{fail: {node: node-1}}]
      wrong:
      - {run: [{fail: {node: node-1}}, sleep 1, {fix: {node: node-1}}], reply: You plugged it back}

  - name: A second copy
    text: A [second computer](node/node-2) can run a second copy of the shop.
    passage: >-
      The cure seems obvious: have two of everything. Your computer is plugged in again, and I've rented you
      [a second one](node/node-2). Your shop is only a program, so you can run it there too. (The line below
      the picture is an engineer's way to say what just happened. You may ignore it.)
    omit: &twoComputers [node/node-3, node/node-4, names, versions, capacity, control-plane]
    show: [all]
    handles: [startPod node/*]
    run: [{fix: {node: node-1}}]
    checks: [*firstCopyAnswers]
    goal:
      text: Start a second copy of the shop.
      checks:
      - {expect: {kind: Pod, metadata: {labels: {app: shop}}, spec: {nodeName: node-2}, status: &ready {conditions: [{type: Ready, status: "True"}]}}, hold: 2s}
      hints:
      - when: {expect: {kind: Pod, metadata: {labels: {app: shop}, $original: false}, spec: {nodeName: node-1}}}
        text: A copy on computer 1 depends on the same plug as the first. Put one on the other computer.
      success:
      - text: >-
          The new copy is open, spotless and empty. Your customers know exactly one address, and it's that of
          computer 1.
        checks:
        - &knowFirstAddress {expect: {kind: Deployment, metadata: {name: customers, namespace: street}, spec: {template: {spec: {containers: [{env: [{value: 172.18.0.11}]}]}}}}}
      solution: >-
        kubectl run {name} --image=shop:v1 --labels=app=shop --overrides='{"spec":{"nodeName":"node-2"}}'
      wrong:
      - run: >-
          kubectl run {name} --image=shop:v1 --labels=app=shop --overrides='{"spec":{"nodeName":"node-1"}}'
        reply: A copy on computer 1

  - name: One address
    text: The [customers](customers) need an address that belongs to no computer.
    passage: >-
      You could tell [everyone](customers) about the new copy, and again whenever a copy moves. Or you could invent an
      address that belongs to no computer at all, and have it pass each customer on to one of the copies.
    omit: *twoComputers
    show: [all]
    checks: [*knowFirstAddress]
    goal:
      text: Get customers to both computers.
      buttons:
      - text: Announce the new copy
        run: kubectl set env deployment/customers -n street SHOP={secondAddress}:8080
      - text: Invent an address
        # kube-proxy takes up to a second to learn of the Service.
        run: &addService [kubectl apply -f service.yaml && sleep 1, kubectl set env deployment/customers -n street SHOP=10.96.0.80]
      checks:
      - {expect: {kind: Pod, metadata: {namespace: street}, spec: {containers: [{env: [{value: 10.96.0.80}]}]}, status: *ready}, hold: 3s}
      - expect: {kind: Deployment, metadata: {name: customers, namespace: street}, spec: {template: {spec: {containers: [{env: [{value: 10.96.0.80}]}]}}}}
      hints:
      - when: {expect: {kind: Deployment, metadata: {name: customers, namespace: street}, spec: {template: {spec: {containers: [{env: [{value: {$matches: ":8080$"}}]}]}}}}}
        text: Now everyone is heading for computer 2, and you depend on its plug instead. You've only moved the problem.
      success:
      - text: >-
          Kubernetes calls such an address a **Service**. It keeps a list of the copies, and picks one for each customer.
          From now on, copies can come and go, and no customer has to hear about it.
        checks:
        - request: {get: "http://10.96.0.80/", from: node-4, times: 20, distinctPods: 2}
      solution: *addService
      wrong:
      - {run: "kubectl set env deployment/customers -n street SHOP={secondAddress}:8080", reply: Now everyone}

  - name: By hand
    omit: &threeComputers [node/node-4, names, versions, capacity, control-plane]
    stages:
    - text: The shop gets a [third computer](node/node-3), and should always have three copies.
      passage: >-
        With two computers, a bad night leaves you with one, so here is [a third](node/node-3). The new house rule
        is three copies at all times. Fewer is risky, and more costs money. You're on night duty.
      show: [all]
      handles: &byHand [startPod node/*, delete pod/default/shop-*]
      goal:
        text: Run one copy on each computer.
        checks:
        - {expect: {kind: Pod, metadata: &copy {labels: {app: shop}, deletionTimestamp: null}, spec: {nodeName: node-1}, status: *ready}}
        - {expect: {kind: Pod, metadata: *copy, spec: {nodeName: node-2}, status: *ready}}
        - {expect: {kind: Pod, metadata: *copy, spec: {nodeName: node-3}, status: *ready}}
        - {expect: {kind: Pod, metadata: *copy}, atMost: 3}
        hints:
        - when: {expect: {kind: Pod, metadata: *copy}, atLeast: 4}
          text: That's more than three. Throw one away with its trash button.
        - &noCopyLeft
          when: {expect: {kind: Pod, metadata: {labels: {app: shop}}}, atLeast: 0, atMost: 0}
          text: That was your last copy, so there's nothing left to copy. Choose **Show me**, and I'll set you up again.
        solution:
        - kubectl delete pod {doubles}
        - &fillEmptyNode >-
          kubectl run {name} --image=shop:v1 --labels=app=shop --overrides='{"spec":{"nodeName":"{emptyNode}"}}'
        - *fillEmptyNode
        - *fillEmptyNode
        wrong:
        - run:
          - *fillEmptyNode
          - >-
            kubectl run {name} --image=shop:v1 --labels=app=shop --overrides='{"spec":{"nodeName":"node-1"}}'
          reply: That's more than three
        - {run: kubectl delete pods -l app=shop, reply: That was your last}
    - text: Computer 2 has failed.
      show: [all]
      handles: *byHand
      timeline: [{at: 0s, fail: {node: node-2}}]
      goal:
        text: It's 1 a.m., and computer 2 has died. Keep three copies open.
        checks:
        - {component: {name: kubelet, node: node-2, is: stopped}}
        - {expect: {kind: Pod, metadata: *copy, spec: {nodeName: {$not: node-2}}, status: *ready}, atLeast: 3}
        - {expect: {kind: Pod, metadata: *copy, spec: {nodeName: {$not: node-2}}}, atMost: 3}
        hints:
        - when: {expect: {kind: Pod, metadata: *copy, spec: {nodeName: {$not: node-2}}}, atLeast: 4}
          text: Too many. The accountant will have questions.
        - *noCopyLeft
        solution:
        - kubectl delete pod {surplusWithout2}
        - &replaceSecond >-
          kubectl run {missingWithout2} --image=shop:v1 --labels=app=shop --overrides='{"spec":{"nodeName":"node-3"}}'
        - *replaceSecond
        - *replaceSecond
    - text: Computer 2 is back.
      show: [all]
      handles: *byHand
      run: [{fix: {node: node-2}}]
      goal:
        text: It's 3 a.m., and computer 2 is back. Count again, and keep three.
        checks:
        - {expect: {kind: Pod, metadata: *copy, status: *ready}, atLeast: 3}
        - {expect: {kind: Pod, metadata: *copy}, atMost: 3, hold: 1s}
        hints:
        - when: {expect: {kind: Pod, metadata: *copy}, atLeast: 4}
          after: 8s
          text: You have more than three copies, and you're paying for all of them.
        - *noCopyLeft
        solution:
        - kubectl delete pod {surplus}
        - &addMissing >-
          kubectl run {missing} --image=shop:v1 --labels=app=shop --overrides='{"spec":{"nodeName":"node-2"}}'
        - *addMissing
        - *addMissing
    - text: Computer 3 has failed.
      show: [all]
      handles: *byHand
      timeline: [{at: 0s, fail: {node: node-3}}]
      goal:
        text: It's 5 a.m., and there goes computer 3. Three copies, please.
        checks:
        - {component: {name: kubelet, node: node-3, is: stopped}}
        - {expect: {kind: Pod, metadata: *copy, spec: {nodeName: {$not: node-3}}, status: *ready}, atLeast: 3}
        - {expect: {kind: Pod, metadata: *copy, spec: {nodeName: {$not: node-3}}}, atMost: 3}
        hints:
        - when: {expect: {kind: Pod, metadata: *copy, spec: {nodeName: {$not: node-3}}}, atLeast: 4}
          text: That's too many, even at this hour.
        - *noCopyLeft
        success:
        - when: {expect: {kind: Pod, metadata: {labels: {app: shop}, $original: false}}, atLeast: 0, atMost: 0}
          text: >-
            You were lucky: your copies were on the other computers. But you had to get up and look. All night, the job was the same
            three steps: count the copies, compare that with the number you want, and repair the difference. It's dull work, and dull work
            is what programs are for.
        - text: >-
            Good morning. All night, the job was the same three steps: count the copies, compare that with the number you want,
            and repair the difference. It's dull work, and dull work is what programs are for.
        solution:
        - kubectl delete pod {surplusWithout3}
        - &replaceThird >-
          kubectl run {missingWithout3} --image=shop:v1 --labels=app=shop --overrides='{"spec":{"nodeName":"node-2"}}'
        - *replaceThird
        - *replaceThird

  - name: Three
    omit: &withNames [node/node-4, versions, capacity, control-plane]
    stages:
    - text: Kubernetes calls a computer a [node](node/node-*), and a copy a [Pod](pod/default/shop-*).
      passage: |
        That program is Kubernetes. It has its own words for things: a computer is a [**node**](node/node-*), and a running copy
        is a [**Pod**](pod/default/shop-*).

        You don't give it instructions. You write down what you want, and it takes over the night shift.
      show: [all]
      run: &plugAllIn [{fix: {node: node-1}}, {fix: {node: node-2}}, {fix: {node: node-3}}]
      checks:
      - &allNodesReady {expect: {kind: Node, spec: {taints: {$not: [{key: node.kubernetes.io/unreachable}]}}, status: *ready}, atLeast: 4}
      goal:
        text: Make your wish.
        buttons:
        - text: Write down "three"
          run:
          - kubectl apply -f deployment.yaml
          - kubectl rollout status deployment shop
          - kubectl delete pods -l 'app=shop,!pod-template-hash'
        checks:
        - &threeReady {expect: {kind: Deployment, metadata: {name: shop}, spec: {replicas: 3}, status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}}}
        - &onlyThreePods {expect: {kind: Pod, metadata: {labels: {app: shop}}}, atLeast: 3, atMost: 3}
        success: >-
          Your wish is called a **Deployment**. Kubernetes read it and started three Pods of its own, with names that no
          person would choose. I've cleared away your handmade ones.
    - text: The [Deployment](deployment/default/shop) says "three", and Kubernetes keeps counting.
      passage: >-
        You said ["three"](deployment/default/shop) once, and Kubernetes will go on counting for as long as that's written down.
        The term for this is **desired state**. So try to beat it.
      show: [all]
      handles: [delete pod/default/shop-*, replicas deployment/default/shop]
      checks: [*threeReady]
      goal:
        text: Get rid of a Pod.
        checks:
        - ran: kubectl delete pod
        - history: {event: Deleted, kind: Pod, selector: app=shop}
        - history: {event: Added, kind: Pod, selector: app=shop}
        - *threeReady
        - *onlyThreePods
        hints:
        - when: {expect: {kind: Deployment, metadata: {name: shop}, spec: {replicas: {$not: 3}}}}
          text: Changing the number isn't beating Kubernetes. It's changing your mind. Put it back to three, and use a trash button.
        success:
        - when: {history: {event: Deleted, kind: Pod, selector: app=shop, atLeast: 3}}
          text: You were thorough, and it made no difference. Kubernetes counted, compared and repaired, until there were three.
        - text: >-
            And there were three again. The Pod that you deleted is gone for good. Kubernetes just counted, came up short,
            and started a new one.
        solution: ["kubectl scale deployment {notThree} --replicas=3", "kubectl delete pod {pod}"]
        wrong:
        - {run: kubectl scale deployment shop --replicas=2, reply: Changing the number}
        - {run: kubectl delete pods -l app=shop, reply: You were thorough}
    - text: When a node fails, Kubernetes waits for it, and then replaces its Pods.
      passage: That was too polite, because you told it what you were doing. A failing computer tells no one.
      show: [all]
      handles: [power node/*]
      run: ["kubectl scale deployment {notThree} --replicas=3"]
      checks: [*threeReady, *onlyThreePods]
      goal:
        text: Unplug a node, and leave it unplugged.
        checks:
        - expect: {kind: Pod, metadata: {labels: {app: shop}, $original: false}, status: *ready}
        - *threeReady
        hints:
        - when:
            all: &eachNodeOff
            - component: {name: kubelet, node: node-1, is: stopped}
            - component: {name: kubelet, node: node-2, is: stopped}
            - component: {name: kubelet, node: node-3, is: stopped}
          text: All right, you win. Not even Kubernetes can run a shop on no computers. Give it two of them back.
        - when: {expect: {kind: Pod, metadata: *copy, status: &unschedulable {conditions: [{type: PodScheduled, reason: Unschedulable}]}}, hold: 1s}
          text: >-
            Kubernetes wants to start a replacement, but every node is either full or marked as unusable, which it calls a taint.
            Plug one back in.
        - when:
            all:
            - any: *eachNodeOff
            - expect: &silentNode {kind: Node, status: {conditions: [{type: Ready, status: Unknown}]}}
            - expect: {kind: Pod, metadata: {labels: {app: shop}, $original: true}, status: {conditions: [{type: Ready, status: "False"}]}}
          speed: 30
          text: >-
            Kubernetes has noticed the silent node, so the Service sends no more customers there. But the node might only be
            rebooting, so by default it gets five minutes to come back. I'm running the clock ahead.
        - when: {all: [{any: *eachNodeOff}, {expect: *silentNode}], hold: 10s}
          text: Kubernetes has noticed, and has nothing to replace. Pick a node that has a Pod on it.
        - when: {any: *eachNodeOff}
          speed: 4
          text: >-
            Nothing yet. From the outside, a dead node looks just like a slow one, so Kubernetes waits for about 50 seconds of
            silence before it believes the worst. I'm running the clock ahead.
        success: >-
          There are three again. The whole affair took about {minutes|minute|minutes} and cost {failed|customer|customers},
          so Kubernetes is neither instant nor magic. But it did the counting, and it would have done that at 3 a.m. too.
        solution: [{fix: {node: node-1}}, {fix: {node: node-2}}, {fix: {node: node-3}}, {fail: {node: "{busyNode}"}}]
        wrong:
        - {run: [{fail: {node: node-1}}, {fail: {node: node-2}}, {fail: {node: node-3}}], reply: All right}

  - name: A broken version
    omit: &withVersions [node/node-4, capacity, control-plane]
    stages:
    - text: Kubernetes replaces the [Pods](pod/default/shop-*) one at a time with version 2.
      passage: >-
        Computers aren't your biggest risk, though. You are. Your nodes are all back, it's Friday afternoon, and version 2 of
        the shop is ready. You change the version in your wish, and Kubernetes swaps the [Pods](pod/default/shop-*) one by
        one. That's a **rollout**.
      show: [all]
      run: *plugAllIn
      checks: [*allNodesReady, *threeReady, *onlyThreePods]
      goal:
        text: What could go wrong?
        buttons:
        - {text: Release version 2, run: &release "kubectl set image deployment/shop shop=shop:v2"}
        checks:
        - {expect: {kind: Pod, metadata: *copy, spec: &v2 {containers: [{image: "shop:v2"}]}, status: *ready}, atLeast: 3, hold: 3s}
        - *threeReady
        success:
        - text: >-
            Version 2 starts beautifully, and answers every customer with an error. Kubernetes saw only that the program was
            running, and carried on until no working Pod was left.
          checks:
          - request: {get: "http://10.96.0.80/", from: node-4, times: 6, status: 500}
    - text: Every [Pod](pod/default/shop-*) runs the broken version.
      show: [all]
      fails: true
      goal:
        text: The phone is ringing. Get the shop back.
        buttons:
        - {text: Delete the Pods, run: &deletePods kubectl delete pods -l app=shop}
        - {text: Add a fourth Pod, run: &addPod kubectl scale deployment shop --replicas=4}
        - {text: Go back to version 1, run: &undo "kubectl rollout undo deployment {broken}"}
        checks:
        - {expect: {kind: Pod, metadata: *copy, spec: &v1 {containers: [{image: "shop:v1"}]}, status: *ready}, atLeast: 3, hold: 2s}
        - {expect: {kind: Pod, metadata: {labels: {app: shop}}, spec: *v2}, atLeast: 0, atMost: 0}
        hints:
        - when: {all: [{ran: kubectl delete pods}, &fourBroken {expect: {kind: Deployment, metadata: {name: shop}, spec: {replicas: 4, template: {spec: *v2}}}}]}
          text: More Pods and fresher Pods are all still version 2. It's the wish that's wrong.
        - when: *fourBroken
          text: Now your wish is four Pods that can't make coffee.
        - when: {all: [{ran: kubectl delete pods}, {expect: {kind: Deployment, metadata: {name: shop}, spec: {template: {spec: *v2}}}}]}
          text: Your wish still says version 2, so that's what Kubernetes replaces them with.
        success:
        - when: {expect: {kind: Deployment, metadata: {name: shop}, spec: {replicas: 4}}}
          text: >-
            That's a **rollback**, and it would have worked with three Pods too, so I'll send the fourth one home. Still,
            {failed|more customer|more customers} left without coffee while you were deciding.
          checks:
          - &shopAnswers {request: {get: "http://10.96.0.80/", from: node-4, times: 6}}
        - text: >-
            That's a **rollback**. Kubernetes had kept the previous wish for just such an afternoon. Still,
            {failed|more customer|more customers} left without coffee while you were deciding.
          checks: [*shopAnswers]
        solution: *undo
        wrong:
        - {run: *deletePods, reply: Your wish still says}
        - {run: *addPod, reply: Now your wish is four}
        - {run: [*addPod, *deletePods], reply: More Pods}
    - text: A readiness probe asks each [Pod](pod/default/shop-*) whether it works.
      passage: >-
        "Running" is a low bar. Kubernetes can't know what a working shop looks like unless you tell it. So give it a question to
        ask [each Pod](pod/default/shop-*) every few seconds: a web request that only a working shop answers properly.
      show: [all]
      run: ["kubectl scale deployment {notThree} --replicas=3"]
      goal:
        text: Teach Kubernetes to ask.
        buttons:
        - {text: Add a health check, run: &applyShop kubectl apply -f shop.yaml}
        checks:
        - {expect: {kind: Pod, metadata: *copy, spec: {containers: [{readinessProbe: {httpGet: {path: /healthz}}}]}, status: *ready}, atLeast: 3}
        - *threeReady
        - *onlyThreePods
        success: This is a **readiness probe**. A Pod gets customers only while it passes.
    - text: The new Pod never passes its probe, so the rollout stops.
      show: [all]
      goal:
        text: Now make exactly the same mistake.
        buttons:
        - {text: Release version 2 again, run: *release}
        checks:
        - {expect: {kind: Pod, metadata: *copy, spec: *v2, status: {phase: Running, conditions: [{type: Ready, status: "False"}]}}, hold: 6s}
        success:
        - text: >-
            The first new Pod failed its probe, so the Service sent it no one, and Kubernetes didn't touch the three old ones.
            The same bad release has cost you {failed|customer|customers}. It can wait until Monday.
          checks:
          - {expect: {kind: Pod, metadata: {labels: {app: shop}, $original: true}, spec: *v1, status: *ready}, atLeast: 3}
          - *shopAnswers

  - name: A crowd
    stages:
    - text: A [crowd](customers) is more than three Pods can serve.
      passage: >-
        I've rolled that back for you, just in time, because someone famous has said something nice about your coffee.
        [A crowd](customers) is waiting outside.
      omit: &plain [node/node-4, versions, capacity, control-plane]
      show: [all]
      run: [*undo]
      checks: [*threeReady, *onlyThreePods]
      goal:
        text: Let them in.
        buttons:
        - {text: Open the doors, run: kubectl scale deployment customers -n street --replicas=5}
        checks:
        - {expect: {kind: Pod, metadata: {namespace: street}, status: *ready}, atLeast: 5, hold: 12s}
        hints:
        - when: {expect: {kind: Deployment, metadata: {name: customers, namespace: street}, spec: {replicas: 5}}}
          text: Here they come. Keep an eye on the ticks at the bottom.
        success: >-
          Nothing is broken, but each Pod can only make so much coffee. The lines grew, and {failed|customer|customers}
          gave up waiting.
    - text: Each Pod reserves a share of its node's [CPU](capacity), and only two fit.
      passage: >-
        Luckily, more copies are only a bigger number. The new [bars](capacity) show how much of each node's CPU is spoken for.
      omit: [node/node-4, versions, control-plane]
      show: [all]
      handles: [replicas deployment/default/shop]
      goal:
        text: Add Pods until something stops you.
        checks:
        - expect: {kind: Deployment, metadata: {name: shop}, status: {readyReplicas: 6}}
        - {expect: {kind: Pod, metadata: *copy, status: *unschedulable}, hold: 25s}
        hints:
        - when: {expect: {kind: Pod, metadata: *copy, status: *unschedulable}}
          speed: 6
          text: Something has stopped you. Leave the number as it is, while I run the clock ahead so that the lines can shrink.
        - when: {expect: {kind: Deployment, metadata: {name: shop}, spec: {replicas: {$atMost: 2}}}}
          text: Fewer Pods, for more customers? It's bold, but try the other direction.
        - when: {expect: {kind: Deployment, metadata: {name: shop}, spec: {replicas: {$atLeast: 5, $atMost: 6}}}}
          after: 6s
          text: That helps. Keep going, and see how far you get.
        success: |
          Six Pods fit, and the seventh didn't. Each of your Pods has a CPU **request**, which reserves 40% of a node for it. A
          part of Kubernetes called the **scheduler** finds each new Pod a node with that much left.

          When there is none, it doesn't squeeze. The Pod stays **Pending** until another one leaves or you rent a node.
        solution: kubectl scale deployment shop --replicas=7
        wrong:
        - {run: kubectl scale deployment shop --replicas=1, reply: Fewer Pods}

  - name: The orders
    omit: &withOrders [node/node-4, deployment/default/orders, versions, capacity, control-plane]
    stages:
    - text: The [orders Pod](pod/default/orders-*) writes each order into a file.
      passage: >-
        Fame passes, and you're back to three Pods. So far you could throw any Pod away, because none of them knew anything.
        That changes now. [This new Pod](pod/default/orders-*) writes down the orders for tomorrow morning.
      show: [all]
      fails: true
      run:
      - kubectl scale deployment customers -n street --replicas=1
      - kubectl scale deployment {notThree} --replicas=3
      - kubectl apply -f orders.yaml
      checks:
      - *threeReady
      - &ordersReady {expect: {kind: Deployment, metadata: {name: orders}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}}
      goal:
        text: Take two orders.
        buttons:
        - {text: A latte, run: &latte "kubectl exec deployment/orders -- sh -c 'echo latte >> /data/orders'"}
        - {text: A cocoa, run: &cocoa "kubectl exec deployment/orders -- sh -c 'echo cocoa >> /data/orders'"}
        checks:
        - ran: kubectl exec
        - script: '[ $(kubectl exec deployment/orders -- cat /data/orders | wc -l) -ge 2 ]'
        solution: [*latte, *cocoa]
    - text: The replacement of the [orders Pod](pod/default/orders-*) starts with an empty file.
      show: [all]
      handles: &deleteOrders [delete pod/default/orders-*]
      goal:
        text: Pods come back, don't they? Delete the orders Pod.
        checks: &ordersReplaced
        - expect: {kind: Pod, metadata: {labels: {app: orders}, $original: false, deletionTimestamp: null}, status: *ready}
        - history: {event: Deleted, kind: Pod, selector: app=orders}
        success:
        - text: >-
            A Pod came back, but the orders didn't. A replacement is a fresh copy of the program, and whatever the old Pod had
            written went with it.
          checks:
          - script: '[ -z "$(kubectl exec deployment/orders -- cat /data/orders)" ]'
        solution: &deleteOrdersPod kubectl delete pods -l app=orders
    - text: A [volume](persistentvolumeclaim/default/orders) keeps files outside the Pod.
      passage: >-
        Anything that you want to keep has to live outside the Pod. A persistent **volume** is a piece of disk that exists on
        its own, and that Kubernetes attaches to whichever Pod has the job at the moment.
      show: [all]
      fails: true
      checks: [*ordersReady]
      goal:
        text: Add a volume, and then take an order.
        buttons:
        - {text: Add a volume, run: &addVolume kubectl apply -f orders-with-volume.yaml}
        # An order must not go to the Pod that is on its way out.
        - {text: A latte, run: [&ordersRolledOut kubectl rollout status deployment orders, *latte]}
        - {text: A cocoa, run: [*ordersRolledOut, *cocoa]}
        checks:
        - expect: {kind: Pod, metadata: {labels: {app: orders}}, spec: {volumes: [{persistentVolumeClaim: {claimName: orders}}]}, status: *ready}
        - &hasOrders {script: "kubectl exec deployment/orders -- test -s /data/orders"}
        hints:
        - when: {all: [{ran: kubectl exec}, {expect: {kind: PersistentVolumeClaim}, atLeast: 0, atMost: 0}]}
          text: That order is inside the Pod again, and will be lost with it. The volume comes first.
        solution: [*addVolume, *ordersRolledOut, *latte]
        wrong:
        - {run: *cocoa, reply: That order is inside}
    - text: The new Pod finds the orders on the [volume](persistentvolumeclaim/default/orders).
      show: [all]
      handles: *deleteOrders
      goal:
        text: Delete the orders Pod again.
        checks: *ordersReplaced
        success:
        - text: The Pod is new, and the order is still there. Pods are disposable, and volumes are where you put what isn't.
          checks: [*hasOrders]
        solution: *deleteOrdersPod

  - name: The control plane
    omit: &withControlPlane [node/node-4, deployment/default/orders, pod/default/orders-*, persistentvolumeclaim/*, versions, capacity]
    stages:
    - text: The [control plane](control-plane) keeps your wish, counts the Pods and places them.
      passage: >-
        I keep saying "Kubernetes does this", as if it were the weather. It's a few ordinary programs, together called
        [the **control plane**](control-plane). And a program, as you know by now, can be unplugged.
      show: [all]
      handles: [unplug part/*, plug part/*]
      checks: [*threeReady]
      goal:
        text: Find the one that does the counting, and unplug only that one.
        checks:
        - {component: {name: kube-controller-manager, is: stopped}, hold: 3s}
        - component: {name: kube-apiserver, is: running}
        - component: {name: kube-scheduler, is: running}
        hints:
        - when: {component: {name: kube-apiserver, is: stopped}}
          text: >-
            That's the **API server**, where your wish is kept and every command goes. It doesn't count anything. Plug it back in.
        - when: {component: {name: kube-scheduler, is: stopped}}
          text: That's the scheduler, which only chooses nodes for new Pods. Plug it back in.
        success:
        - text: >-
            That's the one: the **controller manager**. And nothing happened. Customers never go through the control plane,
            so the shop stayed open.
          checks: [*shopAnswers]
        solution: &stopCounting
        - {fix: {component: kube-apiserver}}
        - {fix: {component: kube-scheduler}}
        - {fail: {component: kube-controller-manager}}
        wrong:
        - {run: [{fail: {component: kube-apiserver}}], reply: That's the **API}
        - {run: [{fail: {component: kube-scheduler}}], reply: That's the scheduler}
    - text: Without the controller manager, a deleted Pod isn't replaced.
      show: [all]
      handles: [delete pod/default/shop-*]
      run: *stopCounting
      checks: [*onlyThreePods]
      goal:
        text: While no one is counting, delete a Pod.
        checks:
        - {history: {event: Deleted, kind: Pod, selector: app=shop}, hold: 5s}
        success:
        - text: >-
            This time you won. Your wish still said three, and no one was reading it. No one updated the Service's list either,
            so it kept sending people to what you had deleted, and you had lost {failed|customer|customers} by the time I looked.
          checks:
          - {history: {event: Deleted, kind: Pod, selector: app=shop}}
          - {expect: {kind: Pod, metadata: {labels: {app: shop}, $original: false}}, atLeast: 0, atMost: 0}
          - {expect: {kind: EndpointSlice, metadata: {labels: {kubernetes.io/service-name: shop}}, endpoints: {$atLeast: 3}}}
        solution: kubectl delete pod {pod}
    - text: The controller manager counts again, and repairs the difference.
      show: [all]
      handles: [plug part/*]
      goal:
        text: Plug it back in.
        checks:
        - {expect: {kind: Pod, metadata: *copy, status: *ready}, atLeast: 3}
        hints:
        - when: {component: {name: kube-controller-manager, is: running}}
          after: 4s
          speed: 5
          text: It's starting up. I'm running the clock ahead.
        success: >-
          It didn't need to be told what it had missed. It counted, compared and repaired, just as you did on night duty.
          Most of Kubernetes is that one loop, run by many small **controllers** for many different things.
        solution: [{fix: {component: kube-controller-manager}}]

  - name: The manifest
    text: One file describes the whole shop.
    passage: >-
      So where is your wish written down? In a file like this one, called a **manifest**. A quarter of an hour ago it would have
      been noise. Now follow its comments, and skip the rest: you'll find your address, your three, your version and your health check.
    listing: shop.yaml
    omit: &finale [node/node-4, deployment/default/orders, pod/default/orders-*, persistentvolumeclaim/*, versions, capacity, control-plane]
    show: [all]
    fails: true
    checks: [*threeReady]
    goal:
      text: Delete the whole shop, and get it back from the file.
      buttons:
      - {text: Delete the shop, run: &deleteShop kubectl delete -f shop.yaml}
      - {text: Apply the file, run: *applyShop}
      checks:
      - history: {event: Deleted, kind: Deployment, name: shop}
      - *threeReady
      - {expect: {kind: Pod, metadata: {labels: {app: shop}}, status: *ready}, atLeast: 3, atMost: 3, hold: 2s}
      hints:
      - when: {expect: {kind: Deployment, metadata: {name: shop}}, atLeast: 0, atMost: 0}
        text: This time nothing comes back, because you've deleted the wish itself. It's good that you kept the file.
      - when: {all: [{ran: kubectl apply}, {expect: {kind: Deployment, metadata: {name: shop, $original: true, deletionTimestamp: null}}}]}
        text: Nothing changed, because the shop is already what the file says. Applying a file twice is harmless. Now delete the shop.
      success:
      - text: >-
          That's how people work with Kubernetes: they edit files, and hand them over with a program called `kubectl`. You've
          been using it all along. Its commands are what kept appearing below the picture.
        checks: [*shopAnswers]
      solution: [kubectl delete --ignore-not-found -f shop.yaml, *applyShop]
      wrong:
      - {run: *applyShop, reply: Nothing changed}
      - {run: *deleteShop, reply: This time nothing}

  - name: One bad minute
    omit: *finale
    stages:
    - text: The shop is about to have its worst minute.
      passage: >-
        Now it's my turn. For one minute, I'll unplug nodes, delete Pods and send a crowd, and you'll keep the shop open.
        Kubernetes is on your side, but you've seen how patient it is with a dead node. So add some Pods now, and be ready to
        plug in whatever I unplug.
      show: [all]
      handles: [replicas deployment/default/shop]
      goal:
        text: Say when.
        buttons:
        - {text: Start the minute, run: kubectl scale deployment customers -n street --replicas=2}
        checks:
        - expect: {kind: Deployment, metadata: {name: customers, namespace: street}, spec: {replicas: 2}}
    - text: Nodes fail, Pods are deleted and a crowd arrives.
      show: [all]
      handles: [power node/*, replicas deployment/default/shop, delete pod/default/shop-*]
      fails: true
      duration: 60s
      timeline:
      - {at: 5s, fail: {node: node-2}}
      - {at: 15s, run: "kubectl delete pod {pod} --wait=false"}
      - {at: 22s, run: kubectl scale deployment customers -n street --replicas=5}
      - {at: 35s, fail: {node: node-1}}
      - {at: 48s, fail: {node: node-3}}
      goal:
        text: For one minute, serve all the customers that you can.
        hints:
        - {after: 50s, text: "Ten seconds to go, and you're at {percent}%."}
        - {after: 40s, text: "Twenty seconds to go, and you're at {percent}%."}
        - {after: 30s, text: "Halfway, and you're at {percent}%."}
        - {after: 15s, text: "Forty-five seconds to go, and you're at {percent}%."}
        - {after: 1s, text: Here we go. Watch the nodes.}
        success: >-
          Time! You served {served} of {requests|customer|customers}, for a score of **{percent}%**. Spare Pods help, and so does a
          quick hand on the plug.
        solution:
        - kubectl scale deployment shop --replicas=6
        - sleep 6
        - {fix: {node: node-2}}
        - sleep 29
        - {fix: {node: node-1}}
        - sleep 12
        - {fix: {node: node-3}}

  - name: Closing time
    text: The shop is open, with three Pods.
    passage: |
      I've tidied up, and the shop is yours. None of this was a film. It's a simulated cluster in your browser, and the customers
      are a program on a fourth node, which I kept out of your reach.

      There is much more to Kubernetes, but there isn't another big idea. You write down what you want, and something keeps
      counting. So far, though, I've written everything down for you, and you haven't seen what's inside a Pod. That's where
      the guide begins.
    omit: *finale
    show: [all]
    run:
    - {fix: {node: node-1}}
    - {fix: {node: node-2}}
    - {fix: {node: node-3}}
    - kubectl scale deployment customers -n street --replicas=1
    - *applyShop
    checks: [*allNodesReady, *threeReady]
