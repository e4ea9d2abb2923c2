// @ts-check
// Fits the placeholder of index.html to what will open: the address, the saved run and the user's settings.
import { isFigure } from "./downloads.js";
import { EarlyPrompt } from "./early-prompt.js";

/** The fragments that open another cluster in the playground: the user's own, a scene's, or a share link. */
const PLAYGROUND_RUN = /^#(own\/|cluster\/|\d)/;

/**
 * Reads a setting, like `web/src/platform/storage.rs`.
 * @param {string} name
 */
export function setting(name) {
  try {
    return localStorage.getItem(`orrery:${name}`) ?? localStorage.getItem(name);
  } catch {
    return null;
  }
}

/** Applies the user's theme, like `web/src/platform/theme.rs`, unless a figure's article has chosen one. */
export function applyTheme() {
  const preferred = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  document.documentElement.dataset.theme ??= setting("theme") ?? preferred;
}

export class Placeholder {
  host = /** @type {HTMLElement} */ (document.getElementById("still"));
  /** @type {EarlyPrompt | undefined} */
  prompt;

  /** @param {Promise<boolean>} hasSavedRun Whether an address without a fragment opens a saved run. */
  constructor(hasSavedRun) {
    if (!isFigure) applyTheme();
    const { hash } = location;
    if (isFigure || (hash && !PLAYGROUND_RUN.test(hash))) {
      this.showEmptyFrame();
      return;
    }

    const width = Number.parseInt(setting("tools-width") ?? "");
    if (width > 0) this.host.style.setProperty("--tools-width", `${width}px`);

    // The welcome and the picture describe the default cluster.
    if (hash) this.host.classList.add("for-run");
    hasSavedRun.then((isSaved) => isSaved && this.host.classList.add("for-run"));
    this.prompt = new EarlyPrompt(this.host);
  }

  /** Leaves only the download's progress, for a screen other than the playground. */
  showEmptyFrame() {
    this.host.classList.add("empty");
    this.host.querySelector("main")?.replaceChildren(.../** @type {NodeListOf<Element>} */ (this.host.querySelectorAll(".arrival")));
    this.host.querySelector(".still-tools")?.remove();

    const kind = /^#(scene|lesson)\//.exec(location.hash)?.[1];
    if (!kind) return;
    this.host.classList.add(`for-${kind}`);
    this.host.querySelector("strong")?.replaceChildren(`Loading the ${kind}…`);
  }

  /** Gives way to the live page. */
  remove() {
    this.prompt?.handOver();
    this.prompt = undefined;
    this.host.remove();
  }
}
