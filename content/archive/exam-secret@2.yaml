apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-secret, title: Give a Deployment its credentials, minutes: 6}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [maple, cedar]
  app: [reports, refunds]
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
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
steps:
- name: task
  text: |
    In the namespace `{ns}`, create the Secret `{app}-db` with `username=reader` and `password=blue-heron-42`. Then change
    the Deployment `{app}`:

    - The environment variable `DB_USER` comes from the key `username`.
    - The whole Secret is mounted read-only at `/etc/db`.
  hideDiagnosis: true
  checks:
  - text: The Secret has both keys
    expect:
      apiVersion: v1
      kind: Secret
      metadata: {name: '{app}-db', namespace: '{ns}'}
      stringData: {$exactly: {username: reader, password: blue-heron-42}}
  - text: DB_USER comes from the Secret
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - env:
              - name: DB_USER
                valueFrom:
                  secretKeyRef: {name: '{app}-db', key: username}
  - text: A ready Pod mounts the whole Secret read-only
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{ns}'}
      spec:
        template:
          spec:
            containers:
            - volumeMounts:
              - mountPath: /etc/db
                readOnly: true
                subPath: ''
                $volume:
                  $anyOf:
                  - secret:
                      secretName: '{app}-db'
                      items:
                        $anyOf:
                        - null
                        - - {key: username, path: username}
                          - {key: password, path: password}
                  - projected:
                      sources:
                      - secret: {name: '{app}-db', items: null}
              image: nginx:1.27
      status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1}
  solution:
  - kubectl create secret generic {app}-db -n {ns} --from-literal=username=reader --from-literal=password=blue-heron-42
  - apply: |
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
            - name: db
              secret: {secretName: {app}-db}
            containers:
            - name: app
              image: nginx:1.27
              env:
              - name: DB_USER
                valueFrom:
                  secretKeyRef: {name: {app}-db, key: username}
              volumeMounts:
              - {name: db, mountPath: /etc/db, readOnly: true}
  wrong:
  - run: |
      kubectl create secret generic {app}-db -n {ns} --from-literal=username=reader --from-literal=password=blue-heron-42
      kubectl apply -f - <<'EOF'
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
            - name: db
              secret: {secretName: {app}-db, items: [{key: password, path: password}]}
            containers:
            - name: app
              image: nginx:1.27
              env:
              - name: DB_USER
                valueFrom:
                  secretKeyRef: {name: {app}-db, key: username}
              volumeMounts:
              - {name: db, mountPath: /etc/db, readOnly: true}
      EOF
    rejected: true
next: |
  `secretKeyRef` puts one key into an environment variable, and a `secret` volume turns each key into a file.
  `kubectl create secret` does the base64 encoding for you.
