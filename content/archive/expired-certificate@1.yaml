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
    tls.key: not-a-real-key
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
    name: {secret.new}
  type: kubernetes.io/tls
  stringData:
    tls.key: not-a-real-key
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
