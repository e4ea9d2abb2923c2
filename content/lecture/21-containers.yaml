apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: containers, title: Containers and images}
cluster: {nodes: 1, provider: none, addons: []}
view: {diagram: pod, focus: pod/web-a}
images:
- name: web
  tags: [v1]
  size: 5M
  listens: [80]
  files: {/app/index.html: "Welcome to the shop\n", /app/server.js: "// The shop's web server.\n"}
manifests: |
  apiVersion: v1
  kind: Pod
  metadata:
    name: web-a
  spec:
    containers:
    - name: web
      image: web:v1
scene:
  group: Applications
  notes: |
    An image packages an application with the files and libraries that it needs, so you don't have to
    install them on each node. You push it to a registry, and a node pulls it from there. In `web:v1`,
    the tag `v1` names a version. A container is a running instance of an image.

    The image is read-only. Each container writes to its own layer on top, which other containers don't
    see. When its main process exits, the kubelet by default starts a new container from the image, in
    the same Pod. Files that have to survive a restart belong in a volume.

    The API server doesn't check that an image exists. If the pull fails, the Pod shows ErrImagePull, and
    then ImagePullBackOff while the kubelet waits to try again. That delay grows to five minutes.
    `kubectl describe pod` shows the error.
  question: web-a has the image's two files and the cart. Which will it have after a restart?
  answer: Only those of the image. A restart creates a new container, so `cart.txt` is lost although the Pod stays.
  choices:
  - {text: All three files, why: "A restart isn't a reboot: Kubernetes replaces the container with a new one."}
  - {text: Only the image's, right: true, why: "A restart creates a new container, which starts with only the files of its image."}
  - {text: None until you reinstall, why: "The image never changed, and every new container starts with its files."}
  docs: https://kubernetes.io/docs/concepts/containers/images/
  chapter:
    summary: What Kubernetes is for, and how it runs an application in a container that starts from an image.
    lesson: self-heal
    task:
      text: |
        The container in `web-a` has written `cart.txt`. Get rid of that file, but keep the Pod.

        Look for it before and after:

        ```sh
        kubectl exec web-a -- ls /app/cart.txt
        ```
      from: "3/1"
      hint: >-
        A new container has only the image's files. Look for the handle that gives you one.
      checks:
      - expect: {kind: Pod, metadata: {name: web-a, $original: true}, status: {containerStatuses: [{restartCount: {$atLeast: 1}, ready: true}]}}
      failed:
      - when: {expect: {kind: Pod, metadata: {name: web-a, deletionTimestamp: null}}, atLeast: 0, atMost: 0}
        text: >-
          You deleted the whole Pod. The file goes with it, but so does the shop, and nothing replaces a Pod that was
          created by hand. A new container in the same Pod would have been enough.
      success: >-
        The kubelet started a new container from `web:v1`, which has no `cart.txt`. The Pod kept its name and its IP
        address.
      solution:
      - kubectl exec web-a -c web -- sh -c 'kill 1'
      wrong:
      - run: kubectl delete pod web-a
        reply: You deleted the whole Pod
  steps:
  - name: Image
    text: A container runs an image, which packages an application with its files.
    hide: [box 'now']
    stages:
    - text: The shop runs in a [container](container/*), so you don't have to install it on each node.
    - text: "A container starts from an [image]('web:v1'). This one has the name web and the version tag v1."
      manifest: {lines: "2-8"}
    - text: The [image]('web:v1') packages the application with all the [files]('index.html' | 'server.js') that it needs.
      output: true
      timeline:
      - {at: 500ms, run: kubectl exec web-a -- ls /app}
      duration: 2s
      checks:
      - {script: kubectl exec web-a -- ls /app | xargs, output: index.html server.js}
  - name: Containers
    text: Several containers run the same image, but each keeps its changes to itself.
    hide: [box 'now']
    stages:
    - text: Many containers can share one image. A [second Pod](pod/default/web-b) now runs the [same image]('web:v1').
      view: {diagram: pod, focus: pod/web-b}
      output: true
      timeline:
      - {at: 0s, run: "kubectl run web-b --image=web:v1"}
      - {at: 3s, run: "kubectl get pods -o custom-columns=POD:.metadata.name,IMAGE:.spec..image"}
      duration: 4s
      checks:
      - expect: {kind: Pod, metadata: {name: web-b}, spec: {containers: [{image: "web:v1"}]}, status: {phase: Running}}
    - text: The container in [web-a](pod/default/web-a) saves a shopping cart in a [new file]('cart.txt').
      output: true
      timeline:
      - {at: 500ms, run: "kubectl exec web-a -- sh -c 'echo tea > /app/cart.txt; ls /app'"}
      duration: 2s
      checks:
      - {script: kubectl exec web-a -- cat /app/cart.txt, output: tea}
    - text: That doesn't change the image, so [web-b](pod/default/web-b) still has only the [original files]('index.html' | 'server.js').
      view: {diagram: pod, focus: pod/web-b}
      output: true
      timeline:
      - {at: 500ms, run: kubectl exec web-b -- ls /app}
      duration: 2s
      checks:
      - {script: kubectl exec web-b -- ls /app | xargs, output: index.html server.js}
    - prediction: ask
      hide: []
  - name: Restart
    text: A restart creates a new container from the image, so the file is lost.
    stages:
    - text: Before the restart, the [container](container/*) in web-a still has the [cart]('cart.txt').
      output: true
      timeline:
      - {at: 500ms, run: kubectl exec web-a -- ls /app}
      duration: 2s
      checks:
      - {script: kubectl exec web-a -- cat /app/cart.txt, output: tea}
    - text: You stop the main process, and the kubelet starts a [new container](container/*) in the same Pod.
      show: [all]
      point: "'Restarted' | 'exit 0'"
      timeline:
      - {at: 500ms, run: "kubectl exec web-a -- sh -c 'kill 1'"}
      skip: [{from: 3s, to: 15s}]
      duration: 15s
      checks:
      - expect: {kind: Pod, metadata: {name: web-a, $original: true}, status: {containerStatuses: [{restartCount: 1, ready: true}]}}
    - text: The [new container](container/*) has only the [image's files]('index.html' | 'server.js'). The cart is lost.
      show: [all]
      output: true
      timeline:
      - {at: 500ms, run: kubectl exec web-a -- ls /app}
      duration: 2s
      checks:
      - {script: kubectl exec web-a -- ls /app | xargs, output: index.html server.js}
    - prediction: answer
      text: A [new container](container/*) starts with the [image's files]('index.html' | 'server.js'), so lasting data needs a volume.
      show: [all]
      output: true
  - name: Wrong tag
    failure: true
    text: The registry has no image with the tag v11, so the container can't start.
    view: {diagram: pod, focus: pod/web-c}
    stages:
    - text: With a [typo in the tag]('web:v11'), the Pod is created, but its container can't start.
      show: [all]
      point: "'ErrImagePull' | 'ImagePullBackOff'"
      timeline:
      - {at: 0s, run: "kubectl run web-c --image=web:v11"}
      duration: 4s
      checks:
      - script: kubectl get pod web-c | grep -qE 'ErrImagePull|ImagePullBackOff'
    - text: Nodes pull images from a server called a registry, and this one [doesn't have the tag]('not found').
      # On a phone, each named text reserves two lines, and this event needs eleven.
      show: [container/*, "'Events:'", "'Failed to pull image'", "'rpc error'", "'NotFound'", "'failed to resolve'"]
      output: true
      timeline:
      - {at: 500ms, run: kubectl describe pod web-c}
      duration: 2s
      checks:
      - script: kubectl describe pod web-c | grep -q 'Failed to pull.*not found'
