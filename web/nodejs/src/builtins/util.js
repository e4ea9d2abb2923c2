// @ts-check
// The `util` module. Formatting is Node.js's own code, from node-inspect-extracted.

import { format, formatWithOptions, inspect, stripVTControlCharacters } from "npm:node-inspect-extracted";
import { builtin, invalidType, nextTick } from "../core/index.js";
import { TextDecoder, TextEncoder } from "./util/text-codecs.js";
import { legacyChecks, types } from "./util/types.js";

// Only the engine could look into an iterator without consuming it, and `inspect` would show it as empty.
for (const iterator of [new Map().keys(), new Set().keys()]) {
  const prototype = Object.getPrototypeOf(iterator);
  prototype[inspect.custom] = () => `[${prototype[Symbol.toStringTag]}] { <items unknown> }`;
}

/** @param {any} original */
function promisify(original) {
  if (typeof original !== "function") throw invalidType("original", "function", original);
  if (original[promisify.custom]) return original[promisify.custom];

  /** @this {unknown} @param {unknown[]} args */
  function promisified(...args) {
    return new Promise((resolve, reject) => {
      /** @param {unknown} error @param {unknown} value */
      const done = (error, value) => (error ? reject(error) : resolve(value));
      original.call(this, ...args, done);
    });
  }
  return promisified;
}
promisify.custom = Symbol.for("nodejs.util.promisify.custom");

/** @param {(...args: unknown[]) => Promise<unknown>} original */
function callbackify(original) {
  /** @this {unknown} @param {any[]} args */
  function callbackified(...args) {
    const callback = args.pop();
    original.apply(this, args).then((value) => nextTick(callback, null, value), (error) => nextTick(callback, error));
  }
  return callbackified;
}

/** @param {Function} Child @param {Function} Parent */
function inherits(Child, Parent) {
  Object.defineProperty(Child, "super_", { value: Parent, writable: true, configurable: true });
  Object.setPrototypeOf(Child.prototype, Parent.prototype);
}

/** @param {Function} original @param {string} message @param {string} [code] */
function deprecate(original, message, code) {
  let hasWarned = false;
  return new Proxy(original, {
    apply(target, receiver, args) {
      if (!hasWarned) process.emitWarning(message, "DeprecationWarning", code);
      hasWarned = true;
      return Reflect.apply(target, receiver, args);
    },
  });
}

/** @param {string} section */
function debuglog(section) {
  const name = section.toUpperCase();
  const enabled = (process.env.NODE_DEBUG ?? "").toUpperCase().split(",").includes(name);
  /** @param {unknown[]} values */
  const log = (...values) => enabled && console.error(`${name} ${process.pid}: ${format(...values)}`);
  return Object.assign(log, { enabled });
}

/** @param {unknown[]} values */
function log(...values) {
  const [, day, month, , time] = new Date().toUTCString().split(" ");
  console.log(`${Number(day)} ${month} ${time} - ${format(...values)}`);
}

export default {
  ...legacyChecks,
  format, formatWithOptions, inspect, stripVTControlCharacters, promisify, callbackify, inherits, deprecate, debuglog, log, types, TextDecoder, TextEncoder,
  _extend: Object.assign,
  /** @param {unknown} left @param {unknown} right */
  isDeepStrictEqual: (left, right) => builtin("assert")._isDeepStrictEqual(left, right),
  /** @param {object} [config] */
  parseArgs: (config) => builtin("internal/parse-args").parseArgs(config),
};
