# The Browser tab.

browser-tab = Browser
browser-empty = Enter the address of a Service or an Ingress host, such as http://web.
