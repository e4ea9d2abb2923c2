# Courses in plain Markdown: their settings, their text and their check.

course-no-chapters = The course has no Markdown files.
course-details = Details
course-overview = Overview
course-deck-slide = Slide { $number }
course-deck-notes = Notes
course-deck-missing-file = This slide imports { $name }, which is missing. Open the deck's whole folder.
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
course-scene-no-file = The scene file "{ $name }" isn't beside this chapter or in the course's folder. Open the folder that has both files.
course-scene-unread = The scene file "{ $name }" couldn't be read.
course-scene-limit = A chapter can have at most { $max } scenes of its own. Move this one to another chapter.
course-scene-second = A section can have only one scene, so the one above is left out. Give each scene its own heading or slide.
course-scene-commands = Commands
course-scene-commands-text = Each press runs one of the slide's commands.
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

course-check-placeholder = The student has to fill in a placeholder.
course-check-editor = The command opens an editor.
course-check-student-file = The student has to write { $name } first.
course-check-input = The command waits for the student's input.
course-check-ignored = The terminal ignores this command, because completion is built in.
course-check-no-shell = The command belongs in a shell that isn't open.
course-check-timeout = The command was still running after { $seconds } seconds.
course-check-exit-code = The command exited with code { $code }.
course-check-missing-image = The image or container comes from an earlier command that wasn't run.
course-check-missing-file = The course doesn't have { $name }, and no earlier step created it.
course-check-context-restored = kubectl couldn't use the cluster after the previous chapter, so the check switched back to the context { $name }.
course-check-cluster-restored = kubectl couldn't use the cluster after the previous chapter, so the check reset the cluster and the files to when it was last started.
course-check-missing-include = The chapter includes { $name }, which the course doesn't have, so the check went on without it.
course-check-empty-media = The check doesn't read images and other media, so { $name } is an empty file.
course-check-two-settings = The course has both orrery.yaml and orrery.yml, and only orrery.yaml is read.
course-check-output-cut = [The output after the first { $max } KiB was left out.]
course-check-ran-first = The check ran a command that the text doesn't have at this point: { $command }
course-check-reordered = The check changed the order of the text: solutions before their verification, and the cleanup last.
course-check-filled-in = The check used { $value } for { $placeholder }.
course-check-found-file = The check used the course's { $path } for { $name }.
course-check-looked-up = "Run" and the check use { $path } for { $name }.
course-check-ran-mention = The check ran a command from a sentence, which has no "Run" button: { $command }
course-check-freed-port = Students first have to stop the earlier command that listens on port { $port }.
course-check-waited = The check waited for the cluster in the middle of a block, and "Run" doesn't. Split the block, or add kubectl wait before this: { $command }
course-check-empty-list = The text shows a table, but the command found no resources.
course-check-shown-file = "Run" and the check save { $name } from the text, as "Open in editor" does.
course-check-saved-file = The check saved { $name } from the text. Students do that with "Open in editor".
course-check-saved-manifest = The check saved the manifest that the text shows as { $name }.
course-check-applied-manifest = The check applied the manifest of { $name }, which the text shows without a command.
course-check-own-clone = The check took { $address } to be this course, and copied its files instead of cloning it.
course-check-second-try = The chapter didn't work after the earlier ones, so the check played it again on a fresh cluster. Students may have to reset theirs.
course-check-no-cleanup = The chapter needs what the previous one deletes in its cleanup, so the check played it again without that cleanup.
course-check-keeps-cluster = The check kept the cluster, because the next commands use it.
course-check-sample-context = The check kept its context, because the chapter's server or credentials are only examples.
course-check-no-failure = The text says that this command fails, but it succeeded.
course-check-no-failure-stand-in = The text says that this command fails, but it succeeded with the image's stand-in.

course-verdict-stand-in = Orrery doesn't run one of the images, so students see a stand-in's responses or logs.
course-verdict-stand-in-ignores = The chapter relies on what an application or operator does, but Orrery doesn't run its image.
course-verdict-download = The check downloads nothing. In the page, students can allow the download.
course-verdict-add-on = The chapter goes on to use an add-on or a program that Orrery doesn't run.
course-verdict-unclear = This may depend on a step that only a student can take. { $detail }
course-verdict-prerequisite = The Pod { $name } needs { $missing }, which an earlier chapter couldn't create.
course-verdict-outside = The result appears in a service outside the cluster, and Orrery sends nothing there.
course-verdict-unverified = The check couldn't play the chapter's verification.
course-verdict-passed-over = Students have to skip or complete a command. { $detail }
course-verdict-unknown = This may be a slip, sample output, or something that Orrery doesn't know. { $detail }
course-verdict-earlier-lab = This may follow from an earlier lab that the check couldn't finish. { $detail }
course-verdict-only-mentions = The chapter has commands only in its sentences, and none of them changes the cluster.
course-verdict-student = Most of the work is left to the student.
course-verdict-unplayed = Most of the chapter's code isn't in commands that the check can play.
course-verdict-stuck-pod = The Pod { $name } stays in { $status }, and the text doesn't say that it should.
