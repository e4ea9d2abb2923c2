// A class from end to end: a pupil opens the link and hands in a code, a teacher repeats it; a school's platform hears how
// far somebody is; and a talk goes from one named moment to the next.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { door, keys, present, storedRun, tabTo, toStage } from "./hands.mjs";
import { courseOrder, lessonFile } from "./lesson-files.mjs";
import { faults } from "./layout.mjs";
import { assertQuiet, baseUrl, close, open, play, press, type, violations } from "./harness.mjs";
import { packageProfile } from "./scorm-package.mjs";

after(close);

const NAME = "<b>Anna</b> =1+1";

/** Opens a class link and says a name. */
async function sitDown(link, name) {
  const opened = await open(link);
  await opened.page.getByLabel("Name", { exact: true }).fill(name);
  await opened.page.keyboard.press("Enter");
  await opened.page.getByText(name, { exact: true }).waitFor();
  return opened;
}

const code = (page) => page.locator("#hand-in");

/** Advances the clock until the open step is done. `scope` is a page or a frame. */
function solved(scope) {
  const done = scope.getByText("Done.", { exact: true });
  return advanceUntil(done.page(), done);
}

/** Solves the open step as its solution says. */
async function solve(page) {
  await page.getByRole("button", { name: "Solution" }).click();
  await page.locator(".solution .run").last().click();
  await solved(page);
}

test("a pupil hands in by mouse, and the teacher sees who solved what", async () => {
  const pupil = await sitDown("#class/no-hints/lesson/does-not-start", NAME);
  await solve(pupil.page);
  await press(pupil.page, "Submit");
  const handedIn = await code(pupil.page).inputValue();
  assertQuiet(pupil);
  await pupil.release();

  const teacher = await play();
  const { page } = teacher;
  await door(page, "Teach");
  // Hers is quoted again in an answer, and that of somebody else has lost its end.
  const bens = `Handin:150.${Buffer.from("Ben\n\ndev\n").toString("base64url")}.190.pdSxDQAQFADR\n\nRegards, Ben`;
  await page.getByLabel("Paste all submission codes here").fill(`From: Anna\n${handedIn}\n\n${bens}\n\nAnna wrote:\n> ${handedIn}`);
  await press(page, "Grade submissions");
  await page.getByText("1 of 2 completed the lesson.").waitFor();
  const [solved, cut] = await page.locator(".class-results tbody tr").allInnerTexts();
  assert.ok(solved.startsWith(NAME) && solved.includes("1 of 1"), solved);
  assert.ok(cut.startsWith("Ben") && cut.includes("The code is truncated"), cut);
  assert.deepEqual(await violations(page), []);
  assert.deepEqual(await faults(page), []);
  const download = page.waitForEvent("download");
  await press(page, "Save as CSV");
  const table = readFileSync(await (await download).path(), "utf8");
  assert.ok(table.includes(`"${NAME}","${lessonFile("does-not-start").title}`), table);
  await page.getByRole("button", { name: "View the cluster of" }).first().click();
  await page.getByText(/^Opened at .* The state matches the original/).waitFor();
  assertQuiet(teacher);
});

test("grading workers start early, replace one that fails, and end", async () => {
  const pupil = await sitDown("#class/lesson/does-not-start", "Anna");
  await solve(pupil.page);
  await press(pupil.page, "Submit");
  const handedIn = await code(pupil.page).inputValue();
  await pupil.release();

  const { page } = await play();
  await page.evaluate(() => {
    Object.defineProperty(navigator, "hardwareConcurrency", { value: 2 });
    const grading = (globalThis.grading = { alive: new Set(), prepared: 0, parts: [] });
    const { postMessage, terminate } = Worker.prototype;
    Worker.prototype.terminate = function () {
      grading.alive.delete(this);
      terminate.call(this);
    };
    Worker.prototype.postMessage = function (message, ...rest) {
      const { PrepareGrading, Grade } = message.Class ?? {};
      if (PrepareGrading || Grade) grading.alive.add(this);
      if (PrepareGrading) grading.prepared++;
      if (Grade) grading.parts.push(Grade.part.first);

      // The worker of the second part is lost once.
      const isLost = Grade?.part.first === 1 && grading.parts.filter((first) => first === 1).length === 1;
      if (isLost) setTimeout(() => this.onerror(new ErrorEvent("error", { message: "lost" })));
      else postMessage.call(this, message, ...rest);
    };
  });

  await door(page, "Teach");
  const truncated = (name) => `handin:150.${Buffer.from(`${name}\n\ndev\n`).toString("base64url")}.190.pdSxDQAQFADR`;
  await page.getByLabel("Paste all submission codes here").fill([truncated("Ben"), handedIn, truncated("Cem")].join("\n\n"));
  await page.waitForFunction(() => globalThis.grading.prepared >= 2);
  await press(page, "Grade submissions");
  await page.getByText("1 of 3 completed the lesson.").waitFor();

  assert.deepEqual(await page.locator(".class-results tbody th").allInnerTexts(), ["Anna", "Ben", "Cem"]);
  assert.deepEqual(await page.evaluate(() => globalThis.grading.parts), [0, 1, 1]);
  await page.waitForFunction(() => globalThis.grading.alive.size === 0);
});

test("a reload takes no pass away", async () => {
  const { page } = await sitDown("#class/lesson/self-heal@4", "Eva");
  for (const [heading, answer] of [["Take a pod away", /^The ReplicaSet contr/], ["Ask for more"], ["Take the guard away", /^The Deployment that/]]) {
    await page.getByRole("heading", { name: heading }).waitFor();
    await page.locator(".lesson .run").first().click();
    await advance(page, 30);
    if (answer) await page.getByRole("button", { name: answer }).click();
    if (heading !== "Take the guard away") await press(page, "Next step");
  }
  const result = page.getByText("took you 3 changes to the cluster, not counting any that you undid.");
  await advanceUntil(page, result);
  await page.reload();
  await result.waitFor();
  await press(page, "Submit");
  const handedIn = await code(page).inputValue();
  await door(page, "Teach");
  await page.getByLabel("Paste all submission codes here").fill(handedIn);
  await press(page, "Grade submissions");
  await page.getByText("1 of 1 completed the lesson.").waitFor();
});

test("a class link is made and a lesson begins by keyboard, and what is locked stays locked", async () => {
  const teacher = await play();
  await teacher.page.getByRole("button", { name: "Teach" }).press("Enter");
  await tabTo(teacher.page, "Lesson");
  await keys(teacher.page, "End", "Tab", "Space", "Tab", "Space");
  const link = await teacher.page.locator("#class-link").inputValue();
  assert.equal(link, `${await baseUrl()}#class/no-hints/no-solution/lesson/${courseOrder().at(-1)}`);
  await teacher.release();

  const { page } = await open(new URL(link).hash);
  await page.waitForFunction(() => document.activeElement?.id === "pupil");
  await page.keyboard.type("Ben\n");
  await page.getByText("Ben", { exact: true }).waitFor();
  await page.getByRole("button", { name: "Reset step" }).waitFor();
  assert.equal(await page.getByRole("button", { name: /Solution|Skip$|^Learn$/ }).count(), 0);
  await tabTo(page, "Submit");
  await keys(page, "Enter");
  await page.waitForFunction(() => document.activeElement?.id === "hand-in");
  assert.match(await code(page).inputValue(), /^handin:\d+\./);
});

const LESSON = "#class/lesson/does-not-start";

/** Waits until the lesson shows its first step, unsolved. */
async function assertUnsolved(page) {
  // The previous student's lesson stays until the worker has started the new one.
  const done = page.getByText("Done.", { exact: true });
  await done.waitFor({ state: "detached" });
  await page.getByRole("button", { name: "Solution" }).waitFor();
  assert.equal(await done.count(), 0);
}

/** Switches to another student on an open class link. */
async function switchStudent(page, name) {
  await press(page, "Switch student");
  await page.getByLabel("Name", { exact: true }).fill(name);
  await page.keyboard.press("Enter");
  await page.getByText(name, { exact: true }).waitFor();
}

test("students who share a browser each resume their own work", async () => {
  const { page } = await sitDown(LESSON, "Anna");
  await solve(page);
  await storedRun(page, ({ key }) => key === `${LESSON}\tname:Anna`);
  await switchStudent(page, "Ben");
  await assertUnsolved(page);
  await page.reload();
  await assertUnsolved(page);
  await switchStudent(page, "Anna");
  await solved(page);
});

test("the next student sees and recalls nothing, and a name in another case continues", async () => {
  const { page } = await sitDown(LESSON, "Zoë");
  const recalled = async () => {
    await page.locator("#command").press("ArrowUp");
    return page.locator("#command").inputValue();
  };
  await type(page, "echo my answer");
  await solve(page);
  await press(page, "Submit");
  await code(page).waitFor();
  await type(page, "echo more work");
  await code(page).waitFor({ state: "detached" });
  await storedRun(page, ({ detail }) => detail.includes("more work"));

  await press(page, "Switch student");
  await page.getByLabel("Name", { exact: true }).waitFor();
  assert.equal(await page.getByText("my answer").count(), 0);
  await page.getByLabel("Name", { exact: true }).fill("Ben");
  await page.keyboard.press("Enter");
  await assertUnsolved(page);
  assert.equal(await recalled(), "");

  await press(page, "Switch student");
  await page.getByLabel("Name", { exact: true }).fill("ZOË");
  await page.keyboard.press("Enter");
  await solved(page);
  assert.equal(await recalled(), "echo more work");
});

test("copy buttons work without navigator.clipboard, as on plain HTTP", async () => {
  const init = () => {
    delete Navigator.prototype.clipboard;
    addEventListener("copy", () => {
      const { value, selectionStart, selectionEnd } = document.activeElement;
      globalThis.copied = value.slice(selectionStart, selectionEnd);
    });
  };
  const opened = await play("", { init });
  const { page } = opened;
  await press(page, "Share");
  await page.waitForFunction(() => document.querySelector("#share-link")?.value.includes("#"));
  const link = await page.locator("#share-link").inputValue();
  await page.getByRole("dialog").getByRole("button", { name: "Copy", exact: true }).click();
  await page.getByText("Copied", { exact: true }).waitFor();
  assert.equal(await page.evaluate(() => globalThis.copied), link);
  assertQuiet(opened);
});

const profile = () => packageProfile(LESSON);

/** Returns the LMS record of a student who hasn't opened the lesson yet. */
const enrolled = (id, name) => ({ "cmi.core.student_id": id, "cmi.core.student_name": name, "cmi.core.lesson_status": "not attempted" });

/**
 * Launches the lesson in a frame of a mock SCORM 1.2 LMS that holds `record`. `storage` is written to local storage first.
 * `exit` closes the lesson and returns the record and the API calls.
 */
async function launchLesson(context, record, storage = {}) {
  const page = await context.newPage();
  const url = `${await baseUrl()}lms.html`;
  const mock = `<script>
    for (const entry of ${JSON.stringify(Object.entries(storage))}) localStorage.setItem(...entry);
    const data = ${JSON.stringify(record)};
    const calls = [];
    const call = (name) => () => (calls.push(name), "true");
    window.API = {
      LMSInitialize: call("LMSInitialize"),
      LMSGetValue: (name) => data[name] ?? "",
      LMSSetValue: (name, value) => ((data[name] = value), "true"),
      LMSCommit: call("LMSCommit"),
      LMSFinish: call("LMSFinish"),
    };
  </script><iframe src="index.html" width="1300" height="740"></iframe>`;
  await page.route(url, (route) => route.fulfill({ contentType: "text/html", body: mock }));
  await page.goto(url);
  const frame = page.frameLocator("iframe");
  await frame.getByText(record["cmi.core.student_name"], { exact: true }).waitFor();
  const exit = async () => {
    const result = await page.evaluate(() => (document.querySelector("iframe").remove(), { data, calls }));
    await page.close();
    return result;
  };
  return { page, frame, exit };
}

/** Solves the lesson, waits until the LMS has the result and the run, and exits. */
async function pass({ page, frame, exit }) {
  await solve(frame);
  await page.waitForFunction(() => data["cmi.core.lesson_status"] === "passed" && data["cmi.suspend_data"]);
  await advance(page, 0);
  return exit();
}

let annasRecord;
/** Returns the LMS record of a student who has passed in another profile. */
async function passedRecord() {
  annasRecord ??= (await pass(await launchLesson(await profile(), enrolled("1", "Anna")))).data;
  return annasRecord;
}

/** The lesson is unsolved and the LMS has no credit for it. Exits the lesson. */
async function assertFresh({ frame, exit }) {
  await assertUnsolved(frame);
  const { data } = await exit();
  assert.deepEqual([data["cmi.core.lesson_status"], data["cmi.core.exit"]], ["incomplete", "suspend"]);
  assert.equal(Number(data["cmi.core.score.raw"] ?? 0), 0);
}

test("the LMS gets the score, and the next student in the same profile starts fresh", async () => {
  const context = await profile();
  const anna = await launchLesson(context, enrolled("1", "Muster, Anna"));
  assert.equal(await anna.page.evaluate(() => data["cmi.core.lesson_status"]), "incomplete");
  const { data, calls } = await pass(anna);
  assert.deepEqual(["score.raw", "score.max", "exit"].map((name) => data[`cmi.core.${name}`]), ["100", "100", ""]);
  assert.match(data["cmi.core.session_time"], /^\d\d:\d\d:\d\d$/);
  assert.deepEqual([calls[0], calls.at(-1)], ["LMSInitialize", "LMSFinish"]);

  // Only the ID tells these two students apart.
  await assertFresh(await launchLesson(context, enrolled("2", "Muster, Anna")));
  await solved((await launchLesson(context, data)).frame);
});

test("the student is warned when LMSInitialize fails", async () => {
  const context = await profile();
  await context.addInitScript(() => (window.API = { LMSInitialize: () => "false" }));
  const page = await context.newPage();
  await page.goto(`${await baseUrl()}index.html`);
  await page.getByLabel("Name", { exact: true }).fill("Anna");
  await page.keyboard.press("Enter");
  await page.getByRole("alert").getByText("Your results aren't being recorded").waitFor();
});

test("a student resumes from cmi.suspend_data on another computer", async () => {
  const data = await passedRecord();
  const home = await profile();
  const { page, frame } = await launchLesson(home, data);
  await solved(frame);

  // A run that exceeds the limit leaves the last one that fit.
  const result = await page.evaluate(() => {
    const before = data["cmi.suspend_data"];
    const fits = frames[0].orreryStudent.save("x".repeat(4096));
    return { fits, unchanged: data["cmi.suspend_data"] === before };
  });
  assert.deepEqual(result, { fits: false, unchanged: true });
});

test("work saved by the previous release goes only to the student who did it", async () => {
  const data = await passedRecord();
  const run = `${LESSON}\n${data["cmi.suspend_data"].split(" ")[1]}`;

  const named = await profile();
  await assertFresh(await launchLesson(named, enrolled("2", "Ben"), { "run-of-link": run, pupil: `${LESSON}\nAnna` }));
  await assertFresh(await launchLesson(named, enrolled("3", "Anna")));
  await solved((await launchLesson(named, { ...enrolled("1", "Anna"), "cmi.core.lesson_status": "incomplete" })).frame);
  await named.close();

  // Without a stored name, the run can be viewed but earns no credit.
  const unnamed = await profile();
  const ben = await launchLesson(unnamed, enrolled("2", "Ben"), { "run-of-link": run });
  await press(ben.frame, "View it");
  await solved(ben.frame);
  assert.equal(await ben.frame.getByRole("button", { name: "Submit" }).count(), 0);
  await press(ben.frame, "Back to my cluster");
  await assertFresh(ben);
});

test("a talk goes from one named moment to the next, and one key leads back from anywhere", async () => {
  const { page } = await play("", { width: 1280, height: 720 });
  const told = page.locator("#told");
  await type(page, "kubectl scale deployment web --replicas=5");
  await page.locator(".typed .follow").waitFor();
  await advance(page, 5);
  await type(page, "kubectl delete pod -l app=web --wait=false");
  await page.locator(".typed .follow").nth(1).waitFor();
  await advance(page, 5);
  await present(page);
  await page.locator("#moments > summary").click();
  await press(page, "Bookmark every action");
  await page.getByLabel(/^Name of /).first().fill("More are asked for");
  await keys(page, "Enter", "Escape");
  await toStage(page);
  await keys(page, "PageDown");
  await told.getByText("More are asked for").waitFor();
  await page.getByRole("group", { name: "Bookmark 1 of 2" }).waitFor();
  // The clock may still be seeking. The saved bookmarks start with the time of the first one, in microseconds.
  const saved = await storedRun(page, ({ text }) => text.includes("More_are"));
  const reached = (bookmark) => {
    const text = document.querySelector(".time").textContent;
    return Math.abs(text.split(":").reduce((sum, part) => sum * 60 + Number(part), 0) - bookmark) < 0.1 && text;
  };
  const there = await (await page.waitForFunction(reached, /"bookmarks":\[\[0,"(\d+)/.exec(saved.text)[1] / 1e6)).jsonValue();
  assert.deepEqual([await faults(page), await violations(page)], [[], []]);
  // Another diagram, and time that passes there.
  await keys(page, "4", "Space");
  await advanceUntil(page, async () => (await page.locator(".time").textContent()) !== there);
  await page.locator("#return").waitFor();
  await keys(page, "Escape");
  await page.locator("#return").waitFor({ state: "detached" });
  await page.waitForFunction((at) => document.querySelector(".time").textContent === at, there);
  await keys(page, "PageDown");
  await told.getByText("delete pod").waitFor();
  await keys(page, "PageUp");
  await told.getByText("More are asked for").waitFor();
  await keys(page, "Escape");
  await page.locator("#leave").click();
  await page.locator(".header").waitFor();
  await present(page);
  await told.getByText("More are asked for").waitFor();
});
