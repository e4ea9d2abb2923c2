// @ts-check
// Loads built files on demand: built-in modules, and the packages of the catalog.

import { builtins } from "generated:tables";
import { evaluateBundle } from "./host.js";
import { addPlaceholders, unsupported } from "./limits.js";

/** @type {Map<string, Function>} */
const factories = new Map();
/** @type {Map<string, {exports: any}>} */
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
  return exports;
}

/** @param {string} file */
export function compileBundle(file) {
  const factory = factories.get(file) ?? evaluateBundle(file);
  factories.set(file, factory);
  return factory;
}

/** @param {string} file */
export function loadBundle(file) {
  let module = instances.get(file);
  if (module) return module.exports;

  module = { exports: {} };
  instances.set(file, module);
  try {
    compileBundle(file)(module, module.exports, requireFromBundle);
  } catch (error) {
    instances.delete(file);
    throw error;
  }
  return module.exports;
}

/** @param {string} specifier */
function requireFromBundle(specifier) {
  if (specifier.startsWith("bundle:")) return loadBundle(specifier.slice(7));
  if (specifier.startsWith("omitted:")) return unsupported(specifier.slice(8));
  if (specifier.startsWith("missing:")) throw new Error(`Cannot find the optional dependency ${specifier.slice(8)}`);
  if (specifier.startsWith("node:") || isBuiltin(specifier)) return builtin(specifier);
  // Express loads view engines by name.
  return links.requireFromProgram?.(specifier);
}
requireFromBundle.extensions = {};

/** Makes preloaded packages initialize again at their next use. They stay compiled. */
export function resetPackages() {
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
