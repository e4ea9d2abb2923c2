apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: first-manifest
  title: Your first manifest
  minutes: 18
  concepts: [Manifest, kubectl apply, spec, status]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 31
files:
  hello.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: hello
      labels:
        app: hello
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
  blog.yaml: |
    apiVersion: v1
    kind: Deployment
    metadata:
      name: blog
    spec:
      replica: 2
      selector:
        matchLabels:
          app: blog
      template:
        metadata:
          labels:
            app: weblog
        spec:
          containers:
          - name: nginx
            image: nginx:1.27
glossary:
  manifest: A YAML or JSON file that describes a Kubernetes object.
  API server: The component that validates and stores every object, and that kubectl talks to.
  spec: The part of an object that holds the desired state.
  status: The part of an object in which Kubernetes reports the current state.
  dry run: Running a command without storing anything in the cluster.
  declarative: Describing the result that you want rather than the steps that lead to it.
  drift: A difference between the manifests and the live objects.
view: {diagram: pod, focus: pod/hello}
steps:
- name: apply
  text: |
    # Apply a manifest

    A command that you typed last month is hard to review or repeat. A **manifest** describes an object in a file that you
    can keep in Git and apply to any cluster. This is `hello.yaml`:

    ```yaml
    apiVersion: v1 # (1)
    kind: Pod # (2)
    metadata: # (3)
      name: hello
      labels:
        app: hello
    spec: # (4)
      containers:
      - name: nginx
        image: nginx:1.27
    ```

    1. `apiVersion` is the API group and version. Core kinds such as Pod use just `v1`, and a Deployment uses `apps/v1`.
    2. `kind` is the type of object.
    3. `metadata` identifies the object with a name and, optionally, labels.
    4. `spec` is the desired state. Its fields depend on the kind.

    In YAML, indentation shows nesting and a dash starts a list item. Indent with spaces, never tab characters.

    Send the file to the **API server**, which validates and stores it. Then run the same command again and compare the output:

    - `kubectl apply -f hello.yaml`{run}
  predict: {ask: "Which component receives the manifest from kubectl?", pick: component, answer: kube-apiserver}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: hello}, status: {phase: Running}}
    text: The hello Pod is running
    why: No Pod named hello is running yet.
  hints:
  - {after: 60s, text: "The file is already in the Terminal's working directory, as `ls`{run} shows. `-f` tells kubectl which file to send."}
  solution: [kubectl apply -f hello.yaml]
  quiz:
    ask: What happens when you apply the same file a second time?
    options:
    - A second Pod is created with a new name.
    - The command fails with AlreadyExists.
    - The Pod is reported as unchanged.
    answer: 2
    explain:
    - Kind, namespace and name identify an object, so the file still refers to the same Pod.
    - That's what kubectl create does, but apply updates an object that already exists.
    - The Pod already matches the file, so it's safe to apply it as often as you like.
- name: status
  text: |
    # Compare spec and status

    `hello.yaml` has ten lines. Now read the object that the cluster stored:

    - `kubectl get pod hello -o yaml`{run}

    Look for three kinds of additions:

    - `metadata` now has a `uid` and a `creationTimestamp`.
    - The **spec** has defaults for fields that you left out, such as `restartPolicy: Always`, and the `nodeName` that the
      scheduler chose.
    - The **status** is new. Here Kubernetes reports the current state, including `phase` and `podIP`.

    To print a single field, give its path:

    - `kubectl get pod hello -o jsonpath='{.status.podIP}'`{run}
  checks:
  - any:
    - ran: kubectl get po -o
      succeeded: true
    - ran: kubectl get po --output
      succeeded: true
    - ran: kubectl get -o po
      succeeded: true
    text: You've read the stored Pod
    why: Print the Pod with -o yaml or -o jsonpath.
  hints:
  - {after: 60s, text: "The output is long. Scroll to the unindented line `status:`. Kubernetes wrote everything below it."}
  solution: [kubectl get pod hello -o yaml]
  quiz:
    ask: You add a status with a different podIP to hello.yaml and apply it. What happens?
    options:
    - The status in your file is ignored.
    - The Pod gets the new IP address.
    - The Pod is replaced with a new one.
    answer: 0
    explain:
    - You write the spec, and Kubernetes components write the status, so leave it out of your manifests.
    - The status only reports what is true, and the API server ignores it when you apply a Pod.
    - Nothing in the spec changed, and apply doesn't replace Pods.
- name: generate
  text: |
    # Generate a manifest

    You rarely need to start from an empty file. With `--dry-run=client`, kubectl builds an object without creating it, and
    `-o yaml` prints it. Save the result of this **dry run** and read it:

    - `kubectl create deployment web --image=nginx:1.27 --replicas=2 --dry-run=client -o yaml > web.yaml`{run}
    - `cat web.yaml`{run}

    Notice that `spec.template` has its own `metadata` and `spec`: it describes a Pod, just like `hello.yaml`. Empty fields
    such as `status: {}` are harmless.

    So far, `web` is only a file. Create the Deployment from it.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2}, status: {readyReplicas: 2}}
    text: The web Deployment has two ready Pods
    why: "{readyReplicas} of 2 are ready."
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{image: "nginx:1.27"}]}}}
    text: The Pods run nginx:1.27
  hints:
  - when: {ran: kubectl create --dry-run}
    after: 60s
    text: "Does `kubectl get deployments`{run} list anything? A dry run doesn't create objects."
  - {after: 120s, text: "Use the command from step 1 with the name of the new file."}
  solution:
  - kubectl create deployment web --image=nginx:1.27 --replicas=2 --dry-run=client -o yaml > web.yaml
  - kubectl apply -f web.yaml
  alternatives:
  - ["kubectl create deployment web --image=nginx:1.27 --replicas=2 --dry-run=client -o yaml | kubectl apply -f -"]
  wrong:
  - {run: "kubectl create deployment web --image=nginx:1.27 --replicas=2 --dry-run=client", hint: Does}
  accepted:
  - {change: drop action 1 --dry-run=client, reason: The same Deployment and file exist afterward.}
- name: diff
  text: |
    # Preview a change

    Manifests are **declarative**: you describe the result, and `kubectl apply` works out what to change.

    Open the file with `nano web.yaml`{run} and change it to run four replicas of `nginx:1.28`. Before you apply it, go back
    to the **Terminal** and preview the change:

    - `kubectl diff -f web.yaml`{run}

    Lines that start with `-` are live now, and lines with `+` will replace them. If the diff looks right, apply the file.

    Diffing also reveals **drift**: changes that were made in the cluster but not in the file.
  checks:
  - any:
    - ran: kubectl diff web.yaml
    - ran: kubectl diff .
    - ran: kubectl diff ~
    - ran: kubectl diff -f=web.yaml
    - ran: kubectl diff --filename=web.yaml
    text: You've run kubectl diff
    why: Preview the change in the Terminal.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {replicas: 4, template: {spec: {containers: [{image: "nginx:1.28"}]}}}
      status: {replicas: 4, updatedReplicas: 4, readyReplicas: 4}
    text: Four Pods run nginx:1.28
    why: "{updatedReplicas} of 4 are up to date."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 4, template: {spec: {containers: [{image: "nginx:1.27"}]}}}}}
    text: The number of replicas is right, but the Pod template still has the old image.
  - {after: 90s, text: "Is the diff empty? Then the file matches the cluster. Edit `replicas` and `image` first."}
  - {after: 180s, text: "`kubectl diff` never changes anything. You still need to apply the file."}
  solution:
  - "sed -i 's/replicas: 2/replicas: 4/; s/nginx:1.27/nginx:1.28/' web.yaml"
  - kubectl diff -f web.yaml
  - kubectl apply -f web.yaml
  alternatives:
  - - kubectl create deployment web --image=nginx:1.28 --replicas=4 --dry-run=client -o yaml > web.yaml
    - kubectl diff -f web.yaml
    - kubectl apply -f web.yaml
  wrong:
  - {run: kubectl scale deployment web --replicas=4, hint: The number of replicas}
  quiz:
    ask: A colleague uses kubectl scale to set web to 10 replicas. Then you apply web.yaml again. How many replicas run?
    options:
    - 10, because the file hasn't changed
    - 4, because the file sets replicas
    - 14, because the changes add up
    answer: 1
    explain:
    - Apply also compares the file with the live object, so an unchanged file can still change the cluster.
    - Apply resets every field that the file sets, which is why lasting changes belong in the file.
    - The replicas field is a desired total, not a number of Pods to add.
- name: explain
  text: |
    # Look up a field

    You don't have to memorize fields. `kubectl explain` takes a kind and a path, and describes what goes there:

    - `kubectl explain deployment`{run}
    - `kubectl explain deployment.spec.replicas`{run}

    The simulator's descriptions are shorter than those of a real cluster.

    Your team wants each new `web` Pod to be ready for 10 seconds before it counts as available. Find the Deployment field
    that does this, add it to `web.yaml`, and apply the file.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {minReadySeconds: 10}}
    text: New Pods count as available after 10 seconds
    why: The Deployment doesn't have that setting yet.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {progressDeadlineSeconds: 10}}}
    text: That field sets when a stalled rollout is reported as failed. Remove it and read the other descriptions.
  - {after: 60s, text: "Which part of an object holds the desired state? List its fields: `kubectl explain deployment.spec`{run}"}
  - {after: 150s, text: "Add `minReadySeconds` with the same indentation as `replicas`."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app: web
      spec:
        replicas: 4
        minReadySeconds: 10
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - name: nginx
              image: nginx:1.28
  alternatives:
  - ["kubectl patch deployment web -p '{\"spec\":{\"minReadySeconds\":10}}'"]
  wrong:
  - {run: "kubectl patch deployment web -p '{\"spec\":{\"progressDeadlineSeconds\":10}}'", hint: That field sets}
- name: write
  text: |
    # Your turn: write a manifest

    Start a new file with `nano cache.yaml`{run}, and describe a Pod that:

    - is named `cache` and has the label `app: cache`
    - runs one container from the image `redis:7.4`
    - sets the environment variable `TZ` to `UTC` in that container

    You haven't seen environment variables in a manifest yet, so look them up. Then apply your file.

    Most of a Pod's spec can't be changed after it's created. If you need a second attempt, run `kubectl delete pod cache` first.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: cache, labels: {app: cache}}}
    text: A Pod named cache has the label app=cache
    why: There is no Pod with that name and label.
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: cache}
      spec: {containers: [{image: "redis:7.4", env: [{name: TZ, value: UTC}]}]}
      status: {phase: Running}
    text: The Pod runs redis:7.4 with TZ=UTC
    why: No running container has that image and environment variable.
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {name: cache}, spec: {containers: [{env: null}]}}}
    text: Your Pod has no environment variables. Add the field to your file, delete the Pod, and apply the file again.
  - {after: 90s, text: "Which of your files already describes a Pod? Copy its structure: `cat hello.yaml`{run}"}
  - {after: 180s, text: "`env` goes next to `image`. It's a list, so each entry starts with a dash: `kubectl explain pod.spec.containers.env`{run}"}
  solution:
  - kubectl delete pod cache --ignore-not-found
  - apply: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: cache
        labels:
          app: cache
      spec:
        containers:
        - name: redis
          image: redis:7.4
          env:
          - name: TZ
            value: UTC
  alternatives:
  - ["kubectl run cache --image=redis:7.4 --labels=app=cache --env=TZ=UTC --dry-run=client -o yaml > cache.yaml", kubectl apply -f cache.yaml]
  wrong:
  - {run: "kubectl run cache --image=redis:7.4 --labels=app=cache", hint: Your Pod has no}
- name: diagnose
  text: |
    # Fix a rejected manifest

    A colleague's `blog.yaml` should create a Deployment with two replicas, but it has three mistakes:

    - `kubectl apply -f blog.yaml`{run}

    Read the error, fix that mistake with `nano blog.yaml`{run}, and apply the file again. Repeat until both Pods are
    running. A rejected object isn't stored, so you can try as often as you need.
  hideDiagnosis: true
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: blog}
      spec: {replicas: 2}
      status: {readyReplicas: 2}
    text: The blog Deployment has two ready Pods
    why: "{readyReplicas} of 2 are ready."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: blog}, spec: {replicas: 1}}}
    text: The manifest is valid now, but it gets the default of one replica. Did you remove a field instead of correcting it?
  - {after: 60s, text: "\"no matches for kind\": which API version has Deployments? `kubectl api-resources | grep -i deployment`{run}"}
  - {after: 150s, text: "\"unknown field\": compare the spelling with `kubectl explain deployment.spec`{run}"}
  - {after: 240s, text: "\"selector does not match template labels\": every label under `matchLabels` must also be under `template.metadata.labels`."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: blog
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: blog
        template:
          metadata:
            labels:
              app: blog
          spec:
            containers:
            - name: nginx
              image: nginx:1.27
  alternatives:
  - ["sed -i 's,apiVersion: v1,apiVersion: apps/v1,; s/replica:/replicas:/; s/app: blog/app: weblog/' blog.yaml", kubectl apply -f blog.yaml]
  wrong:
  - {run: "sed 's,apiVersion: v1,apiVersion: apps/v1,; /replica:/d; s/weblog/blog/' blog.yaml | kubectl apply -f -", hint: The manifest is valid now}
  quiz:
    ask: Which flag makes kubectl apply run the API server's full validation without storing anything?
    options:
    - --dry-run=client
    - --dry-run=server
    - --validate=strict
    answer: 1
    explain:
    - A client dry run doesn't submit the object, so it misses mistakes such as the mismatched selector.
    - The API server handles the request as usual and stops just before it would store the object.
    - That's the default, which rejects unknown fields but does store a valid object.
next: |
  # Recap

  - Every **manifest** has `apiVersion`, `kind` and `metadata`, and most have a `spec`.
  - You write the **spec**. Kubernetes fills in defaults and reports the **status**.
  - Generate a starting point with `--dry-run=client -o yaml`, and look up fields with `kubectl explain`.
  - Edit the file, preview with `kubectl diff -f`, and then run `kubectl apply -f`.
  - `kubectl delete -f` removes the objects that a file describes. Try it: `kubectl delete -f hello.yaml`{run}

  In the Kubernetes documentation:

  - [Objects in Kubernetes](https://kubernetes.io/docs/concepts/overview/working-with-objects/)
  - [Declarative management with configuration files](https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/)
  - [kubectl Quick Reference](https://kubernetes.io/docs/reference/kubectl/quick-reference/)
