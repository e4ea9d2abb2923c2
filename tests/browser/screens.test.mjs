// Runs the script of `cargo xtask screens` at one size, so that a change to the page can't stop it unnoticed.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";

test("the screenshot script reaches its last screen, and finds no fault on any", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "orrery-screens-"));
  t.after(() => rmSync(folder, { recursive: true }));

  // The harness would take the script for a test.
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
  const { stdout } = await promisify(execFile)(process.execPath, ["tests/browser/screens.mjs", folder, "1366x650"], { env });

  assert.ok(readdirSync(folder).includes("lesson-dark-1366x650.png"));
  // A fault is indented below the name of its picture.
  assert.deepEqual(stdout.match(/^\S.*(\n {2}.*)+/gm) ?? [], []);
});
