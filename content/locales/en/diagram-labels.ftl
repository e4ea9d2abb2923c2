### Labels that the page draws in diagrams.
