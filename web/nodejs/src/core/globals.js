// @ts-check
// The globals that Node.js adds to the language. Most of them load at their first use.

import { builtin, defineLazy } from "./bundles.js";
import { invalidType } from "./errors.js";
import { addPlaceholders } from "./limits.js";
import { guarded } from "./loop.js";
import { random } from "./random.js";
import { timers } from "./timers.js";

const LAZY_GLOBALS = {
  buffer: ["Buffer"],
  perf_hooks: ["performance"],
  "internal/abort": ["AbortController", "AbortSignal", "Event", "EventTarget"],
  "internal/clone": ["structuredClone"],
  "internal/fetch": ["fetch", "Headers", "Request", "Response"],
  "internal/url": ["URL", "URLSearchParams"],
  "stream/web": ["ReadableStream", "WritableStream", "TransformStream", "TextDecoderStream"],
  util: ["TextDecoder", "TextEncoder"],
};

const UNSUPPORTED_GLOBALS =
  "Atomics Blob BroadcastChannel ByteLengthQueuingStrategy CompressionStream CountQueuingStrategy CryptoKey CustomEvent " +
  "DecompressionStream File FormData Intl MessageChannel MessageEvent MessagePort PerformanceObserver TextEncoderStream WebAssembly WebSocket";

export function installGlobals() {
  const enqueueJob = queueMicrotask;
  Object.assign(globalThis, timers, {
    global: globalThis,
    /** @param {() => void} callback */
    queueMicrotask(callback) {
      if (typeof callback !== "function") throw invalidType("callback", "function", callback);
      enqueueJob(() => guarded(callback));
    },
  });
  Math.random = random;

  defineLazy(globalThis, "process", () => builtin("process"));
  defineLazy(globalThis, "console", () => builtin("console"));
  defineLazy(globalThis, "crypto", () => builtin("crypto").webcrypto);
  for (const [module, names] of Object.entries(LAZY_GLOBALS)) {
    for (const name of names) defineLazy(globalThis, name, () => builtin(module)[name]);
  }
  addPlaceholders(globalThis, "", UNSUPPORTED_GLOBALS);

  replaceLocaleMethod(Number.prototype, "toLocaleString", "formatNumber");
  replaceLocaleMethod(Date.prototype, "toLocaleString", "formatDateTime");
  replaceLocaleMethod(Date.prototype, "toLocaleDateString", "formatDate");
  replaceLocaleMethod(Date.prototype, "toLocaleTimeString", "formatTime");
  replaceLocaleMethod(String.prototype, "localeCompare", "compare");

  for (const method of /** @type {const} */ (["toString", "toTimeString"])) {
    const withoutZoneName = Date.prototype[method];
    Date.prototype[method] = function () {
      return withoutZoneName.call(this).replace("GMT+0000", "GMT+0000 (Coordinated Universal Time)");
    };
  }
}

/**
 * @param {any} prototype
 * @param {string} method
 * @param {string} replacement
 */
function replaceLocaleMethod(prototype, method, replacement) {
  prototype[method] = function (/** @type {unknown[]} */ ...args) {
    return builtin("internal/locale")[replacement](this, ...args);
  };
}
