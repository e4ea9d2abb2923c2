// @ts-check
// A chapter's figure: the current passage's still until the cluster is live, and the controls in the text that act on it.
import { QueuedTap } from "../loader/queued-tap.js";
import { rememberSolved, wasSolved } from "./progress.js";

/** A passage that is scrolled past sooner than this isn't simulated. */
const SETTLE_MS = 120;

/**
 * Finds an element that every chapter has.
 * @param {string} selector
 * @param {ParentNode} parent
 */
const find = (selector, parent = document) => /** @type {HTMLElement} */ (parent.querySelector(selector));

export class ChapterFigure {
  #cluster = /** @type {import("../embed/orrery.js").OrreryCluster} */ (find("orrery-cluster"));
  #playgroundLinks = /** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll(".to-playground"));
  #progress = /** @type {HTMLProgressElement} */ (find("#figure progress"));
  #status = find("#figure-status");
  #task = document.querySelector(".exercise");
  #passage = find(".passage");
  /** What the status says about the cluster while there is no other message. */
  #condition = this.#status.dataset.loading;
  #taps = new QueuedTap(find("#figure"), (tap) => this.#onTap(tap?.message));
  #settling = 0;

  /** @param {HTMLElement} box */
  constructor(box) {
    this.#listen("live", () => this.#onLive());
    this.#listen("refused", () => this.#onFailure());
    this.#listen("task", ({ passed }) => passed && this.#onSolved());
    this.#listen("progress", ({ loaded, total }) => (this.#progress.value = total ? loaded / total : 0));

    for (const link of this.#playgroundLinks) link.addEventListener("click", (event) => this.#openPlayground(event));
    find("#to-text").addEventListener("click", () => {
      this.#passage.tabIndex = -1;
      this.#passage.focus({ preventScroll: true });
    });
    if (!this.#task) return;

    // The success text describes the cluster, so it waits until this one passes.
    this.#task.classList.toggle("was-solved", wasSolved());

    find("#to-figure").addEventListener("click", () => box.focus({ preventScroll: true }));
    find("#reset").addEventListener("click", () => {
      this.#task?.classList.remove("is-solved", "was-solved");
      rememberSolved(false);
      this.#go({ resume: false });
    });
    for (const row of this.#task.querySelectorAll(".runnable")) {
      find("button", row).addEventListener("click", () => this.#run(find("pre", row).textContent ?? ""));
    }
  }

  /**
   * Loads the custom element, and starts the cluster.
   * @param {string} elementUrl
   */
  async start(elementUrl) {
    try {
      await import(elementUrl);
      this.#cluster.start();
    } catch {
      this.#onFailure();
    }
  }

  /**
   * Shows a passage's stage.
   * @param {HTMLElement} passage
   * @param {boolean} play Whether to play the stage, instead of showing its end.
   */
  show(passage, play) {
    this.#passage.classList.remove("is-current");
    this.#passage = passage;
    passage.classList.add("is-current");
    for (const link of this.#playgroundLinks) link.hash = link.hash.replace(/\d+\/\d+$/, passage.dataset.stage ?? "");

    clearTimeout(this.#settling);
    if (this.#cluster.live) {
      this.#settling = window.setTimeout(() => this.#go({ play }), SETTLE_MS);
    } else {
      this.#cluster.replaceChildren(find(".plate", passage).cloneNode(true));
      this.#taps.enableHandles();
      this.#go();
    }
  }

  /** Opens the current passage's stage. Of the reader's changes, only those in the task can be resumed. */
  #go({ play = false, resume = true } = {}) {
    clearTimeout(this.#settling);
    this.#settling = 0;
    this.#taps.take();
    this.#report();

    const stage = this.#passage === this.#task ? "task" : (this.#passage.dataset.stage ?? "");
    if (this.#cluster.matches(":defined")) this.#cluster.go(stage, { play, resume });
    else this.#cluster.setAttribute("stage", stage);
  }

  /** @param {string} line */
  #run(line) {
    if (this.#settling) this.#go();
    this.#cluster.run(line).catch(({ message }) => this.#report(message));
  }

  /** @param {string} [message] */
  #onTap(message) {
    // A tap can't wait for a cluster that won't start.
    if (message && this.#progress.hidden) this.#taps.take();
    else this.#report(message);
  }

  #onLive() {
    if (this.#taps.focused) find("#figure").focus({ preventScroll: true });
    // This also shows the task's Run buttons.
    document.body.classList.add("is-live");
    const tap = this.#endLoading("");
    const passage = this.#passage;
    if (tap) this.#cluster.press(tap.label).catch(({ message }) => passage === this.#passage && this.#report(message));
  }

  #onFailure() {
    if (!this.#cluster.live) this.#endLoading(this.#status.dataset.failed);
  }

  /**
   * Returns the tap that was waiting.
   * @param {string} [condition]
   */
  #endLoading(condition) {
    this.#condition = condition;
    this.#progress.hidden = true;
    this.#report();
    return this.#taps.take();
  }

  #onSolved() {
    this.#task?.classList.add("is-solved");
    rememberSolved(true);
    this.#report(this.#status.dataset.solved);
  }

  #report(message = this.#condition ?? "") {
    // A screen reader would repeat a text that is written again.
    if (this.#status.textContent !== message) this.#status.textContent = message;
    this.#status.classList.toggle("is-solved", message === this.#status.dataset.solved);
  }

  /**
   * Takes the reader's changes along. The link's own address has the stage without them.
   * @param {MouseEvent} event
   */
  async #openPlayground(event) {
    if (!this.#cluster.live || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    const link = await this.#cluster.link().catch(() => this.#playgroundLinks[0].href);
    try {
      // By this, `web/src/widgets/guide_links.rs` knows that the link is the reader's own, and where it came from.
      sessionStorage.setItem("orrery:chapter", location.pathname + new URL(link).hash);
    } catch {
      // Storage is blocked, so it opens like any other link.
    }
    location.assign(link);
  }

  /**
   * @param {string} name
   * @param {(detail: any) => unknown} listener
   */
  #listen(name, listener) {
    this.#cluster.addEventListener(name, (event) => listener(/** @type {CustomEvent} */ (event).detail));
  }
}
