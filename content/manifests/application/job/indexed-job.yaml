# Each Pod gets its own index, from 0 to 4. The init container uses it to pick a planet, and the
# worker prints that name backward.
apiVersion: batch/v1
kind: Job
metadata:
  name: indexed-job
spec:
  completionMode: Indexed
  completions: 5
  parallelism: 3
  template:
    spec:
      restartPolicy: Never
      initContainers:
      - name: input
        image: docker.io/library/bash
        command:
        - bash
        - -c
        - |
          field=$((JOB_COMPLETION_INDEX + 1))
          echo mercury,venus,earth,mars,jupiter | cut -d, -f"$field" > /input/data.txt
        volumeMounts:
        - name: task
          mountPath: /input
      containers:
      - name: worker
        image: docker.io/library/busybox
        command:
        - rev
        - /input/data.txt
        volumeMounts:
        - name: task
          mountPath: /input
      volumes:
      - name: task
        emptyDir: {}
