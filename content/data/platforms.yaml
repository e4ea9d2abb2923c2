# Platform presets, which `cluster: {platform: NAME}`, New cluster and the cluster tools select.
# A new one also goes in `PLATFORMS` in web/src/places/my_cluster/new_cluster.rs, and in web/site/lesson.schema.json.
#
# name          The default cluster name, which replaces {name} below.
# context       The kubeconfig context. `cluster` and `user` name its entries, and default to the same.
# server        The API server's URL in the kubeconfig. {port} is a high port that follows from the name.
# providerID    The nodes' `spec.providerID`, unless a cloud sets it. {node} is the node's name.
# username      The common name of the administrator's certificate.
# controlPlane  The control plane node, if the user sees one. `staticPods` runs the components as Pods,
#               and `dedicated` taints the node if there are workers.
# workers       Their default `count`, and their `name`. {n} counts from `first`, {nn} has two digits,
#               {n>1} is empty for 1, {ip} is the IP address with dashes, and {id} is five characters.
# provider      The cloud provider.
# addons        The default add-ons.
# storageClass  The class that the `storage` add-on creates.
# loadBalancer  What gives LoadBalancer Services an address without a cloud: `nodes` or `localhost`.
# ports         The ports of localhost that reach a node. A tool publishes only those that it's asked to.
# terminal      `node` if the terminal is a shell on the control plane node.
# differs       Where the real platform fails and Orrery doesn't, so that a run can record an assumption:
#               `networkPolicies` (not enforced), `kubeletCertificates` (self-signed, which metrics-server
#               rejects) and `traefik` (the ingress controller, which has no admission webhook).
# manifests     More objects that the cluster starts with.

minikube:
  name: minikube
  context: "{name}"
  server: "https://127.0.0.1:{port}"
  username: minikube-user
  controlPlane: {name: "{name}", staticPods: true}
  workers: {count: 0, name: "{name}-m{nn}", first: 2}
  addons: [dns, storage]
  storageClass: {name: standard, provisioner: k8s.io/minikube-hostpath, volumeBindingMode: Immediate}
  differs: [networkPolicies]

kind:
  name: kind
  context: "kind-{name}"
  server: "https://127.0.0.1:{port}"
  providerID: "kind://docker/{name}/{node}"
  username: kubernetes-admin
  controlPlane: {name: "{name}-control-plane", staticPods: true, dedicated: true}
  workers: {count: 0, name: "{name}-worker{n>1}", first: 1}
  addons: [dns, storage]
  ports: ["80:80", "443:443", "30000-32767:30000-32767"]
  differs: [kubeletCertificates]

k3d:
  name: k3s-default
  context: "k3d-{name}"
  server: "https://0.0.0.0:{port}"
  providerID: "k3s://{node}"
  user: "admin@k3d-{name}"
  username: "system:admin"
  controlPlane: {name: "k3d-{name}-server-0"}
  workers: {count: 0, name: "k3d-{name}-agent-{n}", first: 0}
  addons: [dns, ingress, metrics, storage]
  storageClass: {name: local-path, provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}
  loadBalancer: nodes
  ports: ["80:80", "443:443", "30000-32767:30000-32767"]
  differs: [traefik]
  manifests:
  # ingress-nginx stands in for Traefik.
  - {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: traefik}, spec: {controller: k8s.io/ingress-nginx}}

docker-desktop:
  name: docker-desktop
  context: docker-desktop
  server: https://127.0.0.1:6443
  username: docker-for-desktop
  controlPlane: {name: docker-desktop, staticPods: true}
  workers: {count: 0, name: "desktop-worker{n>1}", first: 1}
  addons: [dns, storage]
  storageClass: {name: hostpath, provisioner: docker.io/hostpath, volumeBindingMode: Immediate}
  loadBalancer: localhost
  ports: ["30000-32767:30000-32767"]
  differs: [networkPolicies, kubeletCertificates]

kubeadm:
  name: kubernetes
  context: "kubernetes-admin@{name}"
  server: https://172.18.0.2:6443
  cluster: "{name}"
  user: kubernetes-admin
  username: kubernetes-admin
  controlPlane: {name: node1, staticPods: true, dedicated: true}
  workers: {count: 3, name: "node{n}", first: 2}
  addons: [dns]
  terminal: node
  differs: [kubeletCertificates]

aws:
  name: orrery
  context: "arn:aws:eks:us-east-1:111122223333:cluster/{name}"
  server: https://3F1A9C5E7B2D48069E4C1B7A5D0F8E23.gr7.us-east-1.eks.amazonaws.com
  username: kubernetes-admin
  workers: {count: 3, name: "ip-{ip}.ec2.internal"}
  provider: aws
  addons: [dns, metrics]
  differs: [networkPolicies]

digitalocean:
  name: orrery
  context: "do-nyc3-{name}"
  server: https://5c1e7a94-3b6d-4f28-9a07-d2e8b41c6f53.k8s.ondigitalocean.com
  user: "do-nyc3-{name}-admin"
  username: kubernetes-admin
  workers: {count: 3, name: "pool-workers-{id}"}
  provider: digitalocean
  addons: [dns]
  manifests:
  - apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: do-block-storage-retain}
    provisioner: dobs.csi.digitalocean.com
    reclaimPolicy: Retain
    allowVolumeExpansion: true
