// @ts-check
// Indentation as Vim's options define it: shifting, Tab, Backspace, new lines and `:retab`.
import { getIndentation, IndentContext } from "@codemirror/language";
import { countColumn, EditorSelection, findColumn } from "@codemirror/state";
import { listIndent } from "../yaml-indent.js";
import { effective, set } from "./options.js";

/** @typedef {import("./session.js").VimSession} VimSession */

/** The file types that the editor has indentation rules for. */
const INDENTED_TYPES = ["yaml", "json", "javascript"];

/** @param {string} text */
export const leadingBlanks = (text) => text.slice(0, text.search(/[^ \t]|$/));

/**
 * Returns the white space that leads from one column to another.
 * @param {number} from
 * @param {number} to
 * @param {{expandtab: boolean, tabstop: number}} options
 */
function blanks(from, to, { expandtab, tabstop }) {
  const tabs = expandtab ? 0 : Math.floor(to / tabstop) - Math.floor(from / tabstop);
  return tabs > 0 ? "\t".repeat(tabs) + " ".repeat(to % tabstop) : " ".repeat(to - from);
}

/**
 * Shifts lines by `levels`, to the left if that is negative. A visual block shifts only the text from its `offset` on.
 * @param {VimSession} session
 * @param {{first: number, last: number, levels: number, offset?: number}} shift
 */
export function shiftLines(session, { first, last, levels, offset = 0 }) {
  const options = effective(session.options);
  const { shiftwidth, tabstop } = options;
  const changes = [];
  for (let number = first; number <= last; number++) {
    const { from, text } = session.view.state.doc.line(number);
    if (text.length <= offset && !session.isInserting) continue;

    const end = offset + leadingBlanks(text.slice(offset)).length;
    const start = countColumn(text, tabstop, offset);
    let width = countColumn(text, tabstop, end) - start;
    if (options.shiftround || session.isInserting) width = (levels > 0 ? Math.floor : Math.ceil)(width / shiftwidth) * shiftwidth;
    changes.push({ from: from + offset, to: from + end, insert: blanks(start, start + Math.max(width + levels * shiftwidth, 0), options) });
  }
  session.change(changes);
}

/**
 * @param {VimSession} session
 * @param {import("./ex.js").Call} call
 */
export function retab(session, { first, last, isForced, text: argument }) {
  const { tabstop } = session.options;
  if (argument && argument !== "0") set(session.options, `tabstop=${argument}`);

  const options = effective(session.options);
  const changes = [];
  for (let number = first; number <= last; number++) {
    const { from, text } = session.view.state.doc.line(number);
    for (const { 0: run, index } of text.matchAll(/[ \t]+/g)) {
      const insert = blanks(countColumn(text, tabstop, index), countColumn(text, tabstop, index + run.length), options);
      if (run.includes("\t") || (isForced && insert.length < run.length)) changes.push({ from: from + index, to: from + index + run.length, insert });
    }
  }
  session.change(changes);
}

/**
 * Changes the text before each cursor. Only the part that differs is replaced, because `.` repeats what was inserted.
 * @param {VimSession} session
 * @param {(before: string) => string} edit
 */
function editBeforeCursors({ view }, edit) {
  const { state } = view;
  const edits = state.changeByRange(({ from, to }) => {
    const start = state.doc.lineAt(from).from;
    const before = state.sliceDoc(start, from);
    const after = edit(before);
    let kept = 0;
    while (kept < before.length && before[kept] === after[kept]) kept++;
    return { changes: { from: start + kept, to, insert: after.slice(kept) }, range: EditorSelection.cursor(start + after.length) };
  });
  view.dispatch(edits, { scrollIntoView: true, userEvent: "input" });
  return true;
}

/** @param {VimSession} session */
export function insertTab(session) {
  const options = effective(session.options);
  return editBeforeCursors(session, (before) => {
    const softStop = options.smarttab && !before.trim() ? options.shiftwidth : options.softtabstop;
    const stop = softStop || options.tabstop;
    const column = countColumn(before, options.tabstop);
    const kept = softStop && !options.expandtab ? before.trimEnd() : before;
    return kept + blanks(countColumn(kept, options.tabstop), column - (column % stop) + stop, options);
  });
}

/**
 * Handles Backspace, if the cursors are in the indentation.
 * @param {VimSession} session
 */
export function deleteIndent(session) {
  const { state } = session.view;
  const isInIndent = state.selection.ranges.every(({ empty, head }) => empty && /^[ \t]+$/.test(state.sliceDoc(state.doc.lineAt(head).from, head)));
  if (!isInIndent) return false;

  const { smarttab, shiftwidth, softtabstop, tabstop } = effective(session.options);
  const stop = smarttab ? shiftwidth : softtabstop;
  return editBeforeCursors(session, (before) => {
    if (!stop) return before.slice(0, -1);

    const column = Math.floor((countColumn(before, tabstop) - 1) / stop) * stop;
    const kept = before.slice(0, findColumn(before, column + 1, tabstop) - 1);
    return kept + " ".repeat(column - countColumn(kept, tabstop));
  });
}

/** @param {VimSession} session */
function indentsNewLines(session) {
  const { autoindent, smartindent } = effective(session.options);
  return autoindent || smartindent;
}

/** @param {VimSession} session */
const indentsByType = (session) => indentsNewLines(session) && session.hasTypeIndent && INDENTED_TYPES.includes(session.options.filetype);

/**
 * Returns the indentation after a line break at `position`.
 * @param {VimSession} session
 * @param {number} position
 */
function indentAfter(session, position) {
  if (!indentsNewLines(session)) return "";

  const { state } = session.view;
  const options = effective(session.options);
  const line = state.doc.lineAt(position);
  const opensBlock = options.smartindent && state.sliceDoc(line.from, position).trimEnd().endsWith("{");
  const copied = countColumn(leadingBlanks(line.text), options.tabstop) + (opensBlock ? options.shiftwidth : 0);
  const byType = indentsByType(session) ? getIndentation(new IndentContext(state, { simulateBreak: position }), position) : null;
  return blanks(0, byType ?? copied, options);
}

/**
 * Handles Enter.
 * @param {VimSession} session
 */
export function breakLine(session) {
  const { state } = session.view;
  let { from, to } = state.selection.main;
  const insert = `\n${indentAfter(session, from)}`;
  if (indentsNewLines(session)) {
    const line = state.doc.lineAt(from);
    if (!state.sliceDoc(line.from, from).trim()) from = line.from;
    to += leadingBlanks(state.sliceDoc(to, state.doc.lineAt(to).to)).length;
  }

  session.change({ from, to, insert }, from + insert.length);
  session.justIndented = session.view.state.doc;
  return true;
}

/**
 * Adds the line of `o` or `O`.
 * @param {VimSession} session
 * @param {boolean} isBelow
 */
export function openLine(session, isBelow) {
  const { doc, selection } = session.view.state;
  const line = doc.lineAt(selection.main.head);
  if (isBelow) {
    const insert = `\n${indentAfter(session, line.to)}`;
    session.change({ from: line.to, insert }, line.to + insert.length);
  } else {
    const indent = indentAfter(session, indentsByType(session) && line.number > 1 ? line.from - 1 : line.from);
    session.change({ from: line.from, insert: `${indent}\n` }, line.from + indent.length);
  }
  session.justIndented = session.view.state.doc;
}

/**
 * Removes the automatic indentation of a line on which nothing was typed.
 * @param {VimSession} session
 */
export function removeUnusedIndent(session) {
  const { doc, selection } = session.view.state;
  const { from, to, text } = doc.lineAt(selection.main.head);
  if (session.justIndented === doc && !text.trim()) session.change({ from, to });
}

/**
 * Types a character that moves its line to the left: YAML's `-`, or `}` with `smartindent`. Returns whether it was one.
 * @param {VimSession} session
 * @param {string} character
 */
export function typeOutdenting(session, character) {
  const { state } = session.view;
  const line = state.doc.lineAt(state.selection.main.head);
  if (session.justIndented !== state.doc || line.text.trim()) return false;

  const options = effective(session.options);
  /** @type {number | undefined} */
  let column;
  if (character === "-" && indentsByType(session) && options.filetype === "yaml") column = listIndent(state, line);
  if (character === "}" && !indentsByType(session) && options.smartindent) column = Math.max(countColumn(line.text, options.tabstop) - options.shiftwidth, 0);
  return column !== undefined && editBeforeCursors(session, () => blanks(0, column, options) + character);
}
