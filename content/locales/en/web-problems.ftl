### The Problems list and the Resources view.

web-problems = Problems
web-problems-tabs = Right panel
web-problems-count = { $total ->
    [one] 1 problem
   *[other] { $total } problems
}
web-problems-none = No problems
web-problems-none-note = Failing Pods, Services without endpoints and other problems appear here, each with its cause.
web-problems-unsettled = Not working yet
web-problems-unsettled-note = These objects haven't reached their desired state.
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
web-problems-edit = Edit
web-problems-no-events = This object has no Events.

web-resilience = Resilience test
web-resilience-question = Does my application survive rollouts, drains and node failures?
web-resources = Resources
web-resources-question = Which objects exist?
web-resources-kinds = Kinds
web-resources-all-namespaces = All namespaces
web-resources-filter = Filter
web-resources-selector = Labels
web-resources-wide = Wide
web-resources-close = Show diagram
web-resources-total = { $total ->
    [0] No objects match.
    [one] 1 object
   *[other] { $total } objects
}
web-resources-overflow = { $hidden ->
    [0] List all in Resources: { $listing }
   *[other] List { $hidden } more in Resources: { $listing }
}
web-resources-from-find = List the { $kind } matches in Resources
