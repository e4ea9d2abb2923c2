// @ts-check
// Translates Vim's regular expressions to JavaScript's. The library's translation lacks classes, lazy repeats and `ignorecase`.
//
// Known deviations: `\@`, `\&` and `\%` (except `\%(`) are reported as unsupported, and `~` matches itself.
// `\b` is a word boundary, because the library's `*` searches for it.
import { Unsupported, VimError } from "./errors.js";

const WORD = "[\\w\\u00c0-\\u1fff]";

/** The characters that are special without a backslash, after `\v`, `\m`, `\M` and `\V`. @type {Record<string, string>} */
const MAGIC = { v: "^$.*[()|+?={<>@%&", m: "^$.*[", M: "^$", V: "" };

/** An uppercase letter matches the other characters. @type {Record<string, string>} */
const CLASSES = { s: " \\t", d: "0-9", w: "\\w", a: "A-Za-z", l: "a-z", u: "A-Z", x: "0-9A-Fa-f", o: "0-7", h: "A-Za-z_" };

/** @type {Record<string, string>} */
const POSIX_CLASSES = {
  alnum: "0-9A-Za-z", alpha: "A-Za-z", blank: " \\t", cntrl: "\\0-\\t\\v-\\x1f", digit: "0-9", graph: "!-~", lower: "a-z",
  print: " -~\\xa0-\\uffff", punct: "!-/:-@[-`\\x7b-~", space: " \\t\\r\\f\\v", upper: "A-Z", xdigit: "0-9A-Fa-f",
};

/** The special items that mean the same everywhere. @type {Record<string, string>} */
const ITEMS = {
  ".": "[^\\n]", "+": "+", "?": "?", "=": "?", "|": "|", ")": ")", "%(": "(?:", "<": `(?<!${WORD})(?=${WORD})`, ">": `(?<=${WORD})(?!${WORD})`,
  b: `(?:(?<!${WORD})|(?!${WORD}))`, e: "\\x1b", k: WORD, n: "\\n", r: "\\r", t: "\\t", "_.": "[^]", _s: "[ \\t\\n]", zs: "(?<start>)", ze: "(?<end>)",
};

/** What follows the `[` of a collection. */
const COLLECTION = /^(\^?)(\]?(?:\[:\w+:\]|\\.|[^\\\]])*)\]/;

/** @typedef {{from: number, to: number, groups: Record<string, string | undefined>}} Match The groups are `g0` to `g9`. */

/**
 * Compiles a pattern for {@link matchesOf}.
 * @param {string} pattern
 * @param {{ignorecase: boolean, smartcase: boolean}} options
 */
export function compile(pattern, { ignorecase, smartcase }) {
  let ignoresCase = ignorecase && !(smartcase && /\p{Lu}/u.test(pattern.replaceAll(/\\./g, "")));
  let magic = MAGIC.m;
  let groupCount = 0;
  let rest = pattern;
  /** @type {string[]} */
  const parts = [];

  /** @param {RegExp} regExp */
  function take(regExp) {
    const match = regExp.exec(rest);
    rest = rest.slice(match?.[0].length);
    return match ?? [];
  }

  while (rest) {
    const [token = "", backslash, character] = take(/^(\\?)(.)/su);
    const isSpecial = MAGIC.v.includes(character) ? magic.includes(character) !== Boolean(backslash) : backslash && /\w/.test(character);
    const item = isSpecial && "z_%".includes(character) ? character + take(/^.?/u)[0] : character;
    const startsBranch = /^(\||\(\?:|\(\?<g\d+>|\\n)$/.test(parts.at(-1) ?? "|");

    if (!isSpecial) parts.push(literal(item));
    else if (item in MAGIC) magic = MAGIC[item];
    else if (item === "c" || item === "C") ignoresCase = item === "c";
    else if (item === "^") parts.push(startsBranch || magic === MAGIC.v ? "^" : "\\^");
    else if (item === "$") parts.push(/^($|\\[|)ncC])/.test(rest) || magic === MAGIC.v ? "$" : "\\$");
    else if (item === "*") parts.push((startsBranch && parts.at(-1) !== "\\n") || parts.at(-1) === "^" ? "\\*" : "*");
    else if (item === "(") parts.push(`(?<g${++groupCount}>`);
    else if (item === "{") parts.push(repeat(take(/^(-?)(\d*)(,?)(\d*)\\?\}/)));
    else if (item === "[") parts.push(collection(take(COLLECTION)));
    else parts.push(simpleItem(item, token));
  }

  try {
    return new RegExp(parts.join(""), ignoresCase ? "dgimu" : "dgmu");
  } catch {
    throw new VimError(`E383: Invalid search string: ${pattern}`);
  }
}

/**
 * Yields the matches that start from `from` to `to`.
 * @param {RegExp} regExp
 * @param {string} text
 * @returns {Generator<Match>}
 */
export function* matchesOf(regExp, text, from = 0, to = text.length) {
  regExp.lastIndex = from;
  let previousEnd = -1;
  for (const match of text.matchAll(regExp)) {
    if (match.index > to) return;
    if (match[0] === "" && match.index === previousEnd && text[previousEnd - 1] !== "\n") continue;
    previousEnd = match.index + match[0].length;

    const start = match.indices?.groups?.start?.[0] ?? match.index;
    const end = Math.max(start, match.indices?.groups?.end?.[0] ?? previousEnd);
    yield { from: start, to: end, groups: { ...match.groups, g0: text.slice(start, end) } };
  }
}

/**
 * Returns the text that a replacement, such as `\u\1-&`, gives for a match.
 * @param {string} replacement
 * @param {Match} match
 */
export function expand(replacement, { groups }) {
  let result = "";
  let caseOfAll = "";
  let caseOfNext = "";
  for (const [token, backslash, character] of replacement.matchAll(/(\\?)(.)/gsu)) {
    if (backslash && "ULEe".includes(character)) caseOfAll = character.toLowerCase();
    else if (backslash && "ul".includes(character)) caseOfNext = character;
    else {
      let text = { "&": groups.g0, "\\r": "\n", "\\n": "\0", "\\t": "\t" }[token] ?? character;
      if (backslash && /\d/.test(character)) text = groups[`g${character}`] ?? "";
      result += withCase(text.slice(0, 1), caseOfNext || caseOfAll) + withCase(text.slice(1), caseOfAll);
      if (text) caseOfNext = "";
    }
  }
  return result;
}

/**
 * Splits text at the first delimiter without a backslash. In a pattern, a collection can also hold the delimiter.
 * @param {string} text
 * @param {string} delimiter
 * @returns {[before: string, after: string]}
 */
export function splitAt(text, delimiter, { isPattern = true } = {}) {
  for (let index = 0; index < text.length; index++) {
    if (text[index] === delimiter) return [text.slice(0, index), text.slice(index + 1)];
    if (text[index] === "\\") index++;
    else if (isPattern && text[index] === "[") index += COLLECTION.exec(text.slice(index + 1))?.[0].length ?? 0;
  }
  return [text, ""];
}

/** @type {(text: string, letter: string) => string} */
const withCase = (text, letter) => ({ u: text.toUpperCase(), l: text.toLowerCase() })[letter] ?? text;

/** @param {string} character */
const literal = (character) => character.replace(/[$()*+.?[\\\]^{|}]/, "\\$&");

/**
 * @param {string} item
 * @param {string} token How the pattern spells its start.
 */
function simpleItem(item, token) {
  if (item in ITEMS) return ITEMS[item];
  if (item in CLASSES) return `[${CLASSES[item]}]`;
  if (item.toLowerCase() in CLASSES) return `[^\\n${CLASSES[item.toLowerCase()]}]`;
  if (/^[1-9]$/.test(item)) return `\\k<g${item}>`;
  throw new Unsupported(token + item.slice(1));
}

/** @param {string[]} match */
function repeat([whole, lazy, min, comma, max]) {
  if (!whole) throw new VimError("E554: Syntax error in \\{...}");
  return `{${min || 0},${comma ? max : min}}${lazy ? "?" : ""}`;
}

/** @param {string[]} match */
function collection([whole, negation, body]) {
  if (!body) return whole ? `\\[${literal(negation)}\\]` : "\\[";

  const members = body.replaceAll(/\[:(\w+):\]|\\(?:[-\\\]^nrt]|x[\da-fA-F]{2}|u[\da-fA-F]{4})|[\\\]]/g, (member, name) => {
    if (!name) return member.length > 1 ? member : `\\${member}`;
    if (!Object.hasOwn(POSIX_CLASSES, name)) throw new Unsupported(member);
    return POSIX_CLASSES[name];
  });
  return negation ? `(?:(?!\\n)[^${members}])` : `[${members}]`;
}
