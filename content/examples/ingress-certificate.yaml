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
    tls.key: the model looks at the certificate alone
    tls.crt: |
      -----BEGIN CERTIFICATE-----
      MIIBcjCCARmgAwIBAgIBATAKBggqhkjOPQQDAjASMRAwDgYDVQQDDAdTaG9wIENB
      MB4XDTI1MDkwMTAwMDAwMFoXDTI1MTIyMDAwMDAwMFowFzEVMBMGA1UEAwwMc2hv
      cC5leGFtcGxlMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEGCi+DqoyOx7b73v2
      2d35JgSK0OxiQF+VeerFfi0cV4IJGDjKUjOuqJ8Ds+fPGAVBE51Z5qG62BJlfb85
      n8ZFi6NbMFkwFwYDVR0RBBAwDoIMc2hvcC5leGFtcGxlMB0GA1UdDgQWBBTUzBQp
      n9CqfAZlmK82Ps9YAWkBuzAfBgNVHSMEGDAWgBTDrVow8RzEmS5dL4GLjKHOAlN6
      yzAKBggqhkjOPQQDAgNHADBEAiAygEp6HnYvp22EgBCCM+4XuGxAYEvuu1GdK2lI
      fVudEgIgdLwhPbAvU+D+1SLhwPejQc3pq4J8OezjZqWUzQzPIXY=
      -----END CERTIFICATE-----
  ---
  apiVersion: v1
  kind: Secret
  metadata:
    name: shop-2026
  type: kubernetes.io/tls
  stringData:
    tls.key: the model looks at the certificate alone
    tls.crt: |
      -----BEGIN CERTIFICATE-----
      MIIBcjCCARmgAwIBAgIBATAKBggqhkjOPQQDAjASMRAwDgYDVQQDDAdTaG9wIENB
      MB4XDTI1MTIxNTAwMDAwMFoXDTM2MDEwMTAwMDAwMFowFzEVMBMGA1UEAwwMc2hv
      cC5leGFtcGxlMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEyeOWOECDoEBoys5H
      kWj3g4rYIx2cY3XplEfDMJdjMeeXSIrEY/Nvja8wGAYbl/CH/kCkraFvZLcq2t8t
      LmlYN6NbMFkwFwYDVR0RBBAwDoIMc2hvcC5leGFtcGxlMB0GA1UdDgQWBBRQsEWg
      6WcUXz7lmut7TgcAUmYnPTAfBgNVHSMEGDAWgBTDrVow8RzEmS5dL4GLjKHOAlN6
      yzAKBggqhkjOPQQDAgNHADBEAiA+nvH6yNOmiRr+G+YLiUz5q60qhIg5j8Yfa5F9
      CJBClQIgaEhVPS5qd6C9msRpa03LyUCGH+uppWThGQt7ACZaE6s=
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
