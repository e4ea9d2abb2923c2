// The static file server behind `cargo xtask play` and `cargo xtask serve-dist`.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { after, test } from "node:test";
import { gzipSync } from "node:zlib";

const root = mkdtempSync(join(tmpdir(), "orrery-serve-"));
const HASHED = "web_bg-98304cb4c9c5cd4e.wasm";
for (const dir of ["site/embed", "compressed"]) mkdirSync(join(root, dir), { recursive: true });
for (const name of ["private.txt", "site/index.html", "site/.hidden", "site/embed/orrery.js", `site/${HASHED}`]) {
  writeFileSync(join(root, name), name);
}
writeFileSync(join(root, "compressed", `${HASHED}.gz`), gzipSync("compressed"));

const flags = ["--prefix", "/sub/path", "--csp", "default-src 'none'", "--compressed", join(root, "compressed")];
const server = spawn(process.execPath, ["web/tools/serve.js", join(root, "site"), ...flags], { stdio: ["pipe", "pipe", "inherit"] });
const [url] = await once(createInterface({ input: server.stdout }), "line");
after(() => {
  server.stdin.end();
  rmSync(root, { recursive: true });
});

/** Sends `path` as written; `fetch` would normalize it first. */
async function send(path, options = {}) {
  const [response] = await once(request({ host: "127.0.0.1", port: new URL(url).port, path, ...options }).end(), "response");
  return response.resume();
}

test("serves the index of the directory, with the policy, whatever the query", async () => {
  for (const path of ["/sub/path/", "/sub/path/?embed=1"]) {
    const { statusCode, headers } = await send(path);
    assert.equal(statusCode, 200);
    assert.match(headers["content-type"], /^text\/html/);
    assert.equal(headers["content-security-policy"], "default-src 'none'");
  }
});

test("redirects the bare prefix to the directory", async () => {
  const { statusCode, headers } = await send("/sub/path");
  assert.deepEqual([statusCode, headers.location], [308, "/sub/path/"]);
});

test("serves nothing outside the prefix or the directory", async () => {
  const outside = ["../private.txt", "%2e%2e/private.txt", "embed%2f..%2f..%2fprivate.txt", ".hidden", "embed"];
  for (const path of ["/", "/index.html", "/sub/pathology", ...outside.map((name) => `/sub/path/${name}`)]) {
    assert.equal((await send(path)).statusCode, 404, path);
  }
});

test("rejects writes", async () => {
  assert.equal((await send("/sub/path/", { method: "POST" })).statusCode, 405);
});

test("only names with a content hash are cached forever", async () => {
  assert.match((await send(`/sub/path/${HASHED}`)).headers["cache-control"], /immutable/);
  assert.equal((await send("/sub/path/index.html")).headers["cache-control"], "no-cache");
});

test("other sites may load the embed element only", async () => {
  assert.equal((await send("/sub/path/embed/orrery.js")).headers["access-control-allow-origin"], "*");
  assert.equal((await send("/sub/path/")).headers["access-control-allow-origin"], undefined);
});

test("sends a precompressed file to a client that accepts it", async () => {
  const { headers } = await send(`/sub/path/${HASHED}`, { headers: { "Accept-Encoding": "gzip" } });
  assert.deepEqual([headers["content-encoding"], headers["content-type"]], ["gzip", "application/wasm"]);
});
