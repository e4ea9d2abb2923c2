apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: configmap, title: ConfigMap}
cluster: {nodes: 1, provider: none, addons: []}
view: {diagram: configmap, focus: configmap/settings}
images:
- {name: web, tags: [v1], size: 5M, listens: [80]}
files:
  hello.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: settings
    data:
      greeting: hello
  hola.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: settings
    data:
      greeting: hola
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: settings}
  data: {greeting: hello}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        volumes: [{name: settings, configMap: {name: settings}}]
        containers:
        - name: web
          image: web:v1
          env: [{name: GREETING, valueFrom: {configMapKeyRef: {name: settings, key: greeting}}}]
          volumeMounts: [{name: settings, mountPath: /config}]
scene:
  group: Configuration and storage
  notes: |
    A ConfigMap keeps configuration out of the image, so you can use the same image in development and
    production. A container can read a key as a file in a volume or as an environment variable. The
    container here does both.

    The kubelet updates mounted files when it next syncs the Pod, by default within a minute or two.
    The application still has to read the file again, and a file mounted with `subPath` never
    updates. Environment variables are set only when the container starts.

    If you delete the ConfigMap, existing containers keep running. A new Pod that mounts it can't start,
    unless the reference is `optional`. The Pod stays in ContainerCreating, and `kubectl describe pod`
    shows a FailedMount event.
  question: If you change the greeting, where will the running container see the new value?
  answer: Only in the file, and after a delay. The environment variable keeps its value until the container restarts.
  choices:
  - {text: Only in the file, right: true, why: "The kubelet updates files, but variables are set only when a container starts."}
  - {text: Only in the variable, why: Kubernetes can't change the environment variables of a running process.}
  - {text: In both, why: "Changing a ConfigMap doesn't restart a container, so its variables stay the same."}
  - {text: In neither, why: The kubelet updates the files of a mounted ConfigMap while the container runs.}
  docs: https://kubernetes.io/docs/concepts/configuration/configmap/
  chapter:
    title: ConfigMaps
    summary: A ConfigMap keeps configuration out of the image, and hands it to containers as files or environment variables.
    lesson: configmap
    task:
      text: >-
        The ConfigMap and the file say `hola`, but `GREETING` still says `hello`. Get the new value into the variable.
      from: "2/3"
      hint: >-
        Variables are set when a container starts, so you need a new container.
      checks:
      - expect: {kind: ConfigMap, metadata: {name: settings}, data: {greeting: hola}}
      - any:
        - expect: {kind: Pod, metadata: {labels: {app: web}}, status: {containerStatuses: [{restartCount: {$atLeast: 1}, ready: true}]}}
        - expect: {kind: Pod, metadata: {labels: {app: web}, $original: false}, status: {containerStatuses: [{ready: true}]}}
      - {script: kubectl exec deploy/web -- printenv GREETING, output: hola}
      hints:
      - when: {expect: {kind: ConfigMap, metadata: {name: settings}, data: {greeting: {$not: hola}}}}
        text: >-
          The ConfigMap no longer says `hola`, so a new container wouldn't get that value either. Set it back.
      - when: {history: {event: Modified, kind: ConfigMap, name: settings}}
        text: >-
          The ConfigMap says `hola` again, but no edit reaches the variable of a running container. It keeps the value
          that it started with.
      success: >-
        The kubelet read the ConfigMap again when it started the new container. Restarting the container and replacing
        the whole Pod both have that effect.
      solution:
      - kubectl exec web-665b5dc7fb-8tchs -c web -- sh -c 'kill 1'
      wrong:
      - run: |-
          kubectl patch configmap settings -p '{"data":{"greeting":"hello"}}'
        reply: The ConfigMap no longer says
      - run:
        - |-
          kubectl patch configmap settings -p '{"data":{"greeting":"hello"}}'
        - kubectl exec web-665b5dc7fb-8tchs -c web -- sh -c 'kill 1'
        - |-
          kubectl patch configmap settings -p '{"data":{"greeting":"hola"}}'
        reply: The ConfigMap says `hola` again
  steps:
  - name: Read
    text: The Pod gets the ConfigMap's value as a file and as an environment variable.
    # These labels would give the answer away.
    hide: ["'Kept in sync'", "'Set at start'"]
    stages:
    - text: The shop's [web Pod](pod/default/web-*) needs a greeting that you can change without building a new image.
      hide: [configmap/*, use/*, box 'kubelet']
    - text: A [ConfigMap](configmap/default/settings) stores configuration outside the image, as [keys with values](key/greeting).
      hide: [use/*, box 'kubelet']
    - text: The kubelet gives the container the [value](key/greeting) as a [file](use/*/config*).
      hide: [use/*/GREETING, "'Kept in sync'", "'Set at start'"]
      point: use/*/config* 'hello'
      timeline:
      - {at: 500ms, run: kubectl exec deploy/web -- cat /config/greeting}
      duration: 2s
      checks:
      - {script: kubectl exec deploy/web -- cat /config/greeting, output: hello}
    - text: The container can also get the same [value](key/greeting) as an [environment variable](use/*/GREETING).
      point: use/*/GREETING 'hello'
      timeline:
      - {at: 500ms, run: kubectl exec deploy/web -- printenv GREETING}
      duration: 2s
      checks:
      - {script: kubectl exec deploy/web -- printenv GREETING, output: hello}
    - prediction: ask
  - name: Edit
    text: The file changes after a delay, but the environment variable keeps the old value.
    stages:
    - text: "You change the [greeting](key/greeting) to [hola]('greeting: hola')."
      manifest: {file: hola.yaml, from: hello.yaml, lines: "2-6"}
    - text: The [ConfigMap](key/greeting) changes at once, but the container still has the [old value](use/*).
      show: [all]
      timeline:
      - {at: 500ms, run: kubectl apply -f hola.yaml}
      duration: 2s
      pause: true
      checks:
      - expect: {kind: ConfigMap, metadata: {name: settings}, data: {greeting: hola}}
      - {script: kubectl exec deploy/web -- cat /config/greeting, output: hello}
    - text: About a minute later, the [file](use/*/config*) has the new value. The [variable](use/*/GREETING) keeps the old one.
      show: [all]
      point: use/*/config* 'hola'
      skip: [{from: 500ms, to: 55s}]
      duration: 57s
      checks:
      - {script: kubectl exec deploy/web -- cat /config/greeting, output: hola}
      - {script: kubectl exec deploy/web -- printenv GREETING, output: hello}
    - prediction: answer
      text: The kubelet updates [files](use/*/config*), but [variables](use/*/GREETING) are set only when a container starts.
      show: [all]
      point: use/*/GREETING 'hello'
  - name: Restart
    text: A new Pod starts with the new value in both places.
    stages:
    - text: A new Pod starts with the new value in both the [file](use/*/config*) and the [variable](use/*/GREETING).
      show: [all]
      point: use/*/GREETING 'hola'
      timeline:
      - {at: 500ms, run: kubectl rollout restart deployment/web}
      duration: 6s
      checks:
      - history: {event: Added, kind: Pod, selector: app=web}
      - {script: kubectl exec deploy/web -- cat /config/greeting, output: hola}
      - {script: kubectl exec deploy/web -- printenv GREETING, output: hola}
  - name: Missing
    failure: true
    text: "Without its ConfigMap, a new Pod can't start: FailedMount."
    stages:
    - text: If you delete the [ConfigMap](configmap/default/settings), the existing [container](container/*) keeps running.
      point: pod/default/web-* 'Ready'
      timeline:
      - {at: 500ms, run: kubectl delete configmap settings}
      duration: 3s
      checks:
      - {script: kubectl exec deploy/web -- cat /config/greeting, output: hola}
      - {script: kubectl exec deploy/web -- printenv GREETING, output: hola}
    - text: But the next Pod can't mount the missing [ConfigMap](configmap/default/settings), so its [container](container/*) doesn't start.
      point: "'ContainerCreating'"
      timeline:
      - {at: 500ms, run: kubectl delete pod -l app=web}
      duration: 6s
      checks:
      - script: kubectl get pods --no-headers | awk '{print $3}'
        output: ContainerCreating
      - script: kubectl describe pod -l app=web | grep -q 'FailedMount.*configmap "settings" not found'
