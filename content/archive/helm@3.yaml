apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: helm
  title: "Helm: install, upgrade and roll back a chart"
  minutes: 20
  concepts: [Helm, Chart, Release, Values, Revision, Template]
cluster: {nodes: 2, provider: none, addons: [dns, ingress, storage]}
seed: 61
files:
  cafe-values.yaml: |
    greeting: Welcome aboard
    web:
      replicas: 3
  menu/Chart.yaml: |
    apiVersion: v2
    name: menu
    version: 0.1.0
    appVersion: "1.28"
  menu/values.yaml: |
    replicas: 1
    image:
      repository: nginx
  menu/templates/deployment.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: {{ .Release.Name }}
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: {{ .Release.Name }}
      template:
        metadata:
          labels:
            app: {{ .Release.Name }}
        spec:
          containers:
          - name: web
            image: {{ .Values.image.repository }}:{{ .Chart.AppVersion }}
view: {diagram: deployment, focus: deployment/cafe}
glossary:
  Helm: The package manager for Kubernetes. It renders a chart and applies the resulting objects.
  chart: A package of templates for an application's manifests, with default values.
  repository: A web server that publishes versions of charts.
  release: One installation of a chart in a namespace, under a name that you choose.
  values: The settings that a chart's templates turn into manifests.
  revision: A numbered record of one install, upgrade or rollback of a release.
  template: A manifest with placeholders that Helm fills in from the values.
steps:
- name: install
  text: |
    # Install a chart

    An application is often a dozen manifests that differ a little in every environment. **Helm** packages them as a
    **chart**, which you install with one command.

    Charts are published in a **repository**. Add the simulator's built-in one, and search it:

    - `helm repo add orrery https://charts.orrery.example`{run}
    - `helm search repo orrery --versions`{run}

    A chart has its own version, separate from that of the application. Install version 1.0.0 of `orbit-cafe`. Each
    installation is a **release** with a name, here `cafe`:

    - `helm install cafe orrery/orbit-cafe --version 1.0.0`{run}
    - `helm list`{run}
    - `helm status cafe`{run}
  predict: {ask: "The command names no namespace. Where will the Pods run?", pick: namespace, answer: default}
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cafe}, status: {readyReplicas: 2}}
    text: Two cafe Pods are ready
    why: "Ready Pods: {readyReplicas} of 2."
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cafe}
      spec: {template: {spec: {containers: [{image: "orbit-cafe/web:1.0"}]}}}
    text: The release has version 1.0.0 of the chart
    why: Pass --version 1.0.0. If you installed another version, run helm uninstall cafe first.
  hints:
  - {after: 60s, text: "Add the repository first. Helm needs it to find `orrery/orbit-cafe`."}
  solution:
  - helm repo add orrery https://charts.orrery.example
  - helm install cafe orrery/orbit-cafe --version 1.0.0
- name: values
  text: |
    # Change its values

    You configure a chart with **values**. See which ones this chart has, and their defaults:

    - `helm show values orrery/orbit-cafe`{run}

    Put the ones that you want to change in a file. This is `cafe-values.yaml`:

    ```yaml
    greeting: Welcome aboard
    web:
      replicas: 3  # (1)
    ```

    1. Maps are merged, so the other values under `web` keep their defaults.

    Upgrade the release with that file. `--set` overrides a single value, and wins over `-f`:

    - `helm upgrade cafe orrery/orbit-cafe --version 1.0.0 -f cafe-values.yaml --set theme=mint`{run}
    - `helm get values cafe`{run}

    To see the result, open `cafe.example` in the **Browser** tab.
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: cafe}, data: {GREETING: Welcome aboard, THEME: mint}}
    text: The ConfigMap has the new greeting and theme
    why: The release doesn't have both values yet.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: cafe}, status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}}
    text: Three cafe Pods are ready
    why: "Ready Pods: {readyReplicas} of 3."
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cafe}
      spec: {template: {spec: {containers: [{image: "orbit-cafe/web:1.0"}]}}}
    keep: true
    text: The release still has version 1.0.0 of the chart
    why: Without --version, Helm upgrades to the latest chart.
  hints:
  - {after: 60s, text: "Use `helm upgrade`. `helm install` rejects a name that is already in use."}
  solution: [helm upgrade cafe orrery/orbit-cafe --version 1.0.0 -f cafe-values.yaml --set theme=mint]
- name: upgrade
  text: |
    # Your turn: upgrade the chart

    Upgrade the `cafe` release to version 2.0.0 of the chart, and change its theme to `night`. It must keep its greeting
    and its three replicas.

    Be careful: when you pass any values to `helm upgrade`, they replace all those that you passed before. You can
    preview an upgrade by adding `--dry-run=client`.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cafe}
      spec: {template: {spec: {containers: [{image: "orbit-cafe/web:2.0"}]}}}
      status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}
    text: Three Pods run orbit-cafe/web:2.0
    why: "Up-to-date Pods: {updatedReplicas} of 3."
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: cafe}, data: {GREETING: Welcome aboard, THEME: night}}
    text: The theme is night, and the greeting is unchanged
    why: The ConfigMap doesn't have both values.
  - script: helm list | grep -q orbit-cafe-2.0.0
    text: The release has version 2.0.0 of the chart
    why: helm list shows another version.
  hints:
  - when: {expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: cafe}, data: {GREETING: ""}}}
    text: "The greeting is back at its default. See what the release has now: `helm get values cafe`{run}"
  - {after: 120s, text: "Start from the command in the previous step. Pass the values file again, along with the new version and theme."}
  solution: [helm upgrade cafe orrery/orbit-cafe --version 2.0.0 -f cafe-values.yaml --set theme=night]
  alternatives:
  - [helm upgrade cafe orrery/orbit-cafe --version 2.0.0 --reuse-values --set theme=night]
  wrong:
  - {run: helm upgrade cafe orrery/orbit-cafe --version 2.0.0 --set theme=night, hint: The greeting is back}
  - run: helm upgrade cafe orrery/orbit-cafe --version 1.0.0 --reuse-values --set theme=night --set-string web.tag=2.0
    rejected: true
- name: break
  text: |
    # Break it on purpose

    Upgrade to an image tag that doesn't exist, with the letter O instead of a zero. `--reuse-values` keeps the release's
    other values:

    - `helm upgrade cafe orrery/orbit-cafe --reuse-values --set web.tag=2.O`{run}

    Compare what Helm reports with what the cluster does:

    - `helm list`{run}
    - `kubectl get pods -l app=cafe`{run}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: cafe}}, status: {containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]}}
    text: A cafe Pod is in ImagePullBackOff
    why: No Pod has failed to pull its image yet.
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: cafe}, data: {THEME: night}}
    keep: true
    text: The release keeps its other values
    why: The values were reset. Run helm rollback cafe, and upgrade with --reuse-values.
  hints:
  - {after: 60s, text: "The kubelet reports ErrImagePull first, and ImagePullBackOff a few seconds later."}
  solution: [helm upgrade cafe orrery/orbit-cafe --reuse-values --set web.tag=2.O]
  accepted:
  - {change: change action 1 --set=*, reason: Any tag that doesn't exist breaks the release.}
  quiz:
    ask: Why does Helm list the release as deployed?
    options:
    - The API server accepted all of its objects.
    - The Pods of the previous revision still run.
    - Helm hasn't checked the release again yet.
    answer: 0
    explain:
    - By default, Helm doesn't wait for Pods. With --wait, this upgrade would time out and be marked as failed.
    - They do, but Helm didn't look at any Pods. It would say the same if none were running.
    - Helm has no controller in the cluster. The status is written once, when the command ends.
- name: rollback
  text: |
    # Roll back

    Every install, upgrade and rollback is a numbered **revision**. Helm stores each one, with its values and manifests,
    in a Secret in the release's namespace:

    - `helm history cafe`{run}
    - `kubectl get secrets -l owner=helm`{run}

    Roll the release back to its last working revision. `helm --help`{run} lists the subcommands. `kubectl rollout undo`
    would fix only the Deployment, and leave the wrong tag in the release's values.

    Afterward, look at the history again, and run the chart's own test with `helm test cafe`{run}.
  checks:
  - script: "helm status cafe | grep 'DESCRIPTION: Rollback'"
    text: The latest revision is a rollback
    why: The release hasn't been rolled back.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cafe}
      spec: {template: {spec: {containers: [{image: "orbit-cafe/web:2.0"}]}}}
      status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}
    text: Three Pods run orbit-cafe/web:2.0 again
    why: "Up-to-date Pods: {updatedReplicas} of 3."
  hints:
  - when: {script: "helm status cafe | grep 'DESCRIPTION: Rollback to [12]'"}
    text: "That revision is older than your upgrade to 2.0.0. Find the last working one in `helm history cafe`{run}, and name it."
  - when: {script: "helm get values cafe | grep 2.O && kubectl get deployment cafe -o wide | grep web:2.0"}
    text: The Deployment is fixed, but the release still has the wrong tag, so the next upgrade would bring it back. Use Helm.
  - {after: 120s, text: "`helm rollback` takes the release's name and a revision. Without one, it uses the previous revision."}
  solution: [helm rollback cafe]
  alternatives:
  - [helm rollback cafe 3 --wait]
  wrong:
  - {run: helm rollback cafe 2, hint: That revision is older}
  - {run: kubectl rollout undo deployment cafe, hint: The Deployment is fixed}
  quiz:
    ask: A release is at revision 4, and you roll it back to revision 3. Which revision is deployed now?
    options: [Revision 3, Revision 4, Revision 5]
    answer: 2
    explain:
    - A rollback doesn't reactivate an old revision. It copies it.
    - Revision 4 stays in the history as superseded.
    - A rollback adds a revision with the old chart and values.
- name: template
  text: |
    # Fix a chart of your own

    The `menu` directory is a small chart: `Chart.yaml` names it, `values.yaml` has its defaults, and `templates/` has
    its manifests. Each is a **template**, like this part of `menu/templates/deployment.yaml`:

    ```
    metadata:
      name: {{ .Release.Name }}
    ...
            image: {{ .Values.image.repository }}:{{ .Chart.AppVersion }}
    ```

    `helm template` renders a chart without touching the cluster:

    - `helm template lunch ./menu --set replicas=2`{run}

    The output ignores the `replicas` value. Open the template with `nano menu/templates/deployment.yaml`{run}, and fix it.
    Then install the chart from its directory as the release `lunch`, with two replicas. Don't click **Apply**: a template
    isn't a manifest until Helm renders it.
  checks:
  - script: "helm template lunch ~/menu --set replicas=7 | grep 'replicas: 7'"
    text: The chart uses the replicas value
    why: The rendered Deployment doesn't follow the value.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: lunch, annotations: {meta.helm.sh/release-name: lunch}}
      status: {replicas: 2, readyReplicas: 2}
    text: The lunch release has two ready Pods
    why: "Ready Pods: {readyReplicas} of 2."
  hints:
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: lunch}, spec: {replicas: 1}}}
    text: "The release exists, with one replica. Once the template uses the value, pass it to `helm upgrade`."
  - when: {script: "helm template lunch ~/menu --set replicas=7 | grep 'replicas: 2'"}
    text: The template now always renders two replicas. Make it refer to the value instead.
  - {after: 90s, text: "Where does the template get its replica count from?"}
  - {after: 180s, text: "A value has an effect only where a template refers to it, as the `image` line does with `.Values`."}
  solution:
  - "sed -i 's/replicas: 1/replicas: {{ .Values.replicas }}/' menu/templates/deployment.yaml"
  - helm install lunch ./menu --set replicas=2
  alternatives:
  - - helm install lunch ./menu
    - "sed -i 's/replicas: 1/replicas: {{ .Values.replicas | default 1 }}/' menu/templates/deployment.yaml"
    - "sed -i 's/replicas: 1/replicas: 2/' menu/values.yaml"
    - helm upgrade lunch ./menu
  wrong:
  - {run: helm install lunch ./menu --set replicas=2, hint: The release exists}
  - run: "sed -i 's/replicas: 1/replicas: 2/' menu/templates/deployment.yaml && helm install lunch ./menu"
    hint: The template now always
next: |
  # Recap

  - A **chart** is a package of **templates** and default **values**. Installing it creates a **release**.
  - `--set` overrides `-f`, which overrides the chart's defaults. Keep your values in a file, and pass it to every upgrade.
  - Each change is a **revision**, stored in a Secret. `helm rollback` copies an old one as a new one.
  - `deployed` means that the objects were applied. Add `--wait` to wait for them, or `--rollback-on-failure` to undo a failed upgrade too.
  - `helm uninstall` deletes a release's objects and its history. PVCs that a StatefulSet created stay.

  To start a chart of your own, run `helm create NAME`, or drop an existing chart's folder on this page.

  In the Helm documentation:

  - [Using Helm](https://helm.sh/docs/intro/using_helm/)
  - [Chart Template Guide](https://helm.sh/docs/chart_template_guide/)
  - [Recommended Labels](https://kubernetes.io/docs/concepts/overview/working-with-objects/common-labels/)
