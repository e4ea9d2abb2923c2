// @ts-check
// Runs `~/.vimrc` and its autocommands. There's no Vim script: a function, loop or condition is reported and skipped whole.
import { Unsupported } from "./errors.js";

const BLOCK_START = /^(if|for|wh(ile)?|try|fu(n|nc|nction)?|def)\b/;
const BLOCK_END = /(^|\|)\s*(en|end\w*)\s*(".*)?$/;

/** The supported events, in groups that happen at the same time here. */
const EVENTS = {
  open: /^(BufRead(Post|Pre)?|BufNewFile|Buf(Win)?Enter|VimEnter)$/i,
  type: /^FileType$/i,
  write: /^BufWrite(Pre)?$/i,
};

/** @type {Record<string, RegExp>} */
const FILE_TYPES = { yaml: /\.ya?ml$|\.kube\/config$/, json: /\.json$/, javascript: /\.[cm]?js$/, sh: /\.(sh|bashrc)$/, markdown: /\.md$/, dockerfile: /Dockerfile$/, vim: /\.vim(rc)?$/, text: /\.txt$/ };

/** @param {string} path */
export const fileTypeOf = (path) => Object.keys(FILE_TYPES).find((type) => FILE_TYPES[type].test(path)) ?? "";

export class Script {
  /** @type {{events: string[], pattern: RegExp, command: string, group: string, origin: string}[]} */
  autocommands = [];
  group = "";
  /** The file and line that is running, as the start of an error message. */
  origin = "";
  isFiring = false;

  /** @param {import("./session.js").VimSession} session */
  constructor(session) {
    this.session = session;
  }

  /**
   * Runs every line of a file, also after an error.
   * @param {string} name
   * @param {string} text
   */
  source(name, text) {
    if (this.origin) throw new Unsupported(`:source ${name}`);

    const lines = text.split("\n").map((line) => line.trim());
    let depth = 0;
    for (let index = 0; index < lines.length; index++) {
      this.origin = `${this.session.file.message("editor-script-error", { name, line: index + 1 })} `;
      let line = lines[index].replace(/^:+/, "");
      while (lines[index + 1]?.startsWith("\\")) line += lines[++index].slice(1);

      if (depth === 0) this.session.run(line);
      if (BLOCK_START.test(line)) depth++;
      if (BLOCK_END.test(line) && depth > 0) depth--;
    }
    this.origin = "";
  }

  /**
   * Runs `:autocmd`.
   * @param {import("./ex.js").Call} call
   */
  define({ text, isForced }) {
    if (isForced && /^("|$)/.test(text)) {
      this.autocommands = this.autocommands.filter(({ group }) => group !== this.group);
      return;
    }

    const [, eventList = "", globs, command] = /^(\S+)\s+(\S+)\s+(.+)$/.exec(text) ?? [];
    const events = eventList.split(",");
    const lacking = events.find((event) => !Object.values(EVENTS).some((names) => names.test(event)));
    if (lacking !== undefined) throw new Unsupported(`:autocmd ${lacking || text}`);
    this.autocommands.push({ events, pattern: globPattern(globs), command, group: this.group, origin: this.origin });
  }

  /**
   * Runs the autocommands for a path or file type. They trigger no further ones.
   * @param {keyof typeof EVENTS} kind
   * @param {string} subject
   */
  fire(kind, subject) {
    if (this.isFiring) return;

    const outerOrigin = this.origin;
    this.isFiring = true;
    for (const { events, pattern, command, origin } of [...this.autocommands]) {
      this.origin = origin;
      if (events.some((event) => EVENTS[kind].test(event)) && pattern.test(subject)) this.session.run(command);
    }
    this.isFiring = false;
    this.origin = outerOrigin;
  }
}

/** @param {string} globs Such as `*.json,*.{yaml,yml}`. */
function globPattern(globs) {
  const source = globs
    .replaceAll(/[$()+.[\\\]^|]/g, "\\$&")
    .replaceAll("?", ".")
    .replaceAll(/\*+/g, ".*")
    .replaceAll(/\{([^{}]*)\}|[{}]/g, (brace, choices) => (choices === undefined ? `\\${brace}` : `(${choices})`))
    .replaceAll(",", "|");
  return new RegExp(`(^|/)(${source})$`);
}
