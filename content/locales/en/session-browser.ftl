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
browser-status-redirect-loop = Redirect loop
browser-status-redirects = Too many redirects

browser-cause-dependency = The server's request to { $address } failed.
browser-cause-certificate = A real browser would reject this site's certificate: { $why }.
browser-cause-own-pod = This Pod sent the request to itself, which a NetworkPolicy never blocks. To test NetworkPolicy { $policy }, choose another client.
browser-cause-redirect-loop = The redirects lead back to an earlier address: { $chain }
browser-cause-redirects = This tab follows at most { $count } redirects: { $chain }
