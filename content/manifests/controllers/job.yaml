# Runs one Pod to completion. Its log has the first 2,000 digits of pi.
apiVersion: batch/v1
kind: Job
metadata:
  name: pi
spec:
  backoffLimit: 4
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: pi
        image: perl:5.34.0
        command:
        - perl
        - -Mbignum=bpi
        - -E
        - say bpi(2000)
