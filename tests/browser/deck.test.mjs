// @ts-check
// A deck's slide fits the screen, and only the notes window has its speaker notes.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { drop } from "./hands.mjs";
import { assertQuiet, close, play, press, violations } from "./harness.mjs";

after(close);

const DECK = `---\nmarp: true\n---\n# Agenda\n${"- A topic\n".repeat(30)}\n<!-- Speak slowly -->\n\n---\n# Questions`;

test("a slide fits, and its notes stay in their window", async () => {
  const opened = await play();
  const { page } = opened;
  await drop(page, { "week-1.md": DECK });
  await press(page, "Present these notes");
  await page.locator(".deck-slide[data-layout]").waitFor();
  assert.equal(await page.locator(".text-slide").evaluate((slide) => slide.scrollHeight - slide.clientHeight), 0);
  assert.deepEqual(await violations(page), []);

  const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("s")]);
  await notes.getByText("Speak slowly").waitFor();
  await notes.close();

  await page.locator("#overview").click();
  await page.locator(".slide-card", { hasText: "Questions" }).waitFor();
  assert.equal(await page.getByText("Speak slowly").count(), 0);
  assertQuiet(opened);
});
