apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: api-server
  title: The API server and the way of a write
  minutes: 8
  concepts: [API server, Admission, ServiceAccount]
cluster: {nodes: 2, provider: none, addons: [dns]}
seed: 4
manifests: |
  apiVersion: v1
  kind: LimitRange
  metadata:
    name: usual
  spec:
    limits:
    - type: Container
      defaultRequest: {cpu: 100m, memory: 64Mi}
view: {diagram: cluster}
steps:
- name: write
  text: |
    # Send a write

    Every change is a request to the **API server**. It asks four questions:

    1. Who are you?
    2. May you do this?
    3. Do the rules of this cluster forbid it, or add something?
    4. Is the object well formed?

    Then it stores the object. All others hear of it after that.

    - `kubectl create deployment web --image=nginx:1.27 --replicas=2`{run}

    Press **Follow** beside this line in the terminal to see its way, hop by hop.
  predict: {ask: "The Deployment is stored. Which part acts on it first? Select it.", pick: part, answer: kube-controller-manager}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      status: {readyReplicas: 2}
    text: Two pods of web run
    why: "{readyReplicas} of 2 are ready."
  hints:
  - {after: 60s, text: "`kubectl create deployment web --image=nginx:1.27 --replicas=2`{run}"}
  solution: [kubectl create deployment web --image=nginx:1.27 --replicas=2]
- name: refused
  text: |
    # Send something wrong

    Names of objects have rules: small letters, digits and dashes. Try one that breaks them:

    - `kubectl create configmap Menu --from-literal=soup=tomato`{run}

    The answer names the field and the rule. Nothing was stored. Now create it under a name that is allowed, `menu`.
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: menu}}
    text: The ConfigMap menu exists
    why: There is no ConfigMap menu yet.
  hints:
  - when: {ran: kubectl create configmap Menu}
    text: "The capital letter is not allowed: `kubectl create configmap menu --from-literal=soup=tomato`{run}"
  - {after: 60s, text: "The name is the word behind `configmap`."}
  solution: [kubectl create configmap menu --from-literal=soup=tomato]
  wrong:
  - {run: kubectl create configmap Menu --from-literal=soup=tomato, hint: The capital letter}
- name: accepted
  text: |
    # Accepted is not running

    A pod acts under a name of its own, its **ServiceAccount**. Tell web to use one that does not exist:

    - `kubectl set serviceaccount deployment web robot`{run}

    The API server takes the Deployment: it is well formed. Then a controller asks for the new pods, and those are
    refused. The old pods go on.

    - `kubectl get events --field-selector reason=FailedCreate`{run}
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {serviceAccountName: robot}}}
      status: {conditions: [{type: ReplicaFailure, status: "True"}]}
    text: The Deployment is stored, its new pods are refused
    why: No pod of web was refused yet.
  hints:
  - {after: 60s, text: "`kubectl set serviceaccount deployment web robot`{run}"}
  solution: [kubectl set serviceaccount deployment web robot]
  quiz:
    ask: The answer was "serviceaccount updated". What do you know then?
    options:
    - The new pods run.
    - Your wish is stored.
    - The ServiceAccount exists.
    answer: 1
- name: repair
  text: |
    # Give them what they ask for

    The controller goes on trying. You only have to make what is missing:

    - `kubectl create serviceaccount robot`{run}

    After each refusal the controller waits longer. So it may take a minute until the new pods come.
  checks:
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {serviceAccountName: robot}}}
      status: {updatedReplicas: 2, readyReplicas: 2, replicas: 2}
    hold: 2s
    text: Both pods of web run as robot
    why: "{updatedReplicas} of 2 are new."
  hints:
  - when: {expect: {apiVersion: v1, kind: ServiceAccount, metadata: {name: robot}}}
    text: The ServiceAccount is there. Nothing is missing. Let time pass faster if you like.
  - {after: 45s, text: "`kubectl create serviceaccount robot`{run}"}
  solution: [kubectl create serviceaccount robot]
- name: added
  text: |
    # See what was added

    The rules may also add something. This namespace has a **LimitRange**: a container that asks for no CPU is given
    100m, a tenth of a core.

    Start a pod that says nothing of CPU, and compare it with what you sent:

    - `kubectl run plain --image=nginx:1.27`{run}
    - `kubectl get pod plain -o yaml`{run}
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: plain}, status: {phase: Running}}
    text: The pod plain runs
    why: There is no pod called plain that runs.
  hints:
  - {after: 45s, text: "`kubectl run plain --image=nginx:1.27`{run}"}
  solution: [kubectl run plain --image=nginx:1.27]
  quiz:
    ask: Which of these lines did you not send?
    options:
    - "The line \"image: nginx:1.27\" was added."
    - "The line \"name: plain\" was added."
    - "The line \"cpu: 100m\" was added."
    answer: 2
next: "Ask whether somebody else may do the same: `kubectl auth can-i create pods --as=ann`{run}"
