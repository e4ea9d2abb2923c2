// @ts-check
// Decompresses modules as they download. They share one worker, because a new one would optimize the decoder again.

/** The page's end of the decompression in `worker.js`. */
export class Unpacker {
  /** @type {{ worker: Worker, failure: Promise<never> } | undefined} */
  #running;
  #filesStarted = 0;

  /** @param {() => Worker} newWorker */
  constructor(newWorker) {
    this.newWorker = newWorker;
  }

  /** Starts the worker, unless it's running. */
  start() {
    if (this.#running) return this.#running;

    const worker = this.newWorker();
    /** @type {Promise<never>} */
    const failure = new Promise((_, reject) => {
      worker.onerror = (event) => {
        event.preventDefault();
        reject(new Error(event.message ?? "the worker's script did not arrive"));
      };
    });
    failure.catch(() => this.stop());
    this.#running = { worker, failure };
    return this.#running;
  }

  /** Frees the worker. */
  stop() {
    this.#running?.worker.terminate();
    this.#running = undefined;
  }

  /**
   * Resolves to the module in a file. Rejects if the download breaks off, or if a file in progress is damaged.
   * @param {Promise<ReadableStream<Uint8Array>>} body
   * @param {import("./module-decoder.js").ModuleFile} source
   * @returns {Promise<Uint8Array<ArrayBuffer>>}
   */
  async unpack(body, source) {
    const { worker, failure } = this.start();
    const file = this.#filesStarted++;
    const send = (/** @type {Uint8Array | null} */ chunk) => worker.postMessage({ loader: { file, source, chunk } });
    const result = new Promise((resolve) => worker.addEventListener("message", ({ data }) => data.file === file && resolve(data.wasm)));

    await (await body).pipeTo(new WritableStream({ write: send, close: () => send(null) }));
    return Promise.race([result, failure]);
  }
}
