// The practice exam: choosing one, moving between its tasks, the results, and exams saved by the previous release.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { door } from "./hands.mjs";
import { assertQuiet, close, open, play, press, type, violations, waitForOutline } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */

/**
 * Returns the button of a task in the task bar.
 * @param {Page} page
 * @param {string} name
 * @param {boolean} pressed Whether the task is the open one.
 */
const task = (page, name, pressed) => page.getByRole("group", { name: "Tasks" }).getByRole("button", { name, exact: true, pressed });

/**
 * Returns a script that saves an exam, unless there already is one.
 * @param {string} text The saved exam, with NOW in place of the start time.
 */
const saved = (text) =>
  `if (!localStorage.getItem("exam")) localStorage.setItem("exam", "${text}".replace("NOW", Math.floor(Date.now() / 1000)));`;

/**
 * Ends the exam and confirms.
 * @param {Page} page
 */
async function endExam(page) {
  page.once("dialog", (dialog) => dialog.accept());
  await press(page, "End exam");
}

test("an exam hides help, keeps flags, and ends with visible results", async () => {
  const opened = await play();
  const { page } = opened;
  await press(page, "Learn");
  for (const name of ["Practice exam", "CKA", "15 min", "Start exam"]) await press(page, name);
  await task(page, "1", true).waitFor();
  assert.equal(await page.getByRole("button", { name: "Solution", exact: true }).count(), 0);
  assert.equal(await page.locator(".lesson .checks").count(), 0);
  await press(page, "Flag task");
  await task(page, "2", false).click();
  await task(page, "2", true).waitFor();
  await page.reload();
  await task(page, "1 ⚑", false).waitFor();

  await endExam(page);
  const score = page.getByText(/^Your score: \d+%$/);
  await score.waitFor();
  assert.ok((await score.boundingBox()).y < 400, "the score is visible without scrolling");
  await page.getByText("Pass mark 66%").waitFor();
  await press(page, "Solution");
  await page.getByRole("heading", { name: "Solution", exact: true }).waitFor();
  assert.deepEqual(await violations(page), []);
  await page.getByRole("link", { name: "Review the lesson" }).click();
  await page.getByRole("button", { name: "Reset step" }).waitFor();
  assertQuiet(opened);
});

test("a task keeps its cluster, which can be opened and retried without changing the score", async () => {
  const { page } = await open("#lesson/exam-pod~1", { init: saved("v2 NOW 900 0 0 0 exam-pod~1:: exam-job~1::") });
  await task(page, "1", true).waitFor();
  const [, namespace, name] = /namespace (\S+), run a Pod named (\S+)/.exec(await page.locator(".lesson .prose").innerText());
  const hasPod = (items) => items.some((item) => item.includes(`${namespace}/${name}, Running`));
  await type(page, `kubectl run ${name} -n ${namespace} --image=redis:7`);
  await task(page, "2", false).click();
  await task(page, "2", true).waitFor();
  await task(page, "1", false).click();
  await waitForOutline(page, "the Pod is still there", hasPod);

  await door(page, "Playground");
  await page.getByText("This cluster is graded").waitFor();
  await page.locator(`.stage [data-key="pod/${namespace}/${name}"]`).first().click();
  await page.getByText("Explanations are off during an exam.").waitFor();
  await press(page, "Back to the problems");
  await page.getByText("Explanations are off during an exam.").waitFor();
  await press(page, "Learn");
  await endExam(page);
  const score = await page.getByText(/^Your score: [1-9]\d?%$/).innerText();
  await page.getByRole("button", { name: /Run a Pod/ }).click();
  await page.locator(".exam-task .missed td", { hasText: "tier" }).first().waitFor();

  await press(page, "Open my cluster");
  await page.getByRole("region", { name: "Graded cluster" }).waitFor();
  await page.goBack();
  await page.getByText(score).waitFor();
  await page.goForward();
  await page.getByRole("region", { name: "Graded cluster" }).waitFor();
  await waitForOutline(page, "the graded Pod", hasPod);
  await press(page, "Back to results");
  await press(page, "Retry task");
  await page.locator(".lesson .checks").waitFor();
  await type(page, `kubectl get pods -n ${namespace}`);
  await page.getByText("No resources found").waitFor();

  await page.goBack();
  await page.getByText(score).waitFor();
  await page.reload();
  await page.getByText(score).waitFor();
  await page.goForward();
  await page.locator(".lesson .checks").waitFor();

  await press(page, "Learn");
  await press(page, "Retry 2 missed tasks");
  await task(page, "1", true).waitFor();
  await endExam(page);
  await page.getByText("Your score: 0%").waitFor();
  await press(page, "Exam results");
  await page.getByText(score).waitFor();
});

test("the results open when time is up", async () => {
  const { page } = await open("#lesson/exam-pod~1", { init: saved("v2 1000 900 0 0 0 exam-pod~1:111:") });
  await page.getByText("Your score: 100%").waitFor();
});

test("a finished exam of the previous release shows its score", async () => {
  const { page } = await play("", { init: saved("1000 1200 1 2 300 vanished dark-node") });
  await press(page, "Learn");
  await press(page, "Practice exam");
  await page.getByText("Your score: 50%").waitFor();
});
