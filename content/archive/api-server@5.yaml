apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: api-server
  title: "The API server: the path of a request"
  minutes: 18
  concepts: [API server, Authentication, Authorization, Admission, ServiceAccount]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 4
manifests: |
  apiVersion: v1
  kind: LimitRange
  metadata:
    name: usual
  spec:
    limits:
    - type: Container
      defaultRequest: {cpu: 100m, memory: 64Mi}
view: {diagram: cluster}
glossary:
  API server: The control plane component that serves the Kubernetes API and stores objects in etcd.
  resource: A collection of objects of one kind in the API, such as pods or deployments.
  authentication: Establishing who sent a request.
  authorization: Deciding whether that user may perform this verb on this resource.
  LimitRange: A policy that sets default, minimum and maximum resource amounts in a namespace.
  ServiceAccount: The identity that the processes in a Pod use to call the API server.
files:
  menu.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: Menu
    data:
      soup: tomato
      tables: 12
  limits.yaml: |
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: usual
    spec:
      limits:
      - type: Container
        defaultRequest:
          cpu: 100m
          memory: 64Mi
  big.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: big
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        resources:
          limits: {cpu: "2"}
  web-v2.yaml: |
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
          serviceAccountName: robot
          containers:
          - name: nginx
            image: nginx:1.28
steps:
- name: write
  text: |
    # Every change is an HTTP request

    Unauthorized, Forbidden, Invalid: each of these errors comes from a different stage of the **API server**, and each
    needs a different fix.

    The Kubernetes API is a REST API, with a URL for each **resource**. With `-v=6`, kubectl prints its requests. Find
    the verb, the URL and the status code:

    - `kubectl create deployment web --image=nginx:1.27 --replicas=2 -v=6`{run}

    Before it answered 201 Created, the API server passed your request through these stages:

    1. **Authentication** identifies the user.
    2. **Authorization** checks the user's permissions.
    3. **Mutating admission** may change the object.
    4. **Validation** checks its fields.
    5. **Validating admission** may reject it by policy.

    Only then is the object stored in etcd. Click **Follow** next to the command in the terminal to trace what happened.
  predict: {ask: "Once the Deployment is stored, which component acts on it first?", pick: part, answer: kube-controller-manager}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{image: "nginx:1.27"}]}}, replicas: 2}
      status: {readyReplicas: 2}
    text: Two web Pods are ready
  hints:
  - {after: 60s, text: "Run the command. In its URL, look for the API group, the version, the namespace and the resource."}
  solution: [kubectl create deployment web --image=nginx:1.27 --replicas=2 -v=6]
- name: identity
  view: {diagram: inside-apiserver}
  text: |
    # Authentication and authorization

    A client identifies itself with a certificate or a token. Ask the API server who you are:

    - `kubectl auth whoami`{run}

    Now fail each of the first two stages. Send an invalid token, then impersonate `ann`, a user with no permissions:

    - `kubectl get pods --token=wrong`{run}
    - `kubectl get pods --as=ann`{run}

    The diagram shows where each request stops. Compare the errors: only one of them names a user.

    On a real cluster, a valid client certificate in your kubeconfig takes precedence over `--token`.
  checks:
  - ran: kubectl --token
    text: You sent an invalid token
    why: No command with --token has been run yet.
  - ran: kubectl --as
    text: You sent a request as another user
    why: No command with --as has been run yet.
  hints:
  - {after: 60s, text: "Both commands are meant to fail: one with Unauthorized (401), the other with Forbidden (403)."}
  solution: [kubectl get pods --token=wrong, kubectl get pods --as=ann]
  accepted:
  - {change: change action 1 --token=*, reason: Any invalid token shows the error.}
  - {change: change action 2 --as=*, reason: Any user without permissions shows the error.}
  quiz:
    ask: A deployment pipeline suddenly gets "Unauthorized" (401). What's the likely cause?
    options:
    - Its token or client certificate has expired.
    - Its RoleBinding has been deleted.
    - An admission policy rejects its manifest.
    answer: 0
    explain:
    - Despite its name, 401 Unauthorized means that authentication failed.
    - A known user without permissions gets 403 Forbidden.
    - Admission runs only after authentication and authorization have succeeded.
- name: refused
  view: {diagram: inside-apiserver}
  text: |
    # Your turn: get past validation

    The API server checks the type and format of every field, and stores nothing if one is wrong:

    - `kubectl apply -f menu.yaml`{run}

    This ConfigMap has two mistakes, and you see one error at a time. Open it with `nano menu.yaml`{run} and fix it until
    the API server accepts it as `menu`, with both keys.
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, data: {soup: tomato, tables: "12"}}
    text: The menu ConfigMap exists with both keys
    why: There is no ConfigMap named menu with soup and tables yet.
  hints:
  - {after: 60s, text: "Which field does the error name, and what does it expect there?"}
  - {after: 120s, text: "ConfigMap values are strings, but YAML reads `12` without quotes as a number."}
  - {after: 180s, text: "Naming rules depend on the kind. A ConfigMap name may contain lowercase letters, digits, `-` and `.`."}
  - when: {expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, data: {tables: null}}}
    text: The ConfigMap was accepted, but the tables key is missing. Put it back as a string.
  solution:
  - apply: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: menu
      data:
        soup: tomato
        tables: "12"
  alternatives:
  - [kubectl create configmap menu --from-literal=soup=tomato --from-literal=tables=12]
  wrong:
  - {run: kubectl create configmap menu --from-literal=soup=tomato, hint: The ConfigMap was accepted}
- name: added
  view: {diagram: inside-apiserver}
  text: |
    # Mutating admission

    What's stored can differ from what you sent. This namespace has a **LimitRange**, which the LimitRanger admission
    controller applies to each new Pod:

    ```yaml
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: usual
    spec:
      limits:
      - type: Container # (1)
        defaultRequest: # (2)
          cpu: 100m
          memory: 64Mi
    ```

    1. The rules apply to each container separately.
    2. A container that sets no resources gets these requests. A request isn't a limit, so the container can use more.

    Create a Pod with only a name and an image, and read in the diagram what admission added. Then find those
    `resources`, `tolerations` and `volumes` in the stored Pod:

    - `kubectl run plain --image=nginx:1.27`{run}
    - `kubectl get pod plain -o yaml`{run}
  checks:
  - expect:
      apiVersion: v1
      kind: Pod
      metadata: {name: plain}
      spec: {containers: [{image: "nginx:1.27"}]}
      status: {phase: Running}
    text: The plain Pod is running
  hints:
  - {after: 60s, text: "Create the Pod first. Its `kubernetes.io/limit-ranger` annotation records what was added."}
  solution: [kubectl run plain --image=nginx:1.27]
  quiz:
    ask: You raise the default request to 200m. What happens to the plain Pod?
    options:
    - Its request is raised to 200m in place.
    - It's evicted and recreated with 200m.
    - It keeps its original request of 100m.
    answer: 2
    explain:
    - Admission isn't a control loop, so it doesn't revisit stored objects.
    - A LimitRange never evicts Pods.
    - Admission acts on API requests, so only Pods created from now on get the new default.
- name: policy
  view: {diagram: inside-apiserver}
  text: |
    # Your turn: reject oversized Pods

    The same admission controller also validates. Extend the LimitRange in `limits.yaml` so that no container can have a
    limit above one CPU. Keep the default requests.

    Look up the field with `kubectl explain limitrange.spec.limits`{run}, and edit with `nano limits.yaml`{run}.

    `big.yaml` is a Pod with a limit of two CPUs. Test your policy with a server-side dry run, which goes through
    admission but stores nothing. The command succeeds now, and should be Forbidden afterward:

    - `kubectl apply -f big.yaml --dry-run=server`{run}
  checks:
  - expect: {apiVersion: v1, kind: LimitRange, spec: {limits: [{type: Container, max: {cpu: "1"}}]}}
    text: Containers are capped at one CPU
    why: No LimitRange sets a maximum of one CPU per container.
  - expect: {apiVersion: v1, kind: LimitRange, spec: {limits: [{defaultRequest: {cpu: 100m, memory: 64Mi}}]}}
    keep: true
    text: The default requests are unchanged
    why: The defaults should be 100m of CPU and 64Mi of memory.
  hints:
  - {after: 90s, text: "Which field sets an upper bound, not just a default?"}
  - {after: 180s, text: "Add `max` next to `defaultRequest`, with a `cpu` value."}
  - when: {expect: {apiVersion: v1, kind: LimitRange, spec: {limits: [{default: {cpu: "1"}, max: null}]}}}
    text: A default limit only fills in a missing value. A container can still set a higher one.
  solution:
  - apply: |
      apiVersion: v1
      kind: LimitRange
      metadata:
        name: usual
      spec:
        limits:
        - type: Container
          defaultRequest:
            cpu: 100m
            memory: 64Mi
          max:
            cpu: "1"
  alternatives:
  - - apply: |
        apiVersion: v1
        kind: LimitRange
        metadata:
          name: usual
        spec:
          limits:
          - type: Container
            defaultRequest:
              cpu: 100m
              memory: 64Mi
            default: {cpu: 500m}
            max: {cpu: 1000m}
  wrong:
  - apply: |
      apiVersion: v1
      kind: LimitRange
      metadata:
        name: usual
      spec:
        limits:
        - type: Container
          defaultRequest:
            cpu: 100m
            memory: 64Mi
          default: {cpu: "1"}
    hint: A default limit
- name: accepted
  text: |
    # Accepted doesn't mean running

    A colleague has prepared the next release of `web`. The new manifest runs the Pods under a dedicated
    **ServiceAccount**, the identity that a Pod uses to call the API. Apply it and read the UP-TO-DATE column:

    - `kubectl apply -f web-v2.yaml`{run}
    - `kubectl get deployments,pods`{run}

    You can ignore the warning about a missing annotation. It appears because you created `web` without `kubectl apply`.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      status: {conditions: [{type: ReplicaFailure, status: "True"}]}
    text: The Deployment is stored, but has no new Pods
    why: The new manifest hasn't been applied yet.
  hints:
  - {after: 60s, text: "Apply the file unchanged. You'll fix the problem in the next step."}
  solution: [kubectl apply -f web-v2.yaml]
  quiz:
    ask: kubectl printed "deployment.apps/web configured". What does that prove?
    options:
    - The new Pods have passed admission.
    - The new spec has been stored in etcd.
    - The objects that it refers to exist.
    answer: 1
    explain:
    - A controller creates the Pods later, and each one goes through admission separately.
    - A successful write means only that the desired state was accepted and stored.
    - The API server doesn't check the references in a Pod template.
- name: repair
  view: {diagram: deployment, focus: deployment/web}
  hideDiagnosis: true
  text: |
    # Diagnose: a rollout with no Pods

    The old Pods still serve, and there's no new Pod to describe. Some request was rejected, but it wasn't yours, so
    the error never reached your terminal.

    Find that error and get the release running, without changing the Deployment.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {serviceAccountName: robot}}}
      status: {updatedReplicas: 2, readyReplicas: 2, replicas: 2}
    hold: 2s
    text: Both web Pods run the new release
    why: "Updated Pods: {updatedReplicas} of 2."
  hints:
  - {after: 60s, text: "Which controller creates Pods, and where does a controller report its errors?"}
  - {after: 120s, text: "Look for FailedCreate: `kubectl events --types=Warning`{run}"}
  - {after: 180s, text: "Admission rejects a Pod whose ServiceAccount doesn't exist. Create the one that the event names."}
  - when: {expect: {apiVersion: v1, kind: ServiceAccount, metadata: {name: robot}}}
    text: That's the fix. The controller backs off after each failure, so speed up the clock until it retries.
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {serviceAccountName: default}}}}}
    text: The release needs its own identity. Apply web-v2.yaml again, and create what it refers to.
  solution: [kubectl create serviceaccount robot]
  alternatives:
  - [{apply: "{apiVersion: v1, kind: ServiceAccount, metadata: {name: robot}}"}]
  wrong:
  - {run: kubectl set serviceaccount deployment web default, hint: The release needs}
next: |
  # Recap

  A write passes through **authentication**, **authorization**, mutating admission, validation and validating admission
  before it's stored in etcd. Reads skip admission. The error shows where a request failed:

  1. Unauthorized (401): check the credentials.
  2. Forbidden (403) with "User … cannot": check the permissions with `kubectl auth can-i`.
  3. BadRequest (400) or Invalid (422): fix the field that the message names.
  4. Forbidden (403) with any other reason: usually admission, such as a **LimitRange**.
  5. No error and no Pods: a controller's request was rejected, so read the events.

  Real clusters often add their own admission rules with webhooks and CEL policies.

  In the Kubernetes documentation:

  - [Controlling Access to the Kubernetes API](https://kubernetes.io/docs/concepts/security/controlling-access/)
  - [Admission Control](https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/)
  - [Limit Ranges](https://kubernetes.io/docs/concepts/policy/limit-range/)
