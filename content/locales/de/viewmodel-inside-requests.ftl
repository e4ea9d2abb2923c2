# The kube-proxy and request path diagrams.
