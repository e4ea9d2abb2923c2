// @ts-check
// Runs the simulator's worker in Node.js, on a virtual clock and with its own global scope.

import { buildSync } from "esbuild";

/** One instance of the worker. Nothing happens between calls, so the same calls always give the same messages. */
export class VirtualWorker {
  nowMs = 0;
  /** @type {Record<string, any>} The latest message of each kind. */
  latest = {};
  /** @type {object[]} Every update of a diagram so far. */
  viewFrames = [];
  /** @type {(message: any) => void} Called for each message, before a frame is acknowledged. */
  onMessage = () => {};
  /** While the page is busy, the worker's messages wait, and no frame is acknowledged. */
  isPageBusy = false;

  /** @type {any[]} The messages that haven't been handled yet. */
  #inbox = [];
  /** @type {{ tick: () => void, dueMs: number, isImmediate: boolean } | undefined} The worker ignores all but its latest timer. */
  #timer;
  /** @type {Record<string, any>} */
  #scope;

  /**
   * @param {string} script The result of {@link bundle}.
   * @param {object} globals What else the script needs in its scope.
   * @param {number} clockReadMs The time that passes whenever the worker reads the clock.
   */
  constructor(script, globals, clockReadMs = 0) {
    this.clockReadMs = clockReadMs;
    const wake = (/** @type {() => void} */ tick) => (this.#timer = { tick, dueMs: this.nowMs, isImmediate: true });
    this.#scope = {
      ...globals,
      performance: { now: () => (this.nowMs += this.clockReadMs) },
      setTimeout: (/** @type {() => void} */ tick, delayMs = 0) => {
        this.#timer = { tick, dueMs: this.nowMs + delayMs, isImmediate: false };
      },
      MessageChannel: class {
        port1 = { postMessage: (/** @type {unknown} */ data) => wake(() => this.port2.onmessage({ data })) };
        /** @type {any} */
        port2 = {};
      },
    };

    /** @type {Promise<void>} Resolves at the worker's first message. */
    this.started = new Promise((resolve) => {
      this.#scope.postMessage = (/** @type {unknown} */ message) => {
        this.#inbox.push(message);
        resolve();
      };
    });

    Object.assign(this.#scope, { self: this.#scope, globalThis: this.#scope });
    Object.setPrototypeOf(this.#scope, globalThis);

    /** What the script exports. */
    this.exports = new Function(...Object.keys(this.#scope), `${script}; return exported`)(...Object.values(this.#scope));
  }

  /** @param {object} command A `protocol::Command`. */
  send(command) {
    this.#scope.onmessage({ data: command });
    this.#handleMessages();
  }

  /**
   * Subscribes to a diagram, and returns which one that is.
   * @param {string} [view] By default, the diagram that the cluster opens with.
   * @returns {string}
   */
  show(view) {
    const initial = this.latest.Ready?.show;
    view ??= /** @type {string} */ (initial?.view ?? "Cluster");
    this.send({ Subscribe: [view === initial?.view ? initial : { view, grid_options: { colour: "Status", group: "Zone" } }] });
    return view;
  }

  /**
   * Lets the worker run. The time that it's busy, for example with opening a cluster, doesn't count.
   * @param {number} durationMs
   * @param {number} frameMs How long it sleeps whenever it has caught up.
   */
  run(durationMs, frameMs) {
    for (let sleptMs = 0; sleptMs < durationMs; ) {
      this.#takeTimer()?.tick();
      if (!this.#timer?.isImmediate) {
        sleptMs += frameMs;
        this.nowMs += frameMs;
      }
      this.#handleMessages();
    }
  }

  /**
   * Fires the worker's timers when they are due, until its clock reads `endMs`. The time that it's busy counts too.
   * @param {number} endMs
   */
  runUntil(endMs) {
    while (this.#timer && this.#timer.dueMs < endMs) {
      this.nowMs = Math.max(this.nowMs, this.#timer.dueMs);
      this.#takeTimer()?.tick();
      this.#handleMessages();
    }
  }

  #takeTimer() {
    const timer = this.#timer;
    this.#timer = undefined;
    return timer;
  }

  #handleMessages() {
    while (this.#inbox.length > 0 && !this.isPageBusy) {
      const message = this.#inbox.shift();
      if (message.Crashed || message.Refused) throw new Error(message.Crashed?.message ?? message.Refused.reason);

      Object.assign(this.latest, message);
      this.onMessage(message);
      if (message.Frame) {
        this.viewFrames.push(...message.Frame.views);
        this.send({ Ack: { seq: message.Frame.seq } });
      }
    }
  }
}

/**
 * Turns a JavaScript module into a script. An imported module would share the global scope, and never free its instance.
 * @param {string} path
 */
export function bundle(path) {
  const { outputFiles } = buildSync({ entryPoints: [path], bundle: true, globalName: "exported", write: false, logLevel: "error" });
  return outputFiles[0].text;
}
