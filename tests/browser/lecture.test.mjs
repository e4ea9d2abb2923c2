// @ts-check
// The wiring of the lecture: keys, addresses, the overview, the notes and the QR code. The `session` crate's `scene` tests check
// what the steps do.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import jsQR from "jsqr";
import { advance, advanceUntil } from "./clock.mjs";
import { autosaved, keys, present, presentLecture } from "./hands.mjs";
import { assertQuiet, close, open, play, press, type, violations } from "./harness.mjs";
import { roomUrl } from "./room-url.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

/**
 * @param {Page} page
 * @param {string} text
 */
const showsOutput = (page, text) => advanceUntil(page, page.locator(".present-last", { hasText: text }));

/**
 * Waits until the URL names a step.
 * @param {Page} page
 * @param {string} address
 */
const isAt = (page, address) => advanceUntil(page, () => page.url().endsWith(address));

/**
 * Goes stage by stage to an address, and returns the number of presses.
 * @param {Page} page
 * @param {string} key
 * @param {string} address
 * @param {Page} window The window that gets the key.
 */
async function pressUntil(page, key, address, window = page) {
  let presses = 0;
  for (; !page.url().endsWith(address); presses++) {
    const before = page.url();
    await window.keyboard.press(key);
    await advanceUntil(page, () => page.url() !== before);
  }
  return presses;
}

/**
 * Returns the text of the QR code in a screenshot of the whole page.
 * @param {Page} page
 */
async function scan(page) {
  const toPixels = async (/** @type {string} */ base64) => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (char) => char.charCodeAt(0))]));
    const context = /** @type {OffscreenCanvasRenderingContext2D} */ (new OffscreenCanvas(image.width, image.height).getContext("2d"));
    context.drawImage(image, 0, 0);
    return { pixels: context.getImageData(0, 0, image.width, image.height).data, width: image.width, height: image.height };
  };

  const { pixels, width, height } = await page.evaluate(toPixels, (await page.screenshot()).toString("base64"));
  // @ts-expect-error The package declares a default export, but its CommonJS module is the function itself.
  return jsQR(pixels, width, height)?.data;
}

test("on a phone, Teach opens the lecture, and a scene offers its chapter", async () => {
  const { page } = await open("", { width: 390, height: 664 });
  await presentLecture(page);
  await isAt(page, "#scene/1");
  await advanceUntil(page, page.locator(".present .stage .drawing"));
  assert.equal(await page.getByRole("link", { name: "Read the chapter" }).getAttribute("href"), "guide/cluster/");
  await page.locator("#leave").click();
  await advanceUntil(page, () => !page.url().includes("#scene"));
});

test("a remote goes through steps and scenes, and Next discards an improvised change", async () => {
  const opened = await open("#scene/9/1/99");
  const { page } = opened;
  await advanceUntil(page, page.getByRole("heading", { name: "Labels and selectors" }));

  await keys(page, "PageDown");
  await showsOutput(page, "pod/web-c unlabeled");
  await isAt(page, "#scene/9/2");
  const sentence = await page.locator("#told").textContent();
  assert.deepEqual(await violations(page), []);

  await page.getByRole("button", { name: /^Remove .* from web-a/ }).click();
  await showsOutput(page, "pod/web-a unlabeled");
  await advanceUntil(page, async () => (await page.locator("#told").textContent()) !== sentence);

  await page.getByText("Next discards your changes").waitFor();

  const presses = await pressUntil(page, "ArrowRight", "#scene/9/3");
  await showsOutput(page, "pod/web-c labeled");
  for (let count = 0; count < presses; count++) await keys(page, "PageUp");
  await showsOutput(page, "pod/web-c unlabeled");
  assert.equal(await page.locator("#told").textContent(), sentence);
  await advanceUntil(page, page.getByRole("button", { name: /^Remove .* from web-a/ }));

  await keys(page, "Shift+PageDown");
  await isAt(page, "#scene/10");
  assertQuiet(opened);
});

test("the QR code in a screenshot holds only the scene's address, and another opens an improvised state", async () => {
  const { page } = await open("", { url: `${await roomUrl()}#scene/9/2` });
  await showsOutput(page, "pod/web-c unlabeled");
  assert.equal(await scan(page), `${await roomUrl()}#scene/9`);

  await page.locator("#present-more > summary").click();
  await press(page, "Show a QR code for this state");
  await page.locator(".large-code svg").waitFor();
  await page.goto((await scan(page)) ?? assert.fail("the large code can't be read"));
  await advanceUntil(page, page.locator('.app:not(.present) .stage [data-key="pod/default/web-c"]'));
});

test("the overview starts the lecture, the notes follow it, and Exit returns to the user's cluster", async () => {
  const { page, context } = await play("", { fresh: true });
  await type(page, "kubectl create deployment own --image=nginx");
  await autosaved(page, "kubectl create deployment own");
  await present(page);
  await keys(page, "o");
  await page.getByRole("button", { name: "9 Labels and selectors" }).waitFor();
  assert.deepEqual(await violations(page), []);

  await page.getByRole("button", { name: "9 Labels and selectors" }).click();
  await advanceUntil(page, page.getByRole("heading", { name: "Labels and selectors", level: 1 }));
  const [notes] = await Promise.all([context.waitForEvent("page"), keys(page, "s")]);
  await notes.getByText("Ask the room").waitFor();
  await pressUntil(page, "PageDown", "#scene/9/2", notes);
  await notes.locator("[aria-current]", { hasText: "Unlabel" }).waitFor();
  await showsOutput(page, "pod/web-c unlabeled");

  await Promise.all([notes.waitForEvent("close"), page.locator("#leave").click()]);
  await advanceUntil(page, page.locator('.stage [data-key^="pod/default/own-"]').first());
});

test("on a phone, a scene has its handles and steps, and nothing scrolls sideways", async () => {
  const { page } = await open("#scene/9/1/99", { width: 390, height: 844 });
  await advanceUntil(page, page.getByRole("button", { name: /^Remove .* from web-a/ }));
  await page.getByRole("button", { name: /^Remove .* from web-a/ }).click();
  await showsOutput(page, "pod/web-a unlabeled");

  await press(page, "Next");
  await showsOutput(page, "pod/web-c unlabeled");
  await advance(page, 0);
  const exit = await page.locator("#leave").boundingBox();
  assert.ok(exit && exit.x + exit.width <= 390 && exit.y + exit.height <= 844, JSON.stringify(exit));
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
});
