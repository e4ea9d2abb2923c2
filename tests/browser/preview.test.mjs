// @ts-check
// What a scene and a lesson show before any module has arrived, and how the live page takes over.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { baseUrl, close, newProfile, type } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

/** Returns a page whose locators reach into the preview's shadow tree. */
async function newPage() {
  const context = await newProfile();
  await context.addInitScript(() => {
    const { attachShadow } = Element.prototype;
    Element.prototype.attachShadow = function (options) {
      return attachShadow.call(this, { ...options, mode: "open" });
    };
  });

  const page = await context.newPage();
  await page.setViewportSize({ width: 1366, height: 768 });
  return page;
}

/**
 * Opens an address without its modules. Returns a function that lets them arrive, and waits for the live page.
 * @param {Page} page
 * @param {string} address
 */
async function openWithoutModules(page, address) {
  let release = () => {};
  const released = new Promise((resolve) => (release = () => resolve(undefined)));
  await page.route(/\.(bin|wasm)$/, (route) => released.then(() => route.continue()));
  await page.goto((await baseUrl()) + address, { waitUntil: "commit" });

  return async () => {
    release();
    await page.locator("#still").waitFor({ state: "detached" });
  };
}

test("the stills go forward and back, and a queued tap runs at its stage", async () => {
  const page = await newPage();
  const goLive = await openWithoutModules(page, "#scene/labels/1/99");
  await page.locator(".scene-choices").waitFor();
  await page.getByRole("button", { name: "Next" }).click();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("PageUp");
  await page.locator(".present-last", { hasText: "pod/web-c unlabeled" }).waitFor();

  await page.locator('[data-handle^="Remove"][data-handle*="web-a"]').first().click();
  await page.getByText(/^Queued until the cluster starts/).waitFor();

  await goLive();
  await advanceUntil(page, page.locator(".present-last", { hasText: "pod/web-a unlabeled" }));
  assert.equal(new URL(page.url()).hash, "#scene/9/2");
});

test("the live scene has the sentence and the layout of its still", async () => {
  const page = await newPage();
  const goLive = await openWithoutModules(page, "#scene/service/3/99");
  // By this stage, the Pods have been replaced, so their order depends on how the scene got there.
  const pod = (await page.locator(".drawing text", { hasText: /^web-/ }).first().textContent()) ?? "";
  const parts = [page.locator("#told"), page.locator(".drawing text", { hasText: pod }).first()];
  const measure = () => Promise.all(parts.map(async (part) => ({ x: NaN, y: NaN, text: await part.textContent(), ...(await part.boundingBox()) })));

  const before = await measure();
  await goLive();
  for (const [index, live] of (await measure()).entries()) {
    const still = before[index];
    assert.equal(live.text, still.text);
    // The page's font may have arrived meanwhile.
    assert.ok(Math.hypot(live.x - still.x, live.y - still.y) < 6, JSON.stringify({ still, live }));
  }
});

test("a lesson shows its text first, unless it has a saved run", async () => {
  const page = await newPage();
  const goLive = await openWithoutModules(page, "#lesson/service");
  const paragraph = page.locator(".lesson .prose > p").first();
  const text = await paragraph.textContent();
  await goLive();
  assert.equal(await paragraph.textContent(), text);

  await type(page, "kubectl create namespace mine");
  await advanceUntil(page, () => page.evaluate(() => Boolean(Reflect.get(globalThis, "orreryRuns").find(location.hash))));
  await page.addInitScript(() => {
    const record = () => document.querySelector(".has-preview") && Object.assign(globalThis, { hadPreview: true });
    new MutationObserver(record).observe(document, { subtree: true, attributeFilter: ["class"] });
  });
  await page.reload();
  await page.locator("body .lesson .prose").waitFor();
  assert.equal(await page.evaluate(() => "hadPreview" in globalThis), false);
});
