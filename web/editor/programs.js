// @ts-check
// The editors that terminal commands started, such as `vim FILE`: saving, exiting and the mode line.
import { getCM } from "@replit/codemirror-vim";
import { modeOf, ordinaryKeys, vimKeys } from "./keys.js";

/** The largest file that fits in a share link. */
const TEXT_MAX = 256 * 1024;

/**
 * @typedef {object} Program
 * @property {boolean} vim Whether the file is edited with Vim keys.
 * @property {number} [command] The ID of the terminal command that waits for the editor.
 * @property {boolean} autosaves Whether the next command sees unsaved changes.
 * @property {string} saved The text as the terminal has it.
 * @property {Element | null} prompt The terminal field to return to.
 */

/**
 * The file tabs, as far as this module uses them.
 * @typedef {object} Tabs
 * @property {number} front
 * @property {string[]} texts
 * @property {string[]} names
 * @property {(at: number) => void} choose
 * @property {(at: number) => void} close
 * @property {() => void} keep
 */

/**
 * Returns whether a file is outside the terminal's home directory, so that its tab closes with its editor.
 * @param {string} name
 */
export const isTransient = (name) => /^([\w.-]+:)?\//.test(name);

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {string} className
 */
const make = (tag, className) => Object.assign(document.createElement(tag), { className });

export class Programs {
  /** @type {Map<string, Program>} */
  open = new Map();
  /** Whether files that no command opened use Vim keys. */
  vim = false;
  notice = "";
  line = make("div", "modeline");
  parts = {
    mode: make("strong", "mode"),
    hint: Object.assign(make("span", "hint"), { role: "status" }),
    position: make("span", "position"),
    save: make("button", ""),
    exit: make("button", ""),
    toggle: make("button", ""),
  };

  /**
   * @param {HTMLTextAreaElement} field The page's field.
   * @param {() => Worker} worker
   * @param {(id: string) => string} message
   * @param {() => {tabs: Tabs, view: import("@codemirror/view").EditorView}} editor
   */
  constructor(field, worker, message, editor) {
    this.field = field;
    this.worker = worker;
    this.message = message;
    this.editor = editor;
    this.line.append(...Object.values(this.parts));
    this.parts.save.addEventListener("click", () => this.save());
    this.parts.exit.addEventListener("click", () => this.save() && this.exit());
    this.parts.toggle.addEventListener("click", () => this.toggle());
    field.addEventListener("finish", () => this.save() && this.exit());
  }

  /** The name of the file in front. */
  get name() {
    const { tabs } = this.editor();
    return tabs.names[tabs.front] ?? "";
  }

  get text() {
    return this.editor().view.state.doc.toString();
  }

  /**
   * Notes which program, if any, opened the draft that the page just loaded.
   * @param {string} text
   */
  start(text) {
    const { name, keys, command } = this.field.dataset;
    if (!name || !keys) return;
    if (this.open.get(name)?.command !== Number(command)) this.end(name);
    /** @type {Program} */
    const program = { vim: keys === "vim", autosaves: keys !== "vim" && !command, saved: text, prompt: lastPrompt };
    this.open.set(name, program);
    if (!command) return;
    program.command = Number(command);
    const worker = this.worker();
    /** @param {MessageEvent} event */
    const ended = ({ data }) => {
      const printed = data?.Terminal?.Printed;
      if (printed?.id !== Number(command) || typeof printed.code !== "number") return;
      worker.removeEventListener("message", ended);
      program.command = undefined;
      this.draw();
    };
    worker.addEventListener("message", ended);
  }

  /**
   * Ends a file's program, which lets its command continue.
   * @param {string} name
   */
  end(name) {
    const id = this.open.get(name)?.command;
    this.open.delete(name);
    if (id !== undefined) this.worker().postMessage({ Terminal: { CloseEditor: { id } } });
  }

  /**
   * Returns the text that terminal commands see of a file.
   * @param {string} name
   * @param {string} text The text in the editor.
   */
  visible(name, text) {
    const program = this.open.get(name);
    return program && !program.autosaves ? program.saved : text;
  }

  /** Returns the key bindings for the file in front. */
  keys() {
    const program = this.open.get(this.name);
    return (program?.vim ?? this.vim) ? vimKeys(this) : ordinaryKeys(this, Boolean(program));
  }

  toggle() {
    const { tabs, view } = this.editor();
    const [target, selection] = [this.open.get(this.name) ?? this, view.state.selection];
    target.vim = !target.vim;
    tabs.choose(tabs.front);
    view.dispatch({ selection, scrollIntoView: true });
    view.focus();
  }

  isModified() {
    return (this.open.get(this.name)?.saved ?? this.text) !== this.text;
  }

  save() {
    const { name, text } = this;
    if (text.length > TEXT_MAX) {
      this.notify(this.message("editor-too-large"));
      return false;
    }
    const program = this.open.get(name);
    if (program) {
      program.saved = text;
      // As in Vim and nano, the last line ends with a newline.
      if (text && !text.endsWith("\n")) {
        this.editor().view.dispatch({ changes: { from: text.length, insert: "\n" } });
        program.saved += "\n";
      }
      this.worker().postMessage({ Terminal: { Save: { name, text: program.saved } } });
      // If `kubectl edit` no longer waits, nothing else would apply the text.
      if (this.editsObject() && program.command === undefined) this.worker().postMessage({ Apply: { yaml: text } });
    }
    this.editor().tabs.keep();
    this.notify(this.message("editor-saved"));
    return true;
  }

  /** Returns whether the file in front belongs to `kubectl edit`. */
  editsObject() {
    return /\/tmp\/kubectl-edit-\d+\.\w+$/.test(this.name);
  }

  exit() {
    const { name } = this;
    const { tabs } = this.editor();
    const program = this.open.get(name);
    if (program) tabs.texts[tabs.front] = program.saved;
    // Without a waiting command, the result of applying an object is shown in the editor.
    const stays = this.editsObject() && program?.command === undefined;
    this.end(name);
    if (isTransient(name) || program?.saved === "") tabs.close(tabs.front);
    else tabs.choose(tabs.front);
    tabs.keep();
    if (!stays) focusPrompt(program?.prompt, this.field);
  }

  /** @param {string} text */
  notify(text) {
    this.notice = text;
    this.draw();
  }

  /** Call after the editor's state was replaced. */
  shown() {
    getCM(this.editor().view)?.on("vim-mode-change", () => queueMicrotask(() => this.draw()));
    this.notify("");
  }

  draw() {
    const { view } = this.editor();
    const { mode, hint, position, save, exit, toggle } = this.parts;
    const [program, vimMode, { head }] = [this.open.get(this.name), modeOf(view), view.state.selection.main];
    const line = view.state.doc.lineAt(head);
    const help = { "": program && "editor-nano-hint", INSERT: "editor-vim-insert" }[vimMode];
    const hintId = vimMode && !help ? "editor-vim-normal" : help;
    const hintText = this.notice || (hintId ? this.message(hintId) : "");
    // A screen reader announces every write to the hint.
    if (hint.textContent !== hintText) hint.textContent = hint.title = hintText;
    mode.textContent = vimMode;
    position.textContent = this.message("editor-position").replace("{line}", `${line.number}`).replace("{column}", `${head - line.from + 1}`);
    save.textContent = this.message("editor-save");
    exit.textContent = this.message("editor-exit");
    save.hidden = exit.hidden = !program || Boolean(vimMode);
    toggle.textContent = this.message(vimMode ? "editor-vim-on" : "editor-vim-off");
    this.field.toggleAttribute("data-finishes", this.editsObject() && program?.command !== undefined);
  }
}

/** The terminal field that had focus last, if that is known. */
let lastPrompt = /** @type {Element | null} */ (null);
document.addEventListener("focusin", ({ target }) => {
  if (target instanceof Element && target.matches(".terminal textarea")) lastPrompt = target;
});

/**
 * Focuses a terminal field. If it is hidden, uses the page's shortcut, which also opens the terminal.
 * @param {Element | null | undefined} field
 * @param {Element} from An element inside the page, which receives the shortcut.
 */
function focusPrompt(field, from) {
  if (field instanceof HTMLElement) field.focus();
  if (field && document.activeElement === field) return;
  from.dispatchEvent(new KeyboardEvent("keydown", { key: "`", code: "Backquote", ctrlKey: true, bubbles: true }));
}
