// Each diagram on the page, live from its own file of content/examples: it says what is wrong there, kubectl changes
// what is drawn, and the command that it offers puts it right. All in one page, as a class would open file after file.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { breakIt, more, settled } from "./hands.mjs";
import { LIVE_MS_MAX, assertQuiet, close, play, type } from "./harness.mjs";
import { SIZES, faults } from "./layout.mjs";

const NAMES = [
  ["cluster", "shelf", "dense", "pod", "labels", "deployment", "daemonset", "statefulset", "autoscaler", "service"],
  ["ingress", "reach", "race", "storage", "configmap", "secret", "job", "cronjob", "namespace", "rights", "application"],
].flat();

/** What is broken by a machine or a part is put right where it was broken, and not by kubectl. */
const BROKEN = {
  cluster: { line: "kubectl scale deployment cache --replicas=0", mend: ["Plug in the scheduler"] },
  dense: {
    line: "kubectl delete node node-104 node-131 node-134 node-137",
    select: "node/node-101",
    mend: ["Power on node-101"],
    then: "1796 nodes are ready.",
  },
};

/** Runs before the page's scripts, and exposes the simulator's worker so that a test can seek to an exact time. */
function exposeWorker() {
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (...values) {
    globalThis.__worker = this;
    return postMessage.apply(this, values);
  };
}

let opened;
before(async () => {
  opened = await play("", { reducedMotion: "reduce", init: exposeWorker });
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

/**
 * Speeds up the clock until the diagram says a sentence, then returns to 1×. Some sentences show for only a few seconds
 * around the time `after`, so the clock slows down near it. If a busy page still misses the sentence, this seeks back to
 * that time.
 */
async function says(page, sentence, after = "") {
  const reached = (state) => {
    const { pattern, due } = state;
    const speed = document.querySelector("#speed");
    const pass = (label) => {
      speed.value = [...speed.options].find((option) => option.label === label).value;
      return speed.dispatchEvent(new Event("change", { bubbles: true }));
    };
    const said = document.querySelector(".stage .says p")?.textContent ?? "";
    if (new RegExp(pattern).test(said)) return pass("1×");
    const seconds = document.querySelector("output.time").textContent.split(":").reduce((all, part) => 60 * all + Number(part), 0);
    // The clock may still show the previous cluster's time, so only a clock that was seen before `due` has passed it.
    if (seconds < due) state.wasEarly = true;
    if (state.wasEarly && seconds > due + 10 && !state.sought) {
      state.sought = true;
      globalThis.__worker.postMessage({ Time: { Go: { branch: null, at: due * 1e6 } } });
    }
    if (state.sought) return false;
    const fitting = `${[64, 16].find((times) => due - seconds > 2.5 * times) ?? 4}×`;
    if (speed.selectedOptions[0].label !== fitting) pass(fitting);
    return false;
  };
  const [, minutes = 0, seconds = 0] = /^(?:(\d+)m)?(?:(\d+)s)?$/.exec(after);
  const due = after ? 60 * minutes + Number(seconds) : Infinity;
  await page.waitForFunction(reached, { pattern: like(sentence), due }, { polling: "raf", timeout: 2 * LIVE_MS_MAX }).catch(async () => {
    const said = await page.locator(".stage .says p").textContent();
    assert.fail(`it does not say ${JSON.stringify(sentence)}, but ${JSON.stringify(said)}`);
  });
}

/** The drawing itself; what travels lies above it. */
const DRAWN = ".stage svg.drawing:not(.moves)";
const drawn = (page) => page.locator(DRAWN).evaluate((svg) => svg.outerHTML);

/** Whatever is selected, with ties or without, the drawing is still there. */
async function staysWhenClicked(page) {
  const figures = page.locator(`${DRAWN} .figure[data-key]`);
  const keys = await figures.evaluateAll((all) => all.map(({ dataset }) => dataset.key));
  for (const key of new Map(keys.map((key) => [key.split("/")[0], key])).values()) {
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
    const { path, repair, ...told } = situation(name);
    await more(page, "New cluster");
    await page.locator("input[type=file]").setInputFiles(path);
    await says(page, told.says, told.after);
    await staysWhenClicked(page);
    const before = await drawn(page);
    const broken = BROKEN[name];
    await (broken ? type(page, broken.line) : help(page, repair));
    await page.waitForFunction(([at, old]) => document.querySelector(at).outerHTML !== old, [DRAWN, before]);
    if (broken?.select) await page.locator(`.stage .figure[data-key="${broken.select}"]`).first().dispatchEvent("click");
    for (const words of broken?.mend ?? []) await breakIt(page, words);
    await says(page, broken?.then ?? told.then);
    for (const [width, height] of SIZES.toReversed()) {
      await page.setViewportSize({ width, height });
      await settled(page);
      assert.deepEqual(await faults(page), [], `at ${width} by ${height}`);
    }
  });
}
