web-assumptions = Assumptions
web-assumptions-note = Orrery guessed or ignored these things, so a real cluster may behave differently.
web-assumptions-more = { $more ->
    [one] 1 more assumption isn't listed.
   *[other] { $more } more assumptions aren't listed.
}
web-assumptions-description = Image description
web-assumptions-save = Save description
