// @ts-check
// Host calls on paths, and the argument forms that the functions of `fs` share.

import { resolve } from "node:path";
import { builtin, call, invalidType, systemError } from "../../core/index.js";

/**
 * @param {any} path
 * @returns {string}
 */
export function pathText(path) {
  if (typeof path === "string" || Buffer.isBuffer(path)) return path.toString();
  if (path?.href) return builtin("url").fileURLToPath(path);
  throw invalidType("path", "string or an instance of Buffer or URL", path);
}

/** @param {unknown} path */
export function absolute(path) {
  const text = pathText(path);
  const isNormalized = text[0] === "/" && !text.includes("/.") && !text.includes("//") && !text.endsWith("/");
  return isNormalized ? text : resolve(text);
}

/**
 * @param {string} code
 * @param {string} syscall
 * @param {unknown} path
 */
export const fileError = (code, syscall, path) => systemError(code, syscall, { path: pathText(path) });

/**
 * Makes a host call, and throws its error as if `syscall` had failed.
 * @param {string} syscall
 * @param {unknown} path
 * @param {Record<string, unknown>} request
 */
export function callOnPath(syscall, path, request) {
  const result = path === "" ? { error: "ENOENT" } : call({ ...request, path: absolute(path) });
  // Opening a directory succeeds, and reading it fails.
  if (result.error === "EISDIR" && request.op === "readFile") throw systemError("EISDIR", "read", { path: undefined });
  if (result.error) throw fileError(result.error, syscall, path);
  return result;
}

/**
 * @param {any} options Options, or only an encoding.
 * @returns {Record<string, any>}
 */
export const optionsOf = (options) => (typeof options === "string" ? { encoding: options } : (options ?? {}));
