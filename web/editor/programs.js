// @ts-check
// The editors that terminal commands started, such as `vim FILE`: their keys, saving, exiting and the mode line.
import { getCM } from "@replit/codemirror-vim";
import { make } from "./dom.js";
import { modeOf, ordinaryKeys, vimKeys } from "./keys.js";

const VIM_SETTING = "orrery:vim-keys";

export class Programs {
  /** Whether the user turned Vim keys on or off in the menu. @type {boolean | undefined} */
  prefersVim;
  /** The program that was in front then. The choice overrides its own keys. */
  toggledFor = "";
  notice = "";
  mode = make("strong", { className: "mode" });
  hint = make("span", { className: "hint", role: "status" });
  position = make("span", { className: "position" });
  line = make("div", { className: "modeline", hidden: true }, this.mode, this.hint, this.position);

  /** @param {import("./editor.js").Editor} editor */
  constructor(editor) {
    this.editor = editor;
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
    return this.usesVim ? vimKeys(this) : ordinaryKeys(this, Boolean(this.editor.file.program));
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

  /** @param {string} id */
  message(id) {
    return this.editor.message(id);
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
    if (file.program && file.text && !file.text.endsWith("\n")) view.dispatch({ changes: { from: view.state.doc.length, insert: "\n" } });
    file.saved = file.text;
    editor.hasPendingSave = editor.pendingEdit > 0;

    // If `kubectl edit` no longer waits, nothing else would apply the text.
    if (this.editsObject && !this.isAwaited) void editor.apply();
    else editor.send({ Save: file.path });
    this.notify(this.message("editor-saved"));
    return true;
  }

  exit() {
    // The result of applying the object is shown in the editor, and may call for a correction.
    if (this.editsObject && !this.isAwaited && !this.isModified()) return;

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
    getCM(this.editor.view)?.on("vim-mode-change", () => queueMicrotask(() => this.draw()));
    this.notify("");
  }

  draw() {
    const { editor, hint } = this;
    const vimMode = modeOf(editor.view);
    this.mode.textContent = vimMode;
    this.line.hidden = !vimMode && !this.notice && !this.isAwaited;

    const vimHint = vimMode === "INSERT" ? "editor-vim-insert" : "editor-vim-normal";
    const text = this.notice || this.message(vimMode ? vimHint : "editor-nano-hint");
    // A screen reader announces every write to the hint.
    if (hint.textContent !== text) hint.textContent = text;

    const { doc, selection } = editor.view.state;
    const line = doc.lineAt(selection.main.head);
    this.position.textContent = editor.message("editor-position", { line: line.number, column: selection.main.head - line.from + 1 });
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
