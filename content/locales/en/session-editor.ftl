### Files and folders in the editor.

## A folder that was dropped on the page

folder-unreadable = Can't open { $name }: { $reason }.
folder-empty = There are no files to open.
folder-renamed = The new files are in { $name }. Orrery kept { $old }, because it has your changes or other files.
folder-ignored = Left out because of .gitignore or .helmignore: { $paths }. To use such a file, name it in a command. Share links will then contain it.
folder-left-out = Not included: { $paths }.
folder-no-objects = There are no objects to apply.
folder-scenario = This file is a scenario, scene or lesson, so it starts a new cluster.
folder-rendered =
    { $count ->
        [one] 1 object. In the terminal: { $command }
       *[other] { $count } objects. In the terminal: { $command }
    }

advice-immutable = This can't be changed in an existing { $kind }. Run `{ $command }`, and apply the file again.
file-unreadable = Can't open { $name }. { $reason }
file-differs-from-object = { $path } differs from the object in the cluster. Your text was kept, so applying it can undo newer changes.
file-edit-rejected = Your change was rejected. The comments at the top of the file say why.
file-conflict-command = The command used the terminal's version of { $path }. Choose a version in the editor.
file-read-indirectly = The command reads { $path } through a script or a variable, so share links now contain that file.
file-assumed-executable = Browsers don't report file modes, so Orrery assumes that scripts with a #! line are executable: { $paths }.
file-read-credentials = The command also reads files that it doesn't name and that may hold credentials, so share links now contain them: { $paths }.
file-list-more = { $paths } and { $count } more
file-binary = It isn't a text file. To use it in commands, drop the folder that contains it.
file-truncated = It ends in the middle of a character.
file-too-large = It's larger than 3 MiB.
file-run-among-others = It's a saved run, so open it on its own.
lesson-editor-files-left-out = The lesson leaves out { $paths }. A lesson holds up to { $count } text files of { $size } KiB each, with only letters, digits, dots, dashes and underscores in their names.
file-left-out = The run file lacks these files, because no command has read them: { $paths }. To include one, run cat on it and save again.
file-left-out-unless-applied = The run file lacks these files, unless you applied them in the editor: { $paths }. To include one, run cat on it and save again.
file-other-version = The run file has other versions of these files than the editor: { $paths }. It has what you applied or what a command read, in any branch.
manifest-more-lines =
    { $count ->
        [one] 1 more line
       *[other] { $count } more lines
    }

## The preview of a scene file

scene-preview-stage =
    { $count ->
        [one] Step { $step }
       *[other] Step { $step }, stage { $stage }
    }
