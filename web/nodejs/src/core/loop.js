// @ts-check
// The event loop, with libuv's order of phases: timers, I/O callbacks, immediates.
//
// The engine runs promise jobs between calls of `settle`, so each call runs at most one callback and its ticks.

import { invalidType } from "./errors.js";
import { call } from "./host.js";
import { exitWhenIdle, reportException, reportRejections } from "./exit.js";
import { dueTimers, immediates, nextTimerAt } from "./timers.js";

/** @typedef {(event: import("./host.js").Message) => void} EventHandler */

/** An endless chain of immediates yields to other events after this many rounds. */
const ROUNDS_PER_EVENT_MAX = 100;

/** @type {Map<number | "stdin", EventHandler>} Open requests, sockets and lookups, by ID. */
export const channels = new Map();
/** @type {Map<number, EventHandler>} Listening servers, by port. */
export const servers = new Map();

/** @type {Set<object>} */
const liveHandles = new Set();
/** @type {(() => void)[]} */
let ticks = [];
/** @type {(() => void)[]} */
const ioCallbacks = [];
/** @type {(() => void)[]} The rest of the current phase, last callback first. */
let phaseCallbacks = [];
/** @type {"timers" | "io" | "immediates"} */
let phase = "io";
let rounds = 0;
let lastChannelId = 0;
/** @type {number | undefined} */
let requestedWakeAt;

/**
 * Runs the handler of an event from the runtime.
 * @param {string} type
 * @param {() => void} handler
 */
export function beginEvent(type, handler) {
  rounds = 0;
  if (type === "timer") requestedWakeAt = undefined;
  run(handler);

  phase = "io";
  if (type === "start" || type === "timer") {
    // Starting takes Node.js a moment, so a timeout of 1 ms usually precedes the first immediate.
    phase = "timers";
    phaseCallbacks = dueTimers(type === "start" ? 1 : 0).reverse();
  }
}

/** Takes one step, and returns whether the current event needs another. */
export function settle() {
  if (ticks.length > 0) {
    runTicks();
    return true;
  }
  if (reportRejections()) return true;

  const callback = nextCallback();
  if (callback) {
    run(callback);
    return true;
  }

  if (liveHandles.size === 0 && ioCallbacks.length === 0) {
    run(exitWhenIdle(hasRunSinceIdle));
    hasRunSinceIdle = false;
    return true;
  }

  const wakeAt = hasPendingCallbacks() ? Date.now() : nextTimerAt();
  if (wakeAt !== requestedWakeAt) call({ op: "idle", wakeAt });
  requestedWakeAt = wakeAt;
  return false;
}

/** Whether the loop did any work after the last `beforeExit` event. */
let hasRunSinceIdle = true;

function hasPendingCallbacks() {
  return ioCallbacks.length > 0 || immediates.length > 0;
}

function nextCallback() {
  while (phaseCallbacks.length === 0) {
    if (!hasPendingCallbacks()) return undefined;

    if (phase === "timers") {
      phase = "io";
      phaseCallbacks = ioCallbacks.splice(0);
    } else if (phase === "io") {
      phase = "immediates";
      phaseCallbacks = immediates.splice(0);
    } else {
      if (++rounds > ROUNDS_PER_EVENT_MAX) return undefined;
      phase = "timers";
      phaseCallbacks = dueTimers(0);
    }
    phaseCallbacks.reverse();
  }
  return phaseCallbacks.pop();
}

/** @param {() => void} callback */
function run(callback) {
  hasRunSinceIdle = true;
  guarded(callback);
  runTicks();
}

function runTicks() {
  while (ticks.length > 0) {
    const batch = ticks;
    ticks = [];
    for (let index = 0; index < batch.length; index++) guarded(batch[index]);
  }
}

/** @param {() => void} callback A callback whose exceptions are uncaught exceptions of the process. */
export function guarded(callback) {
  try {
    callback();
  } catch (error) {
    reportException(error);
  }
}

/**
 * @param {(...args: any[]) => void} callback
 * @param {unknown[]} args
 */
export function nextTick(callback, ...args) {
  if (typeof callback !== "function") throw invalidType("callback", "function", callback);
  ticks.push(args.length > 0 ? () => callback(...args) : callback);
}

/**
 * Completes work that Node.js does in its thread pool, which takes at least one full round of the loop.
 * @param {() => void} callback
 */
export function defer(callback) {
  ioCallbacks.push(() => ioCallbacks.push(callback));
}

/**
 * Sets whether a handle keeps the process running.
 * @param {object} handle
 * @param {boolean} isLive
 */
export function keepAlive(handle, isLive) {
  if (isLive) liveHandles.add(handle);
  else liveHandles.delete(handle);
}

/**
 * Starts a request, connection or lookup, and returns its ID. Every failure arrives later, as an `error` event.
 * @param {import("./host.js").Message} request
 * @param {EventHandler} handler
 */
export function openChannel(request, handler) {
  const id = ++lastChannelId;
  channels.set(id, handler);
  const { error } = call({ ...request, id });
  if (error) defer(() => channels.get(id)?.({ type: "error", code: error }));
  return id;
}
