apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-init-container, title: Prepare content with an init container, minutes: 7}
opens: 20s
view: {diagram: cluster}
variants:
  app: [landing, status]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: cedar}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app}, namespace: cedar}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        volumes:
        - name: html
          emptyDir: {}
        containers:
        - name: app
          image: nginx:1.27
          volumeMounts:
          - {name: html, mountPath: /usr/share/nginx/html}
steps:
- name: task
  text: |
    The Deployment `{app}` in the namespace `cedar` serves an empty volume.

    Add an init container named `prepare` with the image `busybox:1.36`. It writes the text `{app} is up` to `index.html` in
    the volume `html`, so that nginx serves it. Let the rollout finish.
  hideDiagnosis: true
  checks:
  - text: The init container mounts the volume
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: cedar}
      spec:
        template:
          spec:
            initContainers:
            - name: prepare
              image: busybox:1.36
              volumeMounts:
              - {name: html}
              restartPolicy: null
  - text: The new Pod is ready
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: cedar}
      spec:
        template:
          spec:
            initContainers:
            - {name: prepare}
            containers:
            - image: nginx:1.27
              volumeMounts:
              - {name: html, mountPath: /usr/share/nginx/html}
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
  - text: index.html has the text in every new Pod
    script: kubectl exec -n cedar deploy/{app} -c app -- cat /usr/share/nginx/html/index.html
    output: '{app} is up'
    afterReplacingPods: {namespace: cedar}
  solution:
  - apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app}, namespace: cedar}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: {app}}
        template:
          metadata:
            labels: {app: {app}}
          spec:
            volumes:
            - name: html
              emptyDir: {}
            initContainers:
            - name: prepare
              image: busybox:1.36
              command: [sh, -c, echo {app} is up > /scratch/index.html]
              volumeMounts:
              - {name: html, mountPath: /scratch}
            containers:
            - name: app
              image: nginx:1.27
              volumeMounts:
              - {name: html, mountPath: /usr/share/nginx/html}
  wrong:
  - run: |
      kubectl apply -f - <<'EOF'
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app}, namespace: cedar}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: {app}}
        template:
          metadata:
            labels: {app: {app}}
          spec:
            volumes:
            - name: html
              emptyDir: {}
            initContainers:
            - name: prepare
              image: busybox:1.36
              command: [sh, -c, echo {app} is up > /tmp/index.html]
              volumeMounts:
              - {name: html, mountPath: /scratch}
            containers:
            - name: app
              image: nginx:1.27
              volumeMounts:
              - {name: html, mountPath: /usr/share/nginx/html}
      EOF
      sleep 20
      kubectl exec -n cedar deploy/{app} -c app -- sh -c 'echo {app} is up > /usr/share/nginx/html/index.html'
    rejected: true
next: |
  Init containers run to completion before the application containers start. Containers in a Pod share files by mounting
  the same volume, at any path.
