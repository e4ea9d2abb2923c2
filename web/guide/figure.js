// @ts-check
// The figure that stays in view: a still until the cluster is live, its status, and the controls that every chapter has.
import { QueuedTap } from "../loader/queued-tap.js";

/**
 * Finds an element that the page is known to have.
 * @param {string} selector
 * @param {ParentNode} parent
 */
export const find = (selector, parent = document) => /** @type {HTMLElement} */ (parent.querySelector(selector));

/**
 * What a figure leaves to the text around it.
 * @typedef {object} FigureOwner
 * @property {() => void} replay Plays the current stage again.
 * @property {() => HTMLElement} textInUse Returns what gets the focus when the reader leaves the figure.
 * @property {() => void} [onLive]
 * @property {() => void} [onFailure] Called if the cluster can't start.
 */

export class Figure {
  box = find("#figure");
  cluster = /** @type {import("../embed/orrery.js").OrreryCluster} */ (find("orrery-cluster"));
  playgroundLinks = /** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll(".to-playground"));
  #owner;
  #progress = /** @type {HTMLProgressElement} */ (find("#figure progress"));
  #status = find("#figure-status");
  #pause = find("#pause");
  /** What the status says about the cluster while there is no other message. */
  #condition = this.#status.dataset.loading;
  #taps = new QueuedTap(this.box, (tap) => this.#onTap(tap?.message));
  /** Counts the stages that were opened, so that a late answer isn't shown in another one. */
  #openedCount = 0;

  /** @param {FigureOwner} owner */
  constructor(owner) {
    this.#owner = owner;
    this.listen("live", () => this.#onLive());
    this.listen("refused", () => this.#onFailure());
    this.listen("progress", ({ loaded, total }) => (this.#progress.value = total ? loaded / total : 0));

    for (const link of this.playgroundLinks) link.addEventListener("click", (event) => this.#openPlayground(event));
    for (const button of document.querySelectorAll(".to-figure")) {
      button.addEventListener("click", () => this.box.focus({ preventScroll: true }));
    }
    find("#to-text").addEventListener("click", () => {
      const text = owner.textInUse();
      text.tabIndex = -1;
      text.focus({ preventScroll: true });
    });
    find("#replay").addEventListener("click", () => owner.replay());
    this.#pause.addEventListener("click", () => this.#togglePause());
    this.#taps.enableHandles();
  }

  /** Whether the reader is working in the figure. */
  get hasFocus() {
    return this.box.contains(document.activeElement);
  }

  /**
   * Loads the custom element, and starts the cluster.
   * @param {string} elementUrl
   * @param {Promise<void>} [prepared] What else the cluster has to wait for.
   */
  async start(elementUrl, prepared) {
    try {
      await Promise.all([import(elementUrl), prepared]);
      this.cluster.start();
    } catch {
      this.#onFailure();
    }
  }

  /**
   * Shows a copy of a still until the cluster is live.
   * @param {Element} plate
   */
  showStill(plate) {
    this.cluster.replaceChildren(plate.cloneNode(true));
    this.#taps.enableHandles();
  }

  /**
   * Opens a stage, and discards a tap on the previous one's still.
   * @param {string} stage
   * @param {{ play?: boolean, resume?: boolean }} [options]
   */
  go(stage, options) {
    this.#openedCount++;
    this.#taps.take();
    this.report();

    if (this.cluster.matches(":defined")) this.cluster.go(stage, options);
    else this.cluster.setAttribute("stage", stage);
  }

  /** Shows a message, or else the cluster's condition. */
  report(message = this.#condition ?? "") {
    // A screen reader would repeat a text that is written again.
    if (this.#status.textContent !== message) this.#status.textContent = message;
    this.#status.classList.toggle("is-solved", message === this.#status.dataset.solved);
  }

  reportSolved() {
    this.report(this.#status.dataset.solved);
  }

  /**
   * Shows the reason if the cluster refuses a request.
   * @param {Promise<unknown>} request
   */
  reportRefusal(request) {
    const count = this.#openedCount;
    request.catch(({ message }) => count === this.#openedCount && this.report(message));
  }

  /**
   * @param {string} name
   * @param {(detail: any) => unknown} listener
   */
  listen(name, listener) {
    this.cluster.addEventListener(name, (event) => listener(/** @type {CustomEvent} */ (event).detail));
  }

  /** @param {string} [message] */
  #onTap(message) {
    // A tap can't wait for a cluster that won't start.
    if (message && this.#progress.hidden) this.#taps.take();
    else this.report(message);
  }

  #onLive() {
    if (this.#taps.focused) this.box.focus({ preventScroll: true });
    // This shows the controls that need a cluster.
    document.body.classList.add("is-live");
    const tap = this.#endLoading("");
    if (tap) this.reportRefusal(this.cluster.press(tap.label));

    this.cluster.watch(({ playing }) => this.#showClock(playing));
    this.#owner.onLive?.();
  }

  #onFailure() {
    if (this.cluster.live) return;
    this.#endLoading(this.#status.dataset.failed);
    this.#owner.onFailure?.();
  }

  /**
   * Returns the tap that was waiting.
   * @param {string} [condition]
   */
  #endLoading(condition) {
    this.#condition = condition;
    this.#progress.hidden = true;
    this.report();
    return this.#taps.take();
  }

  #togglePause() {
    const isPaused = this.#pause.classList.contains("is-paused");
    this.reportRefusal(isPaused ? this.cluster.play() : this.cluster.pause());
    // A handle still works, but has no visible effect until the clock runs.
    if (!isPaused) this.report(this.#status.dataset.paused);
  }

  /** @param {boolean} isPlaying */
  #showClock(isPlaying) {
    if (this.#pause.classList.contains("is-paused") !== isPlaying) return;
    this.#pause.classList.toggle("is-paused", !isPlaying);
    if (isPlaying && this.#status.textContent === this.#status.dataset.paused) this.report();
    find("span", this.#pause).textContent = this.#pause.dataset[isPlaying ? "pause" : "play"] ?? "";
  }

  /**
   * Takes the reader's changes along. The link's own address has the stage without them.
   * @param {MouseEvent} event
   */
  async #openPlayground(event) {
    if (!this.cluster.live || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    const link = await this.cluster.link().catch(() => this.playgroundLinks[0].href);
    try {
      // By this, `web/src/widgets/guide_links.rs` knows that the link is the reader's own, and where it came from.
      sessionStorage.setItem("orrery:chapter", location.pathname + new URL(link).hash);
    } catch {
      // Storage is blocked, so it opens like any other link.
    }
    location.assign(link);
  }
}
