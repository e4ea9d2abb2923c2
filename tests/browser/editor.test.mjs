// The editor knows the API: it completes, explains, marks what is wrong, and takes what people paste.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { replaceText } from "./editor-text.mjs";
import { advance } from "./clock.mjs";
import { assertQuiet, close, open, openTab, outline, play, press, type, violations, web } from "./harness.mjs";

after(close);

/** Opens the editor of the first cluster with nothing in it. */
async function edit() {
  const opened = await play();
  await openTab(opened.page, "Files");
  await opened.page.getByLabel("YAML", { exact: true }).click();
  const field = opened.page.locator(".cm-content");
  await field.waitFor();
  await field.press("ControlOrMeta+a");
  await field.press("Delete");
  return { ...opened, field, text: () => field.evaluate((dom) => [...dom.querySelectorAll(".cm-line")].map((l) => [...l.childNodes].filter((node) => !node.matches?.(".differs") && !node.querySelector?.(".differs")).map((node) => node.textContent).join("").trimEnd()).join("\n")) };
}

/** Pastes as a person does. */
const paste = (field, text) =>
  field.evaluate((dom, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    dom.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);

/** Takes the completion of what was typed, no sooner than it can be read. */
async function complete(page, typed) {
  const offered = page.locator(".cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled) [aria-selected]");
  await offered.getByText(typed, { exact: true }).waitFor();
  // CodeMirror ignores Enter for 75 ms after the list opens, and measures that with `Date.now()`.
  await page.evaluate(() => {
    const { now } = Date;
    Date.now = () => now() + 100;
  });
  await page.keyboard.press("Enter");
}

const POD = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: solo\nspec:\n  containers:\n  - name: solo\n    image: nginx:1.29";

test("a template, a completion, a mark at a mistake, and the pod runs", async () => {
  const opened = await edit();
  const { page, field, text } = opened;
  await paste(field, `$ cat pod.yaml\r\n${POD.replace("name: solo\n    image", "name: “solo”\n    imgae")}\r\n`);
  await page.locator(".cm-lintRange-error").first().waitFor();
  await page.locator(".cm-lintRange-error", { hasText: "imgae" }).hover();
  await page.locator(".cm-tooltip").getByText("Did you mean image?").waitFor();
  assert.ok((await text()).includes('- name: "solo"'), await text());

  await field.press("ControlOrMeta+a");
  await paste(field, POD);
  await field.press("ControlOrMeta+End");
  await field.press("Enter");
  await page.keyboard.type("imagePullP");
  await complete(page, "imagePullP");
  await page.locator(".cm-tooltip-autocomplete").getByText("IfNotPresent").waitFor();
  await page.keyboard.type("IfN");
  await complete(page, "IfN");
  assert.ok((await text()).endsWith("imagePullPolicy: IfNotPresent"), await text());
  await page.keyboard.press("ControlOrMeta+Enter");
  await page.getByText("pod/solo created").waitFor();
  assertQuiet(opened);
});

test("a step's file is highlighted before any click, and a mistake is explained at the line to fix", async () => {
  const { page } = await open("#lesson/configmap", { height: 650 });
  await page.getByRole("tab", { name: "config.yaml", selected: true }).waitFor();
  await page.locator(".cm-line span", { hasText: "apiVersion" }).first().waitFor();

  await replaceText(page.getByLabel("YAML", { exact: true }), POD.replace("spec:", "spec:\n  priority:0"));
  await press(page, "Apply");
  await page.locator("#apply-result .problem", { hasText: /^Line 6: mapping values are not allowed/ }).waitFor();
  await page.locator(".cm-line.mistaken:has-text('priority:0') + .explanation").getByText("Add a space after the colon.").waitFor();
  assert.ok((await page.locator(".cm-scroller").boundingBox()).height >= 18 * 18);

  await press(page, "File menu");
  assert.deepEqual(await violations(page), []);
  await press(page, "Close config.yaml");
  await page.locator("#dock-editor").waitFor({ state: "hidden" });
});

test("the editor says what the cluster has instead, and keeps its files over a reload", async () => {
  const { page, field } = await edit();
  await paste(field, "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: 7");
  await page.locator(".differs", { hasText: "in the cluster: 3" }).waitFor();
  await page.reload();
  await openTab(page, "Files");
  await page.getByLabel("YAML", { exact: true }).click();
  await page.locator(".cm-content", { hasText: "replicas: 7" }).waitFor();
});

test("keys and pastes in the editor are the editor's, and the cluster stays", async () => {
  const { page, context, field, text, items } = await edit();
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.evaluate((text) => navigator.clipboard.writeText(text), POD);
  await field.press("ControlOrMeta+v");
  await page.keyboard.type(" # a/b");
  assert.equal(await text(), `${POD} # a/b`);
  await field.press("ControlOrMeta+z");
  await advance(page, 1);
  assert.deepEqual(web(await outline(page)), web(items));
  assert.equal(await page.locator(".toast").count(), 0);
});

test("a manifest that is pasted onto the stage opens in the editor", async () => {
  const { page, items } = await play();
  await paste(page.locator("body"), "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: solo");
  await page.locator(".cm-content", { hasText: "name: solo" }).waitFor();
  await advance(page, 1);
  assert.deepEqual(web(await outline(page)), web(items));
});

test("nano opens a file, and the terminal applies what was written into it", async () => {
  const opened = await play();
  const { page } = opened;
  await type(page, "nano mine.yaml");
  await page.getByRole("tab", { name: "mine.yaml", selected: true }).waitFor();
  await paste(page.locator(".cm-content"), POD);
  await page.locator(".cm-content", { hasText: "name: solo" }).waitFor();
  await type(page, "kubectl apply -f mine.yaml");
  await page.locator(".terminal pre", { hasText: "pod/solo created" }).waitFor();
  assertQuiet(opened);
});
