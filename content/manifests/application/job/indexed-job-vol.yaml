# Each Pod's index is also an annotation, so the downward API can give it to the worker as a file.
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
        downwardAPI:
          items:
          - path: data.txt
            fieldRef:
              fieldPath: metadata.annotations['batch.kubernetes.io/job-completion-index']
