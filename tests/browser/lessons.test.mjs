// Lessons from end to end: by pointer, and by keyboard with nothing but what the accessibility tree names.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { replaceText } from "./editor-text.mjs";
import { advanceUntil } from "./clock.mjs";
import { diagram, myCluster, openFile, select, tabTo, transitionsEnded } from "./hands.mjs";
import { lessonFile } from "./lesson-files.mjs";
import { faults } from "./layout.mjs";
import { assertQuiet, close, editorText, open, play, podsOf, press, type as run, violations, waitForOutline } from "./harness.mjs";

after(close);

/** A button of the lesson by its accessible name, once it can be used. */
const button = (page, name) => page.getByRole("region", { name: "Learn" }).getByRole("button", { name }).filter({ hasNotText: "Your task" });

/** Opens an incident and does what its solution says; `use` works a button. */
async function repair(name, use) {
  const opened = await open(`#lesson/${name}`);
  const { page } = opened;
  await page.getByRole("heading", { name: lessonFile(name).title }).waitFor();
  await use(page, "Solution");
  await use(page, /^(kubectl|Plug|Switch)/, { back: true });
  await advanceUntil(page, page.getByText("Done.", { exact: true }));
  return opened;
}

const click = (page, name) => button(page, name).last().click();

/** Clicks a button that appears, or is enabled, only once the step's checks pass. */
async function clickWhenSolved(page, name) {
  await advanceUntil(page, button(page, name).and(page.locator(":enabled")));
  await click(page, name);
}

const type = async (page, name, way) => {
  await button(page, name).last().waitFor();
  await tabTo(page, name, way);
  await page.keyboard.press("Enter");
};

/** Opens a lesson file whose only step has this Markdown text. */
async function openLesson(page, text) {
  const steps = [{ name: "a", text, checks: [{ ran: "kubectl get" }] }];
  const buffer = Buffer.from(`apiVersion: orrery.dev/v1\nkind: Lesson\nmetadata: {name: a}\nsteps: ${JSON.stringify(steps)}\n`);
  await openFile(page, { name: "a.yaml", mimeType: "text/yaml", buffer });
}

/** Shows the solution of the current step and runs it. */
async function solve(page) {
  await click(page, "Solution");
  await page.locator(".solution").waitFor();
  for (const change of await page.locator(".solution .change button").all()) await change.click();
  await page.locator(".solution .run").last().click();
}

test("an incident is repaired by keyboard", async () => assertQuiet(await repair("vanished", type)));

test("an incident that is repaired by pointer is marked, and a code carries the mark to another computer", async () => {
  const opened = await repair("nothing-new-starts", click);
  const { page } = opened;
  const assertDone = async (page) => {
    await click(page, /^Learning path 1\//);
    await button(page, `${lessonFile("nothing-new-starts").title} done`).first().waitFor();
  };
  await press(page, "Learn");
  await assertDone(page);
  const code = await page.locator(".lesson code").textContent();
  assertQuiet(opened);
  await opened.release();

  const other = await play();
  await press(other.page, "Learn");
  await other.page.getByLabel("Enter a progress code").fill(code);
  await other.page.keyboard.press("Enter");
  await assertDone(other.page);
});

test("the next step opens at its text, and the way on is always in sight", async () => {
  const { page } = await open("#lesson/self-heal");
  const [first, second] = lessonFile("self-heal").steps;
  const next = page.getByRole("button", { name: "Next step" });
  await page.getByRole("heading", { name: "Self-healing" }).waitFor();
  assert.ok(await next.isDisabled());

  await page.locator(".lesson button.run").first().click();
  await clickWhenSolved(page, first.answer);
  await advanceUntil(page, next.and(page.locator(":enabled")));
  const { y, height } = await next.boundingBox();
  assert.ok(y + height < 768, `it ends at ${y + height}`);
  await next.click();
  await page.getByRole("heading", { name: second.heading }).waitFor();
  await page.waitForFunction(() => document.activeElement?.matches(".lesson .prose"));
});

/** Waits until an element is entirely inside the visible part of the step's text. */
const scrolledTo = (page, selector) =>
  page.waitForFunction((inner) => {
    const pane = document.querySelector(".lesson .prose").getBoundingClientRect();
    const box = document.querySelector(`.lesson ${inner}`)?.getBoundingClientRect();
    return box && box.top >= pane.top && box.bottom <= pane.bottom + 1;
  }, selector);

test("on a laptop, help scrolls into view, and a learner can reread and skip steps", async () => {
  const opened = await open("", { width: 1366, height: 650 });
  const { page } = opened;
  const { steps } = lessonFile("self-heal");
  const heading = (index) => page.getByRole("heading", { name: steps[index].heading }).waitFor();
  await press(page, "Learn");
  await page.getByRole("button", { name: /^Self-healing/ }).click();
  await page.getByText("must be true at the end").waitFor();
  assert.equal(await button(page, steps[0].answer).count(), 0, "the quiz comes after the action");
  const flag = await page.locator(".lesson .run .word", { hasText: "--wait=false" }).boundingBox();
  assert.ok(flag.height < 24, "a flag stays on one line");

  await click(page, "Hint");
  await scrolledTo(page, ".hint");
  await click(page, "Solution");
  await scrolledTo(page, ".solution");
  await click(page, /^kubectl delete/);
  await advanceUntil(page, button(page, steps[0].answer));
  await scrolledTo(page, "fieldset");

  for (const index of [1, 2, 3]) {
    await click(page, "Skip");
    await heading(index);
    await scrolledTo(page, "h3");
  }
  await click(page, "Previous");
  await heading(2);
  await click(page, "Next step");
  await heading(3);
  assert.equal(await page.locator(".lesson .steps .skipped").count(), 3);

  await click(page, "Solution");
  await scrolledTo(page, ".solution > b");
  assert.match(await page.locator(".solution pre").textContent(), /replicas: 2/);
  const checks = await page.getByRole("list", { name: "Checks" }).boundingBox();
  assert.ok(checks.y + checks.height <= 650 - 48, "the checks stay above the buttons");

  await run(page, "kubectl delete deployment web");
  await advanceUntil(page, page.locator(".stage .absent", { hasText: "Deleted" }));
  assert.deepEqual(await violations(page), []);
  assertQuiet(opened);
});

test("a cluster that Reset step has to rebuild stays saved", async () => {
  const { page } = await open("#lesson/self-heal/2");
  await solve(page);
  await diagram(page, "Deployment");
  await advanceUntil(page, button(page, "Next step").and(page.locator(":enabled")));
  await run(page, "kubectl delete deployment web");
  const absent = page.locator(".stage .absent");
  await advanceUntil(page, absent);
  await click(page, "Next step");
  await page.getByRole("heading", { name: lessonFile("self-heal").steps[2].heading }).waitFor();

  await click(page, "Reset step");
  await page.getByText("the cluster was rebuilt").waitFor();
  await advanceUntil(page, page.locator('.stage [data-key^="pod/default/web"]').first());
  await press(page, "Previous cluster");
  await advanceUntil(page, absent);
});

test("a correct fix that has to wait can be fast-forwarded", async () => {
  const { page } = await open("#lesson/crashes-again");
  await solve(page);
  await advanceUntil(page, button(page, "Fast-forward"), { stepSeconds: 0.5 });
  await click(page, "Fast-forward");
  await advanceUntil(page, page.getByText("Done.", { exact: true }), { secondsMax: 5 });
});

test("a whole lesson: a prediction, a step that is lost and begun again, questions, the end", async () => {
  const opened = await open("#lesson/job");
  const { page } = opened;
  const [, start, diagnose, giveUp, write, clean] = lessonFile("job").steps;
  const next = async ({ heading }) => {
    await clickWhenSolved(page, "Next step");
    await page.getByRole("heading", { name: heading }).waitFor();
  };
  await click(page, "kubectl apply -f hello.yaml");

  await next(start);
  await select(page, "node/node-2");
  await click(page, "Predict node-2");
  await solve(page);
  await advanceUntil(page, page.getByText("node-2, as you predicted."));
  await clickWhenSolved(page, start.answer);

  await next(diagnose);
  await run(page, `kubectl patch job import -p '{"spec":{"backoffLimit":0}}'`);
  const lost = page.getByRole("alert").filter({ hasText: "The Job has reached its backoffLimit" });
  await advanceUntil(page, lost);
  await click(page, "Reset step");
  await lost.waitFor({ state: "detached" });
  await advanceUntil(page, () => page.locator('[role=treeitem][data-key^="pod/default/import-5"]').count());
  await run(page, "kubectl create service clusterip archive --tcp=80");

  await next(giveUp);
  await click(page, "kubectl apply -f late.yaml");
  await page.locator('.stage [data-key="job/default/late"]').waitFor();
  await clickWhenSolved(page, giveUp.answer);

  await next(write);
  await solve(page);

  await next(clean);
  await solve(page);
  await advanceUntil(page, page.getByText("Done.", { exact: true }));
  await click(page, /^Next$/);
  await page.getByRole("heading", { name: lessonFile("cronjob").title }).waitFor();
  assertQuiet(opened);
});

test("a manifest is shown in full, or in the editor with its callouts, and solves the step once edited", async () => {
  const opened = await open("#lesson/self-heal/4", { width: 1024, height: 720 });
  const { page } = opened;
  await page.getByText("web.yaml is open in the editor.").waitFor();
  await press(page, "Diagram");
  const block = page.locator(".lesson .manifest pre");
  await block.getByText("replicas", { exact: false }).first().waitFor();
  const { lines, height, hidden, fontSize } = await block.evaluate((pre) => ({
    lines: pre.textContent.trim().split("\n").length,
    height: pre.clientHeight,
    hidden: pre.scrollHeight - pre.clientHeight,
    fontSize: parseFloat(getComputedStyle(pre).fontSize),
  }));
  assert.ok(lines > 10 && height >= lines * fontSize && hidden <= 1, `${lines} lines in ${height} px, ${hidden} px hidden`);
  await transitionsEnded(page);
  assert.deepEqual([await faults(page), await violations(page)], [[], []]);

  await click(page, "Open in editor");
  await page.getByRole("tab", { name: "web.yaml", selected: true }).waitFor();
  await page.locator('.cm-line[data-callout="1"]', { hasText: "replicas: 5" }).waitFor();
  await block.waitFor({ state: "detached" });
  const text = await editorText(page);
  assert.doesNotMatch(text, /# \(\d\)/, "callouts aren't copied");
  await replaceText(page.getByLabel("YAML", { exact: true }), text.replace("replicas: 5", "replicas: 2"));
  await press(page, "Apply");
  await clickWhenSolved(page, "Next step");
  await page.getByRole("heading", { name: lessonFile("self-heal").steps[4].heading }).waitFor();
  assertQuiet(opened);
});

test("what is not on the stage is foretold in the panel, and the keyboard stays there", async () => {
  const { page } = await open("#lesson/secret@2/2");
  await button(page, /^etcd$/).waitFor();
  await transitionsEnded(page);
  assert.deepEqual([await faults(page), await violations(page)], [[], []]);
  await type(page, /^etcd$/);
  await advanceUntil(page, page.getByText("etcd, as you predicted."));
  await page.waitForFunction(() => document.activeElement?.matches(".predict"));
});

test("no lesson is lost for another one, and the Back button leads through all of them", async () => {
  const opened = await play();
  const { page } = opened;
  const has = (name) => waitForOutline(page, `a pod of ${name}`, (items) => podsOf(items).some((pod) => pod.name.startsWith(name)));
  const heading = (name) => page.getByRole("heading", { name, exact: true }).waitFor();
  const [first, second] = lessonFile("self-heal").steps;
  const job = lessonFile("job");
  await run(page, "kubectl create deployment mine --image=nginx");
  await press(page, "Learn");
  await click(page, /^Self-healing/);
  await click(page, /^kubectl delete pod/);
  await clickWhenSolved(page, first.answer);
  await clickWhenSolved(page, "Next step");
  await heading(second.heading);
  await press(page, "Learn");
  await click(page, /^Self-healing/);
  await heading(second.heading);
  await press(page, "Learn");
  await page.getByRole("heading", { name: "Workloads" }).click();
  await click(page, job.title);
  await heading(job.steps[0].heading);
  await press(page, "Previous cluster");
  await heading(second.heading);

  // What is opened in the place of a lesson leaves its address to it.
  await myCluster(page, "New cluster");
  await press(page, "Start empty");
  await page.waitForURL(/#own\/1$/);
  await press(page, "Learn");
  await click(page, /^Self-healing/);
  await heading(second.heading);
  await page.locator(".step-menu summary").click();
  await click(page, "Restart");
  await heading(first.heading);
  await press(page, "Previous cluster");
  await heading(second.heading);

  while (new URL(page.url()).hash) await page.goBack();
  await has("mine-");
  assertQuiet(opened);
});

test("Markdown in a lesson file", async (t) => {
  const { page } = await play();

  await t.test("a text has links, stressed words and lists that count", async () => {
    const text = "See [the docs](https://kubernetes.io/docs/), *not* [this](javascript:alert(1)).\n\n1. One\n2. Two";
    await openLesson(page, text);
    const prose = page.locator(".lesson .prose");
    await prose.locator("em").waitFor();
    assert.deepEqual(await prose.locator("a").evaluateAll((all) => all.map((a) => a.href)), ["https://kubernetes.io/docs/"]);
    assert.equal(await prose.locator("ol > li").last().evaluate((item) => getComputedStyle(item).listStyleType), "decimal");
  });

  await t.test("code blocks keep their height in a step that scrolls, and a manifest without a file opens in the editor", async () => {
    const blocks = "```\none\ntwo\nthree\n```\n\n```yaml\napiVersion: v1\nkind: Namespace # (1)\nmetadata: {name: inline}\n```";
    await openLesson(page, `${blocks}\n\n${"A paragraph.\n\n".repeat(40)}`);
    const code = page.locator(".lesson .prose pre");
    await code.nth(1).waitFor();
    const heights = await code.evaluateAll((all) => all.map((pre) => pre.clientHeight / parseFloat(getComputedStyle(pre).fontSize)));
    assert.deepEqual(heights.filter((lines) => lines < 3), []);
    await click(page, "Open in editor");
    await page.locator(".cm-content", { hasText: "name: inline" }).waitFor();
    assert.doesNotMatch(await editorText(page), /\(1\)/);
  });
});
