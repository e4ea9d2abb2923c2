// How a SCORM package finds its learning management system (LMS).

import assert from "node:assert/strict";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { ADAPTER } from "./scorm-adapter.mjs";

const lms = (initializes) => ({
  LMSInitialize: () => String(initializes),
  LMSGetValue: () => "1",
  LMSSetValue: () => "true",
});

function check(window, isConnected) {
  const globals = { window: { top: {}, ...window }, location: { hash: "LESSON" }, addEventListener() {} };
  runInNewContext(ADAPTER, globals);
  assert.equal("orreryStudent" in globals, isConnected);
  assert.equal("orreryLmsMissing" in globals, !isConnected);
}

test("a frame in a pop-up finds the LMS in the pop-up's opener", () => check({ top: { opener: { API: lms(true) } } }, true));
test("the page is told when the LMS refuses a second session", () => check({ parent: { API: lms(false) } }, false));
test("the page is told when there is no LMS", () => check({}, false));
