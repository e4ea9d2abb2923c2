// @ts-check
// `orrery-playground lesson check` and `link`, for lesson and scene files.
import { readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { listEntries } from "./course.js";
import { LessonFile } from "./headless.js";
import { call } from "./wasm.js";

/** @type {(path: string, error: unknown) => string} */
const describe = (path, error) => `${path}: ${error instanceof Error ? error.message : error}`;

/**
 * Checks files, and the lessons and scenes below directories. Prints the results, and returns whether all are valid.
 * @param {string[]} paths
 */
export function checkLessons(paths) {
  const files = paths.flatMap((path) => (statSync(path).isDirectory() ? lessonsIn(path) : [path]));
  if (files.length === 0) throw new Error(`no lesson or scene files found in ${paths.join(", ")}`);
  return files.map(checkFile).every(Boolean);
}

/**
 * Returns the link that opens a file. Prints a warning if it has likely credentials.
 * @param {string} path
 * @param {string} [page] The page's address. Without it, the result is only the fragment.
 */
export function linkTo(path, page = "") {
  try {
    const file = call(() => read(path));
    const fragment = call(() => file.link());
    const warning = call(() => file.linkWarning(path));
    if (warning) console.error(warning);
    return page.split("#")[0] + fragment;
  } catch (error) {
    throw new Error(describe(path, error), { cause: error });
  }
}

/** @param {string} directory */
function lessonsIn(directory) {
  const paths = listEntries(directory).files.map((name) => join(directory, name));
  // A built site has Orrery's own lessons, and copies that may be out of date.
  const listing = join("course", "orrery-files.json");
  const sites = paths.filter((path) => path.endsWith(listing)).map((path) => join(path, "../../"));

  return paths.sort().filter((path) => /\.(ya?ml|json)$/i.test(path) && !sites.some((folder) => path.startsWith(folder)) && mayHaveSteps(path));
}

/**
 * Returns true for an unreadable file too, so that the check reports it.
 * @param {string} path
 */
function mayHaveSteps(path) {
  try {
    return call(() => new LessonFile(readFileSync(path)).hasSteps());
  } catch {
    return true;
  }
}

/** @param {string} path */
function checkFile(path) {
  try {
    const { problems, warnings } = call(() => read(path).check());
    for (const line of problems.length > 0 ? problems : ["valid"]) console.log(`${path}: ${line}`);
    for (const line of warnings) console.error(`warning: ${path}: ${line}`);
    return problems.length === 0;
  } catch (error) {
    console.log(describe(path, error));
    return false;
  }
}

/**
 * Reads a file, and merges in its `base` file.
 * @param {string} path
 */
function read(path) {
  const file = new LessonFile(readFileSync(path));
  const base = file.base();
  if (base) file.inherit(readFileSync(join(dirname(path), base)));
  return file;
}
