// @ts-check
// Vim's search, and the `:substitute` command.
import { EditorView } from "@codemirror/view";
import { Vim } from "@replit/codemirror-vim";
import { confirmEach } from "../replace.js";
import { Unsupported, VimError } from "./errors.js";
import { compile, expand, matchesOf, splitAt } from "./pattern.js";

/** Holds the last pattern. The library also writes to it, for `*` and for a search in a mapping. */
const patternRegister = () => Vim.getRegisterController().getRegister("/");

export class Search {
  /** The pattern that `hlsearch` highlights. @type {RegExp | undefined} */
  highlighted;
  /** The pattern that is being typed. @type {RegExp | undefined} */
  previewed;
  /** @type {{pattern: string, replacement: string, flags: string} | undefined} */
  lastSubstitution;

  /** @param {import("./session.js").VimSession} session */
  constructor(session) {
    this.session = session;
  }

  /**
   * Compiles a pattern and makes it the last one. An empty pattern stands for the last one.
   * @param {string} pattern
   * @param {{ignorecase: boolean, smartcase: boolean}} options
   */
  use(pattern, options = this.session.options) {
    if (pattern) patternRegister().setText(pattern);
    const source = patternRegister().toString();
    if (!source) throw new VimError("E35: No previous regular expression");

    this.highlighted = compile(source, options);
    // The library's `gn` reads this.
    Vim.getVimGlobalState_().query = this.highlighted;
    return this.highlighted;
  }

  /**
   * Returns the offset of the `count`th match after or before `start`.
   * @param {RegExp} regExp
   * @param {{start: number, isForward: boolean, count?: number}} search
   */
  find(regExp, { start, isForward, count = 1 }) {
    const { view, options } = this.session;
    const offsets = Array.from(matchesOf(regExp, view.state.doc.toString()), ({ from }) => from);
    if (offsets.length === 0) throw notFound();

    if (!isForward) offsets.reverse();
    const passed = offsets.filter((offset) => (isForward ? offset <= start : offset >= start)).length;
    const index = passed + count - 1;
    if (index >= offsets.length && !options.wrapscan) {
      throw new VimError(`${isForward ? "E385: Search hit BOTTOM" : "E384: Search hit TOP"} without match for: ${patternRegister()}`);
    }
    return offsets[index % offsets.length];
  }

  /**
   * Shows the next match of an unfinished pattern, or else the cursor.
   * @param {string} pattern
   * @param {boolean} isForward
   */
  preview(pattern, isForward) {
    const { view, options } = this.session;
    let shown = view.state.selection.main.head;
    this.previewed = undefined;
    try {
      if (pattern && options.incsearch) this.previewed = compile(pattern, options);
      if (this.previewed) shown = this.find(this.previewed, { start: shown, isForward });
    } catch (error) {
      // Enter reports it, if it's still there by then.
      if (!(error instanceof VimError)) throw error;
    }
    view.dispatch({ effects: EditorView.scrollIntoView(shown) });
  }

  /**
   * Runs `:substitute`, and returns the commands after it.
   * @param {import("./ex.js").Call} call
   */
  substitute({ first, last, text, isInGlobal }) {
    const { session } = this;
    const { doc } = session.view.state;
    const { pattern, replacement, flags, count, rest } = this.parseSubstitution(text);
    if (flags.includes("c") && isInGlobal) throw new Unsupported(":g//s///c");

    const regExp = this.use(pattern, /i/i.test(flags) ? { ignorecase: flags.includes("i"), smartcase: false } : session.options);
    this.lastSubstitution = { pattern: patternRegister().toString(), replacement, flags };

    const start = doc.line(count ? last : first).from;
    const end = doc.line(count ? Math.min(last + count - 1, doc.lines) : last).to;
    const searched = doc.sliceString(start, /\\[n_]/.test(this.lastSubstitution.pattern) ? doc.length : end);
    const replacesAll = flags.includes("g") !== session.options.gdefault;
    const lines = new Set();
    const replacements = [];
    for (const match of matchesOf(regExp, searched, 0, end - start)) {
      const { number } = doc.lineAt(start + match.from);
      if (replacesAll || !lines.has(number)) replacements.push({ from: start + match.from, to: start + match.to, insert: expand(replacement, match) });
      lines.add(number);
    }

    const where = `on ${lines.size} ${lines.size === 1 ? "line" : "lines"}`;
    if (replacements.length === 0) {
      if (!flags.includes("e") && !isInGlobal) throw notFound();
    } else if (flags.includes("n")) {
      session.print(`${replacements.length} ${replacements.length === 1 ? "match" : "matches"} ${where}`);
    } else if (flags.includes("c")) {
      session.requireWritable();
      confirmEach(session.file.commandLine, replacements, { label: `replace with ${replacement} (y/n/a/q/l)?`, choices: "ynaql", done: () => session.run(rest) });
      return "";
    } else {
      const changes = session.change(replacements);
      session.goToLine(session.view.state.doc.lineAt(changes.mapPos(replacements[replacements.length - 1].to, 1)).number);
      if (replacements.length > 2 && !isInGlobal) session.print(`${replacements.length} substitutions ${where}`);
    }
    return rest;
  }

  /** @param {string} text */
  parseSubstitution(text) {
    const previous = this.lastSubstitution;
    let { pattern, replacement } = previous ?? { pattern: "", replacement: "" };
    let tail = text;
    if (/^[^a-z\d\\"|&]/i.test(text)) {
      [pattern, tail] = splitAt(text.slice(1), text[0]);
      [replacement, tail] = splitAt(tail, text[0], { isPattern: false });
      replacement = replacement.replaceAll(/\\.|~/g, (token) => (token === "~" ? (previous?.replacement ?? "") : token));
    } else if (!previous) {
      throw new VimError("E33: No previous substitute regular expression");
    }
    if (replacement.startsWith("\\=")) throw new Unsupported("\\=");

    const [, flags = "", count, trailing, rest = ""] = /^(&?[cegiIn]*)\s*(\d*)\s*([^|"]*)(?:\|(.*))?/.exec(tail) ?? [];
    if (trailing) throw new VimError(`E488: Trailing characters: ${trailing}`);
    return { pattern, replacement, flags: flags.replace("&", previous?.flags ?? ""), count: Number(count), rest };
  }
}

const notFound = () => new VimError(`E486: Pattern not found: ${patternRegister()}`);
