// @ts-check
// The script of the guide's pages. It runs before the body is parsed, so the layout and the theme never change after the first paint.
import { Chapter } from "./chapter.js";
import { keepPosition } from "./position.js";
import { prefetchSceneModule } from "./prefetch.js";
import { trackProgress } from "./progress.js";
import { Story } from "./story.js";

const SITE = new URL("../", /** @type {HTMLScriptElement} */ (document.currentScript).src);
const ELEMENT_URL = new URL("embed/orrery.js", SITE).href;

/** Uses the theme that the reader has chosen in the playground, if any. */
function applySavedTheme() {
  try {
    const theme = localStorage.getItem("orrery:theme");
    if (theme) document.documentElement.dataset.theme = theme === "dark" ? "dark" : "light";
  } catch {
    // Storage is blocked, so the system's theme applies.
  }
}

/**
 * Scrolls an answer or a hint that the reader opens into view.
 * @param {MouseEvent} event
 */
function revealDetails({ target }) {
  const details = /** @type {Element} */ (target).closest("summary")?.closest("details");
  // It opens after this event.
  if (details?.open === false) requestAnimationFrame(() => details.scrollIntoView({ block: "nearest" }));
}

applySavedTheme();
addEventListener("click", revealDetails);
trackProgress();
document.documentElement.classList.add("scripted");

addEventListener("DOMContentLoaded", () => {
  keepPosition();
  // A link to a heading of the closing text shows only that text. See `path.css`.
  if (document.getElementById(location.hash.slice(1))?.matches(".outro > h2")) return;
  if (!document.querySelector(".has-cluster")) return;

  if (document.querySelector(".story")) new Story(ELEMENT_URL);
  else new Chapter(ELEMENT_URL);
  prefetchSceneModule(SITE);
});
