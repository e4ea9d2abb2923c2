// @ts-check
// What a story does when its reader scrolls.

import assert from "node:assert/strict";
import { test } from "node:test";
import { moveFor } from "../../web/guide/story-move.js";

/**
 * @param {string} stages A character for each stage: `.` has no unfinished goal, `o` has one, and `^` has one above the text's top.
 * @param {{ reached: number, atLine: number }} reader
 * @param {object} expected
 */
function check(stages, reader, expected) {
  const goals = [...stages].flatMap((mark, stage) => (mark === "." ? [] : [{ stage, isAbove: mark === "^" }]));
  assert.deepEqual(moveFor({ ...reader, last: stages.length - 1, goals }), expected);
}

test("the passage at the reading line opens", () => check("..o.", { reached: 0, atLine: 1 }, { open: 1 }));
test("a goal that is still in view is left to the reader", () => check("o.o.", { reached: 0, atLine: 3 }, {}));
test("reading on stops at the next goal", () => check("..o.", { reached: 0, atLine: 3 }, { open: 2 }));
test("one goal that has scrolled out is shown", () => check("^.o.", { reached: 0, atLine: 2 }, { show: 0 }));
test("a far jump opens the passage at the line", () => check("^^..o", { reached: 0, atLine: 3 }, { open: 3 }));
test("a far jump does every goal that has scrolled out", () => check("^^.o", { reached: 0, atLine: 1 }, { open: 2 }));
test("a far jump does the goal of the last stage", () => check("^^", { reached: 0, atLine: 1 }, { show: 1 }));
test("scrolling back does nothing", () => check("...o", { reached: 3, atLine: 0 }, {}));
test("a stage isn't opened twice while the story catches up", () => check("^^.o", { reached: 3, atLine: 3 }, {}));
