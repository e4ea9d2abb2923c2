# The Browser tab's status line and error pages.

browser-client-external = Outside the cluster
browser-detail = after { $ms } ms
browser-detail-node = on { $node } · { $ms } ms
browser-inspect = Inspect the { $kind }
browser-truncated = The response is too long to show in full. This is the first { $count } characters.
browser-invalid-url = Invalid address
browser-invalid-url-cause = Enter an HTTP or HTTPS address, such as http://web or web:8080/path.
browser-client-gone = No client
browser-client-gone-cause = { $client } is no longer running. Choose another client.

browser-status-refused = Connection refused
browser-status-reset = Connection reset
browser-status-timeout = Connection timed out
browser-status-unresolved = Host not found

browser-cause-dependency = The server's request to { $address } failed.
browser-cause-no-host = Cluster DNS has no address for { $name }. Check the Service's name, and add its namespace if the client is in another one.
browser-cause-no-host-outside = No Ingress or Gateway has the host { $name }. Service names resolve only inside the cluster.
browser-cause-dns-down = The lookup of { $name } got no answer. Check the CoreDNS Pods, and that no NetworkPolicy blocks port 53.
browser-cause-cluster-ip = A cluster IP is reachable only from inside the cluster. Choose a Pod as the client.
browser-cause-no-port = Service { $name } doesn't forward port { $port }. Check the port in the address.
browser-cause-no-endpoints = Service { $name } has no ready endpoints for this port.
browser-cause-no-service = The Ingress routes to Service { $name }, which doesn't exist.
browser-cause-not-listening = Pod { $name } isn't listening on port { $port }. Check the Service's targetPort, and that the container is running.
browser-cause-no-response = Pod { $name } accepted the connection on port { $port }, but sent no HTTP response.
browser-cause-denied = No rule in NetworkPolicy { $policies } allows this connection.
browser-cause-no-rule = The ingress controller has no rule for host { $host } and path { $path }. Check the rules and the ingressClassName.
browser-cause-no-backend = The route's backend doesn't exist or has no ready endpoints.
browser-cause-certificate = A real browser would reject this site's certificate: { $why }.
browser-cause-hop = The request ended here: { $hop }.
