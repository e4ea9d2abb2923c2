// What the SCORM adapter stores in a learning management system (LMS), and which attempt it resumes.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { stubApi } from "./stub-lms.mjs";
import { ADAPTER } from "./scorm-adapter.mjs";


/** Returns an LMS that has no attempt by the student yet. */
const enrolled = (id = "1") => ({ record: { "cmi.core.student_id": id, "cmi.core.student_name": id && "Anna" } });
const result = ({ record }) => [record["cmi.core.lesson_status"], record["cmi.core.score.raw"]];
const savedRun = ({ record }) => record["cmi.suspend_data"]?.split(" ")[1];

/** Opens a lesson of two steps in the browser that has `storage`. To reload only the lesson's frame, pass the last `api`. */
function launch(lms, storage = new Map(), api = stubApi(lms)) {
  const listeners = {};
  const timers = new Map();
  const warnings = [];
  const globals = {
    window: { parent: { API: api } },
    location: { hash: "LESSON", pathname: lms.path ?? "/1/index.html" },
    localStorage: { getItem: (key) => storage.get(key) ?? null, setItem: (key, value) => storage.set(key, value) },
    Event,
    addEventListener: (name, listener) => (listeners[name] = listener),
    dispatchEvent: () => warnings.push(globals.orreryStudent.isFailing),
    setTimeout: (callback, ms) => (timers.set(callback, ms), callback),
    clearTimeout: (callback) => timers.delete(callback),
  };
  runInNewContext(ADAPTER, globals);
  globals.orreryLesson(0, 2);

  const student = globals.orreryStudent;
  return {
    api,
    student,
    timers,
    warnings,
    close: listeners.pagehide,
    /** Completes `steps` steps, and returns whether the run was saved. */
    solve(steps) {
      globals.orreryLesson(steps, 2);
      return student.save(`run-${steps}`);
    },
    /** Runs the timer of the next retry, and returns its delay. */
    retry() {
      const [[callback, ms]] = timers;
      timers.delete(callback);
      callback();
      return ms;
    },
  };
}

for (const fault of ["refuses", "throws"]) {
  test(`a pass reaches an LMS that ${fault} for a while, and the student is warned until then`, () => {
    const lms = enrolled();
    const page = launch(lms);
    lms.fault = fault;
    assert.equal(page.solve(2), false);
    assert.deepEqual([page.retry(), page.retry(), page.retry(), page.retry()], [4_000, 8_000, 16_000, 30_000]);
    assert.deepEqual([page.warnings, result(lms)], [[true], ["incomplete", "0"]]);

    lms.fault = undefined;
    page.retry();
    assert.deepEqual([result(lms), savedRun(lms), lms.record["cmi.core.exit"]], [["passed", "100"], "run-2", ""]);
    assert.deepEqual([page.warnings, page.timers.size], [[true, false], 0]);
  });
}

test("a pass arrives although the LMS's own commit and half of a retry failed", () => {
  const lms = enrolled();
  const page = launch(lms);
  lms.fault = "refuses";
  page.solve(2);
  lms.requestsUntilFault = 1;
  page.retry();
  page.api.LMSCommit("");
  assert.equal(page.student.isFailing, true);

  lms.fault = undefined;
  page.retry();
  assert.deepEqual([result(lms), savedRun(lms)], [["passed", "100"], "run-2"]);
});

test("a rejected value is reported and retried, and doesn't hold back the others", () => {
  const lms = { ...enrolled(), rejects: ["cmi.suspend_data"] };
  const page = launch(lms);
  assert.equal(page.solve(2), false);
  page.retry();
  assert.deepEqual([page.warnings, result(lms)], [[true], ["passed", "100"]]);

  lms.rejects = [];
  page.retry();
  assert.deepEqual([page.warnings, savedRun(lms)], [[true, false], "run-2"]);
});

test("an LMS without the optional score range causes no warning", () => {
  const page = launch({ ...enrolled(), rejects: ["cmi.core.score.min", "cmi.core.score.max"] });
  assert.deepEqual([page.solve(2), page.warnings], [true, []]);
});

/** Passes while the LMS is down, closes the lesson, and expects the next launch to deliver the pass. */
function checkLaterDelivery({ wasDownAtStart, reloadsFrame }) {
  const storage = new Map();
  const lms = { ...enrolled(), fault: wasDownAtStart ? "refuses" : undefined };
  const first = launch(lms, storage);
  lms.fault = "refuses";
  first.solve(2);
  first.close();

  lms.fault = undefined;
  const { student } = launch(lms, storage, reloadsFrame ? first.api : undefined);
  assert.deepEqual([result(lms), savedRun(lms)], [["passed", "100"], "run-2"]);
  assert.equal(lms.record["cmi.core.lesson_location"], first.student.attempt);
  assert.deepEqual([student.attempt, student.isNewer, student.isFailing], [first.student.attempt, false, false]);
}

test("the next launch delivers a pass", () => checkLaterDelivery({}));
test("a reload of the frame delivers a pass", () => checkLaterDelivery({ reloadsFrame: true }));
test("the next launch delivers a pass of an attempt that the LMS never heard of", () => checkLaterDelivery({ wasDownAtStart: true }));
test("a reload of the frame delivers that pass too", () => checkLaterDelivery({ wasDownAtStart: true, reloadsFrame: true }));

test("past 4,096 characters, the LMS keeps the last run that fit and still gets the score", () => {
  const [lms, storage] = [enrolled(), new Map()];
  const page = launch(lms, storage);
  const longest = "x".repeat(4096 - `${Date.now()} `.length);
  assert.deepEqual([page.student.save(longest), page.student.isTooLong], [true, false]);
  assert.deepEqual([page.student.save(`${longest}x`), page.student.isTooLong], [false, true]);
  assert.deepEqual([savedRun(lms), page.warnings, launch(lms, storage).student.isNewer], [longest, [], false]);

  page.solve(2);
  assert.deepEqual([result(lms), page.student.isTooLong], [["passed", "100"], false]);
});

/**
 * Solves `steps` steps, lets `change` alter the LMS, and launches again in the same browser. The page stores runs by attempt,
 * so only the same attempt finds the browser's copy.
 */
function relaunch({ steps, crashes, entry, change = () => {} }) {
  const [lms, storage] = [enrolled(), new Map()];
  const first = launch(lms, storage);
  first.solve(steps);
  if (!crashes) first.close();

  lms.entry = entry;
  change(lms);
  const { student } = launch(lms, storage);
  return { isSameAttempt: student.attempt === first.student.attempt, run: student.run, result: result(lms) };
}

const erase = (lms) => (lms.record = enrolled().record);
const checkFresh = (options) => assert.deepEqual(relaunch(options), { isSameAttempt: false, run: "", result: ["incomplete", "0"] });
const checkResumed = (options) => assert.deepEqual(relaunch({ steps: 1, ...options }), { isSameAttempt: true, run: "run-1", result: ["incomplete", "50"] });

test("a retake starts afresh", () => checkFresh({ steps: 2, change: erase }));
test("a retake starts afresh if the browser was killed after the pass", () => checkFresh({ steps: 2, crashes: true, change: erase }));
test("an unfinished attempt that the teacher deleted starts afresh", () => checkFresh({ steps: 1, change: erase }));
test("a retake starts afresh in an LMS that reports no entry", () => checkFresh({ steps: 2, entry: "", change: erase }));
test("a retake starts afresh in an LMS that resets only the status", () =>
  checkFresh({ steps: 2, change: (lms) => delete lms.record["cmi.core.lesson_status"] }));
test("a retake starts afresh in an LMS that marks it incomplete at launch", () =>
  checkFresh({ steps: 2, entry: "ab-initio", change: (lms) => (erase(lms)["cmi.core.lesson_status"] = "incomplete") }));

test("another activity starts afresh after a crash", () =>
  checkFresh({ steps: 1, crashes: true, change: (lms) => Object.assign(lms, enrolled(), { path: "/2/index.html" }) }));

test("a reload resumes", () => checkResumed({}));
for (const entry of ["ab-initio", ""]) {
  test(`after a crash, the entry "${entry}" resumes what the LMS has`, () => checkResumed({ crashes: true, entry }));
  test(`after a crash, the entry "${entry}" resumes the browser's copy if the LMS has none`, () => checkResumed({ crashes: true, entry, change: erase }));
}

test("another computer resumes the attempt from the LMS, and then so does the first", () => {
  const [lms, school] = [enrolled(), new Map()];
  const first = launch(lms, school);
  first.solve(1);

  const home = launch(lms);
  assert.deepEqual([home.student.attempt, home.student.run, home.student.isNewer], [first.student.attempt, "run-1", true]);
  home.solve(2);

  const { student } = launch(lms, school);
  assert.deepEqual([student.run, student.isNewer, result(lms)], ["run-2", true, ["passed", "100"]]);
});

test("an undelivered pass never goes to the next student in the same browser", () => {
  for (const ids of [["1", "2"], ["", ""]]) {
    const storage = new Map();
    launch({ ...enrolled(ids[0]), fault: "refuses" }, storage).solve(2);

    const lms = enrolled(ids[1]);
    assert.deepEqual([launch(lms, storage).student.run, result(lms)], ["", ["incomplete", "0"]]);
  }
});

test("suspend data of f2b31c35 resumes, unless that release has a newer run in this browser", () => {
  const data = readFileSync("tests/compat/f2b31c35/scorm-suspend-data.txt", "utf8").trim();
  const [savedAt, link] = data.split(" ");
  const lms = enrolled();
  Object.assign(lms.record, { "cmi.core.lesson_status": "incomplete", "cmi.core.exit": "suspend", "cmi.core.score.raw": "50", "cmi.suspend_data": data });

  const { student } = launch(lms);
  assert.deepEqual([student.attempt, student.run, student.isNewer], ["", link, true]);
  assert.deepEqual([result(lms), lms.record["cmi.suspend_data"]], [["incomplete", "50"], data]);

  const storage = new Map([["scorm-saved-at\t1\tLESSON", String(Number(savedAt) + 1)]]);
  assert.equal(launch(lms, storage).student.isNewer, false);
});
