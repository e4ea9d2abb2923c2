// @ts-check
// Shows the reply that a goal has for the reader. `crates/teaching/course/src/guide/goal.rs` writes the markup.
import { find } from "./figure.js";

/** The replies of a story's goal or of a chapter's task. */
export class Replies {
  /** The element with the reply that is shown. Its `data-role` is `hint`, `failure` or `success`. */
  box;
  #templates;
  /** @type {HTMLTemplateElement | undefined} */
  #shown;

  /** @param {Element} goal */
  constructor(goal) {
    this.box = find(".reply", goal);
    this.#templates = [...goal.querySelectorAll("template")];
  }

  get hasSuccess() {
    return this.#templates.some(({ dataset }) => dataset.role === "success");
  }

  /**
   * Shows the reply of a status, or none. Returns whether a new one has appeared.
   * @param {import("../embed/orrery.js").GoalStatus} [status]
   * @param {HTMLTemplateElement} [fallback] What to show if the status has no reply.
   */
  show(status, fallback) {
    const template = status?.reply === undefined ? fallback : this.#templates[status.reply];
    if (template === this.#shown) return false;
    this.#shown = template;

    const reply = /** @type {DocumentFragment | undefined} */ (template?.content.cloneNode(true));
    for (const span of reply?.querySelectorAll("[data-value]") ?? []) {
      span.textContent = status?.values[span.getAttribute("data-value") ?? ""] ?? "";
    }
    this.box.dataset.role = template?.dataset.role ?? "";
    this.box.replaceChildren(reply ?? "");
    return Boolean(reply);
  }

  /** Scrolls as little as it takes to show the reply. */
  reveal() {
    const behavior = matchMedia("(prefers-reduced-motion: reduce)").matches ? "instant" : "smooth";
    this.box.scrollIntoView({ block: "nearest", behavior });
  }
}
