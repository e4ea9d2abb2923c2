apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: ferry, title: A ferry service}
cluster: {nodes: 1, addons: []}
view: {diagram: deployment, focus: deployment/ferry}
files:
  one.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: fares}
    data: {adult: "4"}
  two.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: fares}
    data: {adult: "5"}
scene:
  group: Harbor
  notes: Ask who came by boat.
  question: What happens to a deleted Pod?
  answer: The ReplicaSet creates another one.
  choices:
  - {text: It stays away, why: The desired state is still two replicas.}
  - {text: It's replaced, right: true, why: The ReplicaSet counts its Pods.}
  docs: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
  chapter:
    title: Running a ferry
    summary: A Deployment keeps its Pods running.
    intro: The harbor has **one** route.
    outro: Now add a ferry yourself.
    lesson: self-heal
    task:
      text: Run three Pods.
      from: "1/2"
      hint: Use the handle that adds a replica.
      success: The ReplicaSet created the third Pod.
      checks:
      - expect: {kind: Deployment, metadata: {name: ferry}, spec: {replicas: 3}}
      solution: kubectl scale deployment ferry --replicas=3
  steps:
  - name: Launch
    text: The Deployment runs two Pods.
    stages:
    - text: The [Deployment](deployment/default/ferry) starts one [Pod](pod/default/ferry-*).
      passage: A **Deployment** starts [its Pods](pod/default/ferry-*).
      run: kubectl create deployment ferry --image=nginx:1.27
    - text: Its [replicas](deployment/default/ferry@spec.replicas) are now two.
      run: kubectl scale deployment ferry --replicas=2
      show: [all]
      point: deployment/default/ferry '2'
      checks:
      - expect: {kind: Deployment, metadata: {name: ferry}, status: {readyReplicas: 2}}
    - prediction: ask
  - name: Sink
    text: Deleted Pods are replaced.
    stages:
    - text: New [Pods]('ferry' | box 'ferry') replace the deleted ones.
      timeline:
      - {at: 1s, run: kubectl delete pods -l app=ferry --wait=false}
      duration: 40s
      skip: [{from: 5s, to: 38s}]
    - prediction: answer
  - name: Fares
    text: A ConfigMap has the fares.
    stages:
    - text: The new file raises the [fare]('adult').
      manifest: {file: two.yaml, from: one.yaml, lines: "2-3"}
      hide: [pod/default/ferry-*]
    - text: The ConfigMap doesn't exist yet.
      run: kubectl get configmap fares
      fails: true
    - text: Now it does.
      run: [kubectl apply -f two.yaml, kubectl get configmap fares]
      output: true
