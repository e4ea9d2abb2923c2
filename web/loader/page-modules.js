// @ts-check
// Links the page's later modules into its first. `web/src/platform/deferred.rs` asks for them by index.
import { retried } from "./downloads.js";

/** The modules of the running page. */
export class PageModules {
  /** The exports of the linked modules. */
  #exports = {};
  #linked = new Set([0]);
  /** @type {Set<number>} */
  #requested = new Set();

  /**
   * @param {import("./visit.js").Manifest} manifest
   * @param {import("./modules.js").ModuleLoader} loader
   * @param {(error: Error) => never} onFailure Reports a failed download, and throws its error.
   */
  constructor({ modules }, loader, onFailure) {
    this.entries = modules;
    this.loader = loader;
    this.onFailure = onFailure;
    /** @type {(first: WebAssembly.Instance) => void} Takes the instance of the first module. */
    this.start = () => {};
    /** @type {Promise<unknown>} Modules are linked one after another. */
    this.linking = new Promise((resolve) => (this.start = (first) => resolve(Object.assign(this.#exports, first.exports))));
  }

  /**
   * Returns whether a module is linked, or else all that were requested. An unsplit page has everything.
   * @param {number} [index]
   */
  has(index) {
    const indexes = index === undefined ? [...this.#requested] : [index];
    return this.entries.length === 1 || indexes.every((index) => this.#linked.has(index));
  }

  /**
   * Loads a module that the page has found missing, once `turn` resolves.
   * @param {number} index
   * @param {Promise<unknown>} turn
   */
  request(index, turn) {
    if (this.#requested.has(index)) return;
    this.#requested.add(index);
    turn.then(() => this.load([index])).catch((error) => error.isGone || reportError(error));
  }

  /**
   * Links modules with those that they need, and then tells the page. A failed download is repeated until it succeeds.
   * @param {number[]} indexes
   * @param {unknown} [turn] A promise that downloads wait for.
   */
  async load(indexes, turn) {
    const needed = new Set(indexes.flatMap((index) => [...(this.entries[index].needs ?? []), index]));
    const missing = [...needed].filter((index) => !this.#linked.has(index));
    if (missing.length === 0) return;

    // The round trips of the small modules pass while the large ones arrive.
    const entries = missing.map((index) => this.entries[index]).sort((a, b) => b.bytes - a.bytes);
    await retried(() => Promise.all(entries.map((entry) => this.loader.load(entry, turn))).catch(this.onFailure), Infinity);

    this.linking = this.linking.then(async () => {
      for (const index of missing) {
        if (this.#linked.has(index)) continue;
        const module = await this.loader.load(this.entries[index]);
        Object.assign(this.#exports, (await WebAssembly.instantiate(module, { first: this.#exports })).exports);
      }

      // Messages that wait for these modules must be read before any new one.
      for (const index of missing) this.#linked.add(index);
      dispatchEvent(new Event("orrery-complete"));
    });
    await this.linking;
  }
}
