// @ts-check
// The goal of a story's stage: its line with its buttons, and its reply.
import { find } from "./figure.js";
import { Replies } from "./replies.js";

/** @typedef {import("../embed/orrery.js").GoalStatus} GoalStatus */

export class StoryGoal {
  box;
  line;
  replies;
  /** What the cluster has last said about it. Before it opens, nothing. @type {GoalStatus | undefined} */
  status;
  /** Whether the cluster was asked to do it for the reader. */
  isAsked = false;
  /** Whether the reader has used one of its buttons. */
  wasPressed = false;
  #buttons;

  /**
   * @param {HTMLElement} box
   * @param {(button?: number) => void} onPress Gets the index of one of the goal's own buttons, or none for Show me.
   */
  constructor(box, onPress) {
    this.box = box;
    this.line = find(".goal-line", box);
    this.replies = new Replies(box);
    this.#buttons = [...box.querySelectorAll(".goal-buttons button"), find(".show-me", box)];

    for (const [index, button] of this.#buttons.entries()) {
      button.addEventListener("click", () => {
        if (this.isFinished || this.isBeingShown) return;
        this.wasPressed = true;
        onPress(button.matches(".show-me") ? undefined : index);
      });
    }
  }

  get isOpen() {
    return this.status?.state === "open";
  }

  get isFinished() {
    return Boolean(this.status) && !this.isOpen;
  }

  get isBeingShown() {
    return !this.isFinished && (this.isAsked || Boolean(this.status?.shown));
  }

  get text() {
    return find(".goal-text", this.box).textContent ?? "";
  }

  /** Notes that the cluster is asked to do it for the reader. */
  ask() {
    this.isAsked = true;
    this.update(this.status);
  }

  /** Returns to the state before the goal has opened. */
  reset() {
    this.isAsked = this.wasPressed = false;
    this.box.classList.remove("is-waiting");
    this.update(undefined);
  }

  /**
   * Shows a status, and returns whether that has a new reply.
   * @param {GoalStatus | undefined} status
   */
  update(status) {
    this.status = status;
    // The focus would be lost with the buttons.
    if (this.isFinished && this.line.contains(document.activeElement)) this.line.focus({ preventScroll: true });

    this.box.classList.toggle("is-finished", this.isFinished);
    this.box.classList.toggle("is-passed", status?.state === "passed");
    this.box.classList.toggle("is-being-shown", this.isBeingShown);
    for (const button of this.#buttons) button.ariaDisabled = String(this.isBeingShown);

    const apology = status?.state === "failed" ? /** @type {HTMLTemplateElement} */ (find("#goal-failed")) : undefined;
    return this.replies.show(status, apology);
  }
}
