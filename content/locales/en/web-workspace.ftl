## The list of diagrams

web-picker-choose = Choose a diagram
web-picker-components = Cluster and components
web-picker-objects = Objects
web-picker-overviews = Overviews and tools
web-picker-failing = Has problems
web-picker-lacking = None in this cluster
web-tabs-label = Related views
web-tab-policies = Policies
web-tab-map = Map
web-tab-components = Components
web-tab-containers = Containers
web-tab-timeline = Timeline
web-tab-rollout = Rollout
web-tab-endpoints = Endpoints
web-tab-objects = Objects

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
