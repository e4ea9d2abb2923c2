# The pages of the illustrated guide. These messages are inserted as HTML.

course-guide-language = en
course-guide-title = How Kubernetes works
course-guide-description = An illustrated guide for anyone who is new to Kubernetes. It begins with a 15-minute story in which you keep a shop open.
course-guide-own-description = An illustrated guide to this course.
course-guide-usage = Each chapter's figure is a simulated cluster that runs in your browser. Change it, break it and watch what happens. There is nothing to install.
course-guide-start = Start reading
course-guide-path-usage = In each unit after that, you read a chapter, practice in a lesson and repair a broken cluster. The clusters are simulated in your browser, so there is nothing to install.
course-guide-start-story = Start with the story
course-guide-continue = Continue
course-guide-done = done
course-guide-home = Open the playground
course-guide-course = Open the course
course-guide-chapters = Chapters

course-guide-contents = Contents
course-guide-position = Chapter { $number } of { $count }
course-guide-scene = This scene
course-guide-present = Present this topic
course-guide-playground = Open this cluster in the playground
course-guide-playground-short = Playground
course-guide-onward = What to do next
course-guide-lesson = Practice in the lesson
course-guide-docs = Read the documentation
course-guide-previous = Previous chapter
course-guide-next = Next chapter
course-guide-next-stop = Next
course-guide-stop = { $verb }: { $title }
course-guide-end = You've reached the end

course-guide-figure = Figure for the current passage
course-guide-loading = Starting the cluster…
course-guide-failed = The cluster didn't start, so this is a still picture. Reload to try again.
course-guide-to-figure = Go to the figure
course-guide-to-text = Go back to the text
course-guide-pause = Pause
course-guide-play = Play
course-guide-replay = Replay
course-guide-showing = Doing it for you:
course-guide-catching-up = Catching up with you…

course-guide-learn = Learn
course-guide-site = Orrery's pages
course-guide-show-me = Show me
course-guide-scroll-on = Or scroll on, and it's done for you.
course-guide-goal-done = Done.
course-guide-goal-failed = That didn't work in this run, so some of what follows may not match the figure.
course-guide-one-run = The pictures, the answers and their numbers come from one run of a simulated cluster, in which each goal was done as asked.
course-guide-story-failed = The cluster didn't start. Reload to try again, or read on.
course-guide-try-again = Try again
course-guide-copy-replay = Copy a link that replays it
course-guide-copied = The link is copied.
course-guide-replay-link = Link that replays your run

course-guide-predict = Predict
course-guide-right = Right.
course-guide-wrong = Not quite.
course-guide-answer = Answer
course-guide-answers = Answers
course-guide-task = Try it
course-guide-unsolved = Not solved yet. Use the handles in the figure, or reset the task if you're stuck.
course-guide-solved-earlier = You solved this task earlier. The cluster has changed since then.
course-guide-solved = Task solved
course-guide-hint = Hint
course-guide-solution = Solution
course-guide-run = Run
course-guide-reset = Reset the task
