// @ts-check
// `orrery-playground course new`: writes a small course to start from.
import { execSync } from "node:child_process";
import { lstatSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { courseTemplate } from "./headless.js";
import { call } from "./wasm.js";

/**
 * Writes the course, with a copy of this package for its workflow. Writes nothing if one of the files exists.
 * @param {string} directory
 */
export function newCourse(directory) {
  /** @type {Map<string, string | Uint8Array>} */
  const files = new Map();
  const template = call(courseTemplate);
  for (let index = 0; index < template.length; index += 2) files.set(template[index], template[index + 1]);

  const tarball = packSelf();
  if (tarball) files.set(`.github/${tarball.name}`, tarball.content);

  const taken = [...files.keys()].filter((name) => lstatSync(join(directory, name), { throwIfNoEntry: false }));
  if (taken.length > 0) throw new Error(`${directory} already has ${taken.join(", ")}, so nothing was written; choose a new directory`);

  for (const [name, content] of files) {
    const path = join(directory, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content, { flag: "wx" });
  }

  console.log(`${directory}: a deck, a scene and a lab. README.md says how to preview and publish them.`);
  if (!tarball) console.error(`warning: npm pack failed. For the workflow, put this package's .tgz file in ${join(directory, ".github")}.`);
}

/** Returns this package as a tarball, because a workflow can't install it from the npm registry. */
function packSelf() {
  const folder = mkdtempSync(join(tmpdir(), "orrery-pack-"));
  try {
    // Windows starts npm only through a shell, so no path goes into the command line.
    const env = { ...process.env, npm_config_pack_destination: folder };
    execSync("npm pack --silent --ignore-scripts", { cwd: new URL(".", import.meta.url), env, stdio: "ignore" });
    const [name] = readdirSync(folder);
    return { name, content: readFileSync(join(folder, name)) };
  } catch {
    return undefined;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
