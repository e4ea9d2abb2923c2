apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-configmap-file, title: Mount one file from a ConfigMap, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [maple, cedar]
  app: [brochure, handbook]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
files:
  robots.txt: |
    Disallow: /drafts
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app}, namespace: {ns}}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        containers:
        - {name: app, image: 'nginx:1.27'}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: {app}, namespace: {ns}}
  spec:
    selector: {app: {app}}
    ports:
    - {port: 80}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: client
    namespace: default
    labels: {app: client}
  spec:
    containers:
    - name: app
      image: busybox:1.36
      command: [sleep, '86400']
steps:
- name: task
  text: |
    In the namespace `{ns}`, create the immutable ConfigMap `{app}-robots` from the file `~/robots.txt`, with the key
    `robots.txt`.

    Make the Deployment `{app}` serve it from `/usr/share/nginx/html/robots.txt`. The other files in that directory must
    stay visible.
  hideDiagnosis: true
  checks:
  - text: The ConfigMap is immutable and has the file
    expect:
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: '{app}-robots', namespace: '{ns}'}
      immutable: true
      data:
        robots.txt: {$matches: '^Disallow: /drafts\s*$'}
  - text: A ready Pod mounts the ConfigMap
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            $anyOf:
            - containers:
              - volumeMounts:
                - $volume:
                    $anyOf:
                    - configMap: {name: '{app}-robots'}
                    - projected:
                        sources:
                        - configMap: {name: '{app}-robots'}
            - initContainers:
              - volumeMounts:
                - $volume:
                    $anyOf:
                    - configMap: {name: '{app}-robots'}
                    - projected:
                        sources:
                        - configMap: {name: '{app}-robots'}
            containers:
            - {image: 'nginx:1.27'}
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
  - text: nginx serves /robots.txt
    all:
    - request: {get: 'http://{app}.{ns}/robots.txt'}
    - script: kubectl exec -n {ns} deploy/{app} -- cat /usr/share/nginx/html/robots.txt
      output: 'Disallow: /drafts'
    afterReplacingPods: {namespace: '{ns}'}
  - text: nginx still serves its index page
    request: {get: 'http://{app}.{ns}/'}
    keep: true
  solution:
  - apply: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: {app}-robots, namespace: {ns}}
      immutable: true
      data:
        robots.txt: |
          Disallow: /drafts
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app}, namespace: {ns}}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: {app}}
        template:
          metadata:
            labels: {app: {app}}
          spec:
            volumes:
            - name: robots
              configMap: {name: {app}-robots}
            containers:
            - name: app
              image: nginx:1.27
              volumeMounts:
              - {name: robots, mountPath: /usr/share/nginx/html/robots.txt, subPath: robots.txt}
  wrong:
  - apply: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: {app}-robots, namespace: {ns}}
      immutable: true
      data:
        robots.txt: |
          Disallow: /drafts
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {app}, namespace: {ns}}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: {app}}
        template:
          metadata:
            labels: {app: {app}}
          spec:
            volumes:
            - name: robots
              configMap: {name: {app}-robots}
            containers:
            - name: app
              image: nginx:1.27
              volumeMounts:
              - {name: robots, mountPath: /usr/share/nginx/html}
    rejected: true
next: |
  A volume mounted on a directory hides the files that the image has there. `subPath` mounts a single key as a file, but
  that file doesn't receive later updates.
