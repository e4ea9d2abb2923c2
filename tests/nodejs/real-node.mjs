// Runs the programs in programs/ with the real Node.js. `node tests/nodejs/real-node.mjs [WORD]` records their results.
//
// A program that needs packages starts with a comment such as `// npm install express@4`. It gets the releases that Orrery bundles.

import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { PACKAGES } from "../../web/nodejs/catalog.mjs";
import { installed, ROOT } from "../../web/nodejs/installed.mjs";

const PROGRAMS = fileURLToPath(new URL("programs", import.meta.url));

function install(specifier, directory) {
  const [name, major] = specifier.split(/(?!^)@/);
  const folders = PACKAGES.filter((release) => release.name === name).map((release) => `node_modules/${release.folder ?? name}`);
  const folder = folders.findLast((folder) => !major || installed[folder].version.startsWith(`${major}.`));

  const link = join(directory, "node_modules", name);
  mkdirSync(dirname(link), { recursive: true });
  symlinkSync(join(ROOT, folder), link);
}

function run(program) {
  const directory = mkdtempSync(join(tmpdir(), "orrery-nodejs-"));
  try {
    cpSync(PROGRAMS, directory, { recursive: true });
    const packages = /^\/\/ npm install (.*)/.exec(readFileSync(join(PROGRAMS, program), "utf8"))?.[1].split(" ") ?? [];
    for (const specifier of packages) install(specifier, directory);

    const options = { cwd: directory, env: { TZ: "UTC" }, input: "first\nsecond\n", encoding: "utf8", timeout: 60_000 };
    const { stdout, status, error } = spawnSync(process.execPath, [program], options);
    if (status === null) throw new Error(`${program} didn't exit`, { cause: error });
    return `${stdout}exit ${status}\n`;
  } finally {
    rmSync(directory, { recursive: true });
  }
}

for (const program of readdirSync(PROGRAMS).filter((name) => name.endsWith("js") && name.includes(process.argv[2] ?? ""))) {
  writeFileSync(join(PROGRAMS, program.replace(/\.\w+$/, ".out")), run(program));
}
