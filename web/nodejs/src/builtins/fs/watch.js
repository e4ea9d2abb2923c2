// @ts-check
// File watchers. The runtime has no notifications, so they poll.

import { EventEmitter } from "node:events";
import { basename } from "node:path";
import { call } from "../../core/index.js";
import { absolute, callOnPath } from "./paths.js";
import { Stats } from "./stats.js";

const WATCH_INTERVAL_MS = 1000;
const WATCH_FILE_INTERVAL_MS = 5007;

class Watcher extends EventEmitter {
  #timer;

  /**
   * @param {() => void} poll
   * @param {number} interval
   * @param {any[]} args Options and a listener, both optional.
   */
  constructor(poll, interval, args) {
    super();
    this.#timer = setInterval(poll, interval);
    if (args[0]?.persistent === false) this.unref();
    if (typeof args.at(-1) === "function") this.on("change", args.at(-1));
  }

  close() {
    clearInterval(this.#timer);
    this.emit("close");
  }

  ref() {
    this.#timer.ref();
    return this;
  }

  unref() {
    this.#timer.unref();
    return this;
  }
}

/** @param {string} path Includes the contents, because a projected volume can change without a new size or time. */
const fingerprint = (path) => JSON.stringify([call({ op: "stat", path }), call({ op: "readFile", path })]);

/**
 * @param {unknown} target
 * @param {any[]} args
 */
export function watch(target, ...args) {
  const path = absolute(target);
  const isDirectory = callOnPath("watch", target, { op: "stat" }).kind === "dir";
  function scan() {
    /** @type {string[]} */
    const names = isDirectory ? (call({ op: "readdir", path }).names ?? []) : [basename(path)];
    return new Map(names.map((name) => [name, fingerprint(isDirectory ? `${path}/${name}` : path)]));
  }

  let current = scan();
  function poll() {
    const previous = current;
    current = scan();
    for (const name of new Set([...previous.keys(), ...current.keys()])) {
      if (previous.get(name) !== current.get(name))
        watcher.emit("change", previous.has(name) && current.has(name) ? "change" : "rename", name);
    }
  }
  const watcher = new Watcher(poll, WATCH_INTERVAL_MS, args);
  return watcher;
}

/** @type {Map<string, Watcher>} */
const fileWatchers = new Map();

/**
 * @param {unknown} target
 * @param {any[]} args
 */
export function watchFile(target, ...args) {
  const path = absolute(target);
  const existing = fileWatchers.get(path);
  if (existing) return existing.on("change", args.at(-1));

  const scan = () => ({ fingerprint: fingerprint(path), stats: new Stats(call({ op: "stat", path })) });
  let current = scan();
  function poll() {
    const previous = current;
    current = scan();
    if (current.fingerprint !== previous.fingerprint) watcher.emit("change", current.stats, previous.stats);
  }
  const watcher = new Watcher(poll, args[0]?.interval ?? WATCH_FILE_INTERVAL_MS, args);
  fileWatchers.set(path, watcher);
  return watcher;
}

/**
 * @param {unknown} target
 * @param {() => void} [listener]
 */
export function unwatchFile(target, listener) {
  const path = absolute(target);
  const watcher = fileWatchers.get(path);
  if (listener && watcher?.off("change", listener).listenerCount("change")) return;
  watcher?.close();
  fileWatchers.delete(path);
}
