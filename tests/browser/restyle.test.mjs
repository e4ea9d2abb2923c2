// @ts-check
// Chromium combines all `:has()` rules when it decides what to restyle. If one of them ends in `span`, each new element restyles
// every `span` of the page, and if one ends in `*` or `:not()`, all elements. That delays typing, so end such rules in a class.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { close, launch, play } from "./harness.mjs";

after(close);

test("new elements don't restyle the existing ones", async () => {
  const COPIES = 1000;
  const { page } = await play("");
  const browser = await launch();

  /** @param {number} count */
  const add = (count) => page.locator(".canvas").first().evaluate((canvas, count) => {
    canvas.insertAdjacentHTML("beforeend", '<div><button><span></span><svg><g class="figure"><rect/><text/></g></svg></button></div>'.repeat(count));
    return canvas.getBoundingClientRect().width;
  }, count);

  await add(COPIES);
  await browser.startTracing(page, { categories: ["devtools.timeline"] });
  await add(1);

  /** @type {{name: string, args: {elementCount?: number}}[]} */
  const events = JSON.parse(String(await browser.stopTracing())).traceEvents;
  const most = Math.max(...events.filter(({ name }) => name === "UpdateLayoutTree").map(({ args }) => args.elementCount ?? 0));
  assert.ok(most > 0 && most < COPIES, `${most} elements were restyled`);
});
