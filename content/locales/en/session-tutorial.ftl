## The tutorial reader

tutorial-no-such-file = This course has no file named { $path }.
tutorial-check-download = The check needs { $path }, which couldn't be downloaded. { $reason }
tutorial-during-lesson = The course opened in the editor, because a lesson is in progress. To read it, open one of its Markdown files and choose "Read as a tutorial".
tutorial-no-folder = This file isn't part of an opened folder or a cloned repository. Drop it on the page to read it as a tutorial.
tutorial-too-many-images = A chapter shows at most { $max } images, so those from { $path } on were left out.
tutorial-file-replaced = Replaced { $path }. Its earlier contents are in { $backup }.
tutorial-file-saved = Saved { $name } from the text.
