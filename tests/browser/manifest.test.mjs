// @ts-check
// The wiring of the Manifest pane to the diagram, the handles and the editor. The `session` crate tests its contents.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { diagram, settled } from "./hands.mjs";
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

test("lines, shapes, handles and the editor lead to each other", async () => {
  const opened = await play("", { height: 650 });
  const { page } = opened;
  await diagram(page, "Service");
  await press(page, "Manifest");
  await advanceUntil(page, line(page, "kind: Service"));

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

  // In a file with several objects, Edit goes to the subject.
  await type(page, "for n in one two; do echo ---; kubectl create configmap $n --dry-run=client -o yaml; done > both.yaml; kubectl apply -f both.yaml");
  await type(page, "kubectl get configmap two");
  await diagram(page, "ConfigMap");
  await advanceUntil(page, line(page, "name: two"));
  await page.locator(".manifest-pane").getByRole("button", { name: "Edit" }).click();
  await advanceUntil(page, page.locator(".cm-line:has-text('name: one') ~ .cm-line.linked", { hasText: "apiVersion" }));

  await type(page, "kubectl create secret generic db --from-literal=password=hunter2");
  await diagram(page, "Secret");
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
