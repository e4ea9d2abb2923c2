# The largest cluster that Kubernetes supports: 5,000 nodes and 150,000 Pods.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: largest
  title: The largest cluster
cluster: {nodes: 5000, cpu: '16', memory: 64Gi, provider: none, addons: [], zones: [a, b, c]}
seed: 1
opens: 1s
view: {diagram: dense}
timeline:
- at: 1s
  run: |
    for team in $(seq 30); do
      kubectl create namespace team-$team
      for app in api auth cart catalog feed mail orders search users web; do
        kubectl create deployment $app --namespace=team-$team --image=nginx:1.27 --replicas=500
      done
    done > /dev/null
