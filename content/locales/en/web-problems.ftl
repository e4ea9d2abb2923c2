### The Resources view.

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
