// @ts-check
// A lesson's solution, as a change to the file in the editor.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { assertQuiet, close, open, press, violations } from "./harness.mjs";

after(close);

test("Solution shows a diff, and its button changes the learner's file", async () => {
  const opened = await open("#lesson/scheduler/2");
  const { page } = opened;
  await page.locator(".cm-content", { hasText: "report" }).waitFor();

  await press(page, "Solution");
  assert.match(await page.locator(".solution del").innerText(), /cpu: "3"/);
  assert.match(await page.locator(".solution ins").innerText(), /cpu: "1"/);
  assert.deepEqual(await violations(page), []);

  await press(page, "Make this change");
  await page.locator(".cm-line", { hasText: 'cpu: "1"' }).waitFor();
  await page.locator(".solution .run", { hasText: "kubectl apply -f report.yaml" }).click();
  await page.getByText("configured").first().waitFor();
  assertQuiet(opened);
});
