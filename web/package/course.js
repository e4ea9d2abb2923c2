// @ts-check
// `orrery-playground course build`: writes the page and a course's files as one static site.
import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { CourseListing, CourseSelection, validateCourse } from "./headless.js";
import { copySite, siteDirectory } from "./index.js";
import { outerRules } from "./repository.js";
import { call } from "./wasm.js";

const SKIPPED_FOLDERS = [".git", "node_modules"];
/** The files that decide a course's chapters and cluster. */
const TEXT_FILE = /\.(md|markdown|mdx|ya?ml|toml|json)$/i;

/**
 * Builds a site that opens a course, and returns the number of the course's files in it. Prints what it left out, and warnings.
 * @param {string} directory The course's directory.
 * @param {string} out The site's directory. A site from an earlier build is replaced.
 */
export function buildCourse(directory, out) {
  const source = realpathSync(directory);
  const published = publishedFiles(source);
  const warning = call(() => validateCourse(published, texts(source, published, TEXT_FILE)));
  if (warning) console.error(warning);

  const site = prepare(out, source);
  copySite(site);

  // The site may be inside the course's directory.
  const paths = published.filter((path) => !isInside(join(source, path), site));
  const listing = new CourseListing();
  for (const path of paths) {
    const content = readFileSync(join(source, path));
    for (const copy of listing.add(path, content)) write(join(site, copy), content);
  }
  const guide = call(() => listing.guide());
  for (const line of [...listing.warnings(), ...guide.notes]) console.error(line);

  const siteFiles = call(() => listing.siteFiles(readFileSync(join(siteDirectory, "index.html"), "utf8")));
  siteFiles.push(...guide.pages);
  guide.free();
  listing.free();
  for (let index = 0; index < siteFiles.length; index += 2) write(join(site, siteFiles[index]), siteFiles[index + 1]);
  return paths.length;
}

/**
 * Returns the paths of a directory's files that aren't ignored, and prints what it left out.
 * @param {string} source The directory's real path.
 */
export function publishedFiles(source) {
  const { files, irregular } = listEntries(source);
  const outer = outerRules(source);
  const selection = call(() => new CourseSelection(files, texts(source, files, /ignore$/), outer.map(({ prefix }) => prefix), outer.map(({ text }) => text)));
  const published = selection.published();
  for (const note of selection.notes(irregular)) console.error(note);
  selection.free();
  return published;
}

/**
 * Returns the text of each file that matches a pattern, and an empty string for the others.
 * @param {string} source
 * @param {string[]} paths
 * @param {RegExp} pattern
 */
function texts(source, paths, pattern) {
  return paths.map((path) => (pattern.test(path) ? readFileSync(join(source, path), "utf8") : ""));
}

/**
 * Lists the regular files below a directory, and separately the other entries. Symbolic links are among those, because they can lead to
 * private files outside it.
 * @param {string} root
 */
export function listEntries(root) {
  /** @type {{ files: string[], irregular: string[] }} */
  const entries = { files: [], irregular: [] };
  const prefixes = [""];
  for (const prefix of prefixes) {
    for (const entry of readdirSync(join(root, prefix), { withFileTypes: true })) {
      if (SKIPPED_FOLDERS.includes(entry.name)) continue;
      if (entry.isDirectory()) prefixes.push(`${prefix}${entry.name}/`);
      else (entry.isFile() ? entries.files : entries.irregular).push(prefix + entry.name);
    }
  }
  return entries;
}

/**
 * Creates the site's directory, removes the course of an earlier build, and returns the absolute path.
 * @param {string} out
 * @param {string} source
 */
function prepare(out, source) {
  mkdirSync(out, { recursive: true });
  const site = realpathSync(out);
  if (isInside(source, site)) throw new Error(`${out} contains the course; choose another directory for --out`);

  const course = join(site, "course");
  if (existsSync(course) && !existsSync(join(course, "orrery-files.json"))) {
    throw new Error(`${course} exists and isn't from an earlier build; remove it, or choose another directory for --out`);
  }
  if (existsSync(course)) rmSync(join(site, "guide/course"), { recursive: true, force: true });
  rmSync(course, { recursive: true, force: true });
  return site;
}

/**
 * @param {string} path
 * @param {string} folder
 */
function isInside(path, folder) {
  return join(path, sep).startsWith(join(folder, sep));
}

/**
 * @param {string} path
 * @param {string | Uint8Array} content
 */
function write(path, content) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}
