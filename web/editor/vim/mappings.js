// @ts-check
// One session's key mappings. The library has a single table for all editors, so the session in front installs its own.
import { Vim } from "@replit/codemirror-vim";
import { Unsupported, VimError } from "./errors.js";

/** The library's names for the modes of `:map`, `:nmap` and so on. @type {Record<string, string[]>} */
export const MODES = { "": ["normal", "visual", "operatorPending"], n: ["normal"], v: ["visual"], x: ["visual"], o: ["operatorPending"], i: ["insert"] };

/** The keys that aren't commands by themselves. The library runs any other at once, so no longer mapping can start with it. */
const PREFIX_KEYS = ["\\", ",", "<Space>", "g", "z", "Z", "[", "]", "q"];
const KEY = /<[\w-]+>|<[CAM]-.>|./giu;
/** @type {Record<string, string>} */
const KEY_NAMES = { cr: "CR", enter: "CR", return: "CR", bs: "BS", pageup: "PageUp", pagedown: "PageDown" };
const ANY_MODE = /** @type {any} */ (undefined);

// The usual leader keys leave the built-in table, so that mappings can start with them. The library identifies
// that table by its length, so exactly two keys must take their places.
Vim.unmap(",", ANY_MODE);
Vim.unmap("<Space>", ANY_MODE);
Vim.noremap("ZZ", ":x<CR>", "normal");
Vim.noremap("ZQ", ":q!<CR>", "normal");

export class Mappings {
  leader = "\\";
  /** @type {{keys: string, result: string, mode: string, isRecursive: boolean}[]} */
  all = [];

  /**
   * @param {string} text The arguments of `:map`.
   * @param {{modes: string[], isRecursive: boolean}} kind
   */
  add(text, { modes, isRecursive }) {
    const [, left = "", right = ""] = /^(?:<(?:silent|buffer|nowait|unique)>\s*)*(\S*)\s*(.*)$/i.exec(text) ?? [];
    const keys = this.parse(left);
    const isShadowed = keys.length > 1 && !modes.includes("insert") && !PREFIX_KEYS.includes(keys[0]);
    // The library would type the name of this key.
    const typesTab = modes.includes("insert") && /<tab>/i.test(right);
    if (!right || isShadowed || typesTab || /<(expr|plug|sid|script)>/i.test(text)) throw new Unsupported(`:map ${text}`.trim());

    const result = this.parse(right).join("");
    for (const mode of modes) this.all.push({ keys: keys.join(""), result, mode, isRecursive });
  }

  /**
   * @param {string} text
   * @param {string[]} modes
   */
  remove(text, modes) {
    const keys = this.parse(text).join("");
    const kept = this.all.filter((mapping) => mapping.keys !== keys || !modes.includes(mapping.mode));
    if (kept.length === this.all.length) throw new VimError("E31: No such mapping");
    this.all = kept;
  }

  /** @param {import("./options.js").Options} options */
  install({ paste, pastetoggle, timeoutlen }) {
    Vim.mapclear();
    Vim.setOption("insertModeEscKeysTimeout", timeoutlen);
    Vim.noremap("&", ":s<CR>", "normal");
    // The library ignores `!`, and would run the shell command after it as keys that change the text.
    for (const mode of ["normal", "visual"]) Vim.noremap("!", ":!", mode);
    for (const key of "cs") Vim.mapCommand(key, "operator", "changeSelection", {}, { context: "visual" });
    if (!this.startsMapping(",")) Vim.mapCommand(",", "motion", "repeatLastCharacterSearch", { forward: false }, {});
    if (!this.startsMapping("<Space>")) Vim.noremap("<Space>", "l", ANY_MODE);

    for (const { keys, result, mode, isRecursive } of this.all) {
      if (!paste || mode !== "insert") Vim[isRecursive ? "map" : "noremap"](keys, result, mode);
    }
    for (const key of this.parse(pastetoggle)) {
      for (const context of ["normal", "insert"]) Vim.mapCommand(key, "action", "togglePaste", {}, { context });
    }
  }

  /** @param {string} key */
  startsMapping(key) {
    return this.all.some(({ keys, mode }) => mode !== "insert" && keys.startsWith(key));
  }

  /**
   * Splits Vim's key notation, in which case doesn't matter, into keys as the library spells them.
   * @param {string} text
   */
  parse(text) {
    const keys = text.replaceAll(/<leader>/gi, () => this.leader).match(KEY) ?? [];
    return keys.map((key) => {
      const [, modifiers = "", name] = /^<((?:[csam]-)*)(.+)>$/.exec(key.toLowerCase()) ?? [];
      if (!name) return key === " " ? "<Space>" : key;

      const spelled = name.length === 1 ? name : (KEY_NAMES[name] ?? name[0].toUpperCase() + name.slice(1));
      return { lt: "<", bar: "|", bslash: "\\", nop: "", cmd: ":" }[name] ?? `<${modifiers.toUpperCase().replace("M", "A")}${spelled}>`;
    });
  }
}
