// @ts-check
// `orrery-playground course check`: plays a course and prints the report.
import { readFileSync, realpathSync, statSync } from "node:fs";
import { join } from "node:path";
import { publishedFiles } from "./course.js";
import { CourseCheck } from "./headless.js";
import { call } from "./wasm.js";

/**
 * Prints the report of a course, and returns the exit code.
 * @param {string} directory
 * @param {{ json?: boolean, verdicts?: boolean }} options
 */
export function checkCourse(directory, { json = false, verdicts = false }) {
  if (!statSync(directory, { throwIfNoEntry: false })?.isDirectory()) {
    throw new Error(`${directory} isn't a directory; name the course's directory`);
  }

  const source = realpathSync(directory);
  const check = call(() => new CourseCheck());
  for (const path of publishedFiles(source)) {
    const file = join(source, path);
    if (!check.omitIfTooLarge(path, statSync(file).size)) check.add(path, readFileSync(file));
  }

  process.stdout.write(call(() => check.play(json)));
  const code = check.hasPassed(verdicts) ? 0 : 1;
  check.free();
  return code;
}
