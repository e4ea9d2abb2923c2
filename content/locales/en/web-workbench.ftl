## The list of diagrams

web-sidebar-cluster = Cluster
web-sidebar-workloads = Workloads
web-sidebar-networking = Networking
web-sidebar-config = Config and access
web-sidebar-failing = Has problems
web-sidebar-menu = { $title } diagram
web-header-search = Find an object or view
