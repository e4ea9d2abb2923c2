// @ts-check
// Parses and runs an Ex command line: ranges, abbreviated names, comments and `|`.
import { COMMANDS } from "./commands.js";
import { Unsupported, VimError } from "./errors.js";
import { splitAt } from "./pattern.js";
import { parseRange } from "./range.js";

/** @typedef {import("./session.js").VimSession} VimSession */

/**
 * @typedef {object} Call
 * @property {string} name The command's full name.
 * @property {number} first The 1-based number of the first line of the range.
 * @property {number} last
 * @property {boolean} hasRange
 * @property {boolean} isForced Whether `!` follows the name.
 * @property {boolean} isInGlobal Whether `:global` runs the command.
 * @property {string} text The arguments.
 */

/**
 * @typedef {object} Command
 * @property {string} names As in Vim's help, such as `co[py] t`.
 * @property {(session: VimSession, call: Call) => void} run
 * @property {"line" | "file"} [range] The default range. Without one, the command takes none.
 * @property {"none" | "keys" | "line"} [takes] No arguments; arguments in which `"` is no comment; or the whole line, of
 *   which `run` can return the unused end.
 */

/** Each name of each command, with its shortest abbreviation. */
export const NAMES = COMMANDS.flatMap((command) =>
  command.names.split(" ").map((name) => ({ command, name: name.replaceAll(/[[\]]/g, ""), shortest: name.split("[")[0] })),
);

/**
 * Runs commands until one fails.
 * @param {VimSession} session
 * @param {string} line
 */
export function execute(session, line, { isInGlobal = false } = {}) {
  let rest = line;
  while (!/^[\s:]*("|$)/.test(rest)) rest = executeFirst(session, rest.replace(/^[\s:]+/, ""), isInGlobal);
}

/**
 * Runs a line's first command, and returns the others.
 * @param {VimSession} session
 * @param {string} line
 * @param {boolean} isInGlobal
 */
function executeFirst(session, line, isInGlobal) {
  const { addresses, rest } = parseRange(session, line);
  const [, typedName = "", bang, tail = ""] = /^\s*([a-z]+|[^|"]?)((?<!\bs)!|)\s*(.*)$/is.exec(rest) ?? [];
  if (!typedName) {
    if (addresses.length > 0) session.goToLine(addresses[addresses.length - 1]);
    return tail.replace(/^\|/, "");
  }

  const found = NAMES.find(({ name, shortest }) => name.startsWith(typedName) && typedName.startsWith(shortest));
  if (!found) throw new Unsupported(`:${line}`, adviceFor(rest));

  const { command, name } = found;
  const [text, next] = splitArguments(tail, command);
  const hasRange = addresses.length > 0;
  if ((hasRange && !command.range) || (text && command.takes === "none")) throw new Unsupported(`:${line}`, adviceFor(rest));

  const lineCount = session.view.state.doc.lines;
  const defaultRange = command.range === "file" ? [1, lineCount] : [session.lineNumber];
  const range = hasRange ? addresses.slice(-2) : defaultRange;
  if (range.some((number) => number < 0 || number > lineCount)) throw new VimError("E16: Invalid range");

  const first = Math.min(...range) || 1;
  const last = Math.max(...range) || 1;
  /** @type {unknown} */
  const unused = command.run(session, { name, first, last, hasRange, isForced: bang === "!", isInGlobal, text });
  return command.takes === "line" && typeof unused === "string" ? unused : next;
}

/**
 * Returns the ID of the interface text that says what to do instead of an unsupported command, if there is one.
 * @param {string} command The command without its range.
 */
function adviceFor(command) {
  if (/^\s*(!|r(ead)?\s*!|w(rite)?\s+!|(sh|shell|ter|term|terminal)\b)/.test(command)) return "editor-unsupported-shell";
  if (/^\s*(w|write|wq|x|xit|up|update|sav|save|saveas)\b/.test(command)) return "editor-unsupported-write";
  return undefined;
}

/**
 * Returns a command's arguments, and the commands after them.
 * @param {string} text
 * @param {Command} command
 */
function splitArguments(text, { takes }) {
  if (takes === "line") return [text, ""];

  const [code] = takes === "keys" ? [text] : splitAt(text, '"', { isPattern: false });
  const [own] = splitAt(code, "|", { isPattern: false });
  return [own.replaceAll("\\|", "|").replace(/(?<!\\)\s+$/, ""), own === code ? "" : text.slice(own.length + 1)];
}
