# after: 63s
# says: The write became revision … once 2 of 3 members had stored it.
# symptom: configmap/menu data.soup
# cause: kubectl patch configmap menu -p '{"data":{"soup":"miso"}}'
# repair: restore part/etcd-3
# then: 3 members stored the write and 2 are enough, so it became revision …
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: inside-etcd
  title: Does a write need every etcd member?
cluster: {nodes: 1, provider: none, addons: [], etcd: 3}
seed: 1
view: {diagram: inside-etcd}
timeline:
- {at: 50s, fail: {component: etcd-3}}
- at: 59s
  run: kubectl patch configmap menu -p '{"data":{"soup":"leek"}}'
- {at: 60s, run: kubectl label pod web tier=front}
- {at: 61s, run: kubectl delete configmap orders}
- at: 62s
  run: kubectl patch configmap menu -p '{"data":{"soup":"miso"}}'
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: menu
  data:
    soup: tomato
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: orders
  data:
    table-1: soup
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: web
  spec:
    containers:
    - name: nginx
      image: nginx:1.27
