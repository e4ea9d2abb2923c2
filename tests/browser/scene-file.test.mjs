// @ts-check
// The wiring of a scene file: its address, the way to the editor and back, and its preview.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { replaceText } from "./editor-text.mjs";
import { autosaved, drop, keys, present, storedRuns } from "./hands.mjs";
import { assertQuiet, close, open, openTab, play, press, type } from "./harness.mjs";

after(close);

const FILE = `apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: tea}
scene:
  steps:
  - text: The cluster is empty.
  - {text: A Pod starts., run: kubectl run tea --image=nginx}
`;

/**
 * @param {import("playwright-core").Page} page
 * @param {string} sentence
 */
const says = (page, sentence) => advanceUntil(page, page.locator("#told", { hasText: sentence }));

test("a dropped scene has an address for each step, and leaves the user's run as it was", async () => {
  const opened = await play();
  const { page } = opened;
  await type(page, "kubectl create configmap mine");
  await autosaved(page, "mine");

  await drop(page, { "tea.yaml": FILE });
  await says(page, "The cluster is empty.");
  await keys(page, "PageDown");
  await advanceUntil(page, () => /#scene\/\d+\..+\/2$/.test(page.url()));
  await page.reload();
  await says(page, "A Pod starts.");

  await page.goBack();
  await advanceUntil(page, page.locator("#dock-terminal").getByText("configmap/mine"));
  assert.equal((await storedRuns(page)).length, 1);
  assertQuiet(opened);
});

test("a copy of a scene opens at its stage and plays from the editor, and Exit returns to its text, even after a reload", async () => {
  const opened = await open("#scene/9/2");
  const { page } = opened;
  await advanceUntil(page, page.getByRole("heading", { name: "Labels and selectors" }));
  await page.locator("#present-more summary").click();
  await page.locator("#edit-scene").click();

  const playButton = page.locator(".editor").getByRole("button", { name: "Present" });
  const editor = page.locator(".cm-content");
  await advanceUntil(page, playButton);
  await advanceUntil(page, page.locator(".scene-preview-bar", { hasText: "Step 2" }));
  await replaceText(editor, FILE);
  await playButton.click();
  await says(page, "The cluster is empty.");
  await page.reload();
  await page.locator("#leave").waitFor();
  await says(page, "The cluster is empty.");

  await page.locator("#leave").click();
  await advanceUntil(page, editor.getByText("The cluster is empty."));
  assertQuiet(opened);
});

test("the editor shows the stage under the cursor, inserts a clicked part and marks a mistake, beside the user's cluster", async () => {
  const opened = await play();
  const { page } = opened;
  await type(page, "kubectl run mine --image=nginx");
  await openTab(page, "Files");
  const editor = page.locator(".cm-content");
  const sentence = page.locator(".scene-preview-sentence");
  await replaceText(editor, `${FILE}  - text: It runs as\n    run: kubectl get pod coffee`);

  await advanceUntil(page, page.locator(".explanation", { hasText: 'pods "coffee" not found' }));
  assert.deepEqual(await page.locator(".cm-line.mistaken").allTextContents(), ["    run: kubectl get pod coffee"]);
  await editor.getByText("The cluster is empty.").click();
  await sentence.getByText("The cluster is empty.").waitFor();
  await editor.getByText("It runs as").click();
  await keys(page, "End");
  await page.locator('[data-part="pod/default/tea"]').click();
  await editor.getByText("It runs as [tea](pod/default/tea)").waitFor();
  await advanceUntil(page, sentence.locator(".part-1", { hasText: "tea" }));

  // Returning to the file doesn't insert the part again.
  await page.locator(".tab-bar [data-tab=terminal]").click();
  await sentence.waitFor({ state: "detached" });
  await openTab(page, "Files");
  await advanceUntil(page, page.locator("#scene-check", { hasText: "1 mistake" }));
  await advanceUntil(page, page.getByText("Put the cursor in a sentence"));
  const line = editor.locator(".cm-line", { hasText: "It runs as" });
  assert.equal(await line.textContent(), "  - text: It runs as [tea](pod/default/tea)");

  // A YAML error takes the place of the earlier mistakes, while the cursor is still on its line.
  await line.click();
  await keys(page, "End");
  await page.keyboard.type(": [");
  await advanceUntil(page, page.getByText("Last picture before the error"));
  assert.equal(await sentence.textContent(), "It runs as tea");
  await page.locator(".explanation", { hasText: "mapping values are not allowed" }).waitFor();
  assert.equal(await page.locator(".explanation").count(), 1);

  await page.locator(".tab-bar [data-tab=terminal]").click();
  await advanceUntil(page, page.locator('.stage [data-key="pod/default/mine"]'));
  assert.equal(await page.locator('[data-key="pod/default/tea"]').count(), 0);
  assertQuiet(opened);
});

test("bookmarks become a scene that plays from the editor", async () => {
  const opened = await play();
  const { page } = opened;
  await type(page, "kubectl create configmap recorded");
  await present(page);
  await page.locator("#moments > summary").click();
  await press(page, "Add bookmark");
  await page.locator("#moments input").fill("The ConfigMap exists.");
  await press(page, "Save as a scene");

  await page.locator(".editor").getByRole("button", { name: "Present" }).click();
  await says(page, "The ConfigMap exists.");
  await advanceUntil(page, page.locator(".present-last", { hasText: "configmap/recorded created" }));
  assertQuiet(opened);
});
