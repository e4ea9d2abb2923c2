// @ts-check
// What must stay in sight in a small window.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { breakIt, find, myCluster, settled } from "./hands.mjs";
import { assertQuiet, baseUrl, close, newProfile, play, press, type } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 664 };

/** @param {Page} page @param {string} selector */
const box = (page, selector) => page.locator(selector).first().evaluate((element) => element.getBoundingClientRect().toJSON());

/**
 * Checks that no visible element that matches a selector is covered or scrolled away.
 * @param {Page} page @param {string} selector
 */
async function checkInSight(page, selector) {
  const elements = page.locator(selector).filter({ visible: true });
  await elements.first().waitFor();
  const covered = await elements.evaluateAll((all) =>
    all.flatMap((element) => {
      const { left, right, top, height } = element.getBoundingClientRect();
      const isHit = [left + 4, right - 4].every((x) => element.contains(document.elementFromPoint(x, top + height / 2)));
      return isHit ? [] : [element.textContent];
    }),
  );
  assert.deepEqual(covered, []);
}

test("on a laptop", async (t) => {
  const opened = await play("", LAPTOP);
  const { page } = opened;

  await t.test("a split terminal has its controls in sight", async () => {
    await type(page, "seq 40");
    await press(page, "Split terminal");
    await page.locator(".shell + .shell").waitFor();
    await checkInSight(page, ".tab-bar button, .terminal-controls button");
    await page.getByRole("button", { name: "Close this terminal" }).last().click();
  });

  await t.test("a request's path, a failure's repair and the buttons of New cluster need no scrolling", async () => {
    await type(page, "kubectl exec deploy/client -- wget -qO- web");
    await advanceUntil(page, page.getByRole("button", { name: "Show the path" }));
    await press(page, "Show the path");
    await page.locator(".canvas:not(.larger)", { hasText: "web.default.svc" }).waitFor();

    await type(page, "kubectl set image deployment/web *=ngnix:1.27");
    const failing = page.locator('[role=treeitem][data-key^="pod/"][aria-label*="ImagePull"]');
    await advanceUntil(page, async () => (await failing.count()) > 0);
    await failing.dispatchEvent("click");
    await advanceUntil(page, page.locator("#details").getByRole("button", { name: /^Roll back/ }).first());
    await checkInSight(page, '#details button.primary:has-text("Roll back")');

    await myCluster(page, "New cluster");
    await checkInSight(page, ".form > .end button");
    await page.keyboard.press("Escape");
  });

  await t.test("two futures get the stage, and a notice covers no button of the header", async () => {
    await find(page, "History");
    await press(page, "Compare two futures");
    await breakIt(page, "Unplug the scheduler");
    await page.locator(".toast").getByRole("button", { name: "Close" }).focus();
    for (const size of [PHONE, { width: 683, height: 650 }, { width: 1024, height: 650 }, LAPTOP]) {
      await page.setViewportSize(size);
      await settled(page);
      const { height } = await box(page, ".future .canvas");
      assert.ok(height >= (size === PHONE ? 170 : 300), `${height} px at ${size.width}`);
      await checkInSight(page, ".header :is(button, summary)");
    }
    await press(page, "Stop comparing");
  });

  await t.test("Ctrl-backtick moves between the prompt and the task", async () => {
    await page.evaluate(() => (location.hash = "#lesson/probes"));
    await page.locator(".lesson .prose").waitFor();
    await page.locator("#command").focus();
    for (const target of [".lesson .prose", "#command"]) {
      await page.keyboard.press("Control+`");
      await page.locator(`${target}:focus`).waitFor();
    }
  });

  await t.test("the Projector theme leaves room for a lesson's text", async () => {
    await page.setViewportSize({ width: 1024, height: 600 });
    await page.evaluate(() => (document.documentElement.dataset.theme = "projector"));
    await page.locator(".reminder > button").waitFor();
    assert.ok((await box(page, ".reminder > button")).top - (await box(page, ".lesson .prose")).top >= 180);
  });

  assertQuiet(opened);
});

test("on a phone, the prompt stays above the keyboard", async () => {
  const page = await (await newProfile({ viewport: PHONE, hasTouch: true, isMobile: true })).newPage();
  await page.goto(`${await baseUrl()}#lesson/self-heal`);
  await page.locator(".lesson .prose").waitFor();
  await type(page, "seq 40");
  await page.locator(".terminal pre", { hasText: "40" }).waitFor();

  // A headless browser has no keyboard to open, so report one as a phone does.
  await page.evaluate(() => {
    Object.defineProperty(visualViewport, "height", { value: 364 });
    visualViewport?.dispatchEvent(new Event("resize"));
  });
  await settled(page);
  assert.ok((await box(page, "#command")).bottom <= 364);
  assert.ok((await box(page, ".shell > .scroll")).height >= 180);
  await page.locator("#command").fill("kubectl get pods");
  await checkInSight(page, "#command");
});
