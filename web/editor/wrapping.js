// @ts-check
// Wraps the lines of the files whose sentences are wider than the editor.
import { EditorView } from "@codemirror/view";

/** `kubectl edit` starts its file with four lines of instructions, and puts its errors below them. */
const FIRST_ERROR_LINE = 5;

/**
 * Wraps a scene file, and the file that `kubectl edit` reopens after an error.
 * @param {import("./editor.js").Editor} editor
 */
export function wrapsSentences(editor) {
  return EditorView.contentAttributes.of(({ state: { doc } }) => {
    const isRejectedEdit = editor.programs.editsObject && doc.lines >= FIRST_ERROR_LINE && doc.line(FIRST_ERROR_LINE).text.startsWith("#");
    return editor.file.is_scene || isRejectedEdit ? { class: "cm-lineWrapping" } : null;
  });
}
