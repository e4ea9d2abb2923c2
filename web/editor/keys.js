// @ts-check
// The editor's two sets of keys: Vim's, and ordinary ones with nano's shortcuts.
import { acceptCompletion, closeBrackets, closeBracketsKeymap, completionKeymap, selectedCompletion } from "@codemirror/autocomplete";
import { indentLess, indentMore } from "@codemirror/commands";
import { Facet } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { getCM, Vim, vim } from "@replit/codemirror-vim";

/**
 * What the keys can do with the file in front.
 * @typedef {object} FileCommands
 * @property {() => boolean} isModified Whether there are unsaved changes.
 * @property {() => boolean} save Saves the file, and returns whether that worked.
 * @property {() => void} exit Discards unsaved changes and returns to the prompt.
 * @property {(text: string) => void} notify Shows a message in the mode line.
 * @property {(id: string) => string} message Returns interface text by ID.
 */

/** @type {Facet<FileCommands, FileCommands>} */
const fileCommands = Facet.define({ combine: (values) => values[0] });

/**
 * Defines an Ex command. `forced` is true if it ends with `!`.
 * @param {string} name
 * @param {string} shortName
 * @param {(file: FileCommands, forced: boolean) => void} run
 */
function defineEx(name, shortName, run) {
  Vim.defineEx(name, shortName, (cm, { argString = "" }) => {
    const file = cm.cm6.state.facet(fileCommands);
    if (argString.replace("!", "").trim()) return file.notify(`E488: Trailing characters: ${argString.trim()}`);
    // Exiting replaces the editor's state, which Vim is still using.
    queueMicrotask(() => run(file, argString.includes("!")));
  });
}

/** @param {FileCommands} file */
function saveAndExit(file) {
  if (file.save()) file.exit();
}

/**
 * @param {FileCommands} file
 * @param {boolean} forced
 */
function quit(file, forced) {
  if (forced || !file.isModified()) file.exit();
  else file.notify("E37: No write since last change (add ! to override)");
}

defineEx("write", "w", (file) => file.save());
defineEx("wq", "wq", saveAndExit);
defineEx("wqall", "wqa", saveAndExit);
defineEx("xit", "x", (file) => (file.isModified() ? saveAndExit(file) : file.exit()));
defineEx("quit", "q", quit);
defineEx("qall", "qa", quit);
Vim.map("ZZ", ":x<CR>", "normal");
Vim.map("ZQ", ":q!<CR>", "normal");

/** The keys that open, close and move in the list of completions. */
const completionListKeys = completionKeymap.filter(({ key }) => key !== "Enter");

/**
 * Returns whether keys are Vim commands right now, instead of text.
 * @param {EditorView} view
 */
const takesCommands = (view) => getCM(view)?.state.vim?.insertMode === false;

/**
 * Returns the extensions for Vim keys. Enter always starts a line, and Tab accepts a completion.
 * Outside insert mode, Tab leaves the editor.
 * @param {FileCommands} file
 */
export const vimKeys = (file) => [
  fileCommands.of(file),
  vim(),
  keymap.of([
    ...completionListKeys,
    {
      key: "Tab",
      run: (view) => !takesCommands(view) && (acceptCompletion(view) || insertIndent(view)),
      shift: (view) => !takesCommands(view) && indentLess(view),
    },
  ]),
];

/** @param {EditorView} view */
function insertIndent(view) {
  view.dispatch(view.state.replaceSelection("  "));
  return true;
}

/**
 * Returns the extensions for ordinary keys.
 * @param {FileCommands} file
 * @param {boolean} isNano Whether a command opened the file, so that nano's shortcuts apply.
 */
export const ordinaryKeys = (file, isNano) => [
  isNano ? nanoKeys(file) : [],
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
 * @param {EditorView} view
 */
function acceptUnlessTyped(view) {
  const { state } = view;
  const { head } = state.selection.main;
  const text = selectedCompletion(state)?.apply;
  const isTyped = typeof text === "string" && state.sliceDoc(state.doc.lineAt(head).from, head).endsWith(` ${text}`);
  return !isTyped && acceptCompletion(view);
}

/** @param {FileCommands} file */
function nanoKeys(file) {
  /** @type {"confirm" | "modified" | undefined} */
  let asked;
  return EditorView.domEventHandlers({
    keydown(event, view) {
      const [key, question] = [event.key.toLowerCase(), asked];
      if (["control", "shift", "meta"].includes(key)) return false;
      asked = undefined;
      if (question === "modified") {
        file.notify("");
        if (key === "y") saveAndExit(file);
        if (key === "n") file.exit();
        return true;
      }
      // nano confirms the file name after Ctrl-O, so its users press Enter next.
      if (question === "confirm" && key === "enter" && !event.ctrlKey && !event.metaKey) return true;
      if (event.altKey || !(event.ctrlKey || (event.metaKey && key === "s"))) return false;
      if (key === "o" || key === "s") {
        if (file.save() && key === "o") asked = "confirm";
        return true;
      }
      // With a selection, Ctrl-X cuts.
      if (key !== "x" || !view.state.selection.main.empty) return false;
      if (!file.isModified()) file.exit();
      else {
        asked = "modified";
        file.notify(file.message("editor-nano-modified"));
      }
      return true;
    },
  });
}

/**
 * Returns the Vim mode, such as `NORMAL`, or an empty string with ordinary keys.
 * @param {EditorView} view
 */
export function modeOf(view) {
  const state = getCM(view)?.state.vim;
  if (!state) return "";
  return state.insertMode ? "INSERT" : state.visualMode ? "VISUAL" : "NORMAL";
}
