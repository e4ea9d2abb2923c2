// The page in another language: which sentences the catalogue lacks, and how the page speaks once somebody has chosen it.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { after, test } from "node:test";
import { catalogue } from "../../web/texts/speak.js";
import { more } from "./hands.mjs";
import { assertQuiet, close, play, press } from "./harness.mjs";
import { faults } from "./layout.mjs";

after(close);

const root = new URL("../../", import.meta.url);
const read = (name) => readFileSync(new URL(name, root), "utf8");
const german = catalogue(read("web/texts/de.txt"));

/** What the diagrams say in the situations of the tests, as the heads of their files have it. */
function sentences() {
  const files = readdirSync(new URL("content/examples/", root)).filter((name) => name.endsWith(".yaml"));
  const found = files.flatMap((name) => [...read(`content/examples/${name}`).matchAll(/^# (?:says|then): (.*)$/gm)]);
  return [...new Set(found.map(([, sentence]) => sentence))];
}

test("what diagrams say has a translation, and what has none is told", (t) => {
  // Some heads have only the beginning of a sentence.
  const all = sentences().filter((sentence) => !sentence.includes("…"));
  const missing = all.filter((sentence) => german(sentence) === undefined);
  missing.forEach((sentence) => t.diagnostic(`not in German: ${sentence}`));
  assert.ok(missing.length < all.length / 20, `${missing.length} of ${all.length} are missing`);
});

test("names stay as they are, in the order that the language wants", () => {
  const text = "train wanted more than its 128Mi 3 times. It starts again in 20 s.";
  assert.equal(german(text), "train wollte 3-mal mehr als seine 128Mi. Es startet wieder in 20 s.");
  assert.equal(german("$& of <b>"), undefined);
  assert.equal(german("All 3 pods answer at $&."), "Alle 3 Pods antworten unter $&.");
  assert.equal(german("web"), undefined);
});

test("German stands inside drawings, too, and stays in its boxes", async () => {
  const opened = await play("", { reducedMotion: "reduce", init: () => localStorage.setItem("language", "de") });
  const { page } = opened;
  // The race tells of a pod that leaves or of one that starts, whichever was last: both are looked at.
  const SAID = { storage: "wartet auf einen Pod", race: "bittet ihn zu enden", "slow-start": "trägt ihn ein", shelf: "verlangt" };
  for (const [situation, words] of Object.entries(SAID)) {
    await more(page, "Ein neuer Cluster");
    await page.locator("input[type=file]").first().setInputFiles(new URL(`content/examples/${situation}.yaml`, root).pathname);
    await page.getByLabel("Speed").selectOption("64×");
    await page.locator(".stage .drawing text").getByText(words, { exact: true }).first().waitFor();
    await page.getByLabel("Speed").selectOption("1×");
    assert.deepEqual(await faults(page), [], situation);
    // Letters that are set closer than this look pressed.
    const pressed = await page.locator(".stage text[textLength]").evaluateAll((texts) =>
      texts.filter((text) => {
        const room = Number(text.getAttribute("textLength"));
        text.removeAttribute("textLength");
        return room < 0.85 * text.getComputedTextLength();
      }).map((text) => text.textContent));
    assert.deepEqual(pressed, [], situation);
  }
  assertQuiet(opened);
});

test("who chooses German has the page in German, and English again", async () => {
  const opened = await play();
  const { page } = opened;
  const loaded = [];
  page.on("request", (request) => loaded.push(request.url()));
  await press(page, "Learn");
  await press(page, "de");
  await page.getByRole("button", { name: "Vorführen" }).waitFor();
  await page.getByText("Alles ist so, wie du es wolltest.").first().waitFor();
  assert.equal(await page.locator("html").getAttribute("lang"), "de");
  assert.equal(loaded.filter((url) => /\/de-[^/]*\.txt$/.test(url)).length, 1);
  await press(page, "en");
  await page.getByRole("button", { name: "Present" }).waitFor();
  assertQuiet(opened);
});
