// Assumptions in Problems and in the inspector.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { assertQuiet, close, play, type, violations } from "./harness.mjs";

after(close);

test("an unknown image is a note, not a problem, until the inspector describes it", async () => {
  const opened = await play();
  const { page } = opened;
  await type(page, "kubectl create deployment shop --image=example.com/shop:1 --port=8080");
  const note = page.locator(".problems .assumptions").getByRole("button", { name: "Deployment shop" });
  await advanceUntil(page, note);
  await advanceUntil(page, page.getByRole("heading", { name: "No problems" }));

  await note.click();
  const inspector = page.locator(".inspector");
  const assumption = inspector.getByText("assumes that it answers with 200 on port 8080");
  await assumption.waitFor();
  assert.deepEqual(await violations(page), []);
  await inspector.getByLabel("Image description").fill("shop: {listens: ['8080']}");
  await inspector.getByRole("button", { name: "Save description" }).click();
  await advanceUntil(page, async () => (await assumption.count()) === 0);
  assert.equal(await inspector.getByLabel("Image description").inputValue(), "shop: {listens: ['8080']}");
  assertQuiet(opened);
});
