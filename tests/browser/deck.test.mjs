// @ts-check
// A deck's slide fits the screen, only the notes window has its speaker notes, and the presenter can use its cluster.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { drop, keys } from "./hands.mjs";
import { assertQuiet, close, play, press, violations } from "./harness.mjs";

after(close);

const DECK = `---\nmarp: true\n---\n# Agenda\n${"- A topic\n".repeat(30)}\n<!-- Speak slowly -->\n\n---\n# Questions`;

test("a slide fits, and its notes stay in their window", async () => {
  const opened = await play();
  const { page } = opened;
  await drop(page, { "week-1.md": DECK });
  await press(page, "Present these notes");
  await page.locator(".deck-slide[data-layout]").waitFor();
  assert.equal(await page.locator(".text-slide").evaluate((slide) => slide.scrollHeight - slide.clientHeight), 0);
  assert.deepEqual(await violations(page), []);

  const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("s")]);
  await notes.getByText("Speak slowly").waitFor();
  await notes.close();

  await page.locator("#overview").click();
  await page.locator(".slide-card", { hasText: "Questions" }).waitFor();
  assert.equal(await page.getByText("Speak slowly").count(), 0);
  assertQuiet(opened);
});

const DEMO = "---\nmarp: true\n---\n# Demo\n```sh\nkubectl create deployment demo --image=nginx\nkubectl describe nodes\n```\n\n---\n# Questions\nAny?";

/**
 * Presents the demo, up to the end of its first command.
 * @param {import("playwright-core").Page} page
 */
async function startDemo(page) {
  await drop(page, { "demo.md": DEMO });
  await press(page, "Present these notes");
  await page.locator(".deck-slide[data-layout]").waitFor();
  await keys(page, "PageDown");
  await advanceUntil(page, page.locator(".stage-card", { hasText: "deployment.apps/demo created" }));
}

/**
 * Types a command after the key that opens the command line.
 * @param {import("playwright-core").Page} page
 * @param {string} line
 */
async function improvise(page, line) {
  await keys(page, "/");
  await page.keyboard.type(`${line}\n`);
}

test("long output scrolls from its start, and a slide with only text takes commands", async () => {
  const opened = await play();
  const { page } = opened;
  const output = page.locator(".stage-card pre");
  await startDemo(page);

  await keys(page, "PageDown");
  await advanceUntil(page, output.filter({ hasText: /^Name:.*Allocatable:/s }));
  await output.hover();
  await page.mouse.wheel(0, 200);
  await advanceUntil(page, () => output.evaluate((block) => block.scrollTop > 0));
  assert.deepEqual(await violations(page), []);

  await keys(page, "PageDown");
  await page.locator(".text-slide", { hasText: "Any?" }).waitFor();
  assert.equal(await output.count(), 0);
  await improvise(page, "kubectl get pods -A");
  await advanceUntil(page, output.filter({ hasText: /^NAMESPACE.*demo/s }));
  assert.equal(await output.evaluate((block) => block.scrollTop), 0);
  assertQuiet(opened);
});

test("a reload returns to the step of a slide, and a copy of its scene opens beside the deck", async () => {
  const opened = await play();
  const { page } = opened;
  await startDemo(page);
  const deck = new URL(page.url()).hash.replace("slide-1/", "");
  const secondStep = page.locator(".stage-card pre", { hasText: /^Name:.*Allocatable:/s });
  await keys(page, "PageDown");
  await advanceUntil(page, secondStep);

  await page.reload();
  await advanceUntil(page, secondStep);

  await page.locator("#present-more summary").click();
  await page.locator("#edit-scene").click();
  await advanceUntil(page, page.locator(".editor").getByRole("button", { name: "Present" }));
  await page.locator(".present-notes").waitFor();
  assert.equal(new URL(page.url()).hash, deck);
  assertQuiet(opened);
});

test("a slide joins the lines of its command, and its link opens at that command", async () => {
  const opened = await play();
  const { page, context } = opened;
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await drop(page, { "demo.md": DEMO.replace("Any?", "```sh\nkubectl create \\\n  configmap last\n```") });
  await press(page, "Present these notes");
  await page.locator(".deck-slide[data-layout]").waitFor();
  await keys(page, "PageDown", "PageDown", "PageDown", "PageDown");
  await advanceUntil(page, page.locator(".present-last code", { hasText: "kubectl create configmap last" }));

  await page.locator("#present-more > summary").click();
  await page.locator("#link-scene").click();
  await advanceUntil(page, async () => /#scene\/\d+\..+\/3$/.test(await page.evaluate(() => navigator.clipboard.readText())));
  assertQuiet(opened);
});

test("a repair stays for the next slide, until its step is reset", async () => {
  const opened = await play();
  const { page } = opened;
  const slides = ["first", "second"].map((name) => `# Demo\n\`\`\`sh\nkubectl create configmap ${name} -n demo\n\`\`\`\n`);
  await drop(page, { "demo.md": `---\nmarp: true\n---\n${slides.join("\n---\n")}` });
  await press(page, "Present these notes");
  await page.locator(".deck-slide[data-layout]").waitFor();
  const error = page.getByText('namespaces "demo" not found');
  await keys(page, "PageDown");
  await advanceUntil(page, error);

  await improvise(page, "kubectl create namespace demo");
  await advanceUntil(page, page.getByText("namespace/demo created"));
  assert.equal(await page.getByText("Next discards your changes").count(), 0);
  await keys(page, "Escape", "PageDown");
  await page.locator(".text-slide", { hasText: "second" }).waitFor();
  await keys(page, "PageDown");
  await advanceUntil(page, page.getByText("configmap/second created"));

  await keys(page, "PageUp", "PageUp");
  await advanceUntil(page, page.getByText("namespace/demo created"));
  await keys(page, "r");
  await advanceUntil(page, error);
  await keys(page, "PageDown", "PageDown");
  await advanceUntil(page, page.locator(".present-last", { hasText: "configmap second" }));
  await advanceUntil(page, error);
  assertQuiet(opened);
});

test("the editor compares with the slides' cluster, and returns to the command line", async () => {
  const opened = await play();
  const { page } = opened;
  await startDemo(page);

  await improvise(page, "kubectl edit deployment demo");
  await advanceUntil(page, page.locator("#dock-editor .cm-content:focus", { hasText: "name: demo" }));
  await page.keyboard.type("/replicas: 1\n$r2");
  await page.locator(".differs", { hasText: "in the cluster: 1" }).waitFor();

  await page.keyboard.type(":wq\n");
  await advanceUntil(page, page.getByText("deployment.apps/demo edited"));
  await page.locator("#present-command:focus").waitFor();
  assert.equal(await page.locator(".dock").isVisible(), false);
  assertQuiet(opened);
});
