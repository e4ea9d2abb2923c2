// Assigning a track, an exam task and an address: the teacher's link, one code per student, and the results.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { door } from "./hands.mjs";
import { assertQuiet, baseUrl, close, play, press, type, violations } from "./harness.mjs";

after(close);

const FILES = {
  "ours.yaml": `apiVersion: orrery.dev/v1
kind: Course
metadata: {title: Our course}
tracks: [{title: First week, lessons: [{url: map.yaml, title: A ConfigMap}, {builtin: does-not-start}]}]`,
  "map.yaml": `apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: map, title: A ConfigMap}
cluster: {nodes: 1}
steps:
- {name: a, text: Create it., checks: [{expect: {kind: ConfigMap, metadata: {name: a}}}], solution: [kubectl create configmap a]}`,
};

/** Follows the class link on the Teach page as Anna. */
async function join(page) {
  const link = await page.locator("#class-link").inputValue();
  await page.keyboard.press("Escape");
  await page.evaluate((hash) => void (location.hash = hash), new URL(link).hash);
  await page.getByLabel("Name", { exact: true }).fill("Anna");
  await page.keyboard.press("Enter");
  return link;
}

/** Grades the code on screen, and returns the text of each row. */
async function grade(page, link) {
  const code = await page.locator("#hand-in").inputValue();
  await door(page, "Teach");
  await page.locator("#codes").fill(code);
  await page.getByLabel("The link that you assigned").fill(link);
  await press(page, "Grade submissions");
  await page.locator(".class-results").waitFor();
  return (await page.locator(".class-results tbody tr").allInnerTexts()).map((row) => row.replace(/\s+/g, " "));
}

test("a course at an address gives one code, with the use of solutions and a transcript", async () => {
  const opened = await play("", { fresh: true });
  const { page } = opened;
  const base = await baseUrl();
  for (const [name, body] of Object.entries(FILES)) await page.route(`${base}${name}`, (route) => route.fulfill({ body }));

  await door(page, "Teach");
  await press(page, "Track or course");
  assert.match(await page.locator("#class-link").inputValue(), /#class\/track\/fundamentals$/);
  await press(page, "Address");
  await page.getByRole("textbox", { name: "Address" }).fill(`${base}ours.yaml`);
  const link = await join(page);

  await page.getByRole("button", { name: "A ConfigMap Not started" }).click();
  await press(page, "Solution");
  await page.locator(".lesson .run").click();
  await advanceUntil(page, page.getByText("Done.", { exact: true }));
  await press(page, "Overview");
  await page.getByRole("heading", { name: "Our course" }).waitFor();
  await page.reload();
  await page.getByRole("button", { name: "A ConfigMap Done" }).waitFor();
  await press(page, "Submit");
  assert.deepEqual(await violations(page), []);

  const [total, first, second] = await grade(page, link);
  assert.equal(total, "Anna 50% 1 of 2");
  assert.match(first, /^Anna 1 of 1 0 1 0 /);
  assert.match(second, /Not started/);
  await press(page, "Transcript of Anna");
  await page.locator(".class-transcript").getByText("configmap/a created").waitFor();
  assertQuiet(opened);
});

test("an assigned exam task has the same score for the student and the teacher", async () => {
  const opened = await play();
  const { page } = opened;
  await door(page, "Teach");
  await press(page, "Exam");
  assert.match(await page.locator("#class-link").inputValue(), /#class\/exam\/15\/exam-[a-z-]+,exam-[a-z-]+$/);
  await press(page, "Exam task");
  await page.getByRole("combobox", { name: "Exam task" }).selectOption("exam-pod");
  const link = await join(page);

  await press(page, "Start exam");
  const [, namespace, name] = /namespace (\S+), run a Pod named (\S+)/.exec(await page.locator(".lesson .prose").innerText());
  assert.equal(await page.locator(".lesson .checks").count(), 0);
  await type(page, `kubectl run ${name} -n ${namespace} --image=redis:7`);
  page.once("dialog", (dialog) => dialog.accept());
  await press(page, "End exam");

  await page.getByText(/^Your score: [1-9]/).waitFor();
  const [points] = /[\d.]+ of \d+(?= points)/.exec(await page.locator(".exam-task").innerText());
  const [row] = await grade(page, link);
  assert.ok(row.startsWith(`Anna ${points} `), row);
  await page.getByText(/^1 didn't solve /).waitFor();
  assertQuiet(opened);
});
