apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: configmap
  title: "ConfigMaps: configuration outside the image"
  minutes: 20
  concepts: [ConfigMap, Volume, Environment variable]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 19
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: web
  data:
    greeting: Good day
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        volumes:
        - name: pages
          configMap: {name: web}
        containers:
        - name: nginx
          image: nginx:1.27
          env:
          - name: GREETING
            valueFrom:
              configMapKeyRef: {name: web, key: greeting}
          volumeMounts:
          - {name: pages, mountPath: /usr/share/nginx/html}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
files:
  config.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: web
    data:
      greeting: Good day
  release.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          terminationGracePeriodSeconds: 2
          volumes:
          - name: pages
            configMap: {name: web}
          containers:
          - name: nginx
            image: nginx:1.27
            volumeMounts:
            - name: pages
              mountPath: /usr/share/nginx/html
            env:
            - name: GREETING
              valueFrom:
                configMapKeyRef:
                  name: web
                  key: greeting
            - name: COLOR
              valueFrom:
                configMapKeyRef:
                  name: web
                  key: theme.color
  worker.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: worker
    spec:
      selector:
        matchLabels:
          app: worker
      template:
        metadata:
          labels:
            app: worker
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: worker
            image: busybox:1.36
            command: [sh, -c, 'echo "queue=$QUEUE level=$LOG_LEVEL"; exec sleep 100000']
  cafe.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: cafe
    data:
      greeting: Good morning
      notice: ""
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cafe
    spec:
      replicas: 3
      selector:
        matchLabels: {app: cafe}
      template:
        metadata:
          labels: {app: cafe}
        spec:
          containers:
          - name: web
            image: orbit-cafe/web:1.0
            ports:
            - containerPort: 8080
            readinessProbe:
              httpGet: {path: /healthz, port: 8080}
              periodSeconds: 2
            env:
            - name: GREETING
              valueFrom:
                configMapKeyRef: {name: cafe, key: greeting}
            volumeMounts:
            - {name: config, mountPath: /etc/cafe}
          volumes:
          - name: config
            configMap: {name: cafe}
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: cafe
    spec:
      selector: {app: cafe}
      ports:
      - {port: 80, targetPort: 8080}
glossary:
  ConfigMap: An object that stores non-confidential configuration as key-value pairs.
  volume: A directory that a Pod provides and its containers can mount.
  environment variable: A named value that a process receives when it starts.
  CreateContainerConfigError: The status shown when the kubelet can't assemble a container's configuration.
  immutable: Can't be changed after it's set, only deleted and recreated.
  Secret: An object like a ConfigMap, meant for confidential data such as passwords.
view: {diagram: configmap, focus: configmap/web}
steps:
- name: file
  text: |
    # Change the configuration

    If configuration is built into the container image, every change needs a new image. A **ConfigMap** stores it
    separately, so one image can run in every environment. This is `config.yaml`:

    ```yaml
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: web
    data: # (1)
      greeting: Good day
    ```

    1. A ConfigMap has `data` instead of a `spec`. Each key holds a string, from one word to a whole file. Put numbers and
       booleans in quotes.

    The `web` Pods get each key as a file, and also get `greeting` as an environment variable.

    Open the file with `nano config.yaml`{run}. Change the greeting to `Good evening`, add the key `offer` with the value
    `soup`, and click **Apply**. Then watch the diagram for a minute: what changes in the Pods, and what doesn't?
  predict: {ask: "Which component updates the files in the running Pods?", pick: part, answer: kubelet}
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {greeting: Good evening, offer: soup}}
    text: The ConfigMap has the new greeting and the offer
    why: "Expected greeting: Good evening and offer: soup."
  - request: {get: "http://web/offer", times: 8}
    text: Every Pod serves the offer file
    why: The file hasn't reached every Pod yet.
  hints:
  - when: {expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {offer: soup}}}
    text: The ConfigMap has the offer. The files can take a minute or so to update, so speed up the clock if you like.
  - when: {expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {greeting: Good evening, offer: null}}}
    text: The greeting is right, but the `offer` key is missing.
  - {after: 90s, text: "Add `offer: soup` on its own line under `data`, indented like `greeting`."}
  solution:
  - apply: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web
      data:
        greeting: Good evening
        offer: soup
  alternatives:
  - ["kubectl create configmap web --from-literal=greeting='Good evening' --from-literal=offer=soup --dry-run=client -o yaml | kubectl apply -f -"]
  wrong:
  - {run: "sed 's/Good day/Good evening/' config.yaml | kubectl apply -f -", hint: The greeting is right}
- name: variable
  text: |
    # Files update, environment variables don't

    This is how the `web` Deployment uses the ConfigMap:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          terminationGracePeriodSeconds: 2
          volumes:
          - name: pages
            configMap: {name: web} # (1)
          containers:
          - name: nginx
            image: nginx:1.27
            volumeMounts:
            - name: pages
              mountPath: /usr/share/nginx/html # (2)
            env:
            - name: GREETING
              valueFrom:
                configMapKeyRef: # (3)
                  name: web
                  key: greeting
    ```

    1. A `configMap` **volume** has one file for each key.
    2. The container mounts the volume here. The kubelet keeps the files up to date, unless you mount one with `subPath`.
    3. `configMapKeyRef` copies one key into an **environment variable** when the container starts.

    Compare the two in a running Pod:

    - `kubectl exec deploy/web -- cat /usr/share/nginx/html/greeting`{run}
    - `kubectl exec deploy/web -- printenv GREETING`{run}

    Changing a ConfigMap doesn't start a rollout. Start one yourself, and then check `GREETING` again:

    - `kubectl rollout restart deployment/web`{run}
  checks:
  - history: {event: Deleted, kind: Pod, selector: app=web, atLeast: 2}
    text: Both old Pods were replaced
    why: "{count} of 2 are gone."
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      status: {updatedReplicas: 2, readyReplicas: 2, replicas: 2}
    hold: 2s
    keep: true
    text: Two Pods are ready
    why: "{readyReplicas} of 2 are ready."
  hints:
  - {after: 90s, text: "Waiting won't update `GREETING`. Only a newly started container reads the current value."}
  solution: [kubectl rollout restart deployment/web]
  quiz:
    ask: An application reads a mounted configuration file once, at startup. You change the ConfigMap. When does it use the new value?
    options:
    - As soon as you apply the ConfigMap
    - When the kubelet updates the file
    - When its container next starts
    answer: 2
    explain:
    - The change takes a while to reach the file, and the application doesn't read it again anyway.
    - The file changes, but Kubernetes doesn't tell the application to reload it.
    - An application that doesn't watch its files needs a restart, just as it does for environment variables.
- name: missing
  text: |
    # A release that doesn't start

    A colleague's release adds a color theme to `web`. Apply it, and look at the new Pod's status:

    - `kubectl apply -f release.yaml`{run}
    - `kubectl get pods`{run}

    **CreateContainerConfigError** means that the kubelet couldn't assemble the container's configuration. The old Pods
    keep serving, because the rollout is waiting for the new one.
  hideDiagnosis: true
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: web}}
      status: {containerStatuses: [{state: {waiting: {reason: CreateContainerConfigError}}}]}
    text: A new Pod reports CreateContainerConfigError
    why: No Pod has that status yet.
  - request: {get: "http://web/offer", times: 4}
    keep: true
    text: The old Pods still respond
  hints:
  - {after: 60s, text: "Apply the file as it is. You'll fix the problem in the next step."}
  solution: [kubectl apply -f release.yaml]
  quiz:
    ask: Where will you find the cause of this error?
    options:
    - In the container's logs
    - In the Pod's events
    - In the ConfigMap's status
    answer: 1
    explain:
    - The container never started, so it has no logs.
    - The kubelet records an event that says what it couldn't find.
    - A ConfigMap has no status, and doesn't track which Pods use it.
- name: complete
  text: |
    # Find the cause and fix it

    Complete the rollout without changing the Deployment. The new Pods should see `COLOR=blue`.

    You don't need to delete the stuck Pod, because the kubelet keeps retrying.
  hideDiagnosis: true
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        template: {spec: {containers: [{env: [{name: COLOR, valueFrom: {configMapKeyRef: {name: web, key: theme.color}}}]}]}}
      status: {updatedReplicas: 2, readyReplicas: 2, replicas: 2}
    hold: 2s
    text: Both Pods run the new release
    why: "{updatedReplicas} of 2 are up to date."
  - script: kubectl exec deploy/web -- sh -c 'test "$COLOR" = blue'
    text: COLOR is blue in the container
    why: COLOR is unset or has another value. If you've changed the value, restart the Pods.
  hints:
  - when: {expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {COLOR: blue}}}
    text: "COLOR is the name of the environment variable. The ConfigMap key that it refers to has a different name."
  - {after: 60s, text: "What can't the kubelet find? `kubectl events --types=Warning`{run}"}
  - {after: 150s, text: "Add the key `theme.color` to the ConfigMap: `kubectl edit configmap web`{run}"}
  solution:
  - apply: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: web
      data:
        greeting: Good evening
        offer: soup
        theme.color: blue
  alternatives:
  - ["kubectl patch configmap web -p '{\"data\":{\"theme.color\":\"blue\"}}'"]
  wrong:
  - {run: "kubectl patch configmap web -p '{\"data\":{\"COLOR\":\"blue\"}}'", hint: COLOR is the name}
  - run: |-
      kubectl patch configmap web -p '{"data":{"theme.color":"blue\n"}}'
    rejected: true
- name: write
  text: |
    # Your turn: configure a worker

    `worker.yaml` has a Deployment whose container expects two environment variables:

    - `QUEUE`, which should be `orders`
    - `LOG_LEVEL`, which should be `debug`

    Create a ConfigMap named `worker` with these values. Then edit the Deployment with `nano worker.yaml`{run} so that it reads
    them from the ConfigMap, and apply it. One file can hold both objects, separated by a `---` line.

    You can refer to each key with `configMapKeyRef`, or import all keys at once with `envFrom`. To test it:

    - `kubectl logs deploy/worker`{run}
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: worker}}
    text: A ConfigMap named worker exists
    why: There is no such ConfigMap.
  - script: "kubectl get deployment worker -o json | jq -e '.spec.template.spec.containers[0] | any(.envFrom[]?; .configMapRef.name == \"worker\") or ([.env[]? | select(.valueFrom.configMapKeyRef.name == \"worker\")] | length >= 2)'"
    text: The Deployment reads both values from the ConfigMap
    why: The Pod template doesn't refer to the ConfigMap for both values.
  - script: kubectl logs deploy/worker | grep -q "queue=orders level=debug"
    text: The worker starts with the right values
    why: Its logs don't show queue=orders level=debug.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: worker}, spec: {template: {spec: {containers: [{env: [{name: QUEUE, value: orders}]}]}}}}}
    text: The values are written directly in the Deployment. Move them to the ConfigMap and refer to it.
  - {after: 90s, text: "What does `envFrom` expect? `kubectl explain deployment.spec.template.spec.containers.envFrom`{run}"}
  - {after: 200s, text: "Next to `image`, add `envFrom` with one list item: a `configMapRef` that has the ConfigMap's `name`. The keys become the names of the environment variables."}
  solution:
  - apply: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: worker
      data:
        QUEUE: orders
        LOG_LEVEL: debug
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: worker
      spec:
        selector:
          matchLabels:
            app: worker
        template:
          metadata:
            labels:
              app: worker
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: worker
              image: busybox:1.36
              envFrom:
              - configMapRef:
                  name: worker
              command: [sh, -c, 'echo "queue=$QUEUE level=$LOG_LEVEL"; exec sleep 100000']
  alternatives:
  - - kubectl create configmap worker --from-literal=QUEUE=orders --from-literal=LOG_LEVEL=debug
    - kubectl apply -f worker.yaml
    - kubectl set env deployment/worker --from=configmap/worker
  wrong:
  - {run: "kubectl apply -f worker.yaml && kubectl set env deployment/worker QUEUE=orders LOG_LEVEL=debug", hint: The values are written}
- name: immutable
  text: |
    # Prevent accidental changes

    An edit to a ConfigMap reaches running Pods with no rollout to stop it and no revision to roll back to. To rule that
    out, you can make a ConfigMap **immutable**.

    Add the top-level field `immutable: true` to the `worker` ConfigMap and apply it:

    - `kubectl edit configmap worker`{run}

    Then open it again, change a value, and apply it. kubectl reopens the file, with the API server's error in the comment
    at the top. To give up the edit, click **Stop** in the Terminal.
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: worker}, immutable: true}
    text: The worker ConfigMap is immutable
    why: The ConfigMap can still be changed.
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: worker}, data: {$not: null}}
    keep: true
    text: The ConfigMap still has its data
  hints:
  - when: {expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: worker}, data: {immutable: "true"}}}
    text: You added a key named `immutable` under `data`. Remove it, and add the field without indentation.
  - {after: 60s, text: "`immutable` goes at the same level as `data` and `metadata`."}
  solution:
  - apply: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: worker
      immutable: true
      data:
        QUEUE: orders
        LOG_LEVEL: debug
  alternatives:
  - ["kubectl patch configmap worker -p '{\"immutable\":true}'"]
  wrong:
  - {run: "kubectl patch configmap worker -p '{\"data\":{\"immutable\":\"true\"}}'", hint: You added a key}
  quiz:
    ask: The worker now needs a different log level. What do you do?
    options:
    - Set immutable to false, and then edit the value.
    - Create a new ConfigMap and refer to it instead.
    - Edit the value, and then restart the Deployment.
    answer: 1
    explain:
    - Once it's true, the immutable field can't be changed either.
    - The new name changes the Pod template, so you get a normal rollout that you can roll back.
    - The API server rejects the edit, so a restart would load the same value.
- name: cafe
  text: |
    # Your turn: update a live website

    Orbit Café is a small website that takes its headline and a banner from a ConfigMap. Deploy it:

    - `kubectl apply -f cafe.yaml`{run}

    Open the **Browser** tab, go to `http://cafe`, and leave **Auto-reload** on. In the ConfigMap `cafe`, set `notice` to
    `Free refills` and `greeting` to `Good evening`. Then watch the page for a minute.

    Only one of the two changes appears by itself. Get the other one onto the page too.
  checks:
  - script: "curl -s http://cafe/ | grep -qi 'Free refills'"
    text: The banner says Free refills
    why: The page doesn't show that banner yet.
  - script: "curl -s http://cafe/ | grep -qi 'Good evening'"
    text: The headline says Good evening
    why: The page doesn't show that headline yet.
  - expect:
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: cafe}
      data: {notice: {$matches: "(?i)free refills"}, greeting: {$matches: "(?i)good evening"}}
    text: Both values are in the ConfigMap
    why: Set notice and greeting in the ConfigMap cafe.
  hints:
  - when: {script: "curl -s http://cafe/ | grep -i -A3 'Free refills' | grep -q 'Good morning'"}
    text: The banner comes from a mounted file, but the headline comes from an environment variable. When does a container read that?
  - {after: 90s, text: "Change both values with `kubectl edit configmap cafe`{run}"}
  - {after: 240s, text: "Replace the Pods with `kubectl rollout restart`, as in step 2."}
  solution:
  - kubectl apply -f cafe.yaml
  - apply: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: cafe
      data:
        greeting: Good evening
        notice: Free refills
  - kubectl rollout restart deployment cafe
  alternatives:
  - ["sed 's/Good morning/Good evening/; s/notice: .*/notice: Free refills/' cafe.yaml | kubectl apply -f -"]
  wrong:
  - run: >-
      kubectl apply -f cafe.yaml && kubectl rollout status deployment cafe &&
      kubectl patch configmap cafe -p '{"data":{"greeting":"Good evening","notice":"Free refills"}}'
    hint: The banner comes from
next: |
  # Recap

  - A **ConfigMap** keeps configuration out of the container image. Pods in the same namespace can use it.
  - Files in a **volume** update after a short delay. An **environment variable** keeps its value until the container restarts.
  - `configMapKeyRef` imports one key, and `envFrom` imports them all.
  - If either refers to something that doesn't exist, you get **CreateContainerConfigError**, unless the reference has `optional: true`.
  - A ConfigMap holds up to 1 MiB and isn't meant for confidential data. Put passwords in a **Secret**.

  In the Kubernetes documentation:

  - [ConfigMaps](https://kubernetes.io/docs/concepts/configuration/configmap/)
  - [Configure a Pod to Use a ConfigMap](https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/)
  - [Updating Configuration via a ConfigMap](https://kubernetes.io/docs/tutorials/configuration/updating-configuration-via-a-configmap/)
