## The list of diagrams

web-sidebar-cluster = Cluster
web-sidebar-application = Application
web-sidebar-pod = Pod
web-sidebar-deployment = Deployment
web-sidebar-statefulset = StatefulSet
web-sidebar-daemonset = DaemonSet
web-sidebar-job = Job
web-sidebar-service = Service
web-sidebar-ingress = Ingress
web-sidebar-namespace = Namespace
web-sidebar-configuration = Configuration
web-sidebar-storage = Storage
web-tabs-label = { $title } views
web-tab-map = Map
web-tab-components = Components
web-tab-containers = Containers
web-tab-timeline = Timeline
web-tab-rollout = Rollout
web-tab-endpoints = Endpoints
web-tab-objects = Objects
web-sidebar-failing = Has problems
web-sidebar-menu = { $title } diagram

## The panes

web-workspace-tabs = Panes
web-workspace-files = Files
web-workspace-text = Text
web-workspace-more = More
web-workspace-expand = Expand
web-workspace-expand-diagram = Expand diagram
web-workspace-resize-columns = Resize columns
web-workspace-resize-terminal = Resize terminal
web-workspace-resize-editor = Resize editor
web-workspace-resize-text = Resize lesson text
web-workspace-resize-task = Resize task
web-workspace-resize-hint = Drag, or use the arrow keys
web-header-breadcrumb = Breadcrumb
web-terminal-split = Split terminal
web-terminal-output-of = Output of terminal { $number }
