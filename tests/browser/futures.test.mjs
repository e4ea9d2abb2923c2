// @ts-check
// The wiring of two futures. The `session` crate's `futures` tests check what the sides do.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { diagram, find } from "./hands.mjs";
import { assertQuiet, close, play, press, violations } from "./harness.mjs";

after(close);

test("a handle changes its own side, the switch replays the other, and Escape keeps both as branches", async () => {
  const opened = await play();
  const { page } = opened;
  const [left, right] = [page.locator(".future").first(), page.locator(".future").last()];
  /** @param {typeof left} side @param {string} text */
  const shows = (side, text) => advanceUntil(page, async () => (await side.getByText(text).count()) > 0);

  await diagram(page, "Deployment");
  await find(page, "History");
  await press(page, "Compare two futures");
  await shows(right, "3 of 3 ready");

  await left.getByRole("button", { name: /^Add a replica/ }).click();
  await shows(left, "4 of 4 ready");
  assert.deepEqual(await page.locator(".future h2").allTextContents(), ["With the change", "Without the change"]);
  assert.ok(await right.getByText("3 of 3 ready").count());
  assert.deepEqual(await violations(page), []);

  await right.getByRole("switch", { name: /^Second future/ }).click();
  await shows(right, "4 of 4 ready");

  await page.keyboard.press("Escape");
  await page.locator(".futures").waitFor({ state: "detached" });
  await page.getByRole("button", { name: "Compare", exact: true }).first().waitFor();
  assertQuiet(opened);
});
