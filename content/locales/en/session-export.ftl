### The places of credentials that have no name of their own.

export-hidden-input = Input at a password prompt
export-applied-text = Text that you applied or gave to a command
export-terminal-output = The terminal's output
