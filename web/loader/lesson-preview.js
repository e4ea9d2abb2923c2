// @ts-check
// Shows the text of a lesson's step until the live page does.
import { lessonFrame } from "./preview-markup.js";

/** @typedef {{ title: string, count: number, steps: string[] }} LessonText Each step's text is HTML. */

/**
 * Returns the lesson and the index of the step that a URL fragment names, unless it names an earlier edition or a translation.
 * @param {string} fragment
 */
export function parseLessonAddress(fragment) {
  const [, name, step = "1"] = /^#lesson\/([a-z\d-]+)(?:\/(\d+))?\/?$/.exec(fragment) ?? [];
  return name ? { name, step: Number(step) - 1 } : undefined;
}

export class LessonPreview {
  /**
   * @param {HTMLElement} root
   * @param {LessonText} lesson
   * @param {number} step
   */
  constructor(root, lesson, step) {
    root.innerHTML = lessonFrame(lesson, step);
    this.text = /** @type {HTMLElement} */ (root.querySelector(".prose"));
  }

  /** Returns whether the live page shows the same. */
  isLive() {
    return Boolean(document.querySelector(".lesson .prose"));
  }

  /** Scrolls the live text to the paragraph that is being read. The blocks above it may have other heights there. */
  align() {
    const live = document.querySelector(".lesson .prose");
    if (!live || this.text.scrollTop === 0) return;

    /** @param {Element} element */
    const top = (element) => element.getBoundingClientRect().top;
    live.scrollTop = this.text.scrollTop;
    for (const block of this.text.children) {
      const same = [...live.children].find(({ textContent }) => textContent === block.textContent);
      if (same && block.matches("p") && top(block) >= top(this.text)) return live.scrollBy(0, top(same) - top(block));
    }
  }
}
