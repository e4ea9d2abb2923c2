## The list of diagrams

web-sidebar-cluster = Cluster
web-sidebar-application = Anwendung
web-sidebar-pod = Pod
web-sidebar-deployment = Deployment
web-sidebar-statefulset = StatefulSet
web-sidebar-daemonset = DaemonSet
web-sidebar-job = Job
web-sidebar-service = Service
web-sidebar-ingress = Ingress
web-sidebar-namespace = Namespace
web-sidebar-configuration = Konfiguration
web-sidebar-storage = Storage
web-tabs-label = Ansichten für { $title }
web-tab-map = Karte
web-tab-components = Komponenten
web-tab-containers = Container
web-tab-timeline = Zeitleiste
web-tab-rollout = Rollout
web-tab-endpoints = Endpunkte
web-tab-objects = Objekte
web-sidebar-failing = Hat Probleme
web-sidebar-menu = Diagramm: { $title }

## The panes

web-workspace-tabs = Bereiche
web-workspace-files = Dateien
web-workspace-text = Text
web-workspace-more = Mehr
web-workspace-expand = Vergrößern
web-workspace-expand-diagram = Diagramm vergrößern
web-workspace-resize-columns = Breite der Spalten ändern
web-workspace-resize-terminal = Höhe des Terminals ändern
web-workspace-resize-editor = Breite des Editors ändern
web-workspace-resize-text = Breite des Lektionstexts ändern
web-workspace-resize-task = Höhe der Aufgabe ändern
web-workspace-resize-hint = Ziehen oder Pfeiltasten verwenden
web-header-breadcrumb = Navigationspfad
web-terminal-split = Terminal teilen
web-terminal-output-of = Ausgabe von Terminal { $number }
