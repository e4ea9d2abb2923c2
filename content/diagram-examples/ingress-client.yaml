# A client that requests both paths through the Ingress controller.
apiVersion: apps/v1
kind: Deployment
metadata: {name: browser, namespace: orrery-examples}
spec:
  replicas: 1
  selector:
    matchLabels: {app: browser}
  template:
    metadata:
      labels: {app: browser}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: client
        image: busybox:1.36
        command:
        - sh
        - -c
        - |
          controller=ingress-nginx-controller.ingress-nginx
          for host in $controller pages api; do
            until nc -z -w 1 $host 80; do sleep 1; done
          done
          sleep 2
          while true; do
            for path in / /api; do
              wget -q -O /dev/null --header "Host: store.orrery.example" http://$controller$path
              sleep 1
            done
          done
