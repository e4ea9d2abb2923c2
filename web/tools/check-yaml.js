// @ts-check
// node check-yaml.js CONTENT
// Checks the syntax of the YAML files that the page loads from CONTENT. The simulator trusts them, so a mistake would only show as
// a missing lesson or Pod. The native tests check their meaning.

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { loadAll } from "./yaml.js";

const LOADED_FILE = /^((data|data\/images|exam|incidents|lecture|lessons)\/)?[^./][^/]*\.yaml$/;
/** A line that the simulator replaces before it parses the file. */
const PLACEHOLDER = /^ *[A-Z]+(_[A-Z]+)+$/gm;

const [content] = process.argv.slice(2);
const names = readdirSync(content, { recursive: true, encoding: "utf8" }).filter((name) => LOADED_FILE.test(name));

for (const name of names.sort()) {
  const path = join(content, name);
  try {
    const text = new TextDecoder("utf-8", { fatal: true }).decode(readFileSync(path));
    loadAll(text.replaceAll(PLACEHOLDER, ""));
  } catch (error) {
    console.error(`${path}: ${/** @type {Error} */ (error).message}\n`);
    process.exitCode = 1;
  }
}
