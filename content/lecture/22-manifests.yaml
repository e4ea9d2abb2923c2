apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: manifests, title: Manifests}
cluster: {nodes: 1, provider: none, addons: []}
view: {diagram: deployment, focus: deployment/web}
images:
- {name: web, tags: [v1], size: 5M, listens: [80], onSigterm: 2s}
- {name: api, tags: [v1], size: 5M, listens: [80]}
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
          - name: web
            image: web:v1
            readinessProbe:
              tcpSocket:
                port: 80
              initialDelaySeconds: 2
              periodSeconds: 1
  edited.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
          - name: web
            image: web:v1
            readinessProbe:
              tcpSocket:
                port: 80
              initialDelaySeconds: 2
              periodSeconds: 1
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: api
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: api
    template:
      metadata:
        labels:
          app: api
      spec:
        containers:
        - name: api
          image: api:v1
scene:
  group: Applications
  notes: |
    Commands that you type are hard to review and to repeat. A manifest describes an object in a file,
    which you can keep in Git. `kubectl apply` creates the object if it's missing, and otherwise updates it.
    This scene saves the edit as a second file so that you can compare them. You normally edit the original.

    `kubectl diff` shows what an apply would change. You write the `spec`, which is the desired state, and
    Kubernetes reports the observed state in `status`. A successful apply only means that the spec was stored.

    The cluster doesn't watch your file, so it doesn't undo a manual change. The next apply does, but only
    for the fields that the file sets. Make lasting changes in the file, and leave out `replicas`
    if an autoscaler manages it.
  question: You scaled by hand, but the file still says 3. What happens if you apply it again?
  answer: Apply sets every field that's in the file, so the Deployment goes back to three Pods, without a warning.
  choices:
  - {text: All the Pods stay, why: "Apply compares the file with the cluster, even if the file hasn't changed."}
  - {text: It goes back to 3, right: true, why: "Apply sets every field that's in the file, which undoes the manual change."}
  - {text: Apply reports a conflict, why: "By default, apply overwrites a manual change without a warning."}
  docs: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/
  chapter:
    summary: You describe what you want in a file, and Kubernetes works to make the cluster match it.
    lesson: first-manifest
    task:
      text: >-
        You scaled `web` to four Pods by hand, but its file says `replicas: 3`. The rush is over, so make the cluster
        match the file again.
      from: "4/1"
      hint: >-
        If you delete a Pod, the spec still asks for four, so you get a new one. Change **Replicas** instead.
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: 3, template: {spec: {containers: [{image: "web:v1", readinessProbe: {initialDelaySeconds: 2}}]}}}}
      - expect: {kind: Deployment, metadata: {name: web}, status: {replicas: 3, updatedReplicas: 3, readyReplicas: 3}}
      hints:
      - when: {expect: {kind: Deployment, metadata: {name: web}, spec: {paused: true}}}
        text: >-
          Pausing holds back changes to the Pod template, but it undoes nothing. Resume the rollout.
      - when: {expect: {kind: Deployment, metadata: {name: web}, spec: {template: {$not: {spec: {containers: [{image: "web:v1", readinessProbe: {initialDelaySeconds: 2}}]}}}}}}
        text: >-
          Now the Pod template differs from the file too. Roll back to the revision that the file created.
      - when: {expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: {$not: {$anyOf: [3, 4]}}}}}
        text: >-
          The spec now asks for another number, but not for the three replicas in the file.
      - when:
          all:
          - expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: 4}}
          - ran: kubectl delete pod
        text: >-
          The spec still asks for four replicas, so Kubernetes replaces any Pod that you delete.
      success: >-
        The spec matches the file again, so the next `kubectl apply` will surprise no one. To keep a fourth Pod for
        good, you would change the number in the file, and apply that.
      solution:
      - kubectl scale deployment/web --replicas=3
      wrong:
      - run: kubectl delete pod web-54859b7fd9-27vfm
        reply: The spec still asks
      - run: kubectl scale deployment/web --replicas=5
        reply: The spec now asks
      - run:
        - |-
          kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":null}]}}}}'
        - kubectl scale deployment/web --replicas=3
        reply: Now the Pod template
      - run: kubectl rollout pause deployment/web
        reply: Pausing holds back
  steps:
  - name: Apply
    text: A manifest describes an object, and kubectl apply creates it.
    stages:
    - text: The shop's [api](deployment/default/api) is running, but without a file, its setup is hard to review or repeat.
      view: {diagram: deployment, focus: deployment/api}
      show: [all]
      checks:
      - expect: {kind: Deployment, metadata: {name: api}, status: {readyReplicas: 1}}
    - text: A manifest describes an object's [kind]('kind:'), its [name]('  name:') and its desired state, the [spec]('spec:' | 'replicas:').
      view: {diagram: deployment, focus: deployment/api}
      manifest: {file: web.yaml, lines: 1-6}
    - text: Apply the file, and Kubernetes creates the [Deployment](deployment/default/web) and its [two Pods](pod/default/web-*).
      point: deployment/default/web '2 '
      timeline:
      - {at: 500ms, run: kubectl apply -f web.yaml}
      duration: 6s
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 2}}
  - name: Edit
    text: Editing a file changes nothing yet, and kubectl diff previews the change.
    stages:
    - text: "You edit the file to ask for [three replicas]('replicas: 3'). The cluster still has [two Pods](pod/default/web-*)."
      manifest: {file: edited.yaml, from: web.yaml, lines: 5-6}
    - text: "kubectl diff compares [the cluster]('replicas: 2') with [the file]('replicas: 3'), and changes nothing."
      show: [deployment/default/web, pod/default/web-*]
      output: true
      # kubectl diff exits with 1 when it finds a difference.
      fails: true
      timeline:
      - {at: 500ms, run: kubectl diff -f edited.yaml}
      duration: 2s
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: 2}}
  - name: Status
    text: Apply changes the spec at once, and the status follows when the new Pod is ready.
    stages:
    - text: "You write the [spec]('spec:' | 'replicas: 3'). Kubernetes reports what is really running in the [status](deployment/default/web@status)."
      show: [pod/default/web-*]
      manifest: {file: edited.yaml, lines: 5-6}
    - text: Apply changes the [spec](deployment/default/web@spec.replicas) to 3 at once, but only [two Pods](deployment/default/web@status) are ready.
      show: [pod/default/web-*]
      point: deployment/default/web '2 '
      timeline:
      - {at: 500ms, run: kubectl apply -f edited.yaml}
      duration: 1500ms
      pause: true
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: 3}, status: {readyReplicas: 2}}
    - text: "The object holds both: the [spec]('spec:' | deployment/default/web@spec.replicas) asks for three Pods, and the [status]('status:' | 'readyReplicas' | deployment/default/web@status) has two ready."
      show: [pod/default/web-*, "'replicas:'"]
      output: true
      timeline:
      - {at: 300ms, run: kubectl get deployment web -o yaml}
      duration: 500ms
      pause: true
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: 3}, status: {readyReplicas: 2}}
    - text: Once the third Pod is ready, the [spec]('spec:' | deployment/default/web@spec.replicas) and the [status]('status:' | 'readyReplicas' | deployment/default/web@status) agree.
      show: [pod/default/web-*, "'replicas:'"]
      output: true
      timeline:
      - {at: 2800ms, run: kubectl get deployment web -o yaml}
      duration: 3s
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: 3}, status: {readyReplicas: 3}}
  - name: By hand
    text: kubectl scale changes the cluster, but not the file.
    stages:
    - text: On a busy day, you scale to [four Pods](pod/default/web-*) by hand, and don't update the file.
      show: [deployment/default/web]
      point: deployment/default/web '4 '
      timeline:
      - {at: 500ms, run: kubectl scale deployment web --replicas=4}
      duration: 5s
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 4}}
    - prediction: ask
      text: "You [scaled by hand](deployment/default/web@spec.replicas | deployment/default/web@status), but the file [still says 3]('replicas: 3'). What happens if you apply it again?"
      show: [pod/default/web-*]
      manifest: {file: edited.yaml, lines: 5-6}
  - name: Undone
    failure: true
    text: The next apply undoes the manual change.
    stages:
    - text: "Before the next apply, you scale again, to [five Pods](deployment/default/web@spec.replicas | deployment/default/web@status). The file [still says 3]('replicas: 3')."
      show: [pod/default/web-*]
      manifest: {file: edited.yaml, lines: 5-6}
      timeline:
      - {at: 500ms, run: kubectl scale deployment web --replicas=5}
      duration: 5s
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 5}}
    - text: "Apply sets [replicas](deployment/default/web@spec.replicas) back to the [file's value]('replicas: 3'), so two Pods terminate."
      show: [pod/default/web-*]
      manifest: {file: edited.yaml, lines: 5-6}
      timeline:
      - {at: 1s, run: kubectl apply -f edited.yaml}
      duration: 2500ms
      pause: true
      checks:
      - {expect: {kind: Pod, metadata: {deletionTimestamp: {$not: null}}}, atLeast: 2, atMost: 2}
    - prediction: answer
      text: Only [three Pods](deployment/default/web@status) are left. To make a change last, put it in the file.
      show: [pod/default/web-*]
      point: deployment/default/web '3 '
      duration: 3s
      checks:
      - expect: {kind: Deployment, metadata: {name: web}, spec: {replicas: 3}, status: {replicas: 3}}
