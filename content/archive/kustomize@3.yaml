apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: kustomize
  title: "Kustomize: one base, many environments"
  minutes: 20
  concepts: [Kustomize, Base, Overlay, ConfigMap generator, Patch]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 50
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: dev
  ---
  apiVersion: v1
  kind: Namespace
  metadata:
    name: staging
  ---
  apiVersion: v1
  kind: Namespace
  metadata:
    name: prod
files:
  base/kustomization.yaml: |
    apiVersion: kustomize.config.k8s.io/v1beta1
    kind: Kustomization
    resources:
    - deployment.yaml
    - service.yaml
    configMapGenerator:
    - name: web-config
      literals:
      - GREETING=hello
      - LOG_LEVEL=info
  base/deployment.yaml: |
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
          - name: server
            image: nginx:1.26
            envFrom:
            - configMapRef: {name: web-config}
  base/service.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector: {app: web}
      ports:
      - port: 80
  dev/kustomization.yaml: |
    apiVersion: kustomize.config.k8s.io/v1beta1
    kind: Kustomization
    resources:
    - ../base
    namespace: dev
    replicas:
    - {name: web, count: 2}
    images:
    - {name: nginx, newTag: "1.28"}
    configMapGenerator:
    - name: web-config
      behavior: merge
      literals:
      - LOG_LEVEL=debug
  prod/kustomization.yaml: |
    apiVersion: kustomize.config.k8s.io/v1beta1
    kind: Kustomization
    resources: []
  prod/resources.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      template:
        spec:
          containers:
          - name: server
            resources: {}
  staging/kustomization.yaml: |
    apiVersion: kustomize.config.k8s.io/v1beta1
    kind: Kustomization
    resources:
    - ../base
    namespace: staging
    images:
    - {name: server, newTag: "1.27"}
glossary:
  Kustomize: A tool built into kubectl that builds manifests by transforming plain YAML files.
  base: A directory with a kustomization.yaml that other kustomizations build on.
  overlay: A kustomization that includes a base and changes it for one environment.
  generator: A kustomization entry that creates a ConfigMap or Secret, by default with a hash of its contents in the name.
  patch: A partial manifest, or a list of operations, that modifies a matching object.
view: {diagram: namespace, focus: namespace/dev}
steps:
- name: base
  text: |
    # Build a base

    Your application runs in `dev`, `staging` and `prod`, with small differences. Three copies of its manifests would soon
    drift apart. **Kustomize**, which is built into kubectl, lets you keep one copy and describe only the differences.

    The shared manifests form a **base**. This is `base/kustomization.yaml`:

    ```yaml
    apiVersion: kustomize.config.k8s.io/v1beta1
    kind: Kustomization
    resources:  # (1)
    - deployment.yaml
    - service.yaml
    configMapGenerator:  # (2)
    - name: web-config
      literals:
      - GREETING=hello
      - LOG_LEVEL=info
    ```

    1. Ordinary manifests, with no template syntax.
    2. A **generator** creates a ConfigMap from literals or files.

    Build it. This prints YAML and doesn't touch the cluster:

    - `cat base/deployment.yaml`{run}
    - `kubectl kustomize base`{run}

    Compare the name under `configMapRef` in the file and in the output.
  checks:
  - ran: kubectl kustomize
    succeeded: true
    text: You built the base
    why: Run kubectl kustomize on the base directory.
  hints:
  - {after: 90s, text: "`kubectl kustomize` takes a directory, not a file."}
  solution: [kubectl kustomize base]
- name: overlay
  text: |
    # Apply an overlay

    An **overlay** includes a base and changes it. This is `dev/kustomization.yaml`:

    ```yaml
    apiVersion: kustomize.config.k8s.io/v1beta1
    kind: Kustomization
    resources:
    - ../base  # (1)
    namespace: dev  # (2)
    replicas:
    - {name: web, count: 2}
    images:  # (3)
    - {name: nginx, newTag: "1.28"}
    configMapGenerator:
    - name: web-config
      behavior: merge  # (4)
      literals:
      - LOG_LEVEL=debug
    ```

    1. A resource can be another kustomization's directory.
    2. Sets the namespace of every namespaced object.
    3. Changes the tag wherever the `nginx` image is used.
    4. Overrides one key of the base's ConfigMap, and keeps the others.

    Use `-k` instead of `-f` to build and apply in one step:

    - `kubectl apply -k dev`{run}
    - `kubectl get deployments,configmaps -n dev -o wide`{run}
    - `kubectl exec -n dev deploy/web -- printenv GREETING LOG_LEVEL`{run}
  predict: {ask: "The base sets no namespace. Where will the Pods run?", pick: namespace, answer: dev}
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: dev}, status: {readyReplicas: 2, updatedReplicas: 2, replicas: 2}}
    text: Two web Pods are ready in dev
    why: "Ready Pods: {readyReplicas} of 2."
  hints:
  - {after: 90s, text: "Use `-k`. With `-f`, kubectl would treat `kustomization.yaml` as an object for the API server."}
  solution: [kubectl apply -k dev]
- name: generator
  text: |
    # Change the configuration

    Normally, changing a ConfigMap doesn't restart the Pods that use it. See what happens with a generated one.

    Set `LOG_LEVEL` to `trace` with `nano dev/kustomization.yaml`{run}. Preview the change, and then apply it:

    - `kubectl diff -k dev`{run}
    - `kubectl apply -k dev`{run}
    - `kubectl get pods,configmaps -n dev`{run}
  checks:
  - script: "kubectl exec -n dev deploy/web -- printenv LOG_LEVEL | grep -q trace"
    text: The dev Pods have LOG_LEVEL=trace
    why: The running container has another value.
  - script: "kubectl kustomize ~/dev | grep -q 'LOG_LEVEL: trace'"
    text: The dev overlay sets that value
    why: Change dev/kustomization.yaml.
  hints:
  - when: {script: "grep -q trace base/kustomization.yaml"}
    text: "You changed the base, but the overlay overrides that key. Undo that, and change the overlay."
  - {after: 90s, text: "Change the last line of `dev/kustomization.yaml`, then apply the directory again."}
  solution:
  - sed -i s/debug/trace/ dev/kustomization.yaml
  - kubectl apply -k dev
  alternatives:
  - [sed -i s/debug/trace/ dev/kustomization.yaml, "kubectl kustomize dev | kubectl apply -f -"]
  wrong:
  - {run: "sed -i s/info/trace/ base/kustomization.yaml; kubectl apply -k dev", hint: You changed the base}
  - {run: kubectl set env -n dev deployment/web LOG_LEVEL=trace, rejected: true}
  quiz:
    ask: Why were the Pods replaced?
    options:
    - kubectl apply -k always restarts every Deployment.
    - The Pod template now refers to a different ConfigMap.
    - The kubelet noticed that the ConfigMap changed.
    answer: 1
    explain:
    - Applying unchanged output changes nothing.
    - New contents give the ConfigMap a new hash suffix, and a changed template triggers a rollout.
    - The old ConfigMap is unchanged, and stays until you delete it.
- name: write
  text: |
    # Your turn: write the prod overlay

    Complete the overlay with `nano prod/kustomization.yaml`{run}, without changing the base. Apply it with
    `kubectl apply -k`, because the editor's **Apply** button takes only plain manifests. Production needs:

    - the `prod` namespace
    - three replicas of `nginx:1.27`
    - `GREETING=welcome`, while `LOG_LEVEL` stays as the base sets it
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: prod}
      spec: {template: {spec: {containers: [{image: "nginx:1.27"}]}}}
      status: {readyReplicas: 3, updatedReplicas: 3, replicas: 3}
    text: Three nginx:1.27 Pods are ready in prod
    why: "Updated Pods: {updatedReplicas} of 3."
  - script: "kubectl exec -n prod deploy/web -- sh -c 'test $GREETING-$LOG_LEVEL = welcome-info'"
    text: They have GREETING=welcome and LOG_LEVEL=info
    why: At least one value is missing or different.
  - script: "kubectl kustomize prod | grep -q 'replicas: 3' && kubectl kustomize base | grep -q 'replicas: 1'"
    text: The overlay sets the replicas, and the base doesn't change
    why: The overlay must build three replicas, and the base one.
  - script: kubectl kustomize ~/base | grep -q nginx:1.26 && ! kubectl kustomize ~/base | grep -q welcome
    keep: true
    text: The base keeps its image and greeting
    why: Set them in the overlay instead.
  hints:
  - when: {expect: {apiVersion: v1, kind: ConfigMap, metadata: {namespace: prod}, data: {GREETING: welcome, LOG_LEVEL: debug}}}
    text: "Production has the debug log level from `dev`. List only the key that you want to override."
  - {after: 90s, text: "Which values in `dev/kustomization.yaml` would you change? Preview your result with `kubectl kustomize prod`{run}"}
  - {after: 180s, text: "You need `resources`, `namespace`, `replicas`, `images` and `configMapGenerator`. Quote the tag so that YAML reads it as a string."}
  solution:
  - |-
    cat > prod/kustomization.yaml <<EOF
    apiVersion: kustomize.config.k8s.io/v1beta1
    kind: Kustomization
    resources:
    - ../base
    namespace: prod
    replicas:
    - {name: web, count: 3}
    images:
    - {name: nginx, newTag: "1.27"}
    configMapGenerator:
    - name: web-config
      behavior: merge
      literals:
      - GREETING=welcome
    EOF
  - kubectl apply -k prod
  alternatives:
  - - "sed 's/dev/prod/; s/count: 2/count: 3/; s/1.28/1.27/; s/merge/replace/; s/- LOG_LEVEL=.*/- LOG_LEVEL=info\\n  - GREETING=welcome/' dev/kustomization.yaml > prod/kustomization.yaml"
    - kubectl kustomize prod | kubectl apply -f -
  wrong:
  - {run: "sed 's/dev/prod/; s/- LOG_LEVEL=.*/- LOG_LEVEL=debug\\n  - GREETING=welcome/' dev/kustomization.yaml > prod/kustomization.yaml; kubectl apply -k prod", hint: Production has}
- name: patch
  text: |
    # Your turn: patch any field

    For changes that have no dedicated field, use a **patch**. A strategic merge patch is a partial manifest, like this
    skeleton in `prod/resources.yaml`:

    ```yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web  # (1)
    spec:
      template:
        spec:
          containers:
          - name: server  # (2)
            resources: {}
    ```

    1. The kind and name select the object to modify.
    2. Containers are merged by name, so their other fields are kept.

    An overlay lists its patch files like this:

    ```
    patches:
    - path: FILE
    ```

    Give the production container a CPU request of `250m` and a memory limit of `128Mi`, and apply the overlay. The other
    environments must not change.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {namespace: prod}, spec: {containers: [{name: server, resources: {requests: {cpu: 250m}, limits: {memory: 128Mi}}}]}, status: {phase: Running}}
    atLeast: 3
    text: The prod Pods have the request and the limit
    why: "Matching Pods: {count} of 3."
  - script: "kubectl kustomize prod | grep -q 128Mi && ! kubectl kustomize dev | grep -q 128Mi"
    text: The values come from the prod overlay only
    why: The prod overlay must build them, and the dev overlay must not.
  hints:
  - when: {script: "kubectl get deployment web -n prod -o yaml | grep -q 128Mi && ! kubectl kustomize prod | grep -q 128Mi"}
    text: "The live object has the limit, but the overlay doesn't, so your files no longer describe production."
  - {after: 120s, text: "Fill in `requests` and `limits` with `nano prod/resources.yaml`{run}, then list that file under `patches`, not `resources`."}
  solution:
  - |-
    sed -i 's/resources: {}/resources: {requests: {cpu: 250m}, limits: {memory: 128Mi}}/' prod/resources.yaml
  - |-
    cat >> prod/kustomization.yaml <<EOF
    patches:
    - path: resources.yaml
    EOF
  - kubectl apply -k prod
  alternatives:
  - - |-
      cat >> prod/kustomization.yaml <<EOF
      patches:
      - target: {kind: Deployment}
        patch: '[{"op":"add","path":"/spec/template/spec/containers/0/resources","value":{"requests":{"cpu":"250m"},"limits":{"memory":"128Mi"}}}]'
      EOF
    - kubectl apply -k prod
  wrong:
  - {run: kubectl set resources deployment web -n prod --requests=cpu=250m --limits=memory=128Mi, hint: The live object}
- name: diagnose
  hideDiagnosis: true
  text: |
    # Diagnose an overlay that has no effect

    Staging is supposed to run `nginx:1.27`. Its overlay applies without an error, but look at the IMAGES column:

    - `kubectl apply -k staging`{run}
    - `kubectl get deployments -n staging -o wide`{run}

    Fix the overlay, and apply it again. Don't change the base.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {namespace: staging}, spec: {containers: [{image: "nginx:1.27"}]}, status: {phase: Running}}
    text: Staging runs nginx:1.27
    why: No Pod in staging runs that image.
  - script: "kubectl kustomize staging | grep -q nginx:1.27 && kubectl kustomize base | grep -q nginx:1.26"
    text: The staging overlay sets the tag
    why: The overlay must build nginx:1.27, and the base nginx:1.26.
  hints:
  - when: {script: "grep -q nginx:1.27 base/deployment.yaml"}
    text: "Changing the base affects every environment that doesn't override it. Set it back to `nginx:1.26`."
  - {after: 90s, text: "How does this overlay differ from the one that works? `diff dev/kustomization.yaml staging/kustomization.yaml`{run}"}
  - {after: 180s, text: "Under `images`, `name` is the name of the image, not of the container."}
  solution:
  - "sed -i 's/name: server/name: nginx/' staging/kustomization.yaml"
  - kubectl apply -k staging
  alternatives:
  - ["sed -i 's/name: server/name: nginx, newName: nginx/' staging/kustomization.yaml", kubectl kustomize staging | kubectl apply -f -]
  wrong:
  - {run: "sed -i s/1.26/1.27/ base/deployment.yaml; kubectl apply -k staging", hint: Changing the base}
  quiz:
    ask: You remove service.yaml from the base and apply the overlay again. What happens to the Service?
    options: [kubectl deletes it., It stays in the cluster., The garbage collector deletes it.]
    answer: 1
    explain:
    - Without pruning, apply only creates and updates the objects that it's given.
    - Kustomize only builds YAML, and keeps no record of earlier builds.
    - The Service has no owner, so the garbage collector ignores it.
next: |
  # Recap

  - A **base** holds the shared manifests, and each **overlay** holds one environment's differences.
  - `namespace`, `replicas` and `images` cover common changes. A **patch** covers the rest.
  - A **generator** adds a hash to a ConfigMap's name, so a configuration change triggers a rollout.
  - Review `kubectl kustomize` or `kubectl diff -k` before you run `kubectl apply -k`. An `images` entry that matches nothing isn't an error.

  In the documentation:

  - [Declarative Management of Kubernetes Objects Using Kustomize](https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/)
  - [The kustomization file reference](https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/)
