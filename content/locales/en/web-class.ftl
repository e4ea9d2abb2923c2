# Assignments, the teacher's results and exam results.

web-class-continue = Open assignment
web-assignment = Assignment
web-assignment-exam = Exam
web-assignment-exam-note = You have { $minutes ->
    [one] 1 minute
   *[other] { $minutes } minutes
} for { $count ->
    [one] 1 task
   *[other] { $count } tasks
}, without hints or solutions. The timer can't be paused. At the end, you get a code to send to your teacher.
web-assignment-note = Your work is saved in this browser. Submit gives you one code for all lessons.
web-assignment-note-unsaved = This browser can't save your work, so submit it before you close the tab. Submit gives you one code for all lessons.
web-assignment-not-started = Not started
web-assignment-overview = Overview

web-assign-kind = What to assign
web-assign-lesson = One lesson
web-assign-track = Track or course
web-assign-task = Exam task
web-assign-address = Address
web-assign-course = The whole course
web-assign-by-address = This lesson, from its address
web-assign-results = Results and solutions afterward
web-assign-track-note = Each student takes the lessons in any order, and submits one code for all of them.
web-assign-exam-note = All students get the same tasks, each in the variant that their name selects, and submit one code.
web-assign-address-note = Enter the address of a lesson file or a course file. You can correct the file later without sending a new link.

web-teach-assigned = The link that you assigned
web-teach-assigned-empty = Without it, each submission is graded against the lesson that it contains
web-teach-solved-all = { $solved } of { $total } completed the assignment.
web-teach-different = The submissions are for { $count } different lessons.
web-teach-stuck = Where the class got stuck
web-teach-unsolved = { $count } didn't solve "{ $lesson }"
web-teach-more-stops = { $count } more
web-teach-points = Points
web-teach-totals = Totals
web-teach-score = Score
web-teach-completed = Completed
web-teach-reason = Reason
web-teach-quiz = Quiz attempts
web-teach-helped = With a hint or the solution
web-teach-step-stuck = Stopped here
web-teach-step-skipped = Skipped
web-teach-step-inherited = Already solved in the link
web-teach-step-unreached = Not reached
web-teach-step-help = Step { $number }: { $help }
web-teach-transcript = Transcript
web-teach-transcript-of = Transcript of { $name }
web-teach-no-commands = No commands.
web-teach-limits = A grade shows that these commands solve the steps, not who typed them. Hints, solutions and quiz attempts are reported by the student's browser.

web-results-grading = Letting each cluster settle, then grading it…
web-results-last = Show last results
web-results-of-retry = Retry
web-results-new = New exam
web-results-retry-missed = { $count ->
    [one] Retry 1 missed task
   *[other] Retry { $count } missed tasks
}
web-results-passed = Passed
web-results-failed = Failed
web-results-not-passed = Not passed: { $short }% short
web-results-score = Your score: { $percent }%
web-results-time = { $limit ->
    [one] { $used } of 1 minute used
   *[other] { $used } of { $limit } minutes used
}
web-results-earlier = Incidents solved in an earlier version of Orrery: { $solved } of { $total }.
web-results-pass-mark = Pass mark { $percent }%
web-results-missed = Missed, most points lost first
web-results-task = Task { $number } · { $domain }
web-results-points = { $points } points
web-results-decimal = { $whole }.{ $tenth }
web-results-check = Check
web-results-expected = Expected
web-results-actual = Actual
web-results-as-expected = As expected
web-results-not-recorded = Not recorded
web-results-kept = Must stay true, and earns no points
web-results-violated = Had to stay true, so the task scores 0
web-results-problem = Problem in your cluster:
web-results-open = Open my cluster
web-results-retry = Retry task
web-results-graded-cluster = Graded cluster
web-results-graded-note = This is your cluster as it was graded. Changes aren't saved and don't affect your score.
web-results-back = Back to results
