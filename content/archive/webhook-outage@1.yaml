apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: webhook-outage
  title: "Since last night's maintenance, no Deployment gets new Pods. They aren't even Pending."
  minutes: 10
  concepts: [Admission webhook]
opens: 45s
view: {diagram: cluster}
variants:
  app: [shop, checkout, catalog]
  hook: [image-policy, pod-guard]
cluster: {nodes: 2, provider: none, addons: []}
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: security
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {hook}
    namespace: security
  spec:
    selector:
      matchLabels: {app: {hook}}
    template:
      metadata:
        labels: {app: {hook}}
      spec:
        terminationGracePeriodSeconds: 1
        containers:
        - name: server
          image: example.com/security/{hook}:1.4
          ports: [{containerPort: 8443}]
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {hook}
    namespace: security
  spec:
    selector: {app: {hook}}
    ports: [{port: 443, targetPort: 8443}]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        containers:
        - name: web
          image: nginx:1.27
timeline:
- at: 25s
  apply: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata:
      name: {hook}
      annotations:
        orrery.dev/webhook-rules: |
          {hook}.example.com:
            validations:
            - expression: object.spec.containers.all(c, !c.image.endsWith(':latest'))
              message: Pin the image to a version.
    webhooks:
    - name: {hook}.example.com
      rules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
      clientConfig:
        service: {namespace: security, name: {hook}}
      failurePolicy: Fail
      admissionReviewVersions: [v1]
      sideEffects: None
- {at: 28s, run: "kubectl scale deployment {hook} -n security --replicas=0"}
- {at: 38s, run: "kubectl scale deployment {hook} -n security --replicas=1"}
- {at: 40s, run: "kubectl scale deployment {app} --replicas=3"}
symptom:
- script: kubectl get events --field-selector reason=FailedCreate | grep -q 'failed calling webhook'
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The Deployment `{app}` should have three Pods. Get them running, and make sure that the same outage can't happen again.
    The security team requires that images in the `default` namespace are always checked.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{app}"}, status: {readyReplicas: 3}}
    text: "Three {app} Pods are ready"
    why: "Ready Pods: {readyReplicas} of 3."
  - script: |
      kubectl run test --image=nginx:latest --dry-run=server 2>&1 | grep -q 'denied the request' &&
        kubectl get validatingwebhookconfiguration {hook} -o jsonpath='{.webhooks[0].failurePolicy}' | grep -q Fail
    text: Images in the default namespace are always checked
    why: A Pod can be created without a check, or the check doesn't work.
  - script: |
      kubectl run test -n security --image=nginx:latest --labels=app={hook} --dry-run=server
    text: The outage can't repeat
    why: The Pods that do the check still depend on it.
  hints:
  - {after: 60s, text: "Which controller creates the Pods, and what does it report? `kubectl get events`{run}"}
  - {after: 120s, text: "The webhook's Service has no endpoints. Why not? `kubectl describe replicaset -n security --show-events`{run}"}
  - {after: 180s, text: "The webhook has to approve its own Pod. Exclude its namespace with a `namespaceSelector`: `kubectl edit validatingwebhookconfiguration {hook}`{run}. Controllers retry with a growing delay, so give them time."}
  - when: {script: "kubectl get validatingwebhookconfiguration {hook} -o yaml | grep -q 'failurePolicy: Ignore'"}
    text: "`Ignore` ends the outage, but lets unchecked images in whenever the webhook is down."
  solution:
  - |
    kubectl get validatingwebhookconfiguration {hook} -o yaml | sed 's|namespaceSelector: {}|namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [security]}]}|' | kubectl replace -f -
  alternatives:
  - - |
      kubectl get validatingwebhookconfiguration {hook} -o yaml | sed 's|namespaceSelector: {}|namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}|' | kubectl replace -f -
  wrong:
  - run: "kubectl get validatingwebhookconfiguration {hook} -o yaml | sed 's/failurePolicy: Fail/failurePolicy: Ignore/' | kubectl replace -f -"
    hint: "`Ignore` ends"
next: |
  **Cause:** the webhook `{hook}` had to approve every new Pod, including its own. Once its only Pod was gone, the API server
  couldn't call it, and `failurePolicy: Fail` rejected every Pod, so it could never come back.

  **How to find it:** a Deployment without Pods has FailedCreate events on its ReplicaSet, and they name the webhook.

  Read more: [Admission Webhook Good Practices](https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/)
