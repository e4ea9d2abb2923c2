// @ts-check
// A chapter without goals in its stages: its figure shows the passage being read, and its task is checked at the end.
import { Figure, find } from "./figure.js";
import { rememberSolved, wasSolved } from "./progress.js";
import { followReader } from "./reader.js";
import { Replies } from "./replies.js";

/** A passage that is scrolled past sooner than this isn't simulated. */
const SETTLE_MS = 120;

export class Chapter {
  #figure = new Figure({ replay: () => this.#go({ play: true, resume: false }), textInUse: () => this.#passage });
  #task = document.querySelector(".exercise");
  #replies = this.#task && new Replies(this.#task);
  #passage = find(".passage");
  #settling = 0;

  /** @param {string} elementUrl The address of the custom element's script. */
  constructor(elementUrl) {
    if (this.#task) this.#connectTask(this.#task);
    followReader(this.#figure.box, (passage, isNext) => this.#show(passage, isNext));
    this.#figure.start(elementUrl);
  }

  /** @param {Element} task */
  #connectTask(task) {
    this.#showTask();
    this.#figure.listen("goal", (status) => this.#showTask(status));

    find("#reset").addEventListener("click", () => {
      rememberSolved(false);
      this.#showTask();
      this.#go({ resume: false });
    });
    for (const row of task.querySelectorAll(".runnable")) {
      find("button", row).addEventListener("click", () => this.#run(find("pre", row).textContent ?? ""));
    }
  }

  /** @param {import("../embed/orrery.js").GoalStatus} [status] */
  #showTask(status) {
    if (!this.#task || !this.#replies) return;
    const hasPassed = status?.state === "passed";
    if (hasPassed) rememberSolved(true);

    // A success text describes the cluster, so the status has none once that has changed.
    const isSolved = hasPassed && (status.reply !== undefined || !this.#replies.hasSuccess);
    this.#task.classList.toggle("is-solved", isSolved);
    this.#task.classList.toggle("was-solved", hasPassed || wasSolved());
    if (isSolved) this.#figure.reportSolved();
    else this.#figure.report();

    const isNew = this.#replies.show(status);
    if (isNew && this.#passage === this.#task && this.#figure.hasFocus) this.#replies.reveal();
  }

  /**
   * Shows a passage's stage.
   * @param {HTMLElement} passage
   * @param {boolean} play Whether to play the stage, instead of showing its end.
   */
  #show(passage, play) {
    this.#passage.classList.remove("is-current");
    this.#passage = passage;
    passage.classList.add("is-current");
    for (const link of this.#figure.playgroundLinks) link.hash = link.hash.replace(/\d+\/\d+$/, passage.dataset.stage ?? "");

    clearTimeout(this.#settling);
    if (this.#figure.cluster.live) {
      this.#settling = window.setTimeout(() => this.#go({ play }), SETTLE_MS);
    } else {
      this.#figure.showStill(find(".plate", passage));
      this.#go();
    }
  }

  /** Opens the current passage's stage. Of the reader's changes, only those in the task can be resumed. */
  #go({ play = false, resume = true } = {}) {
    clearTimeout(this.#settling);
    this.#settling = 0;
    this.#figure.go(this.#passage === this.#task ? "task" : (this.#passage.dataset.stage ?? ""), { play, resume });
  }

  /** @param {string} line */
  #run(line) {
    if (this.#settling) this.#go();
    this.#figure.reportRefusal(this.#figure.cluster.run(line));
  }
}
