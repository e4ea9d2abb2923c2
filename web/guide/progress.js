// @ts-check
// The learner's progress on the path, which the guide shares with the Learn page. See `web/src/activities/learn/progress.rs`.

/** The record: the keys of the completed chapters, lessons and incidents, separated by spaces. */
const RECORD = "orrery:lessons";
/** Where the first releases kept it. */
const EARLIER_RECORD = "lessons";

/** @param {string} key */
function load(key) {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

/**
 * @param {string} key
 * @param {string | null} value `null` removes the entry.
 */
function store(key, value) {
  try {
    if (value === null) localStorage.removeItem(key);
    else localStorage.setItem(key, value);
  } catch {
    // Storage is blocked or full, so the progress lasts as long as the page.
  }
}

function completedKeys() {
  const record = load(RECORD) ?? load(EARLIER_RECORD) ?? "";
  return new Set(record.split(/\s+/).filter(Boolean));
}

/** @param {string} path A chapter's path. */
function solvedKey(path) {
  return `orrery:solved:${path.replace(/index\.html$/, "")}`;
}

/** Returns whether a chapter's task was solved. Such a chapter is completed, even if an earlier release didn't record that. */
export function wasSolved(path = location.pathname) {
  return load(solvedKey(path)) !== null;
}

/**
 * Remembers whether this chapter's task is solved.
 * @param {boolean} isSolved
 */
export function rememberSolved(isSolved) {
  if (isSolved || wasSolved()) markRead();
  store(solvedKey(location.pathname), isSolved ? "1" : null);
}

/** Records this page's chapter as completed. Does nothing on a page that isn't on the path. */
export function markRead() {
  const key = document.querySelector("[data-chapter]")?.getAttribute("data-chapter");
  if (!key) return;

  store(RECORD, [...completedKeys().add(key)].join(" "));
  showProgress();
}

/** Marks the links to what is completed, and points the cover's button at the first thing that isn't. */
function showProgress() {
  const completed = completedKeys();
  const links = [.../** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll("a[data-stop]"))];
  for (const link of links) link.classList.toggle("is-done", completed.has(link.dataset.stop ?? "") || wasSolved(link.pathname));

  const call = /** @type {HTMLAnchorElement | null} */ (document.querySelector("a[data-continue]"));
  const next = links.find((link) => !link.classList.contains("is-done"));
  if (!call || !next || next === links[0]) return;
  call.href = next.href;
  call.textContent = call.dataset.continue ?? "";
}

/** Keeps the page's marks up to date, and completes a chapter when the reader follows its Next link. */
export function trackProgress() {
  // Unlike DOMContentLoaded, `pageshow` also fires when Back restores the page from the browser's cache.
  for (const name of ["DOMContentLoaded", "pageshow", "storage"]) addEventListener(name, showProgress);

  // A middle click opens the link in another tab.
  for (const name of ["click", "auxclick"]) {
    addEventListener(name, ({ target }) => target instanceof Element && target.closest("a[rel=next]") && markRead());
  }
}
