apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: pod, title: Inside a Pod}
cluster: {nodes: 1, addons: []}
view: {diagram: pod, focus: pod/shop}
images:
- name: shop
  tags: [v1, v2, v3]
  size: 5M
  base: busybox
  listens: [8080]
  files: {/app/menu: "Coffee, $3\n", /app/server: ""}
  routes: [{path: "*", body: "{{/app/menu}}"}]
timeline:
- {at: 10s, run: &runShop "kubectl run shop --image=shop:v1"}
files:
  pod.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: shop
    spec:
      containers:
      - name: shop
        image: shop:v3
scene:
  # A value that is empty makes the story leave out the action that uses it.
  values:
    notV3: kubectl get pod shop -o jsonpath='{.spec..image}' | grep -qv v3 && echo shop
  docs: https://kubernetes.io/docs/concepts/workloads/pods/
  chapter:
    title: Inside a Pod
    summary: A Pod holds a container, which starts from an image. A crashed container comes back, and a deleted Pod doesn't.
    lesson: self-heal
  steps:
  - name: A crash
    text: The shop's program runs in a [container](container/*), inside a Pod.
    passage: |
      Here's a Pod with the lid off. Inside is a [**container**](container/*): your shop's program, walled off from
      the other programs on the node, with files of its own.

      You've unplugged whole computers. Now let's break something small.
    show: [all]
    checks:
    - &running {expect: {kind: Pod, metadata: {name: shop, deletionTimestamp: null}, status: {containerStatuses: [{ready: true}]}}}
    goal:
      text: Crash the shop.
      buttons:
      - {text: Crash the program, run: [{fail: {pod: default/shop, exitCode: 1}}]}
      checks:
      - {expect: {kind: Pod, metadata: {name: shop}, status: {containerStatuses: [{restartCount: {$atLeast: 1}, ready: true}]}}, hold: 1s}
      hints:
      - &backOff
        when: {expect: {kind: Pod, metadata: {name: shop}, status: &stopped {containerStatuses: [{ready: false}]}}, hold: 1s}
        speed: 3
        text: >-
          A container that keeps stopping has to wait for its restart, and longer each time. You'll meet that wait as
          `CrashLoopBackOff`. I'm running the clock ahead.
      success:
      - text: >-
          Did you miss it? The node saw the program exit, and started a new container in the same Pod. The name and the IP
          address didn't change, because they belong to the Pod. Containers come and go inside it.
        checks:
        - &samePod {expect: {kind: Pod, metadata: {name: shop, $original: true}}}

  - name: The image
    stages:
    - text: Every container starts from an [image](pod/default/shop@spec.containers[shop].image).
      passage: >-
        The new container had to come from somewhere. Every container starts from an
        [**image**](pod/default/shop@spec.containers[shop].image), a package with a program and all the files that it needs. This
        one is called `shop:v1`, and one of its files is the menu. With `kubectl exec`, you can reach into the container and
        scribble on it.
      show: [all]
      checks:
      - *running
      - {script: kubectl exec shop -- cat /app/menu, output: "Coffee, $3"}
      goal:
        text: Vandalize the menu.
        buttons:
        - {text: Make everything free, run: "kubectl exec shop -- sh -c 'echo Free! | tee /app/menu'"}
        checks:
        - {ran: kubectl exec shop, succeeded: true, hold: 1s}
        success:
        - text: >-
            That made coffee free, and your accountant had to sit down. But it didn't change the image, which is read-only.
            A container keeps its own version of each file that it changes.
          checks:
          - {script: kubectl exec shop -- cat /app/menu, output: Free!}
    - text: A new [container](container/*) starts with only the files of its image.
      show: [all]
      handles: [restart container/*]
      fails: true
      goal:
        text: Get the real menu back.
        buttons:
        - {text: Write it from memory, run: &rewriteMenu "kubectl exec shop -- sed -i s/Free./Cheap/ /app/menu"}
        checks:
        - ran: kubectl exec shop -- sh -c
        - {<<: *running, hold: 1s}
        - {script: kubectl exec shop -- cat /app/menu, output: "Coffee, $3"}
        hints:
        - *backOff
        - when: {all: [{ran: kubectl exec shop -- sed}, *running, {script: kubectl exec shop -- cat /app/menu, output: Cheap}]}
          text: >-
            Now it says "Cheap", which is close, but it's only one more change. The real menu is still in the image, so you need a
            container that you haven't touched. Try **Restart**.
        success:
        - text: >-
            And coffee was $3 again. A restart isn't a reboot: the node threw the old container away, along with your changes, and
            made a new one from the image. That's also why all copies of your shop start out alike.
          checks: [*samePod]
        solution: [kubectl wait pod/shop --for=condition=Ready, "kubectl exec shop -c shop -- sh -c 'kill 1'"]
        wrong:
        - {run: *rewriteMenu, reply: Now it says}

  - name: The registry
    stages:
    - text: A change that should last needs a new [image](pod/default/shop@spec.containers[shop].image).
      passage: >-
        So a change that should last needs a new [image](pod/default/shop@spec.containers[shop].image), and as it happens, you
        have one. It's Monday, and version 3 fixes the disaster that was version 2. To ask for a version, you put its tag after the
        colon in the image's name.
      show: [all]
      checks: [*running]
      goal:
        text: Switch to version 3.
        buttons:
        - {text: "Run shop:3", run: "kubectl set image pod/shop shop=shop:3"}
        checks:
        - {expect: {kind: Pod, metadata: {name: shop}, status: &pullFailed {containerStatuses: [{state: {waiting: {reason: {$anyOf: [ErrImagePull, ImagePullBackOff]}}}}]}}, hold: 1s}
        hints:
        - when: {expect: {kind: Pod, metadata: {name: shop}, spec: {containers: [{image: "shop:3"}]}, status: *stopped}}
          speed: 5
          text: Any moment now. I'm running the clock ahead.
        success: The old container stopped, and no new one started. I'm afraid that I gave you a bad button.
    - text: The node pulls each [image](pod/default/shop@spec.containers[shop].image) from a [registry](box 'Registry' | 'ErrImagePull' | 'ImagePullBackOff').
      passage: >-
        A node that doesn't have an [image](pod/default/shop@spec.containers[shop].image) downloads it, or pulls it, from a
        [registry](box 'Registry' | 'ErrImagePull' | 'ImagePullBackOff'). That server has `shop` with the tags `v1`, `v2` and `v3`, and
        has never heard of `3`. So the Pod reports `ErrImagePull`, or `ImagePullBackOff` between attempts. The node will keep
        trying, and will never guess what you meant.
      show: [all]
      checks:
      - expect: {kind: Pod, metadata: {name: shop}, status: *pullFailed}
      goal:
        text: Ask for an image that exists.
        buttons:
        - {text: "Run shop:latest", run: &latest "kubectl set image pod/shop shop=shop:latest"}
        - {text: "Run shop:v3", run: &v3 "kubectl set image pod/shop shop=shop:v3"}
        checks:
        - expect: {kind: Pod, metadata: {name: shop}, spec: {containers: [{image: "shop:v3"}]}, status: {containerStatuses: [{image: {$matches: "shop:v3$"}, ready: true}]}}
          hold: 1s
        hints:
        - when: {expect: {kind: Pod, metadata: {name: shop}, spec: {containers: [{image: "shop:latest"}]}}}
          text: It sounds as if it should find the newest version. But `latest` is a tag like any other, and the registry doesn't have it.
        - when: {expect: {kind: Pod, metadata: {name: shop}, spec: {containers: [{image: "shop:v3"}]}, status: *stopped}}
          speed: 15
          text: That one exists. I'm running the clock ahead to the node's next attempt.
        success:
        - text: The node pulled version 3 and started it. So you had a new image and a new container, in the same old Pod.
          checks: [*samePod]
        solution: *v3
        wrong:
        - {run: *latest, reply: It sounds as if}

  - name: No Pod
    stages:
    - text: A Pod restarts its container, but nothing replaces a [Pod](pod/default/shop) that was made by hand.
      passage: >-
        [This Pod](pod/default/shop) has survived everything so far, because the node keeps comparing it with a record in the
        control plane. The gist of that record is below. It has room for more containers, which would share the Pod's IP
        address, but most Pods have one.
      listing: pod.yaml
      show: [all]
      handles: [delete pod/default/shop]
      run: kubectl set image pod/{notV3} shop=shop:v3
      checks:
      - expect: {kind: Pod, metadata: {name: shop}, spec: {containers: [{image: "shop:v3"}]}}
      - *running
      goal:
        text: Delete the Pod, and wait for it to come back.
        checks:
        - {expect: {kind: Pod, metadata: {name: shop}}, atLeast: 0, atMost: 0, hold: 4s}
        success: >-
          You can stop waiting. In the story, a Deployment noticed each missing Pod. I made this one by hand, so no one was counting,
          and its record was deleted with it.
        solution: kubectl delete pod shop --ignore-not-found
    - text: A command creates a [Pod](pod/default/shop) by hand.
      passage: Don't panic. The command that I made it with must still be in my terminal somewhere.
      show: [all]
      fails: true
      goal:
        text: Get the shop back.
        buttons:
        - {text: Restart the container, run: &restart "kubectl exec shop -- sh -c 'kill 1'"}
        - {text: Repeat my command, run: *runShop}
        checks:
        - {<<: *running, hold: 1s}
        hints:
        - when: {all: [{ran: kubectl exec}, {expect: {kind: Pod, metadata: {name: shop}}, atLeast: 0, atMost: 0}]}
          text: "`NotFound`. A container restarts inside its Pod, and there is no Pod."
        success:
        - text: Phew, that brought the shop back. Now look at the tag.
          checks:
          - expect: {kind: Pod, metadata: {name: shop}, spec: {containers: [{image: "shop:v1"}]}}
        solution: *runShop
        wrong:
        - {run: *restart, reply: "`NotFound`"}

  - name: Forgotten
    text: The new Pod runs the [old image](pod/default/shop@spec.containers[shop].image).
    passage: |
      My command knew nothing about yours, so Monday's release is [undone](pod/default/shop@spec.containers[shop].image). That's
      the trouble with typing at a cluster. The shop becomes the sum of every command that anyone has run, and no one has the list.
      No one gets to review a command before it runs, either, or they might have caught my `shop:3`.

      The eight lines of the old Pod's record would have brought version 3 back. Someone should have kept them in a file. We'll do that
      in the next unit, once you've had a turn at the keyboard yourself.
    show: [all]
    checks:
    - expect: {kind: Pod, metadata: {name: shop}, spec: {containers: [{image: "shop:v1"}]}, status: {phase: Running}}
