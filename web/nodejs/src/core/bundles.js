// @ts-check
// Loads built files on demand: built-in modules, and the packages of the catalog.

import { builtins } from "generated:tables";
import { evaluateBundle } from "./host.js";
import { addPlaceholders, unsupported } from "./limits.js";

/** @typedef {{exports: any, variables: Set<string>}} Instance */

/** @type {Map<string, Function>} */
const compiled = new Map();
/** @type {Instance[]} */
const loading = [];
/** @type {Map<string, Instance>} */
const instances = new Map();
/** @type {Map<string, any>} */
const loadedBuiltins = new Map();

/** Set by main.js: the modules that core.js contains, and how a package requires what the program installed. */
export const links = {
  /** @type {Record<string, object>} */
  coreModules: {},
  /** @type {((name: string) => any) | undefined} */
  requireFromProgram: undefined,
};

/** @type {Record<string, () => any>} Built-in modules that are part of another. */
const ALIASES = {
  "assert/strict": () => builtin("assert").strict,
  constants: () => builtin("fs").constants,
  "dns/promises": () => builtin("dns").promises,
  "fs/promises": () => builtin("fs").promises,
  "path/posix": () => builtin("path"),
  "readline/promises": () => builtin("readline").promises,
  "stream/promises": () => builtin("stream").promises,
  sys: () => builtin("util"),
  "util/types": () => builtin("util").types,
};

const PREFIX_ONLY_MODULES = ["sea", "sqlite", "test"];

/** @param {string} specifier */
export function isBuiltin(specifier) {
  if (specifier.startsWith("node:")) return Object.hasOwn(builtins.exports, specifier.slice(5));
  return Object.hasOwn(builtins.exports, specifier) && !PREFIX_ONLY_MODULES.includes(specifier);
}

/**
 * Returns a built-in module. What Node.js exports and ours lacks is filled with placeholders.
 * @param {string} specifier
 * @returns {any}
 */
export function builtin(specifier) {
  const name = specifier.startsWith("node:") ? specifier.slice(5) : specifier;
  let exports = loadedBuiltins.get(name);
  if (exports) return exports;

  const file = builtins.files[name];
  exports = file ? loadBundle(file).default : (links.coreModules[name] ?? ALIASES[name]?.() ?? unsupported(name));
  addPlaceholders(exports, `${name}.`, builtins.exports[name] ?? "");
  loadedBuiltins.set(name, exports);

  // `fs.promises` is the module `fs/promises`, so it needs that module's placeholders too.
  if (name === "fs" || name === "dns") builtin(`${name}/promises`);
  return exports;
}

/** @param {string} file A bundle to parse now, and to run at its first use. */
export function compileBundle(file) {
  compiled.set(file, evaluateBundle(file));
}

/** @param {string} file */
export function loadBundle(file) {
  const module = instances.get(file) ?? instantiate(file);
  module.variables.forEach(noteVariable);
  return module.exports;
}

/** @param {string} file */
function instantiate(file) {
  const module = { exports: {}, variables: new Set() };
  const factory = compiled.get(file) ?? evaluateBundle(file);
  compiled.delete(file);

  instances.set(file, module);
  loading.push(module);
  try {
    factory(module, module.exports, requireFromBundle);
  } catch (error) {
    instances.delete(file);
    throw error;
  } finally {
    loading.pop();
  }
  return module;
}

/** @param {string} specifier */
function requireFromBundle(specifier) {
  if (specifier.startsWith("bundle:")) return loadBundle(specifier.slice(7));
  if (specifier.startsWith("omitted:")) return unsupported(specifier.slice(8));
  if (specifier.startsWith("missing:")) throw new Error(`Cannot find the optional dependency ${specifier.slice(8)}`);
  if (specifier === "zlib" || specifier === "node:zlib") return zlibWithoutBrotli();
  if (specifier.startsWith("node:") || isBuiltin(specifier)) return builtin(specifier);
  // Express loads view engines by name.
  return links.requireFromProgram?.(specifier);
}
requireFromBundle.extensions = {};

/** Packages test for Brotli, and fall back to gzip only if there is no placeholder. */
function zlibWithoutBrotli() {
  const zlib = builtin("zlib");
  const names = Object.getOwnPropertyNames(zlib).filter((name) => !/brotli/i.test(name));
  return Object.fromEntries(names.map((name) => [name, zlib[name]]));
}

/** @param {string} name An environment variable on which the bundle that is loading depends. */
export function noteVariable(name) {
  loading.at(-1)?.variables.add(name);
}

/**
 * Forgets the preloaded packages that would have initialized differently, such as Express if DEBUG is set.
 * @param {Record<string, string | undefined>} environment
 */
export function resetPackages(environment) {
  for (const [file, { variables }] of instances) {
    if (file.startsWith("npm-") && [...variables].some((name) => name in environment)) instances.delete(file);
  }
}

/** Forgets all packages, so that their next use starts with fresh state. */
export function unloadPackages() {
  for (const file of instances.keys()) {
    if (file.startsWith("npm-")) instances.delete(file);
  }
}

/**
 * Defines a writable property whose value is computed at the first read.
 * @param {object} target
 * @param {string} name
 * @param {() => unknown} compute
 */
export function defineLazy(target, name, compute) {
  /** @param {unknown} value */
  function set(value) {
    Object.defineProperty(target, name, { value, writable: true, configurable: true });
    return value;
  }
  Object.defineProperty(target, name, { get: () => set(compute()), set, configurable: true });
}
