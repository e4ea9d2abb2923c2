// @ts-check
// A link shows what its sender saw. What the transcript contains is tested in the `session` crate.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { autosaved } from "./hands.mjs";
import { assertQuiet, close, open, play, press, type, violations } from "./harness.mjs";

after(close);

for (const size of [{ width: 1366, height: 650 }, { width: 390, height: 664 }]) {
  test(`a link opens with the sender's question, commands and output, at ${size.width} pixels`, async () => {
    const question = `<b>Why</b> ${"does this command fail? ".repeat(16)}`.trim();
    const sender = await play("", size);
    await type(sender.page, "kubectl get nodes -o name; echo '<i>text</i>'");
    await type(sender.page, "kubectl get pdos");
    await sender.page.locator(".terminal .failed").waitFor();
    await press(sender.page, "Share");
    await sender.page.getByLabel("Your question").fill(question);
    const link = await sender.page.locator("#share-link").inputValue();
    assert.ok(await sender.page.getByRole("dialog").evaluate((dialog) => dialog.scrollHeight <= dialog.clientHeight));
    await sender.release();

    const recipient = await open(new URL(link).hash, size);
    const { page } = recipient;
    const card = page.getByRole("region", { name: "Question", exact: true });
    const check = async () => {
      await card.getByText(question).waitFor();
      await page.locator(".terminal .failed", { hasText: "pdos" }).waitFor();
      assert.ok(await card.evaluate((card) => card.scrollHeight <= card.clientHeight), "the whole question is visible");
      assert.equal(await page.locator(".terminal pre", { hasText: /node\/node-1[^]*<i>text<\/i>/ }).count(), 1);
    };
    await check();
    assert.deepEqual(await violations(page), []);

    await type(page, "echo mine");
    await autosaved(page, "echo mine");
    await page.reload();
    await page.getByText("Your cluster is as it was last saved.").waitFor();
    await check();
    assert.match(await page.locator(".terminal").innerText(), /End of the replayed commands\s+\$ echo mine/);

    const box = await page.locator(".stage .canvas").boundingBox();
    await card.getByRole("button", { name: "Close" }).click();
    await card.waitFor({ state: "detached" });
    assert.deepEqual(await page.locator(".stage .canvas").boundingBox(), box);
    assertQuiet(recipient);
  });
}
