// What a step still misses stands on the stage, and goes when it is there.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { replaceText } from "./editor-text.mjs";
import { advanceUntil } from "./clock.mjs";
import { transitionsEnded } from "./hands.mjs";
import { faults } from "./layout.mjs";
import { apply, assertQuiet, close, open, play, press, type } from "./harness.mjs";

after(close);

const done = (page) => advanceUntil(page, page.getByText("Done.", { exact: true }));

test("pale outlines stand where the missing pods will appear, and go when they are there", async () => {
  const opened = await open("#lesson/self-heal@4/2");
  const { page } = opened;
  const outlines = page.locator(".stage .figure.wanted");
  await outlines.getByText("Your goal").nth(1).waitFor();
  assert.equal(await outlines.count(), 2);
  await transitionsEnded(page);
  assert.deepEqual(await faults(page), []);
  await page.locator(".lesson button.run").first().click();
  await advanceUntil(page, async () => (await outlines.count()) === 0);
  const pods = page.locator('.stage .figure[data-key^="pod/"]', { hasNotText: "Deleted" });
  await pods.nth(4).waitFor();
  assert.equal(await pods.count(), 5);
  assertQuiet(opened);
});

test("the key tells only of goals that the stage draws", async () => {
  const { page } = await open("#lesson/cluster@1");
  const key = page.getByText("Marks your goal");
  await key.waitFor({ state: "attached" });
  assert.equal(await key.isVisible(), false);
  await page.evaluate(() => void (location.hash = "#lesson/self-heal@4/2."));
  await key.waitFor();
});

test("an object that needs a change has a marker until the step is solved", async () => {
  const { page } = await open("#lesson/service/7");
  const flag = page.locator(".stage .flag");
  await advanceUntil(page, flag);

  await type(page, `kubectl patch service storefront -p '{"spec":{"type":"NodePort","ports":[{"port":8000,"nodePort":30080}]}}'`);
  await advanceUntil(page, page.getByText("3 of 3"));
  assert.equal(await flag.count(), 0);
});

test("the lesson says how few commands a step needs", async () => {
  const { page } = await open("#lesson/nobody-answers@2");
  await type(page, "kubectl scale deployment web --replicas=4");
  await page.getByText("deployment.apps/web scaled").waitFor();
  await type(page, "kubectl label service web seen=yes");
  await page.getByText("service/web labeled").waitFor();
  await page.getByRole("button", { name: "Solution" }).click();
  await page.locator(".solution .run").last().click();
  await done(page);
  await page.getByText("took you 3 changes to the cluster, not counting any that you undid. It can be done with 1.").waitFor();
});

test("a lesson follows its file in the YAML editor, and is validated for a class link", async () => {
  const lesson = (text) => `apiVersion: orrery.dev/v1\nkind: Lesson\nmetadata: {name: a}\nsteps: [{name: b, text: ${text}, checks: [{ran: ls}]}]\n`;
  const { page } = await play();
  await apply(page, lesson("Look around."));
  await page.locator(".lesson .prose").getByText("Look around.").waitFor();
  await replaceText(page.getByLabel("YAML", { exact: true }).filter({ hasText: "Look around." }), lesson("List the files."));
  await page.locator(".lesson .prose").getByText("List the files.").waitFor();

  await press(page, "Share");
  await press(page, "Class link");
  await page.getByRole("alert").getByText("Step 1: no solution is defined").waitFor();
  await page.keyboard.press("Escape");

  await press(page, "Edit lesson");
  await page.getByRole("switch").waitFor();
  assert.equal(await page.getByLabel("Step instructions").inputValue(), "List the files.");
});
