// @ts-check
// Placeholders for the installed packages that Orrery lacks, so that a program runs until it uses one.
//
// Loading a package and reading its properties succeed. Calling, constructing, listing or converting one reports the limit.
//
// Known deviations:
// - A placeholder is truthy and equals nothing else, because a proxy can't intercept conditions and comparisons. Only
//   `npm install` names a package that is loaded and never used.
// - A package that is loaded only for its side effects has none. The log says so, and a later failure isn't held against the program.

import { call } from "./host.js";
import { limit } from "./limits.js";
import { isObserver, loadObserver } from "./observers.js";
import { sources } from "./stack.js";

/** The start of the module ID of a missing package. Its specifier follows, and for an import also `?` and the importer. */
export const MISSING = "missing:";

/** The properties in which a placeholder is an ordinary function. */
const FUNCTION_PROPERTIES = new Set(["apply", "bind", "call", "constructor", "length", "prototype"]);
const IDENTIFIER = /[A-Za-z_$][\w$]*/g;

/** @type {Map<string, any>} By specifier. */
const loaded = new Map();

/**
 * Returns the exports of a missing package.
 * @param {string} specifier
 * @param {string | undefined} importer The file that loads it, unless an option of `node` does.
 */
export function loadMissing(specifier, importer) {
  if (isObserver(specifier)) return loadObserver(specifier);

  const what = `the package ${specifier}`;
  if (importer === undefined || isLoadedForEffects(specifier, sourceOf(importer))) call({ op: "limit", what });

  if (!loaded.has(specifier)) loaded.set(specifier, placeholder(what));
  return loaded.get(specifier);
}

/**
 * Returns the names that an ES module may import from a missing package. The engine needs them before it runs any code.
 * @param {string} specifier
 * @param {string} importer
 */
export function importedNames(specifier, importer) {
  const text = sourceOf(importer);
  const quoted = quotedPattern(specifier);
  // Other modules could ask for any name.
  if (new RegExp(`\\bexport\\s*\\*[\\w$\\s]*from\\s*${quoted}`).test(text)) throw limit(`the package ${specifier}`);

  // Through a namespace, a name can be used anywhere in the file.
  const hasNamespace = new RegExp(`(\\*\\s*as\\s+[\\w$]+\\s+from|\\bimport\\s*\\()\\s*${quoted}`).test(text);
  const clauses = text.match(new RegExp(`\\{[^{}]*\\}\\s*from\\s*${quoted}`, "g")) ?? [];
  const isStatic = new RegExp(`\\b(from|import)\\s*${quoted}`).test(text);

  const names = new Set((isStatic && !hasNamespace ? clauses.join() : text).match(IDENTIFIER));
  return [...names].filter((name) => name !== "default" && name !== "then");
}

/**
 * Returns the names in the braces of a module's `import` declarations for a specifier.
 * @param {string} specifier
 * @param {string} importer
 */
export function namedImports(specifier, importer) {
  const clauses = sourceOf(importer).matchAll(new RegExp(`\\{([^{}]*)\\}\\s*from\\s*${quotedPattern(specifier)}`, "g"));
  const bindings = [...clauses].flatMap(([, list]) => list.split(","));
  return bindings.map((binding) => binding.trim().split(/\s/)[0]).filter((name) => name && name !== "default");
}

/** @param {string} filename */
function sourceOf(filename) {
  return sources.get(filename)?.text ?? "";
}

/** @param {string} specifier */
function quotedPattern(specifier) {
  return `["'\`]${specifier.replace(/[^\w/@-]/g, "\\$&")}["'\`]`;
}

/**
 * Returns whether a statement loads a package and discards its exports.
 * @param {string} specifier
 * @param {string} text
 */
function isLoadedForEffects(specifier, text) {
  const quoted = quotedPattern(specifier);
  return new RegExp(`(^|;)[ \\t]*(import\\s*${quoted}|require\\(${quoted}\\)[ \\t]*(;|//|$))`, "m").test(text);
}

/**
 * @param {string} what
 * @returns {any}
 */
function placeholder(what) {
  /** @returns {never} */
  function use() {
    throw limit(what);
  }

  return new Proxy(use, {
    get(target, key, receiver) {
      if (key === Symbol.toPrimitive || key === Symbol.iterator || key === Symbol.asyncIterator) return use;
      // With this mark, the import helpers of TypeScript and Babel don't copy the properties.
      if (key === "__esModule") return true;
      if (key === "then") return undefined;
      if (typeof key === "symbol" || FUNCTION_PROPERTIES.has(key)) return Reflect.get(target, key);
      return receiver;
    },
    // Programs configure packages by assignment, which can wait for the first use to fail.
    set: () => true,
    has: use,
    ownKeys: use,
  });
}
