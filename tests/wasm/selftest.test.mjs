// Runs the tests of `crates/dev/selftest` on wasm32. `cargo xtask test --only wasm` builds them and sets ORRERY_SELFTEST.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

const path = (name) => join(process.env.ORRERY_SELFTEST, name);
const module = new WebAssembly.Module(readFileSync(path("selftest_bg.wasm")));
const assetBundle = readFileSync(path("data/startup.txt"), "utf8");

globalThis.readAsset = (name) => readFileSync(path(`data/${name}`), "utf8");
globalThis.reportPanic = (message) => assert.fail(message);

/** Returns a new instance. The bindings hold one instance each, so every `key` imports them again. */
async function instantiate(key) {
  const bindings = await import(`${pathToFileURL(path("selftest.js"))}?${key}`);
  bindings.initSync({ module });
  return bindings;
}

const names = (await instantiate("names")).names();
for (const [index, name] of names.entries()) {
  test(name, async () => (await instantiate(index)).run(index, assetBundle));
}
