web-undo = Undo
web-close = Close
web-terminal = Terminal
web-diagrams = Diagrams

web-notice-back = Previous cluster
web-notice-reset = Start fresh
web-notice-report = Show report
web-notice-view = View it
web-notice-unclaimed = This browser has older saved work for this lesson. Its student is unknown, so you can view it but not submit it.
web-notice-unknown-run = The run at this address isn't saved in this browser, so it can't be opened. To send a run to someone, use Share.
web-notice-unknown-student = an unknown student
web-notice-language-failed = The translation couldn't be downloaded, so the page is in English. Check your connection and try again.
web-notice-too-long-for-lms = Your work is now too large to save on the learning platform. Your score is still reported, but you can't continue further work on another computer.
web-notice-bad-file = The browser couldn't read this file. Check that it still exists and that you may read it.
web-notice-previous-saved = Your previous cluster was saved.
web-notice-previous-saving = Saving your previous cluster…
web-notice-previous-unsaved = Only this tab has your previous cluster.
web-notice-restarted = The simulator crashed and was restarted.
web-notice-bookmarked = Bookmarked { $time } as "{ $name }". Your bookmarks are the steps of Present mode.
web-loading = Loading…
web-notice-draft-restored = Your draft of { $name } was restored.
web-notice-resumed = Your cluster is as it was last saved.
web-notice-latest = Another of your clusters has more recent changes.
web-notice-opened-same = Opened at { $at }. The state matches the original.
web-notice-opened-different = Opened at { $at }, with other results than the original. The run may come from another version of Orrery. { $differences }
web-notice-opened-incomplete = Opened at { $at }. The sender left out { $paths }, so this cluster may differ from theirs. { $differences }
web-notice-more-differences = To see all { $count }, pass the original link or run file to orrery run --replay.
web-notice-opened = Opened at { $at }.

web-worker-unsupported = This browser couldn't start the simulator's Web Worker. Try a current browser.
web-worker-bad-message = The page couldn't read a message from the simulator. Reload the page. Details: { $error }
web-worker-failed = The simulator didn't start. { $error }

web-figure-controls = Figure controls
web-timeline-clock = Cluster time
web-figure-unknown-scene = The lecture has no scene "{ $name }".
web-figure-scenes = Use a number from 1 to { $count }, or one of these names: { $names }.
web-figure-unknown-diagram = There is no diagram "{ $name }".
web-figure-diagrams = Use one of these names: { $names }.
web-figure-open = Open in Orrery

web-shortcut-play = Pause or resume the clock
web-shortcut-step = Previous or next event
web-shortcut-undo = Undo or redo
web-shortcut-seek = On the timeline: go to another time
web-shortcut-range = On the timeline: select a time range
web-shortcut-object-event = On the timeline: next or previous event of the selected object
web-shortcut-speed = Slow down or speed up
web-shortcut-neighbor = Select the neighboring object
web-shortcut-parent = Select the parent or the first child
web-shortcut-inspect = Show the selected object in Details
web-shortcut-diagram = Open the selected object's diagram
web-shortcut-zoom = Zoom in, zoom out or fit
web-shortcut-break = Break something
web-shortcut-traffic = Send a request from the Browser tab
web-shortcut-follow = Follow the last change, or go to its next hop
web-shortcut-hop = Previous or next hop; while presenting, previous or next step or bookmark
web-shortcut-lecture = In Present: overview, speaker notes, reset the step
web-shortcut-improvise = In Present: break something, skip the wait
web-shortcut-blank = In Present: blank the screen
web-shortcut-full-screen = In Present: enter full screen
web-shortcut-scene = In the lecture: previous or next scene
web-shortcut-bookmark = Bookmark the current time
web-shortcut-terminal = Go to the terminal
web-shortcut-tree = Go to the object tree
web-shortcut-group = Open a group of diagrams; press again for its next diagram
web-shortcut-help = Show this help
web-shortcut-find = Find an object, a diagram, a command or a lesson
web-shortcut-terminal-global = Go to the terminal, even from a text field
web-shortcut-apply = In the editor: apply the manifest

web-theme-light = Light
web-theme-dark = Dark
web-theme-projector = Projector

web-header-doors = Main
web-header-playground = Playground
web-header-learn = Learn
web-header-teach = Teach
web-header-playground-hint = Show this cluster without the text
web-settings = Settings
web-help = Help
web-present = Present
web-find = Find
web-header-share = Share
web-tree = Object tree
web-header-more = More
web-settings-theme = Theme
web-settings-language = Language
web-new-cluster = New cluster
web-shortcuts = Shortcuts
web-fidelity = What is simulated
web-help-crash-report = Crash report

web-announce-label = Cluster events
web-announce-more = { $text } { $count ->
    [one] One more change.
   *[other] { $count } more changes.
}

web-crash-unavailable = The simulator isn't running
web-crash-retry = Try again
web-crash-again = The simulator crashed again
web-crash-restart = Start fresh
web-crash-rewind = Rewind to before the crash
web-crash-explanation = The simulator stopped because an internal check failed. Your work isn't lost: the cluster can be rewound to just before the crash.
web-crash-seed = Seed:
web-crash-replay = To reproduce the crash, save the report below to a file and run:
web-crash-report = Crash report with the seed, the scenario and all actions
web-crash-copy = Copy report

web-copied = Copied
web-dialog-share = Share this moment
web-dialog-answer = Your answer
web-dialog-crashed = The simulator crashed
web-fidelity-intro = Orrery simulates Kubernetes { $version }. It runs entirely in this tab and sends no data to a server.
web-fidelity-licenses = Third-party licenses
web-fidelity-simulated = Simulated
web-fidelity-simulated-list = The API with its defaults and responses, etcd with revisions and watches, the controllers, the scheduler, the kubelets, kube-proxy's iptables rules and cluster DNS.
web-fidelity-simplified = Simplified
web-fidelity-simplified-list = A container image is a scripted behavior: its startup time, ports, logs and exit. Durations come from a seeded random number generator.
web-fidelity-absent = Not simulated
web-fidelity-absent-list = No real containers run, and no network traffic leaves the tab.
web-dialog-shortcuts-scope = Single-key shortcuts work while the diagram or the timeline has focus. The / key works anywhere outside a text field. Typing after a click goes to the terminal, so use Tab to reach the diagram.
web-dialog-shortcuts-enable = Enable single-key shortcuts

web-find-label = Name, kind, label or status
web-find-results = Results
web-diagram = Diagram
web-find-hint = Search for an object, a status, a diagram, a command or a lesson.
web-find-show-in = Show in the { $title } diagram
web-find-lesson = Lesson
web-find-incident = Incident
web-find-page = Page
web-find-tab = Tab
web-find-clock = Clock
web-find-files-keywords = editor manifest YAML
web-find-browser-keywords = traffic HTTP requests
web-find-details-keywords = problems inspector manifest events logs
web-find-history-keywords = actions bookmarks branches
web-find-learn-keywords = lessons incidents practice exam
web-find-teach-keywords = class link grade submissions slides scenes
web-find-open-keywords = file folder address
web-find-follow = Follow the last change
web-find-pause = Pause the clock
web-find-resume = Resume the clock
web-find-previous-event = Previous event
web-find-next-event = Next event
web-find-next-timer = Skip to the next timer
web-find-step-keywords = step
web-find-undo = Undo
web-find-redo = Redo
web-find-not-ready-more = { $more ->
    [one] 1 more object isn't ready.
   *[other] { $more } more objects aren't ready.
}
web-find-none = No matches.
web-find-more = { $more ->
    [one] 1 more match.
   *[other] { $more } more matches.
}

web-cluster-dns = DNS: resolves Service names
web-cluster-ingress = Ingress controller: routes external HTTP traffic
web-cluster-gateway = Gateway API: the successor to Ingress
web-cluster-metrics = Metrics: for kubectl top and autoscaling
web-cluster-storage = Storage: provisions volumes dynamically
web-cluster-intro = The new cluster replaces the current one, which is saved in this browser.
web-cluster-intro-unsaved = The new cluster replaces the current one, which may have unsaved changes.
web-nodes = Nodes
web-cluster-platform = Platform
web-cluster-platform-none = None
web-cluster-platform-note = sets node names, context, storage and add-ons
web-cluster-workers = Worker nodes
web-cluster-workers-note = leave empty for the platform's default
web-cluster-nodes-note = up to 5,000
web-cluster-cpu = CPU per node
web-cluster-cpu-note = cores, such as 4 or 500m
web-cluster-memory = Memory per node
web-cluster-zones = Zones
web-cluster-provider = Cloud provider
web-cluster-provider-none = None (bare metal)
web-cluster-provider-note = provides load balancers and disks
web-cluster-addons = Add-ons
web-cluster-control-plane = Control plane node: runs the components as Pods (bare metal with one etcd member only)
web-cluster-etcd = etcd members
web-cluster-etcd-note = 3 members tolerate 1 failure
web-cluster-proxy-delay = kube-proxy delay
web-cluster-proxy-delay-note = such as 2s: delays iptables updates
web-cluster-seed = Seed
web-cluster-seed-note = the same seed gives the same run
web-cluster-start-sample = Start with sample app
web-cluster-start-empty = Start empty
web-cluster-largest = Start the largest cluster
web-cluster-largest-note = 5,000 nodes and 150,000 Pods. This takes a few minutes and about 2 GiB of memory.
web-cluster-file-too-large = This file is too large to open. The limit is 256 MiB for a saved run, and 3 MiB for YAML and JSON.

web-title = Orrery: a Kubernetes simulator
web-title-exam = Exam: { $title }
web-title-draft = Writing a lesson: { $title }
