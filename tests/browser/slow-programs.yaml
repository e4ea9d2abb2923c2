# A lesson whose programs never stop computing, so that it takes minutes to open.
apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: slow-programs, title: Slow programs}
opens: 50m
timeline:
- at: 1s
  run: >-
    kubectl create deployment busy --image=node:20-alpine --replicas=5 --
    node -e 'setInterval(() => { for (let i = 0; i < 1e4; i++) Math.sqrt(i) }, 10)'
steps:
- {name: watch, text: Watch the Pods., unchecked: true}
