// @ts-check
// Vim on one file, from its start to its exit: options, mappings and keys.
//
// Known deviations, besides those in `pattern.js` and `script.js`:
// - The options start out suited to YAML, and no file type changes them. `noautoindent` also turns off a file type's indentation.
// - After `key: value`, a new line starts under the key. Vim indents further, and corrects that at the next colon.
// - `softtabstop` affects Backspace only in the indentation.
// - There's one file and one window, and no shell: no `:!`, `:r`, `:w FILE`, `:e FILE` or `:split`.
// - After `u` and after inserting into a visual block, the cursor can be elsewhere in the changed text.
// - `~/.vimrc` runs with the file already loaded, so a command such as `:retab` in it changes the file.
// - A macro doesn't record Ex commands, and `:normal!` applies mappings.
import { acceptCompletion, closeCompletion } from "@codemirror/autocomplete";
import { indentLess } from "@codemirror/commands";
import { Compartment, EditorState, Transaction } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { getCM, vim } from "@replit/codemirror-vim";
import { completionListKeys } from "../keys.js";
import { confirmedMatch } from "../replace.js";
import { display, highlightMatches } from "./display.js";
import { Unsupported, VimError } from "./errors.js";
import { execute } from "./ex.js";
import { breakLine, deleteIndent, insertTab, leadingBlanks, removeUnusedIndent, typeOutdenting } from "./indent.js";
import { connect, resetLibrary, vimSession } from "./library.js";
import { Mappings } from "./mappings.js";
import { DEFAULTS } from "./options.js";
import { fileTypeOf, Script } from "./script.js";
import { Search } from "./search.js";

/** @typedef {{path: string, rc: string, commands: string[]}} Startup The file, `~/.vimrc` and the commands of `+` and `-c`. */

/** The adapters whose events a session already listens to. @type {WeakSet<object>} */
const connected = new WeakSet();

export class VimSession {
  options = { ...DEFAULTS };
  /** Whether `:filetype indent` is on. */
  hasTypeIndent = true;
  mappings = new Mappings();
  search = new Search(this);
  script = new Script(this);
  hasStarted = false;
  wasInserting = false;

  displaySlot = new Compartment();
  /** The options and mappings that are in effect, as JSON. */
  applied = "";
  /** The messages of the running command, if one is running. @type {string[] | undefined} */
  output;
  /** Whether the running command has changed the text, so that further changes are undone with it. */
  hasChanged = false;
  /** The text right after a new line was indented. @type {import("@codemirror/state").Text | undefined} */
  justIndented;
  /** The changes since `:global` started. @type {import("@codemirror/state").ChangeDesc | undefined} */
  trackedChanges;

  /**
   * @param {import("../keys.js").FileCommands} file
   * @param {Startup} startup
   */
  constructor(file, startup) {
    this.file = file;
    this.view = file.commandLine.view;
    this.startup = startup;
  }

  /**
   * Returns the session of the file in front, if it has Vim's keys.
   * @param {EditorView} view
   */
  static of(view) {
    return view.state.facet(vimSession);
  }

  /** The library's adapter for the editor. */
  get cm() {
    return /** @type {import("@replit/codemirror-vim").CodeMirrorV} */ (getCM(this.view));
  }

  get isInserting() {
    return Boolean(this.cm?.state.vim?.insertMode);
  }

  /** The mode, such as `NORMAL`. */
  get mode() {
    const { vim: state, overwrite } = this.cm.state;
    if (state.insertMode) return `${overwrite ? "REPLACE" : "INSERT"}${this.options.paste ? " (paste)" : ""}`;
    if (state.visualBlock) return "VISUAL BLOCK";
    if (state.visualLine) return "VISUAL LINE";
    return state.visualMode ? "VISUAL" : "NORMAL";
  }

  /** The keys of an unfinished command, if `showcmd` is on. */
  get pendingKeys() {
    return this.options.showcmd && !this.isInserting && !this.file.commandLine.question ? this.cm.state.vim.status : "";
  }

  get lineNumber() {
    const { doc, selection } = this.view.state;
    return doc.lineAt(selection.main.head).number;
  }

  /** Enter always starts a line, and Tab accepts a completion. Outside insert mode, Tab leaves the editor. */
  get extension() {
    const { options, search } = this;
    return [
      vimSession.of(this),
      EditorView.domEventObservers({ keydown: (event) => this.beforeKey(event) }),
      vim(),
      // A visual block is one selection per line.
      EditorState.allowMultipleSelections.of(true),
      this.displaySlot.of([]),
      confirmedMatch,
      highlightMatches(() => search.previewed ?? (options.hlsearch ? search.highlighted : undefined)),
      EditorState.transactionFilter.of((transaction) => this.groupForUndo(transaction)),
      EditorView.updateListener.of(({ changes }) => (this.trackedChanges = this.trackedChanges?.composeDesc(changes))),
      EditorView.inputHandler.of((_view, _from, _to, text) => this.isInserting && typeOutdenting(this, text)),
      keymap.of([
        ...completionListKeys,
        { key: "Enter", run: () => this.isInserting && breakLine(this), shift: () => !this.isInserting || breakLine(this) },
        { key: "Backspace", run: () => this.isInserting && deleteIndent(this) },
        {
          key: "Tab",
          run: (view) => this.isInserting && ((!options.paste && acceptCompletion(view)) || insertTab(this)),
          shift: (view) => this.isInserting && indentLess(view),
        },
      ]),
    ];
  }

  /** Call whenever the editor has got the extension. The first call runs `~/.vimrc`. */
  attach() {
    const { cm, view } = this;
    resetLibrary();
    connect(this);
    if (!connected.has(cm)) cm.on("vim-mode-change", () => VimSession.of(view)?.modeChanged());
    connected.add(cm);

    this.applied = "";
    this.wasInserting = this.isInserting;
    this.file.notify("");
    this.attempt(() => this.hasStarted || this.start());
  }

  start() {
    const { path, rc, commands } = this.startup;
    this.hasStarted = true;
    this.script.source("~/.vimrc", rc);

    this.options.filetype = fileTypeOf(path) || this.options.filetype;
    this.script.fire("open", path);
    this.script.fire("type", this.options.filetype);
    for (const command of commands) this.run(command);
  }

  /** @param {KeyboardEvent} event */
  beforeKey(event) {
    if (!this.isInserting || event.key.startsWith("Arrow")) this.hasChanged = false;
    // Vim's users press Escape twice, which must not close anything in the page.
    if (event.key === "Escape") event.stopPropagation();
  }

  modeChanged() {
    const hasLeftInsertMode = this.wasInserting && !this.isInserting;
    this.wasInserting = this.isInserting;
    if (hasLeftInsertMode) {
      removeUnusedIndent(this);
      this.justIndented = undefined;
      closeCompletion(this.view);
    }
  }

  /**
   * Makes a command and the text that it inserts one step for `u`. CodeMirror's history joins the parts of a composition.
   * @param {Transaction} transaction
   */
  groupForUndo(transaction) {
    if (!transaction.docChanged || !transaction.annotation(Transaction.userEvent)) return transaction;

    const userEvent = this.hasChanged ? "input.type.compose" : "input.type.compose.start";
    this.hasChanged = true;
    return [{ userEvent }, transaction];
  }

  /**
   * Runs an Ex command line, and shows its messages and errors.
   * @param {string} line
   */
  run(line) {
    this.attempt(() => this.execute(line));
  }

  /**
   * Runs an Ex command line, and throws its error.
   * @param {string} line
   */
  execute(line, { isInGlobal = false } = {}) {
    execute(this, line, { isInGlobal });
  }

  /**
   * Runs an Ex command line without messages. What this editor lacks is still reported.
   * @param {string} line
   * @param {{hidesErrors: boolean}} options
   */
  runSilently(line, { hidesErrors }) {
    const printed = this.output?.length ?? 0;
    try {
      this.execute(line);
    } catch (error) {
      if (!hidesErrors || !(error instanceof VimError) || error instanceof Unsupported) throw error;
    }
    this.output?.splice(printed);
  }

  /**
   * Returns the result of an action, or shows its error. The outermost call then applies the options.
   * @template T
   * @param {() => T} action
   */
  attempt(action) {
    const isOutermost = !this.output;
    const output = (this.output ??= []);
    try {
      return action();
    } catch (error) {
      if (!(error instanceof VimError)) throw error;

      output.push(this.script.origin + (error instanceof Unsupported ? this.file.message(error.textId, { name: error.message }) : error.message));
      return undefined;
    } finally {
      if (isOutermost) {
        this.output = undefined;
        this.applyOptions();
        if (output.length > 0) this.file.notify(output.join("\n"));
      }
    }
  }

  applyOptions() {
    const settings = JSON.stringify([this.options, this.mappings.all]);
    const hasNewSettings = settings !== this.applied;
    this.applied = settings;

    if (hasNewSettings) this.mappings.install(this.options);
    // Any update also redraws the highlighted matches.
    this.view.dispatch({ effects: hasNewSettings ? this.displaySlot.reconfigure(display(this.options)) : [] });
  }

  /** @param {string} message */
  print(message) {
    if (message) this.output?.push(message);
  }

  requireWritable() {
    if (this.view.state.readOnly) throw new VimError("E21: Cannot make changes, 'modifiable' is off");
  }

  /**
   * Changes the text, and returns the changes.
   * @param {import("@codemirror/state").ChangeSpec} spec
   * @param {number} [cursor] The cursor's offset afterward.
   */
  change(spec, cursor) {
    this.requireWritable();
    const { state } = this.view;
    const changes = state.changes(spec);
    const selection = cursor === undefined ? state.selection.map(changes, 1) : { anchor: cursor };
    this.view.dispatch({ changes, selection, scrollIntoView: true, userEvent: "input" });
    return changes;
  }

  /**
   * Moves the cursor to a line's first character that isn't blank.
   * @param {number} number
   */
  goToLine(number) {
    const { doc } = this.view.state;
    const { from, text } = doc.line(Math.min(Math.max(number, 1), doc.lines));
    const column = leadingBlanks(text.slice(0, -1)).length;
    this.view.dispatch({ selection: { anchor: from + column }, scrollIntoView: true });
    // Otherwise, `j` and `k` would return to their last column.
    this.cm.state.vim.lastMotion = null;
  }

  /** Throws if the file has a conflict, so that the rest of `:w | q!` doesn't discard the text. */
  save() {
    this.script.fire("write", this.startup.path);
    if (!this.file.save()) throw new VimError(this.file.message("editor-choose-first"));
  }

  exit() {
    // Exiting replaces the editor's state, which the library is still using.
    queueMicrotask(() => this.file.exit());
  }
}
