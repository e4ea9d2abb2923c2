apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: deployment
  title: "Deployments: rollouts and rollbacks"
  minutes: 20
  concepts: [Deployment, ReplicaSet, Rollout]
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 13
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 4
    strategy:
      rollingUpdate: {maxSurge: 1, maxUnavailable: 1}
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: nginx
          image: nginx:1.26
          readinessProbe:
            httpGet: {path: /, port: 80}
            initialDelaySeconds: 3
            periodSeconds: 2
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
  release.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 4
      strategy:
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 1
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: nginx
            image: nginx:1.28
            readinessProbe:
              httpGet: {path: /, port: 8080}
              initialDelaySeconds: 3
              periodSeconds: 2
  cafe.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cafe
    spec:
      replicas: 3
      minReadySeconds: 5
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
  rolling update: Replacing a Deployment's Pods a few at a time, so that the application stays available.
  Pod template: The part of a workload's spec from which its Pods are created.
  rollout: The process of replacing a Deployment's Pods after its Pod template changes.
  readiness probe: A check that the kubelet repeats to decide whether a container can receive traffic.
  ReplicaSet: An object that keeps a given number of identical Pods running.
  revision: A numbered version of a Deployment's Pod template, stored in a ReplicaSet.
  ImagePullBackOff: The status shown while the kubelet waits to retry a failed image pull.
view: {diagram: deployment, focus: deployment/web}
steps:
- name: rollout
  text: |
    # Roll out a new version

    Stopping every Pod to upgrade it causes an outage. By default, a Deployment does a **rolling update** instead, and
    replaces a few Pods at a time. This is `web`:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 4
      strategy:
        rollingUpdate:
          maxSurge: 1 # (1)
          maxUnavailable: 1 # (2)
      selector:
        matchLabels:
          app: web
      template: # (3)
        metadata:
          labels:
            app: web
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: nginx
            image: nginx:1.26
            readinessProbe: # (4)
              httpGet: {path: /, port: 80}
              initialDelaySeconds: 3
              periodSeconds: 2
    ```

    1. `maxSurge`: how many Pods may be added on top of the four replicas during an update.
    2. `maxUnavailable`: how many of the four may be unavailable. Both fields default to 25%.
    3. Any change to the **Pod template** starts a **rollout**.
    4. A new Pod counts as available only after its **readiness probe** succeeds.

    Change the image. In the diagram, watch a new **ReplicaSet** scale up while the old one scales down:

    - `kubectl set image deployment/web nginx=nginx:1.27`{run}
    - `kubectl rollout status deployment/web`{run}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{image: "nginx:1.27"}]}}}
      status: {updatedReplicas: 4, readyReplicas: 4, replicas: 4}
    hold: 2s
    text: All four Pods run nginx:1.27
    why: "{updatedReplicas} of 4 are up to date."
  hints:
  - {after: 60s, text: "In `nginx=nginx:1.27`, the container's name is on the left and its new image is on the right."}
  solution: [kubectl set image deployment/web nginx=nginx:1.27]
  quiz:
    ask: Which of these changes would start another rollout?
    options:
    - Raising replicas from four to six
    - Adding an environment variable
    - Raising maxSurge from one to two
    answer: 1
    explain:
    - Scaling resizes the current ReplicaSet and leaves the existing Pods alone.
    - Environment variables are part of the Pod template, so the Pods must be replaced.
    - The strategy is outside the Pod template, and only controls how rollouts proceed.
- name: broken
  text: |
    # Roll out a broken version

    Now swap two digits, and ask for a tag that doesn't exist:

    - `kubectl set image deployment/web nginx=nginx:1.72`{run}

    The API server accepts the change, because it doesn't check whether images exist. The new Pods report ErrImagePull
    and then **ImagePullBackOff**. Count the Pods that are still ready:

    - `kubectl get pods`{run}
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: web}}
      spec: {containers: [{image: "nginx:1.72"}]}
      status: {containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]}
    text: A new Pod is in ImagePullBackOff
    why: No Pod has that status yet.
  - request: {get: "http://web/", times: 8}
    keep: true
    text: web responds to every request
  hints:
  - {after: 60s, text: "After you change the image, give the pull a few seconds to fail. Then compare the READY and STATUS columns."}
  solution: [kubectl set image deployment/web nginx=nginx:1.72]
  quiz:
    ask: Why does web still respond?
    options:
    - maxUnavailable let only one old Pod terminate.
    - No old Pod terminates until a new one is ready.
    - The Deployment rolled back to the previous image.
    answer: 0
    explain:
    - Three of the four replicas must stay available, so the rollout stalls with three old Pods.
    - That takes maxUnavailable 0, but here it's 1, so one old Pod is already gone.
    - A Deployment never rolls back by itself, and it still specifies nginx:1.72.
- name: undo
  text: |
    # Roll back

    The rollout has stalled. After `progressDeadlineSeconds`, ten minutes by default, the Deployment reports
    ProgressDeadlineExceeded, but it takes no other action. You have to roll back yourself.

    Each version of the Pod template is a numbered **revision**. List the revisions, return to the previous one, and list them again:

    - `kubectl rollout history deployment/web`{run}
    - `kubectl rollout undo deployment/web`{run}
    - `kubectl rollout history deployment/web`{run}

    If you deploy from a manifest, fix the file too. Otherwise the next apply brings the mistake back.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{image: "nginx:1.27"}]}}}
      status: {updatedReplicas: 4, readyReplicas: 4, replicas: 4}
    hold: 2s
    text: All four Pods run nginx:1.27
    why: "{updatedReplicas} of 4 are up to date."
  hints:
  - {after: 60s, text: "Undo only once. A second undo returns to the broken revision, because that's now the previous one."}
  solution: [kubectl rollout undo deployment/web]
  quiz:
    ask: Revision 2 is no longer in the history. Why?
    options:
    - Its Pod template became revision 4.
    - Its ReplicaSet was deleted by the undo.
    - The history holds only three revisions.
    answer: 0
    explain:
    - An undo copies an old template into the Deployment, and that ReplicaSet gets the next revision number.
    - That ReplicaSet still exists, and it's the one running all four Pods.
    - By default, revisionHistoryLimit keeps ten old revisions.
- name: history
  text: |
    # Your turn: return to an older revision

    Old ReplicaSets are kept with zero replicas. They are the Deployment's history:

    - `kubectl get replicasets -o wide`{run}

    A customer has found a bug that appeared with nginx 1.27. Roll `web` back to the revision that ran nginx 1.26.
    `kubectl rollout undo --help` lists the options.
  predict:
    ask: Which ReplicaSet will be scaled up?
    pick: replicaset
    first: {event: Modified}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{image: "nginx:1.26"}]}}}
      status: {updatedReplicas: 4, readyReplicas: 4, replicas: 4}
    hold: 2s
    text: All four Pods run nginx:1.26
    why: "{updatedReplicas} of 4 are up to date."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{image: "nginx:1.72"}]}}}}}
    text: By default, an undo returns to the previous revision, which was the broken one. Name the revision that you want.
  - {after: 60s, text: "Which revision had that image? You can inspect each one: `kubectl rollout history deployment/web --revision=1`{run}"}
  - {after: 150s, text: "Pass the revision number to `kubectl rollout undo` with `--to-revision`."}
  solution: [kubectl rollout undo deployment/web --to-revision=1]
  alternatives:
  - [kubectl set image deployment/web nginx=nginx:1.26]
  wrong:
  - {run: kubectl rollout undo deployment/web, hint: "By default, an undo"}
- name: diagnose
  text: |
    # Diagnose a stalled rollout

    The bug is fixed in nginx 1.28, and a colleague has prepared `release.yaml`. This time the image exists, but the rollout
    still doesn't finish:

    - `kubectl apply -f release.yaml`{run}
    - `kubectl rollout status deployment/web --timeout=20s`{run}

    Find the cause and complete the rollout to 1.28. The Pods must keep a readiness probe.
  hideDiagnosis: true
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{image: "nginx:1.28", readinessProbe: {successThreshold: 1}}]}}}
      status: {updatedReplicas: 4, readyReplicas: 4, replicas: 4}
    hold: 2s
    text: Four Pods run nginx:1.28 and pass their readiness probe
    why: "Up to date: {updatedReplicas} of 4. Ready: {readyReplicas}."
  - request: {get: "http://web/", times: 8}
    keep: true
    text: web responds to every request
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{readinessProbe: null}]}}}}}
    text: Without a readiness probe, a broken version could replace every working Pod. Put the probe back and correct it.
  - {after: 60s, text: "Are the new Pods running? Are they ready? `kubectl get pods`{run}"}
  - {after: 120s, text: "Read the most recent warnings: `kubectl events --types=Warning`{run}"}
  - {after: 200s, text: "The probe connects to port 8080, but nginx listens on port 80. Correct it with `nano release.yaml`{run}"}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 4
        strategy:
          rollingUpdate:
            maxSurge: 1
            maxUnavailable: 1
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: nginx
              image: nginx:1.28
              readinessProbe:
                httpGet: {path: /, port: 80}
                initialDelaySeconds: 3
                periodSeconds: 2
  alternatives:
  - [kubectl apply -f release.yaml, kubectl rollout undo deployment/web, kubectl set image deployment/web nginx=nginx:1.28]
  wrong:
  - {run: "sed '/readinessProbe/,$d' release.yaml | kubectl apply -f -", hint: Without a readiness probe}
- name: write
  text: |
    # Your turn: write a Deployment

    The `checkout` application can't afford to lose any capacity during an update. Start a file with
    `nano checkout.yaml`{run}, and write a Deployment that:

    - is named `checkout` and runs three replicas of `httpd:2.4`, which listens on port 80
    - gives its Pods the label `app: checkout` and a readiness probe
    - never has fewer than three available Pods during a rollout, and adds at most two extra Pods

    Give the rollout limits as numbers of Pods, not percentages.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: checkout}
      spec: {replicas: 3, template: {metadata: {labels: {app: checkout}}, spec: {containers: [{image: "httpd:2.4"}]}}}
      status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}
    text: Three checkout Pods run httpd:2.4
    why: "{updatedReplicas} of 3 are up to date, and {readyReplicas} are ready."
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: checkout}, spec: {template: {spec: {containers: [{readinessProbe: {successThreshold: 1}}]}}}}
    text: The Pods have a readiness probe
    why: The Pod template doesn't define one.
  - script: "kubectl get deployment checkout -o json | jq -e '.spec.strategy.rollingUpdate | .maxUnavailable == 0 and (.maxSurge == 1 or .maxSurge == 2)'"
    text: A rollout keeps three Pods available and adds at most two
    why: The strategy doesn't set those limits.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: checkout}, spec: {strategy: {rollingUpdate: {maxUnavailable: 1}}}}}
    text: Your strategy lets one of the three replicas be unavailable, which leaves only two.
  - {after: 90s, text: "Which parts of the manifest in step 1 can you reuse? The label appears in both the selector and the Pod template."}
  - {after: 200s, text: "Both limits go under `spec.strategy.rollingUpdate`. `maxUnavailable` counts down from `replicas`, and `maxSurge` counts up."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: checkout
      spec:
        replicas: 3
        strategy:
          rollingUpdate:
            maxSurge: 2
            maxUnavailable: 0
        selector:
          matchLabels:
            app: checkout
        template:
          metadata:
            labels:
              app: checkout
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: httpd
              image: httpd:2.4
              readinessProbe:
                httpGet: {path: /, port: 80}
                initialDelaySeconds: 3
                periodSeconds: 2
  alternatives:
  - ["sed 's/web/checkout/; s/replicas: 4/replicas: 3/; s/maxUnavailable: 1/maxUnavailable: 0/; s/nginx:1.28/httpd:2.4/; s/httpGet:.*/tcpSocket: {port: 80}/' release.yaml | kubectl apply -f -"]
  wrong:
  - {run: "sed 's/web/checkout/; s/replicas: 4/replicas: 3/; s/nginx:1.28/httpd:2.4/; s/8080/80/' release.yaml | kubectl apply -f -", hint: Your strategy lets}
  accepted:
  - {change: change *.maxSurge, reason: One extra Pod is also "at most two".}
  - {change: respell *.rollingUpdate.*, reason: The text rules out percentages.}
- name: cafe
  text: |
    # Watch a rollout as a visitor

    Orbit Café is a small website, and its version 2.0 has a dark design. Deploy version 1.0:

    - `kubectl apply -f cafe.yaml`{run}

    Open the **Browser** tab, go to `http://cafe`, and leave **Auto-reload** on. Then update the Deployment to
    `orbit-cafe/web:2.0`, and switch back to the **Browser** tab.

    The page alternates between the two designs until the rollout ends, because old and new Pods serve requests side by side.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cafe}
      spec: {template: {spec: {containers: [{image: "orbit-cafe/web:2.0"}]}}}
      status: {updatedReplicas: 3, availableReplicas: 3, replicas: 3}
    hold: 2s
    text: All three cafe Pods run version 2.0
    why: "{updatedReplicas} of 3 are up to date."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cafe}, spec: {template: {spec: {containers: [{image: "orbit-cafe/web:2"}]}}}}}
    text: The tag `2` doesn't exist, so visitors still get version 1.0. The tag is `2.0`.
  - {after: 90s, text: "Use `kubectl set image` as in step 1, or edit `cafe.yaml`. The container is named `web`."}
  solution:
  - kubectl apply -f cafe.yaml
  - kubectl set image deployment/cafe web=orbit-cafe/web:2.0
  alternatives:
  - [kubectl apply -f cafe.yaml, "sed 's/web:1.0/web:2.0/' cafe.yaml | kubectl apply -f -"]
  wrong:
  - {run: "kubectl apply -f cafe.yaml && kubectl set image deployment/cafe web=orbit-cafe/web:2", hint: The tag `2`}
next: |
  # Recap

  - Changing the **Pod template** starts a **rollout**. Each **revision** has its own **ReplicaSet**.
  - `maxSurge` limits the extra Pods, and `maxUnavailable` limits the missing ones.
  - A **readiness probe** keeps a version that starts, but doesn't work, from replacing all of the working Pods.
  - A stalled rollout doesn't roll back by itself. Fix the template, or run `kubectl rollout undo`.

  To replace all Pods without changing the image, try `kubectl rollout restart deployment/web`{run}.

  In the Kubernetes documentation:

  - [Deployments](https://kubernetes.io/docs/concepts/workloads/controllers/deployment/)
  - [Performing a Rolling Update](https://kubernetes.io/docs/tutorials/kubernetes-basics/update/update-intro/)
  - [kubectl rollout](https://kubernetes.io/docs/reference/kubectl/generated/kubectl_rollout/)
