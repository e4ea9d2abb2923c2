// @ts-check
// node build.mjs [DIR]
// Installs the pinned packages, and writes the files that run Node.js programs to DIR: the instrumented QuickJS, the bundles and an
// index. Each is deflated and encoded as Base64, because the simulator's hosts load data files as text.

import { execSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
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

/** @returns {Promise<[string, string][]>} The name and text of each file. */
async function buildFiles() {
  // This module imports packages, so it can load only after they are installed.
  const { bundles } = await import("./bundle.mjs");

  /** @type {Map<string, string | Uint8Array>} */
  const files = new Map(await bundles());
  files.set("guest.wasm", instrument(readFileSync(here("node_modules/quickjs-wasi/quickjs.wasm"))));
  files.set("index.txt", [...files.keys()].sort().join("\n"));

  return [...files].map(([name, content]) => {
    // The license notices are for people to read.
    const text = name === "licenses.txt" ? String(content) : deflateRawSync(content, { level: 9 }).toString("base64");
    return [`nodejs.${name}`, text];
  });
}

/**
 * Adds the files below `directory` to `hash`. The lock file stands for the installed packages.
 * @param {import("node:crypto").Hash} hash
 * @param {string} directory
 */
function hashSources(hash, directory) {
  for (const name of readdirSync(directory).sort()) {
    if (name === "node_modules" || name.startsWith(".")) continue;

    const path = join(directory, name);
    if (statSync(path).isDirectory()) hashSources(hash, path);
    else hash.update(`\0${path}\0`).update(readFileSync(path));
  }
}

/**
 * Builds the files only if a source has changed, because every build of the page and every Cargo profile asks for them.
 * @returns {Promise<[string, string][]>}
 */
async function cachedFiles() {
  const folder = fileURLToPath(here("."));
  const hash = createHash("sha256");
  hashSources(hash, folder);
  const key = hash.digest("hex");

  const cacheFile = join(folder, "node_modules/.built-files.json");
  const cached = existsSync(cacheFile) ? JSON.parse(readFileSync(cacheFile, "utf8")) : undefined;
  if (cached?.key === key) return cached.files;

  // Another build may be reading the cache, so replace it in one step.
  const files = await buildFiles();
  writeFileSync(`${cacheFile}.${process.pid}`, JSON.stringify({ key, files }));
  renameSync(`${cacheFile}.${process.pid}`, cacheFile);
  return files;
}

/** @param {string} directory */
async function writeFiles(directory) {
  const files = await cachedFiles();

  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory, { recursive: true });
  for (const [name, text] of files) writeFileSync(join(directory, name), text);
}

installPackages();
if (process.argv[2]) await writeFiles(process.argv[2]);
