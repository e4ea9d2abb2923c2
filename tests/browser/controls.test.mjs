// Counts the playground's controls, so that they can't multiply unnoticed. Each test prints what it counted.
//
// A control is a button, link, menu, field or slider that is rendered. It's fixed unless it belongs to an entry of a list, such as
// a command, a problem or one of the diagrams. Fixed controls with the same name count once.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance } from "./clock.mjs";
import { diagram, inDetails, select, settled } from "./hands.mjs";
import { close, openTab, play, type } from "./harness.mjs";
import { findControls } from "./walk-hooks.mjs";

after(close);

const LAPTOP = { width: 1366, height: 650 };

/** The diagram's shapes and handles, and the object tree, which is their hidden equivalent for screen readers. */
const DIAGRAM = ".canvas, .overflows, .outline";
const ENTRIES = [
  // Commands, requests, problems, events and actions.
  ".terminal .scroll, .traces, .hops, .problem-card, .events li, .history li",
  // What the selected object has, and what can be done to it.
  ".details :is(.facts, .causes, .repairs, .subject-link, .manifest-line, .manifest-defaults, .manifest-end), .object-actions, #faults .popup, #options .counts",
  // The values of one choice: a diagram, a speed or a file.
  ".gallery, .view-tabs, #speed-menu .choice, [role=tab]",
].join(", ");
/** The controls whose label follows the state. */
const RENAMED = ["#diagrams > summary", "#diagrams select", ".says > p > button", ".hand.play"];

/**
 * Returns the names of the rendered controls, except those within `ignored`.
 * @param {import("playwright-core").Page} page
 * @param {string} ignored
 */
async function controlNames(page, ignored) {
  await settled(page);
  const controls = await page.evaluate(findControls);
  const labels = await page.evaluate(
    ([ignored, renamed]) => globalThis.walkControls.map((element) => (element.closest(ignored) ? null : (renamed.find((selector) => element.matches(selector)) ?? ""))),
    [ignored, RENAMED],
  );
  const names = controls.filter(({ index }) => labels[index] !== null).map(({ index, name }) => labels[index] || name);

  // The random walk never leaves the page, so it doesn't list those links.
  const links = await page.locator('a[href]:not([href^="#"]):visible').evaluateAll(
    (all, selector) => all.filter((link) => !link.closest(selector)).map((link) => link.textContent),
    ignored,
  );
  return [...names, ...links];
}

test("the first screen has at most 25 controls, apart from the diagram's handles", async (t) => {
  const { page } = await play("", LAPTOP);
  const names = await controlNames(page, DIAGRAM);

  t.diagnostic(`${names.length}: ${names.join(" | ")}`);
  assert.ok(names.includes("Share") && names.length <= 25, String(names.length));
});

test("the playground has at most 70 fixed controls outside dialogs", async (t) => {
  const { page } = await play("", LAPTOP);
  const names = new Set();
  const collect = async () => (await controlNames(page, `${DIAGRAM}, ${ENTRIES}`)).forEach((name) => names.add(name.replace(/\s*\d+$| Deployment web$/, "")));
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
  await diagram(page, "Service");
  await type(page, "sleep 600");
  await collectWithMenus();
  await page.locator("#command").press("Control+c");
  for (const tab of ["Files", "Browser", "History", "Details"]) {
    await openTab(page, tab);
    await collectWithMenus();
  }

  await inDetails(page, "Events");
  await collect();
  await page.locator(".problem-card h3 button").first().click();
  await inDetails(page, "Manifest");
  await page.locator(".manifest-line", { hasText: "image" }).first().click();
  await collect();
  await diagram(page, "Service");
  await page.locator('.canvas [data-key="service/default/web"]').first().click({ position: { x: 60, y: 20 } });
  await page.locator("#details").getByRole("button", { name: "Requests" }).waitFor();
  await collect();
  await openTab(page, "Browser");
  await collect();
  await select(page, "node/node-1");
  await collect();
  for (const title of ["Application", "All nodes", "Service"]) {
    await diagram(page, title);
    await collectWithMenus();
  }

  await page.getByRole("slider", { name: "Time" }).press("PageDown");
  await openTab(page, "History");
  await collect();

  t.diagnostic(`${names.size}: ${[...names].join(" | ")}`);
  assert.ok(names.has("Settings") && names.size <= 70, String(names.size));
});
