// @ts-check
// Loads a program's CommonJS, JSON and ES modules.
//
// Known deviations:
// - A CommonJS module that an ES module imports runs during linking, before any ES module of that graph.
// - `import` can name every property of a CommonJS module, not only those that Node.js finds in its source.
//   For a program's own files, a notice says so.

import { builtins } from "generated:tables";
import { builtin, defineLazy, isBuiltin, loadBundle, unloadPackages } from "./bundles.js";
import { codedError, invalidType } from "./errors.js";
import { awaitMain } from "./exit.js";
import { call, evaluate, startup } from "./host.js";
import { limit } from "./limits.js";
import { importedNames, loadMissing, MISSING, namedImports } from "./missing.js";
import { isPath, packageScope, readJson, readSource, resolve, searchPaths } from "./resolve.js";
import { sources, WORKER_SUFFIX } from "./stack.js";

const COMMONJS_PREFIX = "(function (exports, require, module, __filename, __dirname) {";
const MODULE_SYNTAX = /(^|[;}])\s*(import\s*[\w{*"']|export\s*[\w{*])|\bimport\.meta\b|\bawait\b/m;
/** The forms in which Node.js detects the exports of a CommonJS module. It stops at a literal's first computed value. */
const EXPORTED_PROPERTY = /\bexports(?:\.|\[["']|,\s*["'])([\w$]+)/g;
const EXPORTED_LITERAL = /\bmodule\.exports\s*=\s*\{([\w$\s,:]*)/;
const REEXPORT = /(\bmodule\.exports\s*=\s*|\.\.\.|__export\w*\()require\(/;
/** The parent of the modules that `--require` names. */
const PRELOAD = "[preload]";
/** The modules that `--require` and `--import` name to turn on TypeScript. */
const TYPESCRIPT_HOOK = /^(ts-node|tsx)(\/|$)/;
const TYPESCRIPT_FILE = /\.[cm]?ts$/;
/** How generated ES modules reach `bridge`. */
const BRIDGE = 'globalThis[Symbol.for("orrery.modules")]';

/** @type {Record<string, Module>} */
const cache = Object.create(null);
/** @type {Module | undefined} */
let mainModule;
/** Ends the names of ES modules, which the engine evaluates only once for each name. */
let importSuffix = "";
/** @type {Map<string, [specifier: string, importer: string]>} The latest import of each of the program's files. */
const latestImports = new Map();

/** @param {string} filename A path, or a name such as `[eval]`. */
function directoryOf(filename) {
  return filename.startsWith("/") ? filename.slice(0, filename.lastIndexOf("/")) || "/" : startup.cwd;
}

export class Module {
  static Module = Module;
  static _cache = cache;
  static isBuiltin = isBuiltin;
  static builtinModules = Object.keys(builtins.exports).filter(isBuiltin);

  /** @param {string | URL} filename */
  static createRequire(filename) {
    const name = String(filename);
    return makeRequire(new Module(name.startsWith("file://") ? decodeURIComponent(name.slice(7)) : name, null));
  }

  /** @type {Map<string, string>} */
  #resolved = new Map();

  /**
   * @param {string} filename
   * @param {Module | null} parent
   */
  constructor(filename, parent) {
    this.id = filename;
    this.path = directoryOf(filename);
    /** @type {any} */
    this.exports = {};
    this.filename = filename;
    this.loaded = false;
    /** @type {Module[]} */
    this.children = [];
    this.parent = parent;
  }

  get paths() {
    return searchPaths(this.path);
  }

  /** @param {string} specifier */
  require(specifier) {
    return load(this._resolve(specifier), this);
  }

  /** @param {string} specifier */
  _resolve(specifier) {
    if (typeof specifier !== "string") throw invalidType("id", "string", specifier);
    const id = this.#resolved.get(specifier) ?? resolve(specifier, this.path, "require");
    if (!id) throw notFound(specifier, this);
    this.#resolved.set(specifier, id);
    return id;
  }
}

/**
 * @param {string} specifier
 * @param {Module | null} parent
 */
function notFound(specifier, parent) {
  const requireStack = [];
  for (let module = parent; module; module = module.parent) requireStack.push(module.filename);

  const trace = parent ? ["\nRequire stack:", ...requireStack].join("\n- ") : "";
  const error = Object.assign(new Error(`Cannot find module '${specifier}'${trace}`), {
    code: "MODULE_NOT_FOUND",
    requireStack,
  });
  return Object.defineProperty(error, "path", { value: specifier, writable: true });
}

/** @param {string} id A module whose location a program asks for. A missing package has none. */
function requirePresent(id) {
  if (id.startsWith(MISSING)) throw limit(`the package ${id.slice(MISSING.length).split("?")[0]}`);
  return id;
}

/** @param {Module} module */
function makeRequire(module) {
  /** @param {string} specifier */
  const require = (specifier) => module.require(specifier);
  /** @param {string} specifier */
  const resolve = (specifier) => (isBuiltin(specifier) ? specifier : requirePresent(module._resolve(specifier)));
  return Object.assign(require, { resolve, cache, main: mainModule, extensions: {} });
}

/**
 * @param {string} filename
 * @param {string} prefix
 * @param {string} text
 */
function withPrefix(filename, prefix, text) {
  sources.set(filename, { text, prefixLength: prefix.length });
  return prefix + (text.startsWith("#!") ? `//${text.slice(2)}` : text);
}

/**
 * Compiles a CommonJS or JSON file into a function. Returns undefined for an ES module.
 * @param {string} filename
 * @returns {Function | undefined}
 */
function compile(filename) {
  if (filename.endsWith(".json"))
    return (/** @type {any[]} */ ...[, , module]) => (module.exports = readJson(filename));
  if (filename.endsWith(".node")) throw limit("native addons");
  if (/\.m[jt]s$/.test(filename)) return undefined;

  const type = /\.c[jt]s$/.test(filename) ? "commonjs" : packageScope(directoryOf(filename))?.manifest.type;
  return type === "module" ? undefined : compileCommonJs(filename, readCode(filename, false), type);
}

/**
 * Returns the JavaScript of a file.
 * @param {string} filename
 * @param {boolean} isModule
 * @returns {string}
 */
function readCode(filename, isModule) {
  if (!TYPESCRIPT_FILE.test(filename)) return readSource(filename);
  if (!startup.typescript && parseInt(startup.version) < 22) throw limit("TypeScript without ts-node or tsx before Node.js 22");
  return builtin("internal/typescript").load(filename, isModule);
}

/**
 * @param {string} filename
 * @param {string} text
 * @param {string | undefined} type Without a type, the syntax decides.
 */
function compileCommonJs(filename, text, type) {
  try {
    return evaluate(`${withPrefix(filename, COMMONJS_PREFIX, text)}\n})`, filename, false);
  } catch (error) {
    if (!type && MODULE_SYNTAX.test(text)) return undefined;
    throw error;
  }
}

/**
 * @param {string} id A result of `resolve`.
 * @param {Module | null} parent
 */
function load(id, parent) {
  if (id.startsWith("node:")) return builtin(id);
  if (id.startsWith("bundle:")) return loadBundle(id.slice(7));
  if (cache[id]) return cache[id].exports;
  if (id.startsWith(MISSING)) {
    const [specifier, importer = parent?.filename] = id.slice(MISSING.length).split("?");
    return loadMissing(specifier, importer === PRELOAD ? undefined : importer);
  }

  const factory = compile(id);
  return factory ? instantiate(new Module(id, parent), factory) : requireEsModule(id);
}

/**
 * @param {Module} module
 * @param {Function} factory
 */
function instantiate(module, factory) {
  cache[module.filename] = module;
  module.parent?.children.push(module);
  try {
    factory.call(module.exports, module.exports, makeRequire(module), module, module.filename, module.path);
    module.loaded = true;
  } finally {
    if (!module.loaded) delete cache[module.filename];
  }
  return module.exports;
}

/** @param {string} filename */
function requireEsModule(filename) {
  const id = JSON.stringify(filename);
  evaluate(`import * as namespace from ${id}; ${BRIDGE}.namespaces.set(${id}, namespace);`, "[require]", true);
  if (bridge.namespaces.has(filename)) return bridge.namespaces.get(filename);
  throw codedError(
    "ERR_REQUIRE_ASYNC_MODULE",
    `${filename} failed to load, or uses top-level await. Use import() instead.`,
  );
}

/** @param {string} id */
const toUrl = (id) => (id.startsWith("/") ? `file://${encodeURI(id)}` : id);

const bridge = {
  load,
  namespaces: new Map(),
  /**
   * @param {object} meta
   * @param {string} filename
   */
  initMeta(meta, filename) {
    const dirname = directoryOf(filename);
    /** @param {string} specifier */
    const resolve = (specifier) => toUrl(requirePresent(resolveImport(filename, specifier).replace(WORKER_SUFFIX, "")));
    Object.assign(meta, { dirname, filename, resolve, url: toUrl(builtin("path").resolve(dirname, filename)) });
  },
};
Object.defineProperty(globalThis, Symbol.for("orrery.modules"), { value: bridge });

/**
 * @param {string} importer
 * @param {string} specifier
 */
export function resolveImport(importer, specifier) {
  const directory = directoryOf(importer);
  const id = resolve(specifier, directory, "import");
  if (id?.startsWith("/")) latestImports.set(id, [specifier, importer.replace(WORKER_SUFFIX, "")]);
  if (id) return (id.startsWith(MISSING) ? `${id}?${importer.replace(WORKER_SUFFIX, "")}` : id) + importSuffix;

  const subject = isPath(specifier)
    ? `module '${builtin("path").resolve(directory, specifier)}'`
    : `package '${specifier}'`;
  const error = codedError("ERR_MODULE_NOT_FOUND", `Cannot find ${subject} imported from ${importer}`);
  throw Object.defineProperty(error, "path", { value: specifier, writable: true });
}

/**
 * @param {string} filename
 * @param {string} text
 */
function esModuleSource(filename, text) {
  return withPrefix(filename, `${BRIDGE}.initMeta(import.meta, ${JSON.stringify(filename)});`, text);
}

/**
 * Returns the source of an ES module, or of a facade that exports the properties of any other module.
 * @param {string} moduleName A result of `resolveImport`.
 */
export function loadImport(moduleName) {
  const id = moduleName.replace(WORKER_SUFFIX, "");
  if (id.startsWith("/") && !cache[id]) {
    const factory = compile(id);
    if (!factory) return esModuleSource(id, readCode(id, true));
    instantiate(new Module(id, null), factory);
    noteUndetectedExport(id);
  }

  const bindings = exportedNames(id)
    .map((name) => JSON.stringify(name))
    .map((name, index) => `const _${index} = all[${name}]; export { _${index} as ${name} };`);
  return `const all = ${BRIDGE}.load(${JSON.stringify(id)}, null); export default all; ${bindings.join("")}`;
}

/**
 * Tells the user about an imported name that Node.js wouldn't find, because it only scans the source for exports.
 * @param {string} filename A CommonJS or JSON file.
 */
function noteUndetectedExport(filename) {
  const origin = latestImports.get(filename);
  const text = sources.get(filename)?.text;
  if (!origin || !text || REEXPORT.test(text)) return;

  const literal = EXPORTED_LITERAL.exec(text)?.[1] ?? "";
  const detected = [...(literal.match(/[\w$]+/g) ?? []), ...[...text.matchAll(EXPORTED_PROPERTY)].map((match) => match[1])];
  const name = namedImports(...origin).find((imported) => !detected.includes(imported));
  if (!name || !(name in Object(cache[filename]?.exports))) return;

  const fix = "Node.js may report that the named export isn't found. Use the default export";
  call({ op: "notice", text: `the simulator lets an ES module import ${name} from a CommonJS file. ${fix}` });
}

/** @param {string} id A module other than an ES module. */
function exportedNames(id) {
  if (id.startsWith(MISSING)) {
    const [specifier, importer] = id.slice(MISSING.length).split("?");
    return importedNames(specifier, importer);
  }

  const exports = Object(load(id, null));
  // The hidden properties of a built-in module are placeholders. Those of a package can be getters that throw.
  const properties = id.startsWith("node:") ? Object.getOwnPropertyNames(exports) : Object.keys(exports);
  return id.endsWith(".json") ? [] : properties.filter((name) => !["default", "arguments", "caller"].includes(name));
}

/** @param {string} specifier Resolved as if the main module required it. */
export function requireFromProgram(specifier) {
  return (mainModule ?? new Module(startup.main ?? "[eval]", null)).require(specifier);
}

/** Runs the program of the start event. */
export function runMain() {
  if (startup.tool === "tsc") return builtin("internal/typescript").compileProject(startup.argv.slice(1));

  for (const specifier of startup.requires ?? []) {
    if (TYPESCRIPT_HOOK.test(specifier)) startup.typescript = true;
    else new Module(PRELOAD, null).require(specifier);
  }
  return startup.main ? runMainFile() : runEval(startup.eval ?? "");
}

/** Runs the program again with fresh modules, as a cluster worker does. */
export function rerunMain() {
  importSuffix = WORKER_SUFFIX;
  for (const filename of Object.keys(cache)) delete cache[filename];
  unloadPackages();
  runMain();
}

function runMainFile() {
  const filename = resolve(startup.main, startup.cwd, "require");
  if (!filename) throw notFound(startup.main, null);
  const factory = compile(filename);
  if (!factory) return runEsModule(filename, readCode(filename, true));
  if (startup.check) return;

  mainModule = new Module(filename, null);
  mainModule.id = ".";
  Object.assign(process, { mainModule });
  instantiate(mainModule, factory);
}

/**
 * @param {string} filename
 * @param {string} text
 */
function runEsModule(filename, text) {
  if (startup.check) return checkEsModule(filename, text);
  // As in Node.js, the module runs in a promise job, so its own jobs precede its ticks.
  awaitMain(Promise.resolve().then(() => evaluate(esModuleSource(filename, text), filename, true)));
}

/**
 * @param {string} filename
 * @param {string} text
 */
function checkEsModule(filename, text) {
  // An import that can't be resolved stops the engine after parsing, before any code runs.
  try {
    evaluate(withPrefix(filename, 'import "node:";', text), filename, true);
  } catch (error) {
    if (error instanceof SyntaxError) throw error;
  }
}

/** @param {string} text */
function runEval(text) {
  const filename = "[eval]";
  for (const name of Module.builtinModules) {
    if (name !== "module" && (name === "crypto" || !(name in globalThis)))
      defineLazy(globalThis, name, () => builtin(name));
  }
  if (startup.inputType === "module" || !compileCommonJs(filename, text, startup.inputType))
    return runEsModule(filename, text);
  if (startup.check) return;

  const module = new Module(filename, null);
  Object.assign(globalThis, {
    module,
    exports: module.exports,
    require: makeRequire(module),
    __filename: filename,
    __dirname: ".",
  });
  const result = evaluate(withPrefix(filename, "", text), filename, false);
  if (startup.print) console.log(result);
}
