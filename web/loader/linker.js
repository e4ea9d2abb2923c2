// @ts-check
// Links the worker's later modules to its shared one, in any order. A call to a missing module loads only that module.
import { installStubs } from "./stubs.js";

/** The position of the module that restores the default cluster's memory. */
const SNAPSHOT_MODULE = 1;

/** @typedef {{ url: string, module?: WebAssembly.Module }} WorkerModule */

/** The modules of one split worker. Each is linked at its first call, because linking takes milliseconds in older engines. */
export class Linker {
  /** @type {Map<string, WebAssembly.Module>} The modules that have arrived, by URL. */
  #arrived = new Map();

  /**
   * Installs the stubs, and restores the snapshot if it has arrived. The instance must not have run yet.
   * @param {WebAssembly.Module} shared
   * @param {WebAssembly.Instance} instance The instance of `shared`.
   * @param {WorkerModule[]} modules Every module of the manifest, in its order.
   * @param {(url: string) => WebAssembly.Module} fetchModule Blocks until a module has arrived.
   */
  constructor(shared, instance, modules, fetchModule) {
    const section = (/** @type {string} */ name) => new TextDecoder().decode(WebAssembly.Module.customSections(shared, name)[0]);
    const link = (/** @type {WebAssembly.Module} */ module) => new WebAssembly.Instance(module, { first: instance.exports });
    for (const module of modules) this.add(module);

    // A module's functions replace their stubs.
    installStubs(JSON.parse(section("stubs")), /** @type {WebAssembly.Table} */ (instance.exports.table), (index) => {
      const { url } = modules[index];
      link(this.#arrived.get(url) ?? fetchModule(url));
    });

    const snapshot = modules[SNAPSHOT_MODULE].module;
    if (snapshot) link(snapshot);
    /** The data files that the simulator must read at its start. The snapshot has them already. */
    this.texts = snapshot ? undefined : section("texts");
  }

  /**
   * Takes a module that the page has downloaded.
   * @param {WorkerModule} file
   */
  add({ url, module }) {
    if (module) this.#arrived.set(url, module);
  }
}
