// @ts-check
// The `events` package, with the helpers that Node.js added later.

import EventEmitter from "npm:events";
import { abortError, builtin } from "../core/index.js";

const { once } = EventEmitter;

/**
 * @param {any} emitter
 * @param {string} name
 * @param {{signal?: AbortSignal}} [options]
 */
EventEmitter.once = (emitter, name, { signal } = {}) => {
  if (!signal) return once(emitter, name);
  return new Promise((resolve, reject) => {
    if (signal.aborted) throw abortError(signal);
    signal.addEventListener("abort", () => reject(abortError(signal)));
    once(emitter, name).then(resolve, reject);
  });
};

/**
 * @param {any} emitter
 * @param {string} name
 * @param {{signal?: AbortSignal, close?: string[]}} [options]
 */
EventEmitter.on = (emitter, name, { signal, close = [] } = {}) => {
  const queue = new (builtin("stream").Readable)({ objectMode: true, signal, read() {} });
  /**
   * @param {string} event
   * @param {(...args: unknown[]) => void} listener
   */
  function subscribe(event, listener) {
    emitter.on(event, listener);
    queue.once("close", () => emitter.off(event, listener));
  }

  subscribe(name, (...args) => queue.push(args));
  if (name !== "error") subscribe("error", (error) => queue.destroy(error));
  for (const event of close) subscribe(event, () => queue.push(null));
  return queue[Symbol.asyncIterator]();
};

/**
 * @param {number} count
 * @param {any[]} emitters
 */
EventEmitter.setMaxListeners = (count, ...emitters) => {
  if (emitters.length === 0) EventEmitter.defaultMaxListeners = count;
  for (const emitter of emitters) emitter.setMaxListeners?.(count);
};

/**
 * @param {AbortSignal} signal
 * @param {() => void} listener
 */
EventEmitter.addAbortListener = (signal, listener) => {
  if (signal.aborted) queueMicrotask(listener);
  else signal.addEventListener("abort", listener, { once: true });
  return { [Symbol.dispose]: () => signal.removeEventListener("abort", listener) };
};

export default EventEmitter;
