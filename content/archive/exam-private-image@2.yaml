apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-private-image, title: Pull from a private registry, minutes: 5}
opens: 20s
view: {diagram: cluster}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
variants:
  app: [ledger, payroll]
  team: [maple, birch, aspen]
timeline:
- {at: 1s, run: 'docker login registry.example.com -u ci -p example && echo FROM nginx:1.27 | docker build --push -t registry.example.com/{app}:1.0 -'}
- {at: 4s, run: 'docker logout registry.example.com && docker rmi registry.example.com/{app}:1.0'}
- {at: 5s, run: 'kubectl create namespace {team} && kubectl create deployment {app} -n {team} --image=registry.example.com/{app}:1.0 --replicas=2'}
steps:
- name: task
  text: |
    The Deployment `{app}` in the namespace `{team}` can't pull its image from the private registry `registry.example.com`.

    - Store the user `deploy` with the password `blue-heron` for that registry in an image pull Secret named `registry`.
    - Make the Deployment's Pods use it, so that both replicas are ready. Don't change the image.
  hideDiagnosis: true
  checks:
  - text: The Secret registry has those credentials for the registry
    why: The Secret is missing, or has another type, server, user or password.
    script: |
      kubectl get secret registry -n {team} -o json |
        jq -r 'select(.type == "kubernetes.io/dockerconfigjson").data[".dockerconfigjson"]' | base64 -d |
        jq -r '.auths | to_entries[] | select(.key | test("^(https?://)?registry[.]example[.]com(/|$)")).value | .auth // (.username + ":" + .password | @base64)' |
        grep -qx "$(printf deploy:blue-heron | base64)"
  - text: The Deployment's current and future Pods have that Secret
    why: Neither the Pod template nor its ServiceAccount lists it, or the Pods were created before it did.
    script: |
      kubectl get deployment {app} -n {team} -o json |
        jq '.spec.template | .apiVersion = "v1" | .kind = "Pod" | .metadata.name = "new-pod"' |
        kubectl create -n {team} --dry-run=server -o json -f - | jq -r '.spec.imagePullSecrets[]?.name' | grep -qx registry &&
      test "$(kubectl get pods -n {team} -o json | jq -r '.items[].spec.imagePullSecrets[]?.name' | grep -cx registry)" -ge 2
  - text: Two replicas of the same image are ready
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: '{team}'}
      spec:
        template:
          spec:
            containers: {$exactly: [{image: 'registry.example.com/{app}:1.0'}]}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
  solution:
  - kubectl create secret docker-registry registry -n {team} --docker-server=registry.example.com --docker-username=deploy --docker-password=blue-heron
  - >-
    kubectl patch deployment {app} -n {team} -p '{"spec": {"template": {"spec": {"imagePullSecrets": [{"name": "registry"}]}}}}'
  alternatives:
  - - docker login registry.example.com -u deploy -p blue-heron
    - kubectl create secret generic registry -n {team} --type=kubernetes.io/dockerconfigjson --from-file=.dockerconfigjson=.docker/config.json
    - >-
      kubectl patch serviceaccount default -n {team} -p '{"imagePullSecrets": [{"name": "registry"}]}'
    - kubectl rollout restart deployment {app} -n {team}
  wrong:
  - {afterSolution: true, rejected: true, run: 'kubectl rollout undo deployment {app} -n {team}'}
  - {afterSolution: true, rejected: true, run: 'kubectl set image deployment/{app} -n {team} {app}=nginx:1.27'}
  - {afterSolution: true, rejected: true, run: 'kubectl delete secret registry -n {team}; kubectl create secret docker-registry registry -n {team} --docker-username=deploy --docker-password=blue-heron'}
  - afterSolution: true
    rejected: true
    run: |
      kubectl rollout status deployment {app} -n {team} && kubectl rollout undo deployment {app} -n {team} && sleep 20 &&
      kubectl patch serviceaccount default -n {team} -p '{"imagePullSecrets": [{"name": "registry"}]}'
next: |
  The Secret must be in the Pods' namespace. List it under `imagePullSecrets` in the Pod template, or in the ServiceAccount,
  which passes it only to Pods that are created afterward.
