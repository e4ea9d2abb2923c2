apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: custom-resources
  title: Custom resources and API versions
  minutes: 20
  concepts: [CustomResourceDefinition, Custom resource, Operator, Schema validation, API deprecation]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 51
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: orders
  spec:
    replicas: 1
    selector:
      matchLabels: {app: orders}
    template:
      metadata:
        labels: {app: orders}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: orders
          image: redis:7
files:
  backup-crd.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: backups.shop.example.com
    spec:
      group: shop.example.com
      scope: Namespaced
      names: {kind: Backup, plural: backups, singular: backup}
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
                required: [database]
                properties:
                  database: {type: string}
                  keepDays: {type: integer, minimum: 1, maximum: 90, default: 7}
  nightly.yaml: |
    apiVersion: shop.example.com/v1
    kind: Backup
    metadata:
      name: nightly
    spec:
      database: orders
  archive.yaml: |
    apiVersion: shop.example.com/v1
    kind: Backup
    metadata:
      name: archive
    spec:
      db: orders
      keepDays: 365
  legacy.yaml: |
    apiVersion: batch/v1beta1
    kind: CronJob
    metadata:
      name: cleanup
    spec:
      schedule: "0 3 * * *"
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: cleanup
                image: busybox:1.36
                command: [echo, done]
glossary:
  CustomResourceDefinition: An object that adds a new resource type to the Kubernetes API.
  custom resource: An object of a type that was added to the API, usually by a CustomResourceDefinition.
  operator: A controller that reconciles custom resources to manage an application.
  deprecated: Still served, but discouraged and possibly scheduled for removal.
view: {diagram: cluster}
steps:
- name: define
  text: |
    # Add a kind to the API

    Tools such as cert-manager and Argo CD let you manage certificates and releases with kubectl. They do that by adding
    their own kinds. This cluster has no Backup kind yet:

    - `kubectl get backups`{run}

    A **CustomResourceDefinition** (CRD) adds one, without restarting the API server:

    ```yaml
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: backups.shop.example.com  # (1)
    spec:
      group: shop.example.com
      scope: Namespaced  # (2)
      names: {kind: Backup, plural: backups, singular: backup}
      versions:
      - name: v1
        served: true  # (3)
        storage: true
        schema:
          openAPIV3Schema:  # (4)
            type: object
            properties:
              spec:
                type: object
                required: [database]
                properties:
                  database: {type: string}
                  keepDays: {type: integer, minimum: 1, maximum: 90, default: 7}
    ```

    1. The name must be `PLURAL.GROUP`.
    2. `Namespaced` or `Cluster`. The CRD itself is always cluster-scoped.
    3. Several versions can be served, but exactly one is used for storage.
    4. The API server validates objects against this schema, and fills in its defaults.

    - `kubectl apply -f backup-crd.yaml`{run}
    - `kubectl api-resources --api-group=shop.example.com`{run}
    - `kubectl explain backup.spec`{run}
  checks:
  - expect: {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: backups.shop.example.com}, status: {conditions: [{type: Established, status: "True"}]}}
    text: The Backup CRD is established
    why: The CRD doesn't exist yet.
  hints:
  - {after: 90s, text: "Apply `backup-crd.yaml`, then list the CRDs: `kubectl get crds`{run}"}
  solution: [kubectl apply -f backup-crd.yaml]
- name: create
  text: |
    # Create a custom resource

    A **custom resource** works like any other object, with labels, RBAC and `kubectl edit`:

    ```yaml
    apiVersion: shop.example.com/v1  # (1)
    kind: Backup
    metadata:
      name: nightly
    spec:
      database: orders  # (2)
    ```

    1. The CRD's group and version.
    2. The only required field.

    Create it, find the default that the API server added, and look for any sign of a backup:

    - `kubectl apply -f nightly.yaml`{run}
    - `kubectl get backup nightly -o yaml`{run}
    - `kubectl get jobs,pods`{run}

    A CRD only gives you storage and validation. The behavior comes from an **operator**: a controller, usually run as a
    Deployment, that watches these objects, acts on them and reports their `status`.

    No operator acts here. The simulator doesn't run their code, even if you install one, so that takes a real cluster.
  predict: {ask: "Which component stores the Backup object?", pick: part, answer: etcd}
  checks:
  - script: kubectl get backup nightly
    text: The nightly Backup exists
    why: The object hasn't been created.
  hints:
  - {after: 90s, text: "Apply `nightly.yaml`. You can also see it in storage: `etcdctl get /registry/shop.example.com --prefix --keys-only`{run}"}
  solution: [kubectl apply -f nightly.yaml]
  quiz:
    ask: On a real cluster, a custom resource is accepted, but nothing happens. What do you check first?
    options:
    - That its operator is up and running
    - That its CRD has been installed
    - That the scheduler has assigned it to a node
    answer: 0
    explain:
    - Only the operator acts on the object, so look at its Pods and logs.
    - Without the CRD, the object wouldn't have been accepted.
    - The scheduler only assigns Pods.
- name: validate
  hideDiagnosis: true
  text: |
    # Diagnose a rejected object

    A colleague wants to keep a backup of `orders` for as long as possible, but the API server rejects the manifest:

    - `kubectl apply -f archive.yaml`{run}

    Fix `archive.yaml` so that it's accepted, with the longest retention that the schema allows. Don't change the CRD.
  checks:
  - script: "kubectl get backup archive -o jsonpath='{.spec.database} {.spec.keepDays}' | grep -qx 'orders 90'"
    text: The archive Backup has the longest allowed retention
    why: The object is missing, or has another database or retention.
  - expect:
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: backups.shop.example.com}
      spec: {versions: [{schema: {openAPIV3Schema: {properties: {spec: {properties: {keepDays: {maximum: 90}}}}}}}]}
    keep: true
    text: The CRD's limit is unchanged
    why: Apply the original backup-crd.yaml again.
  hints:
  - when: {script: "kubectl get backup archive -o jsonpath='{.spec.keepDays}' | grep -qx '7'"}
    text: "Without `keepDays`, the object got the default of 7. What's the maximum?"
  - {after: 60s, text: "Which fields does a Backup have? `kubectl explain backup.spec`{run}"}
  - {after: 150s, text: "Rename `db`, and apply the file again. The next error gives the limit for `keepDays`."}
  solution:
  - apply: |
      apiVersion: shop.example.com/v1
      kind: Backup
      metadata:
        name: archive
      spec:
        database: orders
        keepDays: 90
  alternatives:
  - ["sed 's/nightly/archive/' nightly.yaml | kubectl apply -f -", "kubectl patch backup archive --type=merge -p '{\"spec\":{\"keepDays\":90}}'"]
  wrong:
  - {run: "sed 's/db:/database:/; /keepDays/d' archive.yaml | kubectl apply -f -", hint: Without `keepDays`}
- name: write
  text: |
    # Your turn: write a CRD

    Define a namespaced kind named Restore, with the plural `restores`, in `shop.example.com/v1`. Its `spec` has one required
    string field, `backup`.

    Then create a Restore named `test` whose `backup` is `nightly`.
  checks:
  - expect:
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: restores.shop.example.com}
      spec:
        scope: Namespaced
        versions:
        - {name: v1, schema: {openAPIV3Schema: {properties: {spec: {required: [backup], properties: {backup: {type: string}}}}}}}
        names: {kind: Restore}
    text: The Restore CRD requires the string spec.backup
    why: The CRD is missing, or has another scope or schema.
  - script: "kubectl get restores.shop.example.com test -o jsonpath='{.spec.backup}' | grep -qx 'nightly'"
    text: The test Restore refers to nightly
    why: The object is missing or has another value.
  hints:
  - when: {expect: {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: restores.shop.example.com}, spec: {versions: [{schema: {openAPIV3Schema: {properties: {spec: {required: [database]}}}}}]}}}
    text: "Your schema still requires `database`. Change both `required` and `properties`."
  - {after: 90s, text: "Which names in `backup-crd.yaml` have to change? Make a copy with `cp backup-crd.yaml restore-crd.yaml`{run}"}
  - {after: 180s, text: "Change `metadata.name`, the three `names` and the schema. Apply the CRD before the object."}
  solution:
  - apply: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: restores.shop.example.com
      spec:
        group: shop.example.com
        scope: Namespaced
        names: {kind: Restore, plural: restores, singular: restore}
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
                  required: [backup]
                  properties:
                    backup: {type: string}
  - kubectl wait --for=condition=Established crd/restores.shop.example.com
  - apply: |
      apiVersion: shop.example.com/v1
      kind: Restore
      metadata:
        name: test
      spec:
        backup: nightly
  alternatives:
  - - "sed 's/backup/restore/g; s/Backup/Restore/; s/database/backup/; /keepDays/d; s/singular: restore/shortNames: [rst]/' backup-crd.yaml | kubectl create -f -"
    - "echo '{apiVersion: shop.example.com/v1, kind: Restore, metadata: {name: test}, spec: {backup: nightly}}' | kubectl create -f -"
  wrong:
  - {run: "sed 's/backup/restore/g; s/Backup/Restore/' backup-crd.yaml | kubectl apply -f -", hint: Your schema still}
  accepted:
  - {change: change * spec.names.singular, reason: "The text gives the kind and the plural, but no singular."}
- name: versions
  hideDiagnosis: true
  text: |
    # Diagnose an old manifest

    APIs change, whether they're custom or built in. A **deprecated** API still works, but the API server sends a warning
    that names its replacement:

    - `kubectl get endpoints`{run}

    Deprecated beta versions are eventually removed. This manifest worked on an older cluster:

    - `kubectl apply -f legacy.yaml`{run}

    The error suggests installing a CRD, but CronJob is a built-in kind. Find the real cause, and create the CronJob.
  checks:
  - expect: {apiVersion: batch/v1, kind: CronJob, metadata: {name: cleanup}, spec: {schedule: "0 3 * * *"}}
    text: The cleanup CronJob exists
    why: The CronJob is missing or has another schedule.
  hints:
  - when: {ran: kubectl apply --validate=false}
    text: "Skipping validation doesn't help, because the API server has no endpoint for that version."
  - {after: 60s, text: "Which version does this cluster serve? `kubectl api-resources --api-group=batch`{run}"}
  - {after: 150s, text: "`batch/v1beta1` was removed in Kubernetes v1.25. For a CronJob, only `apiVersion` has to change."}
  solution:
  - apply: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: cleanup
      spec:
        schedule: "0 3 * * *"
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                - name: cleanup
                  image: busybox:1.36
                  command: [echo, done]
  alternatives:
  - ["kubectl create cronjob cleanup --image=busybox:1.36 --schedule='0 3 * * *' -- echo done"]
  wrong:
  - {run: kubectl apply -f legacy.yaml --validate=false, hint: Skipping validation}
  quiz:
    ask: A cluster upgrade removes a beta API version. What happens to the objects that were created with it?
    options:
    - They're deleted during the upgrade.
    - They remain, and you access them through the newer version.
    - They're unreadable until you apply them again.
    answer: 1
    explain:
    - Removing a version doesn't remove the objects.
    - Versions are views of the same object, so only the manifests and clients that use the old one break.
    - The API server converts objects between versions.
- name: delete
  text: |
    # Delete a CRD

    Uninstalling an operator often includes deleting its CRDs. See what that does to your two Backups. Delete the CRD,
    create it again, and list them:

    - `kubectl get backups`{run}
    - `kubectl delete -f backup-crd.yaml`{run}
    - `kubectl apply -f backup-crd.yaml`{run}
    - `kubectl get backups`{run}
  checks:
  - script: "test -z \"$(kubectl get backups -o name 2>/dev/null)\""
    text: The Backups are gone
    why: At least one Backup still exists.
  - expect: {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: backups.shop.example.com}}
    keep: true
    text: The Backup CRD exists
    why: Apply the CRD again.
  hints:
  - {after: 90s, text: "Run the commands in order, and compare the first list with the last."}
  solution: [kubectl delete -f backup-crd.yaml, kubectl apply -f backup-crd.yaml]
  quiz:
    ask: What does deleting a CRD do to its custom resources?
    options:
    - It hides them until the CRD is back.
    - It deletes them in every namespace.
    - It deletes those in the current namespace.
    answer: 1
    explain:
    - They're removed from etcd, and a new CRD starts out empty.
    - Anything that they own is garbage collected too, so be careful with CRDs in production.
    - A CRD is cluster-scoped, so your current namespace makes no difference.
next: |
  # Recap

  - A **CustomResourceDefinition** adds a kind to the API, with a schema for validation and defaults.
  - A **custom resource** is only data until an **operator** reconciles it.
  - Explore unfamiliar kinds with `kubectl get crds`, `kubectl api-resources` and `kubectl explain`.
  - "no matches for kind" means a missing CRD, a typo or a removed API version. Act on deprecation warnings before you upgrade.
  - Deleting a CRD deletes all of its objects.

  In the Kubernetes documentation:

  - [Extend the Kubernetes API with CustomResourceDefinitions](https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/)
  - [Operator pattern](https://kubernetes.io/docs/concepts/extend-kubernetes/operator/)
  - [Deprecated API Migration Guide](https://kubernetes.io/docs/reference/using-api/deprecation-guide/)
