apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: exam-modify-image, title: Change an image and roll it out, minutes: 7}
opens: 20s
view: {diagram: cluster}
cluster:
  nodes: 1
  provider: none
  addons: [dns]
seed: 1
variants:
  app: [indexer, archiver]
  uid: ['1200', '2500', '10001']
files:
  worker/Dockerfile: |
    FROM alpine:3.22
    COPY work.sh /work.sh
    ENV QUEUE=test
    CMD ["sh", "/work.sh"]
  worker/work.sh: |
    trap exit TERM
    while true; do
      echo "user $(id -u) reads the queue $QUEUE"
      sleep 60 & wait
    done
timeline:
- {at: 1s, run: 'docker build --push -t registry.example.com/{app}:1 ~/worker'}
- {at: 5s, run: 'kubectl create deployment {app} --image=registry.example.com/{app}:1 --replicas=2'}
steps:
- name: task
  text: |
    The Deployment `{app}` runs the image `registry.example.com/{app}:1`, which was built from `~/worker`.

    - Build a version of the image whose default user ID is `{uid}`, and whose environment has `QUEUE` set to `orders`.
    - Push it with the tag `2`. The image with the tag `1` must stay as it is in the registry.
    - Run both replicas of the Deployment on the image with the tag `2`.
  checks:
  - text: The pushed image with the tag 2 runs the program as {uid}, on the queue orders
    why: The tag wasn't pushed, or its image has another user or queue.
    script: |
      docker logs "$(docker run -d --pull=always registry.example.com/{app}:2)" | grep -qx 'user {uid} reads the queue orders' &&
      test "$(docker run --entrypoint sh registry.example.com/{app}:2 -c 'echo $(id -u) $QUEUE')" = '{uid} orders'
  - text: Two replicas with the tag 2 are ready
    expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: '{app}', namespace: default}
      spec:
        template:
          spec:
            containers: {$exactly: [{image: 'registry.example.com/{app}:2'}]}
      status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2}
  - text: The Pods run as {uid}, on the queue orders
    why: Their log shows another user or queue.
    script: kubectl logs -n default deployment/{app} | grep -qx 'user {uid} reads the queue orders'
  - text: The image with the tag 1 is unchanged
    why: Another build was pushed with that tag.
    script: |
      docker logs "$(docker run -d --pull=always registry.example.com/{app}:1)" | grep -qx 'user 0 reads the queue test' &&
      test "$(docker history -q registry.example.com/{app}:1 | wc -l)" -eq 4
    keep: true
  solution:
  - sed -i 's/QUEUE=test/QUEUE=orders/' ~/worker/Dockerfile
  - echo 'USER {uid}' >> ~/worker/Dockerfile
  - docker build -t registry.example.com/{app}:2 ~/worker
  - docker push registry.example.com/{app}:2
  - kubectl set image deployment/{app} {app}=registry.example.com/{app}:2
  alternatives:
  - - printf 'RUN adduser -D -u {uid} worker\nUSER worker\nENV QUEUE orders\n' >> worker/Dockerfile
    - podman build -t new worker && podman push new registry.example.com/{app}:2
    - kubectl set image deployment/{app} '*=registry.example.com/{app}:2'
  wrong:
  - {afterSolution: true, rejected: true, run: 'docker build --push -t registry.example.com/{app}:1 ~/worker'}
  - {afterSolution: true, rejected: true, run: 'sed -i s/ENV/ARG/ worker/Dockerfile; docker build --push -t registry.example.com/{app}:2 worker'}
  - {afterSolution: true, rejected: true, run: 'kubectl rollout undo deployment/{app}'}
  - {afterSolution: true, rejected: true, run: 'sed -i /USER/d worker/Dockerfile; sed -i "s/user .* reads/user {uid} reads/" worker/work.sh; docker build --push -t registry.example.com/{app}:2 worker'}
  - {afterSolution: true, rejected: true, run: 'printf "USER 0\nENV QUEUE=test\n" >> worker/Dockerfile; docker build --push -t registry.example.com/{app}:1 worker'}
next: |
  `ENV` and `USER` set an image's defaults, which a Pod can override. Prefer a numeric `USER`: with `runAsNonRoot`, the kubelet
  rejects a name, because it can't tell whether that user is root.
