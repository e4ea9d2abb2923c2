// @ts-check
// Connects `@replit/codemirror-vim`, which has the modes, motions and registers, to a session's options, commands and mode line.
import { Facet } from "@codemirror/state";
import { Vim } from "@replit/codemirror-vim";
import { runInLibrary } from "./commands.js";
import { Unsupported } from "./errors.js";
import { NAMES } from "./ex.js";
import { leadingBlanks, openLine, shiftLines } from "./indent.js";
import { removal, textOf } from "./lines.js";
import { splitAt } from "./pattern.js";

/** @typedef {import("./session.js").VimSession} VimSession */
/** @typedef {import("@replit/codemirror-vim").CodeMirrorV} Adapter */

/** @type {Facet<VimSession, VimSession | undefined>} */
export const vimSession = Facet.define({ combine: (sessions) => sessions[0] });

/** The Ex command that passes a typed line through the library, which leaves visual mode and remembers it for `@:`. */
const TYPED_LINE = "typed";

/** @type {{commands: string[], patterns: string[]}} */
const histories = { commands: [], patterns: [] };

/** @param {Adapter} cm */
const sessionOf = (cm) => /** @type {VimSession} */ (cm.cm6.state.facet(vimSession));

/** Prepares the library for another file. All files share its jump list, whose positions could lie past this one's end. */
export function resetLibrary() {
  const previous = Vim.getVimGlobalState_();
  Vim.resetVimGlobalState_();
  const state = Vim.getVimGlobalState_();
  Object.assign(state, previous, { jumpList: state.jumpList });
  Vim.setOption("pcre", false);
}

/**
 * Sends the library's questions and messages to the mode line. Its own panel loses the focus inside a shadow DOM.
 * @param {VimSession} session
 */
export function connect(session) {
  const { cm, file } = session;
  cm.addOverlay = () => undefined;

  cm.openNotification = (template) => {
    file.notify(template.firstChild?.textContent ?? "");
    return () => file.notify("");
  };

  cm.openDialog = (template, accept, { value }) => {
    if (!template.querySelector("input")) return cm.openNotification(template, {});

    ask(session, {
      label: template.textContent?.[0] ?? "",
      value,
      accept: (answer) => accept?.(answer),
      cancel() {
        // Escape drops a pending operator, and leaves visual mode.
        if (cm.state.vim) Vim.handleKey(cm, "<Esc>", "mapping");
      },
    });
    return () => file.commandLine.cancel();
  };
}

/**
 * Asks for a command or a pattern.
 * @param {VimSession} session
 * @param {{label: string, value?: string, accept: (answer: string) => void, cancel: () => void}} question
 */
function ask(session, { label, value, accept, cancel }) {
  const { search, file } = session;
  const history = label === ":" ? histories.commands : histories.patterns;
  history.splice(0, history.length - session.options.history);

  /** @type {(event: KeyboardEvent, text: string) => boolean} */
  function onKey({ key }, text) {
    if (key !== "Backspace" || text) return false;
    file.commandLine.cancel();
    return true;
  }

  file.notify("");
  if (label === ":") return file.commandLine.ask({ label, value, history, onKey, cancel, accept: (line) => accept(`${TYPED_LINE} ${line}`) });

  file.commandLine.ask({
    label,
    value,
    history,
    onKey,
    preview: (text) => search.preview(text, label === "/"),
    cancel() {
      search.preview("", true);
      cancel();
    },
    accept(text) {
      const [pattern, offset] = splitAt(text, label);
      search.previewed = undefined;
      const regExp = session.attempt(() => {
        if (offset) throw new Unsupported(`${label}${text} (search offset)`);
        return search.use(pattern);
      });

      // The library rejects some valid patterns, and needs the text only to record it.
      if (regExp) accept(Vim.getVimGlobalState_().macroModeState.isRecording ? pattern : "");
      else cancel();
    },
  });
}

/**
 * Returns the numbers of the lines that an operator applies to.
 * @param {Adapter} cm
 * @param {import("@replit/codemirror-vim").CM5RangeInterface[]} ranges
 * @param {boolean} [isLinewise] Such a range ends at the start of the next line.
 */
function linesOf(cm, ranges, isLinewise) {
  const numbers = ranges.flatMap(({ anchor, head }) => [anchor.line + 1, head.line + 1]).sort((left, right) => left - right);
  const last = numbers[numbers.length - 1] - (isLinewise ? 1 : 0);
  return { first: numbers[0], last: Math.min(Math.max(last, numbers[0]), cm.lineCount()) };
}

/** @type {(cm: Adapter, number: number) => import("@replit/codemirror-vim").Pos} */
const firstNonBlank = (cm, number) => ({ line: number - 1, ch: leadingBlanks(cm.getLine(number - 1)).length });

Vim.defineEx(TYPED_LINE, TYPED_LINE, (cm, { argString = "" }) => sessionOf(cm).run(argString));

// The library looks up the commands in a mapping itself. It uses the name `move` for going to a line.
for (const { command, name, shortest } of NAMES) {
  if (command.run !== runInLibrary) Vim.defineEx(name === "move" ? "moveLines" : name, shortest, (cm, { input }) => sessionOf(cm).run(input));
}

Vim.defineMotion("findNext", (cm, head, { forward, repeat }) => {
  const session = sessionOf(cm);
  const isForward = Boolean(forward) !== Boolean(Vim.getVimGlobalState_().isReversed);
  // The cursor can't reach a match at the end of its line, and would find it again and again.
  const isAtEnd = isForward && head.ch === cm.getLine(head.line).length - 1;
  const start = cm.indexFromPos(head) + (isAtEnd ? 1 : 0);
  return session.attempt(() => cm.posFromIndex(session.search.find(session.search.use(""), { start, isForward, count: repeat })));
});

Vim.defineOperator("indent", (cm, { indentRight, linewise, repeat = 1 }, ranges) => {
  const session = sessionOf(cm);
  const { visualMode, visualBlock, sel } = cm.state.vim;
  const lines = linesOf(cm, ranges, linewise);
  const offset = visualBlock ? Math.min(sel.anchor.ch, sel.head.ch) : 0;
  session.attempt(() => shiftLines(session, { ...lines, offset, levels: (visualMode ? repeat : 1) * (indentRight ? 1 : -1) }));
  return visualBlock ? { line: lines.first - 1, ch: offset } : firstNonBlank(cm, lines.first);
});

// The library's operator leaves an empty line at the end of a file, or puts one into the register.
Vim.defineOperator("delete", (cm, { linewise, registerName }, ranges) => {
  const session = sessionOf(cm);
  const { visualBlock, insertMode, sel } = cm.state.vim;
  // `D` deletes from the block's left edge, whichever corner the selection started in.
  const left = Math.min(sel.anchor.ch, sel.head.ch);
  if (visualBlock && linewise) cm.setSelections(ranges.map(({ head }) => ({ anchor: { line: head.line, ch: left }, head })));

  const { doc, selection } = session.view.state;
  const lines = linewise && !visualBlock ? linesOf(cm, ranges, true) : undefined;
  const text = lines ? `${textOf(doc, lines)}\n` : cm.getSelection();
  if (text && !insertMode) Vim.getRegisterController().pushText(registerName, "delete", text, Boolean(lines), visualBlock);

  session.attempt(() => session.change(lines ? removal(doc, lines) : selection.ranges.map(({ from, to }) => ({ from, to }))));
  if (lines) return firstNonBlank(cm, Math.min(lines.first, cm.lineCount()));

  const { line, ch } = cm.posFromIndex(selection.ranges[0].from);
  const lastCharacter = Math.max(cm.getLine(line).search(/.$/su), 0);
  return { line, ch: insertMode ? ch : Math.min(ch, lastCharacter) };
});

// The library's `c` joins the new text with the line after a linewise selection.
Vim.defineOperator(
  "changeSelection",
  /** @this {{change: import("@replit/codemirror-vim").OperatorFn}} The library's operators. */
  function (cm, options, ranges, oldAnchor) {
    if (!options.linewise) return this.change(cm, options, ranges, oldAnchor);

    const lines = linesOf(cm, ranges, true);
    const range = { anchor: firstNonBlank(cm, lines.first), head: { line: lines.last - 1, ch: Infinity } };
    Vim.getRegisterController().pushText(options.registerName, "change", `${textOf(cm.cm6.state.doc, lines)}\n`, true, false);
    cm.setSelection(range.anchor, range.head);
    return this.change(cm, { ...options, registerName: "_" }, [range], oldAnchor);
  },
);

Vim.defineAction("indent", (cm, { indentRight }) => {
  const session = sessionOf(cm);
  shiftLines(session, { first: session.lineNumber, last: session.lineNumber, levels: indentRight ? 1 : -1 });
});

Vim.defineAction(
  "newLineAndEnterInsertMode",
  /** @this {{enterInsertMode: import("@replit/codemirror-vim").ActionFn}} The library's actions. */
  function (cm, { after, repeat }, state) {
    const session = sessionOf(cm);
    session.attempt(() => openLine(session, Boolean(after)));
    this.enterInsertMode(cm, { repeat }, state);
  },
);

Vim.defineAction("togglePaste", (cm) => sessionOf(cm).run("set paste!"));
