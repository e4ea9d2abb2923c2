apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: expired-certificate
  title: "Browsers say that our certificate has expired, but we renewed it weeks ago."
  minutes: 7
  concepts: [Ingress, Secret]
opens: 60s
view: {diagram: cluster}
variants:
  app: [web, shop, blog]
  secret:
  - {old: shop-tls, new: shop-tls-renewed}
  - {old: tls-blue, new: tls-green}
  - {old: shop-cert-new, new: shop-cert}
cluster: {nodes: 3, provider: none, addons: [dns, ingress]}
seed: 1
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: {app}
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    selector: {app: {app}}
    ports:
    - port: 80
  ---
  apiVersion: v1
  kind: Secret
  metadata:
    name: {secret.old}
  type: kubernetes.io/tls
  stringData:
    tls.key: |  # A public demo key. Never use it for a real site.
      -----BEGIN PRIVATE KEY-----
      MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgD/tVgNIvhJb8dvMf
      GdGljFrG6LXK3OGedrBJm9uMramhRANCAAR1kciyRIkZ07fn6rs02+8tUi6dTZrI
      m5gt2BMyKpOG9Vrhd3e2jqfvI86VoI+vD74q3xewznxVnKQhLTyPSsXs
      -----END PRIVATE KEY-----
    tls.crt: |
      -----BEGIN CERTIFICATE-----
      MIIBMjCB2aADAgECAgEBMAoGCCqGSM49BAMCMBIxEDAOBgNVBAMMB1Nob3AgQ0Ew
      HhcNMjUwOTAxMDAwMDAwWhcNMjUxMjIwMDAwMDAwWjAXMRUwEwYDVQQDDAxzaG9w
      LmV4YW1wbGUwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAR1kciyRIkZ07fn6rs0
      2+8tUi6dTZrIm5gt2BMyKpOG9Vrhd3e2jqfvI86VoI+vD74q3xewznxVnKQhLTyP
      SsXsoxswGTAXBgNVHREEEDAOggxzaG9wLmV4YW1wbGUwCgYIKoZIzj0EAwIDSAAw
      RQIhANK1aSHcMLps6Jl97F+O+bPrj5OklF/51ppSXW8acnYdAiBvJtbBXYI0Rcdh
      oSTWOvVwvrUrbGDJXFZoG7zFQWt2LA==
      -----END CERTIFICATE-----
  ---
  apiVersion: v1
  kind: Secret
  metadata:
    name: {secret.new}
  type: kubernetes.io/tls
  stringData:
    tls.key: |  # A public demo key. Never use it for a real site.
      -----BEGIN PRIVATE KEY-----
      MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgD/tVgNIvhJb8dvMf
      GdGljFrG6LXK3OGedrBJm9uMramhRANCAAR1kciyRIkZ07fn6rs02+8tUi6dTZrI
      m5gt2BMyKpOG9Vrhd3e2jqfvI86VoI+vD74q3xewznxVnKQhLTyPSsXs
      -----END PRIVATE KEY-----
    tls.crt: |
      -----BEGIN CERTIFICATE-----
      MIIBMTCB2aADAgECAgEBMAoGCCqGSM49BAMCMBIxEDAOBgNVBAMMB1Nob3AgQ0Ew
      HhcNMjUxMjE1MDAwMDAwWhcNMzYwMTAxMDAwMDAwWjAXMRUwEwYDVQQDDAxzaG9w
      LmV4YW1wbGUwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAR1kciyRIkZ07fn6rs0
      2+8tUi6dTZrIm5gt2BMyKpOG9Vrhd3e2jqfvI86VoI+vD74q3xewznxVnKQhLTyP
      SsXsoxswGTAXBgNVHREEEDAOggxzaG9wLmV4YW1wbGUwCgYIKoZIzj0EAwIDRwAw
      RAIgAO6bbzHM+hItVBD5eaMHpvKJYB4I3eFgd4s80MrroxYCIHPvDlm1uCPZQ/x/
      05YVqydOWBYjJMwExGzcNFi+dytz
      -----END CERTIFICATE-----
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: {app}
  spec:
    ingressClassName: nginx
    tls:
    - hosts: [shop.example]
      secretName: {secret.old}
    rules:
    - host: shop.example
      http:
        paths:
        - path: /
          pathType: Prefix
          backend: {service: {name: {app}, port: {number: 80}}}
symptom:
- script: |
    IP=$(kubectl get ingress {app} -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
    openssl s_client -connect $IP:443 -servername shop.example </dev/null > served.pem
    openssl x509 -in served.pem -noout -issuer | grep -q 'Shop CA' && ! openssl x509 -in served.pem -noout -checkend 0
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The Ingress `{app}` serves `https://shop.example/`. The renewed certificate, issued by Shop CA, is somewhere in the cluster.
    Make the site use it.
  checks:
  - script: |
      IP=$(kubectl get ingress {app} -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
      openssl s_client -connect $IP:443 -servername shop.example </dev/null > served.pem
      openssl x509 -in served.pem -noout -issuer | grep -q 'Shop CA' && openssl x509 -in served.pem -noout -checkend 0
    text: shop.example serves an unexpired certificate from Shop CA
    why: The Ingress controller serves an expired certificate, or one from another issuer.
  hints:
  - {after: 60s, text: "Where does the Ingress controller get the certificate for a host? Is that the renewed one?"}
  - {after: 120s, text: "Compare `kubectl describe ingress {app}`{run} with `kubectl get secrets`{run}. To see a certificate's dates: `kubectl get secret {secret.old} -o jsonpath='{.data.tls\\.crt}' | base64 -d | openssl x509 -noout -dates`{run}"}
  - {after: 180s, text: "The renewed certificate is in `{secret.new}`, but `spec.tls[0].secretName` is `{secret.old}`: `kubectl edit ingress {app}`{run}"}
  - when: {expect: {apiVersion: v1, kind: Secret, metadata: {name: "{secret.old}"}}, atLeast: 0, atMost: 0}
    text: If an Ingress refers to a missing Secret, this controller serves its own self-signed certificate. Check `secretName`.
  solution:
  - |-
    kubectl patch ingress {app} --type=json -p '[{"op":"replace","path":"/spec/tls/0/secretName","value":"{secret.new}"}]'
  alternatives:
  - - |-
      kubectl patch secret {secret.old} -p "$(kubectl get secret {secret.new} -o json | jq -c '{data: .data}')"
  wrong:
  - {run: "kubectl delete secret {secret.old}", hint: If an Ingress refers}
next: |
  **Cause:** the renewed certificate was stored in a new Secret, but the Ingress still referred to `{secret.old}`. Kubernetes doesn't renew the certificates in
  TLS Secrets or check their dates. Automate renewal, and monitor the certificate that clients actually receive.

  **How to find it:** follow `spec.tls` of the Ingress to its Secret, and read the dates with `openssl x509 -noout -dates`.

  Read more: [Ingress TLS](https://kubernetes.io/docs/concepts/services-networking/ingress/#tls)
