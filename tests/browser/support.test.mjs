// @ts-check
// Older and other browsers: the message in one that can't run the page, and the features that a supported one may lack.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { replaceText } from "./editor-text.mjs";
import { storedRun } from "./hands.mjs";
import { baseUrl, close, newProfile, openTab, play, press } from "./harness.mjs";

after(close);

/** @type {Record<string, (page: import("playwright-core").Page) => Promise<unknown>>} */
const LIMITATIONS = {
  WebAssembly: (page) => page.addInitScript(() => Reflect.deleteProperty(globalThis, "WebAssembly")),
  "the :has() selector": (page) =>
    page.route("**/page-*.css", async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replaceAll(":has(", ":unknown(") });
    }),
};

for (const [feature, remove] of Object.entries(LIMITATIONS)) {
  test(`a browser without ${feature} is told which versions work`, async () => {
    const page = await (await newProfile({ realTime: true })).newPage();
    /** @type {Error[]} */
    const errors = [];
    page.on("pageerror", (error) => errors.push(error));
    await remove(page);
    await page.goto(await baseUrl());
    await page.getByRole("alert").getByText("Firefox 121").waitFor();
    assert.deepEqual([errors, page.workers()], [[], []]);
  });
}

test("the file menu works in a browser without the Popover API", async () => {
  const init = () => {
    for (const name of ["popover", "showPopover", "hidePopover", "togglePopover"]) Reflect.deleteProperty(HTMLElement.prototype, name);
    Reflect.deleteProperty(HTMLButtonElement.prototype, "popoverTargetElement");
  };
  const { page, errors } = await play("", { init });
  const item = page.getByRole("button", { name: "Vim keys" });
  await openTab(page, "Files");

  for (const dismiss of [() => page.keyboard.press("Escape"), () => page.mouse.click(5, 5), () => item.click()]) {
    await press(page, "File menu");
    await item.waitFor();
    await dismiss();
    assert.equal(await item.isVisible(), false);
  }
  await page.locator(".modeline", { hasText: "NORMAL" }).waitFor();
  assert.deepEqual(errors, []);
});

test("a draft opens no permission prompt in Firefox", async () => {
  const init = () => {
    const prompts = Object.assign(globalThis, { storagePrompts: 0 });
    Object.defineProperty(navigator, "userAgent", { value: "Mozilla/5.0 (X11; Linux x86_64; rv:121.0) Gecko/20100101 Firefox/121.0" });
    Object.assign(navigator.permissions, { query: async () => ({ state: "prompt" }) });
    navigator.storage.persist = async () => (prompts.storagePrompts++, true);
  };
  const { page } = await play("", { init });
  await openTab(page, "Files");
  await replaceText(page.getByLabel("YAML", { exact: true }), "first: draft");

  await storedRun(page, ({ editor }) => editor?.drafts.some(({ text }) => text === "first: draft"));
  assert.equal(await page.evaluate("storagePrompts"), 0);
});

test("a link is copied although the browser denies the Clipboard API", async () => {
  const init = () => {
    navigator.clipboard.writeText = () => Promise.reject(new DOMException("Write permission denied.", "NotAllowedError"));
    addEventListener("copy", ({ target }) => Object.assign(globalThis, { copied: /** @type {HTMLTextAreaElement} */ (target).value }));
  };
  const { page, errors } = await play("", { init });
  await press(page, "Share");
  await page.getByRole("dialog").getByRole("button", { name: "Copy", exact: true }).click();

  await page.waitForFunction(() => "copied" in globalThis);
  assert.equal(await page.evaluate("copied"), await page.locator("#share-link").inputValue());
  assert.deepEqual(errors, []);
});
