// @ts-check
// Keeps the keys that are typed while an editor opens or exits, or while Tab completes, and presses them again where they belong.
//
// A real terminal buffers input for whichever program reads it next. Here, the prompt takes commands while others run, and the
// editor's script may not have loaded yet. This file is part of the start script for that reason.

/** A line that probably opens an editor. After any other, keys are kept only once the worker has opened one. */
const EDITOR_COMMAND = /(^|[;&|])\s*(sudo\s+|\w+=\S*\s+)*(n?vim?|view|nano|(k|kubectl)\s([^;&|\n]*\s)?edit)\s[^\n]*\n?$/;

/**
 * What the keys wait for: a command that may open an editor, the editor of a file, the command whose editor has exited,
 * or the completions for a Tab.
 * @typedef {{phase: "command" | "editor" | "exit" | "completion", command?: number, path?: string}} Wait
 * @typedef {{init: KeyboardEventInit, pasted?: string}} KeptKey
 */

/** @param {string} text */
const insertText = (text) => document.execCommand("insertText", false, text);

/**
 * Performs a key's default action in the focused field, because the browser skips it for a synthetic event.
 * @param {KeyboardEventInit} init
 */
function applyKey({ key = "", ctrlKey, altKey, shiftKey, metaKey }) {
  // Windows reports AltGr, which types characters, as Ctrl-Alt.
  const isShortcut = metaKey || (ctrlKey && !altKey);
  if (!isShortcut && [...key].length === 1) insertText(key);
  if (!isShortcut && key === "Enter") insertText("\n");

  const action = shiftKey ? "extend" : "move";
  if (key === "Backspace") document.execCommand("delete");
  if (key === "Delete") document.execCommand("forwardDelete");
  if (key === "Home" || key === "End") getSelection()?.modify(action, key === "Home" ? "backward" : "forward", "lineboundary");
  if (key === "ArrowLeft" || key === "ArrowRight") getSelection()?.modify(action, key === "ArrowLeft" ? "left" : "right", ctrlKey || altKey ? "word" : "character");
}

// The page uses these for the keys that it holds back itself, and for the key row on a phone.
Object.assign(globalThis, { orreryApplyKey: applyKey, orreryInsertText: insertText });

const isAtPrompt = () => Boolean(document.activeElement?.matches(".terminal textarea"));

/** @param {KeyboardEventInit} init */
const isPasteShortcut = ({ key, ctrlKey, metaKey }) => (ctrlKey || metaKey) && key?.toLowerCase() === "v";

export class TypeAhead {
  /** @type {Wait | undefined} */
  wait;
  /** @type {KeptKey[]} */
  keys = [];
  isReplaying = false;
  /** Whether an editor has exited, and the focus hasn't moved on yet. */
  awaitsFocus = false;

  constructor() {
    addEventListener("keydown", (event) => this.keep(event), true);
    addEventListener("paste", (event) => this.keepPasted(event), true);
    addEventListener("focusin", () => {
      if (this.awaitsFocus) setTimeout(() => this.replay());
      this.awaitsFocus = false;
    });
    addEventListener("pointerdown", () => this.keys.length > 0 || this.reset(), true);
    addEventListener("orrery-download-failed", () => this.reset());

    addEventListener("orrery-editor-ready", (event) => {
      const { path, program } = /** @type {CustomEvent} */ (event).detail;
      if (this.wait?.phase === "editor" && this.wait.path === path && this.wait.command === program.command) this.release();
    });
    addEventListener("orrery-editor-exit", (event) => {
      const { command } = /** @type {CustomEvent} */ (event).detail;
      this.wait = command === undefined ? undefined : { phase: "exit", command };
      this.awaitsFocus = !isAtPrompt();
    });
  }

  /**
   * Follows the terminal's commands and their results.
   * @param {Worker} worker
   */
  watch(worker) {
    worker.postMessage = (/** @type {any} */ command, /** @type {any} */ options) => {
      const { id, line, text = "" } = command.Terminal?.Run ?? command.Terminal?.Input ?? {};
      if (EDITOR_COMMAND.test(line ?? text) && isAtPrompt()) this.wait = { phase: "command", command: id };
      if (isAtPrompt() && (command.Terminal?.Complete ?? command.Terminal?.CompleteInput)) this.wait ??= { phase: "completion" };
      Worker.prototype.postMessage.call(worker, command, options);
    };

    worker.addEventListener("message", ({ data }) => {
      const { Edit: edit, Printed: printed } = data?.Terminal ?? {};
      if (data?.Ready ?? data?.Crashed) this.reset();
      if (data?.Terminal?.Completions && this.wait?.phase === "completion") this.release();
      if (edit?.program && (this.awaitsFocus || this.wait || isAtPrompt())) {
        this.wait = { phase: "editor", command: edit.program.command, path: edit.name };
        this.awaitsFocus = false;
      }
      if (!printed || !this.wait || printed.id !== this.wait.command || this.wait.phase === "editor") return;

      if (this.wait.phase === "exit" || printed.reads || printed.code !== undefined) this.release();
    });
  }

  reset() {
    this.wait = undefined;
    this.awaitsFocus = false;
    this.keys = [];
  }

  release() {
    this.wait = undefined;
    // The page hasn't handled the same message yet.
    setTimeout(() => this.replay());
  }

  /**
   * After an exit, text appears at the prompt at once. Only Enter and Tab wait, because their shell isn't known yet.
   * @param {string} [key]
   */
  mustWait(key) {
    return this.awaitsFocus || (this.wait?.phase === "exit" ? key === "Enter" || key === "Tab" : Boolean(this.wait));
  }

  /** @param {KeyboardEvent} event */
  keep(event) {
    const { key, code, keyCode, ctrlKey, altKey, shiftKey, metaKey } = event;
    // An editor that opens again can keep its focus and its text, and so have nothing to report by itself.
    if (this.wait?.phase === "editor") dispatchEvent(new Event("orrery-editor-awaited"));
    if (!event.isTrusted || (this.keys.length === 0 && !this.mustWait(key))) return;
    if (!document.activeElement?.matches("body, .terminal textarea, .editor .rich")) return;
    // As in a terminal, Ctrl-C discards what was typed ahead.
    if (ctrlKey && key === "c") return this.reset();

    const isPaste = isPasteShortcut(event);
    if (event.isComposing || (metaKey && !isPaste) || !/^(.|Enter|Escape|Tab|Backspace|Delete|Home|End|Arrow.*)$/u.test(key)) return;

    this.keys.push({ init: { key, code, keyCode, ctrlKey, altKey, shiftKey, metaKey } });
    event.stopImmediatePropagation();
    if (!isPaste) event.preventDefault();
  }

  /** @param {ClipboardEvent} event */
  keepPasted(event) {
    const last = this.keys.at(-1);
    if (!last) return;

    const pasted = event.clipboardData?.getData("text/plain") ?? "";
    // The text belongs to its shortcut, which Vim may take for a command.
    if (isPasteShortcut(last.init) && !last.pasted) last.pasted = pasted;
    else this.keys.push({ init: { key: "Paste" }, pasted });
    event.stopImmediatePropagation();
    event.preventDefault();
  }

  async replay() {
    if (this.isReplaying) return;

    this.isReplaying = true;
    while (this.keys.length > 0 && !this.mustWait(this.keys[0].init.key)) {
      // After a click elsewhere, the remaining keys would reach the wrong place, or a file without the keys before them.
      if (!document.activeElement?.matches("body, .terminal *, .editor *")) {
        this.reset();
        break;
      }

      const [{ init, pasted }] = this.keys;
      const target = document.activeElement?.shadowRoot?.activeElement ?? document.activeElement;
      const isUnhandled = target?.dispatchEvent(new KeyboardEvent("keydown", { ...init, bubbles: true, cancelable: true, composed: true }));
      if (isUnhandled && pasted) insertText(pasted);
      else if (isUnhandled) applyKey(init);

      // The key can open or exit an editor. It stays in the queue meanwhile, so that new keys don't overtake it.
      await new Promise((resolve) => setTimeout(resolve));
      this.keys.shift();
    }
    this.isReplaying = false;
  }
}
