// @ts-check
// Turns the files of the page's and the worker's modules into compiled modules, each once, and counts their bytes.
import { fetchedOnce, here, inside, isFigure, retried } from "./downloads.js";
import { ModuleCache } from "./module-cache.js";
import { Unpacker } from "./unpacker.js";

/** @typedef {import("./visit.js").Manifest} Manifest */
/** @typedef {import("./visit.js").ModuleEntry} ModuleEntry */

/** The next downloads start while this much of the current ones is left, so that the connection is never idle. */
const OVERLAP_BYTES = 120_000;

/** Loads modules from Cache Storage or the network. It emits `progress` whenever bytes arrive. */
export class ModuleLoader extends EventTarget {
  /** @type {Map<ModuleEntry, ModuleEntry[]>} */
  #bases = new Map();
  /** @type {Map<ModuleEntry, Promise<WebAssembly.Module>>} */
  #loads = new Map();
  /** @type {Map<ModuleEntry, number>} */
  #arrived = new Map();
  /** @type {Promise<unknown>[]} */
  #cacheWrites = [];
  #loadsInProgress = 0;
  #cache;
  #unpacker;
  #live;

  /**
   * @param {Manifest[]} manifests
   * @param {() => Worker} newWorker
   * @param {Promise<unknown>} live Writes to the cache wait for this.
   */
  constructor(manifests, newWorker, live) {
    super();
    for (const { modules } of manifests) {
      for (const entry of modules) this.#bases.set(entry, entry.bases.map((index) => modules[index]));
    }

    const names = [...this.#bases.keys()].map(({ name }) => name);
    this.isCompressed = names[0].endsWith(".bin");
    this.#cache = this.isCompressed && !inside ? new ModuleCache(here("."), names) : undefined;
    this.#unpacker = new Unpacker(newWorker);
    this.#live = live;
    /** @type {Promise<string[]>} The names of the modules that need no download. */
    this.stored = this.#cache?.storedNames() ?? Promise.resolve(inside ? names : []);
  }

  /**
   * Resolves to a compiled module. If that fails, the next call tries again.
   * @param {ModuleEntry} entry
   * @param {unknown} [turn] A promise that a download waits for.
   */
  load(entry, turn) {
    let loading = this.#loads.get(entry);
    if (!loading) {
      this.#loadsInProgress++;
      loading = this.#compile(entry, turn).finally(() => this.#loadsInProgress--);
      loading.catch(() => this.#loads.delete(entry));
      this.#loads.set(entry, loading);
    }
    return loading;
  }

  /** @param {ModuleEntry[]} entries */
  progressOf(entries) {
    const progress = { loaded: 0, total: 0 };
    for (const entry of entries) {
      progress.loaded += Math.min(this.#arrived.get(entry) ?? 0, entry.bytes);
      progress.total += entry.bytes;
    }
    return progress;
  }

  /**
   * Resolves once these modules need little or nothing more from the network.
   * @param {ModuleEntry[]} entries
   * @param {number} [leftBytes] How much that may be.
   * @returns {Promise<void>}
   */
  nearlyArrived(entries, leftBytes = OVERLAP_BYTES) {
    return new Promise((resolve) => {
      const check = () => {
        const { loaded, total } = this.progressOf(entries);
        if (total - loaded > leftBytes) return;
        this.removeEventListener("progress", check);
        resolve();
      };
      this.addEventListener("progress", check);
      check();
    });
  }

  /** Frees the decoder's memory unless it's in use, and resolves when the loaded modules are stored. */
  finish() {
    if (this.#loadsInProgress === 0) this.#unpacker.stop();
    return Promise.all(this.#cacheWrites);
  }

  /**
   * @param {ModuleEntry} entry
   * @param {unknown} turn
   */
  async #compile(entry, turn) {
    const isStored = (await this.stored).includes(entry.name);
    const module = isStored && (await this.#cache?.load(entry.name, () => this.#count(entry, entry.bytes)));
    if (module) return module;

    if (this.isCompressed && !isFigure) this.#unpacker.start();
    await turn;
    return retried(() => (isFigure && this.#cache ? this.#compileForFigures(entry, this.#cache) : this.#compileFromNetwork(entry)));
  }

  /** @param {ModuleEntry} entry */
  async #compileFromNetwork(entry) {
    if (!this.isCompressed) return WebAssembly.compile(await new Response(await this.#download(entry)).arrayBuffer());

    const wasm = await this.#unpack(entry, this.#download(entry));
    const module = await WebAssembly.compile(wasm);
    this.#cacheWrites.push(this.#live.then(() => this.#store(entry, wasm)));
    return module;
  }

  /**
   * An article's figures can start together. The first one decompresses a module, and the others find it in the cache.
   * @param {ModuleEntry} entry
   * @param {ModuleCache} cache
   */
  async #compileForFigures(entry, cache) {
    // The browser shares the download, so no lock has to wait for the network.
    const file = await new Response(await this.#download(entry)).arrayBuffer();
    const unlock = await cache.lock(entry.name);
    try {
      const stored = await cache.load(entry.name);
      if (stored) return stored;

      const wasm = await this.#unpack(entry, Promise.resolve(/** @type {ReadableStream} */ (new Response(file).body)));
      const [module] = await Promise.all([WebAssembly.compile(wasm), this.#store(entry, wasm)]);
      return module;
    } finally {
      unlock();
    }
  }

  /**
   * @param {ModuleEntry} entry
   * @param {Promise<ReadableStream<Uint8Array>>} body
   */
  #unpack(entry, body) {
    const bases = (this.#bases.get(entry) ?? []).map(({ name }) => here(name).href);
    return this.#unpacker.unpack(body, { url: here(entry.name).href, bases });
  }

  /**
   * Stores a module, unless the server sent it decompressed.
   * @param {ModuleEntry} entry
   * @param {Uint8Array<ArrayBuffer>} wasm
   */
  async #store(entry, wasm) {
    if (wasm.length !== this.#arrived.get(entry)) await this.#cache?.store(entry.name, wasm);
  }

  /**
   * Resolves to the stream of a module's file. It ends only after its dictionary is ready, which the decoder would
   * otherwise download a second time.
   * @param {ModuleEntry} entry
   * @returns {Promise<ReadableStream<Uint8Array>>}
   */
  async #download(entry) {
    const body = /** @type {ReadableStream} */ ((await fetchedOnce(entry.name)).body);
    const bases = (this.#bases.get(entry) ?? []).filter((base) => base !== entry);
    let bytes = 0;

    return body.pipeThrough(new TransformStream({
      transform: (chunk, out) => {
        bytes += chunk.length;
        this.#count(entry, bytes);
        out.enqueue(chunk);
      },
      flush: async () => void (await Promise.all(bases.map((base) => this.load(base)))),
    }));
  }

  /**
   * @param {ModuleEntry} entry
   * @param {number} bytes
   */
  #count(entry, bytes) {
    this.#arrived.set(entry, bytes);
    this.dispatchEvent(new Event("progress"));
  }
}
