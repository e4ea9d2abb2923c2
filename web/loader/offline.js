// @ts-check
// Decides whether a visit downloads the whole page for offline use. A room of students who scan a scene must not.

/** The controls that lecturers use: the overview, the audience's QR code and full screen. */
const LECTURER_CONTROLS = "#overview, .audience, #full-screen";

/** Watches for a sign that the visitor uses more than a scene. */
export class OfflineDemand {
  /** @type {(value?: unknown) => void} */
  #set = () => {};
  #isTouchDevice = matchMedia("(pointer: coarse)").matches;
  /** @type {number | undefined} */
  #firstScene;
  /** Resolves at the first such sign. */
  wanted = new Promise((resolve) => (this.#set = resolve));
  /** @type {(value?: unknown) => void} Call this once the worker has all of its modules, so that preloading can't block it. */
  allowPreloading = () => {};
  #preloadingAllowed = new Promise((resolve) => (this.allowPreloading = resolve));

  constructor() {
    // An existing copy is kept up to date.
    if (navigator.serviceWorker?.controller) this.#set();
    addEventListener("orrery-open-notes", this.#set);
    if (this.#isTouchDevice) return;

    addEventListener("fullscreenchange", this.#set);
    addEventListener("click", ({ target }) => target instanceof Element && target.closest(LECTURER_CONTROLS) && this.#set(), true);
  }

  /** @param {Worker} worker The worker of the cluster on screen. */
  watch(worker) {
    worker.addEventListener("message", ({ data }) => {
      if (!data.Ready) return;
      const scene = data.Ready.scene?.scene;
      this.#firstScene ??= scene;
      if (scene !== undefined) this.#preloadingAllowed.then(() => worker.postMessage({ Scene: "Preload" }));

      // A lecturer with a clicker does nothing but go on to the next scene.
      if (scene === undefined || (scene !== this.#firstScene && !this.#isTouchDevice)) this.#set();
    });
  }
}
