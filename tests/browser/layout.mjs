// What must not be seen on any screen at any size: text on text, text that is cut without an ellipsis, a header of two
// lines, a page that scrolls.

/** The screens that are looked at, in CSS pixels. */
export const SIZES = [
  [1366, 650],
  [1920, 970],
  [1280, 720],
  [390, 664],
];

/** Everything wrong with the page as it stands, a line each. */
export async function faults(page) {
  // Until the page's font has arrived, text has the widths of whichever font this machine falls back to.
  await page.waitForFunction(() => document.fonts.size > 0);
  return page.evaluate(look);
}

function look() {
  const found = [];
  const root = document.scrollingElement;
  if (root.scrollWidth > innerWidth + 1) found.push(`the page is ${root.scrollWidth - innerWidth} px too wide`);
  if (innerWidth >= 768 && root.scrollHeight > innerHeight + 1) {
    found.push(`the page is ${root.scrollHeight - innerHeight} px too high`);
  }
  const app = document.querySelector(".app");
  if (app?.scrollHeight > app?.clientHeight) found.push(`the app overflows by ${app.scrollHeight - app.clientHeight} px`);
  const header = document.querySelector("header");
  // One line; the colours for projectors have larger words.
  const line = parseFloat(getComputedStyle(root).getPropertyValue("--frame-header"));
  if (innerWidth >= 768 && header?.offsetHeight > Math.max(48, line)) {
    found.push(`the header is ${header.offsetHeight} px high`);
  }

  /** The part of a box that its frames let through; none if nothing of it is seen. */
  const seen = (element, box) => {
    let { left, top, right, bottom } = box;
    for (let up = element; up; up = up.parentElement) {
      const style = getComputedStyle(up);
      if (style.visibility === "hidden" || style.opacity === "0" || style.display === "none") return null;
      if (style.clipPath !== "none" && up.clientWidth <= 1) return null;
      if (style.overflow === "visible" || up instanceof SVGElement) continue;
      const frame = up.getBoundingClientRect();
      [left, top] = [Math.max(left, frame.left), Math.max(top, frame.top)];
      [right, bottom] = [Math.min(right, frame.right), Math.min(bottom, frame.bottom)];
    }
    [left, top, right, bottom] = [Math.max(left, 0), Math.max(top, 0), Math.min(right, innerWidth), Math.min(bottom, innerHeight)];
    return right - left > 1 && bottom - top > 1 ? { left, top, right, bottom } : null;
  };
  const texts = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const words = node.data.trim();
    const element = node.parentElement;
    if (!words || element.closest("script, style, noscript, option, [inert]")) continue;
    // A closed menu has boxes, too.
    if (!element.checkVisibility()) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    for (const box of range.getClientRects()) {
      const own = seen(element, box);
      // On top is what a pointer would meet: a menu may cover what lies below it.
      const at = own && document.elementFromPoint((own.left + own.right) / 2, (own.top + own.bottom) / 2);
      if (own && at && (element.contains(at) || at.contains(element))) texts.push({ words: words.slice(0, 40), element, own });
    }
    const style = getComputedStyle(element);
    const cuts = element.scrollWidth > element.clientWidth + 1 && ["hidden", "clip"].includes(style.overflowX);
    if (cuts && style.textOverflow !== "ellipsis" && seen(element, element.getBoundingClientRect())) {
      found.push(`cut: ${words.slice(0, 60)}`);
    }
  }
  // Lines of a text touch: only what is half a line deep in another is an overlap.
  for (const [i, a] of texts.entries()) {
    for (const b of texts.slice(i + 1)) {
      if (a.element.contains(b.element) || b.element.contains(a.element)) continue;
      // A toast is opaque, and is meant to lie over the header, or over a narrow window's timeline.
      const either = (selector) => a.element.closest(selector) !== b.element.closest(selector);
      if (either(".toast") && either(innerWidth < 1000 ? "header, .timeline" : "header")) continue;
      const w = Math.min(a.own.right, b.own.right) - Math.max(a.own.left, b.own.left);
      const h = Math.min(a.own.bottom, b.own.bottom) - Math.max(a.own.top, b.own.top);
      if (w > 2 && h > 6) found.push(`overlap: ${a.words} | ${b.words}`);
    }
  }
  return [...new Set(found)];
}
