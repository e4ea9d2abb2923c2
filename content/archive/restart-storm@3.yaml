apiVersion: orrery.dev/v1
kind: Lesson
metadata:
  name: restart-storm
  title: "The database is down for maintenance, and now all the frontend Pods keep restarting."
  minutes: 7
  concepts: [probes, Deployment]
opens: 150s
view: {diagram: cluster}
variants:
  app: [web, shop, blog]
  db:
  - {name: postgres, image: "postgres:16", port: 5432}
  - {name: redis, image: "redis:7", port: 6379}
cluster: {nodes: 3, provider: none, addons: [dns]}
seed: 1
timeline:
- {at: 50s, run: "kubectl scale deployment {db.name} --replicas=0"}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {db.name}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: {db.name}}
    template:
      metadata:
        labels: {app: {db.name}}
      spec:
        terminationGracePeriodSeconds: 2
        containers:
        - name: database
          image: {db.image}
          env:
          - {name: POSTGRES_PASSWORD, value: not-a-real-one}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {db.name}
  spec:
    selector: {app: {db.name}}
    ports:
    - port: {db.port}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {app}
  spec:
    replicas: 3
    selector:
      matchLabels: {app: {app}}
    template:
      metadata:
        labels: {app: {app}}
      spec:
        terminationGracePeriodSeconds: 2
        volumes:
        - name: health
          emptyDir: {}
        containers:
        - name: nginx
          image: nginx:1.27
          livenessProbe:
            exec: {command: [cat, /health/ok]}
            initialDelaySeconds: 10
            periodSeconds: 3
          volumeMounts:
          - {name: health, mountPath: /health}
        - name: health-check
          image: busybox:1.36
          command:
          - sh
          - -c
          - |
            while true; do
              if nc -z -w 1 {db.name} {db.port}; then
                touch /health/ok
              else
                echo "unhealthy: cannot connect to {db.name}"
                rm -f /health/ok
              fi
              sleep 5
            done
          volumeMounts:
          - {name: health, mountPath: /health}
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {app}
  spec:
    selector: {app: {app}}
    ports:
    - port: 80
symptom:
- expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{db.name}"}, spec: {replicas: 0}}
- script: test "$(kubectl get pods -l app={app} --no-headers | awk '$4 >= 2' | wc -l)" -eq 3
steps:
- name: repair
  hideDiagnosis: true
  text: |
    The `{app}` Pods can serve most pages without the database, `{db.name}`, which has to stay down for now.
    Stop the restarts. Kubernetes should still restart nginx if it hangs.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {labels: {app: "{app}"}}, status: {containerStatuses: [{name: nginx, ready: true, restartCount: 0}]}}
    atLeast: 3
    hold: 45s
    text: Three {app} Pods run for 45 seconds without a restart
    why: "Ready and never restarted: {count} of 3."
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "{app}"}
      spec:
        template:
          spec:
            containers:
            - name: nginx
              livenessProbe:
                $anyOf: [{httpGet: {port: 80}}, {tcpSocket: {port: 80}}, {exec: {$command: {$matches: '\b(curl|wget|nc) |/dev/tcp/'}}}]
                $not: {exec: {$command: {$matches: '(\|\||;) *(true|:|exit 0) *$'}}}
    text: The liveness probe would notice if nginx hangs
    why: The probe is missing, or passes without a response from nginx.
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{db.name}"}, spec: {replicas: 0}}
    keep: true
    text: The database stays down
    why: The maintenance isn't finished.
  - expect:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "{app}"}
      spec:
        template:
          spec:
            $not:
              containers: [{livenessProbe: {exec: {$command: {$matches: /health/ok}}}}, {$command: {$matches: rm -f /health/ok}}]
    text: New Pods won't restart because of the database
    why: The cause is still in the Pod template.
  hints:
  - {after: 60s, text: "Is nginx crashing, or is something stopping it?"}
  - {after: 120s, text: "Read `kubectl get events`{run}, the `Liveness` line in `kubectl describe deployment {app}`{run}, and `kubectl logs deploy/{app} -c health-check`{run}."}
  - {after: 180s, text: "The `livenessProbe` reads a file that `health-check` removes while `{db.name}` is unreachable. Make the probe test nginx itself, with `httpGet` or `tcpSocket` on port 80: `kubectl edit deployment {app}`{run}"}
  - when: {expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: "{db.name}"}, spec: {replicas: 1}}}
    text: Starting the database hides the problem until its next outage. Scale it back to 0.
  solution:
  - |-
    kubectl patch deployment {app} --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe","value":{"httpGet":{"path":"/","port":80}}}]'
  alternatives:
  - - |-
      kubectl patch deployment {app} --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe","value":{"tcpSocket":{"port":80}}}]'
  - - |-
      kubectl patch deployment {app} --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe","value":{"exec":{"command":["curl","-sf","http://localhost/"]}}}]'
  wrong:
  - run: |-
      kubectl patch deployment {app} --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe","value":{"exec":{"command":["ls","/health"]}}}]'
    rejected: true
  - {run: "kubectl scale deployment {db.name} --replicas=1", hint: Starting the database}
  - run: "kubectl get deployment {app} -o yaml | sed 's/initialDelaySeconds: 10/initialDelaySeconds: 200/' | kubectl replace -f -"
    rejected: true
next: |
  **Cause:** the liveness probe relied on a health check that included the database. When the database stopped, the probe failed in every
  replica at once, and the kubelets restarted them all. A restart can't fix a dependency, so a liveness probe should test only its own process.

  **How to find it:** when restart counts rise together, look for "Liveness probe failed" events, then read the probe.

  Read more: [Liveness, readiness and startup probes](https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/)
