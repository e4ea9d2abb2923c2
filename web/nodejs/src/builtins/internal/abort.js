// @ts-check
// AbortController and AbortSignal. The abort-controller package predates `reason`, `timeout` and `any`.

import { Event, EventTarget, setErrorHandler } from "npm:event-target-shim";
import { nextTick } from "../../core/index.js";

setErrorHandler((/** @type {unknown} */ error) =>
  nextTick(() => {
    throw error;
  }),
);

class AbortSignal extends EventTarget {
  aborted = false;
  /** @type {unknown} */
  reason = undefined;
  /** @type {Function | null} */
  onabort = null;

  /** @param {unknown} [reason] */
  static abort(reason) {
    const signal = new AbortSignal();
    abort(signal, reason);
    return signal;
  }

  /** @param {number} delay */
  static timeout(delay) {
    const signal = new AbortSignal();
    setTimeout(
      () => abort(signal, new DOMException("The operation was aborted due to timeout", "TimeoutError")),
      delay,
    ).unref();
    return signal;
  }

  /** @param {AbortSignal[]} sources */
  static any(sources) {
    const signal = new AbortSignal();
    for (const source of sources) {
      if (source.aborted) abort(signal, source.reason);
      else source.addEventListener("abort", () => abort(signal, source.reason));
    }
    return signal;
  }

  throwIfAborted() {
    if (this.aborted) throw this.reason;
  }
}

/**
 * @param {AbortSignal} signal
 * @param {unknown} reason
 */
function abort(signal, reason = new DOMException("This operation was aborted", "AbortError")) {
  if (signal.aborted) return;
  signal.aborted = true;
  signal.reason = reason;

  const event = new Event("abort");
  signal.onabort?.(event);
  signal.dispatchEvent(event);
}

class AbortController {
  signal = new AbortSignal();

  /** @param {unknown} [reason] */
  abort(reason) {
    abort(this.signal, reason);
  }
}

export default { AbortController, AbortSignal, Event, EventTarget };
