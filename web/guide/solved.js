// @ts-check
// Remembers in this browser that the chapter's task was solved.

const KEY = `orrery:solved:${location.pathname.replace(/index\.html$/, "")}`;

/** Returns what the task says to a reader who solved it on another visit, in the page's language. */
export function solvedEarlierText() {
  if (document.documentElement.lang === "de") return "Du hast diese Aufgabe schon einmal gelöst. Die Abbildung beginnt von vorn, du kannst es also noch einmal versuchen.";
  return "You solved this task earlier. The figure has started over, so you can try it again.";
}

export function wasSolved() {
  try {
    return localStorage.getItem(KEY) !== null;
  } catch {
    return false;
  }
}

/** @param {boolean} isSolved */
export function rememberSolved(isSolved) {
  try {
    if (isSolved) localStorage.setItem(KEY, "1");
    else localStorage.removeItem(KEY);
  } catch {
    // Storage is blocked or full, so the result lasts as long as the page.
  }
}
