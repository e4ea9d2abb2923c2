### The places of credentials that have no name of their own.

export-hidden-input = Input at a password prompt
export-applied-text = Text that you applied or gave to a command
export-line = line { $line }
export-line-and-name = line { $line }, after “{ $name }”
export-because-of-name = because of its name
export-unknown-secret-values = Commands that may put a variable, a file or other text in a Secret
export-terminal-output = The terminal's output
export-suggested-fix = The diff of a suggested fix

## Save as a scene

export-scene-incomplete = The scene differs from your demo. The first lines of the file say how.
export-scene-other-branch = { $count ->
    [one] The scene leaves out 1 bookmark, which is on another branch.
   *[other] The scene leaves out { $count } bookmarks, which are on other branches.
    }

## A locked lesson

export-lesson-locked = This would copy the lesson, which is locked by your exam or class link.
