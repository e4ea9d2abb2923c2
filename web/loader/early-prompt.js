// @ts-check
// The prompt in the placeholder of index.html. It keeps what is typed or clicked until the cluster is live, and then
// `web/src/places/terminal/early_input.rs` takes that over.

/** Where focusing a field opens no on-screen keyboard. The sizes are those of `web/src/page/sizes.rs`. */
const DESKTOP = "(min-width: 768px) and (min-height: 500px) and (not (pointer: coarse))";
const OFFER = ".terminal-welcome button";

export class EarlyPrompt {
  /** @type {string[]} The entered lines, oldest first. */
  lines = [];

  /** @param {HTMLElement} host The placeholder. */
  constructor(host) {
    this.field = /** @type {HTMLTextAreaElement} */ (host.querySelector("textarea"));
    this.output = /** @type {HTMLElement} */ (host.querySelector(".still-output"));
    this.takeEarlierInput(host);

    // The page clears its body when it starts, and a later move would take the focus from someone who is typing.
    const hasFocus = document.activeElement === this.field;
    document.documentElement.append(host);
    const isDesktop = matchMedia(DESKTOP).matches && window === top;
    if (hasFocus || isDesktop) this.field.focus();

    this.field.addEventListener("keydown", (event) => this.onKey(event));
    host.querySelector(".still-terminal")?.addEventListener("click", ({ target }) => {
      const element = /** @type {Element} */ (target);
      const isOffer = element.matches(OFFER);
      if (isOffer) this.enter(element.textContent ?? "");
      if (isOffer ? isDesktop : element.matches(".still-terminal")) this.field.focus();
    });
  }

  /**
   * Until this script runs, Enter only adds a line to the field, and a click only focuses its button.
   * @param {HTMLElement} host
   */
  takeEarlierInput(host) {
    const entered = this.field.value.split("\n").slice(0, -1);
    for (const line of entered) this.enter(line);
    this.field.setRangeText("", 0, this.field.value.lastIndexOf("\n") + 1);

    const clicked = host.querySelector(`${OFFER}:focus:not(:focus-visible)`);
    if (clicked) this.enter(clicked.textContent ?? "");
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const { field } = this;
    // In Safari, only that code marks the Enter that ends a composition.
    if (event.isComposing || event.keyCode === 229 || event.shiftKey) return;

    if (event.key === "Enter") {
      this.enter(field.value);
      field.value = "";
    } else if (event.ctrlKey && event.key === "c" && field.selectionStart === field.selectionEnd) {
      if (!field.value) this.discardLines();
      field.value = "";
    } else if (event.key !== "Tab" || !field.value.trim()) {
      return;
    }
    // Tab can't complete yet, but must not send the rest of the command elsewhere.
    event.preventDefault();
  }

  /** @param {string} line */
  enter(line) {
    this.lines.push(line);
    if (line.trim()) this.output.append(Object.assign(document.createElement("kbd"), { textContent: line }));
    this.output.scrollTop = this.output.scrollHeight;
  }

  discardLines() {
    this.lines = [];
    for (const line of this.output.querySelectorAll("kbd")) line.remove();
  }

  /** Passes the input to the page's terminal. */
  handOver() {
    dispatchEvent(new CustomEvent("orrery-early-input", { detail: { lines: this.lines, field: this.field } }));
  }
}
