// @ts-check
// Vim's options, and the `:set` command.
import { UnsupportedOption, VimError } from "./errors.js";

/** The options that can change. They start out suited to YAML, unlike Vim's. */
export const DEFAULTS = {
  autoindent: true,
  colorcolumn: "",
  cursorcolumn: false,
  cursorline: true,
  expandtab: true,
  filetype: "",
  gdefault: false,
  history: 200,
  hlsearch: true,
  ignorecase: false,
  incsearch: true,
  linebreak: false,
  list: false,
  listchars: "eol:$",
  number: true,
  paste: false,
  pastetoggle: "",
  relativenumber: false,
  ruler: true,
  scrolloff: 0,
  shiftround: false,
  shiftwidth: 2,
  showcmd: true,
  smartcase: false,
  smartindent: false,
  smarttab: false,
  softtabstop: -1,
  syntax: "on",
  tabstop: 2,
  timeoutlen: 1000,
  wrap: false,
  wrapscan: true,
};

/** @typedef {typeof DEFAULTS} Options */
/** @typedef {boolean | number | string} Value */

/** The options that can't change, with the values that describe this editor. @type {Record<string, Value[]>} */
const FIXED = {
  autoread: [true],
  backspace: ["indent,eol,start", "eol,start,indent", "start,eol,indent", "indent,start,eol", "2"],
  backup: [false],
  belloff: ["all"],
  cindent: [false],
  compatible: [false],
  encoding: ["utf-8", "utf8", "UTF-8"],
  errorbells: [false],
  fileencoding: ["utf-8", "utf8", "UTF-8"],
  foldenable: [false],
  hidden: [true],
  laststatus: [2],
  magic: [true],
  modeline: [false],
  mouse: ["a"],
  showmatch: [true],
  showmode: [true],
  spell: [false],
  swapfile: [false],
  termguicolors: [true],
  textwidth: [0],
  ttyfast: [true],
  undofile: [false],
  visualbell: [false],
  writebackup: [false],
};

const ABBREVIATIONS = new Map(
  Object.entries({
    ai: "autoindent", ar: "autoread", bk: "backup", bo: "belloff", bs: "backspace", cc: "colorcolumn", cin: "cindent", cp: "compatible",
    cuc: "cursorcolumn", cul: "cursorline", eb: "errorbells", enc: "encoding", et: "expandtab", fen: "foldenable", fenc: "fileencoding",
    ft: "filetype", gd: "gdefault", hi: "history", hid: "hidden", hls: "hlsearch", ic: "ignorecase", is: "incsearch", lbr: "linebreak",
    lcs: "listchars", ls: "laststatus", ml: "modeline", nu: "number", pt: "pastetoggle", rnu: "relativenumber", ru: "ruler", sc: "showcmd",
    scs: "smartcase", si: "smartindent", sm: "showmatch", smd: "showmode", so: "scrolloff", sr: "shiftround", sta: "smarttab",
    sts: "softtabstop", sw: "shiftwidth", swf: "swapfile", syn: "syntax", tf: "ttyfast", tgc: "termguicolors", tm: "timeoutlen",
    ts: "tabstop", tw: "textwidth", udf: "undofile", vb: "visualbell", wb: "writebackup", ws: "wrapscan",
  }),
);

/** The supported values of the options that hold text. @type {Record<string, RegExp>} */
const FORMATS = {
  colorcolumn: /^(\d+(,|$))*$/,
  listchars: /^((tab:.{2,3}|(eol|trail|space|lead|nbsp):.)(,|$))*$/u,
  pastetoggle: /^(<[\w-]+>)?$/,
};

const NUMBER_MAX = 10_000;

/**
 * Runs `:set`, and returns what it prints. As in Vim, a mistake ends the command. An option that only this editor lacks doesn't.
 * @param {Options} options
 * @param {string} argumentText
 */
export function set(options, argumentText) {
  const words = argumentText.match(/(\\.|\S)+/g) ?? [];
  if (words.length === 0 || words[0] === "all") {
    const listed = Object.entries(options).filter(([name, value]) => words.length > 0 || value !== initialValue(name));
    return listed.map(([name, value]) => describe(name, value)).join("  ");
  }

  const printed = [];
  const lacking = [];
  for (const word of words) {
    try {
      printed.push(setOne(options, word));
    } catch (error) {
      if (!(error instanceof UnsupportedOption)) throw error;
      lacking.push(word);
    }
  }

  if (lacking.length > 0) throw new UnsupportedOption(lacking.join(" "));
  return printed.filter(Boolean).join("  ");
}

/**
 * Returns the options that apply to typing. `paste` suspends those that would change pasted text.
 * @param {Options} options
 * @returns {Options}
 */
export function effective(options) {
  const shiftwidth = options.shiftwidth || options.tabstop;
  if (options.paste) return { ...options, shiftwidth, autoindent: false, expandtab: false, smartindent: false, smarttab: false, softtabstop: 0 };
  return { ...options, shiftwidth, softtabstop: options.softtabstop < 0 ? shiftwidth : options.softtabstop };
}

/**
 * @param {Record<string, Value>} options
 * @param {string} word
 */
function setOne(options, word) {
  const [, prefix, typedName = "", operator, operand] = /^(no|inv|)(\w+)([!?&]|[-+^]?[=:]|)(.*)$/.exec(word) ?? [];
  if (!typedName || /^\d/.test(word)) throw new VimError(`E518: Unknown option: ${word}`);

  const name = ABBREVIATIONS.get(typedName) ?? typedName;
  const initial = initialValue(name);
  if (initial === undefined) throw new UnsupportedOption(word);

  const current = options[name] ?? initial;
  const isFlag = typeof current === "boolean";
  const assigns = /[=:]/.test(operator);
  if (isFlag ? assigns : prefix) throw new VimError(`E474: Invalid argument: ${word}`);
  if ((operand && !assigns) || (operator === "!" && !isFlag)) throw new VimError(`E488: Trailing characters: ${word}`);
  if (operator === "?" || (!isFlag && !operator)) return describe(name, current);

  let value;
  if (operator === "&") value = initial;
  else if (isFlag) value = prefix === "inv" || operator === "!" ? !current : prefix !== "no";
  else if (typeof current === "string") value = combineLists(current, operator[0], operand.replaceAll(/\\(.)/g, "$1"));
  else if (/^-?\d+$/.test(operand)) value = combineNumbers(current, operator[0], Number(operand));
  else throw new VimError(`E521: Number required after =: ${word}`);

  validate(name, value, word);
  if (name in options) options[name] = value;
  return "";
}

/**
 * @param {string} name
 * @param {Value} value
 * @param {string} word
 */
function validate(name, value, word) {
  if (FIXED[name]?.includes(value) === false || FORMATS[name]?.test(String(value)) === false) throw new UnsupportedOption(word);
  if (typeof value !== "number") return;

  if (name !== "softtabstop" && value < (name === "tabstop" ? 1 : 0)) throw new VimError(`E487: Argument must be positive: ${word}`);
  if (value > NUMBER_MAX) throw new VimError(`E474: Invalid argument: ${word}`);
}

/**
 * @param {string} name
 * @returns {Value | undefined}
 */
function initialValue(name) {
  if (Object.hasOwn(DEFAULTS, name)) return DEFAULTS[/** @type {keyof Options} */ (name)];
  return Object.hasOwn(FIXED, name) ? FIXED[name][0] : undefined;
}

/** @type {(name: string, value: Value) => string} */
const describe = (name, value) => (typeof value === "boolean" ? `${value ? "" : "no"}${name}` : `${name}=${value}`);

/** @type {(current: number, operator: string, operand: number) => number} */
const combineNumbers = (current, operator, operand) => ({ "+": current + operand, "-": current - operand, "^": current * operand })[operator] ?? operand;

/**
 * @param {string} current
 * @param {string} operator
 * @param {string} operand
 */
function combineLists(current, operator, operand) {
  const others = current.split(",").filter((item) => item && item !== operand);
  return ({ "+": [...others, operand], "-": others, "^": [operand, ...others] }[operator] ?? [operand]).join(",");
}
