// @ts-check
// Finds the ignore files of the Git repository around a course.
import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";

/**
 * Returns the `.gitignore` files above a directory, the nearest first, and then the repository's `info/exclude`. Outside a repository,
 * there are none. Each prefix is the directory's path from the folder that the patterns are relative to.
 * @param {string} directory An absolute path without symbolic links.
 * @returns {{ prefix: string, text: string }[]}
 */
export function outerRules(directory) {
  /** @type {(folder: string, file: string) => { prefix: string, text: string }} */
  const read = (folder, file) => {
    const names = relative(folder, directory).split(sep).filter(Boolean);
    return { prefix: names.map((name) => `${name}/`).join(""), text: readOptional(file) };
  };

  const rules = [];
  let folder = directory;
  while (!existsSync(join(folder, ".git"))) {
    if (dirname(folder) === folder) return [];
    folder = dirname(folder);
    rules.push({ folder, file: join(folder, ".gitignore") });
  }
  rules.push({ folder, file: join(gitDirectory(folder), "info", "exclude") });
  return rules.map((rule) => read(rule.folder, rule.file));
}

/**
 * Returns the directory that has a repository's settings. In a submodule or a linked worktree, `.git` is a file that names it.
 * @param {string} root
 */
function gitDirectory(root) {
  const named = /^gitdir:(.*)/.exec(readOptional(join(root, ".git")))?.[1];
  const directory = resolve(root, named?.trim() ?? ".git");

  // All worktrees share the settings of the main one.
  return resolve(directory, readOptional(join(directory, "commondir")).trim());
}

/**
 * Returns a file's text, which is empty if there is no such file.
 * @param {string} path
 */
function readOptional(path) {
  return existsSync(path) && statSync(path).isFile() ? readFileSync(path, "utf8") : "";
}
