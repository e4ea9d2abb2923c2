// The parts of the random walk that run in the browser. See walk.mjs. Playwright serializes each function, so none can use
// anything outside its own body.

/**
 * Extends the test clock to the page's own clock and short timers, such as the delay of a search. Other tests wait for the
 * result that they expect, but a walk expects none, and must still see the same page on every machine.
 *
 * Defines `settleWalk(ms)`, which lets that time pass in the page, and resolves once nothing is left to do.
 */
export function hookWalk() {
  /** Longer timers are time limits, which only a failure reaches. */
  const HELD_MS_MAX = 5_000;
  const CLOCK_KEY = "walk-clock";

  // Exams and drafts take their seeds and names from the date, which must not go back after a reload.
  const loadedMs = Number(sessionStorage.getItem(CLOCK_KEY) ?? Date.UTC(2030, 0));
  let nowMs = loadedMs;
  Date.now = () => nowMs;
  performance.now = () => nowMs - loadedMs;

  const { setTimeout, clearTimeout } = globalThis;
  const timers = new Map();
  globalThis.setTimeout = (run, delayMs, ...args) => {
    const isHeld = delayMs > 0 && delayMs <= HELD_MS_MAX;
    const id = setTimeout(isHeld ? () => {} : run, delayMs, ...args);
    if (isHeld) timers.set(id, { run: () => run(...args), dueMs: nowMs + delayMs });
    return id;
  };
  globalThis.clearTimeout = (id) => {
    timers.delete(id);
    clearTimeout(id);
  };

  /** Runs the timers that are due by `endMs`, and returns whether there were any. */
  async function runTimers(endMs) {
    for (let count = 0; ; count++) {
      const [id, timer] = [...timers].sort(([, a], [, b]) => a.dueMs - b.dueMs)[0] ?? [];
      if (!timer || timer.dueMs > endMs) return count > 0;

      timers.delete(id);
      nowMs = Math.max(nowMs, timer.dueMs);
      await timer.run();
    }
  }

  const starting = new Set();
  globalThis.Worker = class extends Worker {
    constructor(...args) {
      super(...args);
      starting.add(this);
      this.addEventListener("message", ({ data }) => {
        if (data.Loaded) starting.delete(this);
        // The page recovers from a first crash by itself.
        if (data.Crashed) reportError(new Error(`the simulator crashed: ${data.Crashed.message}`));
      });
    }

    terminate() {
      starting.delete(this);
      super.terminate();
    }
  };

  const transactions = new Set();
  const { transaction } = IDBDatabase.prototype;
  IDBDatabase.prototype.transaction = function (...args) {
    const started = transaction.apply(this, args);
    transactions.add(started);
    for (const type of ["complete", "abort"]) started.addEventListener(type, () => transactions.delete(started));
    return started;
  };

  function isLoading() {
    const hasStarted = globalThis.orreryIsComplete?.() && document.fonts.size > 0 && !document.querySelector("#still");
    // The worker that decompresses modules has no `onmessage`, and never says `Loaded`.
    return !hasStarted || transactions.size > 0 || [...starting].some((worker) => worker.onmessage);
  }

  globalThis.settleWalk = async (ms) => {
    const endMs = nowMs + ms;
    for (let isBusy = true; isBusy; ) {
      const wasLoading = isLoading();
      await globalThis.advanceTestClock(0);
      isBusy = wasLoading || isLoading() || (await runTimers(endMs));
    }
    nowMs = endMs;
    sessionStorage.setItem(CLOCK_KEY, String(nowMs));
  };
}

/** Lists the enabled controls that are rendered, and keeps their elements for `aim`. */
export function findControls() {
  const KINDS = {
    prompt: "#command, #present-command",
    select: "select",
    slider: "input[type=range], [role=slider], [role=separator][tabindex], button.divider",
    field: "textarea, [contenteditable=true], input:not([type=checkbox], [type=radio], [type=file], [type=submit])",
    handle: ".handles button",
    shape: ".drawing [data-key]",
    button: "button, summary, a[href], input, [role=button], [role=tab], [role=option], [role=treeitem], [role=row]",
  };
  const selector = Object.values(KINDS).join(", ");

  const descendants = (root) => [...root.querySelectorAll("*")].flatMap((element) => [element, ...(element.shadowRoot ? descendants(element.shadowRoot) : [])]);
  const leavesPage = (element) => element.matches("a[href]") && !element.href.startsWith(`${location.href.split("#")[0]}#`);
  const isUsable = (element) =>
    element.matches(selector) && element.checkVisibility({ visibilityProperty: true }) && !element.closest(":disabled, [inert]") && !leavesPage(element);
  const nameOf = (element) =>
    element.ariaLabel || element.labels?.[0]?.textContent || element.dataset.key || element.textContent.trim() || element.title || element.placeholder || "";

  const dialog = [...document.querySelectorAll("dialog:modal")].at(-1);
  globalThis.walkControls = descendants(dialog ?? document.body).filter(isUsable);
  return globalThis.walkControls.map((element, index) => ({
    index,
    kind: Object.keys(KINDS).find((kind) => element.matches(KINDS[kind])),
    name: nameOf(element).replace(/\s+/g, " ").trim().slice(0, 60),
    options: element.options && [...element.options].map((option) => option.label),
    isInPopup: Boolean(dialog || element.closest("details.menu[open]")),
  }));
}

/**
 * Finds the first of some controls that the pointer can reach, after scrolling as a user could.
 * @param {number[]} indexes Positions in the latest result of `findControls`.
 * @returns {{ index: number, x: number, y: number, width: number } | undefined}
 */
export function aim(indexes) {
  const parentOf = (element) => element.parentElement ?? element.getRootNode().host;
  const canScroll = (overflow) => overflow === "auto" || overflow === "scroll";

  // `scrollIntoView` would also scroll elements that hide their overflow.
  function scrollTo(element) {
    for (let parent = parentOf(element); parent; parent = parentOf(parent)) {
      const isRoot = parent === document.scrollingElement;
      const frame = isRoot ? new DOMRect(0, 0, innerWidth, innerHeight) : parent.getBoundingClientRect();
      const box = element.getBoundingClientRect();
      const { overflowX, overflowY } = getComputedStyle(parent);

      const isBeside = box.left < frame.left || box.right > frame.right;
      const isAboveOrBelow = box.top < frame.top || box.bottom > frame.bottom;
      const left = isBeside && canScroll(overflowX) ? box.left - frame.left : 0;
      const top = isAboveOrBelow && (isRoot || canScroll(overflowY)) ? box.top - frame.top - frame.height / 3 : 0;
      if (left || top) parent.scrollBy({ left, top, behavior: "instant" });
    }
  }

  function reachablePoint(element) {
    const { left, top, width, height } = element.getClientRects()[0] ?? new DOMRect();
    // The middle of a shape is often covered by its children.
    const points = [{ x: left + width / 2, y: top + height / 2 }, { x: left + Math.min(8, width / 2), y: top + Math.min(8, height / 2) }];
    const point = points.find(({ x, y }) => element.contains(element.getRootNode().elementFromPoint(x, y)));
    return point && { ...point, width };
  }

  for (const index of indexes) {
    const element = globalThis.walkControls[index];
    if (!element.isConnected) continue;
    if (!reachablePoint(element)) scrollTo(element);

    const point = reachablePoint(element);
    if (point) return { index, ...point };
  }
}

/** Returns what the invariants need to know about the page. */
export function inspect() {
  /** Programs and manifests may contain any word. */
  const VERBATIM = "script, style, noscript, pre, code, textarea, .terminal";

  const texts = [document.title];
  for (const element of document.querySelectorAll("body, body *")) {
    if (element.closest(VERBATIM) || !element.checkVisibility()) continue;
    const ownText = [...element.childNodes].filter((node) => node instanceof Text).map((node) => node.data);
    texts.push(...ownText, ...["aria-label", "title", "placeholder"].map((name) => element.getAttribute(name)));
  }

  const ids = [...document.querySelectorAll("[id]")].map((element) => element.id).filter(Boolean);
  const hasAppEntry = (offset) => navigation.entries()[navigation.currentEntry.index + offset]?.url?.split("#")[0] === location.href.split("#")[0];
  // These are all the ways in which the user can move the diagram.
  const MOVES_DIAGRAM = ["two-columns", "watch", "write", "below-task", "single-pane", "learning", "tutorial", "expands-diagram", "follows", "above-keyboard"];
  const app = document.querySelector(".app");
  const canvas = document.querySelector(".desk.shows-diagram:not(.presenting) > .stage > .canvas");
  const { x, y, width, height } = canvas?.getBoundingClientRect() ?? {};
  const diagram = canvas && {
    layout: [
      ...MOVES_DIAGRAM.filter((name) => document.querySelector(`.app.${name}, .desk.${name}`)),
      app.style.cssText,
      // An exam's banner and a visit's bar are above the panes.
      document.querySelector(".desk").getBoundingClientRect().top + scrollY,
    ].join(" "),
    box: `${width}×${height} at ${x}, ${y + scrollY}`,
  };

  return {
    diagram,
    texts: [...new Set(texts.map((text) => text?.trim()).filter(Boolean))],
    repeatedIds: ids.filter((id, index) => ids.indexOf(id) !== index),
    excessWidth: document.scrollingElement.scrollWidth - innerWidth,
    failure: document.querySelector(".crash")?.textContent,
    hasDialog: Boolean(document.querySelector("dialog:modal")),
    isWorkAtRisk: globalThis.orreryRuns.savingState().unsaved.some(({ status, isDownloaded }) => status !== "pending" && !isDownloaded),
    // No other error lacks a Close button.
    hasSavingWarning: [...document.querySelectorAll(".toast.bad:not(:has(.icon))")].some((toast) => toast.checkVisibility()),
    canGoBack: hasAppEntry(-1),
    canGoForward: hasAppEntry(1),
  };
}
