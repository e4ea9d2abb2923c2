// Random walks over the page's controls. See docs/development/fuzzing.md.
//
// ORRERY_SEED chooses other walks, and ORRERY_FULL=1 runs the long ones, which take 1,000 actions in all.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { drop } from "./hands.mjs";
import { close, press } from "./harness.mjs";
import { randomWalk } from "./walk.mjs";

after(close);

const SEED = process.env.ORRERY_SEED ?? "1";
const FULL_ONLY = { skip: !process.env.ORRERY_FULL && "it takes too long for CI: run `cargo xtask test --full`" };
const ACTIONS_PER_WALK = 100;

const SIZES = { laptop: { width: 1366, height: 650 }, phone: { width: 390, height: 664 } };

const NOTES = [
  "# Week 1",
  "## Deployments",
  "```sh\nkubectl create deployment shop --image=nginx:1.27\nkubectl get pods\n```",
  "```sh\nkubectl describe pod <name>\n```",
  "## Configuration",
  "```yaml\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: colors}\n```",
  "<details><summary>Solution</summary>\n\nSee [Deployments](#deployments).\n\n</details>",
].join("\n\n");

const STARTS = {
  "the playground": {},
  "a lesson": { address: "#lesson/service" },
  "an exam": { prepare: startExam },
  "a scene": { address: "#scene/labels" },
  "a tutorial": { prepare: (page) => drop(page, { "week-1.md": NOTES }) },
};

async function startExam(page, settle) {
  for (const name of ["Learn", "Practice exam", "Start exam"]) {
    await press(page, name);
    await settle();
  }
}

for (const [place, start] of Object.entries(STARTS)) {
  for (const [device, size] of Object.entries(SIZES)) {
    test(`a random walk from ${place} on a ${device} finds no fault`, FULL_ONLY, async () => {
      await randomWalk({ ...start, size, seed: SEED, stream: `${place} ${device}`, actions: ACTIONS_PER_WALK });
    });
  }
}

/** What a planted control does when it's clicked, and how the walk reports that. Each function runs in the page. */
const FAULTS = {
  throws: {
    report: /^uncaught: planted/,
    cause: () => {
      throw new Error("planted");
    },
  },
  "crashes the simulator": {
    report: /the simulator crashed/,
    cause: () => {
      const { postMessage } = Worker.prototype;
      Worker.prototype.postMessage = function (...args) {
        Worker.prototype.postMessage = postMessage;
        this.postMessage({ Terminal: { Run: { id: 0, line: "orrery crash" } } });
        this.postMessage(...args);
      };
    },
  },
  "shows a message ID": { report: /^the page shows "web-close"/, cause: () => document.body.append("web-close") },
  "shows undefined": { report: /^the page shows "undefined Pods"/, cause: () => (document.title = "undefined Pods") },
  "widens the page": { report: /^the page scrolls sideways/, cause: () => (document.body.style.width = "200vw") },
  "moves the diagram": { report: /^the diagram has moved/, cause: () => (document.querySelector(".stage").style.paddingTop = "9px") },
  "removes the way back": { report: /^no control leads to the playground/, cause: () => (document.querySelector(".app").inert = true) },
};

/** Plants a fault in the controls within `selector`, checks that a walk finds it, and returns the walk's actions. */
async function check(selector, { report, cause }) {
  const prepare = (page) => page.evaluate(`addEventListener("click", ({ target }) => target.closest("${selector}") && (${cause})(), true)`);
  const error = await randomWalk({ size: SIZES.laptop, seed: "1", actions: 5 * ACTIONS_PER_WALK, prepare }).then(
    () => assert.fail("the walk found no fault"),
    (error) => error,
  );

  assert.match(error.message, report);
  assert.match(error.message, /ORRERY_SEED=1, after:\n1\. /);
  return error.actions;
}

test("a random walk finds an exception in the diagram", async () => {
  await check(".stage", FAULTS.throws);
});

test("a random walk finds a fault in one button, and its seed repeats it", FULL_ONLY, async () => {
  const share = "header > .button.primary";
  const actions = await check(share, FAULTS.throws);
  assert.equal(actions.at(-1), 'click button "Share"');
  assert.deepEqual(await check(share, FAULTS.throws), actions);
});

test("a random walk finds each kind of planted fault", FULL_ONLY, async () => {
  for (const fault of Object.values(FAULTS)) await check(".stage", fault);
});
