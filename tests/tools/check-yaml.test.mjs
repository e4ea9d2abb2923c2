// The build's syntax check of content/.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";

function check(name, contents, expectedStatus, message) {
  const folder = mkdtempSync(join(tmpdir(), "orrery-content-"));
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), contents);

  const { status, stderr } = spawnSync(process.execPath, ["web/tools/check-yaml.js", folder], { encoding: "utf8" });
  rmSync(folder, { recursive: true });
  assert.equal(status, expectedStatus);
  assert.match(stderr, message);
}

test("a syntax error names its file and line", () => check("lessons/job.yaml", "kind: Lesson\ntitle: Jobs: run\n", 1, /job\.yaml: .*\(2:/));
test("a file in UTF-16 names the expected encoding", () => check("data/dns.yaml", Buffer.from("\ufeffa: b", "utf16le"), 1, /dns\.yaml: .*utf-8/));
test("a chart's templates aren't YAML", () => check("charts/a/templates/b.yaml", "{{ if }}: a: b", 0, /^$/));
