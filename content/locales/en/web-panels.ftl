web-panel-editor = Editor
web-differences = Differences

web-editor-present = Present
web-editor-apply = Apply
web-editor-download = Download
web-editor-lesson-live = The lesson updates as you type.
web-editor-keys = Tab indents. To leave the editor, press Escape, then Tab.
web-editor-files = Files
web-editor-new-file = New file
web-editor-new = New…
web-editor-open = Open…
web-editor-close = Close { $name }
editor-open-folder = Open folder…
editor-menu = File menu
editor-all-files = All files
editor-vim = Vim keys
editor-unapplied = Has unapplied edits
editor-discard = Discard draft
editor-empty-file = Empty file
editor-remove-folder = Close folder { $name }
editor-confirm-discard = Discard your edits to { $name }?
editor-conflict = { $name } changed in the terminal, without your edits. Which version do you want?
editor-conflict-deleted = { $name } no longer exists in the terminal. Do you want to keep your version?
editor-keep-draft = Keep my version
editor-use-terminal = Use the terminal's version
editor-show-terminal = Show the terminal's version
editor-choose-first = Not saved: choose a version first.
editor-locked = This is the file as it was then. Return to the present to continue your draft.
editor-file-too-large = { $name } is too large. The editor opens files of up to 3 MiB.
editor-rendered = Rendered manifests
editor-binary-file = This file isn't text, so it can't be edited.
editor-folder-unreadable = The folder opened without the files that the browser can't read ({ $count } in all), such as { $path }.
editor-folder-too-large = The folder is too large. Orrery opens up to 5,000 files and 32 MiB.
editor-vim-normal = Press i to type, :wq to save and close, or :q! to discard
editor-vim-insert = Press Esc, then :w to save or :wq to close
editor-nano-hint = Ctrl-O saves, Ctrl-X exits, Ctrl-F searches
editor-nano-modified = Save your changes? Press Y for yes, N for no, or Esc to cancel.
editor-script-error = { $name }, line { $line }:
editor-unsupported = This editor doesn't support "{ $name }".
editor-unsupported-option = This editor doesn't support "{ $name }". :set all lists its options.
editor-unsupported-shell = This editor can't run shell commands. Save with :w, then run the command in the terminal.
editor-unsupported-write = Not saved: :w takes no file name or range here. To copy the text, yank it with :%y, run vim FILE in the terminal, and press p.
editor-search = Find and replace
editor-search-find = Find
editor-search-replacement = Replace with
editor-search-next = Next
editor-search-previous = Previous
editor-search-case = Match case
editor-search-regexp = Regular expression
editor-search-word = Whole word
editor-search-replace = Replace
editor-search-replace-all = Replace all
editor-search-close = Close search
editor-exit = Save and exit
editor-save = Save
editor-saved = Saved
editor-position = Ln { $line }, Col { $column }
web-editor-errors = { $count } errors
web-editor-line = Line { $line }
web-editor-line-column = Line { $line }, column { $column }

web-scene-preview = Scene preview
web-scene-preview-click = Put the cursor in a sentence, then click a shape
web-scene-preview-playing = Playing…
web-scene-preview-outdated = Last picture before the error
web-scene-preview-none = Fix the error to see this stage
web-scene-check-playing = Checking the scene…
web-scene-check-failed = The scene couldn't be checked: { $reason }
web-scene-check-passed = The scene has no mistakes.
web-scene-check-mistakes = { $count ->
    [one] 1 mistake
   *[other] { $count } mistakes
}

web-faults-menu = Break
web-faults-menu-suffix = something
web-faults-restore = Restore
web-faults-control-plane = Control plane
web-faults-power-on = Power on { $name }
web-faults-power-off = Power off { $name }
web-faults-power-off-effect = The node becomes NotReady after 50 s. If another node is Ready, Deployments replace their Pods five minutes later. StatefulSets and DaemonSets wait for the node, and a Pod without a controller isn't replaced.
web-faults-power-off-only-effect = The node becomes NotReady after 50 s. It's the only node, so its Pods aren't evicted. The simulated control plane keeps running, but a real one on this node would stop.
web-faults-reconnect = Reconnect { $name }
web-faults-partition = Partition { $name }
web-faults-partition-effect = The node's Pods keep running, but the control plane gets no status updates from it.
web-faults-plug = Plug in { $name }
web-faults-unplug = Unplug { $name }
web-faults-etcd-unplug-effect = Stops this member. etcd keeps working while it has quorum; without quorum, all writes fail.
web-faults-etcd-partition-effect = Only the side with quorum has a leader. The API server can reach only the members on its own side.

web-details = Details
web-show-values = Show values
web-hide-values = Hide values
web-run-hint = Run in the terminal

web-tree-label = Cluster objects
web-tree-more = { $count ->
    [one] 1 more object isn't
   *[other] { $count } more objects aren't
} listed. Use kubectl get in the terminal.

web-terminal-later = later
web-terminal-other-branch = on another branch
web-terminal-output = Terminal output
web-terminal-context = Context { $context }, namespace { $namespace }
web-terminal-command = Command line
web-terminal-hidden-input = Hidden input
web-terminal-stdin = Input for the running command
web-terminal-stop = Stop
web-copy = Copy
web-terminal-clear = Clear the terminal
web-terminal-tab = Terminal { $number }
web-terminal-tabs = Terminals
web-terminal-close = Close this terminal
web-terminal-placeholder = Type a command
web-terminal-queued = queued
web-terminal-loading = Loading the shell and kubectl…
web-terminal-welcome = A Kubernetes cluster, simulated in this tab
web-terminal-welcome-input = Type a command, or drop your manifests here. Nothing is uploaded.
web-terminal-welcome-new = New to Kubernetes?
web-terminal-welcome-guide = Start with the story
web-terminal-welcome-lessons = Start with a lesson
web-terminal-offer-get = see what is running
web-terminal-offer-scale = watch Pods appear
web-terminal-offer-drain = move them away
web-terminal-equivalent = equivalent command:
web-terminal-earlier = Show { $rows ->
    [one] 1 earlier line
   *[other] { $rows } earlier lines
}
web-terminal-dropped = { $rows ->
    [one] 1 earlier line was
   *[other] { $rows } earlier lines were
} discarded
web-terminal-running = Running. Press Ctrl-C to stop.
web-terminal-unanswered = This command hadn't responded when the run was saved, so it may not have run.
web-terminal-ended = This command ended when the run was reopened. Run it again to continue.
web-terminal-run = Run command
web-terminal-ctrl-w = The browser keeps Ctrl-W for closing the tab. At the prompt, Alt-W deletes a word.
web-terminal-key-row = Extra keys
web-terminal-completions = Completions
web-terminal-keys = Tab completes, and Ctrl-R searches the history. To leave the field, press Escape, then Tab.

web-traffic-totals = Clients have sent { $all ->
    [one] 1 request
   *[other] { $all } requests
}; { $lost } failed.
web-traffic-dry-runs = Auto-reloads are dry runs, and aren't listed or counted.
web-traffic-requests = Requests
web-traffic-path = Request path
web-traffic-empty = Open an address, or run curl in the terminal. Then click the request here to see its path.
web-traffic-only = Only { $name }
web-traffic-summary = { $url } · sent from { $client } · { $duration }
web-traffic-outside = outside the cluster
web-traffic-hops = Hops
web-traffic-rules = iptables rules
web-traffic-close = Close the path
web-traffic-passed = passed
web-traffic-selected = selected
web-traffic-skipped = not selected
web-traffic-dropped = dropped
