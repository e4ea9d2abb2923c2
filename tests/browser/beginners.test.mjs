// @ts-check
// What a beginner must see and find again: the task, their own cluster and the lesson that they left.
//
// ORRERY_FULL=1 looks for the task in every step of every lesson, and not only in a few long ones.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { door } from "./hands.mjs";
import { assertQuiet, close, open, play, podsOf, press, type, violations, waitForOutline } from "./harness.mjs";
import { courseOrder, lessonFile } from "./lesson-files.mjs";

after(close);

const LAPTOP = { width: 1366, height: 650 };

/**
 * Waits until the step's task or its summary is on screen.
 * @param {import("playwright-core").Page} page
 * @returns {Promise<unknown>} "text" or "summary".
 */
async function visibleTask(page) {
  const place = await page.waitForFunction(() => {
    const text = document.querySelector(".lesson .prose");
    const reminder = document.querySelector(".lesson .reminder");
    if (!text || !(reminder instanceof HTMLElement)) return false;

    const block = text.children[Number(reminder.dataset.child)];
    const shown = reminder.hidden ? (block.querySelector("li > .run") ?? block) : reminder.children[0];
    const pane = text.getBoundingClientRect();
    const { top, bottom, height } = shown.getBoundingClientRect();
    return height > 0 && top >= pane.top && bottom <= pane.bottom + 1 && (reminder.hidden ? "text" : "summary");
  });
  return place.jsonValue();
}

test("a step's task is in sight without scrolling, and its summary leads to it", async () => {
  const opened = await open("#lesson/deployment", LAPTOP);
  const { page } = opened;
  await page.locator(".reminder").getByText("kubectl set image").waitFor();
  assert.equal(await visibleTask(page), "summary");
  assert.deepEqual(await violations(page), []);

  await page.getByRole("button", { name: /^Your task/ }).click();
  await page.locator(".reminder").waitFor({ state: "hidden" });
  assert.equal(await visibleTask(page), "text");

  const everyStep = () => courseOrder().flatMap((name) => lessonFile(name).steps.map((_, index) => `${name}/${index + 1}`));
  for (const address of process.env.ORRERY_FULL ? everyStep() : ["self-heal/4", "service/2"]) {
    const [name, number] = address.split("/");
    const { title, steps } = lessonFile(name);
    const { heading } = steps[Number(number) - 1];
    if (!heading || title.includes("{")) continue;

    await page.evaluate((hash) => (location.hash = hash), `#lesson/${address}`);
    await page.locator(".lesson .prose h3", { hasText: heading.replaceAll("`", "") }).first().waitFor();
    await assert.doesNotReject(visibleTask(page), address);
  }
  assertQuiet(opened);
});

test("after a lesson, Play has the user's own cluster and Learn resumes the lesson", async () => {
  const opened = await play("", LAPTOP);
  const { page } = opened;
  const { title, steps } = lessonFile("service");
  const secondStep = page.getByRole("heading", { name: steps[1].heading });
  await type(page, "kubectl create deployment mine --image=nginx");
  await press(page, "Learn");
  await page.getByRole("button", { name: title }).click();
  await press(page, "Skip");
  await advanceUntil(page, secondStep);

  await press(page, "Learn");
  const started = page.locator(".card.started");
  await started.waitFor();
  assert.deepEqual(await started.allTextContents(), [`${title}Step 2Practice`]);

  await door(page, "Playground");
  await waitForOutline(page, "the user's Pod", (/** @type {unknown[]} */ items) => podsOf(items).some((/** @type {{name: string}} */ pod) => pod.name.startsWith("mine-")));

  await press(page, "Learn");
  await started.click();
  await advanceUntil(page, secondStep);
  assertQuiet(opened);
});

test("a wide table scrolls sideways in the terminal", async () => {
  const { page } = await open("#lesson/storage/2", LAPTOP);
  await page.locator(".lesson .prose").waitFor();
  await type(page, "kubectl get pvc,pv");
  const table = page.locator(".terminal pre", { hasText: "RECLAIM POLICY" });
  await advanceUntil(page, table);

  const { rows, lines, overflows } = await table.evaluate((pre) => ({
    rows: Math.floor(pre.clientHeight / parseFloat(getComputedStyle(pre).lineHeight)),
    lines: String(pre.textContent).trim().split("\n").length,
    overflows: pre.scrollWidth > pre.clientWidth,
  }));
  assert.ok(overflows && rows <= lines, `${lines} lines take ${rows} rows`);
  assert.deepEqual(await violations(page), []);
});
