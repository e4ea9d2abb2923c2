// @ts-check
// Reports features that Node.js has and Orrery lacks, so that they never count as a program's own error.

import { call } from "./host.js";

/**
 * Tells the runtime about a missing feature, and returns the error to throw.
 * @param {string} what Such as "the package pg" or "crypto.createSign".
 */
export function limit(what) {
  call({ op: "limit", what });
  const error = new Error(`Orrery doesn't simulate ${what}. This is a limit of the simulator.`);
  return Object.assign(error, { code: "ERR_ORRERY_LIMIT", limit: what });
}

/** Properties that promises, JSON and module interop look for on any value. */
const PROBED_PROPERTIES = new Set(["then", "toJSON", "__esModule", "href"]);

/**
 * A placeholder for a function, class or namespace. Programs can import it, and reach the limit only when they use it.
 * @param {string} name
 * @returns {any}
 */
export function unsupported(name) {
  function placeholder() {
    throw limit(name);
  }
  return new Proxy(placeholder, {
    get(target, key) {
      if (key === Symbol.toPrimitive || key === Symbol.iterator) return target;
      if (typeof key === "symbol" || key in target || PROBED_PROPERTIES.has(key)) return Reflect.get(target, key);
      return unsupported(`${name}.${key}`);
    },
  });
}

/**
 * Adds a placeholder for each name that `target` lacks.
 * @param {object} target
 * @param {string} prefix
 * @param {string} names Separated by spaces.
 */
export function addPlaceholders(target, prefix, names) {
  for (const name of names.split(" ")) {
    if (!name || name in target) continue;
    Object.defineProperty(target, name, { value: unsupported(prefix + name), writable: true, configurable: true });
  }
}
