// The test clock: virtual time stands still unless a test advances it, so a slow machine sees the same cluster as a fast one.
//
// The clock that stops is the worker's wall clock. The page still shows "live", and Pause, Play and Speed keep their meaning.
// Each input, such as a terminal command, an apply or a fault, advances it by half a second, which completes most commands.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { hookPage, hookWorker } from "./clock-hooks.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** How long the browser may take to respond on a busy machine. Only a failing test waits this long. */
export const WAIT_MS_MAX = 1_000 * Number(process.env.ORRERY_WAIT_SECONDS ?? 120);
const POLL_MS = 50;
const STEP_SECONDS_MIN = 0.5;

/** @type {WeakSet<import("playwright-core").BrowserContext>} */
const pausedContexts = new WeakSet();

/**
 * Puts every page that `context` opens from now on on the test clock.
 * @param {import("playwright-core").BrowserContext} context
 */
export async function installClock(context) {
  pausedContexts.add(context);
  // This fails only if the worker is gone already, as after a reload.
  context.on("page", (page) => page.on("worker", (worker) => worker.evaluate(hookWorker).catch(() => {})));
  await context.addInitScript(hookPage);
}

/** @param {Page} page */
export const hasTestClock = (page) => pausedContexts.has(page.context());

/**
 * Lets `seconds` pass, times the selected speed, and waits until the page has drawn the result. With 0, it only waits for
 * the results of earlier commands.
 * @param {Page} page
 * @param {number} seconds
 * @returns {Promise<number>} How many inputs the simulator has received.
 */
export function advance(page, seconds) {
  assert.ok(hasTestClock(page), "this page runs in real time, so its clock can't be advanced");

  // The application is the page itself, or a frame of a mock LMS.
  const step = (ms) => (globalThis.orreryWorker ? globalThis : (frames[0] ?? globalThis)).advanceTestClock(ms);
  return page.evaluate(step, Math.round(seconds * 1_000));
}

/**
 * Advances the clock until a locator is visible or a function returns a truthy value, and returns that value. On a page
 * that runs in real time, it only waits.
 *
 * Steps grow with the time that has passed. To catch a short-lived state, set `stepSeconds`.
 * @template T
 * @param {Page} page
 * @param {import("playwright-core").Locator | (() => T | Promise<T>)} condition
 * @param {{ secondsMax?: number, stepSeconds?: number, describe?: () => string }} [options]
 * @returns {Promise<T>}
 */
export async function advanceUntil(page, condition, { secondsMax = 120, stepSeconds, describe = () => String(condition) } = {}) {
  const check = typeof condition === "function" ? condition : () => condition.filter({ visible: true }).count();
  let deadline = Date.now() + WAIT_MS_MAX;
  let elapsed = 0;
  let step = 0;
  let inputsBefore;

  for (;;) {
    const inputs = hasTestClock(page) ? await advance(page, step) : 0;
    // The page may send an input late, after it has read a file or started a worker. The limit counts from there.
    elapsed = inputs === inputsBefore && inputs > 0 ? elapsed + step : 0;
    inputsBefore = inputs;

    const value = await check();
    if (value) return value;

    if (step > 0) deadline = Date.now() + WAIT_MS_MAX;
    if (Date.now() > deadline) assert.fail(`after ${elapsed} s on the test clock, still waiting for ${describe()}`);

    // At the limit the clock stops, but the page's own timers and downloads may still produce the result.
    const nextStep = stepSeconds ?? Math.max(STEP_SECONDS_MIN, Math.floor(elapsed / 2));
    step = inputs > 0 ? Math.min(nextStep, secondsMax - elapsed) : 0;
    if (step === 0) await sleep(POLL_MS);
  }
}
