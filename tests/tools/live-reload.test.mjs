// The server's part of `cargo xtask play --watch`.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

const PAGE = "<head></head>built";

/** Serves an empty folder until the test ends. */
async function serve(t, ...flags) {
  const folder = mkdtempSync(join(tmpdir(), "orrery-live-"));
  const server = spawn(process.execPath, ["web/tools/serve.js", folder, ...flags], { stdio: ["pipe", "pipe", "inherit"] });
  t.after(() => {
    server.kill();
    rmSync(folder, { recursive: true });
  });

  const [url] = await once(createInterface({ input: server.stdout }), "line");
  const get = async (path) => (await fetch(url + path)).text();
  return { server, get, build: () => writeFileSync(join(folder, "index.html"), PAGE) };
}

test("a page that was opened during the first build learns when it has ended", async (t) => {
  const { server, get, build } = await serve(t, "--live-reload");
  const before = await get("live-reload.txt");
  assert.match(await get(""), new RegExp(`live-reload.js\\?build=${before}.*is being built`, "s"));

  build();
  server.stdin.write("\n");
  while ((await get("live-reload.txt")) === before) await sleep(10);
  assert.match(await get("?embed"), new RegExp(`build=${await get("live-reload.txt")}.*</head>built$`, "s"));
});

test("without --live-reload, the page is served as it was built", async (t) => {
  const { get, build } = await serve(t);
  build();
  assert.equal(await get(""), PAGE);
});
