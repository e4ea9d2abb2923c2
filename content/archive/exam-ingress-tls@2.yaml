apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-ingress-tls, title: Serve an Ingress over HTTPS, minutes: 7}
opens: 20s
view: {diagram: cluster}
variants:
  ns: [media, travel]
  host: [pay.example, login.example]
cluster:
  nodes: 1
  provider: none
  addons: [dns, ingress]
seed: 1
timeline:
- {at: 2s, run: 'openssl req -x509 -nodes -newkey rsa:2048 -keyout tls.key -out tls.crt -subj /CN={host} -addext subjectAltName=DNS:{host}'}
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: {name: {ns}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: {ns}}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: [-text=web]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web, namespace: {ns}}
  spec:
    selector: {app: web}
    ports:
    - {port: 80, targetPort: 5678}
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: web, namespace: {ns}}
  spec:
    ingressClassName: nginx
    rules:
    - host: {host}
      http:
        paths:
        - path: /
          pathType: Prefix
          backend:
            service:
              name: web
              port: {number: 80}
steps:
- name: task
  text: |
    The Ingress `web` in the namespace `{ns}` serves `{host}` over HTTP. The files `~/tls.crt` and `~/tls.key` hold a
    certificate and key for that host.

    Store them in a TLS Secret named `web-tls`, and make the Ingress use it for `{host}`. Keep the existing rule.
  hideDiagnosis: true
  checks:
  - text: web-tls is a TLS Secret with the certificate and key
    all:
    - expect:
        apiVersion: v1
        kind: Secret
        metadata: {name: web-tls, namespace: '{ns}'}
        type: kubernetes.io/tls
    - script: |
        for part in crt key; do
          stored=$(kubectl get secret web-tls -n {ns} -o jsonpath="{.data.tls\.$part}" | base64 -d)
          test "$stored" = "$(cat ~/tls.$part)" || { echo "tls.$part in the Secret differs from the file"; exit 1; }
        done
  - text: The Ingress uses the Secret for the host
    expect:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, namespace: '{ns}'}
      spec:
        tls:
        - hosts: ['{host}']
          secretName: web-tls
  - text: The rule still routes to the Service web
    expect:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, namespace: '{ns}'}
      spec:
        rules:
        - host: '{host}'
          http:
            paths:
            - backend:
                service:
                  name: web
                  port: {number: 80}
              path: /
              pathType: Prefix
        ingressClassName: {$anyOf: [nginx, null]}
    keep: true
  solution:
  - kubectl create secret tls web-tls -n {ns} --cert=tls.crt --key=tls.key
  - apply: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, namespace: {ns}}
      spec:
        ingressClassName: nginx
        tls:
        - hosts: [{host}]
          secretName: web-tls
        rules:
        - host: {host}
          http:
            paths:
            - path: /
              pathType: Prefix
              backend:
                service:
                  name: web
                  port: {number: 80}
  wrong:
  - run: |
      openssl req -x509 -nodes -newkey rsa:2048 -keyout other.key -out other.crt -subj /CN=other.example
      kubectl delete secret web-tls -n {ns}
      kubectl create secret tls web-tls -n {ns} --cert=other.crt --key=other.key
    afterSolution: true
    rejected: true
next: |
  The Ingress controller terminates TLS with the Secret that `spec.tls` names for the host. The Secret must be in the same
  namespace as the Ingress.
