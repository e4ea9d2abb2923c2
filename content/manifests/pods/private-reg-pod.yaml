# The Secret regcred holds the registry login. Replace the image with your own.
apiVersion: v1
kind: Pod
metadata:
  name: private-reg
spec:
  imagePullSecrets:
  - name: regcred
  containers:
  - name: private-reg-container
    image: <your-private-image>
