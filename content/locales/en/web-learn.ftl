web-class-title = Enter your name
web-class-name-note = Your teacher sees this name on your submission. Until you submit, it stays in this browser. To continue earlier work, enter the same name.
web-class-start = Start lesson
web-class-lms-failing = Your learning platform hasn't saved your latest progress. Orrery keeps trying. If this message stays, sign in to your course again and reopen the lesson in this browser.
web-class-no-lms = Your results aren't being recorded, because this page has no connection to your learning platform. Close the lesson and open it again from your course.
web-class-switch = Switch student
web-class-send = Send this code to your teacher
web-class-code-note = The code contains your name and your work so far. If you do more, submit again.

web-teach-submissions = Submissions
web-teach-paste = Paste all submission codes here. You can paste whole emails. Nothing leaves this browser.
web-teach-grade = Grade submissions
web-teach-crashed = Submission { $number } crashed the simulator. Remove it and grade the others again. Error: { $message }
web-teach-starting = Starting the simulator…
web-teach-grading = Graded { $done } of { $total }…
web-teach-no-codes = No submission codes were found. A code starts with "handin:".
web-teach-solved = { $solved } of { $total } completed the lesson.
web-teach-stopped = { $count } stopped at step { $step } of { $lesson }
web-teach-steps = Steps
web-teach-commands = Commands
web-teach-missing = Unmet checks and notes
web-teach-not-opened = The next step wasn't opened.
web-teach-work = Work
web-teach-save = Save as CSV
web-teach-rejected = Rejected
web-teach-steps-done = { $done } of { $steps }
web-teach-view-hint = Open the cluster as it was submitted
web-teach-view = View the cluster of { $name }
web-teach-invite = Create a class link
web-teach-invite-note = Students need no account.
web-teach-submissions-note = See where the class got stuck.
web-teach-kicker = For teachers and trainers
web-teach-title = Teach Kubernetes on a running cluster
web-teach-intro = Present a lecture or your own slides, write lessons, and grade a class. There's nothing to install.
web-teach-lecture-facts = Lecture { $number } · { $count } scenes
web-teach-lecture-first = The components and the main kinds, each with real commands and one failure. It takes about two hours, and its overview offers a one-hour route.
web-teach-lecture-second = From containers and probes to autoscaling, NetworkPolicies and RBAC, in just under an hour.
web-teach-present-lecture = Present lecture { $number }
web-teach-slides = My slides and scenes
web-teach-slides-note = Markdown, Marp, Slidev or reveal.js
web-teach-slides-text = The commands on your slides run on a cluster that the room can watch. A scene is a YAML file that scripts one demonstration.
web-teach-slides-open = Open slides or a scene
web-teach-cluster = Live demonstration
web-teach-cluster-note = Your cluster, enlarged for a projector
web-teach-cluster-text = Type commands and break things in front of the room. Bookmark the moments that matter, and save them as a scene.
web-teach-present-cluster = Present my cluster
web-teach-lessons-note = Drafts are saved in this browser.
web-teach-lessons-closed = The lesson editor isn't available during an exam or an assignment, or while you view another cluster.
web-teach-invite-lesson = Each student enters a name, takes the lesson in their own cluster and gets a code to submit.
web-teach-invite-cluster = Each student gets their own copy of this cluster. To collect submissions, record a lesson first.
web-teach-lesson = Lesson
web-teach-hints = Hints
web-teach-solutions = Solutions
web-teach-lesson-start = This lesson, from the start
web-teach-cluster-start = This cluster, from the start
web-teach-cluster-now = This cluster, as it is now

web-visit-label = Student's cluster
web-visit-viewing = Viewing the cluster of
web-visit-paused = Your own cluster is paused.
web-visit-back = Back to my cluster

web-course-title = Course
web-course-tab-path = Learning path
web-course-completed = completed
web-course-next = Up next in { web-course-track }
web-course-open = Open lesson
web-course-started = In progress in { web-course-track }
web-course-continue = Continue at step { $step }
web-course-at-step = Step { $step }
web-course-track-progress = { $minutes ->
    [0] { $done } of { $total } done
   *[other] { $done } of { $total } done · { $minutes } min left
}
web-course-track = { $track ->
    [fundamentals] Fundamentals
    [workloads] Workloads
    [networking] Networking
    [storage] Storage and configuration
    [security] Security
    [scheduling] Scheduling and nodes
    [architecture] Architecture
    [build] Build and extend
   *[other] { $track }
}
web-course-level = { $level ->
    [1] Beginner
    [2] Intermediate
   *[other] Advanced
}
web-course-language = Language:
web-course-minutes = { $count } min
web-done = done
web-course-exam = Practice exam
web-course-transfer = Transfer your progress
web-course-copy = Copy progress code
web-course-enter = Enter a progress code
web-course-invalid = That progress code isn't valid. Check it for typos.

web-path-start = Start
web-path-continue = Continue
web-path-stop = { $verb }: { $title }
web-path-progress = { $done } of { $total } done · { $summary }
web-path-next = Next
web-path-next-chapter = Next, read the chapter: { $title }
web-path-next-lesson = Next, practice in the lesson: { $title }
web-path-next-incident = Next, repair a broken cluster: "{ $title }"
web-path-next-exam = Next is the practice exam. { $summary }

web-exam-results = Exam results
web-exam-new = New practice exam
web-exam-note = You get about one task per 7 minutes, without hints or solutions. When the exam ends, each cluster settles and its final state is graded.
web-exam-new-shell = Each task has a new shell, so aliases, variables and ~/.vimrc don't carry over.
web-exam-preset = Curriculum
web-exam-domains = Domains
web-exam-limit = Time limit
web-exam-start = Start exam
web-exam-tasks = Tasks
web-exam-flag = Flag task
web-exam-end = End exam
web-exam-confirm = End the exam? You can't change your answers afterward.
web-exam-left = { $time } left
web-exam-running = Exam running
web-exam-ended = The exam has ended. To see your results, open Practice exam under Learn, or your class link.
web-exam-graded-cluster = This cluster is graded
web-exam-copy = This copy isn't graded
web-exam-return = Back to the exam
web-exam-review = Review the lesson
web-exam-no-why = Explanations are off during an exam.

web-lesson-restart-hint = Restart the lesson from step 1
web-lesson-restart = Restart
web-lesson-position = Step { $number } of { $count }
web-lesson-step = Step
web-lesson-complete = Done.
web-lesson-next = Next step
web-lesson-next-lesson = Next lesson
web-lesson-next-incident = Next incident
web-lesson-previous = Previous
web-lesson-return = Return to step { $number }
web-lesson-hint = Hint
web-lesson-hint-position = Hint { $number } of { $count }
web-lesson-skip = Skip
web-lesson-skip-hint = Go on without credit. The solution replaces your work in this step
web-lesson-skipped = Skipped
web-lesson-incomplete = Steps completed: { $earned } of { $count }. Skipped steps don't count.
web-lesson-wait = Waiting for the cluster to catch up.
web-lesson-wait-backoff = Waiting for the kubelet to retry after its back-off.
web-lesson-fast-forward = Fast-forward
web-lesson-run = Run
web-lesson-run-again = Run again
web-lesson-all = All lessons
web-lesson-submit = Submit
web-lesson-answer = Answer the question
web-lesson-make-change = Make this change
web-lesson-change-done = { $name } already has the solution's change.
web-lesson-solution = Solution
web-lesson-failed-reset = Choose Reset step to try again.
web-lesson-reset-hint = Reset the cluster to the start of this step
web-lesson-reset = Reset step
web-lesson-effort = The whole lesson took you { $count ->
    [one] 1 change
   *[other] { $count } changes
} to the cluster, not counting any that you undid.
web-lesson-effort-possible = It can be done with { $count }.
web-lesson-invariant = must be true at the end
web-lesson-passing = { $count } of { $total }
web-lesson-checks = Checks
web-lesson-missing = Marks your goal: an object to create
web-lesson-wrong = Marks an object that needs a change
web-lesson-predict-right = { $answer }, as you predicted.
web-lesson-predict-wrong = You predicted { $picked }. The answer is { $answer }.
web-lesson-predict-pending = You predicted { $picked }. Now try it.
web-lesson-predict-answer = The answer is { $answer }.
web-lesson-predict = Predict { $name }
web-lesson-correct = Correct.
web-lesson-incorrect = Not quite. Try another answer.
web-lesson-open-editor = Open in editor
web-lesson-in-editor = { $name } is open in the editor.
web-lesson-task = Your task
web-lesson-task-show = Show in the text
web-lesson-diagnosis-hidden = The summary is hidden in this step.
web-lesson-copy-hint = Copy to clipboard
web-lesson-fault-hint = Do this in the cluster

