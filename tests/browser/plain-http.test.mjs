// @ts-check
// The page as a room gets it from `--host`, which isn't a secure context, and what replaces the QR codes without `--host`.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { autosaved, find, keys } from "./hands.mjs";
import { assertQuiet, close, open, play, press, type, violations } from "./harness.mjs";
import { lessonFile } from "./lesson-files.mjs";
import { roomUrl } from "./room-url.mjs";

after(close);

test("over plain HTTP, a run is saved, its link is copied and opens, and so do a lesson and a scene", async () => {
  const url = await roomUrl();
  const ownPod = '[role=treeitem][data-key="pod/default/own"]';
  const sender = await play("", { url });
  const { page } = sender;
  assert.equal(await page.evaluate(() => isSecureContext), false);

  await type(page, "kubectl run own --image=nginx");
  await autosaved(page, "kubectl run own");
  await page.reload();
  await advanceUntil(page, () => page.locator(ownPod).count());

  await press(page, "Share");
  await press(page, "QR code");
  await page.locator(".scan svg").waitFor();
  const link = await page.locator("#share-link").inputValue();
  await page.evaluate(() => addEventListener("copy", () => (document.body.dataset.copied = String(getSelection()))));
  await page.getByRole("dialog").getByRole("button", { name: "Copy", exact: true }).click();
  await page.getByText("Copied", { exact: true }).waitFor();
  assert.equal(await page.locator("body").getAttribute("data-copied"), link);
  assertQuiet(sender);

  const receiver = await open("", { url: link });
  await advanceUntil(receiver.page, () => receiver.page.locator(ownPod).count());
  for (const [fragment, name] of [["#lesson/job", lessonFile("job").title], ["#scene/9", "Labels and selectors"]]) {
    await receiver.page.goto(url + fragment);
    await advanceUntil(receiver.page, receiver.page.getByRole("heading", { name }));
  }
  assertQuiet(receiver);
});

test("on loopback, Share and Present say why they have no QR code", async () => {
  const { page } = await play();
  for (const name of ["Share", "Present"]) {
    await find(page, name);
    if (name === "Present") await page.locator("#present-more > summary").click();
    await page.getByText(name === "Share" ? "QR code" : "Show a QR code for this state", { exact: true }).click();
    await page.getByText("cargo xtask play --release --host").waitFor();
    assert.equal(await page.getByRole("img", { name: "QR code" }).count(), 0);
    assert.deepEqual(await violations(page), []);
    await keys(page, "Escape");
    await page.locator(".no-code-help").waitFor({ state: "detached" });
  }
});
