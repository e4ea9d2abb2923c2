// @ts-check
// GNU nano's shortcuts and its `~/.nanorc`, on top of the ordinary keys.
//
// Known deviations:
// - Ctrl-A, Ctrl-C, Ctrl-V and Ctrl-Z keep their ordinary meanings, because lessons open files with nano.
// - Ctrl-O saves at once, and can't change the file name.
// - Shift and the arrow keys select text. There's no mark.
// - `autoindent`, `linenumbers` and `tabstospaces` are always on, and `tabsize` starts at 2.
// - Regular expressions are JavaScript's, which lack POSIX classes.
import { indentLess, indentMore, redo, undo } from "@codemirror/commands";
import { indentUnit } from "@codemirror/language";
import { EditorState, Prec } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { offsetOf } from "./model.js";
import { confirmEach, confirmedMatch } from "./replace.js";

const ALWAYS_ON = /^set (autoindent|constantshow|linenumbers|mouse|nowrap|smarthome|tabstospaces)$/;

/** @type {string[]} */
const searchHistory = [];
/** The text that was last cut. All files share it, so it is kept when the user switches tabs. */
let cutBuffer = "";

export class Nano {
  isCaseSensitive = false;
  isRegExp = false;
  /** The state after the last cut. A cut that follows it directly adds to the buffer. @type {EditorState | undefined} */
  afterCut;
  /** Whether the last key was Ctrl-O. nano then confirms the file name, so its users press Enter next. */
  expectsEnter = false;
  /** @type {import("@codemirror/state").Extension[]} */
  settings = [];
  /** @type {string[]} */
  errors = [];

  /**
   * @param {import("./keys.js").FileCommands} file
   * @param {{rc: string, commands: string[]}} startup `~/.nanorc`, and the arguments such as `+12` without their plus signs.
   */
  constructor(file, { rc, commands }) {
    this.position = commands.at(-1);
    this.file = file;
    this.view = file.commandLine.view;
    for (const [index, line] of rc.split("\n").entries()) {
      const name = line.trim().replaceAll(/\s+/g, " ");
      if (this.configure(name)) continue;

      const origin = file.message("editor-script-error", { name: "~/.nanorc", line: index + 1 });
      this.errors.push(`${origin} ${file.message("editor-unsupported", { name })}`);
    }
  }

  /**
   * Applies a line of `~/.nanorc`, and returns whether it's supported.
   * @param {string} line
   */
  configure(line) {
    const tabSize = Number(/^set tabsize (\d\d?)$/.exec(line)?.[1]);
    if (tabSize > 0) this.settings.unshift(EditorState.tabSize.of(tabSize), indentUnit.of(" ".repeat(tabSize)));
    else if (line === "set softwrap") this.settings.push(EditorView.lineWrapping);
    else if (line === "set casesensitive") this.isCaseSensitive = true;
    else if (line === "set regexp") this.isRegExp = true;
    else return line === "" || line.startsWith("#") || ALWAYS_ON.test(line);
    return true;
  }

  get extension() {
    /** @type {Record<string, (view: EditorView) => unknown>} */
    const commands = {
      "Ctrl-s": () => this.file.save(),
      "Ctrl-o": () => (this.expectsEnter = this.file.save()),
      "Ctrl-f Ctrl-w F6": () => this.askPattern("Search", () => this.find(true)),
      "Alt-w": () => this.find(true),
      "Alt-q": () => this.find(false),
      "Ctrl-\\ Alt-r": () => this.askPattern("Search (to replace)", () => this.askReplacement()),
      "Ctrl-/ Ctrl-_ Alt-g": () => this.file.commandLine.ask({ label: "Enter line number, column number: ", accept: (answer) => this.goTo(answer) }),
      "Ctrl-k": () => this.cut({ keepsText: false }),
      "Alt-6": () => this.cut({ keepsText: true }),
      "Ctrl-u": () => this.paste(),
      "Alt-}": indentMore,
      "Alt-{": indentLess,
      "Alt-u": undo,
      "Alt-e": redo,
    };
    const bindings = Object.entries(commands).flatMap(([keys, command]) =>
      keys.split(" ").map((key) => ({ key, run: () => (command(this.view), true), stopPropagation: true })),
    );

    return [
      this.settings,
      confirmedMatch,
      Prec.highest(EditorView.domEventHandlers({ keydown: (event) => this.confirmsName(event) })),
      keymap.of([...bindings, { key: "Ctrl-x", run: () => this.exit() }]),
    ];
  }

  /** Call once the editor has the extension. */
  attach() {
    this.file.notify(this.errors.join("\n"));
    // On a return from another tab, the cursor stays where the user left it.
    if (this.position && this.view.state.selection.main.head === 0) this.goTo(this.position);
  }

  /** @param {KeyboardEvent} event */
  confirmsName({ key, ctrlKey, metaKey }) {
    const { expectsEnter } = this;
    this.expectsEnter = false;
    return expectsEnter && key === "Enter" && !ctrlKey && !metaKey;
  }

  exit() {
    const { file } = this;
    // With a selection, Ctrl-X cuts.
    if (!this.view.state.selection.main.empty) return false;

    if (!file.isModified()) file.exit();
    else file.commandLine.ask({ label: file.message("editor-nano-modified"), choices: "yn", accept: (answer) => (answer === "y" ? file.finish() : file.exit()) });
    return true;
  }

  /**
   * Puts the selection, or else the cursor's line, into the cut buffer.
   * @param {{keepsText: boolean}} options
   */
  cut({ keepsText }) {
    const { state } = this.view;
    const { main } = state.selection;
    const line = state.doc.lineAt(main.head);
    const { from, to } = main.empty ? { from: line.from, to: Math.min(line.to + 1, state.doc.length) } : main;
    if (from === to) return;

    const continues = this.afterCut?.doc === state.doc && this.afterCut.selection.eq(state.selection);
    cutBuffer = (continues ? cutBuffer : "") + (main.empty ? `${line.text}\n` : state.sliceDoc(from, to));
    this.view.dispatch(keepsText || state.readOnly ? { selection: { anchor: to } } : { changes: { from, to }, userEvent: "delete.cut" });
    this.afterCut = this.view.state;
  }

  /** Inserts the cut buffer at the cursor. Selected text stays. */
  paste() {
    const { readOnly, selection } = this.view.state;
    const from = selection.main.head;
    if (!readOnly) this.view.dispatch({ changes: { from, insert: cutBuffer }, selection: { anchor: from + cutBuffer.length }, scrollIntoView: true });
  }

  /** @param {string} position A line, and optionally a column. */
  goTo(position) {
    const [, line, column = 1] = /^\s*(\d+)(?:[ ,]+(\d+))?\s*$/.exec(position) ?? [];
    if (line) this.moveTo(offsetOf(this.view.state.doc, Number(line), Number(column)));
    else this.file.notify("Invalid line or column number");
  }

  /** @param {number} anchor */
  moveTo(anchor) {
    this.view.dispatch({ selection: { anchor }, scrollIntoView: true });
  }

  /**
   * Adds a pattern to the history. An empty answer keeps the previous one.
   * @param {string} title
   * @param {() => void} accept
   */
  askPattern(title, accept, value = "") {
    const notes = [this.isCaseSensitive && "Case Sensitive", this.isRegExp && "Regexp", searchHistory.at(-1)].filter(Boolean);
    this.file.commandLine.ask({
      label: `${title}${notes.map((note) => ` [${note}]`).join("")}: `,
      value,
      history: searchHistory,
      accept,
      onKey: ({ key, altKey, ctrlKey }, text) => {
        if (!altKey || ctrlKey || (key !== "c" && key !== "r")) return false;

        if (key === "c") this.isCaseSensitive = !this.isCaseSensitive;
        else this.isRegExp = !this.isRegExp;
        this.askPattern(title, accept, text);
        return true;
      },
    });
  }

  /**
   * Returns the matches of the last pattern from `start` on, and then those before it. Says so if there are none.
   * @param {number} start
   */
  matches(start) {
    const pattern = searchHistory.at(-1) ?? "";
    const found = [];
    let message = pattern ? `"${pattern}" not found` : "No current search pattern";
    try {
      const source = this.isRegExp ? pattern : pattern.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&");
      const regExp = new RegExp(source, this.isCaseSensitive ? "g" : "gi");
      const { doc } = this.view.state;
      for (let number = 1; pattern && number <= doc.lines; number++) {
        const { from, text } = doc.line(number);
        if (from === doc.length) break;
        for (const groups of text.matchAll(regExp)) found.push({ from: from + groups.index, to: from + groups.index + groups[0].length, groups });
      }
    } catch {
      message = `Bad regex "${pattern}"`;
    }

    this.file.notify(found.length > 0 ? "" : message);
    return [...found.filter(({ from }) => from >= start), ...found.filter(({ from }) => from < start)];
  }

  /** @param {boolean} isForward */
  find(isForward) {
    const { head } = this.view.state.selection.main;
    const match = isForward ? this.matches(head + 1).at(0) : this.matches(head).at(-1);
    if (match) this.moveTo(match.from);
  }

  askReplacement() {
    if (this.view.state.readOnly) this.file.notify("Key is invalid in view mode");
    else this.file.commandLine.ask({ label: "Replace with: ", accept: (text) => this.replace(text) });
  }

  /** @param {string} text */
  replace(text) {
    const { main } = this.view.state.selection;
    const matches = this.matches(main.from);
    if (matches.length === 0) return;

    const replacements = matches
      .filter(({ from, to }) => main.empty || (from >= main.from && to <= main.to))
      .map(({ from, to, groups }) => ({ from, to, insert: this.isRegExp ? text.replaceAll(/\\(\d)/g, (_, number) => groups[number] ?? "") : text }));
    confirmEach(this.file.commandLine, replacements, {
      label: "Replace this instance? Y Yes, N No, A All, ^C Cancel",
      choices: "yna",
      done: (count) => this.file.notify(`Replaced ${count} occurrence${count === 1 ? "" : "s"}`),
    });
  }
}
