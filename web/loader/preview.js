// @ts-check
// Shows a scene's still or a lesson's text in the placeholder of index.html, until the live page has drawn the same.
//
// A preview has the live page's IDs and classes. It's in a closed shadow tree, so that no selector finds it in the live page's place.
import { LessonPreview, parseLessonAddress } from "./lesson-preview.js";
import { applyTheme, setting } from "./placeholder.js";
import { pressHandle } from "./queued-tap.js";
import { ScenePreview, parseSceneAddress } from "./scene-preview.js";

/**
 * @typedef {object} PreviewOptions
 * @property {{ hash: string, scenes: string[], lessons?: string[] } | null} [stills] Describes the files in `stills/`, if there are any.
 * @property {Promise<unknown>} ready Resolves when the page's styles apply.
 * @property {Promise<unknown>} runs Resolves when the saved runs have been read.
 */

/** How long other downloads wait for the preview's files. */
const HEAD_START_MS_MAX = 2_000;
/** How long a still takes to fade into a live diagram with another layout. */
const FADE_MS = 250;
/** The query parameters with which the page opens something else than its fragment's usual screen. A deck may be at any stage by then. */
const OTHER_SCREENS = ["bare", "bench", "deck"];

/**
 * Adds a style sheet, and resolves when it applies.
 * @param {ParentNode} parent
 * @param {string} href
 */
function addStyleSheet(parent, href) {
  return new Promise((onload, onerror) => parent.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href, onload, onerror })));
}

export class Preview {
  host = /** @type {HTMLElement} */ (document.getElementById("still"));
  root = Object.assign(document.createElement("div"), { className: "preview" });
  query = new URLSearchParams(location.search);
  isEmbedded = this.query.has("embed");
  closing = new AbortController();
  /** @type {ScenePreview | LessonPreview | undefined} What is on screen. */
  content;
  hasPageStarted = false;

  /** @param {PreviewOptions} options */
  constructor(options) {
    this.options = options;
    Object.assign(globalThis, { orreryPressHandle: pressHandle });
    addEventListener("hashchange", () => this.close(), { signal: this.closing.signal });

    // Without its preview, the page still opens.
    const shown = this.show().catch(() => {});
    /** Resolves when other downloads can no longer delay the preview. */
    this.received = Promise.race([shown, new Promise((resolve) => setTimeout(resolve, HEAD_START_MS_MAX))]);
  }

  /** Whether a preview is on screen. It then removes the placeholder itself. */
  get isShown() {
    return Boolean(this.content);
  }

  get showsScene() {
    return this.content instanceof ScenePreview;
  }

  get hasQueuedTap() {
    return this.content instanceof ScenePreview && Boolean(this.content.taps.tap);
  }

  /**
   * Gives way to the live page once that shows the same, or has an error to show.
   * @param {Worker} worker
   */
  watch(worker) {
    this.hasPageStarted = true;
    // A preview that came now could turn the scene back.
    if (!this.content) return this.close();

    const { signal } = this.closing;
    worker.addEventListener("error", () => this.close(), { signal });
    worker.addEventListener("message", ({ data }) => (data.Refused || data.Crashed) && this.close(), { signal });

    let wasLive = false;
    const check = () => {
      if (!this.content) return;

      // The live diagram needs one more frame to measure its canvas and to be aligned.
      const isLive = this.content.isLive();
      if (isLive && !wasLive) this.content.align();
      if (isLive && wasLive) {
        if (this.content instanceof ScenePreview) this.content.handOver();
        this.close();
      }
      wasLive = isLive;
      requestAnimationFrame(check);
    };
    requestAnimationFrame(check);
  }

  async show() {
    // With a service worker, the page opens from its cache, which has no stills.
    if (!this.options.stills || navigator.serviceWorker?.controller || OTHER_SCREENS.some((name) => this.query.has(name))) return;
    if (!this.isEmbedded && setting("language")) return;
    const loading = this.loadScene() ?? this.loadLesson();
    if (!loading) return;

    // The page clears its body when it starts, and a later move would load the style sheets again.
    document.documentElement.append(this.host);
    const shadow = this.host.attachShadow({ mode: "closed" });
    const placeholder = shadow.appendChild(document.createElement("slot"));
    const [content] = await Promise.all([loading, this.addStyles(shadow)]);
    if (!content || this.closing.signal.aborted) return;

    applyTheme();

    const progress = /** @type {HTMLElement} */ (this.host.querySelector(".arrival"));
    progress.slot = "progress";
    progress.querySelector("strong")?.replaceChildren("Loading the cluster…");
    this.host.append(progress);
    this.host.className = "has-preview";
    placeholder.replaceWith(this.root);
    this.content = content;
    if (content instanceof ScenePreview) content.open();
  }

  /** @param {ShadowRoot} shadow */
  async addStyles(shadow) {
    const addPageStyles = async () => {
      await this.options.ready;
      await Promise.all([...document.styleSheets].map(({ href }) => href && addStyleSheet(shadow, href)));
    };
    await Promise.all([addStyleSheet(shadow, `stills/style.${this.options.stills?.hash}.css`), addPageStyles()]);
  }

  /** @param {string} name */
  async fetchFile(name) {
    return (await fetch(`stills/${name}.${this.options.stills?.hash}.json`)).json();
  }

  loadScene() {
    const names = this.options.stills?.scenes ?? [];
    const address = parseSceneAddress(location.hash, names);
    // With `show`, the scene opens in another diagram.
    if (!address || this.query.get("show")) return undefined;

    const layout = innerWidth < Math.max(560, innerHeight) ? "narrow" : "wide";
    const load = (/** @type {number} */ scene) => this.fetchFile(`${names[scene]}.${layout}`);
    const options = { isEmbedded: this.isEmbedded, names, load, signal: this.closing.signal };
    return load(address.scene).then((stills) => new ScenePreview(this.root, stills, address, options));
  }

  loadLesson() {
    const address = parseLessonAddress(location.hash);
    // Without `lesson`, a figure shows only the lesson's cluster.
    if (!address || !this.options.stills?.lessons?.includes(address.name) || (this.isEmbedded && !this.query.has("lesson"))) return undefined;

    return Promise.all([this.fetchFile(`lesson-${address.name}`), this.options.runs]).then(([lesson]) => {
      // A saved run may be at any step.
      if (Reflect.get(globalThis, "orreryRuns")?.find(location.hash) || !lesson.steps[address.step]) return undefined;
      return new LessonPreview(this.root, lesson, address.step);
    });
  }

  /** Removes the preview. Until the page has started, the download's progress stays. */
  close() {
    this.closing.abort();
    if (!this.content) return;

    const fades = this.showsScene && !document.querySelector(".stage.has-pane");
    this.content = undefined;
    if (!this.hasPageStarted) return this.root.replaceChildren(...this.root.querySelectorAll("slot"));
    if (!fades) return this.host.remove();

    this.host.inert = true;
    this.host.animate({ opacity: 0 }, FADE_MS).onfinish = () => this.host.remove();
  }
}
