apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: admission-policies
  title: Admission policies and webhooks
  minutes: 20
  concepts: [ValidatingAdmissionPolicy, CEL, MutatingAdmissionPolicy, Admission webhook]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 61
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: shop
    labels: {env: prod}
  ---
  apiVersion: v1
  kind: Namespace
  metadata:
    name: security
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: scanner
    namespace: security
  spec:
    selector:
      matchLabels: {app: scanner}
    template:
      metadata:
        labels: {app: scanner}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: scanner
          image: example.com/security/scanner:2.1
          ports: [{containerPort: 8443}]
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: scanner
    namespace: security
  spec:
    selector: {app: scanner}
    ports: [{port: 443, targetPort: 8443}]
files:
  policy.yaml: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicy
    metadata:
      name: deployment-rules
    spec:
      matchConstraints:
        resourceRules:
        - apiGroups: [apps]
          apiVersions: [v1]
          operations: [CREATE, UPDATE]
          resources: [deployments]
      validations:
      - expression: object.spec.replicas >= 2
        message: Run at least two replicas.
    ---
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicyBinding
    metadata:
      name: deployment-rules-prod
    spec:
      policyName: deployment-rules
      validationActions: [Deny]
      matchResources:
        namespaceSelector:
          matchLabels: {env: prod}
  owner.yaml: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: MutatingAdmissionPolicy
    metadata:
      name: created-by
    spec:
      matchConstraints:
        resourceRules:
        - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}
      reinvocationPolicy: Never
      mutations:
      - patchType: ApplyConfiguration
        applyConfiguration:
          expression: >
            Object{metadata: Object.metadata{annotations: {"created-by": request.userInfo.username}}}
    ---
    apiVersion: admissionregistration.k8s.io/v1
    kind: MutatingAdmissionPolicyBinding
    metadata:
      name: created-by
    spec:
      policyName: created-by
  webhook.yaml: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata:
      name: scanner
      annotations:
        orrery.dev/webhook-rules: |
          scanner.example.com:
            validations:
            - expression: object.spec.containers.all(c, c.image != 'nginx:1.14')
              message: The image has known vulnerabilities.
    webhooks:
    - name: scanner.example.com
      rules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
      namespaceSelector:
        matchLabels: {env: prod}
      clientConfig:
        service: {namespace: security, name: scanner}
      failurePolicy: Fail
      admissionReviewVersions: [v1]
      sideEffects: None
glossary:
  CEL: The Common Expression Language, which the API server evaluates to check or change objects.
  ValidatingAdmissionPolicy: A set of CEL expressions that an API request has to satisfy.
  binding: The object that turns an admission policy on, and says where it applies.
  MutatingAdmissionPolicy: A set of CEL expressions that change an object before it's validated and stored.
  admission webhook: An HTTPS server that the API server asks to approve or change a request.
view: {diagram: cluster}
steps:
- name: validate
  text: |
    # Reject a Deployment with one replica

    RBAC decides who can create a Deployment, but not what's in it. For that, write a **ValidatingAdmissionPolicy**.
    Its rules are in **CEL**, the Common Expression Language:

    ```yaml
    kind: ValidatingAdmissionPolicy
    metadata:
      name: deployment-rules
    spec:
      matchConstraints:  # (1)
        resourceRules:
        - apiGroups: [apps]
          apiVersions: [v1]
          operations: [CREATE, UPDATE]
          resources: [deployments]
      validations:
      - expression: object.spec.replicas >= 2  # (2)
        message: Run at least two replicas.
    ```

    1. The requests to check.
    2. `object` is the incoming object. The expression must be true.

    A policy does nothing without a **binding**. The one in `policy.yaml` denies violations in namespaces labeled `env=prod`,
    such as `shop`. Apply both, and try two Deployments:

    - `kubectl apply -f policy.yaml`{run}
    - `kubectl create deployment web -n shop --image=nginx:1.27`{run}
    - `kubectl create deployment web -n shop --image=nginx:1.27 --replicas=2`{run}
  predict: {ask: "Which component will evaluate the policy?", pick: part, answer: kube-apiserver}
  checks:
  - script: kubectl create deployment test -n shop --image=nginx:1.27 --dry-run=server 2>&1 | grep -q 'denied request'
    text: A Deployment with one replica is rejected in shop
    why: The API server accepts it.
  - script: kubectl create deployment test -n shop --image=nginx:1.27 --replicas=2 --dry-run=server
    keep: true
    text: A Deployment with two replicas is accepted
    why: The policy rejects too much.
  hints:
  - {after: 90s, text: "Apply `policy.yaml`. It contains the policy and its binding."}
  solution: [kubectl apply -f policy.yaml]
  wrong:
  - {run: "sed 's/object.spec.replicas >= 2/object.spec.replicas < 0/' policy.yaml | kubectl apply -f -", rejected: true}
  quiz:
    ask: A Deployment with one replica existed before the policy. What happens to it?
    options: [It's scaled up to two replicas right away., It's deleted as a violation of the policy., It keeps running with one replica.]
    answer: 2
    explain:
    - A validating policy accepts or rejects a request, and never changes an object.
    - Admission checks requests. It doesn't look at objects that are already stored.
    - Admission doesn't affect stored objects. The policy matches updates too, so the next change has to satisfy it.
- name: write
  view: {diagram: inside-apiserver}
  text: |
    # Your turn: ban the latest tag

    Add a validation to `policy.yaml` that rejects a Deployment if any of its containers has an image that ends with `:latest`.

    An expression follows the same field path as the manifest. You need these parts of CEL:

    - `NAME.endsWith('text')` tests the end of a string.
    - `LIST.all(x, CONDITION)` is true if the condition holds for every item `x`.
    - `!` negates a condition.

    Edit the file with `nano policy.yaml`{run}, apply it, and test it:

    - `kubectl create deployment test -n shop --image=nginx:latest --replicas=2 --dry-run=server`{run}
  checks:
  - script: |
      for images in nginx:latest redis:7,httpd:latest; do
        kubectl create deployment test -n shop --image=$images --replicas=2 --dry-run=server 2>&1 | grep -q 'denied request' || exit 1
      done
    text: The latest tag is rejected in any container
    why: A Deployment with such an image is accepted.
  - script: kubectl create deployment test -n shop --image=nginx:1.27 --replicas=2 --dry-run=server
    keep: true
    text: Other tags are accepted
    why: A Deployment with nginx:1.27 is rejected.
  - script: kubectl create deployment test -n shop --image=nginx:1.27 --dry-run=server 2>&1 | grep -q 'denied request'
    keep: true
    text: A single replica is still rejected
    why: Keep the first validation.
  hints:
  - when: {script: "kubectl get validatingadmissionpolicy deployment-rules -o yaml | grep -qF 'containers[0]'"}
    text: That checks only the first container. Use `all` to check every one.
  - when: {script: "kubectl get validatingadmissionpolicy deployment-rules -o yaml | grep -qF object.spec.containers"}
    text: A Deployment has no `spec.containers`, so the expression fails and rejects every request. Where is its Pod spec?
  - {after: 120s, text: "The containers are in `object.spec.template.spec.containers`. The expression must be true for a Deployment that's allowed."}
  solution:
  - apply: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata:
        name: deployment-rules
      spec:
        matchConstraints:
          resourceRules:
          - {apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments]}
        validations:
        - expression: object.spec.replicas >= 2
          message: Run at least two replicas.
        - expression: object.spec.template.spec.containers.all(c, !c.image.endsWith(':latest'))
          message: Don't use the latest tag.
  alternatives:
  - ["sed \"s/>= 2/>= 2 \\&\\& !object.spec.template.spec.containers.exists(c, c.image.matches(':latest'))/\" policy.yaml | kubectl apply -f -"]
  wrong:
  - run: "sed \"s/>= 2/>= 2 \\&\\& !object.spec.template.spec.containers[0].image.endsWith(':latest')/\" policy.yaml | kubectl apply -f -"
    hint: That checks only
  - run: "sed \"s/>= 2/>= 2 \\&\\& object.spec.containers.all(c, !c.image.endsWith(':latest'))/\" policy.yaml | kubectl apply -f -"
    hint: A Deployment has no
- name: mutate
  view: {diagram: inside-apiserver}
  text: |
    # Change an object on its way in

    A **MutatingAdmissionPolicy** changes objects instead of rejecting them. This one records who created each ConfigMap:

    ```yaml
    kind: MutatingAdmissionPolicy
    spec:
      mutations:
      - patchType: ApplyConfiguration  # (1)
        applyConfiguration:
          expression: >
            Object{metadata: Object.metadata{annotations: {"created-by": request.userInfo.username}}}
    ```

    1. The expression builds a partial object, which is merged into the incoming one.

    - `kubectl apply -f owner.yaml`{run}
    - `kubectl create configmap settings -n shop -o yaml`{run}

    As the diagram shows, all mutations run before all validations, so a validating policy sees the final object.
  checks:
  - script: kubectl get configmap settings -n shop -o yaml | grep -q created-by
    text: The ConfigMap settings has the annotation
    why: The ConfigMap is missing, or was created before the policy.
  hints:
  - {after: 90s, text: "The policy matches only `CREATE`. If the ConfigMap came first, delete it and create it again."}
  solution: [kubectl apply -f owner.yaml, kubectl create configmap settings -n shop]
- name: webhook
  view: {diagram: inside-apiserver}
  text: |
    # Ask a webhook

    CEL can't query a vulnerability database. For such checks, the API server calls an **admission webhook**:

    ```yaml
    kind: ValidatingWebhookConfiguration
    webhooks:
    - name: scanner.example.com
      clientConfig:
        service: {namespace: security, name: scanner}  # (1)
      failurePolicy: Fail  # (2)
    ```

    1. The Service that receives each matching request.
    2. If the call fails, the request is rejected. With `Ignore`, it's accepted unchecked.

    The simulator makes the call but doesn't run the scanner's code, so an annotation in `webhook.yaml` describes its verdicts.

    - `kubectl apply -f webhook.yaml`{run}
    - `kubectl run old -n shop --image=nginx:1.14`{run}

    Now scale the `scanner` Deployment in the `security` namespace to zero, and try a harmless image:

    - `kubectl run new -n shop --image=nginx:1.27`{run}
  checks:
  - script: kubectl run test -n shop --image=nginx:1.27 --dry-run=server 2>&1 | grep -q 'failed calling webhook'
    text: New Pods in shop fail because the webhook is down
    why: The webhook isn't configured, or still responds.
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: scanner, namespace: security}, spec: {replicas: 0}}}
    after: 30s
    text: The scanner is down. If new Pods are still accepted, apply `webhook.yaml`, because nothing calls the scanner without it.
  - {after: 90s, text: "`kubectl scale` takes `--replicas` and a namespace."}
  solution: [kubectl apply -f webhook.yaml, kubectl scale deployment scanner -n security --replicas=0]
  alternatives:
  - [kubectl apply -f webhook.yaml, kubectl delete deployment scanner -n security]
  wrong:
  - {run: kubectl scale deployment scanner -n security --replicas=0, hint: The scanner is down}
  quiz:
    ask: Why can the scanner's own Pod still be created?
    options: [Controllers skip admission., The namespaceSelector leaves out its namespace., Webhooks never apply to their own Pods.]
    answer: 1
    explain:
    - The ReplicaSet controller's requests pass through admission like yours.
    - Only namespaces labeled env=prod are checked. Otherwise, the webhook would block its own recovery.
    - The API server makes no such exception. You have to exclude them.
next: |
  # Recap

  - A **ValidatingAdmissionPolicy** rejects requests with **CEL** expressions, and needs a **binding**.
  - A **MutatingAdmissionPolicy** changes objects before they're validated.
  - An **admission webhook** can run any code, but with `failurePolicy: Fail`, its outage blocks every request that it matches.

  In the Kubernetes documentation:

  - [Validating Admission Policy](https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/)
  - [Dynamic Admission Control](https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/)
