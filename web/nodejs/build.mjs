// @ts-check
// node build.mjs [DIR]
// Installs the pinned packages, and writes the files that run Node.js programs to DIR: the instrumented QuickJS, the bundles and an
// index. Each is deflated and encoded as Base64, because the simulator's hosts load data files as text.

import { execSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import { instrument } from "./instrument.mjs";

const here = (/** @type {string} */ path) => new URL(path, import.meta.url);

function installPackages() {
  const lock = readFileSync(here("package-lock.json"));
  const stamp = here("node_modules/.installed-lock.json");
  if (existsSync(stamp) && readFileSync(stamp).equals(lock)) return;

  execSync("npm ci --include=dev --ignore-scripts --no-audit --no-fund --loglevel=error", { cwd: here("."), stdio: "inherit" });
  writeFileSync(stamp, lock);
}

/** @param {string} directory */
async function writeFiles(directory) {
  // This module imports packages, so it can load only after they are installed.
  const { bundles } = await import("./bundle.mjs");

  /** @type {Map<string, string | Uint8Array>} */
  const files = new Map(await bundles());
  files.set("guest.wasm", instrument(readFileSync(here("node_modules/quickjs-wasi/quickjs.wasm"))));
  files.set("index.txt", [...files.keys()].sort().join("\n"));

  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory, { recursive: true });
  for (const [name, content] of files) {
    // The license notices are for people to read.
    const text = name === "licenses.txt" ? content : deflateRawSync(content, { level: 9 }).toString("base64");
    writeFileSync(join(directory, `nodejs.${name}`), text);
  }
}

installPackages();
if (process.argv[2]) await writeFiles(process.argv[2]);
