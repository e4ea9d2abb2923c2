// Reaches the terminal's prompt in this build and in earlier ones, which keep it behind a button.

import { openTab } from "./harness.mjs";

/** Brings the terminal on screen. */
export async function openTerminal(page) {
  const earlierButton = page.locator("#open-terminal:visible");
  await page.locator(".tab-bar, #command:visible").or(earlierButton).first().waitFor({ state: "attached" });

  if (await page.locator(".tab-bar").count()) await openTab(page, "Terminal");
  else if (await earlierButton.count()) await earlierButton.click();
  await page.locator("#command").focus();
}

/** Runs a line in the terminal. */
export async function enter(page, line) {
  await openTerminal(page);
  await page.locator("#command").fill(line);
  await page.keyboard.press("Enter");
}
