// @ts-check
// The editor's ordinary keys, and what Vim's and nano's keys can do with a file.
import { acceptCompletion, closeBrackets, closeBracketsKeymap, completionKeymap, selectedCompletion } from "@codemirror/autocomplete";
import { indentLess, indentMore } from "@codemirror/commands";
import { keymap } from "@codemirror/view";

/**
 * What the keys can do with the file in front.
 * @typedef {object} FileCommands
 * @property {() => boolean} isModified Whether there are unsaved changes.
 * @property {() => boolean} save Saves the file, and returns whether that worked.
 * @property {() => void} revert Discards unsaved changes.
 * @property {() => void} exit Discards unsaved changes and returns to the prompt.
 * @property {() => void} finish Saves the file, and exits if that worked.
 * @property {(text: string) => void} notify Shows a message in the mode line.
 * @property {(id: string, values?: Record<string, string | number>) => string} message Returns interface text by ID.
 * @property {import("./command-line.js").CommandLine} commandLine
 */

/** The keys that open, close and move in the list of completions. */
export const completionListKeys = completionKeymap.filter(({ key }) => key !== "Enter");

export const ordinaryKeys = [
  closeBrackets(),
  keymap.of([
    ...completionListKeys,
    { key: "Enter", run: acceptUnlessTyped },
    ...closeBracketsKeymap,
    { key: "Tab", run: indentMore, shift: indentLess },
  ]),
];

/**
 * Accepts the selected completion. If the user has typed all of it, Enter starts a line instead.
 * @param {import("@codemirror/view").EditorView} view
 */
function acceptUnlessTyped(view) {
  const { state } = view;
  const { head } = state.selection.main;
  const text = selectedCompletion(state)?.apply;
  const isTyped = typeof text === "string" && state.sliceDoc(state.doc.lineAt(head).from, head).endsWith(` ${text}`);
  return !isTyped && acceptCompletion(view);
}
