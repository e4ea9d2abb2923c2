// Trunk produces the complete page. Run with `cargo xtask test --only trunk`, which puts Trunk on PATH.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { after, test } from "node:test";
import { assertQuiet, close, play, type } from "../browser/harness.mjs";

after(close);

const flags = (name) => ["--release", "--offline", "--color=never", "--dist", join(process.env.TRUNK_OUTPUT, name)];

test("trunk build --release writes every file of the page", () => {
  assert.equal(spawnSync("trunk", ["build", ...flags("build")], { stdio: "inherit" }).status, 0);
  const names = readdirSync(join(process.env.TRUNK_OUTPUT, "build"), { recursive: true });
  const expected = ["index.html", "sw.js", "start-", "web_bg-", "worker_bg-", "worker_snapshot-", "editor-", "de-", "late-", "embed/orrery.js", "embed/still/"];
  for (const start of expected) assert.ok(names.some((name) => name.startsWith(start)), `no ${start}…`);
});

test("trunk serve serves a page on which kubectl works", async (t) => {
  const trunk = spawn("trunk", ["serve", "--port", String(await freePort()), ...flags("serve")], { stdio: ["ignore", "pipe", "inherit"] });
  t.after(() => trunk.kill());
  let url;
  for await (const line of createInterface({ input: trunk.stdout })) {
    [url] = /http:\/\/127\.0\.0\.1:\d+\//.exec(line) ?? [];
    if (url) break;
  }
  assert.ok(url, "trunk serve printed no URL");
  trunk.stdout.resume();
  const opened = await play("", { url, fullLoad: true });
  await type(opened.page, "kubectl explain pods.spec.hostname");
  await opened.page.locator(".terminal", { hasText: "FIELD: hostname" }).waitFor();
  assertQuiet(opened);
});

/** Trunk prints the port that it was given, even 0, so find a free one first. */
async function freePort() {
  const server = createServer();
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address();
  await new Promise((resolve) => server.close(resolve));
  return port;
}
