// Checks each diagram's layout in the DOM, with real fonts, after the fix of its example in content/examples.
// The `session` crate's `tests::examples` checks what the diagrams say and suggest.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { NAMES } from "./diagram-names.mjs";
import { breakIt, openFile, settled } from "./hands.mjs";
import { assertQuiet, close, play, type } from "./harness.mjs";
import { SIZES, faults } from "./layout.mjs";

/** What is broken by a machine or a part is put right where it was broken, and not by kubectl. */
const BROKEN = {
  cluster: { line: "kubectl scale deployment cache --replicas=0", mend: ["Plug in the scheduler"] },
  dense: {
    line: "kubectl delete node node-104 node-131 node-134 node-137",
    select: "node/node-101",
    mend: ["Power on node-101"],
    then: "1796 nodes are ready.",
  },
  shop: { line: "kubectl scale deployment shop --replicas=4", select: "node/node-2", mend: ["Power on node-2"] },
};

let opened;
before(async () => {
  opened = await play("", { reducedMotion: "reduce" });
});
after(async () => {
  assertQuiet(opened);
  await close();
});

/** The head of a situation: what it says, what helps, and what it says then. */
function situation(name) {
  const path = new URL(`../../content/examples/${name}.yaml`, import.meta.url).pathname;
  const lines = readFileSync(path, "utf8").matchAll(/^# (\w+): (.*)$/gm);
  return { path, ...Object.fromEntries([...lines].map(([, key, value]) => [key, value])) };
}

/** A sentence in which `…` stands for anything, and every number for any number. */
function like(sentence) {
  const plain = sentence.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
  return `^${plain.replace(/…/g, ".*").replace(/\d+/g, "\\d+")}$`;
}

/** Opens an example at the time when its problem shows. */
async function openExample(page, { path, after, says }) {
  const buffer = Buffer.from(`${readFileSync(path, "utf8")}\nopens: ${after}\n`);
  await openFile(page, { name: "example.yaml", mimeType: "text/yaml", buffer });
  await summary(page, says).waitFor();
}

const summary = (page, sentence) => page.locator(".stage .says p", { hasText: new RegExp(like(sentence)) });

/** The drawing itself; what travels lies above it. */
const DRAWN = ".stage svg.drawing:not(.moves)";
const drawn = (page) => page.locator(DRAWN).evaluate((svg) => svg.outerHTML);

/** Whatever is selected, with ties or without, the drawing is still there. */
async function staysWhenClicked(page) {
  const figures = page.locator(`${DRAWN} .figure[data-key]`);
  const keys = await figures.evaluateAll((all) => all.map(({ dataset }) => dataset.key));
  // A click on a component opens it, which `components.test.mjs` covers.
  for (const key of new Map(keys.filter((key) => !key.startsWith("part/")).map((key) => [key.split("/")[0], key])).values()) {
    await page.evaluate(
      (at) => document.querySelector(at)?.dispatchEvent(new MouseEvent("click", { bubbles: true })),
      `${DRAWN} .figure[data-key="${key}"]`,
    );
    await settled(page);
    assert.ok((await figures.count()) > 0, `nothing is drawn after a click on ${key}`);
  }
  await page.locator("body").press("Escape");
}

/** Presses the offered button with this line, or types the line where the diagram offers another one. */
async function help(page, line) {
  const buttons = page.locator(".drawing .press[data-run]");
  const titles = await buttons.locator("title").allTextContents();
  const at = titles.indexOf(line);
  await (at < 0 ? type(page, line) : buttons.nth(at).click());
}

for (const name of NAMES) {
  test(name, async () => {
    const { page } = opened;
    const example = situation(name);
    await openExample(page, example);

    const before = await drawn(page);
    const broken = BROKEN[name];
    await (broken ? type(page, broken.line) : help(page, example.repair));
    await advanceUntil(page, async () => (await drawn(page)) !== before);
    if (broken?.select) await page.locator(`.stage .figure[data-key="${broken.select}"]`).first().dispatchEvent("click");
    for (const words of broken?.mend ?? []) await breakIt(page, words);
    await advanceUntil(page, summary(page, broken?.then ?? example.then), { secondsMax: 360 });

    for (const [width, height] of SIZES.toReversed()) {
      await page.setViewportSize({ width, height });
      await settled(page);
      assert.deepEqual(await faults(page), [], `at ${width} by ${height}`);
    }
    await staysWhenClicked(page);
  });
}
