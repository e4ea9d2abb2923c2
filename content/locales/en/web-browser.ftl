# The Browser tab.

browser-tab = Browser
browser-empty = Enter the address of a Service or an Ingress host.
browser-address = Address
browser-reload = Reload the page
browser-auto-reload = Auto-reload
browser-client = Send requests from
browser-client-automatic = Automatic
browser-client-chosen = Auto: { $client }
browser-client-outside = Outside the cluster
browser-page = Page served by the cluster
browser-from = from
browser-open = Open { $url }
browser-demo = Deploy the demo application
