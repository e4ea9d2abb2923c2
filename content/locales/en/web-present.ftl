# Present mode and the lecture.

present-controls = Presentation controls
present-command = Command to run
present-speed = Clock rate
present-diagram = Diagram to show
present-hint = Press / to run a command, or x to break something.
present-tap-failed = Your queued action didn't run. Select its handle again.
present-hint-touch = Tap here to run a command.
present-object = Object to show
lecture-title = How Kubernetes works
lecture-title-running = Running an application
lecture-number = Lecture { $number }
lecture-open = Open the lecture
lecture-summary = A lecture in { $count } scenes, each on a running cluster. Step through it at your own pace.
present-scene-edit = Edit a copy of this scene
present-scene-link = Copy link to this scene
present-scene-link-copied = Link copied. It contains the whole scene, so copy it again after a change.
present-scene-link-failed = The browser blocked the clipboard. Copy the link from the address bar while the scene plays.
present-scene-too-long = This scene is too long for a link. Publish its file, and share the file's address instead.
present-scene-too-dense = This scene's link is too long for a QR code that a room can scan. Publish its file and open it from that address, or copy the link from the More menu.
present-embed = Copy embed code for this scene
present-embed-copied = Copied. Paste the HTML into your page to embed this scene.
present-embed-failed = The browser blocked the clipboard. To embed this scene, use the attribute scene="{ $name }".
present-position = { $number } of { $count }
present-scenes = Lecture
present-steps = Steps
present-slide-step = Slide
present-choices = Possible answers
present-choice-right = Correct
present-choice-wrong = Incorrect
present-choice-why-wrong = Not quite. { $why }
present-end = End of the lecture
present-end-of-first = The end. The overview has lecture 2.
present-next-discards = Next discards your changes
present-next-rewinds = Next returns the clock to { $time }
present-reset = Reset step
present-reset-short = Reset
present-skipping = Skipping { $length }
present-skip-wait = Skip the wait
present-skip-wait-hint = Play the next six minutes in three seconds
present-full-screen = Enter full screen
present-full-screen-blocked = The browser blocked full screen. Click the lecture's window, then press F5.
present-close-editor = Close editor
present-lesson-text = Show or hide the lesson text
present-open-scene = Open this scene
present-enlarge = Enlarge the QR code
present-state-code = Show a QR code for this state
present-share-state = Share this state
present-code-too-dense = This cluster's link is too long for a QR code that a room can scan. Choose Share this state in the More menu instead.
present-overview = Overview of all scenes
present-length = { $count } scenes · about { $minutes } minutes
present-length-method = Estimated at { $seconds } seconds for each press of Next
present-route = Route through the lecture
present-timer = Time since the start
present-timer-restart = Restart timer
present-minutes-left = About { $minutes } min to go
present-copy-link = Copy link
present-start = Start the lecture
present-resume = Resume at { $number }
present-notes = Speaker notes
present-own-window = Own window
present-notes-blocked = The browser blocked the window for the notes. Allow pop-ups for this page, and try again.
present-ask = Ask the room
present-answer = Show the answer
present-docs = Read more on kubernetes.io
present-notes-right = right
present-notes-wrong = wrong
present-next-press = Next press: { $sentence }
present-up-next = Next: { $title }
present-slide-count = { $count ->
    [one] 1 slide
   *[other] { $count } slides
}

web-command-bar = Last command
web-command-bar-type = Type a command
