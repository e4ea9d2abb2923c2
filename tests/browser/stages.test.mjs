// @ts-check
// The wiring of a scene's stages: the space for the diagram, the emphasis and the question.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { keys } from "./hands.mjs";
import { assertQuiet, close, open, violations } from "./harness.mjs";

after(close);

/** The worker opens the nearest stage that exists, which here is the question. */
const QUESTION = "#scene/9/1/99";

/** Measures the figure, which the diagram shares with its card, and the text. Runs in the page. */
function measure() {
  const element = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (document.querySelector(selector));
  const isSmall = (/** @type {Element} */ text) => {
    const scale = text instanceof SVGGraphicsElement ? (text.getScreenCTM()?.a ?? 1) : 1;
    return parseFloat(getComputedStyle(text).fontSize) * scale < 11.9;
  };
  const texts = [...document.querySelectorAll(".present *")].filter(
    (text) => text.childElementCount === 0 && text.textContent?.trim() && text.getBoundingClientRect().width > 1,
  );

  return {
    figure: { width: element(".card-area").offsetWidth, height: element(".card-area").offsetHeight },
    smallTexts: texts.filter(isSmall).map((text) => text.textContent),
    isCut: element("#told").scrollHeight > element("#told").clientHeight + 2,
    nextSize: Math.min(element("#next-hop").offsetWidth, element("#next-hop").offsetHeight),
    exitRight: element("#leave").getBoundingClientRect().right,
  };
}

for (const { width, height, figureHeight } of [
  { width: 390, height: 664, figureHeight: 500 },
  { width: 360, height: 600, figureHeight: 436 },
  { width: 844, height: 390, figureHeight: 300 },
]) {
  test(`at ${width}x${height}, the figure keeps its size and all text is readable`, async () => {
    const { page } = await open(QUESTION, { width, height });
    await advanceUntil(page, page.locator(".scene-choices"));
    await advance(page, 0);
    const question = await page.evaluate(measure);

    await keys(page, "PageDown");
    await advanceUntil(page, page.locator(".present-last", { hasText: "unlabeled" }));
    await advanceUntil(page, page.locator(".part-ring").first());
    await page.locator("#told .part-1").first().waitFor();
    const command = await page.evaluate(measure);

    await page.evaluate(() => (location.hash = "#scene/deployment/4"));
    await advanceUntil(page, page.locator(".future.twin .figure").first());
    await advance(page, 15);
    assert.deepEqual((await page.evaluate(measure)).smallTexts, [], "in two futures");

    assert.deepEqual(command.figure, question.figure);
    for (const { figure, smallTexts, isCut, nextSize, exitRight } of [question, command]) {
      assert.ok(figure.width >= width && figure.height >= figureHeight, JSON.stringify(figure));
      assert.deepEqual(smallTexts, []);
      assert.ok(!isCut, "the whole sentence shows");
      assert.ok(nextSize >= 44 && exitRight <= width, JSON.stringify({ nextSize, exitRight }));
    }
  });
}

test("on a full 16:9 screen, a sentence of the greatest length isn't cut", async () => {
  const { page } = await open(QUESTION, { width: 1366, height: 768 });
  await advanceUntil(page, page.locator(".scene-choices"));
  await page.locator("#told > span").evaluate((sentence) => sentence.append("Deployment ".repeat(8).slice(sentence.textContent?.length)));
  assert.ok(!(await page.evaluate(measure)).isCut);
});

test("the answer marks the right choice and the pick, and explains each choice", async () => {
  const opened = await open(QUESTION);
  const { page } = opened;
  const choices = page.locator(".scene-choices > button");
  const right = page.locator(".scene-choices > .is-right");
  await advanceUntil(page, choices.first());
  await choices.first().click();
  assert.equal(await right.count(), 0);

  await keys(page, "/");
  await page.locator("#present-command:focus").waitFor();
  while ((await right.count()) === 0) {
    assert.match(page.url(), /#scene\/9/, "the scene answers its question");
    await keys(page, "PageDown");
    await advance(page, 0);
  }
  assert.equal(await choices.first().getAttribute("aria-pressed"), "true");

  const explanation = await page.locator("#told").textContent();
  await choices.last().click();
  await advanceUntil(page, async () => (await page.locator("#told").textContent()) !== explanation);
  assert.deepEqual(await violations(page), []);
  assertQuiet(opened);
});

test("a short timeline leaves out the labels that it would have to cut", async () => {
  const { page, context } = await open("#scene/namespace/4");
  await advanceUntil(page, page.locator(".present-last", { hasText: "scaled" }));
  const [notes] = await Promise.all([context.waitForEvent("page"), page.keyboard.press("s")]);
  await notes.setViewportSize({ width: 480, height: 720 });
  await notes.locator(".deed b").first().waitFor({ state: "attached" });

  const isCut = (/** @type {Element} */ word) => word.clientWidth > 0 && word.scrollWidth > word.clientWidth;
  for (const word of await notes.locator(".deed b > span:first-child").all()) assert.equal(await word.evaluate(isCut), false);
  await notes.close();
});
