# after: 40s
# says: Ingress shop has no valid TLS certificate.
# symptom: ingress/shop spec.tls
# cause: the Ingress names the Secret with last year's certificate
# act: ingress/default/shop spec.tls
# repair: kubectl patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/tls/0/secretName","value":"shop-2026"}]'
# then: shop.example routes to the Service web.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: ingress-certificate
  title: Does a TLS certificate renew itself?
cluster: {nodes: 3, provider: none, addons: [dns, ingress]}
seed: 1
view: {diagram: ingress, focus: ingress/shop}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 2
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: web
          image: nginx:1.27
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: web
  spec:
    selector: {app: web}
    ports:
    - port: 80
  ---
  apiVersion: v1
  kind: Secret
  metadata:
    name: shop-2025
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
    name: shop-2026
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
    name: shop
  spec:
    ingressClassName: nginx
    tls:
    - hosts: [shop.example]
      secretName: shop-2025
    rules:
    - host: shop.example
      http:
        paths:
        - path: /
          pathType: Prefix
          backend: {service: {name: web, port: {number: 80}}}
