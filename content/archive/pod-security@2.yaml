apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: pod-security
  title: Security contexts and Pod Security admission
  minutes: 20
  concepts: [Security context, runAsNonRoot, Capabilities, Pod Security Standards, Pod Security admission]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 49
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: shop
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: worker
  spec:
    replicas: 1
    selector:
      matchLabels: {app: worker}
    template:
      metadata:
        labels: {app: worker}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: worker
          image: busybox:1.36
          command: [sleep, infinity]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: api
    namespace: shop
  spec:
    replicas: 1
    selector:
      matchLabels: {app: api}
    template:
      metadata:
        labels: {app: api}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: api
          image: hashicorp/http-echo:1.0
          args: ["-text=ok", "-listen=:8080"]
files:
  worker.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: worker
    spec:
      selector:
        matchLabels: {app: worker}
      template:
        metadata:
          labels: {app: worker}
        spec:
          securityContext:
            runAsUser: 1000
            runAsGroup: 1000
          containers:
          - name: worker
            image: busybox:1.36
            command: [sleep, infinity]
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop: [ALL]
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 1
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: web
            image: nginx:1.27
            ports:
            - {name: http, containerPort: 80}
            securityContext:
              runAsNonRoot: true
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector: {app: web}
      ports:
      - port: 80
        targetPort: http
  report.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: report
    spec:
      replicas: 1
      selector:
        matchLabels: {app: report}
      template:
        metadata:
          labels: {app: report}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: report
            image: busybox:1.36
            command: [sh, -c, "while date > /tmp/report; do sleep 30; done; exit 1"]
  debug.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: debug
      namespace: shop
    spec:
      hostPID: true
      containers:
      - name: shell
        image: busybox:1.36
        command: [sleep, infinity]
        securityContext:
          privileged: true
  shop.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: shop
      labels:
        pod-security.kubernetes.io/enforce: baseline
        pod-security.kubernetes.io/warn: restricted
  api.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: api
      namespace: shop
    spec:
      replicas: 2
      selector:
        matchLabels: {app: api}
      template:
        metadata:
          labels: {app: api}
        spec:
          terminationGracePeriodSeconds: 2
          containers:
          - name: api
            image: hashicorp/http-echo:1.0
            args: ["-text=ok", "-listen=:8080"]
glossary:
  security context: The fields of a Pod or container that set its user, privileges and access controls.
  capabilities: The individual privileges into which Linux divides the power of root.
  Pod Security Standards: Three predefined policy levels for Pods, named privileged, baseline and restricted.
  Pod Security admission: The built-in admission controller that checks Pods against the level in their namespace's labels.
view: {diagram: pod, focus: deployment/worker}
steps:
- name: root
  text: |
    # Don't run as root

    Unless its image or manifest says otherwise, a container runs as root, and so does an attacker who exploits it. Check
    the user and the Linux **capabilities** of `worker`:

    - `kubectl exec deploy/worker -- sh -c 'id; grep CapEff /proc/1/status'`{run}

    A **security context** removes privileges that the application doesn't need:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: worker
    spec:
      selector:
        matchLabels: {app: worker}
      template:
        metadata:
          labels: {app: worker}
        spec:
          securityContext:  # (1)
            runAsUser: 1000
            runAsGroup: 1000
          containers:
          - name: worker
            image: busybox:1.36
            command: [sleep, infinity]
            securityContext:
              allowPrivilegeEscalation: false  # (2)
              capabilities:
                drop: [ALL]  # (3)
    ```

    1. Pod-level settings apply to every container, unless a container overrides them.
    2. The process can't gain privileges, for example through a setuid binary.
    3. Removes all capabilities, such as changing file owners or opening raw sockets.

    Apply it, and check again when the rollout has finished:

    - `kubectl apply -f worker.yaml`{run}
    - `kubectl exec deploy/worker -- sh -c 'id; grep CapEff /proc/1/status'`{run}

    The simulator applies the API's rules and some of their effects, but there's no real kernel enforcing them.
  checks:
  - script: "kubectl exec deploy/worker -- id | grep -q uid=1000"
    text: worker runs as user 1000
    why: The container runs as another user.
  hints:
  - {after: 90s, text: "Apply `worker.yaml`. A security context only takes effect in a new Pod."}
  solution: [kubectl apply -f worker.yaml]
- name: non-root
  hideDiagnosis: true
  text: |
    # Diagnose a container that won't start

    A colleague hardened `web` with `runAsNonRoot: true`, and now it doesn't start:

    - `kubectl apply -f web.yaml`{run}
    - `kubectl get pods -l app=web`{run}

    Find out why, and make the `web` Service respond. Keep `runAsNonRoot`.

    You may switch to `nginxinc/nginx-unprivileged:1.27`, a variant of the image that runs as user 101 and listens on port 8080.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, status: {phase: Running, containerStatuses: [{ready: true}]}}
    text: A web Pod is ready
    why: No web container is running.
  - script: "kubectl get deployment web -o jsonpath='{.spec}' | grep -q 'runAsNonRoot.:true'"
    text: The Deployment requires a non-root user
    why: The Deployment is missing or doesn't set runAsNonRoot.
  - request: {get: "http://web/", from: app=worker, times: 2}
    text: The web Service responds
    why: "{good} of {times} requests succeeded."
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, spec: {containers: [{image: "nginxinc/nginx-unprivileged:1.27", ports: [{containerPort: 80}]}]}}}
    text: "The new image starts. Which port does the Service's `targetPort: http` refer to?"
  - {after: 60s, text: "What does the kubelet report? `kubectl describe pod -l app=web --show-events`{run}"}
  - {after: 180s, text: "Setting `runAsUser` isn't enough, because this image needs root to write its cache. Change `image` and `containerPort`."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 1
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: web
              image: nginxinc/nginx-unprivileged:1.27
              ports:
              - {name: http, containerPort: 8080}
              securityContext:
                runAsNonRoot: true
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector: {app: web}
        ports:
        - port: 80
          targetPort: http
  alternatives:
  - ["sed 's|nginx:1.27|nginxinc/nginx-unprivileged:1.27|; s/targetPort: http/targetPort: 8080/' web.yaml | kubectl apply -f -"]
  wrong:
  - {run: "sed 's|nginx:1.27|nginxinc/nginx-unprivileged:1.27|' web.yaml | kubectl apply -f -", hint: The new image starts}
  accepted:
  - {change: change *.image, reason: The image is only a suggestion.}
  quiz:
    ask: What does runAsNonRoot do?
    options:
    - It picks an unprivileged user for the container.
    - It keeps a container from starting as root.
    - It makes the API server reject images that use root.
    answer: 1
    explain:
    - The user comes from runAsUser or from the image, and this field doesn't change it.
    - The kubelet checks the user ID, and reports CreateContainerConfigError if it's 0.
    - The API server never inspects images.
- name: read-only
  text: |
    # Your turn: a read-only root filesystem

    With `readOnlyRootFilesystem: true` in a container's security context, an attacker can't modify the application's
    files. Mounted volumes stay writable.

    Run `nano report.yaml`{run}, give the container a read-only root filesystem, and apply it. The application must keep
    running, with its command unchanged.

    When you're done, the first command fails and the second succeeds:

    - `kubectl exec deploy/report -- touch /etc/backdoor`{run}
    - `kubectl exec deploy/report -- cat /tmp/report`{run}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: report}}, spec: {containers: [{securityContext: {readOnlyRootFilesystem: true}}]}, status: {containerStatuses: [{ready: true}]}}
    hold: 5s
    text: report runs with a read-only root filesystem
    why: No such container stays running.
  - script: kubectl exec deploy/report -- cat /tmp/report
    text: The application writes /tmp/report
    why: The file doesn't exist.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: report}
      spec: {template: {spec: {containers: [{$command: while date > /tmp/report; do sleep 30; done; exit 1}]}}}
    text: The command is unchanged
  hints:
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: report}}, status: {containerStatuses: [{lastState: {terminated: {exitCode: 1}}}]}}}
    text: "The container exits with an error. What is it trying to write? `kubectl logs deploy/report`{run}"
  - {after: 180s, text: "Add an `emptyDir` under the Pod's `volumes`, and mount it at `/tmp` with `volumeMounts`."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: report
      spec:
        replicas: 1
        selector:
          matchLabels: {app: report}
        template:
          metadata:
            labels: {app: report}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: report
              image: busybox:1.36
              command: [sh, -c, "while date > /tmp/report; do sleep 30; done; exit 1"]
              securityContext:
                readOnlyRootFilesystem: true
              volumeMounts:
              - {name: tmp, mountPath: /tmp}
            volumes:
            - {name: tmp, emptyDir: {}}
  alternatives:
  - - apply: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: report
        spec:
          replicas: 1
          selector:
            matchLabels: {app: report}
          template:
            metadata:
              labels: {app: report}
            spec:
              terminationGracePeriodSeconds: 2
              containers:
              - name: report
                image: busybox:1.36
                command: [sh, -c, "while date > /tmp/report; do sleep 30; done; exit 1"]
                securityContext: {readOnlyRootFilesystem: true, runAsUser: 1000}
                volumeMounts: [{name: scratch, mountPath: /tmp}]
              volumes: [{name: scratch, emptyDir: {medium: Memory}}]
  wrong:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: report
      spec:
        replicas: 1
        selector:
          matchLabels: {app: report}
        template:
          metadata:
            labels: {app: report}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: report
              image: busybox:1.36
              command: [sh, -c, "while date > /tmp/report; do sleep 30; done; exit 1"]
              securityContext: {readOnlyRootFilesystem: true}
    hint: The container exits
- name: admission
  text: |
    # Set a policy for a namespace

    So far, security depends on each manifest's author. Anyone who can create Pods could ask for `privileged: true`, and take over the node.

    The **Pod Security Standards** define three levels: `privileged` allows everything, `baseline` blocks known privilege
    escalations, and `restricted` also requires hardening. You turn on **Pod Security admission** with namespace labels:

    ```yaml
    apiVersion: v1
    kind: Namespace
    metadata:
      name: shop
      labels:
        pod-security.kubernetes.io/enforce: baseline  # (1)
        pod-security.kubernetes.io/warn: restricted  # (2)
    ```

    1. `enforce` rejects Pods that violate the level.
    2. `warn` accepts them, but returns a warning. A third mode, `audit`, records violations in the audit log.

    Apply it. Then try a privileged Pod and an ordinary one:

    - `kubectl apply -f shop.yaml`{run}
    - `kubectl apply -f debug.yaml`{run}
    - `kubectl run test -n shop --image=nginx:1.27 --dry-run=server`{run}
  predict: {ask: "Which component will reject the privileged Pod?", pick: part, answer: kube-apiserver}
  checks:
  - expect: {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: baseline}}}
    text: The shop namespace enforces baseline
    why: The namespace doesn't have that label.
  hints:
  - {after: 90s, text: "Apply `shop.yaml` before you try the Pods."}
  solution: [kubectl apply -f shop.yaml]
- name: restrict
  text: |
    # Your turn: tighten the policy

    Make the `shop` namespace enforce the `restricted` level.

    Read the warnings that you get, and then check on the existing Pod. On a production cluster, you'd preview those
    warnings with `--dry-run=server` first.

    - `kubectl get pods -n shop`{run}
  checks:
  - expect: {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: restricted}}}
    text: The shop namespace enforces restricted
    why: The enforce label has another value.
  hints:
  - when: {expect: {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {pod-security.kubernetes.io/audit: restricted}}}}
    text: "The `audit` mode only records violations. Which mode rejects Pods?"
  - {after: 90s, text: "Change the `enforce` label in `shop.yaml`, or use `kubectl label` with `--overwrite`."}
  solution:
  - apply: |
      apiVersion: v1
      kind: Namespace
      metadata:
        name: shop
        labels:
          pod-security.kubernetes.io/enforce: restricted
          pod-security.kubernetes.io/warn: restricted
  alternatives:
  - [kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted --overwrite]
  wrong:
  - {run: kubectl label namespace shop pod-security.kubernetes.io/audit=restricted, hint: The `audit` mode}
  quiz:
    ask: The existing api Pod violates the new level. What happens to it?
    options: [It's evicted after a grace period., It keeps running without any changes., It's restarted with safe defaults.]
    answer: 1
    explain:
    - Pod Security admission checks API requests, and never evicts Pods.
    - The trouble only begins when the Pod has to be replaced.
    - Pod Security admission accepts or rejects Pods, but never modifies them.
- name: diagnose
  hideDiagnosis: true
  text: |
    # Diagnose a missing Pod

    Weeks later, a colleague scales `api` to two replicas. The change is accepted, but no second Pod appears, not even a Pending one:

    - `kubectl apply -f api.yaml`{run}
    - `kubectl get deployments,pods -n shop`{run}

    Find out which request is being rejected. Then fix `api.yaml` so that both replicas run. The application works as any
    user, and the namespace must stay `restricted`.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: api, namespace: shop}, status: {readyReplicas: 2, updatedReplicas: 2, replicas: 2}}
    hold: 2s
    text: Both api Pods are ready
    why: "Ready Pods: {readyReplicas} of 2."
  - expect: {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: restricted}}}
    keep: true
    text: The namespace still enforces restricted
    why: The policy was relaxed.
  hints:
  - when: {expect: {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: baseline}}}}
    text: "That weakens the policy for the whole namespace. Restore it, and fix the Pod template instead."
  - when: {expect: {apiVersion: v1, kind: Pod, metadata: {namespace: shop}, status: {containerStatuses: [{state: {waiting: {reason: CreateContainerConfigError}}}]}}}
    text: The new Pod is admitted, but its image runs as root, and `runAsNonRoot` only checks the user. Which field from step 1 sets it?
  - {after: 60s, text: "`enforce` applies to Pods, not Deployments. Which controller creates them? `kubectl describe replicaset -n shop --show-events`{run}"}
  - {after: 180s, text: "The event lists four required settings. You can put all of them in the container's `securityContext`. Add a `runAsUser`, too."}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: api
        namespace: shop
      spec:
        replicas: 2
        selector:
          matchLabels: {app: api}
        template:
          metadata:
            labels: {app: api}
          spec:
            terminationGracePeriodSeconds: 2
            containers:
            - name: api
              image: hashicorp/http-echo:1.0
              args: ["-text=ok", "-listen=:8080"]
              securityContext:
                runAsNonRoot: true
                runAsUser: 1000
                allowPrivilegeEscalation: false
                capabilities:
                  drop: [ALL]
                seccompProfile:
                  type: RuntimeDefault
  alternatives:
  - - apply: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: api
          namespace: shop
        spec:
          replicas: 2
          selector:
            matchLabels: {app: api}
          template:
            metadata:
              labels: {app: api}
            spec:
              terminationGracePeriodSeconds: 2
              containers:
              - name: api
                image: hashicorp/http-echo:1.0
                args: ["-text=ok", "-listen=:8080"]
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
              securityContext: {runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
  wrong:
  - {run: "kubectl label namespace shop pod-security.kubernetes.io/enforce=baseline --overwrite", hint: That weakens}
  - run: |-
      echo '        securityContext: {runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, seccompProfile: {type: RuntimeDefault}}' >> api.yaml
      kubectl apply -f api.yaml
    hint: The new Pod is admitted
next: |
  # Recap

  - A **security context** sets a container's user, **capabilities** and filesystem access.
  - `runAsUser` chooses the user, while `runAsNonRoot` only checks it. The image has to work without root.
  - **Pod Security admission** applies one of the **Pod Security Standards** to a namespace. Use `warn` before `enforce`.
  - `restricted` requires a non-root user, no privilege escalation, dropped capabilities and a seccomp profile, which filters system calls.
  - When a Deployment creates no Pods, look for FailedCreate events on its ReplicaSet.

  In the Kubernetes documentation:

  - [Configure a Security Context for a Pod or Container](https://kubernetes.io/docs/tasks/configure-pod-container/security-context/)
  - [Pod Security Standards](https://kubernetes.io/docs/concepts/security/pod-security-standards/)
  - [Pod Security Admission](https://kubernetes.io/docs/concepts/security/pod-security-admission/)
