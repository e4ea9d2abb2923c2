# Assignments, and how submissions compare with them.

assignment-empty = This link doesn't point to a lesson. Ask your teacher for the full link.
assignment-invalid-link = Can't open this link: { $error }.
assignment-too-many-tasks = The link has more than { $max } exam tasks. Ask your teacher for a new link.
assignment-unknown-task = There is no exam task "{ $name }". Ask your teacher for the full link.
assignment-unknown-part = This lesson isn't part of the assignment. Open your teacher's link again.
assignment-invalid-file = Can't open { $url }: { $why }
assignment-not-a-lesson = { $url } isn't a lesson file or a course file, so it can't be assigned.
assignment-run-too-long = Your work on { $name } is too long for a submission code. Restart that lesson, then submit again.

grade-not-started = Not started.
grade-not-assigned = The submission is for "{ $title }", which isn't an assigned lesson.
grade-regraded = The student's copy of the lesson differs from the assigned one. Their commands were graded against the assigned lesson.
grade-other-edition = The student took another edition of this built-in lesson, and was graded against that one.
grade-other-variant = This isn't the variant that the student's name selects.
grade-locks-removed = The student's link allowed hints or solutions that the assigned link locks.
grade-not-built-in = This is a lesson file with the name or title of a built-in lesson. Its checks may differ.
grade-lookalike = This lesson ({ $id }) differs from the one with the same name or title in other submissions. Grade with the assigned link.
grade-inherited = The student's link was already solved through step { $step }, which earns nothing.
grade-unverified = The replay differs from the recorded run, which was edited or saved by another version of Orrery.
grade-check-failed = { $check } (expected: { $expected }; actual: { $actual }).
