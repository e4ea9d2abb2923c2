# Courses in plain Markdown: their settings, their text and their check.

course-no-chapters = The course has no Markdown files.
course-details = Details
course-overview = Overview
course-deck-slide = Slide { $number }
course-deck-notes = Notes
course-deck-missing-file = This slide imports { $name }, which is missing. Open the deck's whole folder.
course-deck-invalid-separator = Orrery can't use the { $setting } of { $path }, so slides or speaker notes may start in the wrong place. Write a regular expression without lookahead, lookbehind or backreferences, which doesn't match empty text.
course-deck-unread-setting = Orrery doesn't understand the setting "{ $setting }" in { $path }, so the room may see slides or speaker notes that you meant to hide. Check the slides before you present them.
course-deck-truncated = { $path } has more than { $slides } slides, or more than { $max } MiB with its templates and imports, so the rest was left out. Split it into several decks.
course-chapter-truncated = { $path } is too long, so the text after its first { $max } KiB was left out. Split it into several chapters, or open the file to read the rest.
course-chapters-too-many = The course has { $count } chapters and the limit is { $max }, so those from { $path } on were left out. Split the course, or choose its chapters in orrery.yaml.
course-unlisted = These files have commands but aren't chapters, because { $reason }: { $names }. To add one, list the chapters in orrery.yaml.
course-unlisted-contents = the course's table of contents doesn't have them
course-unlisted-settings = orrery.yaml doesn't list them
course-unlisted-housekeeping = they belong to the repository rather than the course
course-unlisted-translation = they are translations
course-unlisted-retired = they are in a folder of old material
course-unlisted-solution = they are solutions or hints
course-includes-too-many = { $path } includes more than { $max } files, so the later ones were left out. Split it into several chapters.
course-includes-too-deep = { $file } was left out, because includes can be nested only { $max } deep. Include it from the chapter itself.
course-file-unread = { $path } wasn't read. { $reason }
course-unknown-scene = There is no scene named "{ $name }". In the scene comment, write none, the path of a scene file, a number from 1 to { $count } or one of these names: { $names }.
course-scene-place = { $path }, line { $line }
course-scene-steps = "{ $steps }" doesn't select steps of the scene "{ $name }". Write a number from 1 to { $count }, or a range such as 1-{ $count }.
course-scene-no-file = The scene file "{ $name }" wasn't opened with this chapter. Put it beside the chapter, and open the folder that has both files.
course-scene-unread = The scene file "{ $name }" couldn't be read.
course-scene-limit = A chapter can have at most { $max } scenes of its own. Move this one to another chapter.
course-scene-second = A section can have only one scene, so the one above is left out. Give each scene its own heading or slide.
course-scene-start = Start
course-scene-start-text = This is the cluster before the first command.
course-scene-commands = Commands
course-scene-commands-text = Each press runs one of the commands on the slide. To run one from the notes, type it.
course-scene-found-file = This command uses { $path }, because { $name } isn't in its folder.
course-scene-file-left-out = Slides can't use { $path }: they hold 100 text files of up to 64 KiB, with plain ASCII names.

course-lecture-help =
    Edit, reorder or remove sections, then choose Present these notes.
    The comment below a heading names its scene, and the text is its speaker notes.
    A section without a scene shows its text as a slide.
course-lecture-question = Ask the room:
course-lecture-answer = Answer

course-settings-not-mapping = the file must be one YAML mapping
course-settings-steps = a course can't have "steps"; its chapters are Markdown files
course-settings-field = "{ $name }" is unknown or has the wrong type; "course" has a "title" string, a "chapters" list and a "variables" mapping
course-settings-variable = the variable "{ $name }" must be a string, a number or a boolean
course-settings-quote = put the value of "{ $name }" in quotes, so that it keeps its spelling
course-settings-chapter = the chapter { $path } isn't a Markdown file of the course; use a path relative to the course's folder

course-check-placeholder = The command has a placeholder or an example name, which the student has to replace.
course-check-editor = The command opens an editor.
course-check-input = The command waits for the student's input.
course-check-no-shell = The command follows one that opens a shell or a prompt, and the check isn't in that shell.
course-check-in-sentence = The command is in a sentence, so it has no "Run" button.
course-check-no-button = No "Run" button enters this line.
course-check-other-tab = The command is in another tab than the one that the check follows.
course-check-deck = This chapter is a slide deck, so the check runs what presenting it runs, on a cluster of its own.
course-check-deck-shell = A presented slide leaves out a command that opens a shell, and the rest of its block.
course-check-deck-installation = A presented slide leaves out a command that is meant for your own computer or needs a cloud account.
course-check-deck-block = A presented slide leaves out this block: it's collapsed, the slide has "scene: none", or none of the slide's commands uses the cluster.
course-check-unapplied = No command that ran in this chapter applied this object as the text shows it.
course-check-incomplete-manifest = This YAML isn't a complete, valid manifest, so the check didn't apply it.
course-check-reference = The check skips cheat sheets.
course-check-no-download = the course check makes no downloads
course-check-timeout = The command was still running after { $seconds } seconds.
course-check-exit-code = The command exited with code { $code }.
course-check-exit-code-after = The command exited with code { $code }, after this line: { $line }
course-check-stuck-pod = The Pod { $name } wasn't ready a minute after this line, or at any later time in the chapter. Its last status was { $status }.
course-check-stand-in = The command's output comes from a stand-in.
course-check-context-restored = kubectl couldn't use the cluster after the previous chapter, so the check switched back to the context { $name }.
course-check-cluster-restored = kubectl couldn't use the cluster after the previous chapter, so the check reset the cluster and the files to when it was last started.
course-check-left-shell = The check left the open shell to run this command in the terminal: { $command }
course-check-missing-include = The chapter includes { $name }, which the course doesn't have, so the check went on without it.
course-check-empty-file = The file { $path } is empty.
course-check-empty-media = The check doesn't read images and other media, so { $name } is an empty file.
course-check-two-settings = The course has both orrery.yaml and orrery.yml, and only orrery.yaml is read.
course-check-only-exercises = The course marks its exercises, so the check plays and lists only the commands in those.
course-check-output-cut = [The output after the first { $max } KiB was left out.]
course-check-looked-up = "Run" and the check use { $path } for { $name }.
