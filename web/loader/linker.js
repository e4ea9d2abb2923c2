// @ts-check
// Links the worker's later modules to its shared one, in any order. A call to a missing module loads only that module.
import { installStubs } from "./stubs.js";

/** The position of the module that restores the default cluster's memory. */
const SNAPSHOT_MODULE = 1;

/** @typedef {{ url: string, module?: WebAssembly.Module }} WorkerModule */

/** The modules of one split worker. */
export class Linker {
  /** @type {Set<string>} The URLs of the modules that aren't linked yet. */
  #missing;
  #exports;

  /**
   * Links the modules that have arrived. The instance must not have run yet.
   * @param {WebAssembly.Module} shared
   * @param {WebAssembly.Instance} instance The instance of `shared`.
   * @param {WorkerModule[]} modules Every module of the manifest, in its order.
   * @param {(url: string) => WebAssembly.Module} fetchModule Blocks until a module has arrived.
   */
  constructor(shared, instance, modules, fetchModule) {
    const section = (/** @type {string} */ name) => new TextDecoder().decode(WebAssembly.Module.customSections(shared, name)[0]);
    this.#exports = instance.exports;
    this.#missing = new Set(modules.slice(1).map(({ url }) => url));

    installStubs(JSON.parse(section("stubs")), /** @type {WebAssembly.Table} */ (instance.exports.table), (index) => {
      const { url } = modules[index];
      this.link({ url, module: fetchModule(url) });
    });
    for (const module of modules) this.link(module);

    // From now on, the snapshot would overwrite a running cluster.
    const lacksSnapshot = this.#missing.delete(modules[SNAPSHOT_MODULE].url);
    /** The data files that the simulator must read at its start. The snapshot has them already. */
    this.texts = lacksSnapshot ? section("texts") : undefined;
  }

  /**
   * Links a module, unless it's linked already. Its functions replace their stubs.
   * @param {WorkerModule} file
   */
  link({ url, module }) {
    if (module && this.#missing.delete(url)) new WebAssembly.Instance(module, { first: this.#exports });
  }
}
