// @ts-check
// Every activity has an address and a title, to which Back, Forward, a reload and crash recovery return.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { autosaved, door, drop, find, present } from "./hands.mjs";
import { assertQuiet, close, open, openTab, play, press, type, violations } from "./harness.mjs";

after(close);

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {{ hash: RegExp, title: RegExp, selector: string }} Place */

const NOTES = "# Week 1\n\n## Welcome\n\nGood morning.\n\n## Agenda\n\nLunch is at noon.\n";

/** @type {Record<string, Place>} */
const PLACES = {
  playground: { hash: /^$/, title: /^Orrery: a Kubernetes simulator$/, selector: ".playing .drawing" },
  present: { hash: /^#present$/, title: /^Present · /, selector: ".presenting .drawing" },
  list: { hash: /^#learn$/, title: /^Learn · /, selector: ".lesson .course" },
  teach: { hash: /^#teach$/, title: /^Teach · /, selector: ".teach .lecture-card" },
  lesson: { hash: /^#lesson\/self-heal/, title: /^Self-healing/, selector: ".lesson .step-menu" },
  exam: { hash: /^#lesson\/exam-/, title: /^Exam: /, selector: ".lesson .actions [role=timer]" },
  draft: { hash: /^#own\/lesson-/, title: /^Writing a lesson/, selector: ".desk.author" },
  lecture: { hash: /^#scene\/1$/, title: /. · Present · /, selector: ".presenting .drawing" },
  tutorial: { hash: /^#own\/\d+$/, title: /^Week 1 · /, selector: ".present-notes" },
  slide: { hash: /^#slide-2\/own\//, title: /^Agenda · Present/, selector: '.text-slide :text("Lunch")' },
};

/**
 * Waits until the address, the title and the screen are all those of a place.
 * @param {Page} page
 * @param {Place} place
 */
async function isAt(page, { hash, title, selector }) {
  let seen = "";
  const hasArrived = async () => {
    seen = await page.title();
    return hash.test(new URL(page.url()).hash) && title.test(seen) && page.locator(selector).first().isVisible();
  };
  await advanceUntil(page, hasArrived, { describe: () => `${selector}, but "${seen}" is at ${page.url()}` });
}

/**
 * Checks that the page has gone from one place to another, and goes Back, Forward, through a reload and Back again.
 * @param {Page} page
 * @param {Place} from
 * @param {Place} to
 */
async function check(page, from, to) {
  await isAt(page, to);
  await page.goBack();
  await isAt(page, from);
  await page.goForward();
  await isAt(page, to);
  await page.reload();
  await isAt(page, to);
  await page.goBack();
  await isAt(page, from);
}

/**
 * Crashes the simulator from a presentation's command line, and waits for the new one.
 * @param {Page} page
 */
async function crash(page) {
  await page.locator("#present-command").fill("orrery crash");
  await Promise.all([page.waitForEvent("worker"), page.keyboard.press("Enter")]);
}

test("Back, Forward and a reload enter and leave every activity", async () => {
  const opened = await play();
  const { page } = opened;
  await type(page, "kubectl create configmap mine");

  await present(page);
  await check(page, PLACES.playground, PLACES.present);
  await find(page, "Present lecture 1");
  await check(page, PLACES.playground, PLACES.lecture);

  await drop(page, { "week-1.md": NOTES });
  await check(page, PLACES.playground, PLACES.tutorial);
  await page.goForward();
  await press(page, "Present these notes");
  await page.locator(".text-slide").waitFor();
  await page.keyboard.press("PageDown");
  await check(page, PLACES.tutorial, PLACES.slide);
  await page.goBack();
  await isAt(page, PLACES.playground);

  await press(page, "Teach");
  await check(page, PLACES.playground, PLACES.teach);
  await press(page, "Learn");
  await check(page, PLACES.playground, PLACES.list);
  await page.goForward();
  await page.getByRole("button", { name: /^Self-healing/ }).first().click();
  await check(page, PLACES.list, PLACES.lesson);
  await find(page, "New lesson");
  await check(page, PLACES.list, PLACES.draft);
  for (const name of ["Practice exam", "Start exam"]) await press(page, name);
  await check(page, PLACES.list, PLACES.exam);

  await door(page, "Playground");
  await type(page, "kubectl delete configmap mine");
  await page.locator(".terminal").getByText('"mine" deleted').waitFor();
  await page.locator(".terminal").getByText("configmap/mine created").waitFor();
  assertQuiet(opened);
});

test("after a reload in a lesson, Playground returns to the cluster that came from a link", async () => {
  const { page } = await open("#cluster/pod/1");
  await page.locator("[role=treeitem]").first().waitFor({ state: "attached" });
  await type(page, "kubectl create configmap mine");
  await autosaved(page, "configmap mine");

  await door(page, "Learn");
  await page.getByRole("button", { name: /^Self-healing/ }).first().click();
  await page.locator(".lesson .prose").first().waitFor();
  await page.reload();
  await page.locator(".lesson .prose").first().waitFor();

  await press(page, "Learn");
  await door(page, "Playground");
  await page.locator(".terminal").getByText("configmap/mine created").waitFor();
});

test("a reload keeps a half-typed command, and Back leaves no dialog open", async () => {
  const { page } = await play();
  await openTab(page, "Terminal");
  await page.locator("#command").fill("kubectl get po");
  await page.reload();
  await openTab(page, "Terminal");
  assert.equal(await page.locator("#command").inputValue(), "kubectl get po");

  await press(page, "Learn");
  await isAt(page, PLACES.list);
  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").waitFor();
  await page.goBack();
  await page.getByRole("dialog").waitFor({ state: "hidden" });
  await isAt(page, PLACES.playground);
});

test("an assigned exam is visible from the lecture, which keeps its handles", async () => {
  const { page } = await open("#class/no-hints/no-solution/exam/15/exam-fix-service");
  await page.locator("#pupil").fill("Student 1");
  await page.keyboard.press("Enter");
  await press(page, "Start exam");
  await page.locator(PLACES.exam.selector).waitFor();

  // The same task at another address gives nothing away either.
  await page.evaluate(() => (location.hash = "#lesson/exam-fix-service"));
  await page.getByRole("link", { name: "Back to the exam" }).waitFor();
  await page.getByText("This copy isn't graded").waitFor();
  assert.equal(await page.locator(".lesson .checks").count(), 0);

  await page.evaluate(() => (location.hash = "#scene/labels"));
  await advanceUntil(page, page.getByRole("button", { name: /^Remove .* from web-a/ }));
  assert.deepEqual(await violations(page), []);
  await page.getByRole("link", { name: "Back to the exam" }).click();
  await page.locator(PLACES.exam.selector).waitFor();
});

test("the latest address wins, and a crash returns to the same step or slide", async () => {
  const { page } = await open("#scene/1");
  await isAt(page, PLACES.lecture);
  await page.evaluate(() => {
    addEventListener("hashchange", () => (location.hash = "#scene/9"), { once: true });
    location.hash = "#scene/12";
  });
  const labels = { ...PLACES.lecture, hash: /^#scene\/9$/, title: /^Labels/ };
  await isAt(page, labels);

  await crash(page);
  await isAt(page, labels);
  await page.keyboard.press("PageDown");
  await isAt(page, { ...labels, hash: /^#scene\/9\/1\/2$/ });
  await page.getByRole("button", { name: "Unlabel", exact: true }).click();
  await advanceUntil(page, page.locator(".present-last", { hasText: "pod/web-c unlabeled" }));

  await drop(page, { "week-1.md": `${NOTES}\n## DaemonSets\n\nOne on each node.\n` });
  await isAt(page, PLACES.tutorial);
  await page.evaluate(() => (location.hash = `#slide-3/${location.hash.slice(1)}`));
  const slide = { ...PLACES.lecture, hash: /^#slide-3/, title: /^DaemonSets/ };
  await isAt(page, { ...slide, selector: '.text-slide :text("One on each node")' });
  await page.keyboard.press("PageDown");
  await isAt(page, slide);
  await crash(page);
  await isAt(page, slide);
  await page.keyboard.press("Shift+PageUp");
  await isAt(page, PLACES.slide);
  await page.evaluate(() => (location.hash = location.hash.replace("slide-2", "slide-3")));
  await isAt(page, { ...slide, selector: '.text-slide :text("One on each node")' });

  // Slides save nothing, so files that are dropped on them go to the tutorial's run.
  await drop(page, { "first.txt": "one", "second.txt": "two" });
  await isAt(page, PLACES.tutorial);
  await page.locator(".editor").getByText("second.txt").first().waitFor();
});

test("work that is done after a refused address is there after a reload", async () => {
  const { page } = await play("#lesson/missing");
  const own = { ...PLACES.playground, hash: /^#own\/0$/ };
  await isAt(page, { ...own, hash: /missing$/ });
  await type(page, "kubectl create configmap mine");
  await isAt(page, own);

  await page.evaluate(() => (location.hash = "#1junk"));
  await page.getByRole("alert").getByText("isn't an Orrery link").waitFor();
  await isAt(page, own);
  await page.reload();
  await page.getByText("Your cluster is as it was last saved.").waitFor();
  await type(page, "kubectl delete configmap mine");
  await page.locator(".terminal").getByText('"mine" deleted').waitFor();
});
