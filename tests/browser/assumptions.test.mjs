// Assumptions below the problems, and on an object's page.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { assertQuiet, close, openTab, play, type, violations } from "./harness.mjs";

after(close);

test("an unknown image is a note, not a problem, until the user describes it", async () => {
  const opened = await play();
  const { page } = opened;
  await type(page, "kubectl create deployment shop --image=example.com/shop:1 --port=8080");
  await openTab(page, "Details");
  const note = page.locator(".problems .assumptions").getByRole("button", { name: "Deployment shop" });
  await advanceUntil(page, note);
  await advanceUntil(page, page.getByRole("heading", { name: "No problems" }));

  await note.click();
  const details = page.locator("#details");
  const assumption = details.getByText("assumes that it answers with 200 on port 8080");
  await assumption.waitFor();
  assert.deepEqual(await violations(page), []);
  await details.getByLabel("Image description").fill("shop: {listens: ['8080']}");
  await details.getByRole("button", { name: "Save description" }).click();
  await advanceUntil(page, async () => (await assumption.count()) === 0);
  assert.equal(await details.getByLabel("Image description").inputValue(), "shop: {listens: ['8080']}");
  assertQuiet(opened);
});
