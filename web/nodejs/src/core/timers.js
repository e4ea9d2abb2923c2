// @ts-check
// The `timers` module, on the simulated clock.

import { builtin, defineLazy } from "./bundles.js";
import { invalidType } from "./errors.js";
import { keepAlive } from "./loop.js";

const DELAY_MS_MAX = 2 ** 31 - 1;
const { now } = Date;

/** @type {Timeout[]} Scheduled timers, by due time and then in the order of scheduling. */
const queue = [];
/** @type {(() => void)[]} */
export const immediates = [];
let lastTimerId = 0;

class Handle {
  /**
   * @param {Function} callback
   * @param {unknown[]} args
   */
  constructor(callback, args) {
    if (typeof callback !== "function") throw invalidType("callback", "function", callback);
    this._callback = callback;
    this._args = args;
    this._isReferenced = true;
    this._destroyed = false;
  }

  ref() {
    this._isReferenced = true;
    keepAlive(this, !this._destroyed);
    return this;
  }

  unref() {
    this._isReferenced = false;
    keepAlive(this, false);
    return this;
  }

  hasRef() {
    return this._isReferenced;
  }

  /** @param {boolean} isActive */
  _setActive(isActive) {
    this._destroyed = !isActive;
    keepAlive(this, isActive && this._isReferenced);
  }
}

class Immediate extends Handle {}

class Timeout extends Handle {
  /**
   * @param {Function} callback
   * @param {unknown[]} args
   * @param {number} delay
   * @param {boolean} repeats
   */
  constructor(callback, args, delay, repeats) {
    super(callback, args);
    this._idleTimeout = delay >= 1 && delay <= DELAY_MS_MAX ? Math.trunc(delay) : 1;
    this._repeat = repeats;
    this._id = ++lastTimerId;
    this._dueAt = 0;
    this._isCleared = false;
    this.refresh();
  }

  refresh() {
    if (this._isCleared) return this;
    this._dequeue();
    this._dueAt = now() + this._idleTimeout;
    queue.splice(countDueBy(this._dueAt), 0, this);
    this._setActive(true);
    return this;
  }

  close() {
    this._isCleared = true;
    this._dequeue();
    return this;
  }

  _dequeue() {
    if (this._dueAt) queue.splice(queue.indexOf(this, countDueBy(this._dueAt - 1)), 1);
    this._dueAt = 0;
    this._setActive(false);
  }

  [Symbol.toPrimitive]() {
    return this._id;
  }
}

/** @param {number} time */
function countDueBy(time) {
  let [low, high] = [0, queue.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (queue[middle]._dueAt <= time) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** @returns {number | undefined} */
export function nextTimerAt() {
  return queue[0]?._dueAt;
}

/**
 * Returns a callback for each timer that is due.
 * @param {number} aheadMs
 */
export function dueTimers(aheadMs) {
  if (queue.length === 0) return [];

  const time = now() + aheadMs;
  return queue.slice(0, countDueBy(time)).map((timer) => () => {
    // An earlier callback may have cleared or refreshed this timer.
    if (timer._destroyed || timer._dueAt > time) return;
    if (timer._repeat) timer.refresh();
    else timer._dequeue();
    timer._callback(...timer._args);
  });
}

/** @param {unknown} timer A Timeout, or its number. */
function clearTimeout(timer) {
  if (timer instanceof Timeout) timer.close();
  else if (timer) queue.find(({ _id }) => _id === Number(timer))?.close();
}

/** @typedef {(callback: Function, delay: number, ...args: unknown[]) => Timeout} Schedule */

export const timers = {
  /** @type {Schedule} */
  setTimeout: (callback, delay, ...args) => new Timeout(callback, args, delay, false),
  /** @type {Schedule} */
  setInterval: (callback, delay, ...args) => new Timeout(callback, args, delay, true),
  clearTimeout,
  clearInterval: clearTimeout,

  /**
   * @param {Function} callback
   * @param {unknown[]} args
   */
  setImmediate(callback, ...args) {
    const immediate = new Immediate(callback, args).ref();
    immediates.push(() => {
      if (immediate._destroyed) return;
      immediate._setActive(false);
      immediate._callback(...args);
    });
    return immediate;
  },

  /** @param {unknown} immediate */
  clearImmediate(immediate) {
    if (immediate instanceof Immediate) immediate._setActive(false);
  },
};

defineLazy(timers, "promises", () => builtin("timers/promises"));
for (const name of /** @type {const} */ (["setTimeout", "setImmediate"])) {
  Object.defineProperty(timers[name], Symbol.for("nodejs.util.promisify.custom"), {
    get: () => builtin("timers/promises")[name],
  });
}
