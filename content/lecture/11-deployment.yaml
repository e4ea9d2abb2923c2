apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: deployment, title: Deployment}
cluster: {nodes: 2, provider: none, addons: [dns]}
view: {diagram: deployment, focus: deployment/web}
images:
- name: web
  tags: [v1, v2]
  size: 5M
  listens: [80]
  routes: [{path: "*", body: "web {{tag}} on {{host}}"}]
  perTag: [{tag: v2, startsIn: 10s}]
timeline:
# With this annotation, `kubectl rollout undo` prints a long warning.
- {at: 8s, run: kubectl annotate deployment web kubectl.kubernetes.io/last-applied-configuration-}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 1
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
        - name: web
          image: web:v1
          ports: [{containerPort: 80}]
          readinessProbe:
            httpGet:
              path: /
              port: 80
            periodSeconds: 1
          lifecycle: {preStop: {sleep: {seconds: 2}}}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec:
    selector: {app: web}
    ports: [{port: 80}]
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: client, labels: {app: client}}
  spec:
    containers:
    - name: client
      image: busybox:1.36
      command:
      - sh
      - -c
      - |
        until wget -q -T 1 -O /dev/null http://web/ 2>/dev/null; do sleep 1; done
        while true; do wget -q -T 1 -O /dev/null http://web/ || echo failed; sleep 0.332; done
scene:
  group: Workloads
  notes: |
    A Deployment keeps a number of identical Pods running. It creates a ReplicaSet for each revision of
    its Pod template. Scaling only changes the number of replicas, so it creates no revision.

    Changing the template, such as its image, starts a rollout. By default, the Deployment gradually
    scales the new ReplicaSet up and the old one down. With three replicas, the defaults allow one extra
    Pod and no unavailable one. Old ReplicaSets are kept, ten by default, and `kubectl rollout undo`
    scales the previous one up again under a new revision number.

    Here, v2 needs 10 seconds before it listens, and the readiness probe makes the rollout wait. Without
    the probe, a Pod is ready as soon as its containers run, so the old Pods are terminated too early.
    A `preStop` hook keeps each old Pod serving for two seconds, while kube-proxy updates its rules.
  question: v2 needs 10 seconds to start. What happens if you roll it out without the probe?
  answer: Connections are refused. Without a probe, a Pod is ready once its containers run, even if nothing listens yet.
  choices:
  - {text: The rollout waits for v2, why: "Without a probe, the kubelet can't tell that the application is still starting."}
  - {text: It's rolled back, why: A Deployment never rolls back by itself.}
  - {text: Requests fail, right: true, why: "Without a probe, the v2 Pods count as ready and get requests before they listen."}
  docs: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
  chapter:
    title: Deployments
    summary: A Deployment keeps identical Pods running, and replaces them gradually when you release a new version.
    lesson: deployment
    task:
      text: >-
        v2 is live and has a bug, just as a sale begins. Get the shop running on four Pods of v1.
      from: "2/3"
      hint: >-
        The old ReplicaSet still has the template for v1, so **Roll back** to it. **Replicas** sets the number of Pods.
      checks:
      - expect:
          kind: Deployment
          metadata: {name: web}
          spec: {replicas: 4, template: {spec: {containers: [{image: "web:v1"}]}}}
          status: {replicas: 4}
      - expect: {kind: ReplicaSet, spec: {template: {spec: {containers: [{image: "web:v1"}]}}}, status: {readyReplicas: 4}}
      hints:
      - when: {expect: {kind: Deployment, metadata: {name: web}, spec: {paused: true}}}
        text: >-
          The rollout is paused, so a change to the template doesn't reach the Pods, and you can't roll back. Resume it.
      - when: {expect: {kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{image: {$not: {$anyOf: ["web:v1", "web:v2"]}}}]}}}}}
        text: >-
          The template's image is now neither v1 nor v2. The version that worked is `web:v1`.
      - when:
          all:
          - expect: {kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{image: "web:v2"}]}}}}
          - ran: kubectl delete pod
        text: >-
          A deleted Pod's replacement comes from a template too, and the Deployment's template still says v2.
      - when: {expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: {$not: 3}, template: {spec: {containers: [{image: "web:v2"}]}}}}}
        text: >-
          Scaling only changes the number of Pods. The template still says v2, which has the bug.
      - when: {expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: {$not: 4}, template: {spec: {containers: [{image: "web:v1"}]}}}}}
        text: >-
          The template says v1 again, but the Deployment doesn't ask for four replicas.
      success:
      - when: {ran: kubectl scale --replicas=0}
        text: >-
          Four Pods run v1, but on the way you scaled to zero, which closed the shop. A rollback alone replaces the Pods
          gradually, while the others keep serving.
      - when: {expect: {kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{readinessProbe: null}]}}}}}
        text: >-
          Four Pods run v1, but the template has lost its readiness probe. The next rollout will send requests to Pods
          that may not be listening yet.
      - text: >-
          Four Pods run v1. Going back changed the template, which started a rollout. Scaling only changed the count, so
          it added no revision.
      solution:
      - kubectl rollout undo deployment/web
      - kubectl scale deployment/web --replicas=4
      wrong:
      - run: kubectl scale deployment/web --replicas=4
        reply: Scaling only changes
      - run: kubectl rollout undo deployment/web
        reply: The template says v1 again
      - run: kubectl delete pod web-85dcff495-9vz6j
        reply: A deleted Pod's replacement
      - run: kubectl rollout pause deployment/web
        reply: The rollout is paused
      - run: kubectl set image deployment/web web=web:1
        reply: The template's image
      - run:
        - kubectl rollout undo deployment/web
        - |-
          kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":null}]}}}}'
        - kubectl scale deployment/web --replicas=4
        reply: Four Pods run v1, but the template
  steps:
  - name: Scale
    text: Ask for three replicas, and the Deployment runs three identical Pods.
    stages:
    - text: The shop runs in a single [Pod](pod/default/web-*). If that Pod fails, the shop is down for a while.
      hide: [deployment/default/web, "'Desired'"]
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, status: {replicas: 1}}
    - text: A Deployment has a [template]('template:' | 'image:') for its Pods, and a number of [replicas]('replicas:').
      manifest: {lines: "2, 4-5, 7, 9-12"}
      show: [deployment/default/web, pod/default/web-*]
    - text: Ask for [three replicas](deployment/default/web@spec.replicas), and the Deployment's ReplicaSet creates two more [Pods](pod/default/web-*).
      show: [all]
      manifest: {lines: "2, 12"}
      point: deployment/default/web '3 '
      timeline:
      - {at: 1s, run: kubectl scale deployment web --replicas=3}
      duration: 5s
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: 3}, status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}}
  - name: Roll out
    text: The Deployment moves from v1 to v2 in a new ReplicaSet, one Pod at a time.
    stages:
    - text: A [new image](deployment/default/web@spec.template.spec.containers[0].image) starts a rollout, which adds a [ReplicaSet for v2](replicaset/default/web-85dcff495) with one Pod.
      show: [all]
      timeline:
      - {at: 1s, run: kubectl set image deployment/web web=web:v2}
      duration: 4s
      pause: true
      checks:
      - expect: {kind: ReplicaSet, metadata: {$original: false}, spec: {replicas: 1}}
      - expect: {kind: ReplicaSet, metadata: {labels: {app: web}, $original: true}, status: {readyReplicas: 3}}
    - text: Here, a [v1](replicaset/default/web-56957db984) Pod is terminated only after a [v2](replicaset/default/web-85dcff495) Pod passes a check, its readiness probe.
      show: [all]
      skip: [{from: 0s, to: 7s}]
      duration: 10s
      pause: true
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, status: {updatedReplicas: 2, readyReplicas: 3}}
      - expect: {kind: ReplicaSet, metadata: {labels: {app: web}}, spec: {replicas: 2}, status: {readyReplicas: 1}}
    - text: This repeats until [v1](replicaset/default/web-56957db984) has no Pods and [v2](replicaset/default/web-85dcff495) has three. No request has failed.
      show: [all]
      point: deployment/default/web '3 '
      skip: [{from: 1s, to: 19s}, {from: 23s, to: 28s}]
      duration: 28s
      checks:
      - script: kubectl get pods -l app=web -o jsonpath='{.items[*].spec.containers[0].image}'
        output: web:v2 web:v2 web:v2
      - expect: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}
      - script: kubectl get events | grep -o 'Scaled down.*' | grep -o 'from.*' | sort -r | xargs
        output: from 3 to 2 from 2 to 1 from 1 to 0
      - expect: {kind: ReplicaSet, metadata: {name: web-85dcff495}, status: {readyReplicas: 3}}
      - script: test -z "$(kubectl logs client)"
  - name: Roll back
    text: The old ReplicaSet is still there, so one command brings v1 back.
    stages:
    - text: The [old ReplicaSet](replicaset/default/web-56957db984) has no Pods, but it still has the template for v1.
      checks:
      - expect: {kind: ReplicaSet, spec: {replicas: 0, template: {spec: {containers: [{image: "web:v1"}]}}}}
    - text: A rollback scales the [old ReplicaSet](replicaset/default/web-56957db984) up again, and the [one for v2](replicaset/default/web-85dcff495) down.
      show: [all]
      point: replicaset/default/web-56957db984 'Revision 3'
      skip: [{from: 5s, to: 12s}]
      timeline:
      - {at: 1s, run: kubectl rollout undo deployment/web}
      duration: 12s
      checks:
      - script: kubectl get pods -l app=web -o jsonpath='{.items[*].spec.containers[0].image}'
        output: web:v1 web:v1 web:v1
      - expect: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}
      - expect: {kind: ReplicaSet, metadata: {labels: {app: web}, $original: true}, status: {readyReplicas: 3}}
    - prediction: ask
      text: v2 needs 10 seconds to start. What happens if you roll it out without the [probe](deployment/default/web@spec.template.spec.containers[0].readinessProbe)?
      show: [all]
  - name: No probe
    failure: true
    text: v2 needs 10 seconds to start. Both rollouts get the same 45 requests.
    view: {diagram: service, focus: service/web}
    stages:
    - text: v2 needs 10 seconds to start. Both rollouts get the same 45 requests.
      timeline:
      - at: 4500ms
        run: >-
          kubectl patch deployment web --type=json
          -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/readinessProbe"}]'
      - {at: 4500ms, run: kubectl set image deployment/web web=web:v2}
      duration: 15s
      pause: true
      futures:
        removes: true
        requests: 45
        changed:
          title: Without a readiness probe
          fails: true
          checks:
          - expect: {kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{readinessProbe: null}]}}}}
          - script: kubectl get pods -l app=web -o jsonpath='{.items[*].spec.containers[0].image}'
            output: web:v2 web:v2 web:v2
          - script: kubectl logs client | grep -q 'Connection refused'
        unchanged:
          title: With a readiness probe
          checks:
          - expect: {kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{readinessProbe: {periodSeconds: 1}}]}}}}
          - script: test -z "$(kubectl logs client)"
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{image: "web:v2", lifecycle: {preStop: {sleep: {seconds: 2}}}}]}}}}
    - prediction: answer
      text: Without a probe, the [v2 Pods](pod/default/web-*) count as ready and get requests before they listen.
      show: [all]
      point: "'not listening' | 'efused'"
