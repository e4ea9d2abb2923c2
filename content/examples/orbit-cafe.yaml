# after: 50s
# says: …cafe-db…
# symptom: statefulset/cafe-db status.replicas
# cause: kubectl scale statefulset cafe-db --replicas=0
# repair: kubectl scale statefulset cafe-db --replicas=1
# then: The cluster matches the desired state.
apiVersion: orrery.dev/v1
kind: Scenario
metadata:
  name: orbit-cafe
  title: What do users see when the database is down? Open cafe.example in the Browser tab.
cluster: {nodes: 3, provider: none, addons: [dns, ingress, storage]}
seed: 1
view: {diagram: cluster}
timeline:
- {at: 1s, run: "kubectl apply -f https://orrery.example/orbit-cafe.yaml"}
- {at: 40s, run: kubectl scale statefulset cafe-db --replicas=0}
