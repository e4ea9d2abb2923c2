// @ts-check
// The Ex commands that delete, copy, move, join and select whole lines.
import { MapMode } from "@codemirror/state";
import { Vim } from "@replit/codemirror-vim";
import { Unsupported, VimError } from "./errors.js";
import { matchesOf, splitAt } from "./pattern.js";
import { parseAddress } from "./range.js";

/** @typedef {import("./session.js").VimSession} VimSession */
/** @typedef {import("./ex.js").Call} Call */
/** @typedef {import("./ex.js").Command["run"]} Run */

/**
 * Puts lines into a register, and returns their range after the optional count.
 * @param {VimSession} session
 * @param {Call} call
 */
export function yankLines(session, { name, first, last, text }) {
  const [, register, count, trailing] = /^([a-z_+])?\s*([1-9]\d*)?(.*)/i.exec(text) ?? [];
  if (trailing) throw new VimError(`E488: Trailing characters: ${trailing}`);

  const { doc } = session.view.state;
  const range = count ? { first: last, last: Math.min(last + Number(count) - 1, doc.lines) } : { first, last };
  Vim.getRegisterController().pushText(register, name, `${textOf(doc, range)}\n`, true, false);
  return range;
}

/** @type {Run} */
export function deleteLines(session, call) {
  const range = yankLines(session, call);
  session.change(removal(session.view.state.doc, range));
  session.goToLine(range.first);
}

/** @type {Run} */
export function copyLines(session, call) {
  const { doc } = session.view.state;
  const { number: target, rest } = parseAddress(session, call.text, session.lineNumber);
  if (target === undefined || rest || target < 0 || target > doc.lines) throw new VimError("E16: Invalid range");

  const moves = call.name === "move";
  if (moves && target >= call.first && target < call.last) throw new VimError("E134: Cannot move a range of lines into itself");
  if (moves && (target === call.last || target === call.first - 1)) return session.goToLine(call.last);

  const text = textOf(doc, call);
  const insertion = target === 0 ? { from: 0, insert: `${text}\n` } : { from: doc.line(target).to, insert: `\n${text}` };
  session.change(moves ? [insertion, removal(doc, call)] : insertion);
  session.goToLine(moves && target > call.last ? target : target + call.last - call.first + 1);
}

/** @type {Run} */
export function joinLines(session, { first, last, isForced }) {
  const { doc } = session.view.state;
  const { from } = doc.line(first);
  const { to } = doc.line(Math.min(Math.max(last, first + 1), doc.lines));
  const text = doc.sliceString(from, to);
  session.change({ from, to, insert: isForced ? text.replaceAll("\n", "") : text.replaceAll(/ ?\n\s*/g, " ") });
  session.goToLine(first);
}

/** @type {Run} */
export function runGlobal(session, { name, first, last, text, isForced, isInGlobal }) {
  if (isInGlobal) throw new Unsupported(":g//g//");
  if (!/^[^a-z\d]/i.test(text)) throw new VimError("E148: Regular expression missing from :global");

  const { view } = session;
  const { doc } = view.state;
  const [pattern, command] = splitAt(text.slice(1), text[0]);
  const matching = new Set(Array.from(matchesOf(session.search.use(pattern), doc.toString()), ({ from }) => doc.lineAt(from).number));
  const isInverted = isForced || name === "vglobal";
  const lines = [];
  for (let number = first; number <= last; number++) {
    if (matching.has(number) !== isInverted) lines.push(doc.line(number));
  }

  if (lines.length === 0) return session.print(`${isInverted ? "Pattern found in every line" : "Pattern not found"}: ${pattern}`);
  if (/^\s*(p|print)?$/.test(command)) return session.print(lines.map((line) => line.text).join("\n"));

  // The command can move or delete lines that are still to come.
  session.trackedChanges = view.state.changes();
  try {
    for (const { from } of lines) {
      const start = session.trackedChanges.mapPos(from, 1, MapMode.TrackAfter);
      if (start === null) continue;
      view.dispatch({ selection: { anchor: start } });
      session.execute(command, { isInGlobal: true });
    }
    if (/^\s*s/.test(command)) session.goToLine(session.lineNumber);
  } finally {
    session.trackedChanges = undefined;
  }
}

/** @type {(doc: import("@codemirror/state").Text, range: {first: number, last: number}) => string} */
export const textOf = (doc, { first, last }) => doc.sliceString(doc.line(first).from, doc.line(last).to);

/**
 * Returns the change that removes lines, with one line break each.
 * @param {import("@codemirror/state").Text} doc
 * @param {{first: number, last: number}} range
 */
export function removal(doc, { first, last }) {
  const { from } = doc.line(first);
  return last < doc.lines ? { from, to: doc.line(last + 1).from } : { from: Math.max(from - 1, 0), to: doc.length };
}
