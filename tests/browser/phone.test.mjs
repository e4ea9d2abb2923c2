// @ts-check
// On a phone, every pane keeps to its own area, and all that it offers can be read and reached.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { diagram, drop, help, select, settled } from "./hands.mjs";
import { assertQuiet, close, open, openTab, play, press, type, violations, web } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

const PHONE = { width: 390, height: 664 };

/** @param {Page} page @param {string} selector */
const box = (page, selector) => page.locator(selector).first().evaluate((element) => element.getBoundingClientRect().toJSON());

/**
 * Checks that an element is whole within another, or else within the window.
 * @param {Page} page @param {string} selector @param {string} [frame]
 */
async function checkWithin(page, selector, frame = ".app") {
  await settled(page);
  const inner = await box(page, selector);
  const outer = await box(page, frame);
  const fits = inner.top >= outer.top && inner.bottom <= outer.bottom && inner.left >= outer.left && inner.right <= outer.right;
  assert.ok(inner.height > 0 && fits, `${selector} is at ${JSON.stringify(inner)}`);
}

/** Checks that a tap anywhere on the timeline reaches it, or a notice. @param {Page} page */
async function checkTimeline(page) {
  await settled(page);
  const intruders = await page.locator(".timeline").evaluate((timeline) => {
    const { top, bottom, width } = timeline.getBoundingClientRect();
    const found = new Set();
    for (let y = top + 2; y < bottom; y += 8) {
      for (let x = 2; x < width; x += 8) found.add(document.elementFromPoint(x, y));
    }
    return [...found].filter((element) => !element.closest(".timeline, .toast")).map((element) => element.outerHTML.slice(0, 80));
  });
  assert.deepEqual(intruders, []);
}

test("on a phone", async (t) => {
  const opened = await play("", PHONE);
  const { page, items } = opened;

  await t.test("the first screen says what Orrery is, and offers the story", async () => {
    await checkWithin(page, '#dock-terminal a:has-text("story")', "#dock-terminal");
  });

  await t.test("the tour's command needs no scrolling", async () => {
    await help(page, "Take the tour");
    await checkWithin(page, ".tour .run", "#details");
  });

  await t.test("an explanation can be read, and an object's actions stay off the timeline", async () => {
    await select(page, `pod/default/${web(items)[0].name}`);
    await page.locator(".causes").waitFor();
    await checkWithin(page, "#details .lead", "#details");
    await checkTimeline(page);
    assert.deepEqual(await violations(page), []);

    await page.locator("#details .object-actions").scrollIntoViewIfNeeded();
    await checkWithin(page, "#details .object-actions .harm", "#details");
  });

  await t.test("a tap on a Pod opens Details over a part of the diagram", async () => {
    await openTab(page, "Diagram");
    await page.locator('.canvas [data-key^="pod/default/client-"]').first().click({ position: { x: 14, y: 10 } });
    await page.locator("#details").waitFor();
    assert.ok((await box(page, "#details")).top >= (await box(page, ".canvas")).top + 100);

    await page.locator("#details").getByRole("button", { name: /^Close/ }).click();
    await page.locator("#details").waitFor({ state: "hidden" });
    assert.ok(await page.locator(".stage").isVisible());
  });

  await t.test("a reply wraps", async () => {
    await type(page, "kubectl get pod a-pod-with-a-long-name-that-does-not-exist");
    await page.locator(".terminal pre.failed").waitFor();
    assert.ok(await page.locator(".terminal .scroll").evaluate((output) => output.scrollWidth <= output.clientWidth));
  });

  await t.test("a long command stays off the timeline", async () => {
    await openTab(page, "Terminal");
    await page.locator("#command").fill("echo a long line\n".repeat(30));
    await checkWithin(page, "#command", "#dock-terminal");
    await checkTimeline(page);
  });

  await t.test("the summary of a problem opens it in Details", async () => {
    await type(page, "kubectl set image deployment/web *=ngnix:1.27");
    await openTab(page, "Diagram");
    await advanceUntil(page, page.locator(".says > p > button"));
    const isCutOff = await page.locator(".says > p span").evaluate((span) => span.scrollHeight > span.clientHeight + 2);
    assert.equal(isCutOff, false);
    await page.locator(".says > p > button").click();
    await page.locator("#details").getByText("ngnix").first().waitFor();
  });

  await t.test("every menu is on the screen", async () => {
    await openTab(page, "Diagram");
    for (const menu of ["#more", "#more-tabs", "#diagrams", "#faults"]) {
      await page.locator(`${menu} > summary`).click();
      await checkWithin(page, `${menu} > .popup`);
      await page.keyboard.press("Escape");
    }

    await openTab(page, "Files");
    await page.locator(".editor button.more").click();
    await checkWithin(page, ".editor dialog.menu");
    await page.keyboard.press("Escape");
  });

  await t.test("a long file name leaves room for another tab", async () => {
    await drop(page, { "a.txt": "a", "a-file-with-a-name-that-is-longer-than-the-screen-is-wide.txt": "b" });
    await page.getByRole("tab", { name: "a.txt" }).click();
    await page.getByRole("tab", { name: "a-file" }).click();
    await page.getByRole("tab", { name: "a-file", selected: true }).waitFor();
    assert.ok((await box(page, '[role="tab"][aria-selected="true"]')).width <= (await box(page, '[role="tablist"]')).width - 56);
  });

  await t.test("the Browser tab offers a Service that exists", async () => {
    await type(page, "kubectl create service nodeport shop --tcp=3000");
    await openTab(page, "Browser");
    await advanceUntil(page, page.getByRole("button", { name: "Open http://shop:3000" }));
  });

  assertQuiet(opened);
});

test("on a phone, the command in a task's summary runs, and the diagram shows the Pods that it changes", async () => {
  const opened = await open("#lesson/self-heal", PHONE);
  const { page } = opened;
  await page.locator(".reminder code .word").first().click();
  await advanceUntil(page, page.locator(".terminal pre", { hasText: "deleted" }));
  await openTab(page, "Diagram");
  await checkWithin(page, '.canvas [data-key^="pod/"]', ".canvas");

  await page.getByRole("button", { name: "Text", exact: true }).click();
  await press(page, "Skip");
  await page.locator(".reminder", { hasText: "scale" }).locator("code .word").first().click();
  await advanceUntil(page, page.locator(".terminal pre", { hasText: "scaled" }));
  await openTab(page, "Diagram");
  await checkWithin(page, '.canvas text:text-is("current")', ".canvas");
  assertQuiet(opened);
});

test("on a phone, an arrow shows that a diagram continues below, until its end is in view", async () => {
  const opened = await play("", PHONE);
  const { page } = opened;
  const canvas = page.locator(".stage .canvas");
  const hasArrow = () => canvas.evaluate((element) => getComputedStyle(element, "::after").content !== "none");
  await openTab(page, "Diagram");
  await settled(page);
  assert.equal(await hasArrow(), false);

  await diagram(page, "Controller manager");
  await advanceUntil(page, hasArrow);

  await canvas.evaluate((element) => element.scrollTo(0, element.scrollHeight));
  await page.locator(".stage .canvas:not(.has-more)").waitFor();
  assert.equal(await hasArrow(), false);
  assertQuiet(opened);
});

test("on a phone that is held sideways, the tabs are beside the end of the output", async () => {
  const { page, context } = await play("", { ...PHONE, fresh: true });
  await (await context.newCDPSession(page)).send("Emulation.setTouchEmulationEnabled", { enabled: true });
  await openTab(page, "Terminal");
  await type(page, "seq 50; echo last");
  await page.locator(".terminal pre", { hasText: "last" }).waitFor();
  await page.locator("#command").blur();

  await page.setViewportSize({ width: PHONE.height, height: PHONE.width });
  for (const selector of [".tab-bar", "#command"]) await checkWithin(page, selector, ".desk");
  await checkTimeline(page);
  assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), PHONE.width);
  assert.ok((await box(page, ".tab-bar")).right <= (await box(page, "#dock-terminal")).left + 1);
  assert.ok(await page.locator(".terminal .scroll").evaluate((output) => output.scrollHeight - output.scrollTop - output.clientHeight < 2));
});

test("on a phone that is held sideways, each pane of a lesson fits the screen", async () => {
  const { page, context } = await open("#lesson/self-heal", { width: PHONE.height, height: PHONE.width, fresh: true });
  await (await context.newCDPSession(page)).send("Emulation.setTouchEmulationEnabled", { enabled: true });

  for (const [tab, pane] of [["Text", ".lesson > .prose"], ["Diagram", ".stage"], ["Terminal", "#dock-terminal"]]) {
    await page.locator(".tab-bar").getByRole("button", { name: tab }).click();
    for (const selector of [pane, ".lesson > .actions"]) await checkWithin(page, selector, ".desk");
    assert.ok((await box(page, pane)).height >= 200, `${pane} has room`);
    assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), PHONE.width);
  }
  await checkTimeline(page);
});
