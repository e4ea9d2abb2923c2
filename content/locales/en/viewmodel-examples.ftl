# The examples that a diagram offers when it has nothing of the user's to show.

example-service = The example adds three web servers, a Service and a client that sends requests, in their own namespace.
example-pod = The example adds a Pod with an init container, a sidecar and a shared volume, in its own namespace.
example-daemonset = The example adds a log agent that runs on each node with the label logs=on, in its own namespace.
example-statefulset = The example adds a database with three Pods, each with its own claim and volume, in its own namespace.
example-autoscaler = The example adds a Deployment that scales with a rising and falling load, in its own namespace.
example-ingress = The example adds an Ingress with two paths and a client that sends requests, in their own namespace.
example-ingress-routes = The example adds an Ingress with two paths, in its own namespace. There is no client, because this cluster has no DNS add-on.
example-network-policy = The example adds three workloads and a NetworkPolicy that protects one of them, in their own namespace.
example-storage = The example adds a Pod that writes files to an expandable claim, in its own namespace.
example-config = The example adds a ConfigMap and a Secret that a Pod reads as files and as environment variables, in their own namespace.
example-job = The example adds a Job that runs two Pods at a time until six have succeeded, in its own namespace.
example-cronjob = The example adds a backup that runs now and then every minute, in its own namespace.
example-quota = The example adds a namespace with three Pods and a ResourceQuota that allows four.
example-rbac = The example adds a ServiceAccount, a Role that can read Pods and a RoleBinding, in their own namespace.
example-labels-nodes = The command labels the nodes first.
example-installs-metrics = This cluster has no metrics-server, so the command installs it first.
example-installs-ingress = This cluster doesn't have the ingress-nginx controller, so the command installs it too.
