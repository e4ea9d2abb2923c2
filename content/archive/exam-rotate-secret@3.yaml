apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-rotate-secret, title: Rotate an API token, minutes: 5}
opens: 20s
view: {diagram: cluster}
variants:
  app:
  - {name: shipping, old: amber-1187}
  - {name: tracking, old: coral-5023}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: maple}
  ---
  apiVersion: v1
  kind: Secret
  metadata: {name: carrier-a, namespace: maple}
  stringData: {token: unused-0001}
  ---
  apiVersion: v1
  kind: Secret
  metadata: {name: carrier-b, namespace: maple}
  stringData: {token: {app.old}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: {app.name}, namespace: maple}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: {app.name}}
    template:
      metadata:
        labels: {app: {app.name}}
      spec:
        containers:
        - name: app
          image: nginx:1.27
          env:
          - name: API_TOKEN
            valueFrom:
              secretKeyRef: {name: carrier-b, key: token}
steps:
- name: task
  text: |
    The Deployment `{app.name}` in the namespace `maple` reads the environment variable `API_TOKEN` from a Secret.

    - Write the current token, decoded, to `~/old-token.txt`.
    - Change the token in that Secret to `slate-9000`.
    - Make sure that the running application has the new token.
  hideDiagnosis: true
  checks:
  - text: old-token.txt has the old token
    script: cat ~/old-token.txt
    output: '{app.old}'
  - text: The Secret has the new token
    expect:
      apiVersion: v1
      kind: Secret
      metadata: {name: carrier-b, namespace: maple}
      stringData: {token: slate-9000}
  - text: The running container has the new token
    # Without the brackets, a newline at the end of the value wouldn't count.
    script: kubectl exec -n maple deploy/{app.name} -- sh -c 'echo "[$API_TOKEN]"'
    output: '[slate-9000]'
  - text: API_TOKEN still comes from the Secret
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app.name}', namespace: maple}
      spec:
        template:
          spec:
            containers:
            - env:
              - name: API_TOKEN
                valueFrom:
                  secretKeyRef: {name: carrier-b, key: token}
    keep: true
  - text: The other Secret is unchanged
    expect:
      apiVersion: v1
      kind: Secret
      metadata: {name: carrier-a, namespace: maple}
      stringData: {token: unused-0001}
    keep: true
  solution:
  - kubectl get secret carrier-b -n maple -o jsonpath='{.data.token}' | base64 -d > ~/old-token.txt
  - kubectl create secret generic carrier-b -n maple --from-literal=token=slate-9000 --dry-run=client -o yaml | kubectl apply -f -
  - kubectl rollout restart deployment {app.name} -n maple
  wrong:
  - run: |
      kubectl get secret carrier-b -n maple -o jsonpath='{.data.token}' | base64 -d > ~/old-token.txt
      kubectl create secret generic carrier-b -n maple --from-literal=token=slate-9000 --dry-run=client -o yaml | kubectl apply -f -
    rejected: true
next: |
  The values in a Secret are only base64-encoded, so anyone who can read it can decode them. Environment variables are set
  when a container starts, so the Pods need a restart after the change.
