// Counts the playground's controls, so that they can't multiply unnoticed. Each test prints what it counted.
//
// A control is whatever the random walk can use: a button, link, menu, field or slider that is rendered. A control is fixed
// unless it stands for an entry of a list, such as an object, a line of output or a diagram. Controls with one name count once.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance } from "./clock.mjs";
import { diagram, select, settled } from "./hands.mjs";
import { close, openTab, play, type, web } from "./harness.mjs";
import { findControls } from "./walk-hooks.mjs";

after(close);

const LAPTOP = { width: 1366, height: 650 };

/** The diagram's shapes and handles, and the object tree, which is their hidden equivalent for screen readers. */
const DIAGRAM = ".canvas, .stage > .drawn-buttons, .outline";
/** The lists whose entries come from the cluster, from what the user did, or from the table of diagrams. */
const ENTRIES = ".terminal pre, .gallery li, .view-tabs, #faults .popup, .history li, .requests li, .facts, .causes";

/**
 * Returns the names of the rendered controls, except those within `ignored`.
 * @param {import("playwright-core").Page} page
 * @param {string} ignored
 */
async function controlNames(page, ignored) {
  await settled(page);
  const controls = await page.evaluate(findControls);
  const isIgnored = await page.evaluate((selector) => globalThis.walkControls.map((element) => Boolean(element.closest(selector))), ignored);
  return controls.filter(({ index }) => !isIgnored[index]).map(({ name }) => name);
}

test("the first screen has at most 25 controls, apart from the diagram's handles", async (t) => {
  const { page } = await play("", LAPTOP);
  const names = await controlNames(page, DIAGRAM);

  t.diagnostic(`${names.length}: ${names.join(" | ")}`);
  assert.ok(names.includes("Share") && names.length <= 25, String(names.length));
});

test("the playground has at most 70 fixed controls outside dialogs", async (t) => {
  const { page, items } = await play("", LAPTOP);
  const names = new Set();
  const collect = async () => (await controlNames(page, `${DIAGRAM}, ${ENTRIES}`)).forEach((name) => names.add(name.replace(/\s*\d+$/, "")));
  const collectWithMenus = async () => {
    await collect();
    for (const menu of await page.locator("details.menu > summary:visible").all()) {
      await menu.click();
      await collect();
      await page.keyboard.press("Escape");
    }
  };

  await type(page, "kubectl set image deployment/web '*=ngnix:1.27'");
  await type(page, "kubectl exec deployment/client -- curl -sS web");
  await advance(page, 30);
  await collectWithMenus();
  for (const tab of ["Files", "Browser", "History", "Details"]) {
    await openTab(page, tab);
    await collectWithMenus();
  }

  await select(page, `pod/default/${web(items)[0].name}`);
  await page.locator(".causes").waitFor();
  await collect();
  for (const title of ["Application", "Service"]) {
    await diagram(page, title);
    await collectWithMenus();
  }

  await page.getByRole("slider", { name: "Time" }).press("PageDown");
  await openTab(page, "History");
  await collect();

  t.diagnostic(`${names.size}: ${[...names].join(" | ")}`);
  assert.ok(names.has("Settings") && names.size <= 70, String(names.size));
});
