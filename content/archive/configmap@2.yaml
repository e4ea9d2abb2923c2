apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: configmap
  title: ConfigMaps
  minutes: 7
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
view: {diagram: configmap, focus: configmap/web}
steps:
- name: file
  text: |
    # Change a setting

    A **ConfigMap** keeps settings apart from the program: names with their values. A pod can get them in two ways, and
    web uses both. In a folder each name is a **file**. And the greeting is a **variable** of the program, too.

    Change the greeting, and add an offer:

    - `kubectl patch configmap web -p '{"data":{"greeting":"Good evening","offer":"soup"}}'`{run}

    Nothing is started again. Watch the diagram for a minute: which of the two follows?
  predict: {ask: "Which part writes the new files into the pods? Select it.", pick: part, answer: kubelet}
  checks:
  - request: {get: "http://web/offer", times: 8}
    text: Every pod has the file offer
    why: It has not reached every pod yet.
  hints:
  - when: {expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {offer: soup}}}
    text: Files are renewed about once a minute. Let time pass faster if you like.
  - {after: 60s, text: "`kubectl patch configmap web -p '{\"data\":{\"greeting\":\"Good evening\",\"offer\":\"soup\"}}'`{run}"}
  solution: ["kubectl patch configmap web -p '{\"data\":{\"greeting\":\"Good evening\",\"offer\":\"soup\"}}'"]
- name: variable
  text: |
    # Reach the variable, too

    Look at what a pod sees:

    - `kubectl exec deploy/web -- cat /usr/share/nginx/html/greeting`{run}
    - `kubectl exec deploy/web -- printenv GREETING`{run}

    A program gets its variables when it starts. After that they stay as they are. So start new pods:

    - `kubectl rollout restart deployment/web`{run}
  checks:
  - history: {event: Deleted, kind: Pod, selector: app=web, atLeast: 2}
    text: Both old pods are gone
    why: "{count} of 2 are gone."
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      status: {updatedReplicas: 2, readyReplicas: 2, replicas: 2}
    hold: 2s
    keep: true
    text: Two pods run
    why: "{readyReplicas} of 2 are ready."
  hints:
  - {after: 60s, text: "`kubectl rollout restart deployment/web`{run}"}
  solution: [kubectl rollout restart deployment/web]
  quiz:
    ask: A program reads its settings file once, when it starts. You change the ConfigMap. When does the program know?
    options:
    - It knows at once.
    - It knows after a minute.
    - It knows after its next start, though the file is new after a minute.
    answer: 2
- name: missing
  text: |
    # Ask for a name that is not there

    Let web take its colour from the ConfigMap, too:

    - `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","env":[{"name":"COLOUR","valueFrom":{"configMapKeyRef":{"name":"web","key":"colour"}}}]}]}}}}'`{run}
    - `kubectl get pods`{run}

    The ConfigMap has no colour. So the new pod cannot start its container. The old pods stay.
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: web}}
      status: {containerStatuses: [{state: {waiting: {reason: CreateContainerConfigError}}}]}
    text: A new pod lacks a setting
    why: No pod says CreateContainerConfigError.
  - request: {get: "http://web/offer", times: 4}
    keep: true
    text: The old pods answer
  hints:
  - {after: 60s, text: "Run the long line above. It adds a variable that asks for the key `colour`."}
  solution:
  - "kubectl patch deployment web -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"nginx\",\"env\":[{\"name\":\"COLOUR\",\"valueFrom\":{\"configMapKeyRef\":{\"name\":\"web\",\"key\":\"colour\"}}}]}]}}}}'"
- name: complete
  text: |
    # Give it what it asks for

    The kubelet tries again every few seconds. Add a colour to the ConfigMap, as you added the offer. Its name is
    `colour`.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{env: [{name: COLOUR}]}]}}}
      status: {updatedReplicas: 2, readyReplicas: 2, replicas: 2}
    hold: 2s
    text: Two pods run with a colour
    why: "{updatedReplicas} of 2 are new."
  hints:
  - when: {expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {color: blue}}}
    text: "The pod asks for `colour`, with a u."
  - {after: 90s, text: "`kubectl patch configmap web -p '{\"data\":{\"colour\":\"blue\"}}'`{run}"}
  solution: ["kubectl patch configmap web -p '{\"data\":{\"colour\":\"blue\"}}'"]
  wrong:
  - {run: "kubectl patch configmap web -p '{\"data\":{\"color\":\"blue\"}}'", hint: The pod asks}
next: "Protect it from changes with `kubectl patch configmap web -p '{\"immutable\":true}'`{run}, then try to change it."
