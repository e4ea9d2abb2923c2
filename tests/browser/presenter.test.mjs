// @ts-check
// The wiring of a presentation remote and of the notes window. The tests in `present/keys/table.rs` check what each key means.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { keys } from "./hands.mjs";
import { assertQuiet, close, open } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

/** @param {Page} page */
const isReady = (page) => advanceUntil(page, page.locator(".present-steps"));

/** @param {Page} page */
const isBlank = (page) => page.evaluate(() => document.documentElement.hasAttribute("data-blank"));

/**
 * Presses Page Down, and waits until the lecture has moved.
 * @param {Page} page
 * @param {Page} focused The window that gets the key.
 */
async function next(page, focused = page) {
  const before = page.url();
  await focused.keyboard.press("PageDown");
  await advanceUntil(page, () => page.url() !== before);
}

test("a remote moves on from a slider and a dialog, blanks and fills the screen, and never leaves", async () => {
  const opened = await open("#scene/3/2");
  const { page } = opened;
  await isReady(page);
  await advanceUntil(page, page.locator(".handle-slider"));
  await page.locator(".handle-slider").first().press("ArrowUp");
  await next(page);

  await keys(page, "o");
  await page.locator("dialog[open]").waitFor();
  await next(page);
  await page.locator(".lecture-overview").waitFor({ state: "detached" });

  const place = page.url();
  await keys(page, ".");
  assert.ok(await isBlank(page));
  await keys(page, "PageDown", "Escape", "Escape", "Escape", "F5");
  await page.waitForFunction(() => Boolean(document.fullscreenElement));
  assert.deepEqual([await isBlank(page), page.url()], [false, place]);
  assertQuiet(opened);
});

test("the command line tells a remote from typing, and an improvised failure skips its wait", async () => {
  const { page } = await open("#scene/9");
  await isReady(page);
  const field = page.locator("#present-command");
  await field.press("b");
  assert.ok(await isBlank(page));
  await page.keyboard.type("bbase64");
  assert.deepEqual([await isBlank(page), await field.inputValue()], [false, "base64"]);

  await field.fill("");
  await page.getByRole("application").press("x");
  await page.locator("#present-faults li button:focus").press("Enter");
  await advanceUntil(page, page.locator(".present-last", { hasText: "lost power" }));
  await advanceUntil(page, page.locator("#skip-wait"));
  await keys(page, "w");
  await advanceUntil(page, page.locator(".present-time .time", { hasText: /[6-9]:\d\d/ }), { stepSeconds: 0.5 });
});

test("the notes outlast a reload of either window, and stay closed once closed", async () => {
  const { page, context } = await open("#scene/9");
  await isReady(page);
  const pageCount = context.pages().length;
  const [notes] = await Promise.all([context.waitForEvent("page"), keys(page, "s")]);

  for (const reloaded of [page, notes]) {
    await notes.locator(".notes-cue").waitFor();
    await reloaded.reload();
    await isReady(page);
    await page.locator(".has-notes-window").waitFor({ state: "attached" });

    const cue = await notes.locator(".notes-cue").textContent();
    await next(page, notes);
    await advanceUntil(page, async () => (await notes.locator(".notes-cue").textContent()) !== cue);
  }

  await notes.close();
  await page.reload();
  await isReady(page);
  assert.equal(context.pages().length, pageCount);
});

test("the timer, the timeline and the notices are in the notes window, and the room sees none of them", async () => {
  const { page, context } = await open("#scene/9/2");
  await isReady(page);
  await advanceUntil(page, page.locator(".present-last code"));
  assert.equal(await page.locator(".present-bar .track").count(), 0);

  const [notes] = await Promise.all([context.waitForEvent("page"), keys(page, "s")]);
  const timer = notes.getByRole("timer");
  await timer.filter({ hasNotText: "0:00" }).waitFor();
  const startedAt = () => page.evaluate(() => Number(sessionStorage.getItem("orrery:timer-started-at")));
  const firstStart = await startedAt();
  await notes.getByRole("button", { name: "Restart timer" }).click();
  assert.ok((await startedAt()) > firstStart);

  await notes.getByRole("slider").click({ position: { x: 4, y: 20 } });
  await advanceUntil(page, page.locator("#return"));
  await page.locator("#return").click();

  await page.locator("#present-command").fill("kubectl run extra --image=nginx");
  await keys(page, "Enter");
  await advanceUntil(page, notes.getByText("Next discards your changes"));
  assert.equal(await page.getByText("Next discards your changes").count(), 0);
  await notes.close();
});

test("the one-hour route skips scenes, also after a reload", async () => {
  const { page } = await open("#scene/4");
  await isReady(page);
  await keys(page, "o");
  await page.getByRole("radio", { name: "9 scenes" }).check();
  await page.locator(".skipped", { hasText: "etcd" }).waitFor();

  await page.reload();
  await isReady(page);
  await advanceUntil(page, page.locator("#present-command"));
  await keys(page, "Shift+PageDown");
  await advanceUntil(page, () => page.url().endsWith("#scene/9"));
});

test("the wake lock is taken again when the page returns, and released on exit", async () => {
  const { page } = await open("#scene/9");
  await isReady(page);
  await page.evaluate(() => {
    const request = async () => {
      document.body.dataset.lock = "held";
      return { release: () => (document.body.dataset.lock = "released") };
    };
    Object.defineProperty(navigator, "wakeLock", { value: { request } });
    document.dispatchEvent(new Event("visibilitychange", { bubbles: true }));
  });

  await page.locator("[data-lock=held]").waitFor();
  await page.locator("#leave").click();
  await advanceUntil(page, page.locator("[data-lock=released]"));
});
