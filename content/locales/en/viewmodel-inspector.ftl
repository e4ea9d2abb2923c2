### The inspector: summaries, related objects and actions.
