// @ts-check
// The Ex commands.
//
// A new command or option needs a case in `tests/tools/vim/cases.mjs`, and a run of `record.mjs` beside it.
import { Vim } from "@replit/codemirror-vim";
import { Unsupported, VimError } from "./errors.js";
import { retab, shiftLines } from "./indent.js";
import { copyLines, deleteLines, joinLines, runGlobal, yankLines } from "./lines.js";
import { MODES } from "./mappings.js";
import { set } from "./options.js";

/** @typedef {import("./ex.js").Command["run"]} Run */

/** @type {import("./ex.js").Command[]} */
export const COMMANDS = [
  { names: "w[rite] wa[ll] up[date]", takes: "none", run: (session) => session.save() },
  { names: "wq wqa[ll] x[it] xa[ll] exi[t]", takes: "none", run: saveAndExit },
  { names: "q[uit] qa[ll] quita[ll] e[dit]", takes: "none", run: abandon },

  { names: "s[ubstitute] &", range: "line", takes: "line", run: (session, call) => session.search.substitute(call) },
  { names: "g[lobal] v[global]", range: "file", takes: "line", run: runGlobal },
  { names: "noh[lsearch]", takes: "none", run: (session) => (session.search.highlighted = undefined) },

  { names: "> <", range: "line", run: shift },
  { names: "ret[ab]", range: "file", run: retab },
  { names: "d[elete]", range: "line", run: deleteLines },
  { names: "y[ank]", range: "line", run: yankLines },
  { names: "co[py] t m[ove]", range: "line", run: copyLines },
  { names: "j[oin]", range: "line", takes: "none", run: joinLines },

  { names: "se[t] setl[ocal] setg[lobal]", run: setOptions },
  { names: "setf[iletype]", run: (session, call) => setOptions(session, { ...call, text: `filetype=${call.text}` }) },
  { names: "sy[ntax]", run: switchSyntax },
  { names: "filet[ype]", run: switchFileTypes },
  { names: "au[tocmd]", takes: "line", run: (session, call) => session.script.define(call) },
  { names: "aug[roup]", run: (session, { text }) => (session.script.group = text.replace(/^end$/i, "")) },
  { names: "so[urce]", run: source },
  { names: "sil[ent]", takes: "line", run: (session, { text, isForced }) => session.runSilently(text, { hidesErrors: isForced }) },
  { names: "let", takes: "line", run: setLeader },
  { names: "map nm[ap] vm[ap] xm[ap] om[ap] im[ap] no[remap] nn[oremap] vn[oremap] xn[oremap] ono[remap] ino[remap]", takes: "keys", run: map },
  { names: "unm[ap] nun[map] vu[nmap] xu[nmap] ou[nmap] iu[nmap]", takes: "keys", run: map },

  { names: "norm[al] sor[t] pu[t]", range: "line", takes: "line", run: runInLibrary },
  { names: "u[ndo] red[o] star[tinsert]", takes: "none", run: runInLibrary },
  { names: "reg[isters] marks delm[arks]", run: runInLibrary },
];

/** @type {Run} */
export function runInLibrary(session, { name, first, last, hasRange, isForced, text }) {
  if (name === "normal" && !text) throw new VimError("E471: Argument required");

  // The library would type the `!` of `:normal!`.
  const bang = isForced && name !== "normal" ? "!" : "";
  Vim.handleEx(session.cm, `${hasRange ? `${first},${last}` : ""}${name}${bang}${text && ` ${text}`}`);
}

/** @type {Run} */
function saveAndExit(session, { name }) {
  if (name.startsWith("wq") || session.file.isModified()) session.save();
  session.exit();
}

/** @type {Run} */
function abandon(session, { name, isForced }) {
  if (!isForced && session.file.isModified()) throw new VimError("E37: No write since last change (add ! to override)");
  if (name === "edit") session.file.revert();
  else session.exit();
}

/** @type {Run} */
function shift(session, { name, first, last, text }) {
  const [, repeated = "", count, trailing] = new RegExp(`^(${name}*)\\s*([1-9]\\d*)?(.*)`).exec(text) ?? [];
  if (trailing) throw new VimError(`E488: Trailing characters: ${trailing}`);

  const range = count ? { first: last, last: Math.min(last + Number(count) - 1, session.view.state.doc.lines) } : { first, last };
  shiftLines(session, { ...range, levels: (repeated.length + 1) * (name === ">" ? 1 : -1) });
  session.goToLine(range.last);
}

/** @type {Run} */
function setOptions(session, { text }) {
  const { options } = session;
  const { filetype } = options;
  session.print(set(options, text));
  if (options.filetype !== filetype) session.script.fire("type", options.filetype);
}

/** @type {Run} */
function switchSyntax(session, { text }) {
  if (!/^(on|enable|off|clear)$/.test(text)) throw new Unsupported(`:syntax ${text}`);
  session.options.syntax = text === "on" || text === "enable" ? "on" : "off";
}

/** @type {Run} */
function switchFileTypes(session, { text }) {
  const [, features, state] = /^((?:(?:plugin|indent)\s+)*)(on|off|detect)$/.exec(text) ?? [];
  if (!state) throw new Unsupported(`:filetype ${text}`);
  if (features.includes("indent") || !features) session.hasTypeIndent = state !== "off";
}

/** @type {Run} */
function source(session, { text }) {
  const { path, rc } = session.startup;
  const isVimrc = /^((~\/|\$HOME\/)?\.vimrc|\$MYVIMRC)$/.test(text);
  if (text === "%" || (isVimrc && path.endsWith(".vimrc"))) session.script.source(path, session.view.state.doc.toString());
  else if (isVimrc) session.script.source("~/.vimrc", rc);
  else throw new Unsupported(`:source ${text}`);
}

/** @type {Run} */
function setLeader(session, { text }) {
  const [, , leader] = /^(?:g:)?mapleader\s*=\s*(["'])\\?(<\w+>|.)\1\s*(".*)?$/.exec(text) ?? [];
  if (!leader) throw new Unsupported(`:let ${text}`);
  session.mappings.leader = leader;
}

/** @type {Run} */
function map({ mappings }, { name, text, isForced }) {
  const modes = MODES[isForced ? "i" : name.replace(/(nore|un)?map$/, "")];
  if (name.endsWith("unmap")) mappings.remove(text, modes);
  else mappings.add(text, { modes, isRecursive: !name.endsWith("noremap") });
}
