// @ts-check
// The page's editor without a browser: CodeMirror on happy-dom, with Vim's, nano's or the ordinary keys.
import { Window } from "happy-dom";

const window = new Window();
Object.assign(globalThis, { window, Window, document: window.document, MutationObserver: window.MutationObserver });
// There's no layout to measure. happy-dom also reports a selection change synchronously, which no browser does.
Object.assign(window, { requestAnimationFrame: () => 0 });
window.document.addEventListener("selectionchange", (event) => event.stopImmediatePropagation());

// CodeMirror inspects the document as it loads.
const { EditorState } = await import("@codemirror/state");
const { EditorView } = await import("@codemirror/view");
const { CodeMirror, Vim } = await import("@replit/codemirror-vim");
const { CommandLine } = await import("../../../web/editor/command-line.js");
const { basics, commonKeys } = await import("../../../web/editor/extensions.js");
const { ordinaryKeys } = await import("../../../web/editor/keys.js");
const { syntaxOf } = await import("../../../web/editor/languages.js");
const { Nano } = await import("../../../web/editor/nano.js");
const { VimSession } = await import("../../../web/editor/vim/session.js");

// `j` and `k` consult the layout to skip folded lines.
CodeMirror.prototype.findPosV = ({ line, ch }, lines) => ({ line: line + lines, ch });
CodeMirror.prototype.charCoords = () => ({ left: 0, top: 0, bottom: 0 });

/** A key in Vim's notation. */
export const KEY = /<(?:([CA])-(.)|(CR|Esc|BS|Tab|Up|F\d))>|./gu;
/** @type {Record<string, string>} */
const KEY_NAMES = { CR: "Enter", Esc: "Escape", BS: "Backspace", Up: "ArrowUp" };

const view = new EditorView({ parent: document.body });
const commandLine = new CommandLine(view);
document.body.append(commandLine.dom);

/**
 * Opens a text, presses keys and returns the result. Interface text appears as its ID and its values.
 * @param {{text: string, keys: string, program?: string, path?: string, rc?: string, commands?: string[], isLocked?: boolean,
 *   hasConflict?: boolean}} session
 */
export function edit({ text, keys, program = "vim", path = "file", rc = "", commands = [], isLocked = false, hasConflict = false }) {
  let notice = "";
  /** @type {import("../../../web/editor/keys.js").FileCommands} */
  const file = {
    commandLine,
    isModified: () => view.state.doc.toString() !== text,
    save: () => !hasConflict,
    revert() {},
    exit() {},
    finish() {},
    notify: (message) => (notice = message),
    message: (id, values = {}) => `${id}(${Object.values(values)})`,
  };

  Vim.getRegisterController().getRegister("/").clear();
  const vim = program === "vim" ? new VimSession(file, { path, rc, commands }) : undefined;
  const running = program === "nano" ? new Nano(file, { rc, commands }) : vim;
  const extensions = [running?.extension ?? [], vim ? [] : ordinaryKeys, EditorState.readOnly.of(isLocked), basics, syntaxOf(path), commonKeys];
  commandLine.close();
  view.setState(EditorState.create({ doc: text, extensions, selection: { anchor: running ? 0 : text.length } }));
  running?.attach();

  for (const [character, modifier, modified, name] of keys.matchAll(KEY)) press(KEY_NAMES[name] ?? name ?? modified ?? character, modifier);

  const { doc, selection } = view.state;
  const line = doc.lineAt(selection.main.head);
  return { text: doc.toString(), cursor: `${line.number}:${selection.main.head - line.from + 1}`, notice };
}

/**
 * Sends a key, and types its character as a browser would.
 * @param {string} key
 * @param {string} [modifier]
 */
function press(key, modifier) {
  const target = /** @type {any} */ (commandLine.question ? commandLine.field : view.contentDOM);
  const event = new window.KeyboardEvent("keydown", { key, ctrlKey: modifier === "C", altKey: modifier === "A", bubbles: true, cancelable: true });
  if (!target.dispatchEvent(event) || modifier || key.length > 1) return;

  if (target === commandLine.field) {
    target.value += key;
    target.dispatchEvent(new window.Event("input"));
    return;
  }

  const { from, to } = view.state.selection.main;
  const insert = () => view.state.update(view.state.replaceSelection(key), { userEvent: "input.type" });
  if (!view.state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, key, insert))) view.dispatch(insert());
}
