// @ts-check
// The first screen: its few controls, the sidebar's tabs, the command bar and Find.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { diagram, keys, more, select } from "./hands.mjs";
import { assertQuiet, close, openTab, play, press, type, violations, web } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

const CONTROLS_MAX = 30;

/** Returns the names of the visible controls, without the diagram's handles. Runs in the page. */
function visibleControls() {
  const controls = [...document.querySelectorAll("a[href], button, summary, input, select, textarea, [role=slider]")];
  return controls
    .filter((control) => control.checkVisibility({ visibilityProperty: true }) && !control.closest(".handles, .overflows, .outline"))
    .map((control) => control.ariaLabel ?? control.textContent);
}

/**
 * Waits for a diagram.
 * @param {Page} page
 * @param {string} title
 */
const shown = (page, title) => page.getByRole("application", { name: new RegExp(`^${title} diagram`) }).waitFor();

/**
 * Returns an element's height.
 * @param {Page} page
 * @param {string} selector
 */
const height = async (page, selector) => (await page.locator(selector).boundingBox())?.height ?? 0;

test("the first screen", async (t) => {
  const opened = await play("", { height: 650 });
  const { page, items } = opened;

  await t.test("shows the whole cluster and at most 30 controls", async () => {
    await shown(page, "Cluster");
    const controls = await page.evaluate(visibleControls);
    assert.ok(controls.length <= CONTROLS_MAX, `${controls.length} controls: ${controls.join(", ")}`);
  });

  await t.test("has twelve rows that never shift, and tabs that keep the focus", async () => {
    const places = () => page.locator(".rail .lens").evaluateAll((rows) => rows.map((row) => row.getBoundingClientRect().bottom));
    const before = await places();
    assert.equal(before.length, 12);
    await diagram(page, "Secret");
    await shown(page, "Secret");
    assert.deepEqual(await places(), before);

    await diagram(page, "Resources");
    await page.locator(".view-tabs :focus", { hasText: "Resources" }).waitFor();
    await keys(page, "Shift+Tab", "Enter");
    await shown(page, "Application");
    await page.locator(".view-tabs :focus", { hasText: "Map" }).waitFor();
  });

  await t.test("shows a button's command below the stage, without opening the terminal", async () => {
    const before = await height(page, ".stage");
    await select(page, `pod/default/${web(items)[0].name}`);
    await page.locator(".inspector").getByRole("button", { name: "Delete", exact: true }).click();
    await page.locator(".command-bar samp", { hasText: "deleted" }).waitFor();
    assert.equal(await height(page, ".stage"), before);
    await press(page, "Close right panel");
  });

  await t.test("has a terminal that keeps its height when it's cleared, and closes to a bar that marks an error", async () => {
    await openTab(page, "Terminal");
    await press(page, "Clear");
    await type(page, "kubectl get pod nobody");
    await page.locator(".terminal pre.failed").waitFor();
    assert.ok((await height(page, ".dock")) >= 288);

    await press(page, "Collapse bottom panel");
    await page.locator(".command-bar samp.failed", { hasText: "not found" }).waitFor();
    await page.locator("#open-terminal:focus").waitFor();
    assert.deepEqual(await violations(page), []);
  });

  await t.test("finds the diagram's objects, a component and a lesson", async () => {
    const field = page.getByRole("dialog").getByRole("combobox");
    await diagram(page, "Deployment");
    await more(page, "Find");
    await page.getByRole("option", { name: /client.*Show in the Deployment diagram/ }).click();
    await page.locator('.stage [data-key="deployment/default/client"]').first().waitFor();

    await keys(page, "ControlOrMeta+k");
    await field.fill("scheduler");
    await page.getByRole("option", { name: /^kube-scheduler\s*Kubernetes component/i }).click();
    await shown(page, "Cluster");
    await page.locator(".inspector").getByRole("heading", { name: /scheduler/ }).waitFor();

    await keys(page, "ControlOrMeta+k");
    await field.fill("cloud controller");
    await page.getByRole("option", { name: /Lesson$/ }).first().click();
    await page.locator(".workbench .lesson .prose").first().waitFor();
  });

  assertQuiet(opened);
});
