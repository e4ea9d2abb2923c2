apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: timetable, title: Publish a timetable}
cluster: {nodes: 1, provider: none, addons: [dns]}
seed: 1
files:
  timetable.txt: |
    Ferries leave hourly
  k8s/board.yaml: |
    apiVersion: v1
    kind: Pod
    metadata: {name: board}
    spec:
      containers:
      - name: board
        image: nginx:1.27
        volumeMounts: [{name: timetable, mountPath: /usr/share/nginx/html}]
      volumes: [{name: timetable, configMap: {name: timetable}}]
  extra/glossary.txt: |
    A berth is where a ferry docks
steps:
- name: store
  text: Store `timetable.txt` in a ConfigMap named `timetable`.
  checks:
  - expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: timetable}, data: {timetable.txt: "Ferries leave hourly\n"}}
  solution: [kubectl create configmap timetable --from-file=timetable.txt]
- name: serve
  text: Create the Pod in `k8s/board.yaml`.
  checks:
  - expect: {apiVersion: v1, kind: Pod, metadata: {name: board}, status: {phase: Running}}
  solution: [kubectl apply -f k8s/board.yaml]
