// @ts-check
// Returns the reader to where they left a page, if they come back by a link and have opened no other page of the guide since.

const KEY = "orrery:guide-position";
const PAGE = location.pathname.replace(/index\.html$/, "");

/** Restores the scroll position, and saves it when the reader leaves. Call it once the body is parsed. */
export function keepPosition() {
  addEventListener("pagehide", savePosition);

  // The browser itself scrolls to an anchor, and restores the position after Back or a reload.
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  if (location.hash || visit?.type !== "navigate") return;

  try {
    const { page, top } = JSON.parse(sessionStorage.getItem(KEY) ?? "{}");
    if (page === PAGE) scrollTo({ top });
  } catch {
    // Storage is blocked, so the page opens at its top.
  }
}

function savePosition() {
  try {
    sessionStorage.setItem(KEY, JSON.stringify({ page: PAGE, top: scrollY }));
  } catch {
    // Storage is blocked or full.
  }
}
