## The list of diagrams

web-sidebar-cluster = Cluster
web-sidebar-workloads = Workloads
web-sidebar-networking = Netzwerk
web-sidebar-config = Daten und Zugriff
web-sidebar-failing = Hat Probleme
web-sidebar-menu = Diagramm: { $title }
web-header-search = Objekt oder Ansicht
