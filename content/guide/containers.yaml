apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: containers, title: Your own application}
cluster: {nodes: 1, addons: []}
view: {diagram: shop, focus: service/menu}
manifests: |
  apiVersion: v1
  kind: Service
  metadata: {name: menu}
  spec:
    clusterIP: 10.96.0.80
    selector: {app: menu}
    ports: [{port: 80}]
  ---
  apiVersion: v1
  kind: Namespace
  metadata: {name: street}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: customers, namespace: street}
  spec:
    selector: {matchLabels: {app: customers}}
    template:
      metadata: {labels: {app: customers}}
      spec:
        containers:
        - name: customers
          image: busybox:1.36
          command: [sh, -c, 'while true; do wget -q -T 2 -O /dev/null http://10.96.0.80/ 2>/dev/null & sleep 1; done']
files:
  index.html: |
    <h1>Today's special</h1>
    <p>Mocha</p>
  Dockerfile: |
    FROM nginx:1.27
    WORKDIR /usr/share/nginx
    COPY index.html html/
  menu.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: menu
    spec:
      replicas: 1
      selector:
        matchLabels: {app: menu}
      template:
        metadata:
          labels: {app: menu}
        spec:
          containers:
          - name: menu
            # Registry, name and tag.
            image: example.com/menu:v1
scene:
  docs: https://kubernetes.io/docs/concepts/containers/images/
  chapter:
    title: Your own application
    summary: Take two lines of your own from a laptop to a running Deployment, and then change one of them.
    lesson: containerize
  steps:
  - name: Source
    omit: [deployment/*, versions, capacity, control-plane]
    stages:
    - text: Kubernetes doesn't take source code.
      passage: >-
        You've written something: a web page with today's special. It's two lines long, it works on your laptop, and
        customers are already asking for it.
      output: true
      fails: true
      run: cat index.html
      goal:
        text: Give it to Kubernetes.
        buttons:
        - {text: Apply index.html, run: kubectl apply -f index.html}
        checks:
        - {ran: kubectl apply, hold: 1s}
        success: >-
          It was worth a try. Kubernetes takes manifests, and a manifest names an image. It doesn't build anything, so the image
          is your job.
    - text: A Dockerfile is the recipe for an image.
      passage: |
        The recipe for an image is a **Dockerfile**, and this is yours. `FROM` starts with somebody else's image, here the web
        server nginx. `WORKDIR` picks a directory in it, and `COPY` adds your file there.

        For a program in Python or Go, you'd start from another image, and add a line or two that install and start it.
      output: true
      run: cat Dockerfile
      goal:
        text: Follow the recipe.
        buttons:
        - text: Build the image
          run: [&build "docker build -t example.com/menu:v1 .", docker images example.com/menu]
        checks:
        - {ran: docker images, succeeded: true, hold: 1s}
        success:
        - text: >-
            You have an image. You called it `example.com/menu`, and gave it the **tag** `v1`, to tell it from the versions to
            come.
          checks:
          - script: docker image inspect example.com/menu:v1

  - name: Deploy
    stages:
    - text: The node can't pull an image that is only on your laptop.
      passage: From here on, it's an application like any other. I've set up its Service, and this is its Deployment.
      listing: menu.yaml
      omit: &withVersions [capacity, control-plane]
      goal:
        text: Run your image.
        buttons:
        - {text: Apply the manifest, run: &apply kubectl apply -f menu.yaml}
        checks:
        - expect: &cannotPull {kind: Pod, metadata: {labels: {app: menu}}, status: {containerStatuses: [{state: {waiting: {reason: {$anyOf: [ErrImagePull, ImagePullBackOff]}}}}]}}
          hold: 1s
        success: The node couldn't pull the image. That's odd, because you saw it a moment ago.
    - text: The node pulls the [image](container/*) from a registry.
      passage: >-
        You saw it on your laptop. The manifest has only [the image's name](container/*), and the first part of that name,
        `example.com`, is the registry where the node went looking.
      view: {diagram: pod, focus: deployment/menu}
      show: [all]
      goal:
        text: Get the image to the node.
        buttons:
        - {text: Build it again, run: *build}
        - {text: Delete the Pod, run: &deletePod kubectl delete pods -l app=menu}
        - {text: Push it to the registry, run: &push "docker push example.com/menu:v1"}
        checks:
        - expect: {kind: Pod, metadata: {labels: {app: menu}, deletionTimestamp: null}, status: &ready {conditions: [{type: Ready, status: "True"}]}}
        hints:
        - when: {ran: docker push}
          speed: 10
          text: The kubelet keeps trying, with pauses that grow to five minutes. I'm running the clock ahead.
        - when: {all: [{ran: docker build}, {ran: kubectl delete pods}]}
          text: A fresh build and a fresh Pod, and they still haven't met. The registry is the only place that both sides know.
        - when: {ran: docker build}
          text: The image is as good as ever, and it's still on your laptop.
        - when: {ran: kubectl delete pods}
          text: The next Pod asks the same registry for the same name, and gets the same answer.
        success:
        - text: >-
            You pushed, the node pulled, and your two lines are in production. That's the whole route, for any program: build,
            push, apply.
          checks:
          - script: kubectl exec deployment/menu -- grep -q Mocha /usr/share/nginx/html/index.html
        solution: *push
        wrong:
        - {run: *build, reply: The image is as good}
        - {run: *deletePod, reply: The next Pod}
        - {run: [*build, *deletePod], reply: A fresh build}

  - name: A new version
    omit: [deployment/*, capacity, control-plane]
    stages:
    - text: Pushing a new image under the old tag starts no rollout.
      passage: The next morning, the special is chai. I've changed the word in `index.html`, and you know the route.
      output: true
      run:
      - sed -i s/Mocha/Chai/ index.html
      - cat index.html
      checks:
      - &menuReady {expect: {kind: Deployment, metadata: {name: menu}, status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}}}
      goal:
        text: Release it.
        buttons:
        - text: Build, push, apply
          run: [*build, *push, *apply, &look kubectl exec deployment/menu -- curl -s localhost]
        checks:
        - {ran: curl, succeeded: true, hold: 1s}
        success:
        - text: >-
            Every command succeeded, and the page still said mocha. The manifest named `v1` yesterday and names `v1` today, so
            Kubernetes saw nothing to roll out. It doesn't watch the registry.
          checks:
          - &servesMocha {script: kubectl exec deployment/menu -- curl -s localhost | grep -q Mocha}
    - text: A new tag changes the Pod template, and that starts a rollout.
      output: true
      fails: true
      goal:
        text: Get chai on the menu.
        buttons:
        - text: Replace the Pod
          run: &replace [kubectl rollout restart deployment menu, &rolledOut kubectl rollout status deployment menu, *look]
        - text: Release it as v2
          run: &release
          - docker build -t example.com/menu:v2 .
          - docker push example.com/menu:v2
          - sed -i s/menu:v1/menu:v2/ menu.yaml
          - *apply
          - *rolledOut
          - sleep 2
          - *look
        checks:
        - {expect: {kind: Pod, metadata: {labels: {app: menu}}, spec: {containers: [{image: "example.com/menu:v2"}]}, status: *ready}, hold: 4s}
        - *menuReady
        - {expect: {kind: Pod, metadata: {labels: {app: menu}}}, atLeast: 1, atMost: 1}
        hints:
        - when: {ran: "docker build -t example.com/menu:v2"}
          text: Build, push, change the tag in the manifest, apply.
        - when: {all: [{ran: kubectl rollout restart}, {expect: {kind: Pod, metadata: {labels: {app: menu}, $original: false}, status: *ready}}, {ran: curl}]}
          text: >-
            A new Pod, and mocha again. The node already has an image called `menu:v1`, so by default it doesn't ask the
            registry. A node that had never seen `v1` would serve chai, so with more nodes you could have both at once.
          checks: [*servesMocha]
        success:
        - text: >-
            Chai. A new tag is a new wish, so Kubernetes rolled it out, and the node had to pull it. Give every build a tag of its
            own, and never use one twice.
          checks:
          - script: kubectl exec deployment/menu -- curl -s localhost | grep -q Chai
        solution: *release
        wrong:
        - {run: *replace, reply: A new Pod}

  - name: It's yours
    text: Your own [application](pod/default/menu-*) is running.
    passage: |
      That's [your own application](pod/default/menu-*), with the same night shift that the shop has. Many teams soon leave
      building, pushing and applying to a program, which often uses the Git commit as the tag.

      There's one drawback to running your own code: it has your own bugs. When that Pod wouldn't start, I told you why. Next
      time it breaks, how will you find out?
    omit: *withVersions
    show: [all]
    checks: [*menuReady]
