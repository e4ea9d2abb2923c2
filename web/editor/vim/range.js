// @ts-check
// The line ranges of Ex commands.
import { VimError } from "./errors.js";
import { splitAt } from "./pattern.js";

/** @typedef {import("./session.js").VimSession} VimSession */

/**
 * Reads the line numbers at the start of a command.
 * @param {VimSession} session
 * @param {string} text
 */
export function parseRange(session, text) {
  if (text.startsWith("%")) return { addresses: [1, session.view.state.doc.lines], rest: text.slice(1) };

  const addresses = [];
  let current = session.lineNumber;
  let { number, rest } = parseAddress(session, text, current);
  while (/^[,;]/.test(rest)) {
    addresses.push(number ?? current);
    if (rest.startsWith(";")) current = number ?? current;
    ({ number = current, rest } = parseAddress(session, rest.slice(1).trimStart(), current));
  }

  if (number !== undefined) addresses.push(number);
  return { addresses, rest };
}

/**
 * Reads a line's address, such as `$-1` or `/spec/`, if the text starts with one.
 * @param {VimSession} session
 * @param {string} text
 * @param {number} current The line that the address is relative to.
 */
export function parseAddress(session, text, current) {
  const { doc } = session.view.state;
  const [base = ""] = /^(\d+|[.$/?]|'.)/.exec(text) ?? [];
  let rest = text.slice(base.length);
  let number;

  if (base === "/" || base === "?") {
    const [pattern, afterPattern] = splitAt(rest, base);
    const { from, to } = doc.line(Math.min(Math.max(current, 1), doc.lines));
    const isForward = base === "/";
    number = doc.lineAt(session.search.find(session.search.use(pattern), { start: isForward ? to : from, isForward })).number;
    rest = afterPattern;
  } else if (base.startsWith("'")) {
    const mark = session.cm.state.vim.marks[base[1]]?.find();
    if (!mark) throw new VimError("E20: Mark not set");
    number = mark.line + 1;
  } else if (base) {
    number = { ".": current, $: doc.lines }[base] ?? Number(base);
  }

  for (const [offset, sign, digits] of rest.matchAll(/\s*([-+])(\d*)/gy)) {
    number = (number ?? current) + Number(sign + (digits || 1));
    rest = rest.slice(offset.length);
  }
  return { number, rest: rest.trimStart() };
}
