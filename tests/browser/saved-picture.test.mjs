// A diagram that is saved as a picture shows only the cluster's state.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { advance } from "./clock.mjs";
import { close, play, press, type } from "./harness.mjs";

after(close);

test("a saved picture has nothing of the last animation", async () => {
  const { page } = await play();
  await type(page, "kubectl scale deployment web --replicas=2");
  await advance(page, 5);

  await page.locator("#options > summary").click();
  const [file] = await Promise.all([page.waitForEvent("download"), press(page, "Save as SVG")]);
  const picture = readFileSync(await file.path(), "utf8");
  assert.match(picture, /kube-apiserver/);
  assert.deepEqual(picture.match(/class="(dot tone-\w+|write-label)"/g), null);
});
