// @ts-check
// The Headers class of the Fetch standard.

import { validateHeaderName } from "node:http";
import { inspect } from "node:util";

export class Headers {
  /** @type {Map<string, string[]>} */
  #values = new Map();

  /** @param {any} [init] */
  constructor(init) {
    for (const [name, value] of init?.[Symbol.iterator] ? init : Object.entries(init ?? {})) this.append(name, value);
  }

  /**
   * @param {string} name
   * @param {unknown} value
   */
  append(name, value) {
    validateHeaderName(name);
    const key = name.toLowerCase();
    this.#values.set(key, [...(this.#values.get(key) ?? []), String(value).trim()]);
  }

  /**
   * @param {string} name
   * @param {unknown} value
   */
  set(name, value) {
    this.delete(name);
    this.append(name, value);
  }

  /** @param {string} name */
  get(name) {
    return this.#values.get(name.toLowerCase())?.join(", ") ?? null;
  }
  /** @param {string} name */
  has(name) {
    return this.#values.has(name.toLowerCase());
  }
  /** @param {string} name */
  delete(name) {
    this.#values.delete(name.toLowerCase());
  }
  getSetCookie() {
    return [...(this.#values.get("set-cookie") ?? [])];
  }

  *entries() {
    for (const name of [...this.#values.keys()].sort()) {
      for (const value of name === "set-cookie" ? this.getSetCookie() : [String(this.get(name))]) yield [name, value];
    }
  }

  *keys() {
    for (const [name] of this) yield name;
  }
  *values() {
    for (const [, value] of this) yield value;
  }

  /**
   * @param {Function} callback
   * @param {unknown} [receiver]
   */
  forEach(callback, receiver) {
    for (const [name, value] of this) callback.call(receiver, value, name, this);
  }

  [Symbol.iterator]() {
    return this.entries();
  }
  [inspect.custom]() {
    return `Headers ${inspect(Object.fromEntries(this))}`;
  }
}
