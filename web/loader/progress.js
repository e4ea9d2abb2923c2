// @ts-check
// Shows how much of a visit's download has arrived.

export class DownloadProgress {
  /** @type {Map<string, number>} The size of each file that has arrived, by its URL. Modules are counted as they stream in. */
  #files = new Map();

  /** @param {number} workerScriptBytes The size of the worker's bindings, whose download a page can't observe. */
  constructor(workerScriptBytes) {
    this.workerScriptBytes = workerScriptBytes;

    // Scripts, styles and stills are requested before most modules. Only the browser knows how the server compressed them.
    const observer = new PerformanceObserver((list) => {
      for (const { name, encodedBodySize } of /** @type {PerformanceResourceTiming[]} */ (list.getEntries())) {
        if (!/\.(bin|wasm)$/.test(name)) this.#files.set(name, encodedBodySize);
      }
    });
    for (const type of ["navigation", "resource"]) observer.observe({ type, buffered: true });
  }

  /** @param {{ loaded: number, total: number }} modules The bytes of the modules that the visit needs. */
  show(modules) {
    const others = [...this.#files.values()].reduce((sum, bytes) => sum + bytes, this.workerScriptBytes);
    const loaded = modules.loaded + others;
    const total = modules.total + others;
    dispatchEvent(new CustomEvent("orrery-progress", { detail: { loaded, total } }));

    const output = document.querySelector("#still output");
    if (!output) return;

    // This runs for every chunk, so it changes as little as it can.
    const megabytes = (/** @type {number} */ bytes) => (bytes / 1e6).toFixed(1);
    const text = loaded < total ? `${megabytes(loaded)} of ${megabytes(total)} MB` : "Starting";
    if (output.textContent !== text) output.textContent = text;
    /** @type {HTMLElement | null} */ (document.querySelector("#still .api"))?.style.setProperty("--arrived", (loaded / total).toFixed(2));
  }
}
