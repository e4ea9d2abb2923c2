### The lesson editor's summaries and problems, and the descriptions of suggested checks.

draft-default-title = My lesson
draft-start = Starting cluster
draft-start-summary = { $nodes ->
    [one] 1 node
   *[other] { $nodes } nodes
}, { $objects ->
    [one] 1 object
   *[other] { $objects } objects
}
draft-step = Step { $number }
draft-quiz = Quiz
draft-checks = { $count ->
    [one] 1 check
   *[other] { $count } checks
}
draft-commands = { $count ->
    [one] 1 command
   *[other] { $count } commands
}
draft-files-and-commands = { $files } and { $commands }
draft-not-a-lesson = This file isn't a lesson. A lesson has "apiVersion: orrery.dev/v1" and "kind: Lesson".
draft-not-a-mapping = Write fields as "key: value", one per line.
draft-several-documents = A lesson is one YAML document. Remove the "---" lines.
draft-does-not-start = The API server rejects the manifests of the starting cluster.
draft-no-steps = The lesson has no steps yet.
draft-no-text = Write the instructions.
draft-no-task = Students pass without doing anything. Record a solution or add a quiz.
draft-incomplete-quiz = Fill in the quiz's question and all its options.
draft-empty-hint = Fill in or delete the empty hint.
draft-check-off = The text mentions “{ $value }”, but this check is off: { $check }.
draft-unstated = The text doesn't mention { $names }, which this check needs: { $check }. Add that to the text, or use a check that doesn't need it.
draft-long-link = Email and chat apps may cut off a link of this length. Publish the YAML file and assign its address, or use smaller images.
draft-no-link = The lesson is too large for a link. Remove some images or files.
scorm-no-page = index.html is missing, or has no module script
scorm-too-large = the files are too large for a ZIP archive

## A suggested description becomes part of the lesson, in its author's language.

suggest-source-diagram = the diagram
suggest-one-of = A { $kind } of { $owner }
suggest-deleted = { $name } is deleted
suggest-restarted = { $name } is restarted
suggest-pods-ready = The Pods of { $name } are ready
suggest-ready = { $name } is ready
suggest-unreachable = { $name } is unreachable
suggest-completed = { $name } has completed
suggest-bound = { $name } is bound
suggest-selects = { $name } selects the Pods of { $owners }
suggest-port = { $name } forwards port { $port } to { $target }
suggest-node-port = { $name } has the node port { $port }
suggest-port-name = { $name } has a port named { $port }
suggest-item-removed = { $name } no longer has { $item } in its { $list }
suggest-output = { $command } prints { $output }
suggest-file = The file { $name } exists and isn't empty
suggest-file-contents = The file { $name } has the right contents
suggest-ran = You ran { $command }
suggest-drained = The Pods of the namespace { $namespace } have left { $node }
suggest-cordoned = { $name } is cordoned
suggest-uncordoned = { $name } isn't cordoned
suggest-key-contents = { $name } has the right contents in { $key }
suggest-sole-subject = A { $kind } has { $subject } as its only subject
suggest-container-of = The container { $container } of { $name }
suggest-replicas = { $count ->
    [one] { $name } has 1 replica
   *[other] { $name } has { $count } replicas
}
suggest-image = { $name } uses the image { $image }
suggest-command = { $name } runs the command { $command }
suggest-request = { $name } requests { $amount } of { $resource }
suggest-limit = { $name } is limited to { $amount } of { $resource }
suggest-label = { $name } has the label { $key }={ $value }
suggest-pod-label = { $name } gives its Pods the label { $key }={ $value }
suggest-annotation = { $name } has the annotation { $key }={ $value }
suggest-key = { $name } has the key { $key } with the value { $value }
suggest-variable = { $name } sets the environment variable { $variable } to { $value }
suggest-variable-source = { $name } gets { $variables } in its environment from { $kind } { $source }
suggest-mount = { $name } has a mount at { $path }, with { $details }
suggest-no-field = { $name } no longer has { $field }
suggest-field-is = { $name } sets { $field } to { $value }
suggest-field-has = { $name } configures { $field } with { $value }

## Recorded scenes

record-title = My scene
record-unnamed = Describe this step.
record-no-bookmarks = This branch has no bookmarks. Add one, or switch to the branch that has them.
record-too-large = A recording can have at most { $hours } hours of simulated time, and { $count } Pods or nodes. Repeat the demo on a new, small cluster.
record-invalid = The demo exceeds a limit of scene files. Fix the marked lines, or add more bookmarks and save again.
record-omitted = Step { $step } leaves out "{ $action }", which a scene can't repeat.
record-password = Step { $step } leaves out "{ $command }", because you typed a password into it.
record-download = Step { $step } leaves out a download, because a scene makes none. Add the file under "files", and use its name in the command.
record-api-client = Step { $step } leaves out the requests of a client outside the terminal.
record-other-exit = In step { $step }, "{ $command }" ends differently than in your demo.
record-other-state = At the end of step { $step }, { $object } differs from your bookmark.
