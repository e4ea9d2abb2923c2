// @ts-check
// Compares reloading a run that has five branches with one that has a single branch: `node tests/browser/branch-bench.mjs`.

import assert from "node:assert/strict";
import { Build, openLive, runCommand, work } from "./bench-waits.mjs";
import { autosaved } from "./hands.mjs";
import { openTab } from "./harness.mjs";
import { baseUrl, close } from "./harness.mjs";

/** @typedef {import("playwright-core").Page} Page */

const ROUNDS = 5;

/**
 * Opens a link, and saves it with this many branches, all of its length.
 * @param {Page} page
 * @param {string} url
 * @param {number} branches
 * @param {number} clockSecondsMin
 */
async function prepare(page, url, branches, clockSecondsMin) {
  await openLive(page, url, { clockSecondsMin });
  for (let count = 2; count <= branches; count++) {
    await runCommand(page, `kubectl create configmap try-${count}`);
    await page.locator(".undo button").first().click();
    await openTab(page, "History");
    await page.locator(".branch-list li").nth(count - 1).waitFor();
    await openTab(page, "Terminal");
  }

  await runCommand(page, `echo ${branches} branches`);
  await autosaved(page, `echo ${branches} branches`);
}

const build = new Build(await baseUrl());
try {
  // Both runs continue the same 45 minutes of work, because a busy machine can overshoot that time.
  const { link, clockSecondsMin } = await build.inTab(1, async (/** @type {Page} */ page) => {
    const clockSecondsMin = await work(page, `${build.url}#own/1`);
    await runCommand(page, "echo done working");
    const { text } = await autosaved(page, "echo done working");
    return { link: text.split("\n")[0], clockSecondsMin };
  });

  const runs = [];
  for (const branches of [1, 5]) {
    // A link ignores periods at its end, but each URL has its own saved run.
    const url = build.url + link + ".".repeat(branches);
    await build.inTab(1, (/** @type {Page} */ page) => prepare(page, url, branches, clockSecondsMin));
    runs.push({ branches, url, clockSecondsMin, best: Infinity });
  }

  // The runs take turns, so that other load on the machine slows both.
  for (let round = 0; round < ROUNDS; round++) {
    for (const run of runs) {
      await build.inTab(1, async (/** @type {Page} */ page) => {
        const { wait_s, clockSeconds } = await openLive(page, run.url, run);
        await openTab(page, "History");
        await page.locator(".history").waitFor();
        assert.equal((await page.locator(".branch-list li").count()) || 1, run.branches);
        console.log(`Branches: ${run.branches}. ${clockSeconds} virtual seconds in ${wait_s.toFixed(2)} s.`);
        run.best = Math.min(run.best, wait_s);
      });
    }
  }

  const [one, five] = runs.map(({ best }) => best);
  console.log(`One branch: ${one.toFixed(2)} s. Five branches: ${five.toFixed(2)} s, or ${(five / one).toFixed(2)} times as long.`);
} finally {
  await build.close();
  await close();
}
