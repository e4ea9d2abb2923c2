// @ts-check
// Find, from the first screen.

import { after, test } from "node:test";
import { diagram, keys, more } from "./hands.mjs";
import { assertQuiet, close, play } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

/**
 * Waits for a diagram.
 * @param {Page} page
 * @param {string} title
 */
const shown = (page, title) => page.getByRole("application", { name: new RegExp(`^${title} diagram`) }).waitFor();

test("the first screen", async (t) => {
  const opened = await play("", { height: 650 });
  const { page } = opened;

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
    await page.locator("#details").getByRole("heading", { name: /scheduler/ }).waitFor();

    await keys(page, "ControlOrMeta+k");
    await field.fill("cloud controller");
    await page.getByRole("option", { name: /Lesson$/ }).first().click();
    await page.locator(".lesson .prose").first().waitFor();
  });

  assertQuiet(opened);
});
