// @ts-check
// Keeps decompressed wasm modules in Cache Storage, so that later visits and other figures don't decompress them again.
// Storage can be missing, blocked or full. Each of those counts as a cache miss.

/** How long a frame waits for another one, which the browser may have frozen. */
const LOCK_WAIT_MS = 10_000;

/** The decompressed modules of one site. Their names have a content hash, so no entry gets stale. */
export class ModuleCache {
  /** @type {Promise<void> | undefined} */
  #cleanup;

  /**
   * @param {URL} site The directory that the page is served from.
   * @param {string[]} names The file names of this build's modules.
   */
  constructor(site, names) {
    this.site = site;
    this.names = names;
    this.cacheName = `orrery-modules ${site}`;
  }

  /**
   * Returns a module's key. It differs from the file's URL, because the service worker searches every cache for that.
   * @param {string} name
   */
  key(name) {
    return `${this.site}${name}.wasm`;
  }

  /** Resolves to the names of this build's modules that are stored. */
  async storedNames() {
    try {
      const requests = (await caches.has(this.cacheName)) ? await (await caches.open(this.cacheName)).keys() : [];
      const keys = new Set(requests.map(({ url }) => url));
      return this.names.filter((name) => keys.has(this.key(name)));
    } catch {
      return [];
    }
  }

  /**
   * Compiles a stored module. Resolves to `undefined` if it's missing or invalid.
   * @param {string} name
   * @param {() => void} [onFound] Called before compilation starts.
   */
  async load(name, onFound) {
    try {
      const response = await caches.match(this.key(name), { cacheName: this.cacheName });
      if (!response) return undefined;

      onFound?.();
      return await WebAssembly.compileStreaming(response);
    } catch {
      return undefined;
    }
  }

  /**
   * Stores a module, and deletes those of other builds. Never rejects.
   * @param {string} name
   * @param {BufferSource} wasm
   */
  async store(name, wasm) {
    try {
      const cache = await caches.open(this.cacheName);
      await (this.#cleanup ??= this.#deleteOtherBuilds(cache));
      await cache.put(this.key(name), new Response(wasm, { headers: { "Content-Type": "application/wasm" } }));
    } catch {
      // The next visit decompresses the module again.
    }
  }

  /** @param {Cache} cache */
  async #deleteOtherBuilds(cache) {
    const currentKeys = this.names.map((name) => this.key(name));
    for (const request of await cache.keys()) {
      if (!currentKeys.includes(request.url)) await cache.delete(request);
    }
  }

  /**
   * Waits until no other frame holds a module's lock, and resolves to the function that releases it. If locks are
   * unavailable or the wait times out, the caller continues without one.
   * @param {string} name
   * @returns {Promise<(value?: unknown) => void>}
   */
  lock(name) {
    return new Promise((resolve, reject) => {
      const hold = () => new Promise((release) => resolve(release));
      navigator.locks.request(this.key(name), { signal: AbortSignal.timeout(LOCK_WAIT_MS) }, hold).catch(reject);
    }).catch(() => () => {});
  }
}
