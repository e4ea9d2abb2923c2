web-share-intro = The link shows this cluster, your commands and their output. Nothing is uploaded.
web-share-intro-start = The link opens the cluster that you started with, without your commands. Nothing is uploaded.
web-share-from-start = From the start, without my commands
web-share-about = The question refers to { $subject }.
web-share-question = Your question (optional)
web-share-question-example = Why isn't my Pod ready?
web-share-answer-intro = Send this link to the person who asked. They'll see your commands, and can compare the cluster before and after.
web-share-comment = Comment (optional)
web-share-name = Your name (optional)
web-share-creating = Creating the link…
web-share-link = Link
web-share-contents = The recipient can read everything that you share, including:
web-share-files = { $count ->
    [one] 1 file
   *[other] { $count } files
}
web-share-secrets = { $count ->
    [one] 1 Secret
   *[other] { $count } Secrets
}
web-share-credentials = { $count ->
    [one] Likely credentials in 1 place
   *[other] Likely credentials in { $count } places
}
web-share-other-files = { $count ->
    [one] 1 other file
   *[other] { $count } other files
}
web-share-applied = The recipient gets each manifest as you applied it in Files, but named after its first object.
web-share-inputs = { $count ->
    [one] 1 line that you typed into a running program is shared, even if it's a password that the terminal hid.
   *[other] { $count } lines that you typed into running programs are shared, even passwords that the terminal hid.
}
web-share-listed = { $count ->
    [one] Of 1 file that commands listed but didn't read, only the name and size are shared.
   *[other] Of { $count } files that commands listed but didn't read, only the names and sizes are shared.
}
web-gate-title = Check before you share
web-gate-checking = Checking for credentials…
web-gate-question = If these credentials are real, anyone who gets this can use them.
web-gate-included-anyway = You took { $paths } out of your links, but the contents are included here. Only Share can leave out a file that a command has read.
web-gate-unchecked = Orrery couldn't check this for credentials. It may contain anything that you typed or that a command read.
web-gate-locked = Orrery couldn't take the locked lesson's file out of this, so it can't leave the browser. Reload the page and try again.
web-gate-lacks-lesson = The lesson is left out, because its solutions are locked. To open this run, open the lesson first, and then paste the link or drop the file on that page.
web-gate-agree = Continue anyway
web-gate-cancel = Cancel
web-gate-left-out = { $count ->
    [one] 1 file is left out
   *[other] { $count } files are left out
}
web-gate-left-out-unless-applied = { $count ->
    [one] 1 file is left out, unless you applied it
   *[other] { $count } files are left out, unless you applied them
}
web-gate-notes = Include the open notes, { $path }, with any speaker notes, imported files and scene files
web-gate-choose = Choose the files to share
web-gate-choose-note = Commands that read a file that you leave out may give the recipient different results. To share a file without its password, put a made-up one in it, and repeat your commands in a new cluster. Your choice applies to all links and to Save as file until you reload.
web-share-long = Some chat programs cut off a link of { $length } characters. A file is safer.
web-share-awaits-consent = Not copied yet. Read the warning below first.
web-share-withheld = Read the warning below first
web-share-local = This address works only on this computer. For anyone else, send the file.
web-share-qr-too-long = This link is too long for a QR code.
web-share-file = File
web-share-options = Contents
web-share-file-note = The file has the same contents as the link. The recipient drops it on Orrery's page.
web-share-scan = Scan to open
web-share-save-qr = Save QR code as SVG
web-share-other = Other ways to share
web-share-embed = Embed
web-class-link = Class link
web-share-save = Save as file
web-share-embed-terminal = Terminal
web-share-embed-timeline = Timeline
web-share-embed-lesson = Whole lesson
web-share-embed-image = Preview image (long)
web-share-embed-alternative = { $title } diagram.
web-share-embed-note = Paste this HTML into your page to embed the current diagram as a live figure. With a timeline, readers can replay the actions in the link.
web-copy-code = Copy code
web-share-open-yours = Open on your device
web-share-qr = QR code
web-share-no-qr = Why no QR code?
web-share-no-qr-file = This page was opened from a file, which other devices can't reach.
web-share-no-qr-loopback = This page's address works only on this computer, so a phone can't open it.
web-share-no-qr-fix = To serve Orrery to the room, run one of these commands and open the address that it prints:

web-question-select = Select in the diagram
web-question-answer-label = Answer
web-question-label = Question
web-question-in-reply = Answer to “{ $question }”
web-question-answer = Answer
web-question-anonymous = Here is a suggested fix.
web-question-by = Here is what { $name } did.
web-question-commands = { $count ->
    [one] 1 command
   *[other] { $count } commands
}
web-question-state = Cluster state
web-question-before = Before
web-question-after = After
web-question-both = Both
web-question-accept-hint = Continue with the cluster as the answer left it
web-question-accept = Use this version
