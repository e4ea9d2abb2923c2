### The Details tab.

## The selected object
web-details-close = Close Details
web-details-component = Kubernetes component
web-details-events = Events
web-details-logs = Logs
web-details-open-diagram = Open diagram
web-details-last-known = This is the object's last known state.
web-details-who = Show who set this value
web-details-edit = Edit
web-details-verdicts = Scheduling result for each node
web-details-causal-order = Listed from effect to cause, not by time:
web-details-causes = How it got here
web-details-written = Who set this value, and why
web-details-scheduling = Show the scheduler's decision
web-details-find-cause = Find root cause
web-details-go-to-time = Go to this time
web-details-back = Back to the problems
web-details-manifest = Manifest
web-details-requests = Requests
web-details-tried = Tried on a copy of the cluster. A fix doesn't change your files.

## The problems
web-problems = Problems
web-problems-count = { $total ->
    [one] 1 problem
   *[other] { $total } problems
}
web-problems-none = No problems
web-problems-none-note = Failing Pods, Services without endpoints and other problems appear here, each with its cause.
web-problems-unsettled = Not working yet
web-problems-unsettled-note = These objects haven't reached their desired state.
web-problems-failing-calls = Failing calls
web-problems-failing-calls-note = These calls fail. A single request may be a test, so it doesn't count as a problem.
web-problems-withheld = { $count ->
    [one] 1 problem is hidden, because a later step asks you to find it.
   *[other] { $count } problems are hidden, because later steps ask you to find them.
}
web-problems-hidden = Explanations are off in this step, so that you can find the cause yourself.
web-problems-more = { $more ->
    [one] 1 more problem isn't listed.
   *[other] { $more } more problems aren't listed.
}
web-problems-more-impacts = and { $more } more

## The assumptions
web-assumptions = Assumptions
web-assumptions-note = Orrery guessed or ignored these things, so a real cluster may behave differently.
web-assumptions-more = { $more ->
    [one] 1 more assumption isn't listed.
   *[other] { $more } more assumptions aren't listed.
}
web-assumptions-description = Image description
web-assumptions-save = Save description

## The events
web-events-filter-note = Also filters the timeline
web-events-list = Event log
web-events-all = Everything
web-events-warnings = Warnings
web-events-actions = User actions
web-events-pods = Pods
web-events-workloads = Workloads
web-events-network = Services and networking
web-events-storage = Configuration and storage
web-events-selected = Only these on the timeline
web-events-count = { $count } times
web-events-filter = Filter the events
web-events-none = There are no events.
