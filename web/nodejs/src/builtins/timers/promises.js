// @ts-check
// The `timers/promises` module.

import { abortError } from "../../core/index.js";

/** @typedef {{signal?: AbortSignal, ref?: boolean}} Options */

/**
 * @param {number} [delay]
 * @param {unknown} [value]
 * @param {Options} [options]
 */
function sleep(delay, value, { signal, ref = true } = {}) {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) throw abortError(signal);

    const timer = setTimeout(() => {
      signal?.removeEventListener("abort", abort);
      resolve(value);
    }, delay);
    if (!ref) timer.unref();

    function abort() {
      clearTimeout(timer);
      reject(signal && abortError(signal));
    }
    signal?.addEventListener("abort", abort);
  });
}

/** @param {unknown} [value] */
const immediate = (value) => new Promise((resolve) => setImmediate(resolve, value));

/**
 * @param {number} delay
 * @param {unknown} [value]
 * @param {Options} [options]
 */
async function* interval(delay = 1, value, options) {
  for (let dueAt = Date.now() + delay; ; dueAt += delay) yield await sleep(dueAt - Date.now(), value, options);
}

/**
 * @param {number} delay
 * @param {Options} [options]
 */
const wait = (delay, options) => sleep(delay, undefined, options);

export default {
  setTimeout: sleep,
  setImmediate: immediate,
  setInterval: interval,
  scheduler: { wait, yield: immediate },
};
