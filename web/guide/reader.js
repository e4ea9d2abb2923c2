// @ts-check
// Decides which passage is being read. It scrolls only to keep that passage in view when the phone is turned.
import { find } from "./figure.js";

/** Where the reader looks, as a share of the height in which the text is visible. */
const READING_LINE = 0.5;
/** The same below the figure, where a short passage ends above the middle. */
const READING_LINE_BELOW_FIGURE = 0.35;

/**
 * Calls back with the passage that the reader has scrolled to, clicked or focused, at first and whenever that changes.
 * @param {HTMLElement} figure The box that stays in view.
 * @param {(passage: HTMLElement, isNext: boolean) => void} onChange
 */
export function followReader(figure, onChange) {
  const passages = [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".passage"))];
  let scrolledTo = passageAtLine(passages, figure);
  let current = scrolledTo;
  onChange(passages[current], false);

  /** @param {number} index */
  function select(index) {
    if (index === current) return;
    onChange(passages[index], index === current + 1);
    current = index;
  }

  function onScroll() {
    // Leaving a passage discards the reader's changes, so the one that they work on stays until it's out of sight.
    const isInUse = [figure, passages[current]].some((element) => element.contains(document.activeElement));
    const index = passageAtLine(passages, figure);
    if (isInUse && index < current && passages[current].getBoundingClientRect().top < innerHeight) scrolledTo = current;
    else if (index !== scrolledTo) select((scrolledTo = index));
  }

  function onTurn() {
    if (scrollY > 0) passages[current].scrollIntoView();
    scrolledTo = passageAtLine(passages, figure);
  }

  addEventListener("scroll", onScroll, { passive: true });
  watchOrientation(onTurn);
  for (const [index, passage] of passages.entries()) {
    for (const event of ["click", "focusin"]) passage.addEventListener(event, () => select(index), { capture: true });
  }
}

/**
 * Calls back when the window changes between portrait and landscape, before the scroll event that this causes.
 * @param {() => void} onTurn
 */
export function watchOrientation(onTurn) {
  let [width, height] = [innerWidth, innerHeight];
  addEventListener("resize", () => {
    // An on-screen keyboard changes only the height.
    if (innerWidth === width) return;

    const wasPortrait = height > width;
    [width, height] = [innerWidth, innerHeight];
    const isPortrait = height > width;
    if (isPortrait !== wasPortrait) onTurn();
  });
}

/**
 * Returns the index of the last passage that starts above the reading line.
 * @param {HTMLElement[]} passages
 * @param {HTMLElement} figure
 * @param {number} [share] Where that line is, as a share of the height in which the text is visible.
 */
export function passageAtLine(passages, figure, share) {
  const boxes = passages.map((passage) => passage.getBoundingClientRect());
  const covered = isAboveText(figure) ? figure.offsetHeight : 0;
  const middle = covered + (innerHeight - covered) * (share ?? (covered ? READING_LINE_BELOW_FIGURE : READING_LINE));

  // Near either end of the page, the line moves toward the passages that can't be scrolled to the middle.
  const remaining = document.documentElement.scrollHeight - innerHeight - scrollY;
  const line = Math.max(Math.min(middle, boxes[0].top + 1.25 * scrollY), innerHeight - 2 * remaining);
  return Math.max(boxes.filter(({ top }) => top <= line).length - 1, 0);
}

/**
 * Returns the height in the window above which the masthead or the figure covers the text.
 * @param {HTMLElement} figure
 */
export function textTop(figure) {
  const cover = isAboveText(figure) ? figure : find(".masthead");
  return Math.max(cover.getBoundingClientRect().bottom, 0);
}

/** @param {HTMLElement} figure */
function isAboveText(figure) {
  return figure.getBoundingClientRect().left < find(".reading").getBoundingClientRect().right;
}
