// @ts-check
// Notes show their scenes beside the reader's own cluster, and the lecture can be copied, edited and presented.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { drop } from "./hands.mjs";
import { assertQuiet, close, play, press, violations } from "./harness.mjs";

after(close);

const NOTES = [
  "# Week 1",
  "## DaemonSets",
  "![One agent on each node](agents.png)",
  "## Lab",
  "```sh\nkubectl get configmap from-scene\n```",
].join("\n\n");

test("a section's scene leaves the reader's cluster alone, and notes can be presented and copied", async () => {
  const opened = await play();
  const { page } = opened;
  const scene = page.getByRole("region", { name: "Live scene" });
  await drop(page, { "week-1.md": NOTES });

  await page.getByText("Shown live; agents.png is missing").waitFor();
  await scene.locator("#told", { hasText: "Each node needs an agent" }).waitFor();
  assert.deepEqual(await violations(page), []);
  await scene.locator("#present-command").fill("kubectl create configmap from-scene");
  await page.keyboard.press("Enter");
  await scene.locator(".present-last", { hasText: "configmap/from-scene created" }).waitFor();

  await press(page, "Next: Lab");
  await press(page, "Run");
  await page.locator(".terminal").getByText("NotFound").waitFor();

  await press(page, "Present these notes");
  await page.locator(".present-heading h1", { hasText: "Lab" }).waitFor();
  await page.locator(".text-slide").getByText("kubectl get configmap").waitFor();
  await page.keyboard.press("PageDown");
  await advanceUntil(page, page.locator(".stage-card", { hasText: "NotFound" }));
  await page.keyboard.press("Shift+PageUp");
  await page.locator(".text-slide").getByText("One agent on each node").waitFor();
  await page.keyboard.press("PageDown");
  await page.locator("#told", { hasText: "Each node needs an agent" }).waitFor();
  await page.locator("#leave").click();
  await page.locator(".terminal").getByText("NotFound").waitFor();

  await page.evaluate(() => (location.hash = "#scene/12"));
  await page.locator("#overview").click();
  await press(page, "Edit a copy");
  await page.locator("#dock-editor .cm-content", { hasText: "scene: cluster" }).first().waitFor();
  await press(page, "Present these notes");
  await page.locator("#overview", { hasText: /1\D+20/ }).waitFor();
  await page.locator("#leave").click();
  await page.getByRole("button", { name: "Present these notes" }).waitFor();
  assert.equal(await page.locator("#dock-editor .cm-content").first().isVisible(), false);
  assertQuiet(opened);
});

test("a state that was improvised on a slide can be shared", async () => {
  const { page, release } = await play();
  await drop(page, { "week-1.md": NOTES });
  await press(page, "Present these notes");
  await page.locator(".text-slide").waitFor();
  await page.keyboard.press("PageDown");
  await page.locator("#told", { hasText: "Each node needs an agent" }).waitFor();
  await page.locator("#present-command").fill("kubectl create configmap improvised");
  await page.keyboard.press("Enter");
  await page.locator(".present-line", { hasText: "configmap/improvised created" }).waitFor();

  await page.locator("#present-more > summary").click();
  await press(page, "Share this state");
  const link = await page.locator("#share-link").inputValue();
  await release();

  const student = await play(new URL(link).hash);
  await student.page.getByText("The state matches the original.").waitFor();
  await student.page.locator(".terminal").getByText("kubectl create configmap improvised").waitFor();
});
