// @ts-check
// Synchronous operations on directories and their entries. Each export becomes a function of `fs`.

import { basename, dirname, join } from "node:path";
import { call, codedError, systemError } from "../../core/index.js";
import { absolute, callOnPath, fileError, optionsOf, pathText } from "./paths.js";
import { Dirent, Stats } from "./stats.js";

/**
 * @param {unknown} path
 * @returns {string | undefined}
 */
const kindOf = (path, link = true) => (path === "" ? undefined : call({ op: "stat", path: absolute(path), link }).kind);

/** @type {(link: boolean) => (path: unknown, options?: {throwIfNoEntry?: boolean}) => Stats | undefined} */
const statFunction = (link) => (path, options) => {
  if (options?.throwIfNoEntry === false && !kindOf(path, link)) return undefined;
  return new Stats(callOnPath(link ? "lstat" : "stat", path, { op: "stat", link }));
};

export const stat = statFunction(false);
export const lstat = statFunction(true);

/** @param {unknown} path */
export function access(path, mode = 0) {
  callOnPath("access", path, { op: "access", mode });
}

/**
 * @param {unknown} path
 * @param {string | number} mode
 */
export function chmod(path, mode) {
  callOnPath("chmod", path, { op: "chmod", mode: typeof mode === "string" ? parseInt(mode, 8) : mode });
}

/**
 * @param {unknown} target
 * @param {unknown} path
 */
export function symlink(target, path) {
  callOnPath("symlink", path, { op: "symlink", target: pathText(target) });
}

/** @param {unknown} path */
export function readlink(path) {
  return callOnPath("readlink", path, { op: "readlink" }).path;
}

/** @param {unknown} path */
export function realpath(path) {
  return callOnPath("lstat", path, { op: "realpath" }).path;
}

/**
 * @param {unknown} path
 * @param {unknown} destination
 */
export function rename(path, destination) {
  const { error } = call({ op: "rename", path: absolute(path), to: absolute(destination) });
  if (error) throw systemError(error, "rename", { path: pathText(path), dest: pathText(destination) });
}

/**
 * @param {unknown} path
 * @param {any} [options]
 */
export function readdir(path, options) {
  const { recursive, withFileTypes } = optionsOf(options);
  const root = pathText(path);
  /** @type {(directory: string) => string[]} */
  const list = (directory) => callOnPath("scandir", directory, { op: "readdir" }).names.sort();

  // The loop also visits the names that it appends.
  const names = list(root);
  for (const name of recursive ? names : []) {
    if (kindOf(join(root, name)) === "dir") names.push(...list(join(root, name)).map((child) => `${name}/${child}`));
  }

  if (!withFileTypes) return names;
  return names
    .map((name) => join(root, name))
    .map((entry) => new Dirent(String(kindOf(entry)), basename(entry), dirname(entry)));
}

/**
 * @param {unknown} path
 * @param {any} [options]
 */
export function mkdir(path, options) {
  const recursive = Boolean(options?.recursive);
  let firstCreated;
  for (let missing = absolute(path); recursive && missing !== "/" && !kindOf(missing); missing = dirname(missing))
    firstCreated = missing;
  callOnPath("mkdir", path, { op: "mkdir", recursive });
  return firstCreated;
}

/** @param {string} prefix */
export function mkdtemp(prefix) {
  const path = prefix + Math.random().toString(36).slice(2, 8);
  callOnPath("mkdtemp", path, { op: "mkdir" });
  return path;
}

/** @param {unknown} path */
export function unlink(path) {
  if (kindOf(path) === "dir") throw fileError("EISDIR", "unlink", path);
  callOnPath("unlink", path, { op: "remove" });
}

/** @param {unknown} path */
export function rmdir(path, { recursive = false } = {}) {
  if ((kindOf(path) ?? "dir") !== "dir") throw fileError("ENOTDIR", "rmdir", path);
  callOnPath("rmdir", path, { op: "remove", recursive });
}

/** @param {unknown} path */
export function rm(path, { recursive = false, force = false } = {}) {
  const stats = lstat(path, { throwIfNoEntry: !force });
  if (stats?.isDirectory() && !recursive)
    throw codedError("ERR_FS_EISDIR", `Path is a directory: rm returned EISDIR (is a directory) ${path}`);
  if (stats) callOnPath("unlink", path, { op: "remove", recursive });
}
