// @ts-check
// The wiring of the manifest to the diagram, the handles and the editor. The `session` crate tests its contents.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { diagram, inDetails, settled } from "./hands.mjs";
import { assertQuiet, close, editorText, open, play, press, type, violations } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

/**
 * Returns the pane's first line with a text.
 * @param {Page} page
 * @param {string} text
 * @param {string} [state] A further selector, such as `.linked`.
 */
const line = (page, text, state = "") => page.locator(`.manifest-line${state}`, { hasText: text }).first();

/**
 * Waits for the sentence about a field.
 * @param {Page} page
 * @param {string} field
 */
const described = (page, field) => page.locator("#field-tip code", { hasText: field }).waitFor();

/**
 * Returns the box of the first element that matches a selector, once the layout has settled.
 * @param {Page} page
 * @param {string} selector
 * @returns {Promise<DOMRect>}
 */
async function box(page, selector) {
  await settled(page);
  return page.locator(selector).first().evaluate((element) => element.getBoundingClientRect().toJSON());
}

/**
 * Points at a line, and checks that its whole sentence appears in Details, without covering the line.
 * @param {Page} page
 * @param {string} field
 */
async function checkSentence(page, field) {
  await line(page, `${field}:`).hover();
  await described(page, field);

  const [pane, pointed, note] = [await box(page, "#details"), await box(page, ".manifest-line:hover"), await box(page, ".field-note")];
  assert.ok(note.top >= pointed.top + pointed.height / 2 && note.bottom <= pane.bottom + 1, "the sentence is out of place");
  assert.ok(await page.locator(".field-note").evaluate((note) => note.scrollHeight <= note.clientHeight), "the sentence is cut off");
}

test("lines, shapes, handles and the editor lead to each other", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;
  await diagram(page, "Service");
  const canvas = await box(page, ".canvas");
  await inDetails(page, "Manifest");
  await advanceUntil(page, line(page, "kind: Service"));
  assert.deepEqual(await box(page, ".canvas"), canvas);

  // The selector leads to its chip, the three Pods and the template's label.
  await line(page, "selector:").focus();
  await page.keyboard.press("ArrowDown");
  await described(page, "spec.selector");
  assert.equal(await page.locator(".field-ring.linked").count(), 4);
  await page.getByRole("group", { name: "Deployment web" }).locator(".linked", { hasText: "app: web" }).waitFor();

  await press(page, "Change the targetPort of port 80");
  await page.locator(".handle-preview input").fill("8080");
  await advanceUntil(page, line(page, "targetPort: 8080", ".added"));
  await page.getByText("Preview, not applied").waitFor();
  await page.keyboard.press("Enter");
  await advanceUntil(page, page.getByRole("button", { name: "Save as file" }));
  await advanceUntil(page, line(page, "targetPort: 8080", ".added.mismatched"));
  await line(page, "targetPort: 8080").hover();
  await page.locator(".field-ring.linked.mismatched").first().waitFor();
  assert.deepEqual(await violations(page), []);

  const [download] = await Promise.all([page.waitForEvent("download"), press(page, "Save as file")]);
  await page.locator(".manifest-pane").getByRole("button", { name: "Edit" }).click();
  await advanceUntil(page, page.locator(".cm-line.mismatched", { hasText: "targetPort" }));
  assert.equal(await readFile(await download.path(), "utf8"), await editorText(page));
  await page.locator(".cm-line", { hasText: "selector:" }).hover();
  await described(page, "spec.selector");
  assert.equal(await page.locator(".field-ring.linked").count(), 4);

  // In a file with several objects, Edit goes to the subject.
  await type(page, "for n in one two; do echo ---; kubectl create configmap $n --dry-run=client -o yaml; done > both.yaml; kubectl apply -f both.yaml");
  await type(page, "kubectl get configmap two");
  await diagram(page, "ConfigMap");
  await inDetails(page, "Manifest");
  await advanceUntil(page, line(page, "name: two"));
  await page.locator(".manifest-pane").getByRole("button", { name: "Edit" }).click();
  await advanceUntil(page, page.locator(".cm-line:has-text('name: one') ~ .cm-line.linked", { hasText: "apiVersion" }));

  await type(page, "kubectl create secret generic db --from-literal=password=hunter2");
  await diagram(page, "Secret");
  await inDetails(page, "Manifest");
  await advanceUntil(page, line(page, "password:"));
  assert.equal(await line(page, btoa("hunter2")).count(), 0);
  await press(page, "Show values");
  await advanceUntil(page, line(page, btoa("hunter2")));
  assertQuiet(opened);
});

test("a tap on a shape finds its line below a narrow figure", async () => {
  const opened = await open("?embed&show=service", { width: 390, height: 664, theme: "dark" });
  const { page, context } = opened;
  await press(page, "Manifest");
  await advanceUntil(page, line(page, "kind: Service"));
  await settled(page);

  const port = await page.locator(".drawing text", { hasText: "80 →" }).boundingBox();
  const pane = await page.locator(".manifest-pane").boundingBox();
  assert.ok(port && pane && pane.y > port.y);

  const devtools = await context.newCDPSession(page);
  await devtools.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: port.x + 4, y: port.y + port.height / 2 }] });
  await devtools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await line(page, "port: 80", ".linked").waitFor();
  assert.deepEqual(await violations(page), []);
  assertQuiet(opened);
});

test("a figure's editor stays beside the diagram when a command changes the subject", async () => {
  const opened = await open("?embed&terminal&show=configmap", { width: 720, height: 640 });
  const { page } = opened;
  const prompt = page.locator("#command");
  await prompt.fill("kubectl create configmap first");
  await prompt.press("Enter");
  await press(page, "Manifest");
  await advanceUntil(page, line(page, "name: first"));
  await page.locator(".manifest-pane").getByRole("button", { name: "Edit" }).first().click();
  await advanceUntil(page, page.locator("#dock-editor .cm-content"));

  await prompt.fill("kubectl create configmap second");
  await prompt.press("Enter");
  await advanceUntil(page, line(page, "name: second"));
  const [editor, canvas] = [await box(page, "#dock-editor"), await box(page, ".canvas")];
  assert.ok(editor.right <= canvas.left + 1, "the editor covers the diagram");
  assertQuiet(opened);
});

test("a shape scrolls Details to its line, and a line leads to whoever set it", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;
  await type(page, "kubectl set image deployment/web nginx=nginx:1.26");
  await diagram(page, "Service");
  await inDetails(page, "Service web");
  await inDetails(page, "Manifest");
  await advanceUntil(page, line(page, "kind: Service"));

  await page.getByRole("button", { name: "Change the targetPort of port 80" }).hover();
  await line(page, "targetPort", ".linked").waitFor();
  assert.ok((await box(page, ".manifest-line.linked")).bottom <= (await box(page, ".field-note")).top, "the line is out of view");

  // The Service diagram doesn't draw the Deployment.
  await type(page, "kubectl get deployments");
  await page.locator(".terminal pre button", { hasText: /^web$/ }).last().click();
  await diagram(page, "Service");
  await advanceUntil(page, line(page, "kind: Deployment"));
  await line(page, "image: nginx:1.26", ":not(.removed)").click();
  await press(page, "Who set this?");
  await page.locator(".written .said", { hasText: "kubectl set image" }).waitFor();

  await line(page, "replicas: 3").press("Enter");
  await page.locator(".written > .lead", { hasText: "replicas is 3" }).waitFor();
  assertQuiet(opened);
});

test("on a phone, the manifest has room for a field's sentence", async () => {
  const opened = await play("", { width: 390, height: 664 });
  const { page } = opened;
  await diagram(page, "Service");
  await page.locator('.figure[data-key="service/default/web"]').dispatchEvent("click");
  await inDetails(page, "Manifest");
  await advanceUntil(page, line(page, "kind: Service"));
  await checkSentence(page, "selector");
  assert.deepEqual(await violations(page), []);
  assertQuiet(opened);
});
