// @ts-check
// Commands that ask a question, in the terminal and in Present mode.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { present } from "./hands.mjs";
import { assertQuiet, close, play, type } from "./harness.mjs";

after(close);

test("read gets the next line, and a hidden one is never displayed", async () => {
  const opened = await play();
  const { page } = opened;
  const line = "read -p 'User: ' U; read -s -p 'Token: ' T; echo $U has ${#T}";

  await type(page, line);
  await page.locator(".prompt .program", { hasText: "User:" }).waitFor();
  await page.keyboard.type("ann\n");
  await page.locator("#command[type=password]:focus").waitFor();
  await page.keyboard.type("swordfish\n");
  await page.locator(".terminal pre", { hasText: "ann has 9" }).waitFor();
  await page.locator("textarea#command:focus").press("ArrowUp");
  assert.equal(await page.locator("#command").inputValue(), line);
  assert.doesNotMatch(await page.content(), /swordfish/);

  await present(page);
  await page.locator(".stage [role=application]:focus").waitFor();
  await page.locator("#present-command").fill("read -s T; echo got ${#T}");
  await page.keyboard.press("Enter");
  await page.locator("#present-command[type=password]:focus").waitFor();
  await page.keyboard.type("swordfish2\n");
  await page.locator(".present-last samp", { hasText: "got 10" }).waitFor();
  assert.doesNotMatch(await page.content(), /swordfish/);
  assert.doesNotMatch(await page.evaluate(() => localStorage.getItem("orrery.history") ?? ""), /swordfish/);
  assertQuiet(opened);
});

test("a manifest that is pasted at an empty prompt opens in Files", async () => {
  const { page } = await play();
  await page.evaluate(() => navigator.clipboard.writeText("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: pasted}\n"));
  await page.locator("#command").press("ControlOrMeta+v");
  await page.locator("#dock-editor .cm-line", { hasText: "name: pasted" }).waitFor();
  assert.equal(await page.locator("#command").inputValue(), "");
});
