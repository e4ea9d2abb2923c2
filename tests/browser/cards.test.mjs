// @ts-check
// The wiring of the card beside a scene's diagram. The native test `scene_pictures` checks the layout of every stage.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { drop, keys } from "./hands.mjs";
import { assertQuiet, close, open, play, violations } from "./harness.mjs";

after(close);

const SIZES = [
  { width: 1366, height: 650 },
  { width: 1920, height: 1080 },
  { width: 390, height: 664 },
];

/** Measures the diagram's box and the card. Runs in the page. */
function measure() {
  const element = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (document.querySelector(selector));
  const { x, y, right, bottom } = element(".canvas").getBoundingClientRect();
  const card = element(".stage-card")?.getBoundingClientRect();
  const text = element(".stage-card pre");

  return {
    diagram: { x, y, right, bottom },
    isClear: !card || ((card.x >= right - 1 || card.y >= bottom - 1) && card.right <= innerWidth),
    isTooWide: text?.scrollWidth > text?.clientWidth + 1,
    isTooHigh: text?.scrollHeight > text?.clientHeight + 2,
  };
}

/**
 * Waits until the page has drawn the stage that a link has opened.
 * @param {import("playwright-core").Page} page
 */
async function awaitStage(page) {
  await advanceUntil(page, page.locator(".stage .part-ring").first());
  await advance(page, 1);
}

/**
 * Runs a command, and waits until the card has some of its output.
 * @param {import("playwright-core").Page} page
 * @param {string} line
 * @param {string} printed
 */
async function improvise(page, line, printed) {
  await page.locator("#present-command").fill(line);
  await page.keyboard.press("Enter");
  await advanceUntil(page, page.locator(".stage-card", { hasText: printed }));
}

for (const size of SIZES) {
  test(`at ${size.width}x${size.height}, the diagram keeps its box through a step's cards, a drain and long output`, async () => {
    const opened = await open("#scene/cluster/1/2", size);
    const { page } = opened;
    await awaitStage(page);
    const { diagram } = await page.evaluate(measure);

    await keys(page, "PageDown");
    await advanceUntil(page, () => page.url().endsWith("/1/3"));
    await advance(page, 1);
    assert.deepEqual((await page.evaluate(measure)).diagram, diagram);

    await keys(page, "PageDown");
    await advanceUntil(page, page.locator(".card-row.is-named").first());
    assert.deepEqual(await page.evaluate(measure), { diagram, isClear: true, isTooWide: false, isTooHigh: false });

    await improvise(page, "kubectl drain node-1 --ignore-daemonsets --force", "drained");
    await improvise(page, "kubectl describe nodes", "Allocatable");
    assert.deepEqual(await page.evaluate(measure), { diagram, isClear: true, isTooWide: false, isTooHigh: true });
    assert.deepEqual(await violations(page), []);
    assertQuiet(opened);
  });
}

test("in a step without cards, typing makes room, output and Next move nothing, and Close gives the width back", async () => {
  const { page } = await open("#scene/cluster/3", SIZES[0]);
  await advanceUntil(page, page.locator(".present-steps button").nth(1));
  // The step that a link opens keeps the shape of its still.
  await page.locator(".present-steps button").nth(1).click();
  await advanceUntil(page, page.locator(".stage:not(.has-pane) .part-ring").first());
  await advance(page, 1);
  const before = await page.evaluate(measure);

  await page.locator("#present-command").fill("k");
  await page.locator(".stage-card").waitFor();
  const { diagram, isClear } = await page.evaluate(measure);
  assert.ok(isClear);
  assert.deepEqual([diagram.y, diagram.bottom], [before.diagram.y, before.diagram.bottom]);

  await improvise(page, "kubectl drain node-1 --ignore-daemonsets --force", "drained");
  assert.deepEqual((await page.evaluate(measure)).diagram, diagram);

  await keys(page, "PageDown");
  await advanceUntil(page, () => page.url().endsWith("/2/2"));
  await advance(page, 1);
  assert.deepEqual((await page.evaluate(measure)).diagram, diagram);

  await page.locator("#close-output").click();
  await page.locator(".stage-card").waitFor({ state: "detached" });
  assert.deepEqual((await page.evaluate(measure)).diagram, before.diagram);
});

const FAILING_SCENE = `apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: typos}
scene:
  steps:
  - {text: None of these Pods exists., run: kubectl delete pod first second third fourth}
`;

test("in a step without cards, a long error waits for Show output", async () => {
  const { page } = await play();
  await drop(page, { "typos.yaml": FAILING_SCENE });
  const showOutput = page.getByRole("button", { name: "Show output" });
  const card = page.locator(".stage-card");
  await advanceUntil(page, showOutput);
  assert.equal(await card.count(), 0);

  await showOutput.click();
  assert.match(await card.innerText(), /"first".*"fourth"/s);
  assert.equal(await showOutput.count(), 0);

  await page.locator("#close-output").click();
  await card.waitFor({ state: "detached" });
  await showOutput.waitFor();
});
