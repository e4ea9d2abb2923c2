// @ts-check
// What people do in the Details tab.

import { openTab } from "./harness.mjs";

/**
 * Opens Details, and presses its first link or button with this name.
 * @param {import("playwright-core").Page} page
 * @param {string} name
 */
export async function inDetails(page, name) {
  await openTab(page, "Details");
  await page.locator("#details").getByRole("button", { name, exact: true }).first().click();
}
