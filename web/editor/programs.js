// @ts-check
// The editors that terminal commands started, such as `vim FILE`: their keys, saving, exiting and the mode line.
import { CommandLine } from "./command-line.js";
import { make } from "./dom.js";
import { ordinaryKeys } from "./keys.js";
import { Nano } from "./nano.js";
import { VimSession } from "./vim/session.js";

const VIM_SETTING = "orrery:vim-keys";

export class Programs {
  /** Whether the user turned Vim keys on or off in the menu. @type {boolean | undefined} */
  prefersVim;
  /** The program that was in front then. The choice overrides its own keys. */
  toggledFor = "";
  /** The editor whose keys the file in front has, unless they're the ordinary ones. @type {VimSession | Nano | undefined} */
  running;
  notice = "";
  mode = make("strong", { className: "mode" });
  hint = make("span", { className: "hint", role: "status" });
  position = make("span", { className: "position" });
  line = make("div", { className: "modeline", hidden: true }, this.mode, this.hint, this.position);

  /** @param {import("./editor.js").Editor} editor */
  constructor(editor) {
    this.editor = editor;
    this.commandLine = new CommandLine(editor.view);
    this.mode.after(this.commandLine.dom);
    // A key can change Vim's mode without an update of the editor.
    editor.view.contentDOM.addEventListener("keyup", () => this.draw());
    editor.view.contentDOM.addEventListener("focus", () => this.announceReady());
    addEventListener("orrery-editor-awaited", () => this.announceReady());
    try {
      this.prefersVim = JSON.parse(localStorage.getItem(VIM_SETTING) ?? "null") ?? undefined;
    } catch {
      // Storage is blocked.
    }
  }

  /** Whether the file in front belongs to `kubectl edit`. */
  get editsObject() {
    return this.editor.file.path.includes("/tmp/kubectl-edit-");
  }

  /** Whether a command waits for the editor to exit. */
  get isAwaited() {
    return this.editor.file.program?.command !== undefined;
  }

  /** An editor that the user named has its own keys. Otherwise, the menu decides. */
  get usesVim() {
    const { program } = this.editor.file;
    if (program && !this.editsObject && this.toggledFor !== JSON.stringify(program)) return program.vim;
    return this.prefersVim ?? program?.vim ?? false;
  }

  /** Returns the key bindings for the file in front. */
  keys() {
    const { path, program } = this.editor.file;
    // After the menu has switched the keys, the settings are those of the other editor.
    const { rc = "", commands = [] } = program?.vim === this.usesVim ? program : {};
    if (this.usesVim) {
      this.running = VimSession.of(this.editor.view) ?? new VimSession(this, { path, rc, commands });
      return this.running.extension;
    }

    this.running = program && new Nano(this, { rc, commands });
    return [this.running?.extension ?? [], ordinaryKeys];
  }

  toggleVim() {
    this.prefersVim = !this.usesVim;
    this.toggledFor = JSON.stringify(this.editor.file.program);
    this.editor.configure();
    this.editor.header.draw();
    try {
      localStorage.setItem(VIM_SETTING, String(this.prefersVim));
    } catch {
      // The choice lasts until the page is reloaded.
    }
  }

  /** @type {import("./editor.js").Editor["message"]} */
  message(id, values) {
    return this.editor.message(id, values);
  }

  isModified() {
    const { text, saved = "" } = this.editor.file;
    return text !== saved;
  }

  save() {
    const { editor } = this;
    const { file, view } = editor;
    if (view.state.readOnly) return true;
    if (file.has_conflict) {
      this.notify(this.message("editor-choose-first"));
      return false;
    }

    // As in Vim and nano, the last line ends with a newline.
    if (file.program && file.text && !file.text.endsWith("\n")) editor.setText(`${file.text}\n`);
    file.saved = file.text;
    editor.hasPendingSave = editor.pendingEdit > 0;

    // If `kubectl edit` no longer waits, nothing else would apply the text.
    if (this.editsObject && !this.isAwaited) void editor.apply();
    else editor.send({ Save: file.path });
    this.notify(this.message("editor-saved"));
    return true;
  }

  revert() {
    if (!this.editor.view.state.readOnly) this.editor.setText(this.editor.file.saved ?? "");
  }

  exit() {
    // The result of applying the object is shown in the editor, and may call for a correction.
    if (this.editsObject && !this.isAwaited && !this.isModified()) return;

    const { program } = this.editor.file;
    if (program) dispatchEvent(new CustomEvent("orrery-editor-exit", { detail: program }));
    this.editor.send({ Exit: this.editor.file.path });
    focusPrompt(lastPrompt, this.editor.link.host);
  }

  finish() {
    if (this.save()) this.exit();
  }

  /** @param {string} text */
  notify(text) {
    this.notice = text;
    this.draw();
  }

  /** Call after the editor's keys were replaced. */
  configured() {
    this.notify("");
    this.running?.attach();
  }

  /** Tells `web/loader/type-ahead.js` if a command's editor takes keys. */
  announceReady() {
    const { file, root, view } = this.editor;
    if (file.program && root.activeElement === view.contentDOM) dispatchEvent(new CustomEvent("orrery-editor-ready", { detail: file }));
  }

  draw() {
    const { editor, hint } = this;
    const vim = VimSession.of(editor.view);
    const vimMode = vim?.mode ?? "";
    this.mode.textContent = vimMode;
    this.line.hidden = !vimMode && !this.notice && !this.isAwaited;

    const vimHint = vim?.isInserting ? "editor-vim-insert" : "editor-vim-normal";
    const text = this.notice || this.message(vimMode ? vimHint : "editor-nano-hint");
    // A screen reader announces every write to the hint.
    if (hint.textContent !== text) hint.textContent = text;

    const { doc, selection } = editor.view.state;
    const line = doc.lineAt(selection.main.head);
    const position = editor.message("editor-position", { line: line.number, column: selection.main.head - line.from + 1 });
    this.position.textContent = [vim?.pendingKeys, vim?.options.ruler !== false && position].filter(Boolean).join("  ");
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
