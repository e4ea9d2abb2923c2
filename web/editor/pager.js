// @ts-check
// The pager for `less` and `more`, which covers the terminal until it is closed.
// @ts-expect-error The bundler imports style sheets as text.
import style from "./pager.css";

/** The pagers by number. A closed one stays in the map, so that the rest of its text is ignored. */
const pagers = /** @type {Map<number, Pager>} */ (new Map());

/**
 * Opens a pager, or appends to the open one with this number.
 * @param {{pager: number, text: string}} output
 */
export function page({ pager, text }) {
  const terminal = document.activeElement?.closest(".shell, .terminal") ?? document.querySelector(".terminal > .shell.open");
  if (!terminal) return;
  if (!pagers.has(pager)) {
    for (const earlier of pagers.values()) earlier.close();
    pagers.clear();
    pagers.set(pager, new Pager(terminal));
  }
  pagers.get(pager)?.append(text);
}

class Pager {
  text = "";
  /** The last search pattern. */
  pattern = /** @type {RegExp | undefined} */ (undefined);
  /** The line of the last match, which can't be at the top near the end of the text. */
  found = -1;
  host = Object.assign(document.createElement("div"), { className: "pager" });
  body = Object.assign(document.createElement("pre"), { tabIndex: 0, role: "region", ariaLabel: "less" });
  status = Object.assign(document.createElement("p"), { role: "status" });
  input = Object.assign(document.createElement("input"), { hidden: true, ariaLabel: "/pattern", spellcheck: false });

  /** @param {Element} terminal */
  constructor(terminal) {
    this.terminal = terminal;
    const root = this.host.attachShadow({ mode: "open" });
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(style);
    root.adoptedStyleSheets = [sheet];
    const quit = Object.assign(document.createElement("button"), { textContent: "q ×" });
    const footer = document.createElement("div");
    footer.append(this.input, this.status, quit);
    root.append(this.body, footer);
    quit.addEventListener("click", () => this.close());
    this.body.addEventListener("scroll", () => this.showPosition());
    this.body.addEventListener("keydown", (event) => this.pressed(event));
    this.input.addEventListener("keydown", (event) => this.typed(event));
    terminal.append(this.host);
    // Focus must not rest on a control that the pager covers.
    terminal.addEventListener("focusin", this.covered);
    this.body.focus();
  }

  /** @param {Event} event */
  covered = ({ target }) => target !== this.host && this.close(false);

  /** @param {string} text */
  append(text) {
    if (!this.host.isConnected) return;
    this.text += text;
    this.body.append(text);
    this.showPosition();
  }

  close(returnsFocus = true) {
    if (!this.host.isConnected) return;
    this.terminal.removeEventListener("focusin", this.covered);
    this.host.remove();
    if (returnsFocus) this.terminal.querySelector("textarea")?.focus();
  }

  get lines() {
    return this.text.replace(/\n$/, "").split("\n");
  }

  get lineHeight() {
    return parseFloat(getComputedStyle(this.body).lineHeight);
  }

  /** The number of lines on a page. */
  get rows() {
    return Math.max(1, Math.floor(this.body.clientHeight / this.lineHeight));
  }

  /** The index of the first visible line. */
  get top() {
    return Math.round(this.body.scrollTop / this.lineHeight);
  }

  set top(line) {
    this.body.scrollTop = line * this.lineHeight;
    this.showPosition();
  }

  showPosition() {
    const { length } = this.lines;
    const last = Math.min(this.top + this.rows, length);
    const end = this.body.scrollHeight - this.body.scrollTop - this.body.clientHeight < this.lineHeight;
    this.status.textContent = `lines ${this.top + 1}-${end ? length : last}/${length}${end ? " (END)" : ""}`;
  }

  /** @param {KeyboardEvent} event */
  pressed(event) {
    const key = `${event.ctrlKey ? "^" : ""}${event.key}`;
    const half = Math.ceil(this.rows / 2);
    const all = this.lines.length;
    /** @type {[string[], number][]} */
    const moves = [
      [[" ", "f", "^f", "PageDown"], this.rows],
      [["b", "^b", "PageUp"], -this.rows],
      [["j", "Enter", "ArrowDown"], 1],
      [["k", "ArrowUp"], -1],
      [["d", "^d"], half],
      [["u", "^u"], -half],
      [["G", ">", "End"], all],
      [["g", "<", "Home"], -all],
    ];
    if (event.metaKey || event.altKey || key === "Tab") return;
    // The page's single-key shortcuts don't apply here.
    if (!event.ctrlKey) event.stopPropagation();
    const move = moves.find(([keys]) => keys.includes(key));
    if (move) [this.found, this.top] = [-1, this.top + move[1]];
    else if (["q", "Q", "Escape"].includes(key)) this.close();
    else if (key === "n" || key === "N") this.search(key === "n" ? 1 : -1, false);
    else if (key === "/") {
      Object.assign(this.input, { hidden: false, value: "/" }).focus();
    } else return;
    event.preventDefault();
  }

  /** @param {KeyboardEvent} event */
  typed(event) {
    event.stopPropagation();
    if (event.key !== "Enter" && event.key !== "Escape") return;
    event.preventDefault();
    const source = this.input.value.replace(/^\//, "");
    this.input.hidden = true;
    this.body.focus();
    if (event.key === "Escape") return;
    try {
      if (source) this.pattern = new RegExp(source, "gm");
    } catch {
      this.status.textContent = "Invalid pattern";
      return;
    }
    this.highlight();
    this.search(1, Boolean(source));
  }

  highlight() {
    const parts = [];
    let end = 0;
    for (const { 0: match, index } of this.pattern ? this.text.matchAll(this.pattern) : []) {
      if (!match) continue;
      parts.push(this.text.slice(end, index), Object.assign(document.createElement("mark"), { textContent: match }));
      end = index + match.length;
    }
    const { scrollTop } = this.body;
    this.body.replaceChildren();
    for (const part of [...parts, this.text.slice(end)]) this.body.append(part);
    this.body.scrollTop = scrollTop;
  }

  /**
   * Scrolls to the next or previous line that matches.
   * @param {1 | -1} step
   * @param {boolean} isNew Whether the search includes the first visible line.
   */
  search(step, isNew) {
    const { lines, pattern } = this;
    let at = isNew ? this.top : (this.found < 0 ? this.top : this.found) + step;
    while (pattern && at in lines && lines[at].search(pattern) < 0) at += step;
    if (pattern && at in lines) this.top = this.found = at;
    else this.status.textContent = pattern ? "Pattern not found" : "No previous regular expression";
  }
}
