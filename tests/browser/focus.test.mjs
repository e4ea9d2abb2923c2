// The keyboard's way through the workspace: where the focus goes, and how many tab stops lie between the panes.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { keys } from "./hands.mjs";
import { assertQuiet, close, openTab, play, type } from "./harness.mjs";

after(close);

const LAPTOP = { width: 1366, height: 650 };

test("the focus stays in Browser when a page replaces the button that opened it", async () => {
  const opened = await play("", LAPTOP);
  const { page } = opened;
  await openTab(page, "Browser");

  await page.getByRole("button", { name: /^Open http/ }).press("Enter");
  await page.locator(".browser-status").waitFor();
  assert.equal(await page.locator(".browser :focus").count(), 1);
  assertQuiet(opened);
});

test("each output is one tab stop, and the arrow keys reach its links", async () => {
  const opened = await play("", LAPTOP);
  const { page } = opened;
  const focused = page.locator(".terminal :focus");
  await type(page, "kubectl get pods");
  await page.locator(".terminal pre.columns .link").first().waitFor();
  await type(page, "kubectl create configmap settings");
  await page.locator(".terminal pre", { hasText: "settings created" }).waitFor();

  await keys(page, "Shift+Tab");
  assert.equal(await focused.innerText(), "Follow");
  await keys(page, "ArrowDown");
  assert.match(await focused.innerText(), /settings$/);

  await keys(page, "ArrowUp", "Shift+Tab");
  assert.match(await focused.innerText(), /^NAME/);
  await keys(page, "ArrowDown");
  assert.match(await focused.innerText(), /^(client|web)-\S+$/);

  await page.locator(".terminal pre.columns").focus();
  await keys(page, "Shift+Tab");
  assert.equal(await focused.innerText(), "kubectl get pods");
  await keys(page, "ArrowDown");
  assert.match(await focused.innerText(), /^kubectl scale/);
  assertQuiet(opened);
});

test("the terminal shows its last output again once Shift+Tab has passed through it", async () => {
  const opened = await play("", LAPTOP);
  const { page } = opened;
  await type(page, "kubectl get pods -A; seq 80");
  const output = page.locator(".terminal .scroll");
  await output.getByText(/79\s+80/).waitFor();
  const pixelsBelow = () => output.evaluate((it) => it.scrollHeight - it.scrollTop - it.clientHeight);

  await keys(page, "Shift+Tab", "Shift+Tab");
  assert.ok((await pixelsBelow()) > 100);
  while (await page.locator(".terminal :focus").count()) await keys(page, "Shift+Tab");
  assert.ok((await pixelsBelow()) < 2);
  assertQuiet(opened);
});

test("Find leads from the prompt into the editor, which shows the way out when it keeps a Tab", async () => {
  const opened = await play("", LAPTOP);
  const { page } = opened;
  await page.locator("#command").press("Control+k");
  await page.locator("dialog input:focus").waitFor();
  await page.keyboard.type("files");
  await keys(page, "Enter");
  await page.locator(".cm-content:focus").waitFor();

  const hint = page.locator(".tab-hint");
  await keys(page, "ArrowDown", "Tab");
  assert.match(await hint.innerText(), /Escape, then Tab/);
  assert.ok(await hint.isVisible());

  await keys(page, "ArrowDown", "Tab");
  assert.ok(await hint.isHidden());
  await keys(page, "Tab");
  assert.ok(await hint.isVisible());

  await keys(page, "Escape", "Tab");
  assert.equal(await page.locator(".cm-content:focus").count(), 0);
  assert.ok(await hint.isHidden());
  assertQuiet(opened);
});
