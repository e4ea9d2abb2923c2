// @ts-check
// Remembers in this browser that the chapter's task was solved.

const KEY = `orrery:solved:${location.pathname.replace(/index\.html$/, "")}`;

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
