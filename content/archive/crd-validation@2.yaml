apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: crd-validation
  title: Validate custom resources
  minutes: 15
  concepts: [CustomResourceDefinition, OpenAPI schema, Validation rule, Transition rule]
cluster: {nodes: 1, provider: none, addons: []}
seed: 62
files:
  crd.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: databases.example.com
    spec:
      group: example.com
      scope: Namespaced
      names: {kind: Database, plural: databases}
      versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                required: [engine, sizeGi]
                properties:
                  engine: {type: string, enum: [postgres, mysql]}
                  sizeGi: {type: integer, minimum: 1}
                  replicas: {type: integer, default: 1}
                  minAvailable: {type: integer, default: 1}
                x-kubernetes-validations:
                - rule: self.minAvailable <= self.replicas
                  message: minAvailable can't exceed replicas
                - rule: self.engine == oldSelf.engine
                  message: engine is immutable
  orders.yaml: |
    apiVersion: example.com/v1
    kind: Database
    metadata:
      name: orders
    spec:
      engine: postgress
      sizeGi: 20
      minAvailable: 2
glossary:
  schema: The part of a CustomResourceDefinition that lists the fields of a kind, with their types and limits.
  validation rule: A CEL expression in a schema that must be true for the value where it's declared.
  transition rule: A validation rule that compares the new value with the previous one, oldSelf.
view: {diagram: cluster}
steps:
- name: schema
  text: |
    # Catch mistakes at the API server

    The API server checks every custom resource against the **schema** in its CustomResourceDefinition. A **validation rule**
    adds what types and limits can't express, such as a relation between two fields:

    ```yaml
    spec:
      type: object
      required: [engine, sizeGi]
      properties:
        engine: {type: string, enum: [postgres, mysql]}  # (1)
        sizeGi: {type: integer, minimum: 1}
        replicas: {type: integer, default: 1}  # (2)
        minAvailable: {type: integer, default: 1}
      x-kubernetes-validations:
      - rule: self.minAvailable <= self.replicas  # (3)
        message: minAvailable can't exceed replicas
    ```

    1. Only these values are allowed.
    2. Defaults are filled in before validation.
    3. An expression in CEL, the Common Expression Language. `self` is the value where the rule is declared, here `spec`.

    Create the definition, and then try to create a Database:

    - `kubectl apply -f crd.yaml`{run}
    - `kubectl apply -f orders.yaml`{run}
  predict: {ask: "Which component will reject the invalid Database?", pick: part, answer: kube-apiserver}
  checks:
  - script: kubectl get crd databases.example.com
    text: The CustomResourceDefinition exists
    why: It hasn't been created.
  hints:
  - {after: 60s, text: "Apply `crd.yaml` first."}
  solution: [kubectl apply -f crd.yaml]
- name: fix
  text: |
    # Your turn: fix the resource

    Each error names a field and what's wrong with it. Edit the file with `nano orders.yaml`{run} and apply it until the
    API server accepts it. Keep `minAvailable: 2`.
  checks:
  - script: kubectl get database orders -o jsonpath='{.spec.minAvailable}' | grep -qx 2
    text: The Database orders exists with minAvailable 2
    why: It doesn't exist, or has another minAvailable.
  - expect:
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: databases.example.com}
      spec:
        versions:
        - schema:
            openAPIV3Schema: {properties: {spec: {x-kubernetes-validations: [{rule: self.minAvailable <= self.replicas}]}}}
    keep: true
    text: The CRD keeps its rule for minAvailable
    why: Fix the Database, not the CRD.
  hints:
  - when: {script: "kubectl get database orders -o jsonpath='{.spec.minAvailable}' | grep -qx 1"}
    text: That satisfies the rule, but two replicas must stay available. Change the other field.
  - {after: 90s, text: "There are two mistakes. Rules run only after the `enum` error is fixed. What's the default of `replicas`?"}
  solution:
  - apply: |
      apiVersion: example.com/v1
      kind: Database
      metadata:
        name: orders
      spec: {engine: postgres, sizeGi: 20, replicas: 3, minAvailable: 2}
  alternatives:
  - ["{ sed s/postgress/postgres/ orders.yaml; echo '  replicas: 2'; } | kubectl apply -f -"]
  wrong:
  - {run: "sed 's/postgress/postgres/; /minAvailable/d' orders.yaml | kubectl apply -f -", hint: That satisfies}
- name: transition
  text: |
    # Your turn: a size that can't shrink

    The second rule in `crd.yaml` is a **transition rule**. It uses `oldSelf`, so it runs only on updates:

    ```yaml
    - rule: self.engine == oldSelf.engine
      message: engine is immutable
    ```

    A database's volume can grow, but not shrink. Add a rule for `sizeGi` with `nano crd.yaml`{run}, and apply the file.
    Then test it by changing `sizeGi` in `orders.yaml`.
  checks:
  - script: |
      kubectl patch database orders --type=merge -p '{"spec":{"sizeGi":1}}' --dry-run=server 2>&1 | grep -q 'is invalid'
    text: A smaller size is rejected
    why: The API server accepts it.
  - script: |
      kubectl patch database orders --type=merge -p '{"spec":{"sizeGi":9000}}' --dry-run=server &&
        kubectl patch database orders --type=merge -p '{"spec":{"replicas":9}}' --dry-run=server
    keep: true
    text: A larger or unchanged size is accepted
    why: The API server rejects one of them.
  - expect:
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: databases.example.com}
      spec:
        versions:
        - schema:
            openAPIV3Schema:
              properties:
                spec:
                  required: [engine, sizeGi]
                  x-kubernetes-validations: [{rule: {$matches: oldSelf.engine}}, {rule: {$matches: minAvailable}}]
    keep: true
    text: The required fields and the existing rules remain
    why: Add your rule to the existing ones.
  hints:
  - when: {script: "kubectl get crd databases.example.com -o yaml | grep -q 'sizeGi > oldSelf'"}
    text: With `>`, every update has to grow the volume. Allow an unchanged size too.
  - {after: 120s, text: "Compare `self.sizeGi` with `oldSelf.sizeGi`."}
  solution:
  - apply: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: databases.example.com
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Database, plural: databases}
        versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  required: [engine, sizeGi]
                  properties:
                    engine: {type: string, enum: [postgres, mysql]}
                    sizeGi: {type: integer, minimum: 1}
                    replicas: {type: integer, default: 1}
                    minAvailable: {type: integer, default: 1}
                  x-kubernetes-validations:
                  - rule: self.minAvailable <= self.replicas
                    message: minAvailable can't exceed replicas
                  - rule: self.engine == oldSelf.engine
                    message: engine is immutable
                  - rule: self.sizeGi >= oldSelf.sizeGi
                    message: sizeGi can't shrink
  alternatives:
  - - apply: |
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata:
          name: databases.example.com
        spec:
          group: example.com
          scope: Namespaced
          names: {kind: Database, plural: databases}
          versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec:
                    type: object
                    required: [engine, sizeGi]
                    properties:
                      engine: {type: string, enum: [postgres, mysql]}
                      sizeGi: {type: integer, minimum: 1, x-kubernetes-validations: [{rule: self >= oldSelf}]}
                      replicas: {type: integer, default: 1}
                      minAvailable: {type: integer, default: 1}
                    x-kubernetes-validations:
                    - rule: self.minAvailable <= self.replicas
                      message: minAvailable can't exceed replicas
                    - rule: self.engine == oldSelf.engine
                      message: engine is immutable
  wrong:
  - run: "sed 's/self.engine == oldSelf.engine/self.sizeGi > oldSelf.sizeGi/' crd.yaml | kubectl apply -f -"
    hint: With `>`
  quiz:
    ask: You lower the maximum of sizeGi to 10, and orders has 20. Can you still change its replicas?
    options: ["No, it has to be fixed first.", "Yes, as long as sizeGi stays the same.", "Yes, and sizeGi is lowered to 10."]
    answer: 1
    explain:
    - That would make it risky to tighten any schema, so the API server is more lenient.
    - This is validation ratcheting. An invalid value is accepted in an update that doesn't change it.
    - Validation never changes a value.
next: |
  # Recap

  - A **schema** checks types, limits and required fields, and fills in defaults.
  - A **validation rule** checks anything else in CEL, with no webhook to run.
  - A **transition rule** compares `self` with `oldSelf`, for example to make a field immutable.

  In the Kubernetes documentation:

  - [Validation rules](https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-rules)
